"""Read every sheet of a small file into memory, with the formatting that people use to carry meaning."""

import re
from collections.abc import Collection
from dataclasses import dataclass, field
from itertools import islice, zip_longest
from typing import IO, Any

from .cells import normalise_text
from .excel_rows import open_sheets, open_xml, read_cells
from .fills import name_fill, read_theme
from .headings import MAX_ROWS_BEFORE_HEADINGS, unique_headings
from .merged_cells import MergedCells, find_merged_cells, search_xml
from .reader import Table, is_workbook, open_table, report_limits

HIDDEN_ROW = re.compile(rb"""row(?=[^<>]{0,300}?\shidden=["'](?:1|true))[^<>]{0,300}?\sr=["'](\d{1,7})["']""")


@dataclass(slots=True)
class SheetRow:
    """A row's text and fill colours by heading. `struck_out` holds the headings of its crossed-out cells."""

    line: int
    cells: dict[str, str]
    fills: dict[str, str] = field(default_factory=dict)
    struck_out: set[str] = field(default_factory=set)
    is_hidden: bool = False


@dataclass(frozen=True, slots=True)
class Sheet:
    """A CSV file is one sheet with no name. `titles` has the text of each line above the headings."""

    name: str
    titles: dict[int, str]
    headings: list[str]
    rows: list[SheetRow]


def read_sheets(file: IO[bytes], *, expected: Collection[str], max_rows: int) -> list[Sheet]:
    """Return the first `max_rows` of each visible sheet that has content. Raises UnreadableInputError."""
    if not is_workbook(file):
        with open_table(file, expected=expected) as table:
            return [_to_sheet("", table, max_rows)]
    with report_limits(), open_sheets(file) as worksheets:
        return [sheet for worksheet in worksheets if (sheet := _read_worksheet(worksheet, expected, max_rows))]


def _to_sheet(name: str, table: Table, max_rows: int) -> Sheet:
    headings = unique_headings(table.headings)
    rows = [
        SheetRow(row.line, dict(zip(headings, map(normalise_text, row.cells), strict=True)))
        for row in islice(table, max_rows)
    ]
    return Sheet(name, table.titles, headings, rows)


def _read_worksheet(worksheet: Any, expected: Collection[str], max_rows: int) -> Sheet | None:
    texts, cells = {}, {}
    filled = (row for row in read_cells(worksheet) if "".join(row[1]).strip())
    for line, row_texts, row_cells in islice(filled, max_rows + MAX_ROWS_BEFORE_HEADINGS + 1):
        texts[line], cells[line] = row_texts, row_cells
    if not texts:
        return None
    with open_xml(worksheet) as xml:
        merged = find_merged_cells(xml)
    with open_xml(worksheet) as xml:
        hidden = texts.keys() & (int(match[1]) for match in search_xml(xml, HIDDEN_ROW))

    def to_table() -> Table:
        return Table(iter(texts.items()), expected, is_workbook=True, full_rows=False, merged_cells=merged)

    _complete_headings(texts, to_table().heading_line, merged)
    sheet, theme = _to_sheet(worksheet.title, to_table(), max_rows), read_theme(worksheet.parent)
    for row in sheet.rows:
        row.is_hidden = row.line in hidden
        for heading, cell in zip(sheet.headings, cells[row.line], strict=False):
            row.fills[heading] = name_fill(cell, theme)
            if cell.font and cell.font.strike:
                row.struck_out.add(heading)
    return sheet


def _complete_headings(texts: dict[int, list[str]], line: int, merged: MergedCells) -> None:
    """Give every column a heading. In two rows, such as Timescale over Start and End, the lower heading is used."""
    is_double = any(first == line for first, _ in merged)
    lower = texts.pop(line + 1, []) if is_double else []
    width = max(map(len, [lower, *texts.values()]))
    unnamed = [f"Column {number + 1}" for number in range(width)]
    texts[line] = [next(filter(str.strip, names)) for names in zip_longest(lower, texts[line], unnamed, fillvalue="")]
