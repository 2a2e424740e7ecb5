"""How far it is, and what is not wanted, as families are told."""

import re
from collections.abc import Sequence
from datetime import date, timedelta

from search.documents import DAYS
from signpost.dates import format_day_month

MOST_DATES_NAMED = 3
# What stands before and after the name of a facet's code that is not wanted. Any other name is quoted.
_REFUSED = {
    "day": ("Not on ", "s"), "time": ("Not in the ", ""), "season": ("Not in ", ""), "kind": ("No ", ""), "need": ("Not ", ""),
    "topic": ("Not ", ""), "delivery": ("Not ", ""), "language": ("Not ", ""),
}  # fmt: skip
# Facets whose codes are called by names, which keep their capitals.
_NAMES = frozenset({"day", "language"})
# "A form to fill", "Evening, from 5pm".
_MORE_THAN_ITS_NAME = {"kind": re.compile(r"^An? "), "time": re.compile(r",.*")}
# Neither "ADHD" nor "Down's syndrome".
_COMMON = re.compile(r"[A-Z][a-z]+(?![\w'\u2019])")
_A_DAYS_NAME = re.compile(r"\b(?:mon(?!th)|tue|wed|thu|fri|sat|sun)", re.IGNORECASE)
_A_DAY_OF_THE_MONTH = re.compile(r"\d(?! weeks)")


def not_wanted(facet: str, name: str) -> str:
    """What refuses the code of a facet, by the code's name: `Not on Sundays`, `Not in the morning`."""
    if facet not in _REFUSED:
        return f"Not “{name}”"
    before, after = _REFUSED[facet]
    short = _MORE_THAN_ITS_NAME[facet].sub("", name) if facet in _MORE_THAN_ITS_NAME else name
    is_common = facet not in _NAMES and _COMMON.match(short)
    return f"{before}{short[0].lower() + short[1:] if is_common else short}{after}"


def miles(value: float | None) -> str:
    """`0.8 miles`, `1 mile`, `12 miles`; very near is said as such."""
    if value is None:
        return ""
    if value < 0.1:
        return "less than 0.1 miles"
    number = f"{value:.0f}" if value >= 9.95 else f"{value:.1f}".removesuffix(".0")
    return f"{number} mile{'' if number == '1' else 's'}"


def dated(name: str, code: str, dates: Sequence[tuple[date, date]]) -> str:
    """The `name` of a day of the week or a season with the `dates` that are meant, so that a family sees how it was understood:
    "Saturday 9 January", "Saturdays (2 to 30 January)", "School holidays (26 March to 11 April)"."""
    if not dates:
        return name
    if code not in DAYS:
        return f"{name} ({_stretch(dates[0][0], dates[-1][1])})"
    days = (first + timedelta(step) for first, last in dates for step in range((last - first).days + 1))
    such = [day for day in days if DAYS[day.weekday()] == code]
    if len(such) > MOST_DATES_NAMED:
        return f"{name}s ({_stretch(such[0], such[-1])})"
    return f"{name} {' or '.join(map(format_day_month, such))}"


def several_days(typed: str, codes: Sequence[str], dates: Sequence[tuple[date, date]], *, refused: bool) -> str:
    """One name for several days of the week that were `typed`: "Monday, Wednesday or Friday", "Weekdays", "Next week (4 to 10
    January)", "15 to 19 February". A family's own words stay where they say more than the days."""
    if dates:
        whole = _stretch(dates[0][0], dates[-1][1])
        if _A_DAY_OF_THE_MONTH.search(typed) and len(dates) == 1:
            return whole
        return f"{several_days(typed, codes, (), refused=refused)} ({whole})"
    if not _A_DAYS_NAME.search(typed):
        return typed
    *others, last = (f"{code.capitalize()}{'s' * refused}" for code in codes)
    first = DAYS.index(codes[0])
    in_a_row = tuple(codes) == (2 * DAYS)[first : first + len(codes)] and not refused
    named = f"{others[0]} to {last}" if in_a_row else f"{', '.join(others)} or {last}"
    return f"Not on {named}" if refused else named


def _stretch(first: date, last: date) -> str:
    """`15 to 19 February`, `26 March to 11 April`; one day as such."""
    if first == last:
        return format_day_month(first)
    start = first.day if (first.year, first.month) == (last.year, last.month) else format_day_month(first)
    return f"{start} to {format_day_month(last)}"
