"""Convert iCalendar recurrence rules to a schedule's weekly or monthly pattern.

A rule is converted only if the result has exactly the same dates. Any other is kept as text, and has no dates.
"""

import re
from datetime import date, time, timedelta
from itertools import islice
from types import SimpleNamespace
from typing import Annotated, Any, cast

from django.template.defaultfilters import pluralize
from pydantic import BeforeValidator

from localoffer.imports.formats.field_types import Count, Day, Digits, Interval, Text, line
from localoffer.imports.formats.record import Record
from localoffer.imports.formats.unsure import mark_unsure
from localoffer.imports.formats.warnings import ask
from localoffer.imports.types import Values
from localoffer.models import Frequency
from localoffer.models.services.time_checks import NO_DATES, build_time_check
from localoffer.schedules.descriptions import describe_pattern
from localoffer.schedules.occurrences import DAYS, Timetable, rule_days, weekdays
from localoffer.when.reader import parse_days
from signpost.dates import format_date, format_hours

WEEKLY = Frequency.WEEKLY.value
MONTHLY = Frequency.MONTHLY.value
UNITS = {"DAILY": "day", "WEEKLY": "week", "MONTHLY": "month", "YEARLY": "year"}
# Rule parts that a schedule has no field for, and how to describe them.
OTHER_PARTS = {
    "bymonth": "in month {} of the year",
    "byweekno": "in week {} of the year",
    "byyearday": "on day {} of the year",
    "bysetpos": "only number {} of those days",
}
BYDAY = re.compile(r"(?:[+-]?[1-5])?(?:MO|TU|WE|TH|FR|SA|SU)")
BYMONTHDAY = re.compile(r"[+-]?(?:0?[1-9]|[12]\d|3[01])")
# A series that is still running this long after its start is treated as having no end.
LONGEST_SERIES = timedelta(days=30 * 365)


def _join_list(value: Any) -> Any:
    """Publishers also send a rule's part as a list, and 0 for "none"."""
    if isinstance(value, list) and all(isinstance(item, str | int) for item in value):
        value = ",".join(map(str, value))
    return "" if str(value).strip() == "0" else value


_RulePart = Annotated[Digits, BeforeValidator(_join_list), line(100)]


class Rule(Record):
    freq: Text
    interval: Interval
    count: Count
    until: Day
    wkst: Text
    byday: _RulePart
    bymonthday: _RulePart
    bymonth: _RulePart
    byweekno: _RulePart
    byyearday: _RulePart
    bysetpos: _RulePart


def apply_rule(rule: Rule, schedule: Values) -> Values:
    """Return `schedule` with a recurrence rule. Warns if its dates cannot be calculated."""
    count = rule.count
    until = rule.until
    week_start = (rule.wkst or "MO").upper()[:2]
    others = {name: text for name, text in rule.pick(*OTHER_PARTS).items() if text}
    is_one_off = _is_one_off(schedule)
    stated = schedule | {
        "freq": rule.freq.upper(),
        "interval": rule.interval or 1,
        "byday": rule.byday,
        "bymonthday": rule.bymonthday,
        "valid_to": min(filter(None, (schedule["valid_to"], until)), default=None),
    }
    if is_one_off:
        return stated | {"freq": stated["freq"] if stated["freq"] in (WEEKLY, MONTHLY) else ""}
    converted = _convert_pattern(stated, others, week_start)
    if converted and (count or until):
        converted = _end_series(converted, count)
    if converted is None:
        ask(rule.at("freq"), "the repeat rule cannot be turned into dates, so it is shown as text")
        undated = as_text(stated, others=others, count=count)
        words = undated["description"].removeprefix(stated["description"]).strip()
        hours = {name: stated[name] for name in ("opens_at", "closes_at")}
        return mark_unsure(undated, words, [hours], "Its repeat rule cannot be turned into dates.")
    if converted["interval"] > 1 and converted["freq"] and not _first_day(converted):
        ask(rule.at("interval"), "there is no start date to count from, so no dates are shown")
        # The pattern is right as far as it goes, so it stays in the API.
        words = as_text(converted | {"description": ""})["description"]
        time_check = build_time_check(words, [], "It does not say which weeks.")
        return converted | {"time_check": time_check, "is_unsure": True}
    return converted


def days_between(schedule: Values, first: date, last: date) -> list[date]:
    """Return the dates of a mapped schedule from `first` to `last` inclusive, including cancelled ones."""
    first = max(first, schedule["valid_from"] or first)
    last = min(last, schedule["valid_to"] or last)
    return list(rule_days(as_timetable(schedule), first, last))


def as_text(schedule: Values, *, others: dict[str, str] | None = None, count: int | None = None) -> Values:
    """Return a schedule that has no dates, with its rule and times in the description."""
    first = _first_day(schedule)
    last = schedule["valid_to"]
    parts = (
        _describe_days(schedule),
        *(OTHER_PARTS[name].format(text) for name, text in (others or {}).items()),
        describe_hours(schedule["opens_at"], schedule["closes_at"]),
        describe_period(first, last),
        f"{count} session{pluralize(count)} in all" if count else "",
    )
    text = ", ".join(filter(None, parts))
    description = "\n".join(filter(None, (schedule["description"], text[:1].upper() + text[1:])))
    return schedule | NO_DATES | {"description": description}


def describe_hours(opens: time | None, closes: time | None) -> str:
    return format_hours(opens, closes) if opens else ""


