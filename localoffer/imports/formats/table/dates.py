"""Read the full dates in a table's cell."""

import re
from datetime import date

from localoffer.imports.values.sessions import Schedule
from signpost.tables.dates import parse_uk_date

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
