"""Read and write when an action is due: on a date, in a month, term or quarter, or ongoing.

Terms are the Department for Education's: September to December, January to March and April to August. Quarters are
those of the financial year, which starts in April.
"""

import calendar
import re
import unicodedata
from collections.abc import Callable
from datetime import date
from typing import NamedTuple

from django.db import models
from django.utils.text import Truncator

from signpost.dates import format_date
from signpost.tables.dates import parse_uk_date

EXAMPLES = "31 March 2028, March 2028, Spring term 2028, Q4 2027/28 or Ongoing"
# The first and last month of each.
TERMS = {"spring": (1, 3), "summer": (4, 8), "autumn": (9, 12)}
QUARTERS = {"q1": (4, 6), "q2": (7, 9), "q3": (10, 12), "q4": (1, 3)}
MONTHS = {
    name.lower(): (number, number)
    for number in range(1, 13)
    for name in (calendar.month_name[number], calendar.month_abbr[number])
} | {"sept": (9, 9)}
_PERIOD = re.compile(
    r"(?P<name>q[1-4]|[a-z]+)(?: term)?[-/ ,.'’]*(?P<year>(?:20)?\d\d)(?:[-/–](?:20)?(?P<next_year>\d\d))?"
)


class DuePeriod(models.TextChoices):
    DATE = "", "On a date"
    MONTH = "month", "In a month"
    TERM = "term", "In a term"
    QUARTER = "quarter", "In a quarter"
    ONGOING = "ongoing", "Ongoing"


class Due(NamedTuple):
    """The last day of the period, or of the plan if the plan ends during it."""

    due_on: date
    due_period: str = ""


def parse_due(text: str, plan_end: date, parse_date: Callable[[str], date] = parse_uk_date) -> Due:
    """Read text such as `EXAMPLES`. Raises ValueError, with a message for the user, instead of guessing."""
    text = " ".join(unicodedata.normalize("NFKC", text).split())
    text = re.sub(r"^(by )?(the )?(end (of )?)?", "", text, flags=re.IGNORECASE)
    if re.fullmatch(r"on[- ]?going\.?", text.lower()):
        return Due(plan_end, DuePeriod.ONGOING)
    match = _PERIOD.fullmatch(re.sub(r"^quarter ?", "q", text.lower()))
    for period, names in ((DuePeriod.MONTH, MONTHS), (DuePeriod.TERM, TERMS), (DuePeriod.QUARTER, QUARTERS)):
        if match and match["name"] in names and not (period == DuePeriod.MONTH and match["next_year"]):
            first, last = names[match["name"]]
            year = _calendar_year(match, period, first, text)
            end = date(year, last, calendar.monthrange(year, last)[1])
            return Due(plan_end if date(year, first, 1) <= plan_end < end else end, period)
    try:
        return Due(parse_date(text))
    except ValueError as error:
        raise ValueError(f"“{Truncator(text).chars(60)}” is not a date or period. Write it like {EXAMPLES}.") from error


def format_due(due_on: date, period: str) -> str:
    """Return text that `parse_due` reads back, such as "Q4 2027/28"."""
    match period:
        case DuePeriod.ONGOING:
            return "Ongoing"
        case DuePeriod.MONTH:
            return f"{due_on:%B %Y}"
        case DuePeriod.TERM:
            return f"{_name_of(due_on, TERMS).capitalize()} term {due_on.year}"
        case DuePeriod.QUARTER:
            year = due_on.year - (due_on.month < 4)
            return f"{_name_of(due_on, QUARTERS).upper()} {year}/{(year + 1) % 100:02}"
    return format_date(due_on)


def describe_due(due_on: date, period: str) -> str:
    """Return text for readers. A quarter is given with its months, because few families know the financial year."""
    text = format_due(due_on, period)
    if period != DuePeriod.QUARTER:
        return text
    first, last = (calendar.month_name[month] for month in QUARTERS[_name_of(due_on, QUARTERS)])
    return f"{text} ({first} to {last} {due_on.year})"


def _calendar_year(match: re.Match[str], period: str, month: int, text: str) -> int:
    year = 2000 + int(match["year"]) % 100
    if not match["next_year"]:
        if period == DuePeriod.QUARTER:
            raise ValueError(f"“{text}” could mean more than one quarter. Give the financial year, like Q4 2027/28.")
        return year
    if int(match["next_year"]) != (year + 1) % 100:
        raise ValueError(f"The years in “{text}” do not follow each other. Write them like 2027/28.")
    return year + (month < (4 if period == DuePeriod.QUARTER else 9))


def _name_of(day: date, periods: dict[str, tuple[int, int]]) -> str:
    return next(name for name, (first, last) in periods.items() if first <= day.month <= last)
