"""Copy a workbook without its empty rows and columns, within the limits, before openpyxl parses it.

A sheet that is formatted to its last row or column can have millions of empty cells. Removing them from the bytes is
many times quicker than parsing them. The copy also has its runs of text marked, and is never in the Strict format.
"""

import re
from collections.abc import Iterator
from typing import IO
from zipfile import ZIP_DEFLATED, ZipFile, ZipInfo

from signpost.inputs import limits
from signpost.inputs.bounded_readers import check_archive, get_tag_limit
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError, format_size
from signpost.inputs.strict_office import convert_strict

from .crossed_out import mark_runs

MAX_EXCEL_COLUMNS = 16_384
CHUNK_BYTES = 256 * 1024
CELL = re.compile(rb"<(?:\w+:)?c[\s/>]")
NO_VALUE = rb"[^<>]*+(?:(?<=/)>|></c>)"
EMPTY_ROW = re.compile(rb'<row r="[^<>]*+(?:(?<=/)>|>(?:<c%b)*+</row>)' % NO_VALUE)
# Nearer cells are kept for their colour.
EMPTY_FAR_CELL = re.compile(rb'<c r="[A-Z]{3}\d%b' % NO_VALUE)
RUN_START = re.compile(rb"<(?:\w+:)?r>")


def trim_workbook(file: IO[bytes], target: IO[bytes]) -> None:
    """Raises LimitError, or UnreadableInputError for a Word document."""
    tags_left = get_tag_limit(file.seek(0, 2))
    with ZipFile(file) as archive, ZipFile(target, "w", ZIP_DEFLATED, compresslevel=1) as copy:
        if any(name.startswith("word/") for name in archive.namelist()):
            raise UnreadableInputError(
                "This is a Word document. In Word, select the table and copy it. Paste it into a blank Excel workbook, "
                "save that, and import it instead.",
                code="word_document",
            )
        _check_unpacked_size(archive.infolist())
        for name in dict.fromkeys(archive.namelist()):
            with archive.open(name) as part, copy.open(name, "w") as trimmed:
                for chunk in _trim_part(part):
                    tags_left -= chunk.count(b"<")
                    if tags_left < 0:
                        raise LimitError(
                            "has too many empty or repeated cells. Save it as “CSV UTF-8” and try again",
                            code="too_many_elements",
                        )
                    trimmed.write(mark_runs(convert_strict(chunk)))


def _read_chunks(part: IO[bytes]) -> Iterator[bytes]:
    """Yield pieces that do not end inside a tag or a run of text."""
    held = b""
    while chunk := part.read(CHUNK_BYTES):
        text = held + chunk
        end = text.rfind(b"<", len(held))
        for run in RUN_START.finditer(text, 1):
            end = run.start()
        if end < 0:
            end = len(text)
        yield text[:end]
        held = text[end:]
    yield held


def _trim_part(part: IO[bytes]) -> Iterator[bytes]:
    """An empty row or cell that straddles two chunks is left in, which does no harm."""
    cells_in_row = 0
    for chunk in _read_chunks(part):
        # openpyxl holds a whole row in memory.
        _, row_end, rest = chunk.rpartition(b"row>")
        cells_in_row = len(CELL.findall(rest)) + (0 if row_end else cells_in_row)
        if cells_in_row > MAX_EXCEL_COLUMNS:
            raise LimitError(f"has more than {MAX_EXCEL_COLUMNS:,} cells in a row", code="too_many_columns")
        yield EMPTY_FAR_CELL.sub(b"", EMPTY_ROW.sub(b"", chunk))


def _check_unpacked_size(members: list[ZipInfo]) -> None:
    check_archive(members)
    # Only the sheets are streamed. Shared text and styles are held in memory.
    held = sum(
        member.file_size
        for member in members
        if member.filename.endswith(".xml") and not member.filename.startswith("xl/worksheets/")
    )
    if held > limits.MAX_WORKBOOK_TEXT_BYTES:
        raise LimitError(
            f"has more than {format_size(limits.MAX_WORKBOOK_TEXT_BYTES)} of text and styles", code="too_much_text"
        )
