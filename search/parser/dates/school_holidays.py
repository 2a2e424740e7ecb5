"""School holidays by the names families use, worked out from the school's terms, and the days of English
holidays that have a name."""

from calendar import MONDAY, SATURDAY, SUNDAY, Calendar
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta

from dateutil.easter import easter
from holidays.countries.united_kingdom import UnitedKingdom

from search.registry import SchoolBreak

# Which months' middles a holiday's name belongs to. A half term is a break of about a week within a term.
_MONTHS = {
    "october half term": (10, 11), "christmas": (12, 1), "february half term": (2,), "easter": (3, 4),
    "may half term": (5, 6), "summer": (7, 8),
}  # fmt: skip
# Longer than this is a holiday between terms.
HALF_TERM = 12
BANK_HOLIDAYS_A_YEAR = 8


@dataclass(frozen=True, slots=True)
class Days:
    """From the first to the last day, both included."""

    first: date
    last: date


def named_break(name: str, breaks: Sequence[SchoolBreak], today: date) -> Days | None:
    """The next (or present) school holiday of that name, "half term" being the next of any; None when the
    school's terms that we hold do not say."""
    for each in sorted(breaks, key=lambda each: each.first):
        if each.last >= today and (_is(name, each)):
            return Days(each.first, each.last)
    return None


def named_day(name: str, today: date) -> date:
    """The next (or present) day of one of NAMED_DAYS. Raises KeyError for any other name."""
    this_year, next_year = (_named_days(year)[name] for year in (today.year, today.year + 1))
    return this_year if this_year >= today else next_year


def bank_holidays(today: date) -> list[date]:
    """Return England's next eight bank holidays from `today`, in order, including substitute and one-off days."""
    holidays = UnitedKingdom(subdiv="ENG", years=(today.year, today.year + 1))
    # The library lists both a holiday that falls on a weekend and its substitute day.
    return sorted(day for day in holidays if day >= today and day.weekday() < SATURDAY)[:BANK_HOLIDAYS_A_YEAR]


def _named_days(year: int) -> dict[str, date]:
    """The days of an English year that have a name, by each that families use."""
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
        "may day, may day bank holiday, may bank holiday, early may bank holiday, first may bank holiday": nth_weekday(year, 5, MONDAY, 1),
        "spring bank holiday, whitsun bank holiday, late may bank holiday, second may bank holiday, end of may bank holiday": nth_weekday(year, 5, MONDAY, -1),
        "fathers day": nth_weekday(year, 6, SUNDAY, 3),
        "august bank holiday, summer bank holiday": nth_weekday(year, 8, MONDAY, -1),
        "halloween": date(year, 10, 31),
        "bonfire night": date(year, 11, 5),
        "christmas eve, xmas eve": date(year, 12, 24),
        "christmas day, xmas day": date(year, 12, 25),
        "boxing day": date(year, 12, 26),
        "new years eve": date(year, 12, 31),
    }  # fmt: skip
    return {name: day for names, day in days.items() for name in names.split(", ")}


def _is(name: str, each: SchoolBreak) -> bool:
    length = (each.last - each.first).days
    middle = each.first + timedelta(length // 2)
    if name == "half term":
        return length <= HALF_TERM and middle.month in (10, 11, 2, 5, 6)
    # The Christmas holidays may end in January, and a late Easter begins them in April.
    return middle.month in _MONTHS[name]


def nth_weekday(year: int, month: int, weekday: int, nth: int) -> date:
    """The first to fourth such day of the week (0 is Monday) in a month; with -1 the last."""
    days = [week[weekday] for week in Calendar().monthdayscalendar(year, month) if week[weekday]]
    return date(year, month, days[nth - 1 if nth > 0 else nth])


NAMED_DAYS = tuple(_named_days(2000))
