"""Write a guide's blocks as Markdown."""

from collections.abc import Callable
from typing import Any

import yaml
from wagtail import blocks
from wagtail.contrib.typed_table_block.blocks import TypedTable, TypedTableBlock
from wagtail.documents.blocks import DocumentChooserBlock
from wagtail.images.blocks import ImageChooserBlock

from localoffer.lib.guide_body.html_to_markdown import escape, html_to_markdown, link_target

# Returns the path to write for an image or a document.
PathOf = Callable[[Any], str]


def write_body(body: blocks.StreamValue, path_of: PathOf) -> str:
    return "\n\n".join(filter(None, (_write_block(child, path_of) for child in body)))


def write_text_block(child: blocks.StreamValue.StreamChild) -> str | None:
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


def write_fence(name: str, source: str) -> str:
    fence = "```"
    while fence in source:
        fence += "`"
    return f"{fence}{name}\n{source}{fence}"


def _write_block(child: blocks.StreamValue.StreamChild, path_of: PathOf) -> str:
    if (markdown := write_text_block(child)) is not None:
        return markdown
    value = child.value
    match child.block_type:
        case "image" if value["image"]:
            return f"![{escape(value['alt'])}]({link_target(path_of(value['image']), value['caption'] or '')})"
        case "image" | "attachment" if child.block_type == "image" or not value:
            return ""  # deleted from the library, so the page does not show it either
    source = yaml.dump(
        _plain(child.block, value, path_of), Dumper=_Dumper, allow_unicode=True, sort_keys=False, width=10**9
    )
    return write_fence(child.block_type, source.removesuffix("...\n"))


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
