"""Preview and apply the edits in an exported spreadsheet. It never adds or removes a listing."""

from collections import defaultdict
from collections.abc import Mapping
from copy import copy
from typing import IO, Any
from uuid import UUID

from django.contrib.auth.base_user import AbstractBaseUser
from django.core.exceptions import ValidationError
from django.db.models import Q

from localoffer.imports.formats.csv_table import VERSION_HEADING
from localoffer.listings.change_log import record_changes
from localoffer.listings.diff import Difference
from localoffer.listings.edits.actions import CONSENT, VOCABULARIES
from localoffer.listings.edits.columns import Column, FieldColumn
from localoffer.listings.edits.consent import record_consent_changes
from localoffer.listings.edits.writer import EditWriter
from localoffer.listings.exports import GUIDE_SHEET, TOO_LONG, export_cell, fingerprint, with_columns
from localoffer.listings.imports.columns import get_columns
from localoffer.listings.imports.venues import (
    AddressColumn,
    VenueColumn,
    Venues,
    find_affected_listings,
    get_venue,
    save_edit,
)
from localoffer.listings.provenance import bulk_change_reason
from localoffer.models import Choice, Contact, ImportPlan, Outcome, PlanRow, RowKind, Service, ServiceAtLocation
from localoffer.models.services.availability import WAIT_FIELDS, get_wait_changes
from localoffer.models.services.choices import PUBLIC_STATUSES
from localoffer.privacy.masking import get_text_masker
from localoffer.schedules.conflicts import describe_conflict, find_conflicting_phrases
from signpost import settable_clock
from signpost.exports.control_characters import strip_control_characters
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import MAX_LONG_TEXT
from signpost.tables.cells import is_error_value
from signpost.tables.csv_safety import unescape_formula
from signpost.tables.headings import normalise_heading
from signpost.tables.reader import Row, Table, format_lines, open_table
from signpost.transactions import batch_transaction, batched

BATCH_SIZE = 250
IDENTIFIER = "identifier"
VERSION = normalise_heading(VERSION_HEADING)
# A number or address in one of these is public, even if it is also a private contact's.
CONTACT_COLUMNS = {"email", "phones"}

CHANGED_SINCE_GUARD = "Changed here since the spreadsheet was downloaded"
NO_VERSION_GUARD = "The row’s version is missing or belongs to another listing, so this value may be out of date"
PRIVATE_GUARD = "This would publish a private contact’s details"
PUBLISH_GUARD = "This would publish the listing"
SHARED_VENUE_GUARD = "This would change the address of other listings at the same venue"
# Later edits may have added to these rows without changing the spreadsheet's cells.
_DEPENDED_ON = ("location", "serviceatlocation", "accessfact", "schedule")


def read_spreadsheet(plan: ImportPlan, file: IO[bytes]) -> None:
    """Save a plan row for each edited listing, and set the plan's counts and warnings. Raises UnreadableInputError."""
    columns = {normalise_heading(column.heading): column for column in get_columns().values()}
    with open_table(file, expected=[*columns, VERSION], full_rows=True) as table:
        if IDENTIFIER not in table.positions:
            message = "it has no “Identifier” column. Download the listings again, and edit that file."
            raise UnreadableInputError(message, code="no_identifier")
        if repeated := table.repeated & columns.keys():
            message = f"it has more than one “{columns[min(repeated)].heading}” column."
            raise UnreadableInputError(message, code="repeated_column")
        _SheetReader(plan, table, columns).read()


