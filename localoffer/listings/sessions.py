"""Upcoming sessions of open local activities, events and holiday schemes, calculated from their current schedules."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from functools import cache
from types import MappingProxyType
from typing import Any
from uuid import UUID

from django.db.models import Q, QuerySet

from localoffer.lib.formatting import format_age_range
from localoffer.listings.cards import FLAGGED_WARNING, SCHOOL_DATES, format_contact, format_wait
from localoffer.listings.loading import load_with_parts, load_with_prices
from localoffer.listings.presenters.session_prices import SessionPrices
from localoffer.listings.presenters.wording import describe_requirements
from localoffer.models import Flag, Kind, Location, LocationType, Reach, Schedule, Service, Status
from localoffer.models.services.choices import NO_DIAGNOSIS
from localoffer.models.services.listing import ServiceQuerySet, has_schedule
from localoffer.privacy.masking import get_text_masker, masked
from localoffer.schedules.details import includes_age
from localoffer.schedules.holiday_schemes import match_holiday_schemes
from localoffer.schedules.occurrences import SchoolCalendar, get_horizon
from localoffer.schedules.school_calendar import school_breaks
from localoffer.schedules.session_keys import SessionKey
from localoffer.schedules.slots import AgeFit, Recurrence, Slot, limit_to_locations, load_slots, merge_duplicates
from localoffer.taxonomy.all_needs import find_general_listings
from localoffer.taxonomy.opening_hours import drop_opening_hours
from search.areas.current import Area, area
from search.lib import dates
from search.lib.request_cache import cache_per_request
from search.query import Near
from signpost.caching.expiry import has_passed
from signpost.caching.lookups import cache_until_changed
from signpost.database.compiled import as_subquery, cache_sql
from signpost.database.prepared import fetch_prepared
from signpost.geo import miles_between

ACTIVITY_KINDS = (Kind.ACTIVITY, Kind.EVENT)
LISTED_KINDS = (*ACTIVITY_KINDS, Kind.SUPPORT_GROUP)
DAYS_IN_WEEK = 7
_ADULT_AGE = 18
# An import keeps age groups that set no limit as text.
_ALL_AGES = re.compile(
    r"^Ages: (?:all ages$|(?=.*\bchildren\b)(?=.*\bteenagers\b)(?=.*\badults\b))", re.IGNORECASE | re.MULTILINE
)


@dataclass(frozen=True, slots=True)
class ListingSession:
    """One session of a listing.

    `place` is empty if it is at all of several venues. `miles` is the distance to the nearest venue, if the user
    gave a location and the listing is venue-based.
    """

    starts: datetime
    ends: datetime | None
    title: str
    href: str
    place: str = ""
    ages: str = ""
    cost: str = ""
    is_full: bool = False
    miles: float | None = None
    is_public_holiday: bool = False  # many venues close without saying so
    doubt: str = ""
    is_cancelled: bool = False
    recurrence: Recurrence = Recurrence.REGULAR
    addresses: tuple[str, ...] = ()  # the public address of each venue
    venue_key: str = ""  # identifies the venue in a calendar, however its town is shown
    key: SessionKey | None = None
    calendar_id: str = ""  # identifies it in a calendar, instead of its time and venue
    availability: str = ""
    has_waiting_list: bool = False
    suited_ages: tuple[float, ...] = ()
    is_general: bool = False
    is_for_all_ages: bool = False
    note: str = ""
    is_online: bool = False
    requirements: str = ""
    contact: str = ""  # set by `add_contacts()`
    is_support_group: bool = False


@dataclass(frozen=True, slots=True)
class Day:
    """The sessions on one day."""

    on: date
    sessions: tuple[ListingSession, ...]

    @property
    def is_public_holiday(self) -> bool:
        return any(session.is_public_holiday for session in self.sessions)


@dataclass(frozen=True, slots=True)
class SessionFilters:
    """Filters for sessions. `filters` maps "need", "cost" and "access" to facet codes, as in a search request."""

    near: Near | None = None
    miles: float | None = None
    age: float | None = None
    filters: Mapping[str, tuple[str, ...]] = field(default_factory=lambda: MappingProxyType({}))
    other_ages: tuple[float, ...] = ()
    with_groups: bool = False  # include support groups, most of which are for parents

    @property
    def ages(self) -> tuple[float, ...]:
        """Every child's age. A session has to suit at least one."""
        return self.other_ages if self.age is None else (self.age, *self.other_ages)


