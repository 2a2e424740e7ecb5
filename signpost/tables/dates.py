"""Read a date as it is written in a UK spreadsheet."""

import re
from contextlib import suppress
from datetime import date, datetime

from django.utils.text import Truncator

# Applied after the separators have been replaced with spaces. A number that comes first is a day or a four-digit year.
FORMATS = ("%d %m %Y", "%d %m %y", "%Y %m %d", "%d %B %Y", "%d %b %Y", "%d %B %y", "%d %b %y", "%B %d %Y", "%b %d %Y")
WEEKDAY = re.compile(r"^(mon|tue|wed|thu|fri|sat|sun)[a-z]*")
# A time with a time zone is not removed, because the UK date may differ.
LOCAL_TIME = re.compile(r"[ t]\d{1,2}:\d\d(:\d\d(\.\d+)?)?( ?[ap]m)?$")
ORDINAL = re.compile(r"(?<=\d)(st|nd|rd|th)\b")


def parse_uk_date(text: str) -> date:
    """Read 01/02/2025 as 1 February. Raises ValueError, with a message for the user, instead of guessing."""
    cleaned = ORDINAL.sub("", LOCAL_TIME.sub("", WEEKDAY.sub("", text.strip().casefold())))
    cleaned = " ".join(re.split(r"[-/.,\s]+", re.sub(r"\bsept\b", "sep", cleaned))).strip()
    for date_format in FORMATS:
        with suppress(ValueError):
            return datetime.strptime(cleaned, date_format).date()  # noqa: DTZ007  only the date is used
    raise ValueError(f"“{Truncator(text).chars(60)}” is not a UK date. Give the day, month and year, like 31/03/2027.")
