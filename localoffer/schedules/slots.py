"""The times and venues of listings' sessions, as plain rows that are cheap to count, filter and sort."""

from calendar import SATURDAY
from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator
from datetime import date, datetime
from enum import IntEnum, auto
from functools import partial
from typing import Any, Literal, NamedTuple
from uuid import UUID

from django.db.models import F, Q, QuerySet

from localoffer.models import Frequency, Kind, Location, Schedule, Service, ServiceAtLocation
from localoffer.models.services.availability import AVAILABILITY_COLUMNS, get_availability
from localoffer.schedules.calendar_dates import is_out_of_date, split_dates
from localoffer.schedules.details import DETAIL_FIELDS, SessionDetails, get_details, join_costs
from localoffer.schedules.holiday_schemes import is_holiday_only
from localoffer.schedules.occurrences import (
    DAYS,
    Occurrence,
    SchoolCalendar,
    Timetable,
    iter_occurrences,
    planned_occurrences,
    weekdays,
)
from localoffer.schedules.opening_hours import select_sessions
from localoffer.schedules.session_keys import SessionKey, make_venue_checksum
from localoffer.schedules.session_notes import (
    describe_groups,
    get_full_description,
)
from localoffer.schedules.yearly_limits import LIMIT_FIELDS
from search.documents import DAYS as DAY_CODES
from signpost import settable_clock
from signpost.caching.expiry import has_passed
from signpost.caching.lookups import cache_until_changed

LISTING_FIELDS = ("id", "name", "reach", "kind", "is_place_to_go", *AVAILABILITY_COLUMNS)
TIMETABLE_FIELDS = (
    "valid_from", "valid_to", "dtstart", "freq", "interval", "byday", "bymonthday", "opens_at", "closes_at", "season",
    "except_dates", "description", "notes", "attending_type", "purpose", *DETAIL_FIELDS, *LIMIT_FIELDS,
    "calendar_dates", "calendar_read_on",
)  # fmt: skip
LOCATION_FIELDS = (
    "location_type", "name", "attention", "address_1", "city", "region", "state_province", "postal_code", "latitude",
    "longitude", "mask_exact_address",
)  # fmt: skip
# A listing is daily if it runs on this many days of the week.
MIN_DAILY_DAYS = 5
# A holiday club runs on this many days of the week in school holidays only.
MIN_HOLIDAY_CLUB_DAYS = 3
# The name and answer of each filtered fact that we cannot confirm.
UnknownFacts = tuple[tuple[str, Literal["partly", "unknown"]], ...]


class Recurrence(IntEnum):
    """How often a session happens."""

    ONE_OFF = auto()
    REGULAR = auto()
    DAILY = auto()
    HOLIDAY_CLUB = auto()


class AgeFit(IntEnum):
    """How surely a session suits the ages in a filter, best first."""

    IN_RANGE = auto()
    ALL_AGES = auto()
    UNKNOWN = auto()


class Slot(NamedTuple):
    """One session. Its text is not masked, so never display that as it is."""

    starts: datetime
    ends: datetime | None
    service_id: UUID
    name: str
    venue: str  # empty if it is at all of several venues
    locations: tuple[Location, ...]
    reach: str
    is_certain: bool  # false if it depends on unconfirmed school dates
    is_cancelled: bool
    recurrence: Recurrence
    kind: str
    is_holiday_only: bool
    venue_checksum: str
    note: str  # everything that is particular to it, in words
    is_online: bool
    details: SessionDetails
    must_wait: bool  # the listing is full or has a waiting list
    is_opening_hours: bool  # of a place to go
    is_out_of_date: bool = False  # its calendar has gone a week unread
    miles: float | None = None
    suited_ages: tuple[float, ...] = ()  # of those in the filter
    is_general: bool = False  # it passed the need filter only because it is for all needs
    age_fit: AgeFit = AgeFit.UNKNOWN
    unknown: UnknownFacts = ()

    @property
    def day_code(self) -> str:
        return DAY_CODES[self.starts.weekday()]

    @property
    def key(self) -> SessionKey:
        return SessionKey.for_session(self.service_id, self.starts, self.ends, self.venue_checksum)


def load_slots(services: QuerySet[Service], first: date, last: date, calendar: SchoolCalendar) -> list[Slot]:
    """Return the sessions of `services` from `first` to `last` inclusive, with cancelled ones, in display order."""
    find_sessions = partial(planned_occurrences, on=first, calendar=calendar, days=(last - first).days)
    return _build_slots(services, first, last, calendar, find_sessions)