NO_FILTERS = SessionFilters()


def find_slots(
    first: date,
    last: date,
    *,
    now: datetime,
    calendar: SchoolCalendar,
    narrowed: SessionFilters = NO_FILTERS,
    with_cancelled: bool = False,
    with_places: bool = True,
) -> list[Slot]:
    """Return the sessions from `first` to `last` inclusive that have not ended. Show them with `present_slots()`.

    `with_places` includes the daily opening hours of places to go.
    """
    if period := _find_common_period(first, last, now.date()):
        slots = _get_local_slots(*period, calendar, area(), with_groups=narrowed.with_groups, with_places=with_places)
    else:
        slots = _load_local_slots(
            first, last, calendar, area(), with_groups=narrowed.with_groups, with_places=with_places
        )
    # A session belongs to the day on which it starts, but one that began last night may still be on.
    earliest = date.min if first == now.date() else first
    slots = [slot for slot in slots if earliest <= slot.starts.date() <= last]
    if narrowed.ages:
        slots = list(_limit_to_ages(slots, narrowed.ages))
    if needs := narrowed.filters.get("need"):
        slots = list(_limit_to_needs(slots, needs))
    if costs := narrowed.filters.get("cost"):
        slots = _limit_to_costs(slots, costs, first)
    if codes := narrowed.filters.get("access"):
        slots = list(limit_to_locations(slots, _find_accessible_locations(*codes)))
    if narrowed.near:
        slots = list(_add_distances(slots, narrowed.near, narrowed.miles))
    return _get_upcoming((slot for slot in slots if with_cancelled or not slot.is_cancelled), now)


def has_sessions() -> bool:
    """Return whether any open activity has a timetable that has not ended."""
    return _has_sessions(dates.today())


@cache_until_changed
def _has_sessions(today: date) -> bool:
    return bool(fetch_prepared(*_select_scheduled_activity(today)))


@cache_sql
def _select_scheduled_activity(today: date) -> QuerySet[Service, Any]:
    schedules = Schedule.objects.exclude(valid_to__lt=today).exclude(freq="", valid_from=None, dtstart=None)
    return _build_open_activities().not_over(today).filter(has_schedule(schedules)).order_by().values("slug")[:1]


def present_slots(slots: Sequence[Slot], calendar: SchoolCalendar) -> list[ListingSession]:
    """Add the listings' details, masked for the public."""
    services = load_with_prices(Service.objects.published().filter(pk__in={slot.service_id for slot in slots}))
    listings = {service.pk: (service, get_text_masker(service), service.get_absolute_url()) for service in services}
    format_place = cache(_format_place)
    format_address = cache(_format_address)
    sessions = []
    for slot in slots:
        if slot.service_id not in listings:  # it was withdrawn during this request
            continue
        service, mask, href = listings[slot.service_id]
        ages = format_age_range(service.minimum_age, service.maximum_age, service.maximum_age_with_plan)
        cost = SessionPrices(service, slot.starts.date()).format(slot.details, slot.day_code)
        sessions.append(
            ListingSession(
                slot.starts,
                slot.ends,
                mask(service.name),
                href,
                place=mask(format_place(slot.venue, slot.locations, is_online=slot.is_online)),
                ages=mask(slot.details.ages) or ages,
                cost=mask(cost),
                is_full=service.waiting_open is False,
                miles=slot.miles,
                is_public_holiday=calendar.is_public_holiday(slot.starts.date()),
                doubt=FLAGGED_WARNING if service.flagged_on else "" if slot.is_certain else SCHOOL_DATES,
                is_cancelled=slot.is_cancelled,
                recurrence=slot.recurrence,
                addresses=tuple(map(mask, filter(None, map(format_address, slot.locations)))),
                venue_key=mask(slot.venue),
                key=slot.key,
                availability=format_wait(service.waiting_open, service.waiting_weeks, service.waiting_as_of),
                has_waiting_list=bool(service.waiting_weeks),
                suited_ages=slot.suited_ages,
                is_general=slot.is_general,
                is_for_all_ages=slot.age_fit == AgeFit.ALL_AGES and not slot.details.ages,
                note=mask(slot.details.remove_repeats(slot.note)),
                is_online=slot.is_online,
                requirements=describe_requirements(service),
                is_support_group=slot.kind == Kind.SUPPORT_GROUP,
            )
        )
    return sessions


