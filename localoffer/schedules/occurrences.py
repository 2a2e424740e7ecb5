"""Expand schedules into sessions in local time, allowing for daylight saving."""

from bisect import bisect_right
from collections.abc import Collection, Container, Iterable, Iterator
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from functools import lru_cache
from itertools import islice
from typing import Any, Protocol

from dateutil import rrule

from localoffer.schedules.yearly_limits import YearlyLimits, get_yearly_limits
from signpost.dates import ends_next_day
from signpost.settable_clock import LONDON

HORIZON = 90
# Families book a summer scheme months ahead.
MAX_DAYS_TO_START = 366
# Long enough for the summer holidays.
LONGEST_EVENT = timedelta(weeks=8)
DAYS = ("MO", "TU", "WE", "TH", "FR", "SA", "SU")
# A safety limit that no schedule reaches within a reasonable horizon.
MAX_OCCURRENCES = 1000
# A longer gap between terms means that one has not been entered.
LONGEST_HOLIDAY = timedelta(weeks=10)
_SCHOOL_SEASONS = ("term_time", "school_holidays")
FIXED_HOLIDAYS = ((1, 1), (12, 25), (12, 26))


class Timetable(Protocol):
    """The attributes of `localoffer.models.Schedule` that this module reads."""

    valid_from: date | None
    valid_to: date | None
    dtstart: date | None
    freq: str
    interval: int
    byday: str
    bymonthday: str
    opens_at: time | None
    closes_at: time | None
    season: str
    except_dates: list[str]
    description: str


@dataclass(frozen=True, slots=True)
class Occurrence:
    """One session. `ends` is None if the end time is unknown."""

    starts: datetime
    ends: datetime | None = None
    is_cancelled: bool = False


@dataclass(frozen=True, slots=True)
class SchoolCalendar:
    """School terms, as (first day, last day), and bank holidays.

    A day outside the known terms is neither term time nor holiday, so it has no sessions of either season.
    """

    terms: tuple[tuple[date, date], ...] = ()
    bank_holidays: frozenset[date] = frozenset()
    is_confirmed: bool = True  # whether the council has confirmed the term dates

    def is_public_holiday(self, day: date) -> bool:
        """Return whether `day` is a bank holiday, or Christmas or New Year at a weekend, when many places close
        unannounced.
        """
        return day in self.bank_holidays or (day.month, day.day) in FIXED_HOLIDAYS

    def find_unknown_day(self, first: date, last: date) -> date | None:
        """Return the first day from `first` to `last` inclusive that the term dates do not cover."""
        started = bisect_right(self.terms, (first, date.max))
        if not started:
            return first
        known_until = self.terms[started - 1][1]
        for starts, ends in self.terms[started:]:
            if known_until >= last or starts - known_until > LONGEST_HOLIDAY:
                break
            known_until = max(known_until, ends)
        if known_until >= last:
            return None
        return max(first, known_until + timedelta(days=1))

    def is_term_time(self, day: date) -> bool | None:
        """Return whether schools are open, or None if unknown."""
        if self.find_unknown_day(day, day):
            return None
        if day in self.bank_holidays:
            return False
        first, last = self.terms[bisect_right(self.terms, (day, date.max)) - 1]
        return first <= day <= last

    def allows(self, season: str, day: date) -> bool:
        """Return whether a session with this `season` can run on `day`."""
        if season == "term_time":
            return self.is_term_time(day) is True
        if season == "school_holidays":
            return self.is_term_time(day) is False
        return True

    def is_certain(self, season: str, day: date) -> bool:
        """Return whether the result of `allows()` is independent of unknown or unconfirmed term dates."""
        depends_on_terms = season in _SCHOOL_SEASONS
        return not depends_on_terms or (self.is_confirmed and self.is_term_time(day) is not None)


def get_horizon(timetable: Iterable[Timetable], on: date) -> int:
    """Return how many days of a listing's sessions to show, so that a schedule that starts later is included."""
    horizon = HORIZON
    for schedule in timetable:
        horizon = max(horizon, _count_days_to_season(schedule, on))
        days_to_start = ((schedule.valid_from or schedule.dtstart or on) - on).days
        days_to_end = ((schedule.valid_to or date.max) - on).days
        if days_to_start <= MAX_DAYS_TO_START:
            horizon = max(horizon, min(days_to_start + HORIZON, days_to_end))
    return horizon


def _count_days_to_season(schedule: Timetable, on: date) -> int:
    """Return enough days to cover the next month in which a schedule runs."""
    months_away = [(month - on.month) % 12 for month in get_yearly_limits(schedule).months]
    return 31 * (min(months_away, default=0) + 1)


