"""Relative dates in demo files, which keep the data current.

"@today+12" is 12 days after the load date. "@saturday+2" is two weeks after the first Saturday on or after it.
"@christmas" is Christmas Day of the same year.
"""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import date, datetime, timedelta

from django.utils import timezone

from search.documents import DAYS

_RELATIVE = re.compile(rf"(?<!\w)@(today|christmas|{'|'.join(DAYS)})([+-]\d+)?")


def resolve_text(text: str, today: date) -> str:
    """Replace every relative date in `text` with an ISO date."""
    return _RELATIVE.sub(lambda match: _day(match[1], int(match[2] or 0), today).isoformat(), text)


def _day(anchor: str, offset: int, today: date) -> date:
    if anchor == "today":
        return today + timedelta(days=offset)
    if anchor == "christmas":
        return date(today.year, 12, 25) + timedelta(days=offset)
    first = today + timedelta(days=(DAYS.index(anchor) - today.weekday()) % 7)
    return first + timedelta(weeks=offset)


def weekday(day: date) -> date:
    """Return `day`, or the Friday before it if it falls at a weekend."""
    return day - timedelta(days=max(0, day.weekday() - 4))


@contextmanager
def as_of(moment: datetime) -> Iterator[None]:
    """Patch `timezone.now()`, so that steps which need days between them can be loaded in one run.

    The patch is process-wide, so use it only in the demo command.
    """
    real = timezone.now
    timezone.now = lambda: moment
    try:
        yield
    finally:
        timezone.now = real