# Filtered slots hold a family's ages and distances, so they are never cached.
present_unfiltered_slots = cache_until_changed(present_slots)


def add_contacts(sessions: Sequence[ListingSession]) -> list[ListingSession]:
    """Add a public phone number or email address to each session, preferring its own venue's."""
    listings = Service.objects.published().filter(pk__in={each.key.service_id for each in sessions if each.key})
    services = {service.pk: masked(service) for service in load_with_parts(listings)}
    completed = []
    for session in sessions:
        contact = ""
        if session.key and (service := services.get(session.key.service_id)):
            places = [place for place in service.places.all() if _format_address(place.location) in session.addresses]
            contact = format_contact(service, places or service.places.all())
        completed.append(replace(session, contact=contact))
    return completed


def _format_place(venue: str, locations: Iterable[Location], *, is_online: bool) -> str:
    if is_online:
        return "Online"
    if not venue:
        return ""
    return " or ".join(dict.fromkeys(location.name_and_label for location in locations))


def _format_address(location: Location) -> str:
    if location.location_type == LocationType.POSTAL:
        return ""
    address = ", ".join(filter(None, (location.public_name, *location.public_address)))
    return f"{address} (ask the provider for the address)".strip() if location.mask_exact_address else address


def get_listing_sessions(service: Service, *, now: datetime, calendar: SchoolCalendar) -> list[ListingSession]:
    """Return one listing's upcoming sessions, including cancelled ones, whatever its type or area.

    The list is empty if the listing is closed or reported as closed.
    """
    first = now.date()
    schedules = Schedule.objects.filter(Q(service=service) | Q(service_at_location__in=service.places.all()))
    last = first + timedelta(days=get_horizon(schedules, first))
    slots = load_slots(get_open_listings().filter(pk=service.pk), first, last, calendar)
    return present_slots(_get_upcoming(slots, now), calendar)


def group_by_day(sessions: Iterable[ListingSession]) -> tuple[Day, ...]:
    """Group sorted sessions by date."""
    days: dict[date, list[ListingSession]] = {}
    for session in sessions:
        days.setdefault(session.starts.date(), []).append(session)
    return tuple(Day(day, tuple(day_sessions)) for day, day_sessions in days.items())


def get_open_listings() -> ServiceQuerySet:
    """Return open public listings, except those whose provider has reported them closed."""
    ended = Flag.objects.reported_closed().values("service")
    return Service.objects.published().filter(status=Status.ACTIVE).exclude(pk__in=ended)


def _get_open_activities(*, with_groups: bool) -> ServiceQuerySet:
    return Service.objects.filter(pk__in=as_subquery(*_select_open_activities(with_groups=with_groups)))


@cache_sql
def _select_open_activities(*, with_groups: bool) -> QuerySet[Service, Any]:
    return _build_open_activities(with_groups=with_groups).order_by().values("pk")


def _build_open_activities(*, with_groups: bool = False) -> ServiceQuerySet:
    kinds = LISTED_KINDS if with_groups else ACTIVITY_KINDS
    return get_open_listings().filter(Q(kind__in=kinds) | match_holiday_schemes())


def _find_common_period(first: date, last: date, today: date) -> tuple[date, date] | None:
    """Return this week or the school holiday, if that is what the dates ask for. Other ranges are too many to cache."""
    week_ends = today + timedelta(days=DAYS_IN_WEEK - 1)
    if today <= first and last <= week_ends:
        return today, week_ends
    for holiday in school_breaks():
        if (first, last) == (max(holiday.first, today), holiday.last):
            return first, last
    return None


def _load_local_slots(
    first: date, last: date, calendar: SchoolCalendar, local: Area, *, with_groups: bool, with_places: bool
) -> list[Slot]:
    """Return the sessions of open activities, unless all their known venues are beyond the area's neighbours."""
    slots = load_slots(_get_open_activities(with_groups=with_groups), first, last, calendar)
    slots = [slot for slot in slots if slot.kind in LISTED_KINDS or slot.is_holiday_only]
    if not with_places:
        slots = drop_opening_hours(slots)
    return [slot for slot in slots if is_local(slot.locations, local)] if local.codes else slots


