"""Write tables as an Excel workbook that is ready to read and print."""

import textwrap
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from io import BytesIO
from itertools import compress
from typing import Any

from signpost.exports.control_characters import strip_control_characters

MEDIA_TYPE = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"
HEADING_ROW = 4
LINE_POINTS = 15
MAX_ROW_POINTS = 409


@dataclass(frozen=True, slots=True)
class Cell:
    value: str | float | date | None
    fill: str = ""
    number_format: str = ""


Row = Sequence[Cell | str | float | date | None]


@dataclass(frozen=True, slots=True)
class Worksheet:
    """`columns` gives each heading's width in characters. `if_empty` replaces a table with no rows."""

    name: str
    columns: dict[str, int]
    rows: Sequence[Row]
    if_empty: str


def to_xlsx(title: str, subtitle: str, sheets: Sequence[Worksheet]) -> bytes:
    from openpyxl import Workbook  # noqa: PLC0415 (slow to import)
    from openpyxl.styles import Font  # noqa: PLC0415

    workbook = Workbook()
    file = BytesIO()
    workbook.remove(workbook.worksheets[0])
    workbook.properties.title = strip_control_characters(title)
    workbook.properties.creator = None
    for table in sheets:
        sheet = workbook.create_sheet(table.name)
        _write(sheet["A1"], f"{title}: {table.name.lower()}").font = Font(name="Calibri", size=14, bold=True)
        _write(sheet["A2"], subtitle)
        if table.rows:
            _write_table(sheet, _without_empty_columns(table))
        else:
            _write(sheet.cell(HEADING_ROW, 1), table.if_empty)
        sheet.sheet_view.showGridLines = False
        sheet.page_setup.orientation = "landscape"
        sheet.page_setup.paperSize = sheet.PAPERSIZE_A4
        sheet.sheet_properties.pageSetUpPr.fitToPage = True
        sheet.page_setup.fitToHeight = 0
        sheet.page_margins.left = sheet.page_margins.right = sheet.page_margins.top = 0.4
        sheet.oddFooter.center.text = "Page &P of &N"
    workbook.save(file)
    return file.getvalue()


def _without_empty_columns(table: Worksheet) -> Worksheet:
    used = [any(value not in (None, "") for value in column) for column in zip(*table.rows, strict=True)]
    rows = [list(compress(row, used)) for row in table.rows]
    return replace(table, columns=dict(compress(table.columns.items(), used)), rows=rows)


def _write_table(sheet: Any, table: Worksheet) -> None:
    from openpyxl.styles import Alignment, Border, Font, PatternFill, Side  # noqa: PLC0415 (slow to import)

    border = Border(*[Side("thin", color="B1B4B6")] * 4)
    alignment = Alignment(horizontal="left", vertical="top", wrap_text=True)
    headings = [Cell(heading, fill="1F3864") for heading in table.columns]
    for number, row in enumerate([headings, *table.rows], start=HEADING_ROW):
        lines = 1
        for column, (value, width) in enumerate(zip(row, table.columns.values(), strict=True), start=1):
            content = value if isinstance(value, Cell) else Cell(value)
            cell = _write(sheet.cell(number, column), content.value)
            cell.border = border
            cell.alignment = alignment
            cell.number_format = content.number_format or cell.number_format
            if content.fill:
                cell.fill = PatternFill("solid", fgColor=content.fill)
            if number == HEADING_ROW:
                cell.font = Font(name="Calibri", size=11, bold=True, color="FFFFFF")
                sheet.column_dimensions[cell.column_letter].width = width
            if isinstance(content.value, str):
                lines = max(lines, sum(len(textwrap.wrap(line, width - 1)) or 1 for line in content.value.splitlines()))
        # Previews in email and on phones do not fit rows to their text.
        sheet.row_dimensions[number].height = min(lines * LINE_POINTS + 4, MAX_ROW_POINTS)
    sheet.freeze_panes = f"A{HEADING_ROW + 1}"
    sheet.print_title_rows = f"{HEADING_ROW}:{HEADING_ROW}"
    sheet.auto_filter.ref = f"A{HEADING_ROW}:{cell.coordinate}"


def _write(cell: Any, value: str | float | date | None) -> Any:
    if isinstance(value, str):
        if value:
            # openpyxl takes text that starts with "=" for a formula. The prefix keeps it text when it is edited too.
            cell.value = strip_control_characters(value)
            cell.data_type = "s"
            cell.quotePrefix = True
    else:
        cell.value = value
        if isinstance(value, date):
            cell.number_format = "d mmmm yyyy"
    return cell
