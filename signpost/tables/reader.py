"""Open a CSV file or Excel workbook as a table with headings and numbered rows."""

from collections.abc import Callable, Collection, Iterable, Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass, field
from itertools import chain, groupby, islice
from typing import IO

from signpost.errors import ErrorDetail
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError

from .cells import FIGURE, FOOTNOTE, TOTAL, is_error_value, normalise_text
from .csv_rows import NumberedRow, read_csv_rows, read_lines, stream_lines
from .headings import MAX_ROWS_BEFORE_HEADINGS, count_expected, normalise_heading
from .workbook.layout import Layout
from .workbook.links import find_address
from .workbook.merged_cells import MergedCellFiller, join_headings
from .workbook.rows import choose_sheet, open_sheets

ZIP_SIGNATURE = b"PK\x03\x04"
OLD_EXCEL_SIGNATURE = b"\xd0\xcf\x11\xe0"
MAX_NAMED_RANGES = 50

BadRowHandler = Callable[[int, str], None]


@dataclass(frozen=True, slots=True)
class Row:
    """One row, with a cell for each of the table's columns. `line` is its line in the file, counting from 1.

    `number` is its row in a spreadsheet, which is lower than `line` after a cell with line breaks in a CSV file.
    `links` has the address behind each cell such as "Click here", by position. `covered` has the text of a merged cell
    for each column after its first. Those cells are empty, because the text is seldom a value for them.
    `crossed_out` has the text of each cell that is wholly crossed out. Those cells are empty too, unless the row is hidden.
    """

    line: int
    cells: list[str]
    positions: dict[str, int]
    number: int
    is_hidden: bool = False
    links: dict[int, str] = field(default_factory=dict)
    covered: dict[int, str] = field(default_factory=dict)
    crossed_out: dict[int, str] = field(default_factory=dict)

    def get(self, column: str) -> str:
        """Return the cell for a key in `Table.columns`, or "" if the table has no such column."""
        position = self.positions.get(column)
        return "" if position is None else self.cells[position]

    def get_address(self, position: int) -> str:
        """Return the link behind a cell, or else its text."""
        return self.links.get(position, self.cells[position])