def occurrences(
    schedules: Iterable[Timetable], *, on: date, calendar: SchoolCalendar, days: int = HORIZON
) -> list[Occurrence]:
    """Return the sessions in the `days` days from `on`, sorted and without duplicate start times."""
    by_start: dict[datetime, Occurrence] = {}
    for schedule in schedules:
        for session in occurrences_of(schedule, on=on, calendar=calendar, days=days):
            by_start.setdefault(session.starts, session)
    return [by_start[start] for start in sorted(by_start)]


def occurrences_of(schedule: Timetable, *, on: date, calendar: SchoolCalendar, days: int = HORIZON) -> list[Occurrence]:
    """Return the sessions of one schedule, with one that began the night before `on`. They need a start time."""
    return list(iter_occurrences(schedule, on=on, calendar=calendar, days=days))


def planned_occurrences(
    schedule: Timetable, *, on: date, calendar: SchoolCalendar, days: int = HORIZON
) -> list[Occurrence]:
    """Return the sessions of one schedule, including cancelled ones."""
    cancelled = set(schedule.except_dates or ())
    return [
        _session(schedule, day, is_cancelled=day.isoformat() in cancelled)
        for day in _planned_days(schedule, on, calendar, days)
    ]


def iter_occurrences(schedule: Timetable, *, on: date, calendar: SchoolCalendar, days: int) -> Iterator[Occurrence]:
    """Like `occurrences_of()`, but work out each session only when it is asked for."""
    return (_session(schedule, day) for day in _days_on(schedule, on, calendar, days))


def _days_on(schedule: Timetable, on: date, calendar: SchoolCalendar, days: int) -> Iterator[date]:
    """Yield the session dates, excluding cancellations."""
    cancelled = set(schedule.except_dates or ())
    return (day for day in _planned_days(schedule, on, calendar, days) if day.isoformat() not in cancelled)


def _planned_days(schedule: Timetable, on: date, calendar: SchoolCalendar, days: int) -> Iterable[date]:
    """Return the session dates, including cancellations."""
    if schedule.opens_at is None:
        return []
    last = min(_later(on, days), schedule.valid_to or date.max)
    first = max(get_earliest_start(schedule, on), schedule.valid_from or date.min)
    planned_days = rule_days(schedule, first, last)
    # A single date is the provider's own, so it does not have to wait for the term dates.
    if _is_single_date(schedule) and calendar.is_term_time(first) is None:
        return planned_days
    limits = get_yearly_limits(schedule)
    in_season = (day for day in planned_days if calendar.allows(schedule.season, day))
    running = (day for day in in_season if _is_within(limits, day, calendar))
    return islice(running, MAX_OCCURRENCES)


def _is_within(limits: YearlyLimits, day: date, calendar: SchoolCalendar) -> bool:
    if limits.skips_bank_holidays and calendar.is_public_holiday(day):
        return False
    return not limits.months or day.month in limits.months


def get_earliest_start(schedule: Timetable, on: date) -> date:
    """Return the first date on which a session can start and still be running on `on`."""
    if ends_next_day(schedule.opens_at, schedule.closes_at) and on > date.min:
        return on - timedelta(days=1)
    return on


def find_first_omitted_day(timetable: Collection[Timetable], on: date, calendar: SchoolCalendar) -> date | None:
    """Return the day from which a listing's upcoming sessions are left out because the term dates are unknown."""
    horizon = _later(on, get_horizon(timetable, on))
    days = []
    for schedule in timetable:
        if schedule.season not in _SCHOOL_SEASONS or schedule.opens_at is None or _is_single_date(schedule):
            continue
        first = max(on, schedule.valid_from or on)
        last = min(horizon, schedule.valid_to or horizon)
        if first <= last and (day := calendar.find_unknown_day(first, last)):
            days.append(day)
    return min(days, default=None)


def _is_single_date(schedule: Timetable) -> bool:
    return schedule.valid_from is not None and schedule.valid_from == schedule.valid_to


def _later(day: date, days: int) -> date:
    return day + timedelta(days=min(days, (date.max - day).days))


def _session(schedule: Timetable, day: date, *, is_cancelled: bool = False) -> Occurrence:
    """Combine `day` with the schedule's wall-clock times, so that they are correct in summer time."""
    opens = schedule.opens_at
    closes = schedule.closes_at
    assert opens is not None
    starts = datetime.combine(day, opens, LONDON)
    if closes is None or day == date.max:
        return Occurrence(starts, None, is_cancelled)
    past_midnight = closes <= opens
    return Occurrence(starts, datetime.combine(day + timedelta(days=past_midnight), closes, LONDON), is_cancelled)


def rule_days(schedule: Timetable, first: date, last: date) -> Iterator[date]:
    """Yield the dates of the schedule's pattern from `first` to `last` inclusive, ignoring seasons and cancellations."""
    if first > last:
        return
    anchor = schedule.dtstart or schedule.valid_from
    interval = max(schedule.interval or 1, 1)
    if not schedule.freq or _is_single_date(schedule):
        yield from _single_days(schedule, first, last)
    elif interval > 1 and anchor is None:
        return  # without a start date we cannot tell which weeks or months, and must not guess
    elif schedule.freq == "WEEKLY":
        yield from _weekly(schedule, anchor, interval, first, last)
    else:
        yield from _monthly(schedule, anchor, interval, first, last)


