"""Clear a row's placeholders, and restore the age ranges that a spreadsheet has turned into dates."""

import re
from contextlib import suppress
from datetime import date, datetime

from localoffer.imports.formats.table.columns import PLAIN_FIELDS, SESSION
from localoffer.imports.formats.table.entry import AGES, Entry

# "TBC" tells a family something, and so does "None" as a cost or a referral.
_PLACEHOLDER = re.compile(r"(?:n[/.]?a|not applicable|not known|unknown|null)\.?|[-–—?.]+", re.IGNORECASE)
# The other fields identify a row, keep it private, or have readers that know about placeholders.
_SHOWN_AS_WRITTEN = frozenset({*PLAIN_FIELDS, *SESSION, *AGES, "fees", "organisation", "terms", "languages"})
_DATE = re.compile(r"(\d+[-/]\d+[-/]\d{4}|\d{4}-\d+-\d+|\d+-[A-Z][a-z]{2}|[A-Z][a-z]{2}-\d\d)(?:[ T][\d:]+(?: AM)?)?")
_OLDEST_AGE = 25
_OLDEST_SCHOOL_AGE = 19


def repair_cells(entry: Entry) -> None:
    for code in _SHOWN_AS_WRITTEN.intersection(entry.fields):
        text = entry.fields[code]
        if _PLACEHOLDER.fullmatch(text) or (code in SESSION and text.casefold() == "none"):
            del entry.fields[code]
    if match := _DATE.fullmatch(entry.fields.get("ages", "")):
        _repair_ages(entry, match[1])


def _repair_ages(entry: Entry, text: str) -> None:
    limits = _find_typed_numbers(text)
    if limits and limits[0] < limits[1]:
        ages = f"{limits[0]} to {limits[1]}"
        entry.fields["ages"] = ages
        entry.warn("Ages", f"“{text}” was read as “{ages}”, because spreadsheets turn such ranges into dates")
    else:
        del entry.fields["ages"]
        entry.warn("Ages", f"“{text}” is a date, so it is not published. Write a range with “to”, not a hyphen")


def _find_typed_numbers(text: str) -> tuple[int, int] | None:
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
