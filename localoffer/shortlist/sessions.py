"""Check the sessions and visits that a family chooses or has saved against the current timetables."""

from collections import defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from uuid import UUID

from django.db.models import Q
from django.http import HttpRequest

from localoffer.cards.hours import CHECK_HOURS, describe_hours_on
from localoffer.listings.cards import FLAGGED_WARNING
from localoffer.listings.selectors import get_open_activities, get_open_listings
from localoffer.listings.sessions import ListingSession, format_public_address, format_session_contact, present_slots
from localoffer.models import Schedule, Service
from localoffer.models.services.listing import has_schedule
from localoffer.places_to_go.selectors import PlaceToGo, check_days, get_places
from localoffer.schedules.occurrences import get_horizon
from localoffer.schedules.school_calendar import school_calendar
from localoffer.schedules.session_keys import SessionKey, read_chosen_key
from localoffer.schedules.slots import (
    MIN_DAILY_DAYS,
    Recurrence,
    Slot,
    drop_opening_hours,
    load_slots,
    merge_duplicates,
)
from localoffer.shortlist.cookie import MyList, my_list
from signpost import settable_clock
from signpost.caching.expiry import has_passed
from signpost.dates import ALL_DAY, format_hours, format_weekday_day_month


@dataclass(frozen=True, slots=True)
class SavedSession:
    """A chosen session as it is now. `change` says how it differs from the one that was chosen."""

    key: SessionKey
    session: ListingSession
    change: str = ""
    location_ids: tuple[UUID, ...] = ()

    @property
    def day(self) -> date:
        return self.key.starts.date()

    @property
    def calendar_entry(self) -> ListingSession:
        """The session under the ID that it had when chosen, so that a calendar moves it instead of copying it."""
        doubt = f"{self.change} {self.session.doubt}".strip()
        entry = replace(self.session, calendar_id=str(self.key), doubt=doubt)
        if self.change and not entry.is_cancelled:
            return replace(entry, title=f"Changed: {entry.title}")
        return entry


def load_saved_sessions(keys: Collection[SessionKey], services: Mapping[UUID, Service]) -> list[SavedSession]:
    """Return one entry for each key, in time order. `services` has the public listings, masked."""
    saved = _load_sessions([key for key in keys if not key.is_visit], services)
    saved += [_load_visit(key, services.get(key.service_id)) for key in keys if key.is_visit]
    return sorted(saved, key=lambda item: (item.session.starts, item.session.title))


def _load_sessions(keys: Collection[SessionKey], services: Mapping[UUID, Service]) -> list[SavedSession]:
    if not keys:
        return []
    calendar = school_calendar()
    days = [key.starts.date() for key in keys]
    listings = get_open_listings().filter(pk__in={key.service_id for key in keys})
    timetable = defaultdict(list)
    for slot in load_slots(listings, min(days), max(days), calendar):
        timetable[slot.service_id, slot.starts.date()].append(slot)

    slots = {key: _find_slot(key, timetable[key.service_id, key.starts.date()], keys) for key in keys}
    presented = present_slots([slot for slot in slots.values() if slot], calendar)
    sessions = {session.key: session for session in presented}
    saved = []
    for key, found in slots.items():
        service = services.get(key.service_id)
        if service and found and found.key in sessions:
            session = replace(sessions[found.key], contact=format_session_contact(service, found.locations))
            location_ids = tuple(location.pk for location in found.locations)
            saved.append(SavedSession(key, session, _describe_change(key, found.key), location_ids))
        else:
            saved.append(_present_missing(key, service))
    return saved


def _load_visit(key: SessionKey, service: Service | None) -> SavedSession:
    """Return a day at a place to go as an all-day session, whose note gives that day's opening hours."""
    day = key.starts.date()
    calendar = school_calendar()
    places = [place for place in get_places() if place.summary.pk == key.service_id and _may_be_open(place, key)]
    if not places:
        return _present_missing(key, service)

    listing = places[0].listing
    card = places[0].card
    hours = {describe_hours_on(place.schedules, day, calendar) or place.card.get("written_hours") for place in places}
    shared_hours = hours.pop() if len(hours) == 1 else ""
    locations = [place.venue.location for place in places if place.venue]
    session = ListingSession(
        key.starts,
        _get_end_of_day(key),
        listing.name,
        listing.get_absolute_url(),
        is_public_holiday=calendar.is_public_holiday(day),
        doubt=FLAGGED_WARNING if listing.flagged_on else "",
        addresses=tuple(filter(None, map(format_public_address, locations))),
        key=key,
        note=shared_hours or CHECK_HOURS,
        ages=card.get("ages", ""),
        cost=card.get("cost", ""),
        contact=format_session_contact(listing, locations),
    )
    return SavedSession(key, session, location_ids=tuple(location.pk for location in locations))