def _single_days(schedule: Timetable, first: date, last: date) -> Iterator[date]:
    """Yield a one-off date, or each day in a date range that has no recurrence rule."""
    start = schedule.valid_from or schedule.dtstart
    end = schedule.valid_to or start
    wanted = weekdays(schedule.byday)
    if start is None or end is None:
        return
    only_on = wanted if wanted and start != end else range(len(DAYS))
    yield from _each_day(max(first, start), min(last, end), only_on)


def _weekly(schedule: Timetable, anchor: date | None, interval: int, first: date, last: date) -> Iterator[date]:
    wanted = weekdays(schedule.byday) or ({anchor.weekday()} if anchor else set())
    if not wanted:
        return
    monday = anchor - timedelta(days=anchor.weekday()) if anchor else first
    for day in _each_day(max(first, schedule.dtstart or first), last, wanted):
        if (day - monday).days // 7 % interval == 0:
            yield day


def _each_day(first: date, last: date, wanted: Container[int]) -> Iterator[date]:
    """Yield the days from `first` to `last` inclusive whose weekday is wanted."""
    days = map(date.fromordinal, range(first.toordinal(), last.toordinal() + 1))
    return (day for day in days if day.weekday() in wanted)


def _monthly(schedule: Timetable, anchor: date | None, interval: int, first: date, last: date) -> Iterator[date]:
    nths = _nth_weekdays(schedule.byday)
    numbers = _month_days(schedule.bymonthday)
    if not nths and not numbers and anchor:
        numbers = {anchor.day}
    first = max(first, schedule.dtstart or first)
    # One rule for each weekday: given "MO,2SA" in one rule, dateutil looks for days that are both.
    by_weekday = {
        day
        for nth, weekday in nths
        if abs(nth) <= 5
        for day in _monthly_days(first, last, byweekday=rrule.weekday(weekday, nth or None))
    }
    possible = [number for number in numbers if abs(number) <= 31]
    by_number = set(_monthly_days(first, last, bymonthday=possible)) if possible else set()
    # As in iCalendar, BYDAY and BYMONTHDAY together must both match: "Friday the 13th".
    for day in sorted(by_weekday & by_number if nths and numbers else by_weekday | by_number):
        months = (day.year - anchor.year) * 12 + day.month - anchor.month if anchor else 0
        if months % interval == 0:
            yield day


def _monthly_days(first: date, last: date, **parts: Any) -> Iterator[date]:
    """Yield the days of a monthly recurrence rule from `first` to `last` inclusive.

    dateutil compares only matching days with `until`, so a rule that never matches (30 February every 12 months) would
    run to the year 9999. Callers therefore pass rules that match often, and apply the interval themselves."""
    return (start.date() for start in rrule.rrule(rrule.MONTHLY, dtstart=first, until=last, **parts))


def last_day(timetable: Iterable[Timetable], today: date, *, is_event: bool = False) -> date | None:
    """Return the date on which the last schedule ended, or None if any continues or there are none.

    With only a start date, a service is ongoing but an event lasts that one day.
    """
    ends = []
    for schedule in timetable:
        end = schedule.valid_to or (_only_day(schedule) if is_event else None)
        if end is None or end >= get_earliest_start(schedule, today):
            return None
        ends.append(end)
    return max(ends, default=None)


def _only_day(schedule: Timetable) -> date | None:
    return None if schedule.freq or schedule.description else schedule.valid_from or schedule.dtstart


def weekdays(byday: str) -> set[int]:
    """Return the weekday numbers in `byday` (Monday is 0). "2SA" counts as Saturday."""
    return {weekday for _, weekday in _nth_weekdays(byday)}


@lru_cache(maxsize=1024)
def _nth_weekdays(byday: str) -> frozenset[tuple[int, int]]:
    """Parse entries such as "2SA" and "-1MO" as (ordinal, weekday), with 0 for every week. Invalid entries are
    skipped.
    """
    pairs = set()
    for part in (byday or "").upper().replace(";", ",").split(","):
        number = part.strip()[:-2].strip()
        name = part.strip()[-2:]
        if name in DAYS and (not number or number.lstrip("+-").isdecimal()) and len(number) < 4:
            pairs.add((int(number or 0), DAYS.index(name)))
    return frozenset(pairs)


def _month_days(bymonthday: str) -> set[int]:
    parts = (part.strip() for part in (bymonthday or "").split(","))
    return {int(part) for part in parts if len(part) < 4 and part.lstrip("+-").isdecimal() and int(part)}
