"""Recover an age range that a spreadsheet has turned into a date."""

import re
from contextlib import suppress
from datetime import date, datetime

DATE = re.compile(r"(\d+[-/]\d+[-/]\d{4}|\d{4}-\d+-\d+|\d+-[A-Z][a-z]{2}|[A-Z][a-z]{2}-\d\d)(?:[ T][\d:]+(?: AM)?)?")
_OLDEST_AGE = 25
_OLDEST_SCHOOL_AGE = 19


def find_typed_numbers(text: str) -> tuple[int, int] | None:
    """A UK spreadsheet reads "5-11" as 5 November this year, and "11-16" as 1 November 2016."""
    if month := _parse_date(text, "%b-%y"):
        return month.month, month.year % 100
    if day := _parse_date(f"{text}-2000", "%d-%b-%Y"):
        return day.day, day.month
    day = _parse_date(text, "%Y-%m-%d") or _parse_date(text, "%d/%m/%Y")
    if day is None:
        return None
    year = day.year % 100
    if day.day > 1 or year > _OLDEST_AGE:
        return day.day, day.month
    if year <= _OLDEST_SCHOOL_AGE:
        return day.month, year
    # 1 May 2025 is either "5-25", or "1-5" typed in that year.
    return None


def _parse_date(text: str, pattern: str) -> date | None:
    with suppress(ValueError):
        return datetime.strptime(text, pattern).date()  # noqa: DTZ007 (only the date is used)
    return None