_get_local_slots = cache_until_changed(_load_local_slots)


def is_local(locations: Iterable[Location], local: Area) -> bool:
    outcodes = [outcode for location in locations if (outcode := location.outcode)]
    return not outcodes or any(map(local.is_nearby, outcodes))


def _get_upcoming(slots: Iterable[Slot], now: datetime) -> list[Slot]:
    """Return the slots that have not ended, without any that would look the same as an earlier one."""
    return merge_duplicates(slot for slot in slots if not has_passed(slot.ends or slot.starts, now))


def _limit_to_ages(slots: Iterable[Slot], ages: Sequence[float]) -> Iterator[Slot]:
    fields = ("minimum_age", "maximum_age", "maximum_age_with_plan", "eligibility_description")
    listings = {pk: values for pk, *values in _get_open_activities(with_groups=True).values_list("pk", *fields)}
    for slot in slots:
        if slot.service_id not in listings:
            continue
        lowest, highest, with_plan, eligibility = listings[slot.service_id]
        if highest is not None and with_plan:
            highest = max(highest, with_plan)
        limits = slot.details.get_age_limits(lowest, highest)
        if suited := tuple(age for age in ages if includes_age(limits, age)):
            yield slot._replace(suited_ages=suited, age_fit=_get_age_fit(*limits, eligibility))
        elif slot.kind == Kind.SUPPORT_GROUP and limits == (_ADULT_AGE, None):  # the parent's age, not the child's
            yield slot


def _get_age_fit(lowest: float | None, highest: float | None, eligibility: str) -> AgeFit:
    if lowest or highest is not None:
        return AgeFit.IN_RANGE
    return AgeFit.ALL_AGES if lowest == 0 or _ALL_AGES.search(eligibility) else AgeFit.UNKNOWN


def _limit_to_needs(slots: Iterable[Slot], needs: Sequence[str]) -> Iterator[Slot]:
    """Yield the sessions for any of these needs, and those that are open to every disabled child."""
    tagged = set(_get_open_activities(with_groups=True).about("need", needs).values_list("pk", flat=True))
    # A club for all needs may still ask for a diagnosis.
    general = {} if set(needs) == {NO_DIAGNOSIS} else _get_general_activities()
    for slot in slots:
        named = general.get(slot.service_id, frozenset())
        if slot.service_id in tagged or named.intersection(needs):
            yield slot
        elif slot.service_id in general and not named:
            yield slot._replace(is_general=True)


@cache_until_changed
def _get_general_activities() -> dict[UUID, frozenset[str]]:
    return find_general_listings(_get_open_activities(with_groups=True))


@cache_per_request
def _find_accessible_locations(*codes: str) -> set[UUID]:
    locations = Location.objects.meeting_access_needs([code] for code in codes)
    return set(locations.values_list("pk", flat=True))


@cache_per_request
def _load_priced_activities() -> dict[UUID, Service]:
    """An empty What's on page filters again for each broader selection that it suggests."""
    return {service.pk: service for service in load_with_prices(_get_open_activities(with_groups=True))}


def _limit_to_costs(slots: Iterable[Slot], costs: Sequence[str], on: date) -> list[Slot]:
    prices = {pk: SessionPrices(service, on) for pk, service in _load_priced_activities().items()}
    return [
        slot
        for slot in slots
        if slot.service_id in prices
        and prices[slot.service_id].get_codes(slot.details, slot.day_code).intersection(costs)
    ]


def _add_distances(slots: Iterable[Slot], near: Near, radius: float | None) -> Iterator[Slot]:
    """Yield the slots within the radius. As in search, distances apply only to venue-based listings."""
    distances: dict[tuple[Location, ...], float | None] = {}
    for slot in slots:
        if slot.reach != Reach.PLACE or slot.is_online:
            yield slot
            continue
        if slot.locations not in distances:
            points = filter(None, (location.get_distance_point() for location in slot.locations))
            distances[slot.locations] = min((miles_between(near.point, point) for point in points), default=None)
        miles = distances[slot.locations]
        if radius is None or (miles is not None and miles <= radius):
            yield slot._replace(miles=miles)
