"""Convert an HTML table to the value of a table block."""

from typing import Any

from bs4 import Tag

from signpost.blocks.tables import MERGE_LEFT, MERGE_UP
from signpost.tables.html_grid import place_cells
from signpost.word.notices import Notices
from signpost.word.text import get_plain_text

# Longer text is hard to edit in a plain cell, which has one line.
MAX_PLAIN_LENGTH = 80


def read_table(table: Tag) -> dict[str, Any]:
    rows = _read_grid(table)
    caption = table.find("caption")
    # A column heading is plain text, so one with a link or struck-out words stays in the body.
    has_headings = table.find("th") and not table.select_one("th a, th s")
    headings = rows.pop(0) if has_headings else [""] * len(rows[0])
    rich = [any(_needs_rich_text(row[x]) for row in rows) for x in range(len(headings))]
    return {
        "caption": get_plain_text(caption) if caption else "",
        "columns": [
            {"type": "rich" if rich[x] else "text", "heading": _as_text(heading)} for x, heading in enumerate(headings)
        ],
        "rows": [{"values": [(_as_html if rich[x] else _as_text)(cell) for x, cell in enumerate(row)]} for row in rows],
    }


def flatten_nested_tables(table: Tag, notices: Notices) -> None:
    for inner in reversed(table.find_all("table")):
        notices.add("nested_table", get_plain_text(inner))
        for cell in inner.find_all(["td", "th"]):
            if cell.find_next_sibling():
                cell.append("|")
        for tag in inner.find_all(["thead", "tbody", "td", "th", "p", "ul", "ol", "li"]):
            tag.append(" ")
            tag.unwrap()
        for row in inner.find_all(["tr", "caption"]):
            row.name = "p"
        inner.unwrap()


def _read_grid(table: Tag) -> list[list[Tag | str]]:
    """Return equally long rows, with a marker in each position that a merged cell covers."""
    rows = table.find_all("tr")
    cells: dict[tuple[int, int], Tag | str] = {}
    for (y, x), placed in place_cells(rows).items():
        if y > placed.rows.start:
            cells[y, x] = MERGE_UP
        elif x > placed.columns.start:
            cells[y, x] = MERGE_LEFT
        else:
            cells[y, x] = placed.tag
    # Word adds grid columns where borders do not quite line up. No cell starts in those.
    columns = sorted({x for (_, x), cell in cells.items() if isinstance(cell, Tag)})
    return [[cells.get((y, x), "") for x in columns] for y in range(len(rows))]


def _needs_rich_text(cell: Tag | str) -> bool:
    return isinstance(cell, Tag) and (len(cell.find_all()) > 1 or len(cell.get_text()) > MAX_PLAIN_LENGTH)


def _as_text(cell: Tag | str) -> str:
    return get_plain_text(cell) if isinstance(cell, Tag) else cell


def _as_html(cell: Tag | str) -> str:
    return cell.decode_contents() if isinstance(cell, Tag) else cell and f"<p>{cell}</p>"
