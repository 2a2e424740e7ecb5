"""Export listings as a spreadsheet that can be edited and imported again.

The last column has a fingerprint of each cell, so that an import can tell an edited cell from one that is out of date.
"""

from collections.abc import Callable, Collection, Iterator
from typing import IO, Any

from localoffer.imports.formats.csv_table import VERSION_HEADING
from localoffer.lib.tokens import digest
from localoffer.listings.edits.columns import Column, FieldColumn, TermsColumn
from localoffer.listings.imports.columns import get_columns
from localoffer.models import Service
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.privacy.masking import get_text_masker
from signpost.exports.control_characters import strip_control_characters
from signpost.tables.cells import normalise_text
from signpost.tables.csv_safety import unescape_formula

# Excel cuts a cell short at 32,767 characters.
MAX_CELL_LENGTH = 32_000
TOO_LONG = "(too long to edit here)"
COLUMN_WIDTH = 30
GUIDE_SHEET = "How to edit"


def with_columns(services: ServiceQuerySet) -> ServiceQuerySet:
    """Prefetch everything that the columns read."""
    return services.with_secrets().prefetch_related(
        "terms",
        "schedules",
        "cost_options",
        "places__schedules",
        "places__cost_options",
        "places__location__accessibility",
    )


def export_cell(column: Column, service: Service, mask: Callable[[str], str]) -> str:
    """Return a cell without confidential details, because spreadsheets are passed around."""
    text = column.read(service)
    if column.key == "pk":
        return text
    if len(text) > MAX_CELL_LENGTH:
        return TOO_LONG
    return strip_control_characters(mask(text.replace("\r\n", "\n")))


def fingerprint(column: Column, service: Service, text: str) -> str:
    """Return a digest of a cell that is the same after a spreadsheet program has saved it."""
    text = normalise_text(unescape_formula(text.strip()))
    lines = [line.split() for line in text.splitlines() if line.strip()]
    return digest(f"{service.pk} {column.key} {lines}")[:8]


def export_rows(services: ServiceQuerySet) -> Iterator[list[str]]:
    """Yield the headings, then a row for each listing."""
    columns = list(get_columns().values())
    yield [*(column.heading for column in columns), VERSION_HEADING]
    for service in with_columns(services).iterator(chunk_size=500):
        mask = get_text_masker(service)
        cells = {column: export_cell(column, service, mask) for column in columns}
        version = " ".join(fingerprint(column, service, text) for column, text in cells.items())
        yield [*cells.values(), version]


def write_workbook(services: ServiceQuerySet, output: IO[bytes]) -> None:
    """Write every cell as text, so that Excel keeps leading zeros and runs no formulas."""
    from openpyxl import Workbook  # noqa: PLC0415 (slow to import)
    from openpyxl.cell import WriteOnlyCell  # noqa: PLC0415
    from openpyxl.utils import get_column_letter  # noqa: PLC0415

    columns = list(get_columns().values())
    workbook = Workbook(write_only=True)
    listings = workbook.create_sheet("Listings")
    listings.freeze_panes = "B2"
    for number in range(1, len(columns) + 2):
        dimensions = listings.column_dimensions[get_column_letter(number)]
        dimensions.width = COLUMN_WIDTH
        dimensions.number_format = "@"
    guide = workbook.create_sheet(GUIDE_SHEET)
    guide.column_dimensions["A"].width = COLUMN_WIDTH
    for sheet, rows in ((listings, export_rows(services)), (guide, _guide_rows(columns))):
        for row in rows:
            cells: list[Any] = [None] * len(row)
            for position, text in enumerate(row):
                if text:
                    cell = WriteOnlyCell(sheet, strip_control_characters(text))
                    cell.data_type = "s"
                    cell.number_format = "@"
                    cells[position] = cell
            sheet.append(cells)
    workbook.save(output)


def _guide_rows(columns: Collection[Column]) -> Iterator[list[str]]:
    yield ["Edit the cells, then choose “Import edited spreadsheet” from the … menu above the list of listings."]
    yield ["Emptying a cell clears its value. Deleting a row or column changes nothing."]
    yield [f"Keep the “Identifier” and “{VERSION_HEADING}” columns. Put semicolons between topics, needs or numbers."]
    yield ["A change to a venue’s address or access applies to every listing at that venue."]
    yield []
    yield ["Column", "Allowed values"]
    for column in columns:
        if not column.is_editable:
            yield [column.heading, "Cannot be changed here"]
        elif column.advice:
            yield [column.heading, column.advice]
        elif isinstance(column, TermsColumn):
            yield from ([column.heading, term.name] for term in column.terms.values())
        elif isinstance(column, FieldColumn):
            yield from ([column.heading, label] for label in column.field.choices.values())
