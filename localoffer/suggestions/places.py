"""Suggest whether a listing is a place to go, by adding up the evidence for and against."""

import re

from localoffer.models import Kind, Tier
from localoffer.models.services.choices import PLACE_KINDS, PLACE_TO_GO
from localoffer.schedules.opening_hours import DAYLIGHT, are_sessions
from localoffer.suggestions.kinds import THINGS_TO_DO
from localoffer.suggestions.types import Clues, Evidence
from localoffer.taxonomy.sorts import PLACE_ROLES, Role, is_place_category, read_description, read_name

_MIN_SCORE = 2
_NAME_SCORES = {Role.PLACE: 3, Role.ENDING: 2, Role.SESSION: -4, Role.NOT_A_PLACE: -6}
# A place's description often starts with its quiet sessions.
_DESCRIPTION_SCORES = {Role.PLACE: 2, Role.ENDING: 2, Role.SESSION: -1, Role.NOT_A_PLACE: -3}
_WEEKEND = re.compile("SA|SU")


def is_likely_place(evidence: Evidence, clues: Clues, kind: str) -> bool:
    """Return whether a family can visit the listing for a day out. `kind` is its stated or suggested type."""
    if PLACE_TO_GO.casefold() in map(str.casefold, evidence.all_categories) and not evidence.kind:
        return True
    if not evidence.has_public_venue or evidence.tier == Tier.SPECIALIST:
        return False
    if kind == Kind.EVENT or (evidence.kind and evidence.kind not in PLACE_KINDS):
        return False
    score = _score_name(evidence, clues) + _score_description(evidence, clues)
    score += _score_categories(evidence, clues) + _score_times(evidence)
    if kind not in PLACE_KINDS:
        score -= 2
    return score >= _MIN_SCORE


def _score_name(evidence: Evidence, clues: Clues) -> int:
    role = read_name(evidence.name).role
    if role in _NAME_SCORES:
        return _NAME_SCORES[role]
    is_held_somewhere = evidence.name.removeprefix(clues.title).lower().startswith((" at ", " @ "))
    return -2 if is_held_somewhere else 0


def _score_description(evidence: Evidence, clues: Clues) -> int:
    reading = read_description(evidence.description)
    score = 0
    if reading.role in _DESCRIPTION_SCORES:
        score = _DESCRIPTION_SCORES[reading.role]
    elif any(mention.role in PLACE_ROLES for mention in reading.mentions):
        score = 1
    if any(subject.kind and subject.kind != Kind.ACTIVITY for subject in clues.in_text):
        score -= 1
    return score


def _score_categories(evidence: Evidence, clues: Clues) -> int:
    if any(map(is_place_category, evidence.all_categories)):
        return 3
    if THINGS_TO_DO in clues.source_topics or evidence.kind == Kind.ACTIVITY:
        return 1
    return -2 if clues.source_topics else 0


def _score_times(evidence: Evidence) -> int:
    """An office is shut at the weekend, and a club meets for an hour or two."""
    if are_sessions(evidence.schedules):
        return -2
    for schedule in evidence.schedules:
        if _WEEKEND.search(schedule.get("byday") or "") or DAYLIGHT.search(schedule.get("description") or ""):
            return 1
    return 0
