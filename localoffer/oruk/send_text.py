"""Repeat `send` data about schedules and access as text in the standard's own fields.

Clients that ignore the extension could otherwise send a family to a locked door. Our importer strips the text again.
"""

from collections.abc import Iterable
from datetime import date

from django.utils.text import capfirst

from localoffer.models import Answer, Season
from localoffer.schedules.descriptions import join_with_and
from localoffer.schedules.yearly_limits import NO_LIMITS, YearlyLimits
from signpost.dates import format_date

SEASONS = {Season.TERM_TIME: "In term time only.", Season.SCHOOL_HOLIDAYS: "In the school holidays only."}


def describe_schedule(season: str, cancelled: Iterable[str], limits: YearlyLimits = NO_LIMITS) -> str:
    """Return text such as `In term time only. Not on 9 January 2027.`, or an empty string if there are no
    exceptions.
    """
    days = [format_date(day) for day in map(date.fromisoformat, sorted(cancelled))]
    sentences = [SEASONS.get(Season(season), "")]
    if yearly := limits.describe():
        sentences.append(f"{capfirst(yearly)}.")
    if days:
        sentences.append(f"Not on {join_with_and(days)}.")
    return " ".join(filter(None, sentences))


def describe_access(point: str, answer: str) -> str:
    """Return text such as `Blue Badge parking: yes`, or an empty string if there is no access point."""
    return f"{point}: {Answer(answer).label.lower()}" if point else ""


def append_generated_text(own: str, generated: str) -> str:
    return "\n".join(filter(None, (own, generated)))


def strip_generated_text(text: str, *wordings: str) -> str:
    """Reverse `append_generated_text()`, given each wording that the generated text might have."""
    generated = next((wording for wording in wordings if wording and text.endswith(wording)), "")
    return text.removesuffix(generated).rstrip() if generated else text
