"""Join tokens into larger parts, such as a range of days or a list of dates.

A rule is a regular expression over the names of kinds. The rules apply once each, in order.
"""

import re
from calendar import monthrange
from collections.abc import Callable, Sequence
from functools import lru_cache
from typing import Any

from localoffer.when.hours import list_times
from localoffer.when.tokens import tokenise
from localoffer.when.types import DAY_CODES, Clock, Kind, Part, Repeat, WrittenDate

_Parts = Sequence[Part]


def get_values(parts: _Parts, *kinds: Kind) -> list[Any]:
    return [part.value for part in parts if part.kind in kinds]


def _no_value(_parts: _Parts) -> None:
    return None


def _day_range(parts: _Parts) -> tuple[str, ...]:
    first = DAY_CODES.index(parts[0].value[0])
    length = (DAY_CODES.index(parts[-1].value[-1]) - first) % 7 + 1
    return (2 * DAY_CODES)[first : first + length]


def _day_list(parts: _Parts) -> tuple[str, ...]:
    named = get_values(parts, Kind.DAY, Kind.DAYS)
    return tuple(code for code in DAY_CODES if any(code in days for days in named))


def _monthly_days(parts: _Parts) -> tuple[str, ...]:
    return tuple(f"{week}{day}" for week in get_values(parts, Kind.ORDINAL) for day in _day_list(parts))


def _joined_monthly_days(parts: _Parts) -> tuple[str, ...]:
    return tuple(code for codes in get_values(parts, Kind.MONTHLY_DAYS) for code in codes)


def _season(parts: _Parts) -> Any:
    return parts[0].value if parts[0].value == parts[-1].value else "all_year"


def _months(parts: _Parts) -> tuple[int, ...]:
    return tuple(get_values(parts, Kind.MONTH))


def _date(parts: _Parts) -> tuple[WrittenDate]:
    (day,) = get_values(parts, Kind.NUMBER, Kind.ORDINAL)
    (month,) = _months(parts)
    return (WrittenDate(day, month, *get_values(parts, Kind.YEAR)),)


def _whole_months(parts: _Parts) -> tuple[WrittenDate, WrittenDate]:
    first, last = _months(parts)
    *first_year, last_year = get_values(parts, Kind.YEAR)
    _, last_day = monthrange(last_year, last)
    return WrittenDate(1, first, *first_year), WrittenDate(last_day, last, last_year)


def _later_days(parts: _Parts) -> tuple[WrittenDate, ...]:
    """Read the days that follow one month, as in “Jan 9, 16 and 23”."""
    (month,) = _months(parts)
    years = get_values(parts, Kind.YEAR)
    return tuple(WrittenDate(day, month, *years) for day in get_values(parts, Kind.NUMBER, Kind.ORDINAL))


def _dates(parts: _Parts) -> tuple[WrittenDate, ...]:
    """A number takes its month from the next date."""
    dates: list[WrittenDate] = []
    for part in reversed(parts):
        if part.kind == Kind.DATES:
            dates[:0] = part.value
        elif part.kind in (Kind.NUMBER, Kind.ORDINAL):
            dates.insert(0, dates[0]._replace(day=part.value, weekday=""))
        elif part.kind == Kind.DAY:
            dates[0] = dates[0]._replace(weekday=part.value[0])
    return tuple(dates)


