"""Find hidden content in an Excel workbook."""

import re
from collections.abc import Iterator
from io import BytesIO
from typing import Any
from zipfile import ZipFile

from openpyxl.styles.colors import COLOR_INDEX
from openpyxl.utils import get_column_letter

from signpost.colours import BLACK, WHITE, contrast_ratio, mix
from signpost.hidden_content.embedded import find_embedded_files
from signpost.hidden_content.places import name_places
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError
from signpost.tables.workbook.rows import Worksheet, open_sheets, report_damage

# What a part holds, by a pattern for its name and the element that shows that it is not empty.
PARTS = (
    ("comments or notes", r"comment[^/]*\.xml$", rb"comment|threadedComment"),
    ("the data behind a pivot table", r"pivotCacheRecords[^/]*\.xml$", rb"r"),
    ("data copied from a linked workbook", r"externalLink[^/]*\.xml$", rb"cell"),
)
THEME_COLOURS = {0: WHITE, 1: BLACK}
# Higher indexes mean "automatic".
PALETTE_SIZE = 64
MIN_CONTRAST = 1.25
MIN_CONTRAST_WITH_BLACK = 1.5
BLANK_NUMBER_FORMAT = ";;;"


def find_in_workbook(data: bytes) -> list[str] | None:
    """Describe each kind of hidden content, or return None if the workbook cannot be read."""
    try:
        with report_damage(), open_sheets(BytesIO(data)) as sheets, ZipFile(BytesIO(data)) as archive:
            found = [*_find_hidden_sheets(sheets), *_find_parts(archive), *find_embedded_files(archive)]
            sheet_bytes = sum(member.file_size for member in archive.infolist() if "worksheets/" in member.filename)
            if sheet_bytes > limits.MAX_CHECKED_SHEET_BYTES:
                return [*found, "too many cells to check for hidden rows, columns and text"]
            for sheet in sheets:
                if not sheet.is_hidden:
                    found.extend(_find_hidden_cells(sheet))
            return found
    except (LimitError, UnreadableInputError):
        return None


def _find_hidden_sheets(sheets: list[Worksheet]) -> Iterator[str]:
    names = [f"“{sheet.name}”" for sheet in sheets if sheet.is_hidden]
    if names:
        yield name_places("the hidden sheet", names)


def _find_parts(archive: ZipFile) -> Iterator[str]:
    for description, pattern, element in PARTS:
        names = [name for name in archive.namelist() if re.search(pattern, name, re.IGNORECASE)]
        tag = re.compile(rb"<(?:\w+:)?(?:%b)[\s>]" % element)
        if any(tag.search(archive.read(name)) for name in names):
            yield description


def _find_hidden_cells(sheet: Worksheet) -> Iterator[str]:
    """Empty rows and columns do not count, because they are often hidden only to tidy a sheet."""
    rows = set()
    columns = set()
    invisible = []
    for line, _, cells in sheet.read_rows():
        for column, cell in enumerate(cells):
            if cell.value is None or not str(cell.value).strip():
                continue
            # A merged cell shows if any part of it does.
            last_line, last_column = sheet.layout.merged.get((line, column), (line, column))
            if sheet.layout.hidden_rows.issuperset(range(line, last_line + 1)):
                rows.add(line)
            if sheet.layout.hidden_columns.issuperset(range(column, last_column + 1)):
                columns.add(column + 1)
            if _is_invisible(cell):
                invisible.append(cell.coordinate)
    if rows:
        yield f"{name_places('hidden row', sorted(rows))} of “{sheet.name}”"
    if columns:
        letters = map(get_column_letter, sorted(columns))
        yield f"{name_places('hidden column', letters)} of “{sheet.name}”"
    if invisible:
        yield f"blacked-out or invisible text in {name_places('cell', invisible)} of “{sheet.name}”"


def _is_invisible(cell: Any) -> bool:
    if not cell.has_style:
        return False
    if cell.number_format == BLANK_NUMBER_FORMAT:
        return True
    background: str | None = WHITE
    pattern = getattr(cell.fill, "patternType", "gradient")
    if pattern == "solid":
        if cell.fill.fgColor == cell.font.color:
            return True
        background = _read_colour(cell.fill.fgColor)
    elif pattern:
        return False
    text = _read_colour(cell.font.color)
    if text is None or background is None:
        return False
    minimum = MIN_CONTRAST_WITH_BLACK if BLACK in (text, background) else MIN_CONTRAST
    return contrast_ratio(text, background) < minimum


def _read_colour(colour: Any) -> str | None:
    """Return "#rrggbb", or None for a theme's colour other than black and white."""
    if colour is None:
        return BLACK
    if colour.type == "rgb":
        base = f"#{colour.rgb[-6:]}"
    elif colour.type == "indexed" and colour.indexed < PALETTE_SIZE:
        base = f"#{COLOR_INDEX[colour.indexed][-6:]}"
    elif colour.type != "theme":
        return BLACK
    elif colour.theme in THEME_COLOURS:
        base = THEME_COLOURS[colour.theme]
    else:
        return None
    return mix(base, WHITE if colour.tint > 0 else BLACK, abs(colour.tint))
