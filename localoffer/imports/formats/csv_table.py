"""Read services from a CSV file or Excel workbook: an Outpost export, or any table whose columns are mapped."""

import codecs
import pickle
import re
import tempfile
from collections.abc import Collection, Iterable, Iterator, Mapping
from contextlib import suppress
from itertools import islice
from typing import IO, Any
from uuid import UUID

from localoffer.imports.exceptions import BrokenRow, SourceWarning
from localoffer.imports.formats import outpost_csv
from localoffer.imports.formats.table.columns import CODES, KEEP, KNOWN_HEADINGS, SKIP, VISIBILITY
from localoffer.imports.formats.table.dates import find_dates, parse_full_dates, put_days_first
from localoffer.imports.formats.table.earlier_ids import EarlierIds
from localoffer.imports.formats.table.entry import Cells, Entry
from localoffer.imports.formats.table.mapping import (
    find_name_columns,
    find_respondent_columns,
    find_saved_mapping,
    guess_mapping,
)
from localoffer.imports.formats.table.services import derive_id
from localoffer.imports.formats.table.venues import Address, choose_venues, set_venue
from localoffer.imports.formats.table.workbook import EntryReader, build_visible_services
from localoffer.imports.formats.table.yes_no import UnansweredColumns, find_unanswered
from localoffer.imports.formats.warnings import ignore, report_stored, warn
from localoffer.listings.provenance import COLUMN_SUFFIX
from localoffer.schools.imports.columns import find_missing
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import MAX_LISTING_ROWS
from signpost.tables.cells import UNIT, is_error_value, normalise_text
from signpost.tables.dates import MONTH_FIRST_WARNING, date_parser
from signpost.tables.headings import heading_key, unique_headings
from signpost.tables.mapping import sample_values
from signpost.tables.reader import OLD_EXCEL_SIGNATURE, ZIP_SIGNATURE, Row, Table, describe_hidden, open_table

EXTENSIONS = (".csv", ".tsv", ".txt", ".xlsx")
JSON_EXTENSIONS = (".json", ".ndjson", ".jsonl")
SCHOOLS_FILE_MESSAGE = (
    "This file is from Get Information About Schools. Use “Import schools” in the admin, or import_schools."
)
# The last column of the admin's spreadsheet of listings.
VERSION_HEADING = "Version (do not edit)"
OWN_EXPORT_MESSAGE = (
    "it was downloaded from Listings, so importing it as a source would add each listing again. "
    "In the admin, open Listings and choose “Import edited spreadsheet”"
)
REMAP_ADVICE = "To change this, upload the file in the admin and map its columns"
JSON_START = re.compile(rb'\s*(?:\[\s*)?\{\s*["}]|\s*\[\s*\]\s*$')
OTHER_FORMAT_START = re.compile(rb"\s*(?:(?P<calendar>BEGIN:VCALENDAR)|<\?xml|<rss)", re.IGNORECASE)
HOLIDAY_SUBHEADING = re.compile(
    r"(?:(?:\w+ )?half.term|easter|summer|christmas)(?: holidays?)?(?: 20\d\d)?:?", re.IGNORECASE
)
OUTPOST_PRIVACY_HEADING = re.compile(r"visible|approved|mask|status", re.IGNORECASE)


class UnmappedColumnsError(UnreadableInputError):
    """The table's columns have not been mapped to fields."""


def is_table(file: IO[bytes], name: str) -> bool:
    """Return whether a file is a table, and not JSON, XML or a calendar. Its content counts for more than its name."""
    start = file.read(1_000).removeprefix(codecs.BOM_UTF8)
    file.seek(0)
    if start.startswith((ZIP_SIGNATURE, OLD_EXCEL_SIGNATURE)):
        return True
    if OTHER_FORMAT_START.match(start):
        return False
    return not (JSON_START.match(start) or name.lower().endswith(JSON_EXTENSIONS))


