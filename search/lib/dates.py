"""The current date and time for search and freshness (never for the ledger), and the academic year, 1 September to 31
August."""

import re
from dataclasses import dataclass
from datetime import date, datetime, time
from zoneinfo import ZoneInfo

from django.conf import settings

from search.exceptions import SearchError

FIRST_MONTH = 9
_SLUG = re.compile(r"(20\d\d)-(\d\d)")


@dataclass(frozen=True, slots=True, order=True)
class AcademicYear:
    """An academic year, identified by the calendar year in which it begins."""

    begins: int

    @classmethod
    def of(cls, day: date) -> "AcademicYear":
        """Return the academic year that contains `day`."""
        return cls(day.year if day.month >= FIRST_MONTH else day.year - 1)

    @classmethod
    def from_slug(cls, slug: str) -> "AcademicYear":
        """Parse a slug such as “2025-26”. Raises SearchError for any other format, or non-consecutive years."""
        if not (match := _SLUG.fullmatch(slug)) or cls(int(match[1])).slug != slug:
            raise SearchError(f"“{slug}” is not an academic year. Use the format 2025-26.", code="invalid_year")
        return cls(int(match[1]))

    @property
    def first(self) -> date:
        return date(self.begins, FIRST_MONTH, 1)

    @property
    def last(self) -> date:
        return date(self.begins + 1, 8, 31)

    @property
    def before(self) -> "AcademicYear":
        return AcademicYear(self.begins - 1)

    @property
    def slug(self) -> str:
        return f"{self.begins}-{(self.begins + 1) % 100:02}"

    def __str__(self) -> str:
        return f"{self.begins}/{(self.begins + 1) % 100:02}"


LONDON = ZoneInfo("Europe/London")


def today() -> date:
    """Return today's date in London, or settings.TODAY if it is set (tests and demos only)."""
    return settings.TODAY or datetime.now(LONDON).date()


def now() -> datetime:
    """Return the current time in London, or the start of settings.TODAY if it is set."""
    return datetime.combine(settings.TODAY, time(), LONDON) if settings.TODAY else datetime.now(LONDON)
