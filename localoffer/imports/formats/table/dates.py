"""Read the full dates in a table's row."""

import re
from collections.abc import Iterator
from datetime import date

from localoffer.imports.formats.table.cells import PLACEHOLDERS
from localoffer.imports.formats.table.columns import DATES
from localoffer.imports.formats.table.entry import Entry
from localoffer.imports.values.sessions import Schedule
from signpost.dates import format_date
from signpost.tables.dates import LOCAL_TIME, parse_uk_date

# After a month's name the year needs four digits, because “12 December 10-12” ends in times.
FULL_DATE = re.compile(
    r"\b(?:on )?(?P<date>\d{4}-\d\d-\d\d|\d\d?(?P<mark>[/.-])\d\d?(?P=mark)(?:20)?\d\d"
    r"|\d\d?(?:st|nd|rd|th)?[ -][a-z]{3,9},?[ -]20\d\d)\b"
)
# The wording around the dates, and the field that each date fills.
PERIODS = {
    re.compile(r"(?:from|starts|starting) DATE|DATE onwards"): ("valid_from",),
    re.compile(r"(?:until|ends) DATE"): ("valid_to",),
    re.compile(r"(?:from )?DATE ?(?:-|–|to|until) ?DATE"): ("valid_from", "valid_to"),
}
NO_DATE = PLACEHOLDERS | {"ongoing", "on-going", "no end date", "weekly", "every week", "all year", "all year round"}
# Exports often add this to a date that has no time.
MIDNIGHT = re.compile(r"[ T]0?0:00(?::00)?$")
DAY_AND_MONTH = re.compile(r"^(\d\d?)([/.-])(\d\d?)\b")


def find_dates(entry: Entry) -> Iterator[tuple[int, str]]:
    """Yield the row number and text of each full date in the date columns."""
    for code in DATES:
        for match in FULL_DATE.finditer(entry.fields.get(code, "")):
            yield entry.row, match["date"]


def put_days_first(entries: list[Entry]) -> list[Entry]:
    """Rewrite 2/15/2027 as 15/2/2027, in a table whose dates are month first."""
    for entry in entries:
        for code in entry.fields.keys() & DATES:
            entry.fields[code] = FULL_DATE.sub(_swap_day_and_month, entry.fields[code])
    return entries


def _swap_day_and_month(match: re.Match[str]) -> str:
    return DAY_AND_MONTH.sub(r"\3\2\1", match["date"])


def read_date_columns(entry: Entry) -> str:
    """Return the row's dates as they would be written in one cell, such as “From 11 January 2027”."""
    dates = read_date_cell(entry, "date")
    start = read_date_cell(entry, "start_date") or dates
    end = read_date_cell(entry, "end_date")
    if start == end:
        return start
    if start and end:
        return f"{start} to {end}"
    if end:
        return f"Until {end}"
    return dates or f"From {start}"


def read_date_cell(entry: Entry, code: str) -> str:
    """Return a lone date as “15 February 2027”, and other text as written."""
    text = MIDNIGHT.sub("", entry.fields.get(code, ""))
    if text.casefold() in NO_DATE:
        return ""
    if LOCAL_TIME.search(text.casefold()):
        return text  # Parsing it as a date would lose the time.
    try:
        return format_date(parse_uk_date(text))
    except ValueError:
        return text


def parse_single_date(text: str) -> date | None:
    """Return the date if the text says nothing else."""
    match = FULL_DATE.fullmatch(text.casefold())
    try:
        return parse_uk_date(match["date"]) if match else None
    except ValueError:
        return None


def parse_period(text: str) -> Schedule | None:
    """Parse “From 11/01/2027” or “15/02/2027 - 17/02/2027”."""
    text = " ".join(text.casefold().split())
    try:
        days = [parse_uk_date(match["date"]).isoformat() for match in FULL_DATE.finditer(text)]
    except ValueError:
        return None
    if days != sorted(days):
        return None
    wording = FULL_DATE.sub("DATE", text)
    for pattern, fields in PERIODS.items():
        if pattern.fullmatch(wording):
            return dict(zip(fields, days, strict=True))
    return None