class _SheetReader:
    def __init__(self, plan: ImportPlan, table: Table, columns: Mapping[str, Column]) -> None:
        self.plan = plan
        self.table = table
        self.columns = {position: columns[key] for key, position in table.positions.items() if key in columns}
        self.seen: set[UUID] = set()
        self.warnings: dict[str, set[int]] = defaultdict(set)
        self.venues = Venues()
        # For each venue and column: the row number, listing and value of each edit.
        self.venue_edits: dict[tuple[UUID, Column], list[tuple[int, UUID, Any]]] = defaultdict(list)

    def read(self) -> None:
        self.plan.rows_read = 0
        # People filter a sheet as they work through it, so edits in hidden rows count.
        for rows in batched(self.table.with_hidden_rows(), BATCH_SIZE):
            listings = with_columns(Service.objects.unmerged())
            services = listings.in_bulk(list(filter(None, map(_read_id, rows))))
            planned = [each for row in rows if (each := self._plan_row(row, services))]
            self.plan.rows_read += len(rows)
            with batch_transaction():
                if not ImportPlan.objects.filter(pk=self.plan.pk).update(rows_read=self.plan.rows_read):
                    raise UnreadableInputError("This import was discarded.", code="superseded")
                PlanRow.objects.bulk_create(planned)
        self._refuse_disagreements()
        self.table.skipped_sheets = [name for name in self.table.skipped_sheets if name != GUIDE_SHEET]
        lines = self.table.describe_ignored([*self.columns, self.table.positions.get(VERSION, -1)])
        lines += [f"{text} Rows: {format_lines(sorted(numbers))}." for text, numbers in self.warnings.items()]
        self.plan.trouble = "\n".join(lines)

    def _refuse_disagreements(self) -> None:
        """Refuse all the rows that give one venue different values, because none is more likely to be right."""
        for (_, column), edits in self.venue_edits.items():
            numbers, service_ids, values = zip(*edits, strict=True)
            if len(set(values)) == 1:
                continue
            reason = (
                f"Rows {format_lines(list(numbers))} are at the same venue, but disagree about “{column.heading}”. "
                "Make them the same, or edit only one."
            )
            rows = self.plan.rows.filter(kind=RowKind.CHANGE, service_id__in=service_ids)
            count = rows.update(kind=RowKind.REFUSED, reason=reason, differences=[], problems=0, is_guarded=False)
            self.plan.changed -= count
            self.plan.refused += count

    def _plan_row(self, row: Row, services: Mapping[Any, Service]) -> PlanRow | None:
        try:
            service = self._find_listing(row, services)
            differences = self._compare(row, service)
        except ValidationError as error:
            self.plan.refused += 1
            reason = strip_control_characters(f"Row {row.number}: {' '.join(error.messages)}")
            name = strip_control_characters(row.get("name")[:255])
            return PlanRow(plan=self.plan, kind=RowKind.REFUSED, name=name or f"Row {row.number}", reason=reason)
        if not differences:
            self.plan.unchanged += 1
            return None
        self.plan.changed += 1
        return PlanRow(
            plan=self.plan,
            kind=RowKind.CHANGE,
            service_id=service.pk,
            name=service.name,
            differences=[difference.to_json() for difference in differences],
            problems=sum(bool(difference.guard) for difference in differences),
            is_guarded=any(difference.guard for difference in differences),
        )

    def _check_sessions(self, row: Row, service: Service, values: Mapping[Column, Any]) -> None:
        """Warn if the listing's text and sessions would contradict each other."""
        edits = {column.key: value for column, value in values.items()}
        if edits.keys().isdisjoint(("name", "description", "times")):
            return
        edited = copy(service)
        edited.name = edits.get("name", service.name)
        edited.description = edits.get("description", service.description)
        if "times" in edits:
            edits["times"].preview(edited)
        if phrases := find_conflicting_phrases(edited, settable_clock.today()):
            self.warnings[describe_conflict(phrases[0])].add(row.number)

    def _find_listing(self, row: Row, services: Mapping[Any, Service]) -> Service:
        if not row.get(IDENTIFIER):
            raise ValidationError("It has no identifier. Import new listings in a separate file.", code="no_identifier")
        service = services.get(_read_id(row))
        if service is None:
            raise ValidationError("No listing has this identifier. It may have been deleted or merged.", code="unknown")
        if service.pk in self.seen:
            raise ValidationError("An earlier row has the same identifier.", code="duplicate")
        self.seen.add(service.pk)
        return service

    def _compare(self, row: Row, service: Service) -> list[Difference]:
        exported = set(row.get(VERSION).split())
        id_column = self.columns[self.table.positions[IDENTIFIER]]
        has_version = fingerprint(id_column, service, str(service.pk)) in exported
        mask = get_text_masker(service)
        differences = []
        values = {}
        for position, column in self.columns.items():
            if position in row.crossed_out or position in row.covered:
                self.warnings["Crossing out or merging cells does not clear them or remove a listing."].add(row.number)
                continue
            stored = export_cell(column, service, mask)
            text = row.cells[position]
            if text == stored:
                continue
            current = fingerprint(column, service, stored)
            if not self._is_edited(row, fingerprint(column, service, text), current, exported):
                continue
            value = _parse(column, text, service)
            new = column.format(value)
            if not self._is_edited(row, fingerprint(column, service, new), current, exported):
                continue
            if not column.is_editable or stored == TOO_LONG:
                self.warnings[f"“{column.heading}” cannot be changed in a spreadsheet."].add(row.number)
                continue
            guard = _get_publishing_guard(column, value, service)
            if not guard and current not in exported:
                guard = CHANGED_SINCE_GUARD if has_version else NO_VERSION_GUARD
            values[column] = value
            differences.append(Difference(column.key, column.heading, column.read(service), new, guard))
        _validate_together(service, values)
        if edit := self.venues.find_edit(service, values):
            for column, value in edit.values.items():
                self.venue_edits[edit.venue.pk, column].append((row.number, service.pk, value))
        self._check_sessions(row, service, values)
        return differences

    def _is_edited(self, row: Row, cell: str, current: str, exported: set[str]) -> bool:
        """Compare fingerprints, and warn if a cell was left alone while its listing changed."""
        if cell == current:
            return False
        if cell in exported:
            self.warnings["Some listings have changed since the download. Their newer values are kept."].add(row.number)
            return False
        return True


