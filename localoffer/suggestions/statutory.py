"""Suggest statutory requirements sparingly, because a wrong one hides a gap in the Local Offer."""

import re
from collections.abc import Mapping
from typing import Any

from localoffer.models import Kind, SchoolPhase, SchoolType
from localoffer.suggestions.types import Clues, Evidence

OLDEST_AGE = 25
_ACRONYM = r"(?-i:SEND?)|sendiass?|camhs|ehcp?"
_CONDITION = r"autis\w+|adhd|neurodiver\w+|deaf|visually impaired|disabilit(?:y|ies)(?! access)"
_SEND_TERM = r"(?:additional|special|educational|complex) needs|parent carers?|supported internships?"
_DISABLED_PEOPLE = r"disabled (?:child\w*|young|teen\w*|people|pupils|students)"
# "Disabled parking" and "SENCO on staff" do not say who a listing is for.
ABOUT_SEND = re.compile(rf"\b(?:{_ACRONYM}|{_CONDITION}|{_SEND_TERM}|{_DISABLED_PEOPLE})\b", re.IGNORECASE)
ABOUT_CHILDREN = re.compile(r"\b(?:child|paediatric|young people)", re.IGNORECASE)
ABOUT_OTHERS = re.compile(
    r"\b(?:older (?:people|adults)|elderly|dementia|retired|over [4-7][05]s?|not suitable|unsuitable|unable to|cannot take)\b",
    re.IGNORECASE,
)
# Any therapy for children is beyond universal health care.
THERAPIES = "LO33"
# Portage, specialist teaching and special care dentists are for additional needs, so their listings need not say so.
ALWAYS_SEND = {"LO01", "LO12", "LO35"}
SPECIAL_SCHOOLS = "LO11"
# Not a mainstream school's "links with a special school".
IS_SPECIAL_SCHOOL = re.compile(r"(?:^|\. )(?:an? )?(?:\w+ )?special(?:ist)? (?:school|college)\b", re.IGNORECASE)
# Leisure for those who are preparing for adulthood is a way to take part in society.
LEISURE = "LO44"
PARTICIPATION = "LO41"
YOUNGEST_TEENAGER = 13
FOR_YOUNG_PEOPLE = re.compile(r"\b(?:teen|young (?:people|adults)|youth (?:club|group))", re.IGNORECASE)


def suggest_statutory(evidence: Evidence, clues: Clues, *, kind: str, topics: list[str]) -> list[str]:
    """Return the requirements that the listing's words, type and topics all support, if it says that it is for SEND."""
    text = f"{evidence.name}. {clues.opening}"
    if ABOUT_OTHERS.search(text) or (evidence.minimum_age or 0) >= OLDEST_AGE:
        return []
    if kind == Kind.SETTING and IS_SPECIAL_SCHOOL.search(text):
        return [SPECIAL_SCHOOLS]
    codes = set()
    for subject in clues.in_name or clues.in_text:
        if subject.statutory and subject.topic in topics and kind == (subject.kind or Kind.SERVICE):
            codes.update(subject.statutory.split())
    is_for_young_people = (evidence.minimum_age or 0) >= YOUNGEST_TEENAGER or FOR_YOUNG_PEOPLE.search(text)
    if LEISURE in codes and is_for_young_people:
        codes.add(PARTICIPATION)
    if ABOUT_SEND.search(text):
        return sorted(codes)
    if THERAPIES in codes and ABOUT_CHILDREN.search(text):
        return [THERAPIES]
    return sorted(codes & ALWAYS_SEND)


def suggest_for_school(facts: Mapping[str, Any], *, is_local: bool) -> tuple[str, ...]:
    """Return the requirements that a school meets by its type in the register. `facts` has the fields of `School`."""
    establishment = facts["establishment_type"]
    is_approved = bool(facts.get("is_section_41_approved"))
    is_special = facts["type"] == SchoolType.SPECIAL or establishment.startswith("Special post")
    if facts["is_independent"] and not is_approved:
        return ()
    if not is_local:
        # A neighbour's ordinary schools come with the file. They are not provision that the council expects to use.
        return ("LO09",) if is_special else ()
    is_college = facts["type"] == SchoolType.COLLEGE
    is_mainstream = facts["type"] in (SchoolType.MAINSTREAM, SchoolType.MAINSTREAM_WITH_BASE)
    meets = {
        "LO01": facts.get("phase") == SchoolPhase.NURSERY,
        "LO02": establishment.startswith(("Community", "Voluntary", "Foundation", "Local authority")),
        "LO03": establishment.startswith(("Academy", "Free school", "Studio", "University technical")),
        "LO04": establishment.startswith("Non-maintained"),
        "LO05": is_college,
        "LO06": is_approved,
        "LO07": establishment == "Pupil referral unit",
        "LO10": is_mainstream or (is_college and not is_special),
        SPECIAL_SCHOOLS: is_special,
        "LO12": bool(facts.get("base")),
    }
    return tuple(code for code, is_met in meets.items() if is_met)
