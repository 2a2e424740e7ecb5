"""Describe a schedule's recurrence: “Tuesday to Sunday”, “Every other Thursday”, “First and third Saturday of the month”."""

import calendar
import re
from collections.abc import Collection, Hashable, Iterable
from copy import copy
from datetime import date

from localoffer.models import Schedule
from localoffer.schedules.details import get_details
from localoffer.schedules.occurrences import DAYS, Timetable, get_earliest_start, weekdays
from localoffer.schedules.yearly_limits import get_yearly_limits
from signpost.dates import format_date

DAY_NAMES = ("Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday")
SEASONS = {"term_time": "in term time", "school_holidays": "in the school holidays"}
_NTHS = {1: "first", 2: "second", 3: "third", 4: "fourth", 5: "fifth", -1: "last", -2: "second last"}
_SHORTEST_RUN = 3
_PART = re.compile(r"([+-]?\d{1,2})?(MO|TU|WE|TH|FR|SA|SU)")


def describe_pattern(schedule: Timetable) -> str:
    """Describe the days of `schedule`, without times. Returns an empty string for a one-off or if they are unknown."""
    if schedule.valid_from and schedule.valid_from == schedule.valid_to:
        return ""
    interval = max(schedule.interval or 1, 1)
    text = _monthly(schedule, interval) if schedule.freq == "MONTHLY" else _weekly(schedule, interval)
    return text[:1].upper() + text[1:]


def describe_season(schedule: Timetable) -> str:
    """Return text such as `in term time` or `April to October`, or an empty string for all year."""
    phrases = (SEASONS.get(schedule.season, ""), get_yearly_limits(schedule).describe())
    return ", ".join(filter(None, phrases))


def one_off_day(schedule: Timetable) -> date | None:
    """Return the date of a one-off schedule, or None."""
    return schedule.valid_from if schedule.valid_from and schedule.valid_from == schedule.valid_to else None


def future_start(schedule: Timetable, on: date) -> date | None:
    """Return the schedule's start date if that is after `on`."""
    return schedule.valid_from if schedule.valid_from and schedule.valid_from > on else None


def is_upcoming(schedule: Timetable, on: date) -> bool:
    """Return whether the schedule has not ended by `on`, and is not a cancelled one-off or an unaccepted offer."""
    if getattr(schedule, "is_offer", False):
        return False
    once = one_off_day(schedule)
    is_cancelled = once is not None and once.isoformat() in (schedule.except_dates or ())
    return not is_cancelled and (schedule.valid_to is None or schedule.valid_to >= get_earliest_start(schedule, on))


def join_with_and(parts: list[str]) -> str:
    """Join a list as `Monday, Wednesday and Friday`."""
    return " and ".join(filter(None, [", ".join(parts[:-1]), *parts[-1:]]))


def describe_days(days: Collection[int]) -> str:
    """Name days of the week, where Monday is 0: `Tuesday to Sunday`, `Monday to Wednesday and Friday`."""
    parts = []
    for run in _find_runs(days):
        if len(run) >= _SHORTEST_RUN:
            parts.append(f"{DAY_NAMES[run[0]]} to {DAY_NAMES[run[-1]]}")
        else:
            parts += [DAY_NAMES[day] for day in run]
    return join_with_and(parts)


def _has_run(days: Collection[int]) -> bool:
    """Return whether enough of the days are consecutive to be named by the first and last."""
    return any(len(run) >= _SHORTEST_RUN for run in _find_runs(days))


def _find_runs(days: Collection[int]) -> list[list[int]]:
    """Group consecutive days. A run that covers all the days may cross the weekend, as in Friday to Monday."""
    runs: list[list[int]] = []
    for day in sorted(days):
        if runs and runs[-1][-1] == day - 1:
            runs[-1].append(day)
        else:
            runs.append([day])
    crosses_weekend = len(runs) == 2 and calendar.MONDAY in days and calendar.SUNDAY in days
    if crosses_weekend and len(days) >= _SHORTEST_RUN:
        return [runs[1] + runs[0]]
    return runs


