"""Read the rows of a CSV file, detecting its encoding and delimiter."""

import codecs
import csv
import io
import re
from collections import deque
from collections.abc import Collection, Generator, Iterator
from itertools import chain, islice
from typing import IO

from signpost.inputs.bounded_readers import read_csv, read_csv_lines
from signpost.inputs.exceptions import UnreadableInputError

from .encodings import choose_legacy_encoding
from .headings import MAX_ROWS_BEFORE_HEADINGS, count_expected

DELIMITERS = ",;\t|"
SAMPLE_CHARACTERS = 10_000
CHUNK_BYTES = 256 * 1024
SAVE_AS_CSV = "Save it as “CSV UTF-8” or as an Excel workbook (.xlsx) and try again."
# Excel reads the delimiter from a first line such as "sep=;".
SEP_LINE = re.compile(r'"?sep=(.)"?[,;\t ]*', re.IGNORECASE)
# The UTF-8 forms of accented letters, the pound sign, dashes and curly quotes.
COMMON_UTF_8 = re.compile(rb"[\xc2\xc3][\xa0-\xbf]|\xe2\x80[\x90-\xa6]")
AMOUNT = re.compile(r"£\d{1,3}(,\d{3})+")

# The line that a row starts on, and its cells or the reason why they cannot be read.
NumberedRow = tuple[int, list[str] | UnreadableInputError]


def _decode_as_windows_1252(error: UnicodeError) -> tuple[str, int]:
    assert isinstance(error, UnicodeDecodeError)
    return error.object[error.start : error.end].decode("cp1252", "replace"), error.end


codecs.register_error("windows_1252", _decode_as_windows_1252)


def read_csv_rows(
    file: IO[bytes], expected: Collection[str], mixed_encodings: bool, warnings: list[str]
) -> Generator[NumberedRow, None, None]:
    """Yield each row with the number of the line that it starts on. Raises UnreadableInputError or LimitError."""
    encoding = _detect_encoding(file, mixed_encodings) or choose_legacy_encoding(file, warnings)
    file.seek(0)
    text = io.TextIOWrapper(file, encoding=encoding, errors="windows_1252" if mixed_encodings else "strict", newline="")
    try:
        lines = read_csv_lines(text)
        first_lines = list(islice(lines, MAX_ROWS_BEFORE_HEADINGS))
        if first_lines and (declared := SEP_LINE.fullmatch(first_lines[0].rstrip("\r\n"))):
            delimiter = declared[1]
            first_lines[0] = "\n"
        else:
            delimiter = _detect_delimiter(first_lines, expected)
        yield from _RowParser(chain(first_lines, lines), delimiter, expected)
    except UnicodeError as error:
        raise UnreadableInputError(
            f"The file has characters that cannot be read. {SAVE_AS_CSV}", code="bad_encoding"
        ) from error
    finally:
        # Otherwise the wrapper would close the caller's file.
        if not file.closed:
            text.detach()


class _RowParser:
    """After a row with an unmatched quote, resume at its second line, as long as what follows is whole rows."""

    def __init__(self, lines: Iterator[str], delimiter: str, expected: Collection[str]) -> None:
        self.lines = lines
        self.delimiter = delimiter
        self.expected = expected
        self.start = 1
        self.row_lines: list[str] = []
        self.reread: deque[str] = deque()
        # These describe the row that looks most like the headings so far.
        self.width = 0
        self.best_score = -1
        self.is_spaced = False
        self.quote_error: UnreadableInputError | None = None
        self.doubtful_until = 0

    def __iter__(self) -> Iterator[NumberedRow]:
        while True:
            try:
                for cells in read_csv(self._feed(), delimiter=self.delimiter, strict=True, skip_initial_space=True):
                    if any(cells):
                        self._check(cells)
                    yield self.start, cells
                    self.start += len(self.row_lines)
                    self.row_lines.clear()
            except csv.Error as error:
                self.quote_error = UnreadableInputError(
                    f"Line {self.start} has a quotation mark that is not closed, or text after the closing one.",
                    code="unmatched_quote",
                )
                if self.width < 2:  # A row cannot be told from the rest of a cell.
                    raise self.quote_error from error
                yield self.start, self.quote_error
                self.doubtful_until = max(self.doubtful_until, self.start + len(self.row_lines) - 1)
                self.reread.extendleft(reversed(self.row_lines[1:]))
                self.row_lines.clear()
                self.start += 1
            else:
                return

    def _feed(self) -> Iterator[str]:
        while line := self.reread.popleft() if self.reread else next(self.lines, ""):
            if "\0" in line:
                raise UnreadableInputError(
                    f"Line {self.start + len(self.row_lines)} is not text. Check that the file is a table. "
                    f"{SAVE_AS_CSV}",
                    code="not_text",
                )
            self.row_lines.append(line)
            yield line

    def _check(self, cells: list[str]) -> None:
        if self.quote_error:
            if len(cells) < self.width:
                raise self.quote_error
            if self.start >= self.doubtful_until:
                self.quote_error = None
        if len(self.row_lines) > 1 and _holds_rows(cells, self.delimiter, self.width, is_spaced=self.is_spaced):
            raise UnreadableInputError(
                f"Line {self.start} has a quotation mark that is not closed until line "
                f"{self.start + len(self.row_lines) - 1}, so several rows would be read as one. Close or remove it. "
                "If it is one row, save the file as an Excel workbook (.xlsx).",
                code="unmatched_quote",
            )
        if self.start <= MAX_ROWS_BEFORE_HEADINGS and (score := count_expected(cells, self.expected)) > self.best_score:
            self.width = len(cells)
            self.best_score = score
            self.is_spaced = f"{self.delimiter} " in self.row_lines[0]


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


def _detect_encoding(file: IO[bytes], mixed_encodings: bool) -> str | None:
    """Return the file's Unicode encoding, if it has one."""
    file.seek(0)
    start = file.read(4)
    if start.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return "utf-16"
    if start[1::2] == b"\0\0":
        return "utf-16-le"
    if start[::2] == b"\0\0":
        return "utf-16-be"
    file.seek(0)
    decoder = codecs.getincrementaldecoder("utf-8")()
    is_utf_8 = True
    has_utf_8 = start.startswith(codecs.BOM_UTF8)
    while chunk := file.read(CHUNK_BYTES):
        has_utf_8 = has_utf_8 or (not chunk.isascii() and COMMON_UTF_8.search(chunk) is not None)
        try:
            decoder.decode(chunk)
        except UnicodeDecodeError:
            is_utf_8 = False
    if (is_utf_8 and not decoder.getstate()[0]) or (has_utf_8 and mixed_encodings):
        return "utf-8-sig"
    if has_utf_8:
        raise UnreadableInputError(
            f"The file mixes UTF-8 with another character encoding. {SAVE_AS_CSV}", code="mixed_encodings"
        )
    return None


def _detect_delimiter(lines: list[str], expected: Collection[str]) -> str:
    """Choose the delimiter that reveals the most expected headings, or else the most cells in the first row."""

    lines = [line[:SAMPLE_CHARACTERS] for line in lines if line.strip(DELIMITERS + " \r\n")]

    def score(delimiter: str) -> tuple[int, int]:
        rows = [cells for line in lines for cells in read_csv([line], delimiter=delimiter)]
        return max((count_expected(cells, expected) for cells in rows), default=0), len(rows[0]) if rows else 0

    return max(DELIMITERS, key=score)
