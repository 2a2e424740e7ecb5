"""Upcoming sessions of open local activities, events and holiday schemes, calculated from their current schedules.

`find_slots()` returns each session as a `Slot`, which is cheap to filter and sort but may hold confidential text.
`present_slots()` turns those that a page shows into `ListingSession` objects, which are safe to publish.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, timedelta
from functools import cache
from typing import Any
from uuid import UUID

from django.db.models import Exists, OuterRef, Prefetch

from localoffer.listings.cards import FLAGGED_WARNING, SCHOOL_DATES, describe_venue, format_contact
from localoffer.listings.facets import VenueAccess
from localoffer.listings.loading import SUMMARY_FIELDS, load_text_maskers, load_venue_access
from localoffer.listings.pictures import NO_PICTURE, Picture, choose_picture
from localoffer.listings.presenters.badges import Badge
from localoffer.listings.presenters.prices import SessionPrices
from localoffer.listings.presenters.text import first_sentence
from localoffer.listings.presenters.waits import WaitText
from localoffer.listings.presenters.wording import describe_ages, describe_requirements, get_booking
from localoffer.listings.selectors import LISTED_KINDS, get_open_activities, get_open_listings
from localoffer.listings.session_filters import NO_FILTERS, SessionFilters, filter_slots
from localoffer.models import Kind, Location, LocationType, Schedule, Service, ServiceAtLocation, ServiceTerm
from localoffer.models.services.availability import get_availability
from localoffer.models.services.listing import has_schedule
from localoffer.schedules.calendar_dates import OUT_OF_DATE, split_dates
from localoffer.schedules.occurrences import SchoolCalendar, get_horizon
from localoffer.schedules.school_calendar import school_breaks
from localoffer.schedules.session_keys import SessionKey
from localoffer.schedules.slots import AgeFit, Slot, drop_opening_hours, load_slots, merge_duplicates
from search.areas.current import Area, area
from signpost import settable_clock
from signpost.caching.expiry import has_passed
from signpost.caching.lookups import cache_each_until_changed, cache_until_changed

DAYS_IN_WEEK = 7

Masker = Callable[[str], str]


@dataclass(frozen=True, slots=True)
class ListingSession:
    """One session of a listing, ready to show on a card, a printout or a calendar. Its text is masked for the public.

    The defaults are for My list, which also shows visits to places and sessions that are no longer listed.
    """

    # What and when.
    starts: datetime
    ends: datetime | None
    title: str
    href: str  # of the listing's page
    summary: str = ""
    note: str = ""
    picture: Picture = NO_PICTURE
    is_support_group: bool = False

    # Whether it goes ahead.
    is_cancelled: bool = False
    is_public_holiday: bool = False  # many venues close without saying so
    doubt: str = ""  # a warning to call first

    # Where.
    place: str = ""  # the venue's name; empty if the session is at all of several venues
    where: str = ""  # the venue as a card names it, or "3 venues"
    addresses: tuple[str, ...] = ()  # the public address of each venue
    is_online: bool = False
    miles: float | None = None  # to the nearest venue, if the family gave a location and the listing is venue-based
    venue_access: VenueAccess = field(default_factory=VenueAccess)

    # Who it is for, and how it suits the family's filters.
    ages: str = ""
    requirements: str = ""
    suited_ages: tuple[float, ...] = ()
    is_for_all_ages: bool = False
    is_general: bool = False  # it passed the need filter only because it is for all needs
    unknown: tuple[Badge, ...] = ()  # the filtered facts that we cannot confirm

    # How to join.
    cost: str = ""
    booking: str = ""  # a `Booking` code
    availability: str = ""  # such as "Spaces available"
    is_full: bool = False
    has_waiting_list: bool = False
    contact: str = ""  # set by `present_with_contacts()`

    # For calendars and My list.
    key: SessionKey | None = None  # identifies the session on My list
    venue_key: str = ""  # identifies the venue in a calendar, however its town is shown
    calendar_id: str = ""  # identifies it in a calendar, instead of its time and venue


def find_slots(
    first: date,
    last: date,
    *,
    now: datetime,
    calendar: SchoolCalendar,
    narrowed: SessionFilters = NO_FILTERS,
    with_cancelled: bool = False,
    with_places: bool = True,
    with_unknown: bool = False,
) -> list[Slot]:
    """Return the sessions from `first` to `last` inclusive that have not ended. Show them with `present_slots()`.

    `with_places` includes the opening hours of places to go.
    `with_unknown` includes the sessions that may pass the filters, although we cannot confirm it.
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
    slots = filter_slots(slots, narrowed, on=first)
    if not with_unknown:
        slots = [slot for slot in slots if not slot.unknown]
    return _get_upcoming((slot for slot in slots if with_cancelled or not slot.is_cancelled), now)