class Table:
    """A table that can be iterated once. Empty rows are skipped and cells are stripped of surrounding space.

    `headings` are as written and `columns` are their keys (see `normalise_heading`). `positions` maps each key to its
    first column. `repeated` holds the keys that appear more than once, for the caller to reject if it needs them.
    `skipped_sheets` names the other sheets of a workbook, which are not read. A merged cell below the headings
    applies to every row that it spans. Hidden and filtered-out rows are skipped, and added to `hidden_lines` for the
    caller to report. `hidden_columns` are read like the others, so the caller must decide whether to publish them.
    Crossed-out text is left out and named in `warnings`. A row with nothing else counts as hidden.
    """

    def __init__(
        self,
        rows: Iterator[NumberedRow],
        expected: Collection[str],
        *,
        is_workbook: bool,
        full_rows: bool,
        on_bad_row: BadRowHandler | None = None,
        layout: Layout | None = None,
    ) -> None:
        self._layout = layout = layout or Layout()
        self._numbers: dict[int, int] = {}
        filled = _strip_rows(rows, self._numbers)
        first_rows = list(islice(filled, MAX_ROWS_BEFORE_HEADINGS))
        if not first_rows:
            raise UnreadableInputError("The file is empty.", code="empty")
        found = _find_heading_line(first_rows, expected, layout.hidden_rows)
        heading_lines, headings = join_headings(dict(first_rows), found, layout, expected)
        self.heading_line = heading_lines[0]
        self.skipped_lines = [line for line, _ in first_rows if line < self.heading_line]
        self.titles = {line: " ".join(filter(None, cells)) for line, cells in first_rows if line < self.heading_line}
        # Some programs end every row with a delimiter. A row longer than the others has an unquoted delimiter in it.
        shortest = min((len(cells) for line, cells in first_rows if line > self.heading_line), default=0)
        self._max_cells = max(len(headings), shortest)
        while not headings[-1]:
            headings.pop()
        self.headings = headings
        self.columns = [normalise_heading(heading) for heading in headings]
        self.positions = {column: self.columns.index(column) for column in self.columns if column}
        self.repeated = {column for column in self.positions if self.columns.count(column) > 1}
        self._rows = chain((row for row in first_rows if row[0] > heading_lines[-1]), filled)
        self.hidden_columns = layout.hidden_columns
        self.hidden_lines: list[int] = []
        self._crossed_out_lines: list[int] = []
        self._on_bad_row = on_bad_row
        self.is_workbook = is_workbook
        self.skipped_sheets: list[str] = []
        self._full_rows = full_rows

    def __iter__(self) -> Iterator[Row]:
        return (row for row in self.with_hidden_rows() if not row.is_hidden)

    def with_hidden_rows(self) -> Iterator[Row]:
        width = len(self.headings)
        filler = MergedCellFiller(self._layout)
        for line, cells in self._rows:
            number = self._numbers.pop(line, line)
            if self.is_workbook and (len(cells) <= width or self._is_hidden(line, cells[width:])):
                yield self._build_workbook_row(line, cells[:width] + [""] * (width - len(cells)), filler)
            elif len(cells) == width:
                yield Row(line, cells, self.positions, number)
            elif len(cells) > self._max_cells or any(cells[width:]):
                filler.fill(line, cells[:width])  # Its merged cells still apply to the rows below.
                advice = (
                    "Give every column a heading."
                    if self.is_workbook
                    else "Put quotation marks around any value that contains a comma or semicolon."
                )
                message = f"Line {line} has {len(cells)} cells but there are {width} headings. {advice}"
                self._reject_row(line, UnreadableInputError(message, code="too_many_cells"))
            elif len(cells) < width and self._full_rows:
                raise UnreadableInputError(
                    f"Line {line} has {len(cells)} cells but there are {width} headings. The file may be incomplete.",
                    code="too_few_cells",
                )
            else:
                yield Row(line, cells[:width] + [""] * (width - len(cells)), self.positions, number)

    @property
    def warnings(self) -> list[str]:
        """Warnings about crossed-out text in the rows that have been read."""
        if not self._crossed_out_lines:
            return []
        return [f"Crossed-out text is left out of these rows: {format_lines(self._crossed_out_lines)}."]

    def describe_ignored(self, used_positions: Collection[int]) -> list[str]:
        """Return `warnings`, and others about unused columns, lines above the headings and other sheets."""
        warnings = self.warnings
        ignored = [
            f"“{heading}”" if heading else f"column {position + 1} (no heading)"
            for position, heading in enumerate(self.headings)
            if position not in used_positions
        ]
        if ignored:
            warnings.append(f"These columns are ignored: {', '.join(ignored)}.")
        if self.skipped_lines:
            lines = ", ".join(map(str, self.skipped_lines))
            warnings.append(f"These lines are above the headings and are ignored: {lines}.")
        if self.skipped_sheets:
            names = ", ".join(f"“{name}”" for name in self.skipped_sheets)
            warnings.append(f"Only one sheet is read. These sheets are ignored: {names}.")
        return warnings

    def describe_non_data(self, row: Row) -> str:
        """Return what a row holds in place of a record, such as "a total", or else ""."""
        filled = [normalise_text(cell) for cell in row.cells if cell and not is_error_value(cell)]
        if not filled:
            return ""
        if TOTAL.fullmatch(filled[0]) and all(map(FIGURE.fullmatch, filled[1:])):
            return "a total"
        if len(filled) == 1 and FOOTNOTE.match(filled[0]):
            return "a note"
        if len(filled) == 1 and len(row.covered) * 2 >= len(row.cells):
            return "a subheading"
        return "the headings again" if row.cells == self.headings else ""

    def _is_hidden(self, line: int, extra_cells: list[str]) -> bool:
        columns = {column for column, cell in enumerate(extra_cells, start=len(self.headings)) if cell}
        return line in self._layout.hidden_rows or columns <= self.hidden_columns

    def _build_workbook_row(self, line: int, cells: list[str], filler: MergedCellFiller) -> Row:
        layout = self._layout
        filled = {(line, column) for column, cell in enumerate(cells) if cell}
        is_hidden = line in layout.hidden_rows or bool(filled and filled <= layout.crossed_out)
        covered = filler.fill(line, cells)
        crossed_out = {column: cell for column, cell in enumerate(cells) if (line, column) in layout.crossed_out}
        if is_hidden:
            self.hidden_lines.append(line)
        elif crossed_out or filled & layout.partly_crossed_out:
            self._crossed_out_lines.append(line)
            for column in crossed_out:
                cells[column] = ""
        links = {
            column: address
            for column, cell in enumerate(cells)
            if (link := self._layout.links.get((line, column))) and (address := find_address(cell, link))
        }
        return Row(line, cells, self.positions, line, is_hidden, links, covered, crossed_out)

    def _reject_row(self, line: int, error: UnreadableInputError) -> None:
        if self._on_bad_row is None:
            raise error
        self._on_bad_row(line, ErrorDetail(str(error), code=error.code))


