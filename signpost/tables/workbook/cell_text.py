"""Convert a cell's value to text that says no more and no less than its number format shows."""

import re
from datetime import date, datetime, time, timedelta
from typing import Any

# Colours, locales and quoted text. "[h]" is a number of hours.
FORMAT_LITERAL = re.compile(r'\[(?!h+]).*?]|".*?"|\\.|;.*')
# This format follows the computer's settings, so in the UK it shows no AM or PM even if it has them.
SYSTEM_TIME = ("[$-f400]", "[$-x-systime]")
FIXED_DECIMALS = re.compile(r"0\.(0+)")
# In `0.0,,"m"`, each comma divides the number by 1,000, and the letter is only text.
SCALE = re.compile(r'[0#](?P<commas>,*)[\\" ]*(?P<suffix>k|thousand|m|million|bn|billion)(?![a-z])', re.IGNORECASE)
POWERS_OF_1000 = {"k": 1, "thousand": 1, "m": 2, "million": 2, "bn": 3, "billion": 3}
# A cell shown as "Mar-28" is stored as 1 March, but nobody chose that day.
PARTIAL_DATES = {"my": "%B %Y", "y": "%Y", "m": "%B"}


def format_cell(cell: Any) -> str:
    """Return a date as "2025-03-13", and a number shown as a percentage as "61.8%" instead of 0.618."""
    value = cell.value
    if value is None:
        return ""
    if isinstance(value, timedelta) and value.days == 0:
        value = (datetime.combine(date.min, time.min) + value).time()
    if isinstance(value, time) and value.microsecond:
        value = _round_to_second(datetime.combine(date.min, value)).time()
    if isinstance(value, datetime) and value.microsecond:
        value = _round_to_second(value)
    if isinstance(value, date | time):
        return _format_moment(value, cell.number_format.lower())
    if isinstance(value, int | float) and not isinstance(value, bool):
        return _format_number(value, cell.number_format)
    # openpyxl leaves Excel's escape for a carriage return in the text.
    return str(value).replace("_x000D_", "")


def _round_to_second(value: datetime) -> datetime:
    """A Strict workbook can store 10:00 as 09:59:59.999."""
    return (value + timedelta(milliseconds=500)).replace(microsecond=0)


def _format_moment(value: date | time, number_format: str) -> str:
    codes = "h:mm" if number_format.startswith(SYSTEM_TIME) else FORMAT_LITERAL.sub("", number_format)
    parts = "".join(part for part in "dmyh" if part in codes)
    if isinstance(value, time):
        return _format_time(value, codes)
    if isinstance(value, datetime) and parts in ("h", "mh"):
        return _format_time(value.time(), codes)
    if parts in PARTIAL_DATES:
        return value.strftime(PARTIAL_DATES[parts])
    return f"{value:%A}" if codes in ("ddd", "dddd") else str(value).removesuffix(" 00:00:00")


def _format_time(value: time, codes: str) -> str:
    """Return "2:30", "02:30" or "2:30am". The first may mean the afternoon, which is for the importer to judge."""
    minutes = f"{value:%M:%S}" if value.second and "s" in codes else f"{value:%M}"
    if "am/pm" in codes or "a/p" in codes:
        return f"{value.hour % 12 or 12}:{minutes}{'am' if value.hour < 12 else 'pm'}"
    return f"{value:%H}:{minutes}" if "hh" in codes or not value.hour else f"{value.hour}:{minutes}"


def _format_number(value: float, number_format: str) -> str:
    if scale := SCALE.search(number_format):
        power = len(scale["commas"])
        is_stored_in_full = power == POWERS_OF_1000[scale["suffix"].lower()]
        if not is_stored_in_full:
            return f"{value / 1000**power:.15g}{scale['suffix']}"
    # Minute 4.10 is stored as 4.1, and only its format shows the zero.
    if (decimals := FIXED_DECIMALS.fullmatch(number_format)) and value % 1:
        shown = f"{value:.{len(decimals[1])}f}"
        if float(shown) == value:
            return shown
    # Excel works to 15 significant digits.
    return f"{value * 100:.15g}%" if "%" in FORMAT_LITERAL.sub("", number_format) else f"{value:.15g}"
