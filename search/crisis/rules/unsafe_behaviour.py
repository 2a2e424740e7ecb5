"""Recognise a child who hurts a parent or runs into the road.

The theme classifiers have no such theme, and would offer the parent Childline or a mental health crisis line.
"""

import re
from dataclasses import dataclass

from search.crisis.classifiers import classifier
from search.lib import analysis
from search.models import CrisisTheme

_AGE = r"\d+ ?(?:years?|yrs?) old|\d+ ?yo"
_DESCRIBED_AS = rf"(?:own|autistic|adhd|disabled|teenage|little|adopted|foster|{_AGE})"
_CHILD_NOUN = rf"(?:(?:grand|step)?(?:son|daughter)|child|kid|toddler|teen(?:ager)?|lad|{_AGE})"
_CHILD = rf"(?:my |our |^)(?:{_DESCRIBED_AS} )*{_CHILD_NOUN}"

_LINK = r"(?: (?:is|has|been|keeps?|gets|getting|started|just|always|so|very|really|being|wont stop|and|he|she|\d+))*"
_HURTS = r"(?:hit|hurt|kick|punch|bit|attack|beat|slap|headbutt|scratch|strangl|threaten|push)\w*"

_SELF_HARM = (
    r"\w+sel(?:f|ves)|self|purpose|deliberate\w*|hop(?:es?|ing)|wants?|wanted|care if|die|dead|suicid\w+|overdos\w+"
)
_WRITER_DID_IT = r"i (?:\w+ ){0,3}(?:hit|hurt|slap|smack|punch|lock|r[ua]n)\w*"
_OTHER_ADULT = r"husband|wife|partner|boyfriend|girlfriend|ex|(?:step)?(?:dad|father|mum|mother)|uncle|teacher|staff"
_SEXUAL_ABUSE = r"sex\w*|touch\w*"
_ADULT_AGE = r"adult|1[89]|[2-9]\d"
# With any of these, the danger may be a different one: self-harm, or abuse by an adult.
_OTHER_DANGER = re.compile(rf"\b(?:{_SELF_HARM}|{_WRITER_DID_IT}|back|{_OTHER_ADULT}|{_SEXUAL_ABUSE}|{_ADULT_AGE})\b")


@dataclass(frozen=True, slots=True)
class Behaviour:
    """A dangerous behaviour, and the themes that the classifiers mistake it for."""

    pattern: re.Pattern[str]
    instruction: str
    service_names: tuple[str, ...]
    mistaken_for: frozenset[CrisisTheme] = frozenset()


_CHILD_IS_VIOLENT = rf"{_CHILD}{_LINK} (?:(?:{_HURTS} (?:and )?)+(?:me|us)|violent|aggressive|lash\w+ out)"
_AFRAID_OF_CHILD = rf"(?:scared|afraid|frightened|terrified) of {_CHILD}(?= and\b| he\b| she\b|$)"
_HURT_BY_CHILD = rf"{_HURTS} by {_CHILD}"
_VIOLENCE_BY_NAME = r"child (?:to|on) parent (?:violence|abuse)"

_RUNS_OFF = r"(?:runs|running|ran off|bolt\w*|dart\w*|dash\w+|wander\w*)(?: off| out| away| straight)*"
_TOWARDS = r"(?:in ?to|on ?to|in|across|towards|near)"
_THE_ROAD = r"(?:the |a |busy |main )*(?:roads?|traffic|street)"
BEHAVIOURS = (
    Behaviour(
        re.compile(rf"\b(?:{_CHILD_IS_VIOLENT}|{_AFRAID_OF_CHILD}|{_HURT_BY_CHILD}|{_VIOLENCE_BY_NAME})\b"),
        "Move yourself and other children somewhere safe. "
        "You can ask children’s social care for help at any time of day.",
        ("behaviour support", "challenging behaviour", "child to parent violence", "meltdowns"),
        frozenset({CrisisTheme.CHILD_ABUSE, CrisisTheme.DOMESTIC_ABUSE}),
    ),
    Behaviour(
        re.compile(rf"\b{_RUNS_OFF} {_TOWARDS} {_THE_ROAD}\b"),
        "A missing child needs 999 now. If you cannot keep them safe, ask children’s social care for help.",
        ("runs off", "wandering", "home safety", "road safety", "locks", "behaviour support", "occupational therapy"),
    ),
)


def match_behaviour(text: str) -> Behaviour | None:
    """Return the behaviour that a short message describes."""
    words = analysis.plain(text)
    line = " ".join(words)
    if len(words) > classifier.WINDOW_SIZE or _OTHER_DANGER.search(line):
        return None
    return next((behaviour for behaviour in BEHAVIOURS if behaviour.pattern.search(line)), None)
