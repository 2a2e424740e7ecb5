"""What's on for a whole period on paper: each activity once, with its dates and contact."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from typing import NamedTuple

from localoffer.listings.facets import VenueAccess
from localoffer.listings.presenters.badges import build_outing_badges
from localoffer.listings.sessions import ListingSession, get_shared_access, load_slot_access, present_with_contacts
from localoffer.models import Booking
from localoffer.schedules.descriptions import join_with_and
from localoffer.schedules.occurrences import SchoolCalendar
from localoffer.schedules.slots import Slot
from signpost.dates import format_hours

_SHORTEST_RUN = 3  # days in a row that are written as "Mon 15 Feb to Wed 17 Feb"


class _Details(NamedTuple):
    """What sessions must share to be printed on one line."""

    hours: str
    where: str
    ages: str
    cost: str
    note: str
    is_cancelled: bool


@dataclass(frozen=True, slots=True)
class PrintedDates:
    when: str
    facts: str
    is_cancelled: bool


@dataclass(frozen=True, slots=True)
class PrintedActivity:
    title: str
    href: str
    summary: str
    must_wait: bool
    venue: str  # empty if its dates are at different venues
    dates: tuple[PrintedDates, ...]
    notices: str
    contact: str


def build_printout(slots: Sequence[Slot], calendar: SchoolCalendar) -> list[PrintedActivity]:
    """Return the activities in the order of their first sessions. Nothing in them says where the family lives."""
    by_listing = defaultdict(list)
    for session in present_with_contacts(slots, calendar):
        assert session.key is not None
        by_listing[session.key.service_id].append(session)
    access = load_slot_access(slots)
    venues = defaultdict(list)
    for slot in slots:
        venues[slot.service_id].append(get_shared_access(slot, access))
    return [_present_activity(sessions, VenueAccess.shared_by(venues[key])) for key, sessions in by_listing.items()]


def _present_activity(sessions: list[ListingSession], access: VenueAccess) -> PrintedActivity:
    days = defaultdict(list)
    for session in sessions:
        days[_get_details(session)].append(session.starts.date())

    venues = {details.where for details in days}
    only_venue = venues.pop() if len(venues) == 1 else ""
    lines = []
    for details in sorted(days, key=lambda details: details.is_cancelled):
        when = f"{_describe_days(days[details])}, {details.hours}"
        where = "" if only_venue else details.where
        facts = join_sentences([where, details.ages, details.cost, details.note])
        lines.append(PrintedDates(when, facts, details.is_cancelled))

    first = sessions[0]
    booking = str(Booking(first.booking).label) if first.booking else ""
    notices = [booking, first.availability, first.requirements]
    notices += [badge.text for badge in build_outing_badges(access)]
    notices += [session.doubt for session in sessions]
    if unknown := dict.fromkeys(badge.name for session in sessions for badge in session.unknown):
        notices.append(f"Check before you go: {', '.join(unknown)}")
    if any(session.is_public_holiday for session in sessions):
        notices.append("Call before you go on a public holiday")
    contact = join_sentences(session.contact for session in sessions)
    return PrintedActivity(
        title=first.title,
        href=first.href,
        summary=first.summary,
        must_wait=first.is_full or first.has_waiting_list,
        venue=only_venue,
        dates=tuple(lines),
        notices=join_sentences(notices),
        contact=contact,
    )


def _get_details(session: ListingSession) -> _Details:
    closes = session.ends.time() if session.ends else None
    hours = format_hours(session.starts.time(), closes)
    where = " or ".join(session.addresses) or session.place
    return _Details(hours, where, session.ages, session.cost, session.note, session.is_cancelled)


def _describe_days(days: Iterable[date]) -> str:
    """Return text such as "Mon 15 Feb to Wed 17 Feb and Fri 19 Feb"."""
    runs: list[list[date]] = []
    for day in sorted(set(days)):
        if runs and day - runs[-1][-1] == timedelta(days=1):
            runs[-1].append(day)
        else:
            runs.append([day])

    parts = []
    for run in runs:
        labels = [f"{day:%a} {day.day} {day:%b}" for day in run]
        if len(run) >= _SHORTEST_RUN:
            labels = [f"{labels[0]} to {labels[-1]}"]
        parts += labels
    return join_with_and(parts)


def join_sentences(texts: Iterable[str]) -> str:
    """Join the texts that are not empty, each once."""
    return ". ".join(dict.fromkeys(text.rstrip(".") for text in texts if text))