def has_sessions() -> bool:
    """Return whether any open activity has a timetable that has not ended."""
    return _has_sessions(settable_clock.today())


@cache_until_changed
def _has_sessions(today: date) -> bool:
    schedules = Schedule.objects.exclude(valid_to__lt=today).exclude(freq="", valid_from=None, dtstart=None)
    # Every page's menu asks after an edit. Most sites have a club, and the full query is slow to build.
    has_own_schedule = Exists(schedules.filter(service=OuterRef("pk")))
    if get_open_listings().filter(has_own_schedule, kind=Kind.ACTIVITY).exists():
        return True
    return get_open_activities(with_groups=False).not_over(today).filter(has_schedule(schedules)).exists()


@dataclass(frozen=True, slots=True)
class _Listing:
    service: Service  # not masked
    mask: Masker
    shared_fields: dict[str, Any]  # those of `ListingSession` that are the same for all its sessions


def _load_listings(keys: Iterable[UUID], today: date, *parts: str | Prefetch) -> dict[UUID, _Listing]:
    listings = Service.objects.published().filter(pk__in=keys)
    services = listings.only(*SUMMARY_FIELDS).prefetch_related(*parts).with_prices().order_by().in_bulk()
    maskers = load_text_maskers(services)
    return {
        key: _Listing(service, maskers[key], _describe_listing(service, maskers[key], today))
        for key, service in services.items()
    }


@cache_each_until_changed
def _load_with_pictures(keys: list[UUID], today: date) -> dict[UUID, _Listing]:
    terms = Prefetch("terms", ServiceTerm.objects.select_related("term__vocabulary", "term__parent__parent"))
    venues = Prefetch("places", ServiceAtLocation.objects.select_related("location"))
    listings = _load_listings(keys, today, terms, venues)
    for listing in listings.values():
        listing.shared_fields["picture"] = choose_picture(listing.service)
    return listings


@cache_each_until_changed
def _load_with_contacts(keys: list[UUID], today: date) -> dict[UUID, _Listing]:
    return _load_listings(keys, today, "contacts", "phones", "places__contacts", "places__phones")


def load_slot_access(slots: Iterable[Slot]) -> dict[tuple[UUID, UUID], VenueAccess]:
    """Return the answers of `load_venue_access()` for these sessions' venues."""
    return _load_access((slot.service_id, location.pk) for slot in slots for location in slot.locations)


@cache_each_until_changed
def _load_access(keys: list[tuple[UUID, UUID]]) -> dict[tuple[UUID, UUID], VenueAccess]:
    return load_venue_access(Service.objects.filter(pk__in={service_id for service_id, _ in keys}))


def present_slots(slots: Sequence[Slot], calendar: SchoolCalendar, *, with_access: bool = True) -> list[ListingSession]:
    """Return a session for each slot, with its listing's picture and access, and with confidential text masked."""
    listings = _load_with_pictures((slot.service_id for slot in slots), settable_clock.today())
    access = load_slot_access(slots) if with_access else {}
    return [
        replace(session, venue_access=get_shared_access(slot, access))
        for slot, session in _present(slots, listings, calendar)
    ]


def present_with_contacts(slots: Sequence[Slot], calendar: SchoolCalendar) -> list[ListingSession]:
    """Return the sessions for a calendar or printout, which has a contact in place of the picture and access."""
    listings = _load_with_contacts((slot.service_id for slot in slots), settable_clock.today())
    find_contact = cache(format_session_contact)
    sessions = []
    for slot, session in _present(slots, listings, calendar):
        listing = listings[slot.service_id]
        sessions.append(replace(session, contact=find_contact(listing.service, slot.locations, listing.mask)))
    return sessions


def get_shared_access(slot: Slot, access: Mapping[tuple[UUID, UUID], VenueAccess]) -> VenueAccess:
    """Return the answers that all of a session's venues give, from those of `load_venue_access()`."""
    venues = [access.get((slot.service_id, location.pk), VenueAccess()) for location in slot.locations]
    return VenueAccess.shared_by(venues)


def format_session_contact(service: Service, locations: Iterable[Location], mask: Masker = str) -> str:
    """Return a public phone number or email address, preferably that of one of these venues."""
    location_ids = {location.pk for location in locations}
    places = service.places.all()
    own_places = [place for place in places if place.location_id in location_ids]
    return format_contact(service, own_places or places, mask)