def _weekly(schedule: Timetable, interval: int) -> str:
    days = sorted({DAYS.index(day) for _, day in _parse_byday(schedule.byday)})
    anchor = schedule.dtstart or schedule.valid_from
    if not days and schedule.freq and anchor:
        days = [anchor.weekday()]
    if not days:
        return ""
    if len(days) == len(DAY_NAMES) and interval == 1:
        return "every day"
    names = describe_days(days)
    if not schedule.freq:
        return names
    if interval == 1:
        return names if _has_run(days) else f"every {names}"
    if interval == 2:
        return f"every other {names}"
    return f"every {interval} weeks on {names}"


def _monthly(schedule: Timetable, interval: int) -> str:
    how_often = "of the month" if interval == 1 else f"every {interval} months"
    named = [
        f"{_NTHS.get(int(number or 0), '')} {DAY_NAMES[DAYS.index(day)]}".strip()
        for number, day in _parse_byday(schedule.byday)
    ]
    if named:
        return f"{join_with_and(_without_repeats(named))} {how_often}"
    numbers = [part.strip() for part in (schedule.bymonthday or "").split(",") if part.strip().lstrip("+-").isdecimal()]
    anchor = schedule.dtstart or schedule.valid_from
    if not numbers and anchor:
        numbers = [str(anchor.day)]
    if not numbers:
        return ""
    days = ["the last day" if number == "-1" else f"day {number}" for number in numbers]
    return f"{join_with_and(days)} {how_often}"


def _without_repeats(named: list[str]) -> list[str]:
    """Shorten “first Saturday, third Saturday” to “first, third Saturday”."""
    return [
        name.rsplit(" ", 1)[0]
        if " " in name and following and name.rsplit(" ", 1)[1] == following.rsplit(" ", 1)[-1]
        else name
        for name, following in zip(named, [*named[1:], ""], strict=True)
    ]


def _parse_byday(byday: str) -> list[tuple[str, str]]:
    """Return (ordinal, day code) for each valid entry."""
    matches = (_PART.fullmatch(part.strip()) for part in (byday or "").upper().replace(";", ",").split(","))
    return [(match[1] or "", match[2]) for match in matches if match]


def describe_missing_terms(unknown_from: date | None) -> str:
    """Tell families why sessions are left out, or return an empty string if the term dates are all known."""
    if unknown_from is None:
        return ""
    return (
        f"From {format_date(unknown_from)}, term-time and holiday sessions may be missing "
        "because we do not have the school term dates yet. Ask the provider for dates."
    )


def join_day_runs(schedules: Iterable[Schedule]) -> list[Schedule]:
    """Return the schedules, with one unsaved copy in place of those that together read "Tuesday to Sunday"."""
    groups: dict[Hashable, list[Schedule]] = {}
    for schedule in schedules:
        groups.setdefault(_get_group_key(schedule), []).append(schedule)
    joined = []
    for group in groups.values():
        days = {day for schedule in group for day in weekdays(schedule.byday)}
        if len(group) > 1 and _has_run(days):
            run = copy(group[0])
            run.byday = ",".join(DAYS[day] for day in sorted(days))
            joined.append(run)
        else:
            joined += group
    return joined


def _get_group_key(schedule: Schedule) -> Hashable:
    """Return everything that is shown about a weekly schedule except its days. Any other stays alone."""
    is_weekly = schedule.freq == "WEEKLY" and (schedule.interval or 1) == 1 and bool(weekdays(schedule.byday))
    if not is_weekly:
        return id(schedule)
    hours = schedule.opens_at, schedule.closes_at
    period = schedule.valid_from, schedule.valid_to, describe_season(schedule)
    notes = schedule.description, schedule.notes, schedule.schedule_link
    return hours, period, notes, get_details(schedule)