def describe_period(first: date | None, last: date | None) -> str:
    if first and first == last:
        return f"on {format_date(first)}"
    return " ".join(f"{word} {format_date(day)}" for word, day in (("from", first), ("until", last)) if day)


def _convert_pattern(stated: Values, others: dict[str, str], week_start: str) -> Values | None:
    """Return the schedule with an equivalent weekly or monthly pattern, or None if there is none."""
    freq = stated["freq"]
    byday = stated["byday"]
    bymonthday = stated["bymonthday"]
    if not _all_match(BYDAY, byday.upper().replace(";", ",")):
        if (parsed := parse_days(byday)) is None:
            return None
        freq = freq or parsed[0]
        byday = parsed[1]
    if not _all_match(BYMONTHDAY, bymonthday):
        return None
    if freq == MONTHLY and list(others) == ["bysetpos"] and byday in DAYS and not bymonthday:
        byday = ",".join(f"{position.strip()}{byday}" for position in others["bysetpos"].split(","))
        if len(byday) > 100 or not _all_match(BYDAY, byday):
            return None
    elif others:
        return None
    is_by_month = bool(bymonthday) or any(map(str.isdigit, byday))
    freq, interval, byday = _convert_frequency(stated, freq or (MONTHLY if is_by_month else ""), byday)
    if freq not in ("", WEEKLY, MONTHLY) or (freq == WEEKLY and is_by_month) or (not freq and interval > 1):
        return None
    converted = stated | {"freq": freq, "interval": interval, "byday": byday}
    return None if _depends_on_week_start(converted, week_start) else converted


def _convert_frequency(stated: Values, freq: str, byday: str) -> tuple[str, int, str]:
    """Return (freq, interval, byday), with a daily or yearly rule in weeks or months if that is exact."""
    interval = stated["interval"]
    if freq == "DAILY" and interval == 1:
        return WEEKLY, 1, byday or ",".join(DAYS)
    if freq == "DAILY" and interval % 7 == 0 and not byday:
        return WEEKLY, interval // 7, ""
    if freq == "YEARLY" and _first_day(stated) and not (byday or stated["bymonthday"]):
        return MONTHLY, interval * 12, ""
    return freq, interval, byday


def _depends_on_week_start(schedule: Values, week_start: str) -> bool:
    """Return whether weeks that start on `week_start` group the days differently from our weeks, from Monday."""
    first = _first_day(schedule)
    if schedule["freq"] != WEEKLY or schedule["interval"] == 1 or week_start not in DAYS or first is None:
        return False
    return len({day < DAYS.index(week_start) for day in {first.weekday(), *weekdays(schedule["byday"])}}) > 1


def _end_series(schedule: Values, count: int | None) -> Values | None:
    """Return the schedule with `valid_to` no later than its last session, or None if that cannot be calculated."""
    first = _first_day(schedule)
    if not schedule["freq"] and first:
        if schedule["byday"]:
            schedule = schedule | {"freq": WEEKLY}
        elif count == 1 or (not count and first == schedule["valid_to"]):
            return schedule | {"valid_from": first, "valid_to": first}
        else:
            return None  # nothing says which days it runs on
    # The dates are counted from the first one, whatever the period of validity.
    rule = as_timetable(schedule | {"dtstart": first, "valid_from": None, "valid_to": None})
    if count:
        if first is None:
            return None
        longest_gap = schedule["interval"] * (7 if schedule["freq"] == WEEKLY else 366)
        span = min(count * longest_gap, LONGEST_SERIES.days, (date.max - first).days)
        days = list(islice(rule_days(rule, first, first + timedelta(days=span)), count))
        if not days:
            return None
        if len(days) == count or span < LONGEST_SERIES.days:
            schedule = schedule | {"valid_to": min(days[-1], schedule["valid_to"] or date.max)}
        if count == 1 and not schedule["valid_from"]:
            schedule = schedule | {"valid_from": days[0]}
    # A one-off is shown on its date whatever its pattern, so the rule must include that date.
    if _is_one_off(schedule) and not any(rule_days(rule, schedule["valid_to"], schedule["valid_to"])):
        return None
    return schedule


def _describe_days(schedule: Values) -> str:
    freq, interval, byday, bymonthday = (schedule[name] for name in ("freq", "interval", "byday", "bymonthday"))
    unit = UNITS.get(freq)
    if unit:
        how_often = f"every {unit}" if interval == 1 else f"every {interval} {unit}s"
    else:
        how_often = ", ".join(filter(None, (freq.lower(), "not every week" if interval > 1 else "")))
    if byday and _all_match(BYDAY, byday.upper()):
        pattern = schedule | {"freq": MONTHLY, "interval": 1, "valid_from": None}
        byday = describe_pattern(as_timetable(pattern)).removesuffix(" of the month")
        byday = byday if byday.split()[0].endswith(("day", "day,")) else f"the {byday[0].lower()}{byday[1:]}"
    on = ", ".join(filter(None, (byday, f"day {bymonthday} of the month" if bymonthday else "")))
    return " on ".join(filter(None, (how_often, on)))


def _all_match(pattern: re.Pattern[str], text: str) -> bool:
    return not text or all(pattern.fullmatch(part.strip()) for part in text.strip(" ,").split(","))


def _first_day(schedule: Values) -> date | None:
    return cast("date | None", schedule["dtstart"] or schedule["valid_from"])


def _is_one_off(schedule: Values) -> bool:
    return schedule["valid_from"] is not None and schedule["valid_from"] == schedule["valid_to"]


def as_timetable(schedule: Values) -> Timetable:
    return cast("Timetable", SimpleNamespace(**schedule))
