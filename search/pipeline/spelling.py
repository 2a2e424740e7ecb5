"""Correct spelling against the index's words, with a noisy channel model.

The language model is `lexicon/word_frequency.py` and the error model is `lexicon/typos.py`. A dictionary word is
corrected only if its context rules it out ("short brakes"). Users can always search for their original text.
"""

import math
import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property, lru_cache
from itertools import pairwise, starmap

from rapidfuzz import process
from rapidfuzz.distance import OSA

from search import registry
from search.backends import engine
from search.backends.base import Lexicon
from search.lexicon import thesaurus, typos, word_frequency
from search.lib import analysis
from search.lib.request_cache import cache_each_per_request, cache_per_request
from search.parser.tokens import text_speak

MIN_LENGTH = 4
MIN_PART_LENGTH = 3
# The word lengths from which two and three edits are allowed.
LONG = 6
VERY_LONG = 10
# The number of candidates by spelling, and again by sound.
MAX_CANDIDATES = 12
# The probability that each document adds to a word.
DOCUMENT_PROBABILITY = 1e-5
# The cost of leaving an unknown word as typed, in the units of `lexicon/typos.py`: a base, a cost per letter (long
# words are seldom close by chance), and a discount for a mid-sentence capital, which suggests a name.
UNKNOWN_WORD_COST = 9.5
COST_PER_LETTER = 1.55
CAPITAL_DISCOUNT = 6.0
# The cost of a missing space.
MISSING_SPACE_COST = 3.0
# The bigram count needed to split a word further.
MIN_SPLIT_COUNT = 3
# The keys that are hit in place of the space bar.
ABOVE_THE_SPACE = frozenset("cvbnm")
# A real-word error is corrected only in a query this short, and only to a word whose bigram has this count and lift.
MAX_REAL_WORD_QUERY = 5
MIN_COUNT = 5
MIN_LIFT = 100

_WORD = re.compile(r"[^\W\d_]+(?:['\u2018\u2019][^\W\d_]+)*")


@dataclass(frozen=True, slots=True)
class Corrected:
    """A corrected query, and the (typed, corrected) pair for each change."""

    text: str
    changes: tuple[tuple[str, str], ...]


@cache_per_request
def correct_spelling(text: str, *, also_known: frozenset[str] = frozenset()) -> Corrected | None:
    """Return the corrected text, or None if nothing changes. Words in `also_known` are never corrected."""
    typed = list(_WORD.finditer(text))[: analysis.MAX_QUERY_WORDS]
    corrector = _Corrector([word[0] for word in typed], also_known)
    pieces = []
    changes = []
    at = 0
    for first, last, replacement in corrector.corrections():
        start = typed[first].start()
        end = typed[last].end()
        pieces += [text[at:start], replacement]
        changes.append((text[start:end], replacement))
        at = end
    return Corrected("".join([*pieces, text[at:]]), tuple(changes)) if changes else None


def _suspect_words(folded: Sequence[str]) -> set[str]:
    """Return the words that are not indexed, or occur only in other names, where editors record misspellings."""
    lexicon = _lexicon()
    candidates = {word for word in folded if len(word) >= MIN_LENGTH and word.isascii()} - analysis.stop_words()
    frequencies = _frequencies({analysis.stem(word) for word in candidates})
    return {
        word
        for word in candidates
        if analysis.stem(word) not in frequencies
        or word in lexicon.only_named
        or (word not in lexicon.words and word not in word_frequency.english())
    }


