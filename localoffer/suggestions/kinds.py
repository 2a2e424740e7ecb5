"""Suggest a listing's type, and whether it is a place to go.

The name counts for more than the categories, and those for more than the description.
"""

import re
from collections.abc import Mapping
from typing import Any

from localoffer.models import Kind, Tier
from localoffer.models.services.choices import PLACE_KINDS, PLACE_TO_GO
from localoffer.schedules.opening_hours import (
    DAYLIGHT,
    MAX_CLASS_HOURS,
    MAX_SESSION_DAYS,
    are_sessions,
    get_day_codes,
    has_office_hours,
    has_short_times,
)
from localoffer.suggestions.types import Clues, Evidence
from localoffer.taxonomy.sorts import PLACE_ROLES, Role, is_place_category, read_description, read_name
from localoffer.taxonomy.subjects import find_subjects

_MIN_SCORE = 2
_NAME_SCORES = {Role.PLACE: 3, Role.ENDING: 2, Role.SESSION: -4, Role.NOT_A_PLACE: -6}
# A place's description often starts with its quiet sessions.
_DESCRIPTION_SCORES = {Role.PLACE: 2, Role.ENDING: 2, Role.SESSION: -1, Role.NOT_A_PLACE: -3}
_WEEKEND = re.compile("SA|SU")
THINGS_TO_DO = "things-to-do"
SCHOOLS = "schools-and-colleges"
EARLY_YEARS = "early-years-and-childcare"
FAMILIES = "parents-carers-and-siblings"
# Sessions about these are usually clinics, courses or support groups.
_SUPPORT_TOPICS = (FAMILIES, "diagnosis-and-after", "health-and-therapies", "mental-health-and-behaviour")
# A listing whose text is this much closer to another topic is not something to do.
OTHER_TOPIC_LEAD = 0.15

SCHOOL_NAME = re.compile(r"(?<!\bto)(?<!\bin)(?<!\bfor) (?:school|college|academy|primary)$", re.IGNORECASE)
SCHOOL_TEXT = re.compile(
    r"\b(?:pupils|mainstream|curriculum|college|further education|(?:special|primary|secondary) (?:school|academy))\b",
    re.IGNORECASE,
)
CHILDCARE_TEXT = re.compile(
    r"\b(?:ofsted|childminder|childminding|day nursery|my home|(?:around|school) care)\b", re.IGNORECASE
)
MEETING_TEXT = re.compile(r"\b(?:group|coffee|cuppa|meet|together)", re.IGNORECASE)
BUILDING_NAME = re.compile(r"\b(?:church|chapel|mosque|synagogue|temple|gurdwara|hall|library)$", re.IGNORECASE)
EVENT_CATEGORY = re.compile(r"(?:(?:family|community|special|seasonal|local|one.off) )?events?", re.IGNORECASE)
LINE_NAME = re.compile(r"(?<!\bon)line$", re.IGNORECASE)
PHONE_TEXT = re.compile(r"\b(?:call|ring|phone|telephone|text|listen)", re.IGNORECASE)
_SERVICE_WORD = r"advi[cs]|appointment|assess|clinic|therap|enquir|office|services?\b|help with|one.to.one"
_CALL_NOT_TO_BOOK = r"(?:call|ring|phone|telephone|text)\b(?![^.]*\b(?:book|join|details|first))"
_SERVICE_TEXT = re.compile(rf"\b(?:{_SERVICE_WORD}|{_CALL_NOT_TO_BOOK})", re.IGNORECASE)


def suggest_kind(evidence: Evidence, clues: Clues) -> str:
    """Return the likely type, which is a service unless something shows otherwise."""
    named_kind = _kind_from_name(clues)
    # A support group is often named after what its members do together, such as a walk.
    if named_kind in ("", Kind.ACTIVITY) and _is_filed_as_support_group(evidence, clues):
        return Kind.SUPPORT_GROUP.value
    kind = named_kind or _kind_from_context(evidence, clues)
    if kind == Kind.ACTIVITY and has_office_hours(evidence.schedules):
        return Kind.SERVICE.value
    is_one_off = bool(evidence.schedules) and all(map(_is_one_off, evidence.schedules))
    if is_one_off and kind in ("", Kind.ACTIVITY):
        return Kind.EVENT.value
    # An event with weekly times would be in What's on every week.
    if not kind and is_filed_as_event(evidence) and not any(schedule.get("byday") for schedule in evidence.schedules):
        return Kind.EVENT.value
    return str(kind or Kind.SERVICE)


def is_filed_as_event(evidence: Evidence) -> bool:
    return any(map(EVENT_CATEGORY.fullmatch, evidence.categories))


def _is_filed_as_support_group(evidence: Evidence, clues: Clues) -> bool:
    if THINGS_TO_DO in clues.source_topics:
        return False
    subjects = find_subjects("\n".join([*evidence.categories, *evidence.all_categories]), "category")
    return any(subject.kind == Kind.SUPPORT_GROUP for subject in subjects)


