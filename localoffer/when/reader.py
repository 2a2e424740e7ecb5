"""Read days and times as people write them in spreadsheets, feeds and forms."""

from calendar import FRIDAY, MONDAY, TUESDAY
from collections.abc import Collection, Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, time, timedelta
from typing import Any

from django.utils.text import capfirst

from localoffer.when.dates import add_next_year, get_day_code, list_months, list_months_off, resolve_dates
from localoffer.when.grammar import find_parts, get_clocks, get_values
from localoffer.when.groups import Group, get_weekdays, group_cells, select
from localoffer.when.hours import list_times, resolve_hours
from localoffer.when.tokens import tokenise
from localoffer.when.types import (
    DAY_CODES,
    DAY_KINDS,
    OTHER_SEASON,
    Doubt,
    Kind,
    Part,
    Reading,
    Repeat,
    Session,
    WrittenDate,
)
from signpost.tables.dates import parse_uk_date

_SHORT_RUN = timedelta(weeks=8)
_ONCE = Repeat("once")
_DAILY = Repeat("day")
_WEEKEND = {"SA", "SU"}
# The first and last days of a run of working weeks, which may start after a bank holiday.
_WORKING_WEEKS = ((MONDAY, FRIDAY), (TUESDAY, FRIDAY))
_WEEKS_OF_MONTH = {-1, 1, 2, 3, 4, 5}
MAX_LENGTH = 1_000
_DOUBT_IF_UNUSED = {
    Kind.EXCEPTION: Doubt.DAYS_OFF,
    Kind.HOLIDAY: Doubt.PART_OF_YEAR,
    Kind.MONTH: Doubt.PART_OF_YEAR,
    Kind.MONTH_RANGE: Doubt.PART_OF_YEAR,
}


def read_when(*cells: str, other_dates: Collection[date] = (), likely_hours: range | None = None) -> Reading:
    """Read one text, such as “Mon 10-12; Sat 2-4pm”, or several cells about the same sessions.

    The source's `other_dates` can confirm a missing year, and `likely_hours` a missing am or pm.
    """
    if sum(map(len, cells)) > MAX_LENGTH:
        return Reading([], (Doubt.UNREAD,))
    sessions = []
    unread: list[Part] = []
    doubts: list[Doubt] = []
    for group in group_cells([cell for cell in cells if cell] or [""], doubts):
        builder = SessionBuilder(group, doubts, other_dates, likely_hours)
        built = builder.build()
        notes = select(builder.parts, Kind.LABEL, Kind.WORD, Kind.EXCEPTION, Kind.HOLIDAY, Kind.MONTH_RANGE)
        description = "\n".join(capfirst(part.text) for part in notes)
        sessions += [session | {"description": description} if notes else session for session in built]
        unread += filter(_needs_reading, builder.parts)
    doubts += [_DOUBT_IF_UNUSED.get(part.kind, Doubt.UNREAD) for part in unread]
    if len(sessions) > 1 and not all(session.keys() & {"byday", "dtstart"} for session in sessions):
        doubts.append(Doubt.NO_DAYS)
    return Reading(sessions, tuple(dict.fromkeys(doubts)))


def _needs_reading(part: Part) -> bool:
    return part.kind.is_about_time or part.kind in (Kind.WORD, Kind.UNTIL)


def parse_days(text: str) -> tuple[str, str] | None:
    """Return Open Referral UK's (freq, byday), such as ("WEEKLY", "MO,TU"), if the text gives days and nothing else."""
    reading = read_when(text)
    if reading.is_sure and [session.keys() for session in reading.sessions] == [{"freq", "byday"}]:
        return reading.sessions[0]["freq"], reading.sessions[0]["byday"]
    return None


