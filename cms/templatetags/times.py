"""Time filters, which every admin and email template can use without loading them."""

from datetime import datetime, time

from django import template

from signpost.dates import format_date_time, format_time

register = template.Library()


@register.filter
def clock(value: time | datetime | str | None) -> str:
    """Format as `2:30pm`. A string is a time that was stored in JSON."""
    if not value:
        return ""
    if isinstance(value, str):
        value = time.fromisoformat(value)
    return format_time(value)


@register.filter
def date_time(value: datetime | None) -> str:
    """Format as `4 October 2026 at 2:30pm`."""
    return format_date_time(value) if value else ""
