"""What `send` says of a time or of getting in, in words: who reads the feed with the standard alone in hand knows no
`send`, and would send a family to a locked door. Our own import takes the words away again."""

from collections.abc import Iterable
from datetime import date

from localoffer.models import Answer, Season
from localoffer.schedules.descriptions import in_words

SEASONS = {Season.TERM_TIME: "In term time only.", Season.SCHOOL_HOLIDAYS: "In the school holidays only."}


def of_time(season: str, cancelled: Iterable[str]) -> str:
    """`In term time only. Not on 9 January 2027.`; nothing where it is on all year and always."""
    days = [f"{day:%-d %B %Y}" for day in map(date.fromisoformat, sorted(cancelled))]
    return " ".join(filter(None, (SEASONS.get(Season(season), ""), f"Not on {in_words(days)}." if days else "")))


def of_access(point: str, answer: str) -> str:
    """`Blue Badge parking: yes`, of the point of that name; nothing of what is none of our points."""
    return f"{point}: {Answer(answer).label.lower()}" if point else ""


def with_words(own: str, said: str) -> str:
    """The provider's own words, then ours."""
    return "\n".join(filter(None, (own, said)))


def without_words(text: str, said: str) -> str:
    """The provider's own words, of a text that `with_words` made."""
    return text.removesuffix(said).rstrip() if said else text
