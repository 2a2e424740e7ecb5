"""The current date and time, unless the `TODAY` setting fixes them for a test or a demo.

The ledger, governance, the expiry of links and safeguarding use real time, from `django.utils.timezone`.
"""

from datetime import date, datetime, time
from zoneinfo import ZoneInfo

from django.conf import settings

LONDON = ZoneInfo("Europe/London")


def today() -> date:
    """Return today's date in London, or settings.TODAY if it is set (tests and demos only)."""
    return settings.TODAY or datetime.now(LONDON).date()


def now() -> datetime:
    """Return the current time in London, or the start of settings.TODAY if it is set."""
    return datetime.combine(settings.TODAY, time(), LONDON) if settings.TODAY else datetime.now(LONDON)