class _Corrector:
    """Spelling correction for one query."""

    def __init__(self, written: Sequence[str], also_known: frozenset[str]) -> None:
        self.written = written
        self.words = ["".join(analysis.plain(word)) for word in written]
        self.also_known = also_known
        self.doubtful = {word for word in _suspect_words(self.words) if word.removesuffix("s") not in also_known}
        if self.doubtful:
            self.doubtful -= self.targets.names

    @cached_property
    def targets(self) -> "_Targets":
        return _targets(_lexicon(), names(), self.also_known)

    def corrections(self) -> Iterator[tuple[int, int, str]]:
        """Yield (first, last, replacement) for each run of misspelt words, from left to right."""
        at = 0
        while at < len(self.words):
            pair = self.words[at : at + 2]
            if len(pair) == 2 and pair[1] != "s" and self._is_one_word(*pair):
                yield at, at + 1, "".join(pair)
                at += 2
                continue
            replacement = self._correct_word(at)
            if replacement and not _is_inflection(self.words[at], replacement):
                yield at, at, replacement
                self.words[at] = replacement.split()[-1]
            at += 1

    def _is_one_word(self, first: str, second: str) -> bool:
        """Return whether two words are one word with a stray space: "hydro therapy", "melt downs"."""
        if word_frequency.frequency(first, second) or (
            self.doubtful.isdisjoint((first, second)) and word_frequency.frequency(first + second) < MIN_COUNT
        ):
            return False
        is_small_talk = not analysis.stop_words().isdisjoint((first, second)) and all(
            map(word_frequency.is_a_word, (first, second))
        )
        return not is_small_talk and first + second in self.targets.words

    def _correct_word(self, at: int) -> str | None:
        word = self.words[at]
        if word not in self.doubtful:
            return self._correct_real_word(at)
        if word_frequency.is_a_word(word) or word_frequency.is_a_word(_without_ending(self.written[at])):
            return self._correct_real_word(at) or self._homophone(at)
        candidates = {near: typos.cost(word, near) for near in (*self.targets.near(word), *self.targets.plurals(word))}
        # Changing over half its letters would turn any short name into a word.
        candidates = {
            near: cost
            for near, cost in candidates.items()
            if OSA.distance(word, near) <= len(word) / 2 or len(word) > MIN_LENGTH
        }
        if word in _lexicon().only_named or thesaurus.active_thesaurus().knows(word):
            # Editors record both misspellings and real terms there.
            candidates = {near: cost for near, cost in candidates.items() if cost <= typos.ADJACENT_KEY}
        candidates |= dict(self.targets.parted(word))
        as_typed = (
            UNKNOWN_WORD_COST + COST_PER_LETTER * len(word) - CAPITAL_DISCOUNT * (at > 0 and self.written[at].istitle())
        )
        if word_frequency.frequency(word):
            as_typed = min(as_typed, -math.log(word_frequency.probability(word)) + typos.DOUBLED)
        return self._likeliest(at, candidates, below=as_typed)

    def _correct_real_word(self, at: int) -> str | None:
        """Correct a dictionary word that never occurs next to its neighbours."""
        word = self.words[at]
        if (
            len(self.words) > MAX_REAL_WORD_QUERY
            or len(word) < MIN_PART_LENGTH
            or word in analysis.stop_words()
            or word in text_speak()
        ):
            return None
        pairs = self._pairs(at, word)
        if not pairs or any(
            word_frequency.frequency(*pair) or thesaurus.active_thesaurus().knows(" ".join(pair)) for pair in pairs
        ):
            return None
        candidates = {
            near: cost
            for near in self.targets.alike(word)
            if any(
                word_frequency.frequency(*pair) >= MIN_COUNT and word_frequency.bigram_lift(*pair) >= MIN_LIFT
                for pair in self._pairs(at, near)
            )
            and (cost := typos.cost(word, near)) <= typos.INSERTION
        }
        if not candidates or any(engine().titles(pair, 1) for pair in pairs):
            return None
        return self._likeliest(at, candidates, below=self._surprise(at, word, {}))

    def _homophone(self, at: int) -> str | None:
        """Correct a long, rare dictionary word that sounds the same as an indexed one: "calender"."""
        word = self.words[at]
        if len(word) <= LONG or word_frequency.frequency(word):
            return None
        same = [
            near
            for near in self.targets.near(word)
            if (len(near), typos.phonetic_spelling(near)) == (len(word), typos.phonetic_spelling(word))
        ]
        return self._likeliest(at, dict.fromkeys(same, 0.0), below=self._surprise(at, word, {}))

    def _pairs(self, at: int, word: str) -> list[tuple[str, str]]:
        """Return the bigrams that `word` would form at `at`, skipping stop words."""
        before = self.words[max(0, at - 1) : at]
        after = self.words[at + 1 : at + 2]
        pairs = [*((neighbour, word) for neighbour in before), *((word, neighbour) for neighbour in after)]
        return [pair for pair in pairs if analysis.stop_words().isdisjoint(pair)]

    def _likeliest(self, at: int, candidates: Mapping[str, float], *, below: float) -> str | None:
        """Return the candidate with the lowest total cost, or None unless it is under `below`."""
        frequencies = _frequencies({token for candidate in candidates for token in analysis.tokens(candidate)})
        cost, candidate = min(
            (
                (typo_cost + self._surprise(at, candidate, frequencies), candidate)
                for candidate, typo_cost in candidates.items()
                if not any(self._is_withdrawn(word, frequencies) for word in candidate.split())
            ),
            default=(below, ""),
        )
        return candidate if cost < below else None

    def _is_withdrawn(self, word: str, frequencies: Mapping[str, int]) -> bool:
        """The lexicon keeps a removed document's words, which may include a name that was published by mistake."""
        if frequencies.get(analysis.stem(word)) or word not in _lexicon().words:
            return False
        return not (word in word_frequency.english() or word in names() or word in self.also_known)

    def _surprise(self, at: int, text: str, frequencies: Mapping[str, int]) -> float:
        """Return the negative log probability of `text` at position `at`."""
        words = text.split()
        probabilities = (
            word_frequency.probability(word) + DOCUMENT_PROBABILITY * min(frequencies.get(analysis.stem(word), 0.3), 10)
            for word in words
        )
        in_a_row = (*self.words[max(0, at - 1) : at], *words, *self.words[at + 1 : at + 2])
        return -math.log(math.prod(probabilities) * math.prod(starmap(word_frequency.bigram_lift, pairwise(in_a_row))))


def _is_inflection(word: str, other: str) -> bool:
    """Return whether `word` is `other` with a suffix, and so matches the same documents."""
    return word.startswith(other) and analysis.stem(word) == analysis.stem(other)


