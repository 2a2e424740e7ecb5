"""Sessions as an iCalendar file (RFC 5545), for the calendar of a phone.

Every session is an entry of its own, in UTC: what a schedule means across a clock change, term times, holidays and
cancellations has been worked out here, and no calendar program has to work it out again from rules it may not know.
A cancelled session stays and says so: what is only left out, many a phone keeps."""

from collections.abc import Iterable
from datetime import UTC, datetime, timedelta
from itertools import islice
from uuid import NAMESPACE_URL, uuid5

from icalendar import Calendar, Event, vText

from localoffer.lib.text import legible
from localoffer.listings.sessions import OnAt

MOST_ENTRIES = 1000
REFRESHED_EVERY = timedelta(hours=12)
CONTENT_TYPE = "text/calendar; charset=utf-8"


def calendar_file(name: str, sessions: Iterable[OnAt], *, site: str, now: datetime) -> bytes:
    """The first MOST_ENTRIES of `sessions` as a calendar called `name`; `site` is our own address."""
    made = Calendar()
    made.add("prodid", "-//Signpost//Local Offer//EN")
    made.add("version", "2.0")
    made.add("name", _single_line(name))  # RFC 7986, and below it what older programs read
    made.add("x-wr-calname", _single_line(name))
    made.add("refresh-interval", REFRESHED_EVERY, parameters={"value": "DURATION"})
    # Where a session was cancelled and another put in its place at the same time, the later of them is the one that is on.
    named = {_name(session, site): session for session in islice(sessions, MOST_ENTRIES)}
    for name_of_session, session in named.items():
        made.add_component(_entry(name_of_session, session, site=site, now=now))
    return made.to_ical()


def _single_line(text: str) -> vText:
    """Return text as an escaped value on one line. icalendar does not escape properties it has no type for."""
    return vText(legible(" ".join(text.split())))


def _name(session: OnAt, site: str) -> str:
    """The same from one fetch to the next, so that a session is changed and not doubled."""
    starts = session.starts.astimezone(UTC)
    return str(uuid5(NAMESPACE_URL, f"{site}{session.href}#{starts:%Y%m%dT%H%MZ} {session.place}"))


def _entry(name: str, session: OnAt, *, site: str, now: datetime) -> Event:
    entry = Event()
    entry.add("uid", name)
    entry.add("dtstamp", now.astimezone(UTC))
    # A phone takes a change only from a higher number, and a session may be cancelled, put back and cancelled again.
    entry.add("sequence", int(now.timestamp()) // 60)
    entry.add("status", "CANCELLED" if session.is_cancelled else "CONFIRMED")
    entry.add("dtstart", session.starts.astimezone(UTC))
    if session.ends:
        entry.add("dtend", session.ends.astimezone(UTC))
    # In words too: not every phone heeds the status.
    entry.add("summary", _single_line(f"Cancelled: {session.title}" if session.is_cancelled else session.title))
    if session.place:
        entry.add("location", _single_line(session.place))
    entry.add("description", legible(_words(session)))
    entry.add("url", site + session.href)
    return entry


def _words(session: OnAt) -> str:
    holiday = (
        "This is a public holiday. Many places are closed: call before you go." if session.is_public_holiday else ""
    )
    facts = [session.doubt, holiday, session.ages, session.cost, "Full now" if session.is_full else ""]
    return "\n".join([*filter(None, facts), "Call before you go the first time: times can change."])