def rows(file: IO[bytes], *, source: str, columns: Mapping[str, str]) -> Iterator[Any]:
    """Yield services in Outpost's JSON format for an Outpost export, otherwise in Open Referral UK format.

    The whole table is read first, so an unreadable one yields no rows. Raises UnreadableInputError.
    """
    check_row_count(file, columns)
    broken: list[BrokenRow] = []
    dates: list[tuple[int, str]] = []

    def reject(line: int, message: str) -> None:
        broken.append(BrokenRow(message.removeprefix(f"Line {line} "), line=line))

    with tempfile.TemporaryFile() as buffer:
        spool = _Spool(buffer)
        with open_table(file, expected=_expected(columns), on_bad_row=reject) as table:
            headings = unique_headings(table.headings)
            for sheet in table.skipped_sheets:
                ignore(f"{sheet} (sheet)")
            mapping = None if outpost_csv.is_export(headings) else _choose_mapping(headings, columns)
            units: dict[str, str] = {}
            reader = EntryReader(headings, mapping, table.hidden_columns) if mapping else None
            unanswered = UnansweredColumns(find_unanswered(mapping or {}, columns), source)
            for cells in _data_rows(table, headings, units, _find_privacy_columns(headings, mapping)):
                if reader is None:
                    spool.add(cells.row, cells)
                else:
                    entry = reader.read(cells, units)
                    spool.add(entry.group_key, entry)
                    unanswered.add(entry)
                    dates.extend(find_dates(entry))
        if not spool.offsets and not broken:
            raise UnreadableInputError("it has headings but no rows", code="no_rows")
        groups = spool.groups()
        parse_date = date_parser(dates, from_workbook=table.is_workbook)
        full_dates = parse_full_dates({text for _, text in dates}, parse_date)
        if parse_date.month_first:
            groups = map(put_days_first, groups)
            yield SourceWarning(MONTH_FIRST_WARNING)
        yield from broken
        yield from map(SourceWarning, table.warnings)
        if hidden_lines := set(table.hidden_lines):
            yield SourceWarning(describe_hidden(table.hidden_lines))
        if mapping is None or reader is None:
            yield from outpost_csv.read_services((cells for (cells,) in groups), headings)
            return
        _report_unused_columns(mapping)
        earlier_ids = EarlierIds(mapping, source)
        earlier_ids.find_moves(spool.groups())
        venues = choose_venues(reader.addresses, source)
        for entries in groups:
            earlier_ids.restore(entries)
            _share_venues(entries, venues, source)
            reader.add_table_context(entries, full_dates)
            yield from unanswered.withhold(build_visible_services(entries, source, hidden_lines), entries)


def check_row_count(file: IO[bytes], columns: Iterable[str] = ()) -> None:
    """Raise UnreadableInputError if a sheet has too many rows. Any other fault is left for its reader to report."""
    bad_lines: list[int] = []
    count = 0
    with (
        suppress(UnreadableInputError),
        open_table(file, expected=_expected(columns), on_bad_row=lambda line, _: bad_lines.append(line)) as table,
    ):
        is_schools_file = not find_missing(table.headings)  # It is longer, and is refused with better advice.
        if not is_schools_file:
            count = sum(1 for _ in islice(table.with_hidden_rows(), MAX_LISTING_ROWS + 1))
    if count + len(bad_lines) > MAX_LISTING_ROWS:
        message = f"The file has more than {MAX_LISTING_ROWS:,} rows. Check that it holds only your listings."
        raise UnreadableInputError(message, code="too_many_rows")


def _report_unused_columns(mapping: Mapping[str, str]) -> None:
    for heading, code in mapping.items():
        if code == SKIP:
            ignore(heading + COLUMN_SUFFIX)
        elif code not in CODES:
            report_stored(heading + COLUMN_SUFFIX)


def _share_venues(entries: list[Entry], venues: Mapping[Address, tuple[UUID, Address]], source: str) -> None:
    for entry in entries:
        # A listing's ID may depend on its postcode as written.
        entry.earlier_id = derive_id(entry, source)
        if venue := venues.get(Address.from_entry(entry)):
            set_venue(entry, *venue)


def sample_columns(file: IO[bytes], columns: Iterable[str] = ()) -> dict[str, list[str]]:
    """Return each heading with sample values. `columns` are the saved headings. Raises UnreadableInputError."""
    with open_table(file, expected=_expected(columns), on_bad_row=lambda line, message: None) as table:
        headings = unique_headings(table.headings)
        cells = (row for row in _data_rows(table, headings, {}) if not row.is_hidden)
        return sample_values(headings, (dict(zip(headings, row, strict=True)) for row in cells))


def is_own_export(headings: Iterable[str]) -> bool:
    """Return whether a table is the admin's spreadsheet of listings."""
    return heading_key(VERSION_HEADING) in map(heading_key, headings)


