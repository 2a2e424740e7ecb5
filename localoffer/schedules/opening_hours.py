"""Tell opening hours from sessions. An editor's answer in `Schedule.purpose` comes before any rule here."""

import re
from collections.abc import Mapping, Sequence
from datetime import time
from typing import Any, TypeVar

from localoffer.models import Frequency, Season, Service
from localoffer.models.schedules import Purpose
from localoffer.schedules.occurrences import DAYS, weekdays
from localoffer.schedules.timetable import get_timetable

# Times beyond these limits look like opening hours.
MAX_SESSION_DAYS = 3
MAX_SESSION_HOURS = 4
MAX_CLASS_HOURS = 2
MAX_DAY_CAMP_HOURS = 7
_MAX_CAMP_DAYS = 5
DAYLIGHT = re.compile(r"\b(?:dawn|dusk|daylight|sunset|always open)\b", re.IGNORECASE)
WEEKDAY = re.compile(r"\b(mon|tue|wed|thu|fri|sat|sun)(?:s|rs?|[a-z]*days?)?\b")
_WEEKEND = frozenset({"SA", "SU"})

# A `Schedule`, or a row with its columns.
_Row = TypeVar("_Row", bound=Any)


def select_sessions(timetable: Sequence[_Row]) -> list[_Row]:
    """Return the sessions among all the times of a place to go. The rest are its opening hours."""
    timed = [row for row in timetable if row.opens_at]
    weekly = [row for row in timed if not _is_occasional(row)]
    days = {day for row in weekly for day in weekdays(row.byday) or range(len(DAYS))}
    has_only_classes = len(days) <= MAX_SESSION_DAYS and all(_lasts_at_most(row, MAX_CLASS_HOURS) for row in weekly)
    # A note that the long days have too, such as "Last entry an hour before closing", names nothing.
    general_notes = {_get_note(row) for row in weekly if not _lasts_at_most(row, MAX_SESSION_HOURS)}

    def is_session(row: _Row) -> bool:
        if row.purpose:
            return bool(row.purpose == Purpose.SESSION)
        is_named = _get_note(row) not in ("", *general_notes)
        return is_named or has_only_classes or _is_occasional(row)

    return list(filter(is_session, timed))


def get_session_timetable(service: Service) -> list[tuple[Any, str]]:
    """Return `get_timetable()`, without the opening hours of a place to go."""
    timetable = get_timetable(service)
    if not service.is_place_to_go:
        return timetable
    sessions = select_sessions([schedule for schedule, _ in timetable])
    return [(schedule, venue) for schedule, venue in timetable if schedule in sessions]


def _get_note(row: Any) -> str:
    return f"{row.description} {row.notes}".strip()


def _lasts_at_most(row: Any, hours: int) -> bool:
    if row.closes_at is None:
        return len(weekdays(row.byday)) <= MAX_SESSION_DAYS and not DAYLIGHT.search(_get_note(row))
    return 0 < count_hours(row.opens_at, row.closes_at) <= hours


def _is_occasional(row: Any) -> bool:
    """Return whether it skips weeks, or is a single date or a week's camp."""
    if row.freq == Frequency.MONTHLY or row.interval > 1:
        return True
    if not (row.valid_from and row.valid_to):
        return not row.freq and bool(row.valid_from or row.dtstart)
    length = (row.valid_to - row.valid_from).days + 1
    days = min(length, len(weekdays(row.byday) or DAYS))
    return bool(length <= len(DAYS) and days <= _MAX_CAMP_DAYS)


def count_hours(start: time, end: time) -> float:
    return (end.hour - start.hour + (end.minute - start.minute) / 60) % 24


# The rest helps to suggest the type of an imported listing, whose schedules are still dictionaries.


def are_sessions(schedules: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether the times are for attending. A club may last all day at the weekend or in the holidays."""
    if has_short_times(schedules):
        return True
    timed = [row for row in schedules if row.get("opens_at")]
    if not timed:
        return _has_undated_session(schedules)
    return all(map(_is_day_camp, timed))


def _is_day_camp(schedule: Mapping[str, Any]) -> bool:
    days = get_day_codes([schedule])
    is_day_off = schedule.get("season") == Season.SCHOOL_HOLIDAYS or (bool(days) and days <= _WEEKEND)
    return is_day_off and _get_hours(schedule) <= MAX_DAY_CAMP_HOURS


def has_short_times(schedules: Sequence[Mapping[str, Any]], max_hours: int = MAX_SESSION_HOURS) -> bool:
    """Return whether the times look like sessions that people attend, rather than opening hours."""
    lengths = [_get_hours(schedule) for schedule in schedules if schedule.get("opens_at")]
    if not lengths:
        return False
    if len(get_day_codes(schedules)) > MAX_SESSION_DAYS:
        return max(lengths) <= MAX_CLASS_HOURS
    return min(lengths) <= max_hours


def _has_undated_session(schedules: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether times that are only text name a single day, as those of a fortnightly club do."""
    text = " ".join(row.get("description", "") for row in schedules if not row.get("opens_at"))
    return len(set(WEEKDAY.findall(text.lower()))) == 1


def has_office_hours(schedules: Sequence[Mapping[str, Any]]) -> bool:
    whole_days = [row for row in schedules if row.get("opens_at") and _get_hours(row) > MAX_DAY_CAMP_HOURS]
    return len(get_day_codes(whole_days)) > MAX_SESSION_DAYS


def get_day_codes(schedules: Sequence[Mapping[str, Any]]) -> set[str]:
    days = set()
    for schedule in schedules:
        days.update(re.findall(r"[A-Z]{2}", schedule.get("byday") or ""))
    return days


def _get_hours(schedule: Mapping[str, Any]) -> float:
    end = schedule.get("closes_at")
    if not end and DAYLIGHT.search(schedule.get("description") or ""):
        end = time.max
    return count_hours(schedule["opens_at"], end or schedule["opens_at"])
