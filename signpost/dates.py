"""Format dates and times in GOV.UK style. Convert a datetime to local time before passing it in."""

from datetime import date, time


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


def format_time(value: time) -> str:
    """Return "10am", "2:30pm", "midday" or "midnight"."""
    if (value.hour, value.minute) in ((0, 0), (12, 0)):
        return "midday" if value.hour else "midnight"
    minutes = f":{value.minute:02}" if value.minute else ""
    return f"{value.hour % 12 or 12}{minutes}{'am' if value.hour < 12 else 'pm'}"
