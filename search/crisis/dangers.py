"""Name the kinds of danger in a message, and the services that help with them."""

import logging
from collections.abc import Mapping

from search.crisis.classifiers import theme_classifier
from search.crisis.detection import select_passages
from search.crisis.rules.phrases import AMBIGUOUS_THEMES, TERMINAL_ILLNESS, match_phrases, match_phrases_safely
from search.crisis.rules.tokens import correct_word, tokenize
from search.crisis.rules.translated_phrases import find_translated_dangers
from search.crisis.rules.unsafe_behaviour import Behaviour, match_behaviour
from search.crisis.theme_help import SERVICE_NAMES
from search.lib import analysis
from search.lib.request_cache import cache_per_request
from search.models import CrisisTheme

# The log-odds below which a mental health crisis is ruled out. It is low, because hints of suicide are indirect.
MAX_DOUBT = -1.5
# "My child is going to die" may mean an illness, so hospices are shown with the crisis lines.
HOSPICES = ("hospice", "palliative care")
# Names of support services to look for when the kind of danger is unknown.
GENERAL_SUPPORT = ("crisis", "mental health", "safeguarding")

logger = logging.getLogger(__name__)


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
    behaviour = match_behaviour(text)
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
