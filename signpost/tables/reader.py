"""Open a CSV file or Excel workbook as a table with headings and numbered rows."""

from collections.abc import Collection, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from itertools import chain, islice
from typing import IO

from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError

from .csv_rows import read_csv_rows
from .excel_rows import read_excel_rows
from .headings import MAX_ROWS_BEFORE_HEADINGS, count_expected, normalise_heading

ZIP_SIGNATURE = b"PK\x03\x04"
OLD_EXCEL_SIGNATURE = b"\xd0\xcf\x11\xe0"


@dataclass(frozen=True, slots=True)
class Row:
    """One row, with a cell for each of the table's columns. `line` is its line in the file, counting from 1."""

    line: int
    cells: list[str]
    positions: dict[str, int]

    def get(self, column: str) -> str:
        """Return the cell for a key in `Table.columns`, or "" if the table has no such column."""
        position = self.positions.get(column)
        return "" if position is None else self.cells[position]


class Table:
    """A table that can be iterated once. Empty rows are skipped and cells are stripped of surrounding space.

    `headings` are as written and `columns` are their keys (see `normalise_heading`). `positions` maps each key to its
    first column. `repeated` holds the keys that appear more than once, for the caller to reject if it needs them.
    """

    def __init__(
        self, rows: Iterator[tuple[int, list[str]]], expected: Collection[str], *, is_workbook: bool, full_rows: bool
    ) -> None:
        stripped = ((line, [cell.strip() for cell in cells]) for line, cells in rows)
        filled = ((line, cells) for line, cells in stripped if any(cells))
        first_rows = list(islice(filled, MAX_ROWS_BEFORE_HEADINGS))
        if not first_rows:
            raise UnreadableInputError("The file is empty.", code="empty")
        start = max(range(len(first_rows)), key=lambda index: count_expected(first_rows[index][1], expected))
        self.heading_line, headings = first_rows[start]
        self.skipped_lines = [line for line, _ in first_rows[:start]]
        # Some programs end every row with a delimiter. A row longer than the others has an unquoted delimiter in it.
        self._max_cells = max(len(headings), min((len(cells) for _, cells in first_rows[start + 1 :]), default=0))
        while not headings[-1]:
            headings.pop()
        self.headings = headings
        self.columns = [normalise_heading(heading) for heading in headings]
        self.positions = {column: self.columns.index(column) for column in self.columns if column}
        self.repeated = {column for column in self.positions if self.columns.count(column) > 1}
        self._rows = chain(first_rows[start + 1 :], filled)
        self._is_workbook = is_workbook
        # A workbook stores no empty cells at the end of a row.
        self._full_rows = full_rows and not is_workbook

    def __iter__(self) -> Iterator[Row]:
        width = len(self.headings)
        for line, cells in self._rows:
            if len(cells) == width:
                yield Row(line, cells, self.positions)
            elif len(cells) > self._max_cells or any(cells[width:]):
                advice = (
                    "Give every column a heading."
                    if self._is_workbook
                    else "Put quotation marks around any value that contains a comma or semicolon."
                )
                raise UnreadableInputError(
                    f"Line {line} has {len(cells)} cells but there are {width} headings. {advice}",
                    code="too_many_cells",
                )
            elif len(cells) < width and self._full_rows:
                raise UnreadableInputError(
                    f"Line {line} has {len(cells)} cells but there are {width} headings. The file may be incomplete.",
                    code="too_few_cells",
                )
            else:
                yield Row(line, cells[:width] + [""] * (width - len(cells)), self.positions)


@contextmanager
def open_table(file: IO[bytes], *, expected: Collection[str] = (), full_rows: bool = False) -> Iterator[Table]:
    """Read a seekable binary file as a table, and leave the file open. The format is detected from the content.

    `expected` names some headings that the caller is looking for. They are used to find the heading row below a title,
    and the right sheet in a workbook. The caller checks that the columns it needs are present.
    A short row is padded with empty cells, unless `full_rows` is set: then it is an error, as in a truncated download.

    Raises UnreadableInputError, on opening or while iterating.
    """
    file.seek(0)
    signature = file.read(4)
    if signature == OLD_EXCEL_SIGNATURE:
        raise UnreadableInputError(
            "The file is in an old Office format or has a password. Save it as .xlsx or “CSV UTF-8” and try again.",
            code="unsupported_format",
        )
    is_workbook = signature == ZIP_SIGNATURE
    read_rows = read_excel_rows if is_workbook else read_csv_rows
    try:
        with closing(read_rows(file, expected)) as rows:
            yield Table(rows, expected, is_workbook=is_workbook, full_rows=full_rows)
    except LimitError as error:
        raise UnreadableInputError(f"The file {error}.", code=error.code) from error
