"""Working days, times that the clock changes make ambiguous, and how a time is shown in a message.

A working day is Monday to Friday, except England's bank holidays (Banking and Financial Dealings Act 1971; Good Friday
and Christmas Day by common law), including substitute and one-off days. An hour is skipped when the clocks go forward
and repeated when they go back (Summer Time Act 1972)."""

from abc import ABC, abstractmethod
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta

from django.utils import timezone

from signpost.dates import format_date, format_time, national_holidays


def is_skipped(moment: datetime) -> bool:
    """Return whether an aware local time falls in the hour skipped when the clocks go forward."""
    return moment.astimezone(UTC).astimezone(moment.tzinfo).replace(tzinfo=None) != moment.replace(tzinfo=None)


def is_ambiguous(moment: datetime) -> bool:
    """Return whether a local time occurs twice because the clocks go back. The first is meant unless `fold` is set."""
    return not is_skipped(moment) and moment.replace(fold=0).utcoffset() != moment.replace(fold=1).utcoffset()


def ambiguous_time_warning(moment: datetime) -> str:
    """Return a warning if the time is ambiguous, or ""."""
    if not is_ambiguous(moment):
        return ""
    return f" The clocks go back that night, so {format_time(moment)} occurs twice. The earlier time has been used."


_DAY = timedelta(days=1)
_SATURDAY = 5


class Days(ABC):
    """A calendar of the days that count towards a period."""

    @abstractmethod
    def includes(self, day: date) -> bool: ...

    def first_from(self, day: date) -> date:
        """Return `day` if it counts, or else the next day that does."""
        while not self.includes(day):
            day += _DAY
        return day

    def after(self, day: date, count: int) -> date:
        """Return the `count`th counted day after `day`. Raise ValueError if `count` is below 1."""
        return self._walk(day, count, _DAY)

    def before(self, day: date, count: int) -> date:
        """Return the `count`th counted day before `day`. Raise ValueError if `count` is below 1."""
        return self._walk(day, count, -_DAY)

    def between(self, first: date, last: date) -> int:
        """Return the number of counted days strictly between two dates."""
        return sum(self.includes(first + number * _DAY) for number in range(1, (last - first).days))

    def _walk(self, day: date, count: int, step: timedelta) -> date:
        if count < 1:
            raise ValueError("Days are counted from 1.")
        while count:
            day += step
            count -= self.includes(day)
        return day


@dataclass(frozen=True, slots=True)
class WorkingDays(Days):
    """England's working days, less the days a council is `closed`, such as after Christmas or for national mourning."""

    closed: frozenset[date] = frozenset()

    def includes(self, day: date) -> bool:
        return day.weekday() < _SATURDAY and day not in self.closed and not is_bank_holiday(day)


class EveryDay(Days):
    def includes(self, day: date) -> bool:
        return True


ENGLAND = WorkingDays()
EVERY_DAY = EveryDay()


def is_bank_holiday(day: date) -> bool:
    """Return whether `day` is a bank holiday in England."""
    return day in national_holidays(day.year)


def format_moment(at: datetime) -> str:
    """Format a time for a message, with the date unless it is today."""
    local = timezone.localtime(at)
    clock = f"at {format_time(local)}"
    return clock if local.date() == timezone.localdate() else f"on {format_date(local.date())} {clock}"
