"""The figures, rows and progress that an import's page shows."""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from typing import NamedTuple

from localoffer.imports.exceptions import InvalidRowError
from localoffer.imports.preview.facts import Facts
from localoffer.imports.reader import parse_listing
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Listing, PlaceRow, Values
from localoffer.imports.writer.stated_price import get_stated_price
from localoffer.lib.formatting import format_age_range
from localoffer.listing_fields import FIELDS
from localoffer.listings.cards import format_times
from localoffer.listings.diff import field_label, format_rows, format_value
from localoffer.models import (
    Choice,
    CostOption,
    ImportPlan,
    Kind,
    Outcome,
    PlanRow,
    PlanState,
    RowKind,
    Schedule,
    School,
    Service,
    Status,
)
from localoffer.models.locations import get_postcode_error
from localoffer.models.services.choices import PLACE_TO_GO
from localoffer.schedules.session_notes import get_full_description
from signpost import settable_clock

SHOWN_FIELDS = [field for field in FIELDS if field.columns or field.name in ("url", "email")]
SCHOOL_FIELDS = ("urn", "establishment_type", "base", "needs", "specialist_places")
MAX_LENGTH = 300
FIGURES = {"topic": "a topic", "place": "a place", "dates": "dates", "contact": "a phone or email"}


class Figure(NamedTuple):
    code: str
    label: str
    present: int
    missing: int


class Headline:
    """Counts of the new listings, given the editor's saved choices."""

    def __init__(self, plan: ImportPlan) -> None:
        self.public = 0
        self.not_public = 0
        self.in_whats_on = 0
        self.places_to_go = 0
        self.hidden_contacts = 0
        self.unreachable = 0
        # Row keys, by the code of a figure, "consent" or "type".
        self.lacking: dict[str, list[int]] = defaultdict(list)
        added = plan.rows.filter(kind=RowKind.ADD, choice=Choice.TAKE, outcome__in=("", Outcome.DONE))
        for pk, stored in added.values_list("pk", "facts").iterator():
            if stored:
                self._count(pk, Facts(**stored), has_consent=bool(plan.consent_basis))

    def _count(self, pk: int, facts: Facts, *, has_consent: bool) -> None:
        if facts.hidden_contacts:
            self.hidden_contacts += facts.hidden_contacts
            self.lacking["consent"].append(pk)
        if not facts.is_public:
            self.not_public += 1
            return
        self.public += 1
        self.in_whats_on += facts.is_in_whats_on
        self.places_to_go += facts.is_place_to_go
        if facts.is_hidden_by_type:
            self.lacking["type"].append(pk)
        self.unreachable += facts.has_contact_after_consent and not facts.has_contact
        for gap in facts.find_gaps(has_consent=has_consent):
            self.lacking[gap].append(pk)

    @property
    def figures(self) -> list[Figure]:
        missing = {code: len(self.lacking[code]) for code in FIGURES}
        return [Figure(code, label, self.public - missing[code], missing[code]) for code, label in FIGURES.items()]


@dataclass(slots=True)
class TableRow:
    row: PlanRow
    is_listed: bool
    kind: str = ""
    needs_dates: bool = False
    summary: list[tuple[str, str]] = field(default_factory=list)


def present_rows(plan: ImportPlan, rows: Iterable[PlanRow]) -> list[TableRow]:
    rows = list(rows)
    source = plan.source.name
    terms = Terms(source=source)
    listed = set(Service.objects.filter(pk__in=[row.service_id for row in rows]).values_list("pk", flat=True))
    presented = []
    for row in rows:
        item = TableRow(row, is_listed=row.service_id in listed)
        if row.facts:
            facts = Facts(**row.facts)
            item.kind = PLACE_TO_GO if facts.is_place_to_go else str(Kind(facts.kind).label)
            item.needs_dates = facts.needs_dates
        if row.kind == RowKind.ADD and row.row:
            with suppress(InvalidRowError):  # applying the row reports it
                listing = parse_listing(row.row, terms=terms, source=source)
                item.summary = list(_summarize_listing(listing, today=settable_clock.today()))
        presented.append(item)
    return presented


class Progress(NamedTuple):
    verb: str
    done: int
    # Unknown until the source has been read.
    total: int = 0


def get_progress(plan: ImportPlan) -> Progress:
    if plan.state == PlanState.READING:
        return Progress("loaded", plan.rows_read, plan.added + plan.changed)
    rows = plan.rows.exclude(kind=RowKind.REFUSED)
    if plan.state == PlanState.APPLYING:
        return Progress("applied", rows.exclude(outcome="").count(), rows.count())
    return Progress("undone", rows.exclude(outcome=Outcome.DONE).count(), rows.count())


def _summarize_listing(listing: Listing, *, today: date) -> Iterator[tuple[str, str]]:
    """Yield (label, text) for each non-empty field."""
    values = listing.values
    places = listing.places or []
    status = Status(values.get("status", Status.ACTIVE))
    stated_price = get_stated_price(listing)
    fields = _summarize_school(listing.school or {}) | {
        "Status": "" if status == Status.ACTIVE else str(status.label),
        "Organisation": listing.organisation.values["name"] if listing.organisation else "",
        "Ages": format_age_range(
            values.get("minimum_age"), values.get("maximum_age"), values.get("maximum_age_with_plan")
        ),
        "Location": "\n".join(filter(None, map(_format_place, places))),
        "Times": _format_times([Schedule(**row) for row in listing.get_all_parts("schedules")], today),
        "Prices": stated_price or format_rows(CostOption, listing.get_all_parts("cost_options")),
        "Help with costs": "" if stated_price else values.get("fees", ""),
        "Contacts": "\n".join(map(_contact, [*listing.get_all_parts("contacts"), *listing.get_all_parts("phones")])),
    }
    fields |= {field.label: format_value(values.get(field.name), field.model_field) for field in SHOWN_FIELDS}
    for name, text in fields.items():
        if text:
            yield name, text if len(text) <= MAX_LENGTH else f"{text[:MAX_LENGTH]} …"


def _summarize_school(facts: Values) -> dict[str, str]:
    fields = (field for field in School._meta.concrete_fields if field.name in SCHOOL_FIELDS)
    return {field_label(School, field.name): format_value(facts.get(field.name), field) for field in fields}


def _format_place(place: PlaceRow) -> str:
    where = place.location or {}
    postcode = where.get("postal_code") or ""
    address = ", ".join(filter(None, (where.get("name"), where.get("address_1"), where.get("city"), postcode)))
    secret = "Confidential" if where.get("mask_exact_address") else ""
    return ". ".join(filter(None, (address, secret, get_postcode_error(postcode))))


def _format_times(timetable: list[Schedule], today: date) -> str:
    times = format_times(timetable, today)
    notes = (
        line for schedule in timetable for line in get_full_description(schedule).splitlines() if line not in times
    )
    return "\n".join(filter(None, (times, *notes)))


def _contact(row: Values) -> str:
    return ", ".join(filter(None, (row.get(name) for name in ("name", "title", "phone", "number", "email"))))