def load_next_slots(services: QuerySet[Service], now: datetime, last: date, calendar: SchoolCalendar) -> list[Slot]:
    """Return each schedule's first session up to `last` that has not ended and is not cancelled."""
    first = now.date()

    def find_next(schedule: Timetable) -> list[Occurrence]:
        for session in iter_occurrences(schedule, on=first, calendar=calendar, days=(last - first).days):
            if not has_passed(session.ends or session.starts, now):
                return [session]
        return []

    return _build_slots(services, first, last, calendar, find_next)


def _build_slots(
    services: QuerySet[Service],
    first: date,
    last: date,
    calendar: SchoolCalendar,
    find_sessions: Callable[[Timetable], list[Occurrence]],
) -> list[Slot]:
    today = settable_clock.today()
    slots = []
    schedules = list(_iter_schedules(services))
    opening_hours = _find_opening_hours(schedules)
    open_days: defaultdict[UUID, set[int]] = defaultdict(set)
    holiday_days: defaultdict[UUID, set[int]] = defaultdict(set)
    for schedule, listing, _ in schedules:
        if schedule.id in opening_hours:
            continue
        if (schedule.valid_from or first) <= last and (schedule.valid_to or last) >= first:
            open_days[listing.id].update(_get_weekly_days(schedule))
            if _may_be_club(_get_kind(listing), schedule) and is_holiday_only(schedule, calendar):
                holiday_days[listing.id].update(_get_weekly_days(schedule))
    for schedule, listing, venues in schedules:
        sessions = find_sessions(schedule)
        if not sessions:
            continue
        details = get_details(schedule)
        note = _join_notes(get_full_description(schedule), schedule.notes, details)
        locations = () if details.is_online else venues
        recurrence = _get_recurrence(schedule, days_a_week=len(open_days[listing.id]))
        in_holidays = is_holiday_only(schedule, calendar)
        if schedule.id in opening_hours:
            recurrence = Recurrence.DAILY
        elif in_holidays and len(holiday_days[listing.id]) >= MIN_HOLIDAY_CLUB_DAYS:
            recurrence = Recurrence.HOLIDAY_CLUB
        checksum = make_venue_checksum(locations)
        venue = _format_venue(locations[0]) if len(locations) == 1 else ""
        must_wait = get_availability(listing, today).must_wait
        for session in sessions:
            is_certain = calendar.is_certain(schedule.season, session.starts.date())
            slots.append(
                Slot(
                    session.starts,
                    session.ends,
                    listing.id,
                    listing.name,
                    venue,
                    locations,
                    listing.reach,
                    is_certain,
                    session.is_cancelled,
                    recurrence,
                    kind=_get_kind(listing),
                    is_holiday_only=in_holidays,
                    venue_checksum=checksum,
                    note=note,
                    is_online=details.is_online,
                    details=details,
                    must_wait=must_wait,
                    is_opening_hours=schedule.id in opening_hours,
                    is_out_of_date=is_out_of_date(schedule, today),
                )
            )
    return sorted(slots, key=lambda slot: (slot.starts, slot.name, slot.venue, not slot.is_cancelled, slot.service_id))


def _get_kind(listing: Any) -> str:
    """Return `Service.public_kind` for a row."""
    return Kind.ACTIVITY if listing.is_place_to_go else listing.kind


def _find_opening_hours(schedules: Iterable[tuple[Any, Any, tuple[Location, ...]]]) -> set[int]:
    """Return the IDs of the schedules that are the opening hours of a place to go."""
    timetables = defaultdict(list)
    for schedule, listing, _ in schedules:
        if listing.is_place_to_go:
            timetables[listing.id].append(schedule)
    ids = set()
    for timetable in timetables.values():
        ids |= {row.id for row in timetable} - {row.id for row in select_sessions(timetable)}
    return ids


def drop_opening_hours(slots: list[Slot]) -> list[Slot]:
    """Leave out the opening hours of places to go."""
    return [slot for slot in slots if not slot.is_opening_hours]


def limit_to_locations(slots: Iterable[Slot], location_ids: Collection[UUID]) -> Iterator[Slot]:
    """Yield the slots at these locations. A slot that is also held elsewhere names the venues that remain."""
    for slot in slots:
        locations = tuple(location for location in slot.locations if location.pk in location_ids)
        if 0 < len(locations) < len(slot.locations):
            yield slot._replace(locations=locations, venue=" or ".join(dict.fromkeys(map(_format_venue, locations))))
        elif locations:
            yield slot