def _get_end_of_day(key: SessionKey) -> datetime:
    return datetime.combine(key.starts.date(), ALL_DAY[1], key.starts.tzinfo)


def _may_be_open(place: PlaceToGo, key: SessionKey) -> bool:
    day = key.starts.date()
    is_open = check_days(place.schedules, [day], key.starts, school_calendar())[day]
    return is_open is not False and not place.summary.is_closed


def _find_slot(key: SessionKey, same_day: Sequence[Slot], chosen: Collection[SessionKey]) -> Slot | None:
    """Return the chosen session, even if it is cancelled, or else the closest one that day."""
    exact = merge_duplicates(slot for slot in same_day if slot.key == key)
    others = [slot for slot in drop_opening_hours(list(same_day)) if not slot.is_cancelled and slot.key not in chosen]
    if exact:
        replacements = [
            slot for slot in others if slot.starts == key.starts and slot.venue_checksum == key.venue_checksum
        ]
        return min([*exact, *replacements], key=lambda slot: slot.is_cancelled)
    if not others:
        return None
    return min(others, key=lambda slot: (abs(slot.starts - key.starts), slot.venue_checksum != key.venue_checksum))


def _describe_change(chosen: SessionKey, current: SessionKey) -> str:
    sentences = []
    if chosen.starts != current.starts or chosen.closes_at != current.closes_at:
        times = format_hours(chosen.starts.time(), chosen.closes_at)
        sentences.append(f"The time has changed. You chose {times}.")
    if chosen.venue_checksum != current.venue_checksum:
        sentences.append("The venue or its address has changed.")
    return " ".join(sentences)


def _present_missing(key: SessionKey, service: Service | None) -> SavedSession:
    session = ListingSession(key.starts, None, "A session you chose", "", is_cancelled=True)
    if key.is_visit:
        session = replace(session, title="A place you chose", ends=_get_end_of_day(key))
    if service is None:
        return SavedSession(key, session, "This listing is not available.")
    session = replace(session, title=service.name, href=service.get_absolute_url())
    return SavedSession(key, session, "This is no longer listed for this day. Ask the provider about other dates.")


@dataclass(frozen=True, slots=True)
class ChosenDate:
    """`list_id` is what the page's main My list button saves. It is empty if the date is not going ahead."""

    text: str
    list_id: str
    warning: str = ""


def present_chosen_date(request: HttpRequest, service: Service) -> ChosenDate | None:
    """Return the date in the URL, if there is one. `service` must be public and masked."""
    key = read_chosen_key(service, request.GET)
    if key is None:
        return None
    [found] = load_saved_sessions([key], {service.pk: service})
    session = found.session
    text = _describe(key, session)
    if session.is_cancelled:
        return ChosenDate(text, "", found.change or "This session is cancelled.")
    # A session that has moved stays on the list under the key that it had when saved.
    is_saved = key in my_list(request).sessions
    return ChosenDate(text, str(key if is_saved else session.key), found.change)


def _describe(key: SessionKey, session: ListingSession) -> str:
    day = format_weekday_day_month(key.starts)
    if key.is_visit:
        return day
    closes = session.ends.time() if session.ends else None
    hours = format_hours(session.starts.time(), closes)
    return ", ".join(filter(None, (day, hours, session.place)))


def date_one_offs(added: MyList) -> MyList:
    """Replace each one-off event with its sessions. A place to go, or a club with other times, outlasts them."""
    today = settable_clock.today()
    listings = get_open_activities(with_groups=True).filter(pk__in=added.ids).exclude(is_place_to_go=True)
    open_ended = Schedule.objects.filter(valid_to=None).filter(~Q(freq="") | Q(valid_from=None, dtstart=None))
    listings = listings.exclude(has_schedule(open_ended))
    last = today + timedelta(days=get_horizon(Schedule.objects.of_services(listings), today))
    upcoming = defaultdict(list)
    for slot in load_slots(listings, today, last, school_calendar()):
        if not has_passed(slot.ends or slot.starts, settable_clock.now()):
            upcoming[slot.service_id].append(slot)

    for listing_id, slots in upcoming.items():
        keys = [slot.key for slot in slots if not slot.is_cancelled and slot.key.can_be_saved(today)]
        if keys and _is_one_off(slots):
            added = added.without([listing_id]).with_sessions(keys)
    return added


def _is_one_off(slots: Sequence[Slot]) -> bool:
    """Return whether a listing's sessions, in time order, are on one date or a few in a row."""
    days = (slots[-1].starts.date() - slots[0].starts.date()).days + 1
    return days < MIN_DAILY_DAYS and all(slot.recurrence == Recurrence.ONE_OFF for slot in slots)
