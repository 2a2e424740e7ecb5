"""Read the rows of a CSV file, detecting its encoding and delimiter."""

import codecs
import csv
import io
import re
from collections.abc import Collection, Generator
from itertools import chain, islice
from typing import IO

from signpost.inputs.bounded_readers import read_csv, read_csv_lines
from signpost.inputs.exceptions import UnreadableInputError

from .headings import MAX_ROWS_BEFORE_HEADINGS, count_expected

DELIMITERS = ",;\t"
CHUNK_BYTES = 256 * 1024
SAVE_AS_CSV = "Save it as “CSV UTF-8” or as an Excel workbook (.xlsx) and try again."
# Excel reads the delimiter from a first line such as "sep=;".
SEP_LINE = re.compile(r'"?sep=(.)"?[,;\t ]*', re.IGNORECASE)
# The UTF-8 forms of accented letters, the pound sign, dashes and curly quotes.
COMMON_UTF_8 = re.compile(rb"[\xc2\xc3][\xa0-\xbf]|\xe2\x80[\x90-\xa6]")


def read_csv_rows(file: IO[bytes], expected: Collection[str]) -> Generator[tuple[int, list[str]], None, None]:
    """Yield each row with the number of the line that it starts on. Raises UnreadableInputError or LimitError."""
    encoding = _detect_encoding(file)
    file.seek(0)
    text = io.TextIOWrapper(file, encoding=encoding, newline="")
    lines_read, row_start = 0, 1

    def count_line(line: str) -> str:
        nonlocal lines_read
        lines_read += 1
        if "\0" in line:
            raise UnreadableInputError(
                f"Line {lines_read} is not text. Check that the file is a table. {SAVE_AS_CSV}", code="not_text"
            )
        return line

    try:
        lines = read_csv_lines(text)
        first_lines = list(islice(lines, MAX_ROWS_BEFORE_HEADINGS))
        if first_lines and (declared := SEP_LINE.fullmatch(first_lines[0].rstrip("\r\n"))):
            delimiter, first_lines[0] = declared[1], "\n"
        else:
            delimiter = _detect_delimiter(first_lines, expected)
        counted = map(count_line, chain(first_lines, lines))
        for cells in read_csv(counted, delimiter=delimiter, strict=True, skip_initial_space=True):
            yield row_start, cells
            row_start = lines_read + 1
    except csv.Error as error:
        raise UnreadableInputError(
            f"Line {row_start} has a quotation mark that is not closed, or text after the closing one.",
            code="unmatched_quote",
        ) from error
    except UnicodeError as error:
        raise UnreadableInputError(
            f"The file has characters that cannot be read. {SAVE_AS_CSV}", code="bad_encoding"
        ) from error
    finally:
        # Otherwise the wrapper would close the caller's file.
        if not file.closed:
            text.detach()


def _detect_encoding(file: IO[bytes]) -> str:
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
    is_utf_8, has_utf_8 = True, start.startswith(codecs.BOM_UTF8)
    while chunk := file.read(CHUNK_BYTES):
        has_utf_8 = has_utf_8 or (not chunk.isascii() and COMMON_UTF_8.search(chunk) is not None)
        try:
            decoder.decode(chunk)
        except UnicodeDecodeError:
            is_utf_8 = False
    if is_utf_8 and not decoder.getstate()[0]:
        return "utf-8-sig"
    if has_utf_8:
        raise UnreadableInputError(
            f"The file mixes UTF-8 with another character encoding. {SAVE_AS_CSV}", code="mixed_encodings"
        )
    return "cp1252"


def _detect_delimiter(lines: list[str], expected: Collection[str]) -> str:
    """Choose the delimiter that reveals the most expected headings, or else the most cells in the first row."""

    lines = [line for line in lines if line.strip(DELIMITERS + " \r\n")]

    def score(delimiter: str) -> tuple[int, int]:
        rows = [cells for line in lines for cells in read_csv([line], delimiter=delimiter)]
        return max((count_expected(cells, expected) for cells in rows), default=0), len(rows[0]) if rows else 0

    return max(DELIMITERS, key=score)