def read_date(text: str, *, is_upcoming: bool = False) -> tuple[date | None, Doubt | None]:
    """Read a field that holds one date, such as “2 Jan 2027” or “Saturday 30 January”. Return it, or else a doubt.

    “8 Jan” is in doubt, unless the date `is_upcoming`.
    """
    with suppress(ValueError):
        return parse_uk_date(text), None
    parts = find_parts(text[:MAX_LENGTH].removesuffix("."))
    if len(parts) != 1 or parts[0].kind != Kind.DATES or len(parts[0].value) != 1:
        return None, Doubt.UNREAD
    (written,) = parts[0].value
    if is_upcoming and not written.year and not written.weekday:
        written = add_next_year(written)
    days, doubt = resolve_dates([written])
    if doubt:
        return None, doubt
    return days[0], None


def parse_time(text: str) -> time | None:
    """Parse a field that holds one time, such as “16:00”, “4pm” or “noon”. Return None for “4” or “4.30”."""
    tokens = tokenise(text.strip().removesuffix("."))
    if len(tokens) != 1 or not select(tokens, Kind.CLOCK, Kind.YEAR):
        return None
    (clock,) = get_clocks(tokens)
    times = list_times(clock)
    if len(times) > 1:
        may_be_afternoon = clock.hour < 7 and not clock.is_padded
        return None if may_be_afternoon else time(clock.hour, clock.minute)
    return next(iter(times), None)