def _without_ending(written: str) -> str:
    """Return the normalised word without a final "'s" or "'ll"."""
    return analysis.fold(re.split("['\u2018\u2019]", written)[0])


@dataclass(frozen=True, slots=True)
class _Targets:
    """The candidate corrections, indexed by sound. `names` are valid even if no document has them."""

    words: frozenset[str]
    ordered: list[str]
    by_sound: Mapping[str, list[str]]
    names: frozenset[str]

    def alike(self, word: str) -> set[str]:
        """Return other words that are spelt or pronounced similarly."""
        farthest = 1 + (len(word) >= LONG) + (len(word) >= VERY_LONG)
        matches = process.extract(word, self.ordered, scorer=OSA.distance, score_cutoff=farthest, limit=MAX_CANDIDATES)
        sounding = sorted(
            {candidate for sound in typos.phonetic_keys(word) for candidate in self.by_sound.get(sound, ())}
        )
        matches += process.extract(
            word, sounding, scorer=OSA.distance, processor=typos.phonetic_spelling, limit=MAX_CANDIDATES
        )
        return {candidate for candidate, _, _ in matches} - {word}

    def near(self, word: str) -> list[str]:
        """Return the similar words that are names or still occur in a document."""
        alike = self.alike(word)
        frequencies = _frequencies({analysis.stem(candidate) for candidate in alike})
        return [candidate for candidate in alike if analysis.stem(candidate) in frequencies or candidate in self.names]

    def plurals(self, word: str) -> list[str]:
        """Return plurals of similar singular words: "stuters" gives "stutters" if "stutter" is known."""
        near = self.near(word[:-1]) if len(word) > LONG and re.search("[^s]s$", word) else []
        return [f"{singular}s" for singular in near if word_frequency.is_a_word(f"{singular}s")]

    def parted(self, word: str) -> Iterator[tuple[str, float]]:
        """Yield splits of run-together words ("supportgroup", "schoolntransport") with their costs.

        A very long word may be three words ("afterschoolclub"), or two with a typo ("speachtherapy").
        """
        for cut in range(MIN_PART_LENGTH, len(word) - MIN_PART_LENGTH + 1):
            first = word[:cut]
            rest = word[cut:]
            if first in self.words and rest in self.words:
                yield f"{first} {rest}", MISSING_SPACE_COST
            if first in self.words and rest[0] in ABOVE_THE_SPACE and rest[1:] in self.words:
                yield f"{first} {rest[1:]}", typos.ADJACENT_KEY
            if len(word) > VERY_LONG and min(len(first), len(rest)) >= MIN_LENGTH:
                yield from self._complex_splits(first, rest)

    def _complex_splits(self, first: str, rest: str) -> Iterator[tuple[str, float]]:
        """Yield only splits with frequent bigrams, because any long name is close to three short words."""
        splits: list[tuple[tuple[str, ...], float]] = []
        if first in self.words:
            splits += [
                ((first, rest[:cut], rest[cut:]), MISSING_SPACE_COST) for cut in range(MIN_PART_LENGTH, len(rest))
            ]
            splits += [((first, near), typos.cost(rest, near)) for near in self.alike(rest)]
        if rest in self.words:
            splits += [((near, rest), typos.cost(first, near)) for near in self.alike(first)]
        for words, cost in splits:
            if all(word_frequency.frequency(*pair) >= MIN_SPLIT_COUNT for pair in pairwise(words)):
                yield " ".join(words), MISSING_SPACE_COST + cost


@cache_per_request
def _lexicon() -> Lexicon:
    return engine().lexicon()


@cache_each_per_request
def _frequencies(stems: Collection[str]) -> dict[str, int]:
    return engine().frequencies(stems)


@lru_cache(maxsize=2)
def _targets(lexicon: Lexicon, term_words: frozenset[str], also_known: frozenset[str]) -> _Targets:
    names = term_words | also_known
    # Text-speak is accepted as input, but never offered as a correction.
    targets = ((lexicon.words - lexicon.only_named) | names) - text_speak().keys()
    ordered = sorted(word for word in targets if len(word) >= MIN_PART_LENGTH and word.isascii() and word.isalpha())
    by_sound: dict[str, list[str]] = {}
    for word in ordered:
        for sound in typos.phonetic_keys(word):
            by_sound.setdefault(sound, []).append(word)
    return _Targets(frozenset(ordered), ordered, by_sound, names)


def names() -> frozenset[str]:
    """Return the words of needs, topics and main thesaurus terms, and of synonyms that are real English words."""
    terms = tuple(term.name for facet in ("need", "topic") for term in registry.vocabulary(facet))
    return _names(terms, thesaurus.active_thesaurus())


@lru_cache(maxsize=2)
def _names(terms: tuple[str, ...], synonyms: thesaurus.Thesaurus) -> frozenset[str]:
    return (
        frozenset(analysis.plain(" ".join(terms)))
        | synonyms.words
        | (synonyms.other_words & word_frequency.english().keys())
    )
