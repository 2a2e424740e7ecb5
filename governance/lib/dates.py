"""Working days, times that the clock changes make ambiguous, and how a time is shown in a message.

A working day is Monday to Friday, except England's bank holidays (Banking and Financial Dealings Act 1971; Good Friday
and Christmas Day by common law), including substitute and one-off days. An hour is skipped when the clocks go forward
and repeated when they go back (Summer Time Act 1972)."""

from abc import ABC, abstractmethod
from dataclasses import dataclass
from datetime import UTC, date, datetime, timedelta

from django.utils import timezone
from holidays.countries.united_kingdom import UnitedKingdom

from signpost.dates import format_date


def is_skipped(moment: datetime) -> bool:
    """Whether the clock on the wall never showed that time. Of an aware moment in the zone that the clock keeps."""
    return moment.astimezone(UTC).astimezone(moment.tzinfo).replace(tzinfo=None) != moment.replace(tzinfo=None)


def comes_twice(moment: datetime) -> bool:
    """Whether the clock showed that time twice in the night; the first is meant unless the moment says otherwise."""
    return not is_skipped(moment) and moment.replace(fold=0).utcoffset() != moment.replace(fold=1).utcoffset()


def caution(moment: datetime) -> str:
    """What whoever typed a time that comes twice should know; empty for any other."""
    if not comes_twice(moment):
        return ""
    return (
        f" The clocks go back in that night, and {moment:%H:%M} comes twice: the first is entered, before they go back."
    )


_DAY = timedelta(days=1)
_SATURDAY = 5
_BANK_HOLIDAYS = UnitedKingdom(subdiv="ENG")


class Days(ABC):
    """The days that count for a period, whichever they are."""

    @abstractmethod
    def includes(self, day: date) -> bool: ...

    def first_from(self, day: date) -> date:
        """`day` itself, or the next that counts."""
        while not self.includes(day):
            day += _DAY
        return day

    def after(self, day: date, count: int) -> date:
        """Day number `count` of those that count after `day`; `day` is none of them. Raises ValueError below 1."""
        return self._walk(day, count, _DAY)

    def before(self, day: date, count: int) -> date:
        """Day number `count`, backwards, of those before `day`. Raises ValueError below 1."""
        return self._walk(day, count, -_DAY)

    def between(self, first: date, last: date) -> int:
        """How many lie between two days, neither of which is one of them."""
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
    """The working days of one council: England's, without the days on which it is `closed` besides, such as
    those between Christmas and New Year, or a day of mourning proclaimed since."""

    closed: frozenset[date] = frozenset()

    def includes(self, day: date) -> bool:
        return day.weekday() < _SATURDAY and day not in self.closed and not is_bank_holiday(day)


class EveryDay(Days):
    """All days."""

    def includes(self, day: date) -> bool:
        return True


ENGLAND = WorkingDays()
EVERY_DAY = EveryDay()


def is_bank_holiday(day: date) -> bool:
    """Whether `day` is a bank holiday in England."""
    return day in _BANK_HOLIDAYS


def when(at: datetime) -> str:
    """A moment as people say it: the hour for today, else the day too."""
    local = timezone.localtime(at)
    clock = f"at {local:%H:%M}"
    return clock if local.date() == timezone.localdate() else f"on {format_date(local.date())} {clock}"
