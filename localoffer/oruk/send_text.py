"""Repeat `send` data about schedules and access as text in the standard's own fields.

Clients that ignore the extension could otherwise send a family to a locked door. Our importer strips the text again.
"""

from collections.abc import Iterable
from datetime import date

from localoffer.models import Answer, Season
from localoffer.schedules.descriptions import join_with_and

SEASONS = {Season.TERM_TIME: "In term time only.", Season.SCHOOL_HOLIDAYS: "In the school holidays only."}


def describe_schedule(season: str, cancelled: Iterable[str]) -> str:
    """Return text such as `In term time only. Not on 9 January 2027.`, or an empty string if there are no
    exceptions.
    """
    days = [f"{day:%-d %B %Y}" for day in map(date.fromisoformat, sorted(cancelled))]
    return " ".join(filter(None, (SEASONS.get(Season(season), ""), f"Not on {join_with_and(days)}." if days else "")))


def describe_access(point: str, answer: str) -> str:
    """Return text such as `Blue Badge parking: yes`, or an empty string if there is no access point."""
    return f"{point}: {Answer(answer).label.lower()}" if point else ""


def append_generated_text(own: str, generated: str) -> str:
    return "\n".join(filter(None, (own, generated)))


def strip_generated_text(text: str, generated: str) -> str:
    """Reverse `append_generated_text()`."""
    return text.removesuffix(generated).rstrip() if generated else text