@dataclass
class SessionBuilder:
    """Each step takes its parts from `parts`, which leaves the unused ones, and adds to `doubts`."""

    parts: Group
    doubts: list[Doubt]
    other_dates: Collection[date]
    likely_hours: range | None

    def build(self) -> list[Session]:
        self.weekdays = sorted(get_weekdays(self.parts), key=DAY_CODES.index)
        self.repeat: Repeat | None = self._agree(self._take(Kind.REPEAT))
        self.first, self.last = self._read_period()
        hours = self._read_hours()
        if dates := self._read_dates():
            self._take(*DAY_KINDS, Kind.HOLIDAY)
            self.parts = [part for part in self.parts if part.text.lower() not in ("date", "dates")]
            if self._take(Kind.SEASON) and self.weekdays and len(dates) == 1:
                self.doubts.append(Doubt.NO_END)
            return [dict.fromkeys(("dtstart", "valid_from", "valid_to"), str(day)) | hours for day in dates]
        self._guess_period()
        if self.first and self.last and self.last < self.first:
            self.doubts.append(Doubt.BAD_DATE)
        session = self._read_pattern() | hours | self._read_limits()
        if "byday" not in session and Doubt.WHICH_WEEKS not in self.doubts and (session != hours or self.repeat):
            self.doubts.append(Doubt.NO_DAYS)
        return [session] if session else []

    def _take(self, *kinds: Kind) -> list[Any]:
        values = get_values(self.parts, *kinds)
        if values:
            self.parts = [part for part in self.parts if part.kind not in kinds]
        return values

    def _agree(self, values: Sequence[Any]) -> Any:
        """Return the first value, if there is one. Any others should be the same."""
        if any(value != values[0] for value in values):
            self.doubts.append(Doubt.DISAGREE)
        return values[0] if values else None

    def _resolve(self, written: Sequence[WrittenDate]) -> list[date]:
        days, doubt = resolve_dates(written, self.weekdays, self.other_dates)
        if doubt:
            self.doubts.append(doubt)
        return days

    def _read_hours(self) -> Session:
        part_of_day = self._agree(self._take(Kind.PART_OF_DAY))
        readings = []
        for clocks in self._take(Kind.HOURS):
            hours, is_sure = resolve_hours(clocks, part_of_day)
            if self.likely_hours and not part_of_day:
                likely, is_possible = resolve_hours(clocks, self.likely_hours)
                if is_possible and likely[0].hour in self.likely_hours:
                    is_sure = likely == hours
                    hours = likely
            if not is_sure:
                self.doubts.append(Doubt.AM_OR_PM if hours else Doubt.UNREAD)
            readings.append(hours)
        if part_of_day and not readings:
            self.doubts.append(Doubt.NO_HOURS)
        times = (at.isoformat("minutes") for at in self._agree(readings) or ())
        return dict(zip(("opens_at", "closes_at"), times, strict=False))

    def _read_period(self) -> tuple[date | None, date | None]:
        periods = self._take(Kind.PERIOD)
        first = self._agree([start for start, _ in periods if start])
        last = self._agree([end for _, end in periods if end])
        days = self._resolve([day for day in (first, last) if day]) if periods else []
        if not days:
            return None, None
        if first and last and first.weekday and last.weekday and 0 < (days[-1] - days[0]).days < 7:
            self.repeat = self.repeat or _DAILY  # “Mon 15 to Fri 19 Feb”
        return first and days[0], last and days[-1]

    def _read_dates(self) -> list[date]:
        """Return the session's only dates. Beside “Mondays” or “weekly”, a single date is the start instead."""
        dates: list[date] = self._agree([self._resolve(written) for written in self._take(Kind.DATES)]) or []
        repeats = self.repeat != _ONCE and (self.repeat or select(self.parts, Kind.DAYS, Kind.MONTHLY_DAYS))
        is_one_day = self.first == self.last or (self.repeat == _ONCE and not self.last)
        if self.first and is_one_day and not dates:
            dates = [self.first]
        elif len(dates) == 1 and (dates[0] == self.first != self.last or ((repeats or self.last) and not self.first)):
            self.first = dates.pop()
            if len(self.weekdays) > 1 and not self.last:
                self.doubts.append(Doubt.NO_END)
        elif dates and (self.first or self.last) and not self._is_short_run(dates):
            # A date beside a longer period may be the only session, or just the next one.
            self.doubts.append(Doubt.NO_END)
            if self.last and self.weekdays:
                return []
        if self.weekdays and any(get_day_code(day) not in self.weekdays for day in dates):
            self.doubts.append(Doubt.DISAGREE)
        return dates

    def _is_short_run(self, including: Sequence[date] = ()) -> bool:
        if not (self.first and self.last):
            return False
        return self.last - self.first <= _SHORT_RUN and all(self.first <= day <= self.last for day in including)

    def _guess_period(self) -> None:
        """Give dates to “for 6 weeks”. Its words stay unused, so they are only a guess."""
        counts = get_values(self.parts, Kind.NUMBER)
        if self.first and not self.last and counts and "week" in get_values(self.parts, Kind.UNIT):
            self.last = self.first + timedelta(weeks=counts[0], days=-1)
            if self.repeat != _DAILY:
                self.weekdays = self.weekdays or [get_day_code(self.first)]

    def _read_pattern(self) -> Session:
        self._agree([get_weekdays([part]) for part in select(self.parts, *DAY_KINDS)])
        self._take(Kind.DAY, Kind.DAYS)
        closed = get_weekdays(self._take_exceptions(Kind.DAY, Kind.DAYS))
        days = [day for day in self.weekdays or self._infer_days() if day not in closed]
        if not days:
            if closed:
                self.doubts.append(Doubt.NO_DAYS)
            return {}
        monthly_days = self._read_monthly_days(days)
        pattern: Session = {"freq": "MONTHLY" if monthly_days else "WEEKLY", "byday": ",".join(monthly_days or days)}
        if self.repeat is None or (self.repeat == _DAILY and len(days) > 1):
            return pattern
        if self.repeat.unit != ("month" if monthly_days else "week"):
            self.doubts.append(Doubt.WHICH_WEEKS)
            if self.repeat.unit == "month":
                return {}  # Any week that we guessed could be published with one click.
        elif self.repeat.interval > 1:
            pattern["interval"] = self.repeat.interval
            if self.first and get_day_code(self.first) in days:
                pattern["dtstart"] = str(self.first)
            else:
                self.doubts.append(Doubt.WHICH_WEEKS)
        return pattern

    def _infer_days(self) -> Sequence[str]:
        """Return the likeliest days of a session that names none."""
        if not self.first:
            return DAY_CODES if self.repeat == _DAILY else ()
        length = ((self.last or self.first) - self.first).days
        if length % 7 == 0 and self.repeat != _DAILY:
            if not self.repeat:
                self.doubts.append(Doubt.NO_DAYS)
            return [get_day_code(self.first)]
        ends = {get_day_code(self.first), get_day_code(self.last or self.first)}
        is_daily = self.repeat == _DAILY
        if 0 < length < 7:
            days = (2 * DAY_CODES)[self.first.weekday() :][: length + 1]
            spans_weekend = set(days) - ends >= _WEEKEND
            if (spans_weekend or self.repeat) and not is_daily:
                self.doubts.append(Doubt.NO_DAYS)
            return days
        # A holiday club that is “daily” from a Monday to a later Friday may not run at weekends.
        if is_daily and self.last and (self.first.weekday(), self.last.weekday()) not in _WORKING_WEEKS:
            return DAY_CODES
        self.doubts.append(Doubt.NO_DAYS)
        return DAY_CODES[:5]

    def _read_monthly_days(self, days: Sequence[str]) -> Sequence[str]:
        is_monthly = self.repeat is not None and self.repeat.unit == "month"
        if stated := self._agree(self._take(Kind.MONTHLY_DAYS)):
            # “Every second Tuesday” can mean fortnightly, and “1st Sat and Mondays” every Monday.
            may_be_interval = self._take(Kind.EVERY) and len(stated) == 1 and stated[0][0] in "234"
            if (may_be_interval and not is_monthly) or len(days) > 1:
                self.doubts.append(Doubt.WHICH_WEEKS)
            if {int(code[:-2]) for code in stated} <= _WEEKS_OF_MONTH:
                return list(stated)
            self.doubts.append(Doubt.UNREAD)
        weeks = get_values(self.parts, Kind.ORDINAL)
        if weeks and set(weeks) <= _WEEKS_OF_MONTH:
            if len(weeks) == 1 and not is_monthly:
                self.doubts.append(Doubt.WHICH_WEEKS)
            return [f"{week}{day}" for week in self._take(Kind.ORDINAL) for day in days]
        if not is_monthly:
            return ()
        self.doubts.append(Doubt.WHICH_WEEKS)
        if not self.first:
            return ()
        week = (self.first.day + 6) // 7
        return [f"{week}{day}" for day in days]

    def _take_exceptions(self, *kinds: Kind) -> list[Part]:
        """Return the things of these kinds that are left out. An exception that has any others stays unused."""
        taken = []
        for exception in select(self.parts, Kind.EXCEPTION):
            taken += select(exception.value, *kinds)
            self.parts.remove(exception)
            if rest := tuple(part for part in exception.value if part.kind not in kinds):
                self.parts.append(exception._replace(value=rest))
        return taken

    def _read_limits(self) -> Session:
        cancelled = [str(day) for part in self._take_exceptions(Kind.DATES) for day in self._resolve(part.value)]
        extension: Session = {"season": self._read_season(), "except": cancelled, "months": self._read_months()}
        extension["skips_bank_holidays"] = bool(self._take_exceptions(Kind.BANK_HOLIDAY))
        extension = _drop_blanks(extension)
        return _drop_blanks({"valid_from": str(self.first or ""), "valid_to": str(self.last or ""), "send": extension})

    def _read_months(self) -> list[int]:
        """Return the months in which the session runs, or none if it runs in them all."""
        first, last = self._agree(self._take(Kind.MONTH_RANGE)) or (1, 12)
        off = list_months_off(self._take_exceptions(Kind.MONTH, Kind.MONTH_RANGE))
        months = [month for month in list_months(first, last) if month not in off]
        if not months:
            self.doubts.append(Doubt.DISAGREE)
        return months if len(months) < 12 else []

    def _read_season(self) -> str | None:
        opposites = [OTHER_SEASON.get(part.value) for part in self._take_exceptions(Kind.SEASON)]
        season: str | None = self._agree(opposites + self._take(Kind.SEASON))
        if season == "term_time":
            self._take_exceptions(Kind.HOLIDAY, Kind.BANK_HOLIDAY)
        elif self._is_short_run():
            self._take(Kind.HOLIDAY)
        elif select(self.parts, Kind.HOLIDAY):
            return "school_holidays"
        return season


def _drop_blanks(values: Session) -> Session:
    return {name: value for name, value in values.items() if value}
