"""Work out the year of dates that leave it out."""

from collections.abc import Collection, Sequence
from datetime import date, timedelta

from localoffer.when.types import DAY_CODES, Doubt, Kind, Part, WrittenDate
from signpost.settable_clock import today

# A date with no year is looked for in the twelve months that start this long ago.
_LOOK_BACK = timedelta(days=60)
_YEARS = range(1800, 3000)
_NEARBY = timedelta(weeks=8)


def get_day_code(day: date) -> str:
    return DAY_CODES[day.weekday()]


def resolve_dates(
    written: Sequence[WrittenDate], weekdays: Sequence[str] = (), other_dates: Collection[date] = ()
) -> tuple[list[date], Doubt | None]:
    """Return the dates of a list or range, and any doubt about them.

    A source may be years old, so a missing year must be confirmed: by a weekday written with a date, by the dates
    fitting the session's `weekdays`, or by one of the source's `other_dates` being close.
    """
    try:
        days = _add_years(written)
    except ValueError:
        return [], Doubt.BAD_DATE
    if days != sorted(days) or any(day.year not in _YEARS for day in days):
        return [], Doubt.BAD_DATE
    codes = [get_day_code(day) for day in days]
    if any(day.weekday not in ("", code) for day, code in zip(written, codes, strict=True)):
        return days, Doubt.DISAGREE
    is_confirmed = (
        any(day.year or day.weekday for day in written)
        or (weekdays and codes[0] == weekdays[0] and codes[-1] == weekdays[-1])
        or any(abs(other - days[0]) <= _NEARBY for other in other_dates)
    )
    return days, None if is_confirmed else Doubt.NO_YEAR


def add_next_year(written: WrittenDate) -> WrittenDate:
    """Return the date with the year in which it next comes, counting today."""
    now = today()
    has_passed = (written.month, written.day) < (now.month, now.day)
    return written._replace(year=now.year + has_passed)


def list_months(first: int, last: int) -> list[int]:
    """Return a range of months, which may span New Year, in calendar order."""
    length = (last - first) % 12
    return [month for month in range(1, 13) if (month - first) % 12 <= length]


def list_months_off(left_out: Sequence[Part]) -> set[int]:
    """Return the months among the parts of an exception."""
    months = {part.value for part in left_out if part.kind == Kind.MONTH}
    ranges = [list_months(*part.value) for part in left_out if part.kind == Kind.MONTH_RANGE]
    return months.union(*ranges)


def _add_years(written: Sequence[WrittenDate]) -> list[date]:
    """Count back from the last date, so that “7 Dec to 11 Jan” spans New Year."""
    first = written[0]
    last = written[-1]
    earliest = date(first.year, first.month, first.day) if first.year else today() - _LOOK_BACK
    year = earliest.year + ((last.month, last.day) < (earliest.month, earliest.day))
    days: list[date] = []
    for day in reversed(written):
        if days:
            year = days[0].year - (day.month > days[0].month)
        days.insert(0, date(day.year or year, day.month, day.day))
    return days
