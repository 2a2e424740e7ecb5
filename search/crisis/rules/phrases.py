"""Match the crisis phrases in `data/crisis.csv`, ignoring the harmless ones in `data/crisis_false_alarms.csv`."""

import logging
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import IntEnum
from functools import cache
from itertools import pairwise

from search.crisis.rules.tokens import correct_word, tokenize
from search.lib import analysis
from search.lib.data_files import rows
from search.lib.request_cache import cache_per_request

TERMINAL_ILLNESS = "terminal illness"
# Themes whose phrases rule out reading a message as only a child's behaviour.
AMBIGUOUS_THEMES = frozenset({"suicide", "self-harm", "assault", TERMINAL_ILLNESS})

logger = logging.getLogger(__name__)


class Strength(IntEnum):
    """The evidence that a phrase gives."""

    NONE = 0
    WEAK = 1  # a service's name, or words that are usually meant in an ordinary sense: "CAMHS", "end of my tether"
    STRONG = 2  # danger, depending on the words around it: "hit us"
    CERTAIN = 3  # danger, whatever surrounds it: "kill myself"


@dataclass(frozen=True, slots=True)
class _Match:
    theme: str
    strength: Strength
    stems: frozenset[str]


@dataclass(frozen=True, slots=True)
class Phrase:
    """An ordered crisis phrase. Each slot is a set of alternative tokens, with at most `between` words between
    slots.
    """

    theme: str
    slots: tuple[frozenset[str], ...]
    between: int
    strength: Strength = Strength.STRONG

    def found(self, tokens: Sequence[str | None]) -> Iterator[tuple[int, ...]]:
        """Yield the token positions of each match, one match per end position."""
        reached: dict[int, tuple[int, ...]] = {at: (at,) for at, token in enumerate(tokens) if token in self.slots[0]}
        for slot in self.slots[1:]:
            reached = {
                at: (*before, at)
                for last, before in reached.items()
                for at in range(last + 1, min(last + 2 + self.between, len(tokens)))
                if tokens[at] in slot
            }
        yield from reached.values()


class PhraseList:
    """Phrases, indexed by the tokens of their first slot."""

    def __init__(self, phrases: Iterable[Phrase]) -> None:
        self._phrases = tuple(phrases)
        self._by_first_token: dict[str, list[int]] = {}
        for position, phrase in enumerate(self._phrases):
            for token in phrase.slots[0]:
                self._by_first_token.setdefault(token, []).append(position)

    def find_possible(self, present: set[str]) -> list[Phrase]:
        """Return the phrases with a token from `present` in every slot, in their original order."""
        positions = {position for token in present for position in self._by_first_token.get(token, ())}
        candidates = (self._phrases[position] for position in sorted(positions))
        return [phrase for phrase in candidates if not any(map(present.isdisjoint, phrase.slots))]


def match_phrases(text: str) -> Mapping[str, frozenset[str]]:
    """Return the themes that the phrase list matches, each with the matching stems."""
    themes: dict[str, frozenset[str]] = {}
    for match in _find_matches(text):
        themes[match.theme] = match.stems.union(themes.get(match.theme, ()))
    return themes


def find_strength(text: str) -> Strength:
    """Return the strength of the strongest phrase in `text`."""
    return max((match.strength for match in _find_matches(text)), default=Strength.NONE)


@cache_per_request
def _find_matches(text: str) -> list[_Match]:
    typed, stems = tokenize(text)
    harmless = _false_alarm_positions(stems)
    tokens: list[str | None] = [None if at in harmless else token for at, token in enumerate(stems)]
    present = {token for token in tokens if token}
    matches = []
    for phrase in _phrases().find_possible(present):
        for positions in phrase.found(tokens):
            matched = stems[positions[0] : positions[-1] + 1]
            matches.append(_Match(phrase.theme, phrase.strength, frozenset(matched)))
    for first, second in _split_compounds(typed):
        pair = (analysis.stem(first), analysis.stem(second))
        if pair in pairwise(tokens):
            for phrase in _phrases().find_possible({analysis.stem(first + second)}):
                matches.append(_Match(phrase.theme, phrase.strength, frozenset(pair)))
    return matches


def match_phrases_safely(text: str) -> Mapping[str, frozenset[str]]:
    try:
        return match_phrases(text)
    except Exception:
        logger.exception("Crisis phrases could not be matched.")
        return {}


def is_named(text: str) -> bool:
    """Return whether the phrase list alone matches. True if matching fails; never raises."""
    try:
        return bool(match_phrases(text))
    except Exception:
        logger.exception("Crisis phrase matching failed; the text is treated as a match.")
        return True


def is_crisis_service(names: Iterable[str]) -> bool:
    """Return whether these names describe a crisis service, such as a refuge or a helpline."""
    return is_named(" . ".join(names))


def find_phrase_stems(text: str) -> frozenset[str]:
    """Return the stems of the crisis phrases in `text`. Empty if matching fails; never raises."""
    return frozenset().union(*match_phrases_safely(text).values())


def classifier_input(text: str) -> tuple[list[str], list[str]]:
    """Tokenize `text` and drop harmless phrases. Used for both training and prediction."""
    typed, stems = tokenize(text)
    harmless = _false_alarm_positions(stems)
    word_of_stem = [at for at, word in enumerate(typed) for _ in correct_word(word)]
    dropped = {word_of_stem[at] for at in harmless}
    return (
        [word for at, word in enumerate(typed) if at not in dropped],
        [stem for at, stem in enumerate(stems) if word_of_stem[at] not in dropped],
    )


@cache
def certain_words() -> Mapping[str, str]:
    """Return the theme of each word that is a crisis phrase by itself."""
    return {
        word: row["theme"]
        for row in rows("crisis.csv")
        if " " not in row["phrase"]
        for word in analysis.plain(row["phrase"])
    }


def _split_compounds(typed: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield adjacent words that join into a crisis word: "child line", "over dose"."""
    return (pair for pair in pairwise(typed) if "".join(pair) in certain_words())


def _false_alarm_positions(stems: Sequence[str]) -> frozenset[int]:
    """Return the positions of words in harmless phrases such as "killing time"."""
    tokens: list[str | None] = [*stems]
    for harmless in _false_alarms().find_possible(set(stems)):
        for positions in harmless.found(tokens):
            for at in range(positions[0], positions[-1] + 1):
                tokens[at] = None
    return frozenset(at for at, token in enumerate(tokens) if token is None)


@cache
def _phrases() -> PhraseList:
    return PhraseList(
        Phrase(row["theme"], _slots(row["phrase"]), int(row["between"]), Strength[row["strength"].upper()])
        for row in rows("crisis.csv")
    )


@cache
def _false_alarms() -> PhraseList:
    return PhraseList(Phrase("", _slots(row["phrase"]), int(row["between"])) for row in rows("crisis_false_alarms.csv"))


def _slots(phrase: str) -> tuple[frozenset[str], ...]:
    """Parse a phrase into slots. Alternatives are separated by "|", and a word class is written in braces."""
    classes = {f"{{{row['name']}}}": row["words"] for row in rows("crisis_classes.csv")}
    return tuple(
        frozenset(token for choice in slot.split("|") for token in analysis.tokens(classes.get(choice, choice)))
        for slot in phrase.split()
    )