def merge_duplicates(slots: Iterable[Slot]) -> list[Slot]:
    """Return one slot for a listing's sessions at the same time and venue."""
    unique: dict[tuple[object, ...], Slot] = {}
    for slot in slots:
        key = (slot.starts, slot.ends, slot.service_id, slot.venue, slot.miles, slot.is_certain, slot.is_cancelled)
        first = unique.setdefault(key, slot)
        if first.note != slot.note:
            ages = tuple(sorted({*first.suited_ages, *slot.suited_ages}))
            unique[key] = _combine_groups(first, slot)._replace(suited_ages=ages)
    return list(unique.values())


def _combine_groups(one: Slot, other: Slot) -> Slot:
    """Return the slot for two groups that meet together, so that neither's ages or cost is shown as everyone's."""
    if (one.details.ages, one.details.cost) == (other.details.ages, other.details.cost):
        return one
    costs = join_costs((one.details.cost, other.details.cost))
    details = SessionDetails(price_description=costs, is_online=one.is_online).separate_price()
    return one._replace(note=describe_groups(one.note, other.note), details=details)


def _join_notes(description: str, notes: str, details: SessionDetails) -> str:
    if notes in description:
        return description
    if description in notes:
        return notes
    if details.ages or details.cost:  # these need their own lines
        return f"{description}\n{notes}"
    return f"{description.rstrip('.')}. {notes}"


def _may_be_club(kind: str, schedule: Timetable) -> bool:
    """An event on weekdays only is usually a camp. One that includes weekends is usually a show or an exhibition."""
    return kind != Kind.EVENT or all(day < SATURDAY for day in _get_weekly_days(schedule))


def _get_recurrence(schedule: Timetable, *, days_a_week: int) -> Recurrence:
    if _is_one_off(schedule):
        return Recurrence.ONE_OFF
    return Recurrence.DAILY if days_a_week >= MIN_DAILY_DAYS else Recurrence.REGULAR


def _is_one_off(schedule: Timetable) -> bool:
    """Return whether a schedule covers one date or a few in a row, such as a weekend festival."""
    if schedule.valid_from and schedule.valid_to:
        return (schedule.valid_to - schedule.valid_from).days + 1 < MIN_DAILY_DAYS
    return not schedule.freq


def _get_weekly_days(schedule: Timetable) -> Iterable[int]:
    """Return the weekdays on which a schedule runs every week. A plain range of dates runs on all of them."""
    if schedule.freq == Frequency.MONTHLY or schedule.interval > 1 or _is_one_off(schedule):
        return ()
    return weekdays(schedule.byday) or (() if schedule.freq else range(len(DAYS)))


def _iter_schedules(services: QuerySet[Service]) -> Iterator[tuple[Any, Any, tuple[Location, ...]]]:
    """Yield each schedule that has a start time, with its listing and the locations it applies to."""
    listings = {row.id: row for row in services.order_by().values_list(*LISTING_FIELDS, named=True)}
    venues = ServiceAtLocation.objects.filter(service__in=listings).order_by("pk")
    places = {row.id: row for row in venues.values_list("id", "service_id", "location_id", named=True)}
    locations = _get_locations()
    if any(place.location_id not in locations for place in places.values()):  # a venue is newer than this request
        locations = _load_locations()
    by_service = defaultdict(list)
    for place in places.values():
        by_service[place.service_id].append(locations[place.location_id])

    is_wanted = Q(service__in=listings) | Q(service_at_location__in=places)
    timed = Schedule.objects.filter(is_wanted, opens_at__isnull=False)
    timed = timed.order_by(F("service_id").asc(nulls_last=True), "pk")  # a listing's own come before its venues'
    schedules = timed.values_list("id", "service_id", "service_at_location_id", *TIMETABLE_FIELDS, named=True)
    for schedule in split_dates(schedules):
        if schedule.service_at_location_id in places:
            place = places[schedule.service_at_location_id]
            yield schedule, listings[place.service_id], (locations[place.location_id],)
        else:
            yield schedule, listings[schedule.service_id], tuple(by_service[schedule.service_id])


@cache_until_changed
def _get_locations() -> dict[UUID, Location]:
    """Return every venue. Venues change less often than listings, and are slow to instantiate."""
    return _load_locations()


def _load_locations() -> dict[UUID, Location]:
    return Location.objects.only(*LOCATION_FIELDS).order_by().in_bulk()


def _format_venue(location: Location) -> str:
    return ", ".join(filter(None, (location.public_name, location.short_label)))