def _read_id(row: Row) -> UUID | None:
    try:
        return UUID(row.get(IDENTIFIER))
    except ValueError:
        return None


def _parse(column: Column, text: str, service: Service) -> Any:
    if is_error_value(text):
        raise ValidationError(f"{column.heading}: “{text}” is a spreadsheet error.", code="error_value")
    if len(text) > MAX_LONG_TEXT:
        raise ValidationError(f"{column.heading}: Use {MAX_LONG_TEXT:,} characters or fewer.", code="max_length")
    try:
        return column.parse(strip_control_characters(unescape_formula(text)), service)
    except ValidationError as error:
        raise ValidationError(f"{column.heading}: {' '.join(error.messages)}", code="invalid") from None


def _get_publishing_guard(column: Column, value: Any, service: Service) -> str:
    if column.key == "status" and value in PUBLIC_STATUSES and service.status not in PUBLIC_STATUSES:
        return PUBLISH_GUARD
    if isinstance(column, AddressColumn) and column.read(service) and _shares_venue(service):
        return SHARED_VENUE_GUARD
    text = column.format(value)
    if column.key in CONTACT_COLUMNS and get_text_masker(service)(text) != text:
        return PRIVATE_GUARD
    return ""


def _shares_venue(service: Service) -> bool:
    venue = get_venue(service)
    return venue is not None and venue.services.exclude(service=service).exists()


def _validate_together(service: Service, values: Mapping[Column, Any]) -> None:
    fields = {column.key: value for column, value in values.items() if isinstance(column, FieldColumn)}
    if fields:
        edited = copy(service)
        for name, value in fields.items():
            setattr(edited, name, value)
        edited.clean()
        get_wait_changes(service, fields, settable_clock.today())


