"""A guide's body: a stream of blocks that can also be read and set as a Markdown string."""

import json
import re
from collections.abc import Callable, Iterable
from itertools import groupby
from typing import Any

import yaml
from bs4 import BeautifulSoup, PageElement, Tag
from django.core.serializers.json import DjangoJSONEncoder
from wagtail import blocks
from wagtail.blocks import StreamBlock, StreamValue
from wagtail.contrib.typed_table_block.blocks import TypedTable, TypedTableBlock
from wagtail.documents.blocks import DocumentChooserBlock
from wagtail.images.blocks import ImageChooserBlock
from wagtail.rich_text import expand_db_html

from localoffer.lib.markdown_blocks import BLOCK_TAGS, MarkdownConverter, RawBlock
from localoffer.lib.safe_markdown import STRICT_PARSER, to_html
from signpost.internals.streams import convert_stream

MARKS = {"strong": "**", "b": "**", "em": "*", "i": "*"}
_SPECIAL = re.compile(r"[\\`*_\[\]<]|&(?=#?\w+;)|!$")
_LINE_START = re.compile(r"^(\d+(?=[.)](?:\s|$))|(?=[-+#>=~|]))", re.MULTILINE)
# Returns the path to write for an image or a document.
PathOf = Callable[[Any], str]


def write_body(body: blocks.StreamValue, path_of: PathOf) -> str:
    return "\n\n".join(filter(None, (_write_block(child, path_of) for child in body)))


def _write_text_block(child: blocks.StreamValue.StreamChild) -> str | None:
    """Return the Markdown for a block, or None if it holds a file or Markdown cannot express it."""
    value = child.value
    match child.block_type:
        case "heading":
            return "## " + escape(value or "").replace("#", "\\#")
        case "paragraph":
            return html_to_markdown(value.source)
        case "quote" if not value["attribution"]:
            return "\n".join(f"> {line}".rstrip() for line in html_to_markdown(value["text"].source).split("\n"))
        case "table":
            return _pipe_table(value) or None
    return None


def _write_fence(name: str, source: str) -> str:
    fence = "```"
    while fence in source:
        fence += "`"
    return f"{fence}{name}\n{source}{fence}"


def _write_block(child: blocks.StreamValue.StreamChild, path_of: PathOf) -> str:
    if (markdown := _write_text_block(child)) is not None:
        return markdown
    value = child.value
    match child.block_type:
        case "image" if value["image"]:
            return f"![{escape(value['alt'])}]({_link_target(path_of(value['image']), value['caption'] or '')})"
        case "image" | "attachment" if child.block_type == "image" or not value:
            return ""  # deleted from the library, so the page does not show it either
    source = yaml.dump(
        _plain(child.block, value, path_of), Dumper=_Dumper, allow_unicode=True, sort_keys=False, width=10**9
    )
    return _write_fence(child.block_type, source.removesuffix("...\n"))


def _pipe_table(table: TypedTable) -> str:
    """Return a Markdown table, or an empty string if it cannot hold this one."""
    rows = [[escape(column["heading"] or "") for column in table.columns], ["---"] * len(table.columns)]
    for row in table.rows:
        rows.append(
            [
                html_to_markdown(cell.value.source) if cell.block.name == "rich" else escape(cell.value or "")
                for cell in row
            ]
        )
    if table.caption or not table.columns or any("\n" in cell for row in rows for cell in row):
        return ""
    return "\n".join("| " + " | ".join(cell.replace("|", "\\|") for cell in row) + " |" for row in rows)


def _plain(block: blocks.Block, value: Any, path_of: PathOf) -> Any:
    """Return a block's value as YAML data: rich text as Markdown and files as paths."""
    match block:
        case blocks.StructBlock():
            fields = {name: _plain(child, value[name], path_of) for name, child in block.child_blocks.items()}
            return {name: field for name, field in fields.items() if field not in (None, "")}
        case blocks.ListBlock():
            return [_plain(block.child_block, item, path_of) for item in value]
        case TypedTableBlock():
            return {
                "caption": value.caption or "",
                "columns": [{"type": column["block"].name, "heading": column["heading"]} for column in value.columns],
                "rows": [[_plain(cell.block, cell.value, path_of) for cell in row] for row in value.rows],
            }
        case blocks.RichTextBlock():
            return html_to_markdown(value.source)
        case ImageChooserBlock() | DocumentChooserBlock():
            return path_of(value) if value else None
    prepared = block.get_prep_value(value)
    return prepared if isinstance(prepared, int | float | list | None) else str(prepared)


class _Dumper(yaml.SafeDumper):
    def represent_str(self, data: str) -> yaml.ScalarNode:
        return self.represent_scalar("tag:yaml.org,2002:str", data, style="|" if "\n" in data else None)


_Dumper.add_representer(str, _Dumper.represent_str)


def escape(text: str) -> str:
    return _SPECIAL.sub(r"\\\g<0>", re.sub(r"[ \t\r\n]+", " ", text))


