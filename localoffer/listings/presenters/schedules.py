"""A listing's regular times and upcoming sessions."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date, datetime, time

from localoffer.listings.cards import SCHOOL_DATES
from localoffer.listings.presenters.text import without_repeats
from localoffer.models import Schedule
from localoffer.schedules.descriptions import is_to_come, one_off_day, pattern, season
from localoffer.schedules.occurrences import Occurrence, SchoolCalendar, occurrences_of


@dataclass(frozen=True, slots=True)
class Time:
    """When it is on: a pattern of days, or one `day`; with what else was said of it."""

    pattern: str
    day: date | None
    last_day: date | None
    opens: time | None
    closes: time | None
    season: str
    words: tuple[str, ...]
    timetable: str = ""
    places: tuple[str, ...] = ()  # where, if the listing has more than one place


@dataclass(frozen=True, slots=True)
class Session:
    """One dated session, and where, if it has more than one place."""

    starts: datetime
    ends: datetime | None
    place: str = ""
    is_public_holiday: bool = False
    doubt: str = ""


def present_times(timetable: Iterable[tuple[Schedule, str]], today: date) -> tuple[Time, ...]:
    """Those that are neither over nor called off, each said once, with all the places where it holds."""
    places: dict[Time, dict[str, None]] = {}
    for each, place in timetable:
        if is_to_come(each, today):
            places.setdefault(_time(each), {})[place] = None
    return tuple(replace(each, places=tuple(filter(None, named))) for each, named in places.items())


def _time(schedule: Schedule) -> Time:
    return Time(
        pattern=pattern(schedule),
        day=one_off_day(schedule),
        last_day=schedule.valid_to if schedule.valid_to != schedule.valid_from else None,
        opens=schedule.opens_at,
        closes=schedule.closes_at,
        season=season(schedule),
        words=without_repeats(schedule.description, schedule.notes),
        timetable=schedule.schedule_link,
    )


def present_sessions(
    timetable: Iterable[tuple[Schedule, str]], now: datetime, calendar: SchoolCalendar
) -> tuple[Session, ...]:
    """The dates to come in order, everywhere."""
    sessions = {
        Session(
            found.starts,
            found.ends,
            place,
            is_public_holiday=calendar.is_public_holiday(found.starts.date()),
            doubt="" if calendar.is_certain(each.season, found.starts.date()) else SCHOOL_DATES,
        )
        for each, place in timetable
        for found in occurrences_of(each, on=now.date(), calendar=calendar)
        if _is_not_over(found, now)
    }
    return tuple(sorted(sessions, key=lambda session: (session.starts, session.place)))


def _is_not_over(found: Occurrence, now: datetime) -> bool:
    return (found.ends or found.starts) >= now
