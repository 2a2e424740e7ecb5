"""Template filters that format dates, times, distances and numbers, and turn contact details into links."""

import re
from collections.abc import Callable
from datetime import date, datetime, time
from typing import Any, TypeVar

from django.template.defaultfilters import pluralize
from django.utils import timezone
from django.utils.safestring import SafeString, mark_safe

from localoffer.lib.formatting import format_price
from search.lib.formatting import miles
from signpost.dates import format_date, format_hours, format_time, format_weekday_day_month
from signpost.phones.recogniser import Kind, Number, find_numbers, to_dial_string

# Existing links and HTML tags are left unchanged.
_MARKUP = re.compile(r"(<a\b.*?</a>|<[^>]*>)", re.DOTALL | re.IGNORECASE)
_EMAIL = re.compile(r"([\w.+-]+@[\w-]+(?:\.[\w-]+)+)")
# Digits that touch these are part of a price, date, reference or URL.
_JOINED_BEFORE = re.compile(r"(?<=[\w£.,/+-])")
_JOINED_AFTER = re.compile(r"[\w£%/-]|[.,]\d")
_HELPLINE_PREFIX = "116"
_URGENT_CODES = ("999", "111", "101")
# 999 could also be a quantity, so those codes are linked only after one of these words.
_CALL_WORDS = ("call", "ring", "dial", "on")
Moment = TypeVar("Moment", date, datetime)


def _local(value: Moment) -> Moment:
    if isinstance(value, datetime) and timezone.is_aware(value):
        return timezone.localtime(value)
    return value


def long_date(value: date | datetime | None) -> str:
    """Format as `14 October 2026`. None gives an empty string."""
    return format_date(_local(value)) if value else ""


def day_date(value: date | datetime | None) -> str:
    """Format as `Saturday 28 November`, for dates near enough to need no year."""
    return format_weekday_day_month(_local(value)) if value else ""


def clock(value: time | datetime | None) -> str:
    """Format in local time as `10am`, `2:30pm`, `midday` or `midnight`."""
    if value is None:
        return ""
    return format_time(value)


def hours(starts: time | datetime | None, ends: time | datetime | None) -> str:
    """Format in local time as `4pm to 6pm`, `6pm to 8am the next morning` or `all day`."""
    return format_hours(_local_time(starts), _local_time(ends))


def _local_time(value: time | datetime | None) -> time | None:
    return _local(value).time() if isinstance(value, datetime) else value


def when(value: datetime | None) -> str:
    """Format as `Saturday 28 November, 10am`."""
    return f"{day_date(value)}, {clock(value)}" if value else ""


def ago(value: date | datetime | None, today: date) -> str:
    """Format relative to `today`: `today`, `yesterday`, `5 days ago`, `3 weeks ago`, `4 months ago`, `2 years ago`.

    A future day is formatted as a date.
    """
    if value is None:
        return ""
    day = _local(value)
    day = day.date() if isinstance(day, datetime) else day
    days = (today - day).days
    if days < 0:
        return f"on {long_date(day)}"
    if days < 2:
        return ("today", "yesterday")[days]
    for length, name in ((365, "year"), (30, "month"), (7, "week"), (1, "day")):
        # Below two of a unit, the next smaller unit is more informative: 10 days, 6 weeks.
        if days >= length * (2 if length > 1 else 1):
            count = days // length
            return f"{count} {name}{pluralize(count)} ago"
    return ""


def text_number(value: str | None) -> str:
    """Return the number to send an SMS to in text such as `Text SHOUT to 85258`, or an empty string."""
    for number in find_numbers(value or ""):
        if number.kind is Kind.TEXT_CODE or number.is_mobile:
            return number.dial_string
    return ""


def plural(count: int, one: str, many: str = "") -> str:
    """Format as `1 result` or `23 results`."""
    return f"{count:,} {one if count == 1 else many or one + 's'}"


FILTERS: dict[str, Callable[..., Any]] = {
    "long_date": long_date,
    "day_date": day_date,
    "clock": clock,
    "hours": hours,
    "when": when,
    "ago": ago,
    "miles": miles,
    "pounds": format_price,
    "dial_string": to_dial_string,
    "text_number": text_number,
    "plural": plural,
}


def linkify_contacts(html: str) -> SafeString:
    """Link each unlinked phone number and email address in `html`, which must already be safe."""
    parts = []
    previous_text = ""
    for part in _MARKUP.split(str(html)):
        if part.startswith("<"):
            parts.append(part)
        else:
            parts.append(_linkify_text(part, previous_text))
            previous_text = part if part.strip() else previous_text
    return mark_safe("".join(parts))  # noqa: S308 (the input is safe, and links contain only matched text)


def _linkify_text(text: str, previous_text: str) -> str:
    """Linkify one text node. `previous_text` is the last non-empty text node before it."""
    parts = []
    for part in _EMAIL.split(text):
        if _EMAIL.fullmatch(part):
            parts.append(f'<a class="govuk-link" href="mailto:{part}">{part}</a>')
        else:
            parts.append(_linkify_numbers(part, previous_text))
        previous_text = part
    return "".join(parts)


def _linkify_numbers(text: str, previous_text: str) -> str:
    parts = []
    position = 0
    for number in find_numbers(text):
        if _should_link(number, text, previous_text):
            parts.append(text[position : number.start])
            parts.append(f'<a class="govuk-link" href="tel:{number.dial_string}">{text[number.start : number.end]}</a>')
            position = number.end
    parts.append(text[position:])
    return "".join(parts)


def _should_link(number: Number, text: str, previous_text: str) -> bool:
    if _JOINED_BEFORE.match(text, number.start) or _JOINED_AFTER.match(text, number.end):
        return False
    if number.digits in _URGENT_CODES:
        before = (text[: number.start].strip() or previous_text).split()
        return bool(before) and before[-1].lower() in _CALL_WORDS
    if number.kind is Kind.SHORT_CODE:
        return number.digits.startswith(_HELPLINE_PREFIX)
    has_time_or_date = re.search(r"[./]", text[number.start : number.end])
    return number.kind is Kind.UK and number.is_valid and not has_time_or_date