def html_to_markdown(source: str) -> str:
    """Return Markdown for rich text, with links to pages as URLs. Markup that Markdown cannot express stays HTML."""
    soup = BeautifulSoup(expand_db_html(source), "html.parser")
    for tag in soup.find_all():
        tag.attrs.pop("data-block-key", None)
    markdown = _blocks(soup.children, "\n\n")
    reread = BeautifulSoup(to_html(markdown, STRICT_PARSER), "html.parser")  # as any other program would read it
    if _outline(reread) == _outline(soup):
        return markdown
    return "\n\n".join(" ".join(str(node).split("\n")) for node in soup.children if str(node).strip())


def _outline(soup: BeautifulSoup) -> list[tuple[str, str]]:
    """Return the text and what each tag encloses, ignoring spacing, to check that a conversion lost nothing."""
    tags = [tag for tag in (soup, *soup.find_all()) if tag.name != "br"]
    outline = [(MARKS.get(tag.name, tag.name), "".join(tag.get_text().split())) for tag in tags]
    return [(name, text) for name, text in outline if text or name == "hr"]


def _blocks(nodes: Iterable[PageElement], separator: str) -> str:
    parts: list[str] = []
    for is_block, group in groupby(nodes, lambda node: isinstance(node, Tag) and node.name in BLOCK_TAGS):
        run = list(group)
        parts += [_block(node) for node in run if isinstance(node, Tag)] if is_block else [_paragraph(run)]
    return separator.join(filter(None, parts))


def _block(tag: Tag) -> str:
    if tag.name == "hr":
        return "***"
    if tag.name in ("ul", "ol"):
        items = []
        for number, item in enumerate(tag.find_all("li", recursive=False), int(str(tag.get("start", "1")))):
            marker = f"{number}. " if tag.name == "ol" else "- "
            items.append(marker + _blocks(item.children, "\n").replace("\n", "\n" + " " * len(marker)))
        return "\n".join(items)
    text = _paragraph(tag.children)
    return f"{'#' * int(tag.name[1])} {text}" if text and tag.name.startswith("h") else text


def _paragraph(nodes: Iterable[PageElement]) -> str:
    lines = [line.strip() for line in "".join(map(_inline, nodes)).split("\n")]
    return "\\\n".join(_LINE_START.sub(r"\1\\", line) for line in lines if line)


def _inline(node: PageElement) -> str:
    if not isinstance(node, Tag):
        return escape(str(node))
    if node.name == "br":
        return "\n"
    if node.name == "code":
        return str(node) if node.find() or "`" in node.get_text() else f"`{node.get_text()}`"
    text = "".join(map(_inline, node.children))
    if node.name == "a" and (href := str(node.get("href", ""))):
        title = str(node.get("title", ""))
        return f"[{text}]({_link_target(href, title)})"
    if node.name in MARKS and (inner := text.strip()):
        return text.replace(inner, f"{MARKS[node.name]}{inner}{MARKS[node.name]}", 1)
    return text


def _link_target(url: str, title: str = "") -> str:
    """Return the part of a Markdown link or image that goes in round brackets."""
    target = re.sub(r"[\\()<>]|&(?=#?\w+;)", r"\\\g<0>", url).replace(" ", "%20")
    return f'{target} "' + escape(title).replace('"', '\\"') + '"' if title else target


class GuideBody(StreamValue):
    """`str()`, `in`, `==`, `+` and string methods act on the Markdown. Iteration, indexing and `len()` act on blocks."""

    def __str__(self) -> str:
        return "\n\n".join(filter(None, map(_write_any_block, self)))

    def __call__(self) -> StreamValue:
        """Return the plain stream, which prints as HTML. A Django template calls a variable before it uses `str()`."""
        return convert_stream(self, StreamValue)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("_") or not hasattr(str, name):
            raise AttributeError(f"{type(self).__name__!r} object has no attribute {name!r}")
        return getattr(str(self), name)

    def __contains__(self, item: object) -> bool:
        return item in str(self) if isinstance(item, str) else super().__contains__(item)

    def __eq__(self, other: object) -> bool:
        return str(self) == other if isinstance(other, str) else super().__eq__(other)

    def __add__(self, other: Any) -> Any:
        return str(self) + other

    def __radd__(self, other: str) -> str:
        return other + str(self)

    def __iadd__(self, other: Any) -> Any:
        return self + other if isinstance(other, str) else super().__iadd__(other)

    def count(self, value: Any, *args: Any) -> int:
        return str(self).count(value, *args) if isinstance(value, str) else super().count(value)

    def index(self, value: Any, *args: Any) -> int:
        return str(self).index(value, *args) if isinstance(value, str) else super().index(value, *args)


def _write_any_block(child: StreamValue.StreamChild) -> str:
    """Write a block as Markdown or, if Markdown cannot express it, as JSON in a code fence."""
    if (markdown := _write_text_block(child)) is not None:
        return markdown
    value = json.dumps(child.block.get_prep_value(child.value), cls=DjangoJSONEncoder, ensure_ascii=False)
    return _write_fence(child.block_type, value + "\n")


class GuideBodyConverter(MarkdownConverter):
    """Reads those code fences back, so that `body = body.replace(...)` keeps images, callouts and other blocks."""

    def __init__(self, stream_block: StreamBlock) -> None:
        self.stream_block = stream_block

    def fenced_block(self, name: str, source: str) -> RawBlock | None:
        try:
            return {"type": name, "value": json.loads(source)} if name in self.stream_block.child_blocks else None
        except ValueError:
            return None
