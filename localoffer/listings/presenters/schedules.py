"""A listing's regular times and upcoming sessions."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime, time

from localoffer.listings.cards import SCHOOL_DATES
from localoffer.listings.presenters.text import without_repeats
from localoffer.models import Location, Schedule, Service
from localoffer.schedules.calendar_dates import OUT_OF_DATE, is_out_of_date
from localoffer.schedules.descriptions import (
    describe_missing_terms,
    describe_pattern,
    describe_season,
    future_start,
    is_upcoming,
    join_day_runs,
    one_off_day,
)
from localoffer.schedules.occurrences import SchoolCalendar, find_first_omitted_day, get_horizon, occurrences_of
from localoffer.schedules.opening_hours import get_session_timetable
from localoffer.schedules.session_keys import SessionKey, make_venue_checksum
from localoffer.schedules.session_notes import get_full_description, get_unsure_words
from localoffer.schedules.timetable import Cancellation
from signpost import settable_clock
from signpost.caching.expiry import has_passed
from signpost.dates import format_hours, format_time


@dataclass(frozen=True, slots=True)
class Time:
    """A recurring pattern or a single `day`, with any notes."""

    pattern: str
    day: date | None
    last_day: date | None
    opens: time | None
    closes: time | None
    season: str
    words: tuple[str, ...]
    timetable: str
    first_day: date | None  # set until the pattern starts
    places: tuple[str, ...] = ()  # set if the listing has several venues


@dataclass(frozen=True, slots=True)
class Session:
    """One dated session. `place` is set if the listing has several venues."""

    starts: datetime
    ends: datetime | None
    key: SessionKey = field(compare=False)  # sessions that read the same are listed once
    place: str = ""
    is_public_holiday: bool = False
    doubt: str = ""


@dataclass(frozen=True, slots=True)
class ListedDate:
    """A line in a listing's dates: a session, or one that was cancelled."""

    day: date
    opens: time
    hours: str
    place: str
    is_public_holiday: bool = False
    is_cancelled: bool = False
    doubt: str = ""
    list_id: str = ""  # empty if it cannot be added to My list


def list_dates(sessions: Sequence[Session], cancellations: Iterable[Cancellation]) -> tuple[ListedDate, ...]:
    """Return the sessions in order, with the cancellations that fall between the first and the last."""
    if not sessions:
        return ()
    held = [_list_session(session) for session in sessions]
    cancelled = [_list_cancellation(cancellation) for cancellation in cancellations]
    lines = sorted(held + cancelled, key=lambda line: (line.day, line.opens))
    start = lines.index(held[0])
    last_day = held[-1].day
    return tuple(line for line in lines[start:] if line.day <= last_day)


def _list_session(session: Session) -> ListedDate:
    opens = session.starts.time()
    closes = session.ends.time() if session.ends else None
    hours = format_hours(opens, closes)
    list_id = str(session.key) if session.key.can_be_saved(settable_clock.today()) else ""
    day = session.starts.date()
    return ListedDate(day, opens, hours, session.place, session.is_public_holiday, doubt=session.doubt, list_id=list_id)


def _list_cancellation(cancellation: Cancellation) -> ListedDate:
    hours = format_time(cancellation.opens) if cancellation.opens else ""
    return ListedDate(cancellation.day, cancellation.opens or time.min, hours, cancellation.place, is_cancelled=True)


def present_times(timetable: Iterable[tuple[Schedule, str]], today: date) -> tuple[Time, ...]:
    """Return the times that have not ended or been cancelled, merging identical times across venues."""
    by_place: dict[str, list[Schedule]] = {}
    for schedule, place in timetable:
        if is_upcoming(schedule, today):
            by_place.setdefault(place, []).append(schedule)

    places_by_time: dict[Time, list[str]] = {}
    for place, schedules in by_place.items():
        for schedule in join_day_runs(schedules):
            places = places_by_time.setdefault(_present_time(schedule, today), [])
            if place and place not in places:
                places.append(place)
    return tuple(replace(presented, places=tuple(places)) for presented, places in places_by_time.items())


def _present_time(schedule: Schedule, today: date) -> Time:
    texts = without_repeats(get_full_description(schedule), schedule.notes)
    day = one_off_day(schedule)
    presented = Time(
        pattern=describe_pattern(schedule),
        day=day,
        first_day=None if day else future_start(schedule, today),
        last_day=schedule.valid_to if schedule.valid_to != schedule.valid_from else None,
        opens=schedule.opens_at,
        closes=schedule.closes_at,
        season=describe_season(schedule),
        words=tuple(line for text in texts for line in text.splitlines() if line.strip()),
        timetable=schedule.schedule_link,
    )
    if schedule.follows_calendar:  # its dates are listed below the times
        return replace(presented, pattern="On set dates", day=None)
    if words := get_unsure_words(schedule):
        season = "" if presented.season in words else presented.season
        return replace(presented, first_day=None, last_day=None, season=season)
    return presented


def present_sessions(service: Service, now: datetime, calendar: SchoolCalendar) -> tuple[Session, ...]:
    """Return upcoming sessions at all venues, in date order."""
    timetable = get_session_timetable(service)
    days = get_horizon((schedule for schedule, _ in timetable), now.date())
    sessions = set()
    for schedule, place in timetable:
        checksum = make_venue_checksum(_get_locations(service, schedule))
        for occurrence in occurrences_of(schedule, on=now.date(), calendar=calendar, days=days):
            if has_passed(occurrence.ends or occurrence.starts, now):
                continue
            day = occurrence.starts.date()
            is_public_holiday = calendar.is_public_holiday(day)
            doubt = _describe_doubt(schedule, day, now.date(), calendar)
            key = SessionKey.for_session(service.pk, occurrence.starts, occurrence.ends, checksum)
            sessions.add(Session(occurrence.starts, occurrence.ends, key, place, is_public_holiday, doubt))
    return tuple(sorted(sessions, key=lambda session: (session.starts, session.place)))


def _get_locations(service: Service, schedule: Schedule) -> list[Location]:
    """Return the schedule's own venue, or else all of the listing's."""
    if schedule.is_online:
        return []
    return [place.location for place in service.places.all() if schedule.service_at_location_id in (None, place.pk)]


def _describe_doubt(schedule: Schedule, day: date, today: date, calendar: SchoolCalendar) -> str:
    if is_out_of_date(schedule, today):
        return OUT_OF_DATE
    return "" if calendar.is_certain(schedule.season, day) else SCHOOL_DATES


def present_term_dates_notice(service: Service, today: date, calendar: SchoolCalendar) -> str:
    if service.is_closed or service.has_ended:
        return ""
    schedules = [schedule for schedule, _ in get_session_timetable(service)]
    return describe_missing_terms(find_first_omitted_day(schedules, today, calendar))
