"""Format dates in GOV.UK style. Convert a datetime to local time before passing it in."""

from datetime import date


def format_date(value: date | None) -> str:
    """Return "4 October 2026", or an empty string for None."""
    return f"{format_day_month(value)} {value.year:04}" if value else ""


def format_weekday_date(value: date) -> str:
    """Return "Sunday 4 October 2026"."""
    return f"{value:%A} {format_date(value)}"


def format_day_month(value: date) -> str:
    """Return "4 October"."""
    return f"{value.day} {value:%B}"


def format_weekday_day_month(value: date) -> str:
    """Return "Sunday 4 October"."""
    return f"{value:%A} {format_day_month(value)}"