def format_lines(lines: Iterable[int]) -> str:
    """Return ascending line numbers as "3, 7 to 9"."""
    runs = [[line for _, line in run] for _, run in groupby(enumerate(lines), lambda pair: pair[1] - pair[0])]
    named = ", ".join(f"{run[0]} to {run[-1]}" if run[1:] else str(run[0]) for run in runs[:MAX_NAMED_RANGES])
    others = sum(map(len, runs[MAX_NAMED_RANGES:]))
    return f"{named} and {others:,} more" if others else named


def describe_hidden(lines: Iterable[int]) -> str:
    return f"These rows are crossed out, hidden or filtered out, so they are left out: {format_lines(lines)}."


def _find_heading_line(rows: list[tuple[int, list[str]]], expected: Collection[str], hidden: Collection[int]) -> int:
    widest = max(sum(map(bool, cells)) for _, cells in rows)

    def score(line: int, cells: list[str]) -> tuple[bool, int, bool]:
        count = count_expected(cells, expected)
        # With no known headings, a title is told from the headings by having far fewer cells.
        return count > 1 and line not in hidden, count, sum(map(bool, cells)) * 2 >= widest

    return max(rows, key=lambda row: score(*row))[0]


def _strip_rows(rows: Iterator[NumberedRow], numbers: dict[int, int]) -> Iterator[NumberedRow]:
    """Yield the rows that are not empty, and store the row number of each one's line in `numbers`."""
    for number, (line, cells) in enumerate(rows, start=1):
        if any(stripped := [cell.strip() for cell in cells]):
            numbers[line] = number
            yield line, stripped


@contextmanager
def open_table(
    file: IO[bytes],
    *,
    expected: Collection[str] = (),
    full_rows: bool = False,
    on_bad_row: BadRowHandler | None = None,
    line_by_line: bool = False,
) -> Iterator[Table]:
    """Read a seekable binary file as a table, and leave the file open. The format is detected from the content.

    `expected` names some headings that the caller is looking for. They are used to find the heading row below a title,
    and the right sheet in a workbook. The caller checks that the columns it needs are present.
    A short row is padded with empty cells, unless `full_rows` is set: then it is an error, as in a truncated download.
    A row with extra cells is an error, unless `on_bad_row` is given: then it is called with the line and a message that
    starts "Line 3 has", and the row is skipped. An unmatched quotation mark is always an error.
    With `line_by_line`, a CSV file has no size limit and no character is refused. Use it for a publisher's national download.

    Raises UnreadableInputError, on opening or while iterating.
    """
    if not is_workbook(file):
        lines = stream_lines(file) if line_by_line else read_lines(file)
        with report_limits(), closing(lines):
            rows = read_csv_rows(lines, expected)
            yield Table(rows, expected, is_workbook=False, full_rows=full_rows, on_bad_row=on_bad_row)
        return
    with report_limits(), open_sheets(file) as sheets:
        sheet, others = choose_sheet(sheets, expected)
        texts = ((line, cells) for line, cells, _ in sheet.read_rows())
        table = Table(texts, expected, is_workbook=True, full_rows=False, on_bad_row=on_bad_row, layout=sheet.layout)
        table.skipped_sheets = others
        yield table


def is_workbook(file: IO[bytes]) -> bool:
    """Raises UnreadableInputError for a workbook in the old format."""
    file.seek(0)
    signature = file.read(4)
    if signature == OLD_EXCEL_SIGNATURE:
        raise UnreadableInputError(
            "The file is in an old Office format or has a password. Save it as .xlsx or “CSV UTF-8” and try again. "
            "If it is a Word document, copy its table into Excel.",
            code="unsupported_format",
        )
    return signature == ZIP_SIGNATURE


@contextmanager
def report_limits() -> Iterator[None]:
    """Raise a LimitError as an UnreadableInputError."""
    try:
        yield
    except LimitError as error:
        raise UnreadableInputError(f"The file {error}.", code=error.code) from error
