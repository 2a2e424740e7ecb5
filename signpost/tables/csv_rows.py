"""Read the rows of a CSV file."""

import csv
import io
import re
from collections.abc import Collection, Generator, Iterator
from itertools import chain, islice
from typing import IO

from signpost.inputs import limits
from signpost.inputs.bounded_readers import read_csv
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError, format_size
from signpost.inputs.text import WINDOWS, check_is_text, detect_encoding, read_text

from .headings import MAX_ROWS_BEFORE_HEADINGS, count_expected

DELIMITERS = ",;\t|"
# The headings are among these lines, after any title and empty lines.
FIRST_LINES = 100
MAX_HEADING_CHARACTERS = 20_000
# Excel reads the delimiter from a first line such as "sep=;".
SEP_LINE = re.compile(r'"?sep=(.)"?[,;\t ]*', re.IGNORECASE)
LINE = re.compile(r"[^\r\n]+(?:\r\n?|\n)?|\r\n?|\n")
AMOUNT = re.compile(r"£\d{1,3}(,\d{3})+")

# The line that a row starts on, and its cells.
NumberedRow = tuple[int, list[str]]


def read_lines(file: IO[bytes]) -> Generator[str, None, None]:
    """Decode the whole file, and yield its lines with their endings. Raises LimitError."""
    if file.seek(0, io.SEEK_END) > limits.MAX_CSV_BYTES:
        raise LimitError(f"is larger than {format_size(limits.MAX_CSV_BYTES)}", code="too_large")
    file.seek(0)
    text = read_text(file.read())
    # A StringIO would copy the text, at four bytes for each character.
    for match in LINE.finditer(text):
        yield match[0]


def stream_lines(file: IO[bytes]) -> Generator[str, None, None]:
    """Yield one line at a time from a publisher's download, which can have any size. Raises LimitError."""
    file.seek(0)
    encoding = detect_encoding(file.read(limits.MAX_CSV_BYTES), [WINDOWS])
    file.seek(0)
    stream = io.TextIOWrapper(file, encoding=encoding, errors="replace", newline="")
    try:
        number = 0
        # A line that is cut here is still too long for `read_csv`.
        while line := stream.readline(limits.MAX_CSV_ROW_CHARACTERS + 1):
            number += 1
            check_is_text(line, number)
            yield line
    finally:
        # Otherwise the wrapper would close the caller's file.
        if not file.closed:
            stream.detach()


def read_csv_rows(lines: Iterator[str], expected: Collection[str] = ()) -> Iterator[NumberedRow]:
    """Yield each row with the number of the line that it starts on. Raises UnreadableInputError or LimitError."""
    first_lines = list(islice(lines, FIRST_LINES))
    if first_lines and (declared := SEP_LINE.fullmatch(first_lines[0].rstrip("\r\n"))):
        delimiter = declared[1]
        first_lines[0] = "\n"
    else:
        delimiter = _find_delimiter(first_lines, expected)

    # These describe the row that looks most like the headings so far.
    width = 0
    best_score = -1
    is_spaced = False

    start = 1
    try:
        for end, cells in read_csv(chain(first_lines, lines), delimiter):
            if end > start and _holds_rows(cells, delimiter, width, is_spaced=is_spaced):
                raise UnreadableInputError(
                    f"Line {start} has a quotation mark that is not closed until line {end}, so several rows would be "
                    "read as one. Close or remove it. If it is one row, save the file as an Excel workbook (.xlsx).",
                    code="unmatched_quote",
                )
            may_be_headings = start <= MAX_ROWS_BEFORE_HEADINGS and any(cells)
            if may_be_headings and (score := count_expected(cells, expected)) > best_score:
                width = len(cells)
                best_score = score
                is_spaced = f"{delimiter} " in first_lines[start - 1]
            yield start, cells
            start = end + 1
    except csv.Error as error:
        raise UnreadableInputError(
            f"Line {start} has a quotation mark that is not closed, or text after the closing one.",
            code="unmatched_quote",
        ) from error


def _find_delimiter(lines: list[str], expected: Collection[str]) -> str:
    """Return the delimiter of the heading row: the first line with the most expected headings, or with several cells."""

    def rate_line(line: str) -> tuple[int, bool]:
        headings, cells = max(_rate_split(line, delimiter, expected) for delimiter in DELIMITERS)
        return headings, cells > 1

    filled = [line[:MAX_HEADING_CHARACTERS] for line in lines if line.strip()]
    heading_row = max(filled[:MAX_ROWS_BEFORE_HEADINGS], key=rate_line, default="")
    return max(DELIMITERS, key=lambda delimiter: _rate_split(heading_row, delimiter, expected))


def _rate_split(line: str, delimiter: str, expected: Collection[str]) -> tuple[int, int]:
    """Return how many expected headings and how many cells this delimiter gives."""
    cells = next(csv.reader([line], delimiter=delimiter, skipinitialspace=True))
    return count_expected(cells, expected), len(cells)


def _holds_rows(cells: list[str], delimiter: str, width: int, *, is_spaced: bool) -> bool:
    """Return whether a row of several lines is really several rows, joined by two stray quotation marks.

    That is valid CSV. It shows in the delimiters: prose has a space after a comma, and fewer of them on each line.
    """
    if width < 2:
        return False
    if width == 2:
        # With only two columns, an address with a comma at the end of each line would look like rows.
        following = r"(?=\S)"
    elif is_spaced:
        following = ""
    else:
        following = "(?! )"
    separator = re.compile(re.escape(delimiter) + following)
    line_count = 1
    separators = len(cells) - 1
    for cell in cells:
        counts = [len(separator.findall(line)) for line in AMOUNT.sub("£", cell).splitlines() if line.strip()]
        if len(counts) > 1:
            if width > 2 and not is_spaced and width - 1 in counts[1:-1]:
                return True
            line_count = line_count + len(counts) - 1
            separators = separators + sum(counts)
    return line_count > 1 and separators >= line_count * (width - 1)