def get_clocks(parts: _Parts) -> tuple[Clock, ...]:
    clocks = []
    for part in parts:
        if part.kind == Kind.CLOCK:
            clocks.append(part.value)
        elif part.kind == Kind.NUMBER:
            clocks.append(Clock(part.value))
        elif part.kind == Kind.YEAR:
            clocks.append(Clock(part.value // 100, part.value % 100))
    return tuple(clocks)


def _start_and_length(parts: _Parts) -> tuple[Clock, Clock]:
    start, _, count, unit = (part.value for part in parts)
    hours, minute = divmod(start.minute + count * unit, 60)
    end_hour = (start.hour + hours) % 12 or 12
    starts = list_times(start)
    if len(starts) != 1:
        return start, Clock(end_hour, minute)
    ends_before_noon = (starts[0].hour + hours) % 24 < 12
    return start, Clock(end_hour, minute, "am" if ends_before_noon else "pm")


def _repeat(parts: _Parts) -> Repeat:
    (unit,) = get_values(parts, Kind.UNIT) or ["week"]
    (interval,) = get_values(parts, Kind.NUMBER, Kind.ORDINAL) or [1]
    if unit == "fortnight":
        return Repeat("week", 2)
    return Repeat(unit, 2 if parts[0].kind == Kind.OTHER else interval)


def _left_out(parts: _Parts) -> tuple[Part, ...]:
    return tuple(part for part in parts if part.kind.is_about_time and part.kind not in (Kind.EXCEPT, Kind.CLOSED))


_DAY = "[DAY DAYS]"
_NTH = "[NUMBER ORDINAL]"
_TIME = "[CLOCK NUMBER YEAR]"
_TO = "[TO UNTIL]"
_AND = "[AND COMMA]{1,2}"
_FILL = "FILLER{0,3}"
_TIME_OFF = "[DAY DAYS MONTHLY_DAYS DATES PERIOD MONTH MONTH_RANGE SEASON HOLIDAY BANK_HOLIDAY]"
_MORE_TIME_OFF = f"[AND OR] {_FILL} {_TIME_OFF} | COMMA [AND OR]? [MONTH HOLIDAY BANK_HOLIDAY] (?! HOURS)"

_RULES: tuple[tuple[Kind, str, Callable[[_Parts], Any]], ...] = (
    # ages 8-12; 8-12 yrs; years 7-9
    (Kind.LABEL, "AGE NUMBER (TO NUMBER)? YEARS? (?! UNIT)", _no_value),
    (Kind.LABEL, "NUMBER (TO NUMBER)? YEARS | YEARS NUMBER TO NUMBER", _no_value),
    # Mon-Wed-Fri; Mon-Fri; Mon, Wed and Fri
    (Kind.DAYS, f"{_DAY} (TO {_DAY}){{2,}}", _day_list),
    (Kind.DAYS, f"{_DAY} {_TO} {_DAY}", _day_range),
    (Kind.DAYS, f"{_DAY} (({_AND})? {_DAY})+ | ^ {_DAY} (BREAK {_DAY})+ BREAK? $", _day_list),
    # Mon-Fri 10-3 February half term
    (Kind.HOURS, f"(?<= {_DAY}) NUMBER TO NUMBER (?= MONTH HOLIDAY) (?! .* TO {_TIME})", get_clocks),
    # January to March 2027; April to October; February half term
    (Kind.PERIOD, f"(?<! ORDINAL) MONTH YEAR? {_TO} MONTH YEAR (?! TO [CLOCK YEAR] (?! TO))", _whole_months),
    (Kind.MONTH_RANGE, f"MONTH {_TO} MONTH | BETWEEN MONTH AND MONTH", _months),
    (Kind.HOLIDAY, f"((?<! {_NTH}) MONTH)? HOLIDAY SEASON? | (?<! {_NTH}) MONTH BANK_HOLIDAY", _no_value),
    # term time and holidays
    (Kind.SEASON, f"SEASON AND {_FILL} SEASON (?! {_FILL} [DAY DAYS CLOCK NUMBER])", _season),
    # Feb 15-19 2027; Feb 15th-19th
    (Kind.PERIOD, f"(?<! {_NTH}) MONTH ({_NTH} TO {_NTH} COMMA? YEAR | ORDINAL TO ORDINAL (?! MONTH))", _later_days),
    # Jan 9, 16 and 23; 16 Feb 2027; Feb 16th
    (Kind.DATES, f"(?<! {_NTH}) MONTH {_NTH} ({_AND} {_NTH} (?! [TO UNTIL MONTH DAY]))+ (COMMA? YEAR)?", _later_days),
    (Kind.DATES, f"({_NTH} MONTH | MONTH {_NTH} (?! TO {_TIME})) (COMMA? YEAR)?", _date),
    # 1st and 3rd Saturday; every Saturday
    (Kind.MONTHLY_DAYS, f"ORDINAL (({_AND})? ORDINAL){{0,4}} {_DAY}", _monthly_days),
    (Kind.MONTHLY_DAYS, f"MONTHLY_DAYS ({_AND} MONTHLY_DAYS)+", _joined_monthly_days),
    (Kind.DAYS, f"EVERY {_DAY}", _day_list),
    # Tues 16 Feb; 15-19 Feb
    (Kind.DATES, "(?<! OTHER) DAY COMMA? DATES", _dates),
    (Kind.PERIOD, f"(DATES | DAY? (?<! TO) {_NTH}) {_TO} DATES | BETWEEN DATES AND DATES", _dates),
    # 4pm for 45 mins; 4-6pm; 4pm
    (Kind.HOURS, f"(?<! {_TO}) CLOCK [FILLER BRACKET COMMA] NUMBER MINUTES (?! NUMBER)", _start_and_length),
    (Kind.HOURS, f"{_TIME} [FILLER MINUTES]? {_TO} {_TIME} (?! UNIT) | BETWEEN {_TIME} AND {_TIME}", get_clocks),
    (Kind.HOURS, "(?<! UNTIL) (?<! UNTIL FILLER) CLOCK", get_clocks),
    # from 5 Jan; until 23 March; 16 and 18 Feb
    (Kind.PERIOD, "FROM FILLER? DATES | DATES ONWARDS", lambda parts: (*_dates(parts), None)),
    (Kind.PERIOD, "(UNTIL | ^ TO) FILLER? DATES", lambda parts: (None, *_dates(parts))),
    (Kind.DATES, f"((DATES | DAY? {_NTH}) {_AND}){{1,50}} DATES", _dates),
    (Kind.DATES, "(^ | (?<= ^ HOURS) | (?<= ^ HOURS COMMA)) DATES (BREAK? DATES)+", _dates),
    # six-weekly
    (Kind.REPEAT, "NUMBER TO REPEAT", lambda parts: Repeat(parts[-1].value.unit, parts[0].value)),
    # every 2 weeks; alternate; (first Saturday) of the month
    (Kind.REPEAT, f"EVERY {_NTH}? UNIT | OTHER UNIT?", _repeat),
    (Kind.REPEAT, "((?<= MONTHLY_DAYS) | (?<= MONTHLY_DAYS PART_OF_DAY)) FILLER? UNIT", _repeat),
    # not in August or at Christmas; Sunday closed
    (Kind.EXCEPTION, f"DAY TO? CLOSED (?= {_DAY} TO? [HOURS CLOSED])", _left_out),
    (Kind.EXCEPTION, f"[EXCEPT CLOSED] {_FILL} FROM? {_TIME_OFF} ({_MORE_TIME_OFF})*", _left_out),
    (Kind.EXCEPTION, f"{_TIME_OFF} TO? CLOSED (?! FILLER? [VAGUE WORD])", _left_out),
    (Kind.WORD, "OR", _no_value),
)

# Each kind stands for one letter that has no special meaning in a regular expression.
_LETTERS = {kind: chr(0x100 + kind) for kind in Kind}


def _compile(rule: str) -> re.Pattern[str]:
    return re.compile(re.sub("[A-Z_]+", lambda name: _LETTERS[Kind[name[0]]], rule).replace(" ", ""))


_COMPILED = [(kind, _compile(rule), build) for kind, rule, build in _RULES]


@lru_cache(maxsize=512)
def find_parts(text: str) -> tuple[Part, ...]:
    """Return the typed parts of a cell or of prose, in order."""
    parts = tokenise(text)
    letters = "".join(_LETTERS[part.kind] for part in parts)
    for kind, pattern, build in _COMPILED:
        for match in reversed(list(pattern.finditer(letters))):
            first, last = match.span()
            start = parts[first].start
            end = parts[last - 1].end
            parts[first:last] = [Part(kind, build(parts[first:last]), text[start:end], start, end)]
            letters = letters[:first] + _LETTERS[kind] + letters[last:]
    return tuple(parts)