def _kind_from_name(clues: Clues) -> str:
    kinds = [subject.kind for subject in clues.in_name if subject.kind]
    if Kind.SETTING in kinds:
        # "Oak Primary School Chess Club" is a club, but "Oak Primary School and Nursery" is a school.
        others = [kind for kind in kinds if kind not in (Kind.SETTING, Kind.CHILDCARE)]
        return next(iter(others), Kind.SETTING)
    if Kind.CHILDCARE in kinds and len(set(kinds)) > 1:
        # "Pre-school gymnastics" and "Nursery advice" are not childcare.
        return kinds[-1]
    if set(kinds) == {Kind.SERVICE, Kind.ACTIVITY}:
        # The last noun says what it is: "Youth Service Friday Club", but "Football Association office".
        last = find_subjects(clues.title.split()[-1], "name")
        is_club = any(subject.kind == Kind.ACTIVITY for subject in last)
        return Kind.ACTIVITY if is_club else Kind.SERVICE
    if kinds:
        return kinds[0]
    if _is_school(clues):
        return Kind.SETTING
    if BUILDING_NAME.search(clues.title) and THINGS_TO_DO not in clues.source_topics:
        return Kind.SERVICE
    if LINE_NAME.search(clues.title) and PHONE_TEXT.search(clues.opening):
        return Kind.HELPLINE
    return ""


def _is_school(clues: Clues) -> bool:
    if not SCHOOL_NAME.search(clues.title):
        return False
    if SCHOOLS in clues.source_topics:
        return True
    return THINGS_TO_DO not in clues.source_topics and bool(SCHOOL_TEXT.search(clues.opening))


def _kind_from_context(evidence: Evidence, clues: Clues) -> str:
    kinds = {subject.kind for subject in (*clues.in_categories, *clues.in_text) if subject.kind}
    has_sessions = are_sessions(evidence.schedules)
    is_filed_as_leisure = THINGS_TO_DO in clues.source_topics

    if kinds == {Kind.HELPLINE} and not is_filed_as_leisure:
        return Kind.HELPLINE
    if Kind.CHILDCARE in kinds and CHILDCARE_TEXT.search(clues.opening):
        return Kind.CHILDCARE
    if Kind.SUPPORT_GROUP in kinds and has_sessions and not is_filed_as_leisure:
        return Kind.SUPPORT_GROUP
    in_text = {subject.kind for subject in clues.in_text}
    if in_text & {Kind.SERVICE, Kind.HELPLINE, Kind.CHILDCARE}:
        # A youth club may mention its counsellor.
        is_club = has_sessions and Kind.ACTIVITY in in_text and _is_close_to_leisure(clues)
        return Kind.ACTIVITY if is_club else Kind.SERVICE
    if EARLY_YEARS in clues.source_topics:
        return _kind_for_early_years(evidence, clues)
    if has_sessions and (is_filed_as_leisure or Kind.ACTIVITY in kinds):
        return Kind.ACTIVITY
    if has_sessions and FAMILIES in clues.source_topics and MEETING_TEXT.search(f"{clues.title} {clues.opening}"):
        return Kind.SUPPORT_GROUP
    # Sessions make it a club unless something says otherwise, because a service is left out of What's on.
    if has_sessions:
        return "" if _reads_like_a_service(clues) else Kind.ACTIVITY
    if Kind.SERVICE in kinds or not _is_close_to_leisure(clues):
        return ""
    return Kind.ACTIVITY if _is_activity(evidence, clues) else ""


def _kind_for_early_years(evidence: Evidence, clues: Clues) -> str:
    """Tell a toddler group from childcare, which has the same crafts and songs."""
    if CHILDCARE_TEXT.search(clues.opening):
        return Kind.CHILDCARE
    if has_short_times(evidence.schedules, max_hours=MAX_CLASS_HOURS):
        return Kind.ACTIVITY
    return ""


def _is_activity(evidence: Evidence, clues: Clues) -> bool:
    """Return whether the times or words bear out a listing that only resembles something to do."""
    days = get_day_codes(evidence.schedules)
    if len(days) > MAX_SESSION_DAYS:
        return False
    if days and THINGS_TO_DO in clues.source_topics:
        return True
    return any(subject.kind == Kind.ACTIVITY for subject in clues.in_text)


def _reads_like_a_service(clues: Clues) -> bool:
    if _SERVICE_TEXT.search(f"{clues.title}. {clues.opening}"):
        return True
    if _is_close_to_leisure(clues):
        return False
    closest = max(clues.similarity, key=lambda topic: clues.similarity[topic], default="")
    return closest in _SUPPORT_TOPICS or any(subject.kind == Kind.SERVICE for subject in clues.in_categories)


def _is_close_to_leisure(clues: Clues) -> bool:
    if THINGS_TO_DO not in clues.similarity:
        return False
    return max(clues.similarity.values()) - clues.similarity[THINGS_TO_DO] < OTHER_TOPIC_LEAD


def _is_one_off(schedule: Mapping[str, Any]) -> bool:
    return schedule.get("valid_from") is not None and schedule["valid_from"] == schedule.get("valid_to")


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
