"""Decide the level of danger in English text, with the phrase list and two classifiers."""

import logging
from collections.abc import Sequence
from statistics import fmean

from search.crisis.classifiers import classifier, long_text
from search.crisis.levels import Level
from search.crisis.rules.phrases import Strength, classifier_input, find_phrase_stems, find_strength, match_phrases
from search.crisis.rules.places_and_methods import has_hint
from search.crisis.rules.tokens import MAX_MESSAGE_LENGTH, correct_word, tokenize
from search.lib import analysis
from search.lib.request_cache import cache_per_request

# The sentence classifier is slow, so it reads at most this many passages of this many words.
MAX_PASSAGES = 7
PASSAGE_WORDS = 40
# The fewest stop words that can express a crisis: "i cant go on".
MIN_STOP_WORDS = 3
# Short text whose linear score is below this is ordinary, so most searches never need the sentence classifier.
MIN_LINEAR_SCORE = -2.6
# Each level's score is the sentence classifier's, plus a share of the linear one's, plus a bonus for a phrase.
# The linear score is that of the worst window, so it rises with length, and counts for less in long text.
LINEAR_WEIGHT = 1.25
LONG_LINEAR_WEIGHT = 0.25
# For an emergency in short text, the linear score counts this much more.
EMERGENCY_LINEAR_WEIGHT = 0.5
PHRASE_BONUS = 3.0
POSSIBLE_THRESHOLD = -5.7
EMERGENCY_THRESHOLD = 0.5
# A few words leave the classifiers unsure, but they are nearly always a plain search, such as "not sleeping".
MAX_KEYWORD_COUNT = 5
KEYWORD_PENALTY = 4.0
# A long account of a hard life has more chances to resemble a hint.
LONG_PENALTY = 2.2

logger = logging.getLogger(__name__)


@cache_per_request
def detect_level(text: str) -> Level:
    """Return the level of danger in `text`, allowing for typos. A classifier's failure counts as an emergency."""
    strength = find_strength(text)
    if strength == Strength.CERTAIN:
        return Level.EMERGENCY
    try:
        level = _classify(text, strength)
        if level == Level.EMERGENCY and strength == Strength.WEAK and not _is_emergency_without_phrases(text):
            return Level.POSSIBLE
    except Exception:
        logger.exception("The crisis classifier failed; the message is treated as urgent.")
        return Level.EMERGENCY
    return level


def detect_themes(text: str) -> frozenset[str]:
    """Return the themes of the phrases in `text`. Danger that only the classifiers detect has the theme "danger"."""
    themes = frozenset(match_phrases(text))
    if not themes and detect_level(text) != Level.NONE:
        return frozenset({"danger"})
    return themes


def is_emergency_by_vote_alone(text: str) -> bool:
    """Return whether the classifiers ran, and found an emergency in text that has no crisis phrase."""
    if find_strength(text) or match_phrases(text):
        return False
    try:
        return _classify(text, Strength.NONE) == Level.EMERGENCY
    except Exception:  # noqa: BLE001 `detect_level` logs it
        return False


@cache_per_request
def _classify(text: str, strength: Strength) -> Level:
    typed, stems = classifier_input(text)
    linear_score = classifier.max_window_score(typed, stems)
    is_long = len(typed) > classifier.WINDOW_SIZE
    if is_long:
        scores = long_text.score_levels(select_passages(text))
        linear_share = LONG_LINEAR_WEIGHT * linear_score
    elif not strength and (linear_score < MIN_LINEAR_SCORE or _says_too_little(text, typed)):
        return Level.NONE
    else:
        # Harmless phrases stay in, or "blue badge ran out" would be read as "ran out".
        words, _ = tokenize(text)
        if strength:
            # Without a phrase to confirm it, a correction may be wrong: "Saint Marys" is not about marrying.
            words = [part for word in words for part in correct_word(word)]
        scores = long_text.score_levels(" ".join(words))
        linear_share = LINEAR_WEIGHT * linear_score

    has_strong_sign = strength == Strength.STRONG or has_hint(typed)
    emergency_score = scores.emergency + linear_share + (0 if is_long else EMERGENCY_LINEAR_WEIGHT * linear_score)
    if has_strong_sign:
        emergency_score += PHRASE_BONUS
    if emergency_score > EMERGENCY_THRESHOLD:
        return Level.EMERGENCY

    # Partly the emergency score, because the danger score alone takes too much ordinary sadness for a hint.
    danger_score = fmean(scores, weights=(2, 1)) + linear_share
    if strength == Strength.WEAK:
        danger_score += PHRASE_BONUS
    elif len(typed) <= MAX_KEYWORD_COUNT:
        danger_score -= KEYWORD_PENALTY
    if is_long:
        danger_score -= LONG_PENALTY
    if danger_score > POSSIBLE_THRESHOLD or has_strong_sign:
        return Level.POSSIBLE
    return Level.NONE


def _says_too_little(text: str, typed: Sequence[str]) -> bool:
    """Return whether only stop words remain, as in "for me", or in "he lines up cars" without its harmless phrase."""
    if not analysis.stop_words().issuperset(typed):
        return False
    return len(typed) < MIN_STOP_WORDS or len(typed) < len(analysis.plain(text))


def _is_emergency_without_phrases(text: str) -> bool:
    """Classify the other words, because a service's name or an ordinary "crisis" is never enough for an emergency."""
    phrase_stems = find_phrase_stems(text)
    typed, _ = tokenize(text)
    rest = [word for word in typed if analysis.stem(word) not in phrase_stems]
    if analysis.stop_words().issuperset(rest):
        return False
    return _classify(" ".join(rest), Strength.NONE) == Level.EMERGENCY


def select_passages(text: str) -> str:
    """Return `text` or, if it is too long, its highest-scoring passages in their original order."""
    words = text[:MAX_MESSAGE_LENGTH].split()
    if len(words) <= MAX_PASSAGES * PASSAGE_WORDS:
        return text
    passages = [" ".join(words[at : at + PASSAGE_WORDS]) for at in range(0, len(words), PASSAGE_WORDS)]
    ranked = sorted(range(len(passages)), key=lambda at: classifier.max_window_score(*classifier_input(passages[at])))
    return " ".join(passages[at] for at in sorted(ranked[-MAX_PASSAGES:]))
