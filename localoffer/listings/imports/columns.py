"""The columns of the listings spreadsheet, in order, and those that only it uses."""

from collections import defaultdict
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from functools import cached_property
from typing import Any

from django.core.exceptions import ValidationError

from localoffer.imports.formats.oruk.parts import map_sessions
from localoffer.imports.values.contacts import correct_phones
from localoffer.lib import clusters
from localoffer.listing_fields import FIELDS
from localoffer.listings.diff import describe_session
from localoffer.listings.edits.columns import (
    Column,
    FieldColumn,
    TermsColumn,
    TypeColumn,
    choose_several,
    split_cell,
)
from localoffer.listings.edits.writer import EditWriter
from localoffer.listings.imports.price_column import PriceColumn
from localoffer.listings.imports.venues import get_venue_columns
from localoffer.models import Contact, CoverageRow, Phone, Schedule, Service
from localoffer.schedules.details import NO_DETAILS, get_details
from localoffer.schedules.timetable import get_timetable
from localoffer.when.reader import read_when
from signpost.tables.dates import parse_uk_date
from signpost.tables.headings import heading_key

_EXAMPLE = "Saturdays 10am to 11:30am, term time"


class _ReadOnlyColumn(Column):
    is_editable = False

    def __init__(self, key: str, heading: str, get_value: Callable[[Service], Any]) -> None:
        super().__init__(key, heading)
        self.get_value = get_value

    def read(self, service: Service) -> str:
        return str(self.get_value(service) or "")

    def parse(self, text: str, service: Service) -> Any:
        with suppress(ValueError):
            return parse_uk_date(text)  # Excel rewrites the dates in a CSV file.
        return text


class _StatusColumn(FieldColumn):
    def read(self, service: Service) -> str:
        return service.public_status

    def parse(self, text: str, service: Service) -> Any:
        if service.public_status != service.get_status_display():
            raise ValidationError("This listing is suspended or hidden. Open it to change that.", code="taken_down")
        return super().parse(text, service)


class _StatutoryColumn(FieldColumn):
    @cached_property
    def codes(self) -> list[str]:
        return list(CoverageRow.objects.values_list("code", flat=True))

    def format(self, value: Any) -> str:
        return "; ".join(value)

    def parse(self, text: str, service: Service) -> Any:
        known = {heading_key(code): code for code in (*self.codes, *service.statutory)}
        return choose_several(text, known, "Use the codes in the coverage checklist.")


class _PhonesColumn(Column):
    """The numbers of the listing and its teams. Those of people and venues may be private, so they are left out."""

    def _get_holders(self, service: Service) -> dict[str, list[Phone | Contact]]:
        holders: dict[str, list[Phone | Contact]] = defaultdict(list)
        for phone in service.phones.all():
            holders[phone.number].append(phone)
        for contact in service.contacts.all():
            if contact.phone and not contact.is_personal:
                holders[contact.phone].append(contact)
        return holders

    def read(self, service: Service) -> str:
        return self.format(self._get_holders(service))

    def format(self, value: Any) -> str:
        return "; ".join(sorted(value))

    def parse(self, text: str, service: Service) -> Any:
        # Excel drops the start of a number in a CSV file.
        stored = {number.lstrip("+0"): number for number in self._get_holders(service)}
        numbers = [stored.get(item.lstrip("+0")) or _parse_phone(item) for item in split_cell(text, "[;\n]")]
        return list(dict.fromkeys(numbers))

    def save(self, value: Any, service: Service, writer: EditWriter) -> None:
        holders = self._get_holders(service)
        dropped = [number for number in holders if number not in value]
        added = [number for number in value if number not in holders]
        replacement = ""
        if len(dropped) == len(added) == 1:  # A corrected number keeps its label.
            replacement = added.pop()
        for number in dropped:
            for row in holders[number]:
                if isinstance(row, Contact) and (replacement or row.name or row.title or row.email):
                    writer.change(service, row, "phone", replacement)
                elif replacement:
                    writer.change(service, row, "number", replacement)
                else:
                    writer.remove(service, row)
        for number in added:
            writer.create(service, Phone(service=service, number=number))


