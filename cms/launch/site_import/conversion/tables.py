"""Tell a table of data from one that only lays out a page, and find its column headings."""

import re
from collections.abc import Callable

from bs4 import Tag

from cms.launch.site_import.conversion.elements import HEADINGS, get_text
from cms.launch.site_import.conversion.outline import Item, remove_bold, simplify_for_cell
from signpost.inputs import limits
from signpost.tables.html_grid import get_span, list_rows

Row = list[Tag]

_BOLD = re.compile("<b>.*?</b>")


def get_rows(table: Tag) -> list[Row]:
    rows = list_rows(table)
    rows.sort(key=lambda row: row.parent is not None and row.parent.name == "tfoot")
    return [list(row.find_all(["td", "th"], recursive=False)) for row in rows]


def is_layout(table: Tag, rows: list[Row]) -> bool:
    filled_rows = [[cell for cell in row if get_text(cell)] for row in rows]
    filled_rows = [row for row in filled_rows if row]
    cells = [cell for row in filled_rows for cell in row]
    if len(filled_rows) < 2:
        return True
    if any(cell.name == "th" for cell in cells):
        return False
    if table.get("role") in ("presentation", "none") or len(cells) == len(filled_rows):
        return True
    return any(map(_holds_page_content, cells))


def _holds_page_content(cell: Tag) -> bool:
    heading = cell.find(HEADINGS[:3])
    return bool(cell.find("table")) or (heading is not None and get_text(heading) != get_text(cell))


def count_cells(rows: list[Row]) -> int:
    """Return the size of the grid without building it, because spans can make it huge."""
    widths = [0] * len(rows)
    for top, row in enumerate(rows):
        for cell in row:
            for y in range(top, min(top + get_span(cell, "rowspan"), len(rows))):
                widths[y] += get_span(cell, "colspan")
            if widths[top] * len(rows) > limits.MAX_PAGE_CELLS:
                return widths[top] * len(rows)
    return max(widths) * len(rows)


def make_table(table: Tag, rows: list[Row], read: Callable[[Tag], list[Item]]) -> list[Item]:
    """Return the table, after any text that was in it but in no cell. `read` returns an element's contents."""
    html = ""
    for number, row in enumerate(rows):
        contents = [simplify_for_cell(read(cell)) for cell in row]
        is_header = number == 0 and _is_header(row, contents)
        cells = [_render_cell(cell, items, is_header=is_header) for cell, items in zip(row, contents, strict=True)]
        html += f"<tr>{''.join(cells)}</tr>"
        for cell in row:
            cell.extract()
    before = read(table)
    if table.find("caption") and len(before) == 1 and before[0].name == "p" and "<a " not in before[0].html:
        html = f"<caption>{before.pop().html}</caption>{html}"
    return [*before, Item("table", html)]


def _is_header(row: Row, contents: list[list[Item]]) -> bool:
    for cell, items in zip(row, contents, strict=True):
        is_bold = not any(Item("p", _BOLD.sub("", item.html)).text.strip(" :") for item in items)
        if cell.name != "th" and not is_bold and not cell.find_parent("thead"):
            return False
    return True


def _render_cell(cell: Tag, items: list[Item], *, is_header: bool) -> str:
    html = ""
    for item in items:
        if cell.name == "th" and item.name == "p":  # the table block has no row headings
            item = Item("p", f"<b>{remove_bold(item.html)}</b>")
        html += item.render()
    spans = f' colspan="{get_span(cell, "colspan")}" rowspan="{get_span(cell, "rowspan")}"'
    return Item("th" if is_header else "td", html, attributes=spans).render()
