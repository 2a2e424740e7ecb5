"""Work out when a place to go is open, including from hours that are only words, such as "Dawn to dusk"."""

import re
from collections.abc import Iterable
from copy import copy
from dataclasses import dataclass
from datetime import date, datetime

from localoffer.models import Frequency, Schedule
from localoffer.schedules.occurrences import DAYS, SchoolCalendar, occurrences_of
from signpost.dates import ALL_DAY, format_hours, format_time

_EVERY_DAY = r"(?:(?:open|daily|every ?day|all year(?: round)?|(?:7|seven) days a week|365 days(?: a year)?)\W*)*"
_ALWAYS = r"always open|(?:open )?(?:24/7|24 (?:hours|hrs)(?: a day)?|all hours|at all times)"
_DAYLIGHT = r"(?:dawn|sunrise)(?: to | till | until | ?[-–] ?)(?:dusk|sunset)|daylight hours"
_WHOLE_DAY = re.compile(
    rf"{_EVERY_DAY}(?:(?P<always>{_ALWAYS})|(?:from |during )?(?P<daylight>{_DAYLIGHT}))\W*{_EVERY_DAY}", re.IGNORECASE
)


@dataclass(frozen=True, slots=True)
class Opening:
    """A time when a place is open. `hours` is empty if only the day is known."""

    starts: datetime
    ends: datetime | None
    hours: str
    never_closes: bool = False


def find_openings(schedules: Iterable[Schedule], first: date, days: int, calendar: SchoolCalendar) -> list[Opening]:
    """Return the openings from `first` until `days` later, with one that began the night before."""
    openings = []
    for schedule in filter(has_open_days, schedules):
        if schedule.opens_at is None:
            openings += _find_whole_days(schedule, first, days, calendar)
            continue
        for session in occurrences_of(schedule, on=first, calendar=calendar, days=days):
            openings.append(Opening(session.starts, session.ends, _format_hours(session.starts, session.ends)))
    return openings


def has_open_days(schedule: Schedule) -> bool:
    """Return whether a schedule says on which days a place is open."""
    schedule = with_implied_days(schedule)
    if schedule.freq:
        return bool(schedule.byday or schedule.bymonthday or schedule.dtstart)
    return bool(schedule.opens_at and (schedule.valid_from or schedule.dtstart))


def with_implied_days(schedule: Schedule) -> Schedule:
    """Return a copy that runs every day if it says only "Always open" or "Dawn to dusk". Otherwise return it as it is."""
    has_own_days = schedule.byday or schedule.bymonthday or schedule.dtstart
    if schedule.opens_at or has_own_days or not _WHOLE_DAY.fullmatch(schedule.description):
        return schedule
    daily = copy(schedule)
    daily.freq = Frequency.WEEKLY
    daily.byday = ",".join(DAYS)
    return daily


def _find_whole_days(schedule: Schedule, first: date, days: int, calendar: SchoolCalendar) -> list[Opening]:
    words = _WHOLE_DAY.fullmatch(schedule.description)
    never_closes = bool(words and words["always"])
    hours = ""
    if words:
        hours = format_hours(*ALL_DAY) if never_closes else words["daylight"].lower()
    timed = copy(with_implied_days(schedule))
    timed.opens_at = ALL_DAY[0]
    timed.closes_at = schedule.closes_at or ALL_DAY[1]
    sessions = occurrences_of(timed, on=first, calendar=calendar, days=days)
    return [Opening(session.starts, session.ends, hours, never_closes) for session in sessions]


def _format_hours(starts: datetime, ends: datetime | None) -> str:
    if ends is None:
        return f"from {format_time(starts)}"
    return format_hours(starts.time(), ends.time())