def get_columns() -> dict[str, Column]:
    """Return the spreadsheet's columns by key. They cache the categories, so use them for one job only."""
    headings = {"minimum_age": "From age", "maximum_age": "To age"}
    first = [
        FieldColumn("name"),
        _ReadOnlyColumn("organization", "Organisation", lambda service: service.organization),
        TypeColumn("kind", "Kind"),
        _StatusColumn("status"),
        *(FieldColumn(field.name, headings.get(field.name, "")) for field in FIELDS if field.exported),
        _ReadOnlyColumn("checked_on", "Confirmed", lambda service: service.checked_on),
        _ReadOnlyColumn("checked_by", "Confirmed by", lambda service: service.get_checked_by_display()),
        _ReadOnlyColumn("checked_role", "Their role", lambda service: service.checked_role),
        _ReadOnlyColumn("source", "Source", lambda service: service.source),
        _ReadOnlyColumn("pk", "Identifier", lambda service: service.pk),
        TermsColumn("topic", "Topics"),
        TermsColumn("need", "Needs"),
        _PhonesColumn("phones", "Phone numbers"),
        PriceColumn("fees", "Cost details"),
        TimesColumn("times", "Times"),
        *get_venue_columns(),
        FieldColumn("description"),
        _StatutoryColumn("statutory"),
    ]
    columns = {column.key: column for column in first}
    for field in FIELDS:
        if field.name != "is_place_to_go":  # it is one of the types
            columns.setdefault(field.name, FieldColumn(field.name))
    return columns


def _parse_phone(text: str) -> str:
    number, removed = correct_phones(text)
    if number is None or removed:
        raise ValidationError(f"“{text[:100]}” is not a phone number.", code="invalid_phone")
    Phone._meta.get_field("number").run_validators(number)
    return number


@dataclass(frozen=True, slots=True)
class _Edit:
    text: str
    added: list[Schedule]
    removed: list[Schedule]

    def preview(self, service: Service) -> None:
        """Make the change in memory only."""
        for owner in (service, *service.places.all()):
            sessions = clusters.parts(owner, "schedules")
            sessions[:] = [session for session in sessions if session not in self.removed]
        clusters.parts(service, "schedules").extend(self.added)


class TimesColumn(Column):
    """One session on each line. A session whose line is left alone is not touched."""

    advice = f"One session on each line, such as: {_EXAMPLE}"

    def read(self, service: Service) -> str:
        return "\n".join(_describe(session, venue) for session, venue in get_timetable(service))

    def format(self, value: _Edit) -> str:
        return value.text

    def parse(self, text: str, service: Service) -> _Edit:
        stored = [(_describe(session, venue), session) for session, venue in get_timetable(service)]
        known = {line for line, _ in stored}
        wanted: dict[str, Schedule | None] = {}
        for typed in text.splitlines():
            line = " ".join(typed.split())
            if line in known:
                wanted[line] = None
            elif line:
                wanted |= {_describe(session): session for session in self._read_line(line, service)}
        added = [session for line, session in wanted.items() if session and line not in known]
        removed = [session for line, session in stored if line not in wanted]
        if not added and not removed:
            return _Edit(self.read(service), [], [])
        if len(service.places.all()) > 1:
            raise ValidationError(
                "This listing has several venues. Open it to change its times.", code="several_venues"
            )
        if any(map(_has_details, removed)):
            message = "That session has its own notes, ages, price, calendar or cancelled dates. Open the listing to change it."
            raise ValidationError(message, code="session_details")
        return _Edit(text, added, removed)

    def _read_line(self, line: str, service: Service) -> list[Schedule]:
        reading = read_when(line)
        if not reading.is_sure or not reading.sessions:
            reasons = "".join(f"{doubt}. " for doubt in reading.doubts)
            message = f"“{line[:100]}” is not clear. {reasons}Write it like “{_EXAMPLE}”."
            raise ValidationError(message, code="unclear_times")
        sessions = []
        for values in map_sessions(reading.sessions, service.pk):
            del values["oruk_id"]  # the mapper would give each the same one
            sessions.append(Schedule(service=service, **values))
        return sessions

    def save(self, value: _Edit, service: Service, writer: EditWriter) -> None:
        for session in value.removed:
            writer.remove(service, session)
        for session in value.added:
            writer.create(service, session)


def _describe(session: Schedule, venue: str = "") -> str:
    parts = filter(None, (*describe_session(session), venue))
    return " ".join(", ".join(parts).split())


def _has_details(session: Schedule) -> bool:
    """Return whether replacing a session would lose more than its days and hours, or the words that stand for them."""
    if session.notes or session.except_dates or session.schedule_link or session.attending_type:
        return True
    return session.follows_calendar or get_details(session) != NO_DETAILS