def _present(
    slots: Iterable[Slot], listings: Mapping[UUID, _Listing], calendar: SchoolCalendar
) -> Iterator[tuple[Slot, ListingSession]]:
    describe_venues = cache(_describe_venues)
    get_prices = cache(SessionPrices)
    for slot in slots:
        listing = listings.get(slot.service_id)
        if listing is None:  # it was withdrawn during this request
            continue
        service = listing.service
        mask = listing.mask
        day = slot.starts.date()
        session = ListingSession(
            starts=slot.starts,
            ends=slot.ends,
            key=slot.key,
            note=mask(slot.details.remove_repeats(slot.note)),
            is_support_group=slot.kind == Kind.SUPPORT_GROUP,
            is_cancelled=slot.is_cancelled,
            is_public_holiday=calendar.is_public_holiday(day),
            doubt=_describe_doubt(service, slot),
            miles=slot.miles,
            ages=mask(slot.details.ages) or describe_ages(service),
            suited_ages=slot.suited_ages,
            is_for_all_ages=slot.age_fit == AgeFit.ALL_AGES and not slot.details.ages,
            is_general=slot.is_general,
            unknown=tuple(Badge(name, answer, is_asked=True) for name, answer in slot.unknown),
            cost=mask(get_prices(service, day).format(slot.details, slot.day_code)),
            **listing.shared_fields,
            **describe_venues(service, slot.venue, slot.locations, mask, is_online=slot.is_online),
        )
        yield slot, session


def _describe_listing(service: Service, mask: Masker, today: date) -> dict[str, Any]:
    availability = get_availability(service, today)
    return {
        "title": mask(service.name),
        "href": service.get_absolute_url(),
        "summary": first_sentence(mask(service.description)),
        "requirements": describe_requirements(service),
        "booking": get_booking(service),
        "availability": WaitText(availability).summary,
        "is_full": availability.is_full,
        "has_waiting_list": availability.has_waiting_list,
    }


def _describe_venues(
    service: Service, venue: str, locations: tuple[Location, ...], mask: Masker, *, is_online: bool
) -> dict[str, Any]:
    """Return the fields of `ListingSession` that say where it is."""
    if is_online:
        return {"is_online": True, "place": "Online", "where": "Online"}
    place = " or ".join(dict.fromkeys(location.name_and_label for location in locations)) if venue else ""
    where = " or ".join(dict.fromkeys(describe_venue(location, service.name) for location in locations))
    if len(locations) > 1 and not venue:
        where = f"{len(locations)} venues"
    addresses = tuple(mask(address) for address in map(format_public_address, locations) if address)
    return {"place": mask(place), "where": mask(where), "addresses": addresses, "venue_key": mask(venue)}


def _describe_doubt(service: Service, slot: Slot) -> str:
    if service.flagged_on:
        return FLAGGED_WARNING
    if slot.is_out_of_date:
        return OUT_OF_DATE
    if not slot.is_certain:
        return SCHOOL_DATES
    return ""


def format_public_address(location: Location) -> str:
    if location.location_type == LocationType.POSTAL:
        return ""
    address = ", ".join(filter(None, (location.public_name, *location.public_address)))
    return f"{address} (ask the provider for the address)".strip() if location.mask_exact_address else address


def get_listing_sessions(service: Service, *, now: datetime, calendar: SchoolCalendar) -> list[ListingSession]:
    """Return one listing's upcoming sessions, including cancelled ones, whatever its type or area.

    The list is empty if the listing is closed or reported as closed.
    """
    first = now.date()
    listing = get_open_listings().filter(pk=service.pk)
    last = first + timedelta(days=get_horizon(split_dates(Schedule.objects.of_services(listing)), first))
    slots = load_slots(listing, first, last, calendar)
    return present_with_contacts(_get_upcoming(drop_opening_hours(slots), now), calendar)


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
    slots = load_slots(get_open_activities(with_groups=with_groups), first, last, calendar)
    slots = [slot for slot in slots if slot.kind in LISTED_KINDS or slot.is_holiday_only]
    if not with_places:
        slots = drop_opening_hours(slots)
    return [slot for slot in slots if is_local(slot.locations, local)] if local.codes else slots


_get_local_slots = cache_until_changed(_load_local_slots)


def is_local(locations: Iterable[Location], local: Area) -> bool:
    """Return whether any venue is in or near the council's area. True if no venue has a known postcode district."""
    outcodes = [outcode for location in locations if (outcode := location.outcode)]
    return not outcodes or any(map(local.is_nearby, outcodes))


def _get_upcoming(slots: Iterable[Slot], now: datetime) -> list[Slot]:
    """Return the slots that have not ended, without any that would look the same as an earlier one."""
    return merge_duplicates(slot for slot in slots if not has_passed(slot.ends or slot.starts, now))
