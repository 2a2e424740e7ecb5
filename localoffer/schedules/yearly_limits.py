"""The months in which a session runs, and whether it stops for bank holidays. Both hold every year."""

from calendar import month_name
from collections.abc import Sequence
from typing import Any, NamedTuple

MONTHS = range(1, 13)
MONTH_CHOICES = [(month, month_name[month]) for month in MONTHS]
# With only this many months off, it is shorter to name those.
_FEW = 2


class YearlyLimits(NamedTuple):
    """The `Schedule` fields of the same names. No months means every month."""

    months: Sequence[int] = ()
    skips_bank_holidays: bool = False

    def describe(self) -> str:
        """Return text such as “April to October, not on bank holidays”."""
        phrases = [_describe_months(self.months)]
        if self.skips_bank_holidays:
            phrases.append("not on bank holidays")
        return ", ".join(filter(None, phrases))


LIMIT_FIELDS = YearlyLimits._fields
NO_LIMITS = YearlyLimits()


def get_yearly_limits(schedule: Any) -> YearlyLimits:
    """Return a schedule's limits. A single date has none, and nor has a caller's own object without the fields."""
    if schedule.valid_from and schedule.valid_from == schedule.valid_to:
        return NO_LIMITS
    return YearlyLimits(getattr(schedule, "months", ()), getattr(schedule, "skips_bank_holidays", False))


def _describe_months(months: Sequence[int]) -> str:
    if not months:
        return ""
    off = [month_name[month] for month in MONTHS if month not in months]
    if not off:
        return ""
    if len(off) <= _FEW:
        return f"not in {' or '.join(off)}"
    firsts = [month for month in MONTHS if month in months and (month - 1 or 12) not in months]
    return " and ".join(_describe_run(first, months) for first in firsts)


def _describe_run(first: int, months: Sequence[int]) -> str:
    last = first
    while last % 12 + 1 in months:
        last = last % 12 + 1
    if last == first:
        return f"in {month_name[first]}"
    return f"{month_name[first]} to {month_name[last]}"