def apply_rows(plan: ImportPlan, rows: list[PlanRow], *, by: AbstractBaseUser | None) -> None:
    """Write the accepted differences, and set each row's outcome without saving it. Call inside a transaction."""
    columns = get_columns()
    locked = with_columns(Service.objects.unmerged().select_for_update(of=("self",)))
    services = locked.in_bulk([row.service_id for row in rows])
    writer = EditWriter()
    venues = Venues(services.values())
    for row in rows:
        row.outcome = Outcome.LEFT
        if row.choice == Choice.LEAVE:
            continue
        try:
            _queue_row(row, services.get(row.service_id), columns, venues, writer)
        except ValidationError as error:
            row.outcome = Outcome.REFUSED
            row.reason = " ".join(error.messages)
    for service in services.values():
        writer.add_missing_topic(service)
    journals = writer.write(reason=bulk_change_reason(plan.pk), by=by)
    for row in rows:
        if row.service_id in journals:
            row.outcome = Outcome.DONE
            row.journal = journals[row.service_id]
    with_contacts = {row.service_id for row in rows if row.journal and row.taken_keys & CONTACT_COLUMNS}
    record_consent_changes(with_contacts)
    changed = journals.keys() | find_affected_listings(journals.values())
    record_changes(changed - with_contacts)


def _queue_row(
    row: PlanRow, service: Service | None, columns: Mapping[str, Column], venues: Venues, writer: EditWriter
) -> None:
    if service is None:
        raise ValidationError("This listing has been deleted or merged.", code="deleted")
    values, stale = _read_accepted(row, service, columns)
    _validate_together(service, values)
    if edit := venues.find_edit(service, values):
        save_edit(edit, service, writer)
    entered = {column.key: value for column, value in values.items()}
    for name, value in get_wait_changes(service, entered, settable_clock.today()).items():
        writer.change(service, service, name, value)
    for column, value in values.items():
        if not isinstance(column, VenueColumn) and column.key not in WAIT_FIELDS:
            column.save(value, service, writer)
    if stale:
        row.reason = f"Skipped because these were edited after the preview: {', '.join(stale)}."


def _read_accepted(
    row: PlanRow, service: Service, columns: Mapping[str, Column]
) -> tuple[dict[Column, Any], list[str]]:
    """Return the accepted values, and the headings of those that have been edited since the preview."""
    values = {}
    stale = []
    for difference in row.differences:
        if not difference["taken"]:
            continue
        column = columns.get(difference["key"])
        if column is None:  # an access feature that has been merged into another
            stale.append(difference["label"])
            continue
        if isinstance(column, VenueColumn) and column.read(service) == difference["new"]:
            continue  # Another row at this venue has made the change.
        value = _parse(column, difference["new"], service)
        has_new_guard = _get_publishing_guard(column, value, service) not in ("", difference["guard"])
        if has_new_guard or column.read(service) != difference["old"]:
            stale.append(column.heading)
        else:
            values[column] = value
    return values, stale


def is_unaffected_by_later_edits(row: PlanRow) -> bool:
    """Return whether a bulk change can be undone although its listing has been edited since.

    Its values must be as it left them. Old text may hold the private details of a contact or venue, so those must not
    have changed either.
    """
    service = Service.objects.unmerged().filter(pk=row.service_id).first() if row.service_id else None
    if service is None:
        return False
    if any(entry[1] in _DEPENDED_ON for entry in row.journal):
        return False
    has_text = bool(row.taken_keys - {"kind", "status", CONSENT.key, *VOCABULARIES})
    if has_text and _has_newer_contacts_or_venues(row):
        return False
    columns = get_columns() | {CONSENT.key: CONSENT}
    for difference in row.differences:
        if difference["taken"] and difference["key"] not in VOCABULARIES:
            column = columns.get(difference["key"])
            if column is None or column.read(service) != difference["new"]:
                return False
    return True


def _has_newer_contacts_or_venues(row: PlanRow) -> bool:
    venues = ServiceAtLocation.history.filter(service_id=row.service_id)
    owned = Q(service_id=row.service_id) | Q(service_at_location_id__in=venues.values("id"))
    contacts = Contact.history.filter(owned)
    return any(history.filter(history_date__gt=row.done_at).exists() for history in (venues, contacts))
