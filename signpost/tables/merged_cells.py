"""Apply a workbook's merged cells to every row that they span."""

import re
from collections.abc import Iterable, Iterator
from typing import IO

from signpost.inputs import limits
from signpost.inputs.limits import LimitError

from .csv_rows import NumberedRow

# The last row of each merged cell, by its first row (counting from 1) and first column (counting from 0).
MergedCells = dict[tuple[int, int], int]

CHUNK_BYTES = limits.MB
MAX_TAG_BYTES = 1_000
_MERGE_CELL = re.compile(rb"""mergeCell\s[^<>]{0,200}?ref\s*=\s*["']([A-Z]{1,3})(\d{1,7}):[A-Z]{1,3}(\d{1,7})["']""")


def find_merged_cells(sheet_xml: IO[bytes]) -> MergedCells:
    """Return a sheet's merged cells that span more than one row. Raises LimitError.

    They are listed after the rows, and openpyxl reports them only if it holds the whole sheet in memory. A search of
    the bytes is much quicker than parsing the sheet twice.
    """
    from openpyxl.utils import column_index_from_string  # noqa: PLC0415 (slow to import)

    merged: MergedCells = {}
    for match in search_xml(sheet_xml, _MERGE_CELL):
        column, first, last = match.groups()
        if int(last) > int(first):
            merged[int(first), column_index_from_string(column.decode()) - 1] = int(last)
        if len(merged) > limits.MAX_MERGED_CELLS:
            raise LimitError(f"has more than {limits.MAX_MERGED_CELLS:,} merged cells", code="too_many_merged_cells")
    return merged


def search_xml(sheet_xml: IO[bytes], tag: re.Pattern[bytes]) -> Iterator[re.Match[bytes]]:
    """Yield each match without holding the sheet in memory. One near the end of a chunk is yielded twice."""
    text = b""
    while chunk := sheet_xml.read(CHUNK_BYTES):
        text = text[-MAX_TAG_BYTES:] + chunk
        yield from tag.finditer(text)


def fill_merged_cells(rows: Iterable[NumberedRow], merged: MergedCells, width: int) -> Iterator[NumberedRow]:
    """Copy each merged cell in the first `width` columns down to the later `rows` that it spans.

    A cell that is also merged across columns fills only the first, because its text is not a value for the others.
    """
    spanning: dict[int, tuple[int, str]] = {}  # column -> (last row, text)
    for line, cells in rows:
        if isinstance(cells, list):
            cells.extend([""] * (width - len(cells)))
            for column in range(width):
                last, text = spanning.get(column, (0, ""))
                if line <= last:
                    cells[column] = text
                elif cells[column] and (line, column) in merged:
                    spanning[column] = merged[line, column], cells[column]
        yield line, cells