def _expected(columns: Iterable[str]) -> set[str]:
    return {*KNOWN_HEADINGS, *outpost_csv.SERVICE_COLUMNS, *columns}


def _choose_mapping(headings: list[str], saved: Mapping[str, str]) -> dict[str, str]:
    if not find_missing(headings):
        raise UnreadableInputError(SCHOOLS_FILE_MESSAGE, code="schools_file")
    if is_own_export(headings):
        raise UnreadableInputError(OWN_EXPORT_MESSAGE, code="own_export")
    mapping = guess_mapping(headings, saved)
    chosen = find_saved_mapping(headings, saved)
    personal = find_respondent_columns(headings)
    if saved:
        mapping |= dict.fromkeys(mapping.keys() - {*chosen, *personal}, KEEP)
    if "name" not in mapping.values():
        raise UnmappedColumnsError(
            "the column that contains the listing name has not been chosen. Map the columns in the "
            "admin, under Local Offer, Imports",
            code="unmapped_columns",
        )
    if not saved and len(names := find_name_columns(headings)) > 1:
        warn(names[0], f"is used as the listing name, not “{names[1]}”. {REMAP_ADVICE}", row="source")
    if personal and len(chosen) < len(headings):
        reason = "not imported, in case this is about a person and not the service"
        warn(", ".join(personal), f"{reason}. {REMAP_ADVICE}", row="source")
    elif used := [heading for heading in personal if mapping[heading] in CODES - {"contact"}]:
        warn(", ".join(used), f"published, but may be about a person. {REMAP_ADVICE}", row="source")
    return mapping


def _find_privacy_columns(headings: list[str], mapping: Mapping[str, str] | None) -> set[str]:
    if mapping is None:
        return set(filter(OUTPOST_PRIVACY_HEADING.search, headings))
    return {heading for heading, code in mapping.items() if code in ("secret", *VISIBILITY)}


def _data_rows(
    table: Table, headings: list[str], units: dict[str, str], privacy_columns: Collection[str] = ()
) -> Iterator[Cells]:
    """Yield the rows that can be listings, and warn about the others. A row of units is stored in `units`."""
    if table.skipped_lines:
        warn("skipped", "rows above the headings are not read", row=f"row {table.skipped_lines[0]}")
    for position, row in enumerate(table.with_hidden_rows()):
        cells = _read_cells(row, headings, privacy_columns)
        filled = [cell for cell in cells if cell]
        if not filled:
            continue
        if position == 0 and all(map(UNIT.fullmatch, filled)):
            units.update(zip(headings, cells, strict=True))
            kind = "units"
        elif len(filled) == 1 and HOLIDAY_SUBHEADING.fullmatch(filled[0]):
            kind = "a subheading"
        elif not (kind := table.describe_non_data(row)):
            yield cells
            continue
        warn("skipped", f"it holds {kind}", row=f"row {cells.row}")


def _read_cells(row: Row, headings: list[str], privacy_columns: Collection[str]) -> Cells:
    """A blank in `privacy_columns` would mean “public”, so they keep errors, and merged or crossed-out text."""
    cells = Cells(map(normalise_text, row.cells))
    cells.row = row.number
    cells.is_hidden = row.is_hidden
    cells.links = {} if row.is_hidden else row.links
    cells.unread = {headings[at] for at in row.crossed_out}
    for at, text in (row.covered | row.crossed_out).items():
        if headings[at] in privacy_columns:
            cells[at] = text
    for at, cell in enumerate(cells):
        if cell.startswith("#") and is_error_value(cell):
            cells.unread.add(headings[at])
            if not row.is_hidden:
                warn(headings[at], f"“{cell}” is a spreadsheet error", row=f"row {cells.row}")
            cells[at] = cell if headings[at] in privacy_columns else ""
    return cells


class _Spool:
    """Holds rows in a temporary file, grouped by key, so that a large table is not kept in memory."""

    def __init__(self, file: IO[bytes]) -> None:
        self.file = file
        self.offsets: dict[object, list[int]] = {}

    def add(self, key: object, row: object) -> None:
        self.offsets.setdefault(key, []).append(self.file.tell())
        pickle.dump(row, self.file)

    def groups(self) -> Iterator[list[Any]]:
        for offsets in self.offsets.values():
            yield [self._load(offset) for offset in offsets]

    def _load(self, offset: int) -> Any:
        self.file.seek(offset)
        return pickle.load(self.file)  # noqa: S301  written by `add`, to a file with no name
