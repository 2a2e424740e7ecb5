"""Work out the year of dates that leave it out."""

from calendar import monthrange
from collections.abc import Collection, Sequence
from datetime import date, timedelta

from localoffer.when.types import DAY_CODES, Doubt, WrittenDate
from search.lib.dates import today

# A date with no year is looked for in the twelve months that start this long ago.
_LOOK_BACK = timedelta(days=60)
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
    if days != sorted(days) or days[-1].year == date.max.year:
        return [], Doubt.BAD_DATE
    codes = [get_day_code(day) for day in days]
    if any(each.weekday not in ("", code) for each, code in zip(written, codes, strict=True)):
        return days, Doubt.DISAGREE
    is_confirmed = (
        any(each.year or each.weekday for each in written)
        or (weekdays and codes[0] == weekdays[0] and codes[-1] == weekdays[-1])
        or any(abs(other - days[0]) <= _NEARBY for other in other_dates)
    )
    return days, None if is_confirmed else Doubt.NO_YEAR


def find_next_months(first_month: int, last_month: int) -> tuple[date, date]:
    """Return the first and last days of the current or next run of these months."""
    last_year = today().year + (last_month < today().month)
    first_year = last_year - (first_month > last_month)
    _, last_day = monthrange(last_year, last_month)
    return date(first_year, first_month, 1), date(last_year, last_month, last_day)


def _add_years(written: Sequence[WrittenDate]) -> list[date]:
    """Count back from the last date, so that “7 Dec to 11 Jan” spans New Year."""
    first = written[0]
    last = written[-1]
    earliest = date(first.year, first.month, first.day) if first.year else today() - _LOOK_BACK
    year = earliest.year + ((last.month, last.day) < (earliest.month, earliest.day))
    days: list[date] = []
    for each in reversed(written):
        if days:
            year = days[0].year - (each.month > days[0].month)
        days.insert(0, date(each.year or year, each.month, each.day))
    return days
