"""Build small workbooks with the formatting that changes how they are read."""

from collections.abc import Iterable, Mapping
from io import BytesIO
from zipfile import ZIP_DEFLATED, ZipFile

from openpyxl import Workbook
from openpyxl.styles import Color, Font, PatternFill


def workbook(
    *rows: str | list[object],
    hidden: Iterable[int | str] = (),
    merged: Iterable[str] = (),
    links: Mapping[str, str] = {},
    formats: Mapping[str, str] = {},
    fills: Mapping[str, str | Color] = {},
    crossed_out: Iterable[str] = (),
) -> BytesIO:
    """A row can be text with "|" between its cells. `hidden` has row numbers and column letters."""
    book = Workbook()
    sheet = book.worksheets[0]
    for row in rows:
        sheet.append([cell or None for cell in row.split("|")] if isinstance(row, str) else row)
    for each in hidden:
        (sheet.row_dimensions[each] if isinstance(each, int) else sheet.column_dimensions[each]).hidden = True
    for cells in merged:
        sheet.merge_cells(cells)
    for cell, link in links.items():
        sheet[cell].hyperlink = link
    for cell, number_format in formats.items():
        sheet[cell].number_format = number_format
    for cell, colour in fills.items():
        sheet[cell].fill = PatternFill("solid", fgColor=colour)
    for cell in crossed_out:
        sheet[cell].font = Font(strike=True)
    book.save(file := BytesIO())
    return BytesIO(file.getvalue())


def insert_xml(file: BytesIO, xml: str, before: bytes = b"</sheetData>") -> BytesIO:
    return replace_xml(file, before, xml.encode() + before)


def replace_xml(file: BytesIO, old: bytes, new: bytes) -> BytesIO:
    with ZipFile(file) as source, ZipFile(result := BytesIO(), "w", ZIP_DEFLATED) as copy:
        for name in source.namelist():
            copy.writestr(name, source.read(name).replace(old, new))
    return result
