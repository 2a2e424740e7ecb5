"""Name the kinds of danger in a message, and the services that help with them."""

import logging
import re
from collections.abc import Mapping
from dataclasses import dataclass

from search.crisis.classifiers import classifier, theme_classifier
from search.crisis.detection import select_passages
from search.crisis.rules.phrases import AMBIGUOUS_THEMES, TERMINAL_ILLNESS, match_phrases, match_phrases_safely
from search.crisis.rules.tokens import correct_word, tokenize
from search.crisis.rules.translated_phrases import find_translated_dangers
from search.crisis.theme_help import SERVICE_NAMES
from search.lib import analysis
from search.lib.request_cache import cache_per_request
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
# The log-odds below which a mental health crisis is ruled out. It is low, because hints of suicide are indirect.
MAX_DOUBT = -1.5
# "My child is going to die" may mean an illness, so hospices are shown with the crisis lines.
HOSPICES = ("hospice", "palliative care")
# Names of support services to look for when the kind of danger is unknown.
GENERAL_SUPPORT = ("crisis", "mental health", "safeguarding")

logger = logging.getLogger(__name__)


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


def _match_behaviour(text: str) -> Behaviour | None:
    """Return the behaviour that a short message describes.

    The theme classifiers have no theme for a child who hurts a parent or runs into the road. They would offer the
    parent Childline or a mental health crisis line.
    """
    words = analysis.plain(text)
    line = " ".join(words)
    if len(words) > classifier.WINDOW_SIZE or _OTHER_DANGER.search(line):
        return None
    return next((behaviour for behaviour in BEHAVIOURS if behaviour.pattern.search(line)), None)


@cache_per_request
def find_dangers(text: str, *, by_clause: bool = True) -> tuple[CrisisTheme, ...]:
    """Return the kinds of danger in `text`, with the most immediate first. Empty if unsure; never raises."""
    try:
        if translated := find_translated_dangers(text):
            return translated
        found = theme_classifier.choose_themes(select_passages(text), score_dangers, by_clause=by_clause)
    except Exception:
        logger.exception("The theme classifier failed; the kind of danger is unknown.")
        return ()
    if found == (CrisisTheme.MENTAL_HEALTH,) and TERMINAL_ILLNESS in match_phrases_safely(text):
        return ()  # "My child is going to die" may be about an illness.
    return found


def is_of_no_known_kind(text: str) -> bool:
    """Return whether the theme classifier ran, and found no kind of danger."""
    return not find_dangers(text) and bool(score_dangers(select_passages(text)))


def find_behaviour(text: str) -> Behaviour | None:
    """Return the child's dangerous behaviour, unless `text` may describe another danger too. Never raises."""
    behaviour = _match_behaviour(text)
    if not behaviour or not behaviour.mistaken_for.issuperset(find_dangers(text)):
        return None
    is_named_otherwise = not AMBIGUOUS_THEMES.isdisjoint(match_phrases_safely(text))
    return None if is_named_otherwise or may_be_mental_health(text) else behaviour


def may_be_mental_health(text: str) -> bool:
    """Return whether the theme classifier cannot rule out a mental health crisis. Never raises."""
    scores = score_dangers(text)
    return not scores or scores[CrisisTheme.MENTAL_HEALTH] > MAX_DOUBT


@cache_per_request
def score_dangers(text: str) -> Mapping[CrisisTheme, float]:
    """Return the log-odds of each kind of danger, with the most immediate first. Empty on failure; never raises."""
    try:
        return theme_classifier.score(*theme_input(text))
    except Exception:
        logger.exception("The theme classifier failed; the kind of danger is unknown.")
        return {}


def theme_input(text: str) -> tuple[str, set[str]]:
    """Return the theme classifier's text, with crisis words spelt correctly, and its features."""
    typed, stems = tokenize(text)
    corrected = [part for word in typed for part in correct_word(word)]
    features = theme_classifier.extract_features(typed, stems, match_phrases(text))
    return text if corrected == analysis.plain(text) else " ".join(corrected), features


def find_service_names(text: str) -> tuple[str, ...]:
    """Return the names of the services that help with the most immediate danger in `text`. Never raises."""
    if behaviour := find_behaviour(text):
        return behaviour.service_names
    dangers = find_dangers(text)
    names = SERVICE_NAMES[dangers[0]] if dangers else GENERAL_SUPPORT
    return (*HOSPICES, *names) if TERMINAL_ILLNESS in match_phrases_safely(text) else names


def names_a_crisis(text: str) -> bool:
    """Return whether a phrase or a dangerous behaviour says what the crisis is. Never raises."""
    return bool(find_behaviour(text) or match_phrases_safely(text).keys() - {"danger"})
