"""The table block.

Wagtail's table editor is a plain grid, so a merged cell is stored as a marker that editors can see, type and remove.
"""

from dataclasses import dataclass
from itertools import product
from typing import Any

from django.template.loader import render_to_string
from django.utils.html import strip_tags
from django.utils.safestring import SafeString, mark_safe
from wagtail import blocks
from wagtail.contrib.typed_table_block.blocks import TypedTable, TypedTableBlock
from wagtail.rich_text import RichText

from signpost.blocks.text import LinkedTextBlock

MERGE_LEFT, MERGE_UP = MARKERS = "[merge left]", "[merge up]"


@dataclass(slots=True)
class Cell:
    value: RichText | str
    colspan: int = 1
    rowspan: int = 1


class TableBlock(TypedTableBlock):
    text = blocks.CharBlock(required=False, label="Plain text")
    rich = LinkedTextBlock(required=False, label="Text with bold and links")

    def render_basic(self, value: TypedTable, context: Any = None) -> SafeString:
        if not value or not value.columns:
            return SafeString()
        rows = _merge_cells(_get_grid(value))
        depth = max(cell.rowspan for cell in rows[0])
        head = rows[:depth] if depth > 1 or any(cell.value for cell in rows[0]) else []
        values = {"caption": value.caption, "head": head, "body": rows[depth:]}
        return mark_safe(render_to_string("blocks/table.html", values))  # noqa: S308 (autoescaped)

    def get_searchable_content(self, value: TypedTable) -> list[str]:
        return [text for text in super().get_searchable_content(value) if text and not _get_marker(text)]

    class Meta:
        icon = "table"
        description = "Rows and columns, with a heading for each column."
        help_text = f"To merge a cell with its neighbour, type {MERGE_LEFT} or {MERGE_UP} in it."


def is_plain_grid(table: TypedTable) -> bool:
    """Return whether the table has column headings and no merged cells."""
    grid = _get_grid(table)
    return any(grid[0]) and not any(_get_marker(value) for row in grid for value in row)


def _get_grid(table: TypedTable) -> list[list[Any]]:
    return [[column["heading"] for column in table.columns], *(row["values"] for row in table.row_data)]


def _get_marker(value: RichText | str | None) -> str | None:
    text = (strip_tags(value.source) if isinstance(value, RichText) else value or "").strip().lower()
    return text if text in MARKERS else None


def _merge_cells(grid: list[list[Any]]) -> list[list[Cell]]:
    """Return each row's cells. A marker that cannot be part of a rectangle is an empty cell."""
    remaining = {(y, x): _get_marker(value) for y, row in enumerate(grid) for x, value in enumerate(row)}
    rows: list[list[Cell]] = [[] for _ in grid]
    for y, x in list(remaining):
        if (y, x) not in remaining:
            continue
        cell = Cell("" if remaining[y, x] else grid[y][x] or "")
        while remaining.get((y, x + cell.colspan)) == MERGE_LEFT:
            cell.colspan += 1
        columns = range(x, x + cell.colspan)
        while remaining.get((y + cell.rowspan, x)) == MERGE_UP and all(
            remaining.get((y + cell.rowspan, column)) for column in columns
        ):
            cell.rowspan += 1
        for position in product(range(y, y + cell.rowspan), columns):
            del remaining[position]
        rows[y].append(cell)
    return rows
