"""Resolve named school holidays from term dates, and named days in the English calendar."""

from calendar import SATURDAY, SUNDAY, Calendar
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from dateutil.easter import easter

from search.registry import SchoolBreak
from signpost.dates import national_holidays

# The months in which each holiday's midpoint can fall. A half term is a break of about a week within a term.
_MONTHS = {
    "october half term": (10, 11), "christmas": (12, 1), "february half term": (2,), "easter": (3, 4),
    "may half term": (5, 6), "summer": (7, 8),
}  # fmt: skip
# The longest half term, in days.
HALF_TERM = 12
BANK_HOLIDAYS_A_YEAR = 8
# Common names for the bank holidays that the government can move, and the `holidays` library's name for each.
_MOVABLE_HOLIDAYS = {
    "may day": "May Day",
    "may day bank holiday": "May Day",
    "may bank holiday": "May Day",
    "early may bank holiday": "May Day",
    "first may bank holiday": "May Day",
    "spring bank holiday": "Spring Bank Holiday",
    "whitsun bank holiday": "Spring Bank Holiday",
    "late may bank holiday": "Spring Bank Holiday",
    "second may bank holiday": "Spring Bank Holiday",
    "end of may bank holiday": "Spring Bank Holiday",
    "august bank holiday": "Late Summer Bank Holiday",
    "summer bank holiday": "Late Summer Bank Holiday",
}


@dataclass(frozen=True, slots=True)
class Days:
    """An inclusive date range."""

    first: date
    last: date


def named_break(name: str, breaks: Sequence[SchoolBreak], today: date) -> Days | None:
    """Return the current or next school holiday with this name, or None if the term dates do not cover it.

    "Half term" matches any half term.
    """
    for school_break in sorted(breaks, key=lambda school_break: school_break.first):
        if school_break.last >= today and (_has_name(name, school_break)):
            return Days(school_break.first, school_break.last)
    return None


def named_day(name: str, today: date) -> date:
    """Return the next date, from today, of one of NAMED_DAYS. Raises KeyError for any other name."""
    this_year, next_year = (_date_in_year(name, year) for year in (today.year, today.year + 1))
    return this_year if this_year >= today else next_year


def bank_holidays(today: date) -> list[date]:
    """Return England's next eight bank holidays from `today`, in order, including substitute and one-off days."""
    holidays = [*national_holidays(today.year), *national_holidays(today.year + 1)]
    return sorted(day for day in holidays if day >= today and day.weekday() < SATURDAY)[:BANK_HOLIDAYS_A_YEAR]


def _date_in_year(name: str, year: int) -> date:
    if name in _MOVABLE_HOLIDAYS:
        dates = {title: day for day, title in national_holidays(year).items()}
        return dates[_MOVABLE_HOLIDAYS[name]]
    return _named_days(year)[name]


def _named_days(year: int) -> dict[str, date]:
    """Return a year's named days, under each of their common names."""
    sunday = easter(year)
    days = {
        "new years day": date(year, 1, 1),
        "valentines day": date(year, 2, 14),
        "pancake day, shrove tuesday": sunday - timedelta(47),
        "mothers day, mothering sunday": sunday - timedelta(21),
        "good friday": sunday - timedelta(2),
        "easter saturday": sunday - timedelta(1),
        "easter sunday": sunday,
        "easter monday, easter bank holiday": sunday + timedelta(1),
        "fathers day": nth_weekday(year, 6, SUNDAY, 3),
        "halloween": date(year, 10, 31),
        "bonfire night": date(year, 11, 5),
        "christmas eve, xmas eve": date(year, 12, 24),
        "christmas day, xmas day": date(year, 12, 25),
        "boxing day": date(year, 12, 26),
        "new years eve": date(year, 12, 31),
    }  # fmt: skip
    return {name: day for names, day in days.items() for name in names.split(", ")}


def _has_name(name: str, school_break: SchoolBreak) -> bool:
    length = (school_break.last - school_break.first).days
    middle = school_break.first + timedelta(length // 2)
    if name == "half term":
        return length <= HALF_TERM and middle.month in (10, 11, 2, 5, 6)
    # The Christmas holidays may end in January, and the Easter holidays may begin in April.
    return middle.month in _MONTHS[name]


def nth_weekday(year: int, month: int, weekday: int, nth: int) -> date:
    """Return the nth weekday (0 is Monday) of a month. `nth` is 1 to 4, or -1 for the last."""
    days = [week[weekday] for week in Calendar().monthdayscalendar(year, month) if week[weekday]]
    return date(year, month, days[nth - 1 if nth > 0 else nth])


NAMED_DAYS = (*_named_days(2000), *_MOVABLE_HOLIDAYS)
