"""Convert a rich text value into Markdown."""

import re
from collections.abc import Iterable
from itertools import groupby

from bs4 import BeautifulSoup, PageElement, Tag
from wagtail.rich_text import expand_db_html

from localoffer.lib.markdown_blocks import BLOCK_TAGS
from localoffer.lib.safe_markdown import STRICT_PARSER, to_html

MARKS = {"strong": "**", "b": "**", "em": "*", "i": "*"}
_SPECIAL = re.compile(r"[\\`*_\[\]<]|&(?=#?\w+;)|!$")
_LINE_START = re.compile(r"^(\d+(?=[.)](?:\s|$))|(?=[-+#>=~|]))", re.MULTILINE)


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
        return f"[{text}]({link_target(href, title)})"
    if node.name in MARKS and (inner := text.strip()):
        return text.replace(inner, f"{MARKS[node.name]}{inner}{MARKS[node.name]}", 1)
    return text


def link_target(url: str, title: str = "") -> str:
    """Return the part of a Markdown link or image that goes in round brackets."""
    target = re.sub(r"[\\()<>]|&(?=#?\w+;)", r"\\\g<0>", url).replace(" ", "%20")
    return f'{target} "' + escape(title).replace('"', '\\"') + '"' if title else target
