"""Hand a session to Check times. Until an editor answers, families see the source's words and no dates."""

from collections.abc import Iterable

from localoffer.imports.types import Values
from localoffer.models.services.time_checks import NO_DATES, build_time_check

# The key under which a table's sure schedule brings the words that it was read from.
SOURCE_WORDS = "source words"


def unsure_session(words: str, guesses: Iterable[Values], reason: str) -> Values:
    """Return an Open Referral UK schedule, from `guesses` in that format. Only `words` is public."""
    return {"description": words, "time_check": {"words": words, "guesses": list(guesses), "reason": reason}}


def offer_session(words: str, guesses: Iterable[Values]) -> Values:
    """Like `unsure_session()`, for an extra session in unpublished `words`. Nothing about it is public."""
    reason = "An unpublished note mentions another session."
    return {"time_check": {"words": words, "guesses": list(guesses), "reason": reason, "is_extra": True}}


def mark_offer(schedule: Values) -> Values:
    return schedule | {"description": "", "time_check": schedule["time_check"] | {"is_extra": True}}


def is_offer(schedule: Values) -> bool:
    return "is_extra" in (schedule.get("time_check") or {})


def mark_unsure(schedule: Values, words: str, guesses: Iterable[Values], reason: str) -> Values:
    """Like `unsure_session()`, for a schedule and guesses that are already mapped to model fields."""
    description = schedule["description"]
    if words not in description:
        description = f"{words}\n{description}".strip()
    time_check = build_time_check(words, guesses, reason)
    if schedule["opens_at"] or schedule["freq"] or schedule["byday"]:
        schedule = schedule | NO_DATES
    return schedule | {"description": description, "time_check": time_check, "is_unsure": True}
