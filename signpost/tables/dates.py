"""Read dates as they are written in spreadsheets."""

import re
import unicodedata
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from django.utils.text import Truncator

from signpost.inputs.exceptions import UnreadableInputError

# These apply after the separators have been replaced with spaces.
DAY_FIRST = ("%d %m %Y", "%d %m %y")
MONTH_FIRST = ("%m %d %Y", "%m %d %y")
UNAMBIGUOUS = (
    *("%Y %m %d", "%d %B %Y", "%d %b %Y", "%d %B %y", "%d %b %y"),
    *("%B %d %Y", "%b %d %Y", "%Y %B %d", "%Y %b %d"),
)
WEEKDAYS = ("mon", "tue", "wed", "thu", "fri", "sat", "sun")
WEEKDAY = re.compile(rf"^({'|'.join(WEEKDAYS)})[a-z]*")
LOCAL_TIME = re.compile(r"(t| at | )(\d{1,2}:\d\d(:\d\d(\.\d+)?)?( ?[ap]m)?|\d{1,2}(\.\d\d)? ?[ap]m)$")
FILLER = re.compile(r"(?<=\d)(st|nd|rd|th)\b|\b(the|of)\b")
COMPACT_ISO = re.compile(r"^((?:19|20)\d\d)([01]\d)([0-3]\d)$")
# A date that has lost its format shows as a count of days. Only those from 1982 to 2064 are taken for dates.
EXCEL_SERIAL = re.compile(r"([345]\d{4})(\.\d+)?")
EXCEL_EPOCH = date(1899, 12, 30)
UK_TIME = ZoneInfo("Europe/London")
WORKBOOK_DATE = re.compile(r"\d{4}-(0[1-9]|1[0-2])-(?!\1)(0[1-9]|1[0-2])\b")
MONTH_FIRST_WARNING = "Some dates only make sense with the month first, so all are read that way: 3/4 is 4 March."


@dataclass(frozen=True, slots=True)
class DateParser:
    """Parse one cell of a column. Raises ValueError, with a message for the user, instead of guessing."""

    month_first: bool = False

    def __call__(self, text: str) -> date:
        text = " ".join(unicodedata.normalize("NFKC", text).split())
        if serial := EXCEL_SERIAL.fullmatch(text):
            return EXCEL_EPOCH + timedelta(days=int(serial[1]))
        with suppress(ValueError, OverflowError):
            if ":" in text and (moment := datetime.fromisoformat(text)).tzinfo:
                return moment.astimezone(UK_TIME).date()
        day = _parse(text, (*(MONTH_FIRST if self.month_first else DAY_FIRST), *UNAMBIGUOUS))
        if day is None:
            raise ValueError(f"{_quote(text)} is not a UK date. Give the day, month and year, like 31 March 2027.")
        if (weekday := WEEKDAY.match(text.casefold())) and weekday[1] != WEEKDAYS[day.weekday()]:
            raise ValueError(f"{_quote(text)} has the wrong day of the week. That date is a {day:%A}.")
        return day


def date_parser(values: Iterable[str | tuple[int, str]], *, from_workbook: bool = False) -> DateParser:
    """Return the parser for a column, given all its cells as text or as (line, text).

    3/4/2024 is 3 April, unless another cell, such as 6/18/2024, can only be read with the month first.
    Raises UnreadableInputError if the column has dates in both orders. In a workbook, that includes date cells beside
    month-first text: Excel in the UK converts 3/4/2024 to 3 April, and leaves 6/18/2024 as text.
    """
    examples: dict[str, str] = {}
    seen = set()
    for value in values:
        line, text = (None, value) if isinstance(value, str) else value
        if text in seen:
            continue
        seen.add(text)
        day_first = _parse(text, DAY_FIRST)
        month_first = _parse(text, MONTH_FIRST)
        if bool(day_first) != bool(month_first) or (from_workbook and WORKBOOK_DATE.match(text)):
            examples.setdefault("month" if month_first else "day", _quote(text) + (f" on line {line}" if line else ""))
    if len(examples) > 1:
        raise UnreadableInputError(
            f"The dates are in two orders: {examples['month']} has the month first, but {examples['day']} does "
            "not. Write them all in the same order.",
            code="mixed_date_orders",
        )
    return DateParser(month_first="month" in examples)


def parse_uk_date(text: str) -> date:
    """Read a date on its own, so 01/02/2025 is 1 February. Use `date_parser` for a column. Raises ValueError."""
    return DateParser()(text)


def _parse(text: str, formats: Iterable[str]) -> date | None:
    cleaned = FILLER.sub("", LOCAL_TIME.sub("", WEEKDAY.sub("", " ".join(text.casefold().split()))))
    cleaned = " ".join(re.split(r"[-\u2010-\u2014/.,\s]+", re.sub(r"\bsept\b", "sep", cleaned))).strip()
    cleaned = COMPACT_ISO.sub(r"\1 \2 \3", cleaned)
    for date_format in formats:
        with suppress(ValueError):
            return datetime.strptime(cleaned, date_format).date()  # noqa: DTZ007  only the date is used
    return None


def _quote(text: str) -> str:
    return f"“{Truncator(text).chars(60)}”"
