"""Read the Retry-After header (RFC 9110, section 10.2.3)."""

import math
from datetime import UTC, datetime
from email.utils import parsedate_to_datetime


def parse_retry_after(value: str, *, now: datetime) -> int | None:
    """Return the seconds to wait for a Retry-After header (seconds or a date), or None if it is not valid."""
    try:
        try:
            seconds = float(value)
        except ValueError:
            date = parsedate_to_datetime(value)
            seconds = (date.replace(tzinfo=date.tzinfo or UTC) - now).total_seconds()
        return max(math.ceil(seconds), 0)
    except (ValueError, OverflowError):
        return None
