"""Slips of the pen, mended into the words of the index and the names it goes by. What is meant is what is likeliest to be said
there (`lexicon/word_frequency.py`) and to be typed so (`lexicon/typos.py`). A word of the dictionary stays, unless its neighbour gives it away ("short
brakes"). What was typed can always be searched for as it is."""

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
from search.parser.tokens import texted

SHORTEST = 4
SHORTEST_PART = 3
# From here on two letters may be wrong, and three.
LONG = 6
VERY_LONG = 10
# So many of the words that look most like one are weighed, and as many that sound so.
MOST_ALIKE = 12
# The chance of a word that only this directory has, for each document that holds it.
OF_A_DOCUMENT = 1e-5
# What it costs (as in `lexicon/typos.py`) to take a word that nobody knows for meant, a name perhaps; for each of its letters, since
# a long one is seldom near to ours by accident; and how much less where a capital letter in a sentence says that it is one.
UNKNOWN, A_LETTER, CAPITAL = 9.5, 1.55, 6.0
# To leave out the space between two words.
NO_SPACE = 3.0
# Words that stand side by side so often in what families say go together.
SIDE_BY_SIDE = 3
# The keys that a thumb hits for the space bar.
ABOVE_THE_SPACE = frozenset("cvbnm")
# A word of the dictionary is a slip only in a question of so few words, where nothing makes up for it; for one that is
# said beside its neighbour so often, and so many times as often as by chance.
FEW_WORDS, OFTEN, SURE_PULL = 5, 5, 100

_WORD = re.compile(r"[^\W\d_]+(?:['\u2018\u2019][^\W\d_]+)*")


@dataclass(frozen=True, slots=True)
class Corrected:
    """A question with its slips mended: `text`, and (typed, meant) of each word."""

    text: str
    changes: tuple[tuple[str, str], ...]


@cache_per_request
def corrected(text: str, *, also_known: frozenset[str] = frozenset()) -> Corrected | None:
    """`text` with its misspelt words mended; None when there is none. `also_known` are folded words that
    whoever asks understands, whatever the index holds."""
    typed = list(_WORD.finditer(text))[: analysis.MAX_QUERY_WORDS]
    question = _Question([word[0] for word in typed], also_known)
    mended, changes, at = [], [], 0
    for first, last, meant in question.slips():
        start, end = typed[first].start(), typed[last].end()
        mended += [text[at:start], meant]
        changes.append((text[start:end], meant))
        at = end
    return Corrected("".join([*mended, text[at:]]), tuple(changes)) if changes else None


def _doubtful(folded: Sequence[str]) -> set[str]:
    """The words that the index does not hold, or that stand in other names only, where editors note slips."""
    lexicon = _lexicon()
    candidates = {word for word in folded if len(word) >= SHORTEST and word.isascii()} - analysis.stop_words()
    held = _frequencies({analysis.stem(word) for word in candidates})
    return {
        word
        for word in candidates
        if analysis.stem(word) not in held
        or word in lexicon.only_named
        or (word not in lexicon.words and word not in word_frequency.english())
    }


class _Question:
    """The words of one question, as they are written."""

    def __init__(self, written: Sequence[str], also_known: frozenset[str]) -> None:
        self.written = written
        self.words = ["".join(analysis.plain(word)) for word in written]
        self.also_known = also_known
        self.doubtful = {word for word in _doubtful(self.words) if word.removesuffix("s") not in also_known}
        if self.doubtful:
            self.doubtful -= self.targets.names

    @cached_property
    def targets(self) -> "_Targets":
        return _targets(_lexicon(), names() | self.also_known)

    def slips(self) -> Iterator[tuple[int, int, str]]:
        """(first, last, what is meant) of each stretch of words that is a slip, from left to right."""
        at = 0
        while at < len(self.words):
            pair = self.words[at : at + 2]
            if len(pair) == 2 and pair[1] != "s" and self._is_one_word(*pair):
                yield at, at + 1, "".join(pair)
                at += 2
                continue
            meant = self._meant(at)
            if meant and not _is_a_form(self.words[at], meant):
                yield at, at, meant
                self.words[at] = meant.split()[-1]
            at += 1

    def _is_one_word(self, first: str, second: str) -> bool:
        """Whether a space slipped in: "hydro therapy", "melt downs"."""
        if word_frequency.frequency(first, second) or (
            self.doubtful.isdisjoint((first, second)) and word_frequency.frequency(first + second) < OFTEN
        ):
            return False
        is_small_talk = not analysis.stop_words().isdisjoint((first, second)) and all(
            map(word_frequency.is_a_word, (first, second))
        )
        return not is_small_talk and first + second in self.targets.words

    def _meant(self, at: int) -> str | None:
        word = self.words[at]
        if word not in self.doubtful:
            return self._given_away(at)
        if word_frequency.is_a_word(word) or word_frequency.is_a_word(_without_ending(self.written[at])):
            return self._given_away(at) or self._homophone(at)
        ways = {near: typos.cost(word, near) for near in (*self.targets.near(word), *self.targets.plurals(word))}
        # With more than half of its letters changed, any short name is some word.
        ways = {
            near: cost
            for near, cost in ways.items()
            if OSA.distance(word, near) <= len(word) / 2 or len(word) > SHORTEST
        }
        if word in _lexicon().only_named or thesaurus.active_thesaurus().knows(word):
            # Editors note slips there, and words of their own.
            ways = {near: cost for near, cost in ways.items() if cost <= typos.ADJACENT_KEY}
        ways |= dict(self.targets.parted(word))
        as_typed = UNKNOWN + A_LETTER * len(word) - CAPITAL * (at > 0 and self.written[at].istitle())
        if word_frequency.frequency(word):
            as_typed = min(as_typed, -math.log(word_frequency.probability(word)) + typos.DOUBLED)
        return self._likeliest(at, ways, below=as_typed)

    def _given_away(self, at: int) -> str | None:
        """What a real word stands for that nobody says beside its neighbours."""
        word = self.words[at]
        if (
            len(self.words) > FEW_WORDS
            or len(word) < SHORTEST_PART
            or word in analysis.stop_words()
            or word in texted()
        ):
            return None
        pairs = self._pairs(at, word)
        if not pairs or any(word_frequency.frequency(*pair) or thesaurus.active_thesaurus().knows(" ".join(pair)) for pair in pairs):
            return None
        ways = {
            near: cost
            for near in self.targets.alike(word)
            if any(
                word_frequency.frequency(*pair) >= OFTEN and word_frequency.bigram_lift(*pair) >= SURE_PULL
                for pair in self._pairs(at, near)
            )
            and (cost := typos.cost(word, near)) <= typos.INSERTION
        }
        if not ways or any(engine().titles(pair, 1) for pair in pairs):
            return None
        return self._likeliest(at, ways, below=self._surprise(at, word, {}))

    def _homophone(self, at: int) -> str | None:
        """What a long word stands for that only dictionaries know, and that sounds just like one of ours: "calender"."""
        word = self.words[at]
        if len(word) <= LONG or word_frequency.frequency(word):
            return None
        same = [
            near for near in self.targets.near(word) if (len(near), typos.phonetic_spelling(near)) == (len(word), typos.phonetic_spelling(word))
        ]
        return self._likeliest(at, dict.fromkeys(same, 0.0), below=self._surprise(at, word, {}))

    def _pairs(self, at: int, word: str) -> list[tuple[str, str]]:
        """`word` in the place `at` with each neighbour that says something."""
        before, after = self.words[max(0, at - 1) : at], self.words[at + 1 : at + 2]
        pairs = [*((each, word) for each in before), *((word, each) for each in after)]
        return [pair for pair in pairs if analysis.stop_words().isdisjoint(pair)]

    def _likeliest(self, at: int, ways: Mapping[str, float], *, below: float) -> str | None:
        """Of the texts that may be meant at `at`, each with what its slip costs; none unless it costs less than `below`."""
        held = _frequencies({token for way in ways for token in analysis.tokens(way)})
        cost, way = min(
            ((slip + self._surprise(at, way, held), way) for way, slip in ways.items()), default=(below, "")
        )
        return way if cost < below else None

    def _surprise(self, at: int, text: str, held: Mapping[str, int]) -> float:
        """How unlikely `text` is in the place `at`, where so many documents hold each token."""
        said = text.split()
        chances = (
            word_frequency.probability(word) + OF_A_DOCUMENT * min(held.get(analysis.stem(word), 0.3), 10) for word in said
        )
        in_a_row = (*self.words[max(0, at - 1) : at], *said, *self.words[at + 1 : at + 2])
        return -math.log(math.prod(chances) * math.prod(starmap(word_frequency.bigram_lift, pairwise(in_a_row))))


def _is_a_form(word: str, other: str) -> bool:
    """Whether `word` is `other` with an ending, and so finds the same documents."""
    return word.startswith(other) and analysis.stem(word) == analysis.stem(other)


def _without_ending(written: str) -> str:
    """A word without the "'s" or "'ll" at its end, folded."""
    return analysis.fold(re.split("['\u2018\u2019]", written)[0])


@dataclass(frozen=True, slots=True)
class _Targets:
    """All words that can be meant, and how each sounds. `names` are meant though no document says them."""

    words: frozenset[str]
    ordered: list[str]
    by_sound: Mapping[str, list[str]]
    names: frozenset[str]

    def alike(self, word: str) -> set[str]:
        """The others that look or sound roughly like `word`."""
        farthest = 1 + (len(word) >= LONG) + (len(word) >= VERY_LONG)
        found = process.extract(word, self.ordered, scorer=OSA.distance, score_cutoff=farthest, limit=MOST_ALIKE)
        sounding = sorted({each for sound in typos.phonetic_keys(word) for each in self.by_sound.get(sound, ())})
        found += process.extract(word, sounding, scorer=OSA.distance, processor=typos.phonetic_spelling, limit=MOST_ALIKE)
        return {each for each, _, _ in found} - {word}

    def near(self, word: str) -> list[str]:
        """Those of them that a document still holds, or that are names."""
        alike = self.alike(word)
        held = _frequencies({analysis.stem(each) for each in alike})
        return [each for each in alike if analysis.stem(each) in held or each in self.names]

    def plurals(self, word: str) -> list[str]:
        """Those with an "s" at the end that are known only without it: "stuters" is "stutters" where "stutter" is a name."""
        near = self.near(word[:-1]) if len(word) > LONG and re.search("[^s]s$", word) else []
        return [f"{each}s" for each in near if word_frequency.is_a_word(f"{each}s")]

    def parted(self, word: str) -> Iterator[tuple[str, float]]:
        """Words that may have been run together ("supportgroup", "schoolntransport"), and what that slip costs. A very long
        one may be three ("afterschoolclub"), or two of which one is misspelt ("speachtherapy")."""
        for cut in range(SHORTEST_PART, len(word) - SHORTEST_PART + 1):
            first, rest = word[:cut], word[cut:]
            if first in self.words and rest in self.words:
                yield f"{first} {rest}", NO_SPACE
            if first in self.words and rest[0] in ABOVE_THE_SPACE and rest[1:] in self.words:
                yield f"{first} {rest[1:]}", typos.ADJACENT_KEY
            if len(word) > VERY_LONG and min(len(first), len(rest)) >= SHORTEST:
                yield from self._parted_further(first, rest)

    def _parted_further(self, first: str, rest: str) -> Iterator[tuple[str, float]]:
        """Only into what is often said side by side: any long name is three short words, give or take a letter."""
        ways: list[tuple[tuple[str, ...], float]] = []
        if first in self.words:
            ways += [((first, rest[:cut], rest[cut:]), NO_SPACE) for cut in range(SHORTEST_PART, len(rest))]
            ways += [((first, near), typos.cost(rest, near)) for near in self.alike(rest)]
        if rest in self.words:
            ways += [((near, rest), typos.cost(first, near)) for near in self.alike(first)]
        for said, cost in ways:
            if all(word_frequency.frequency(*pair) >= SIDE_BY_SIDE for pair in pairwise(said)):
                yield " ".join(said), NO_SPACE + cost


@cache_per_request
def _lexicon() -> Lexicon:
    return engine().lexicon()


@cache_each_per_request
def _frequencies(stems: Collection[str]) -> dict[str, int]:
    return engine().frequencies(stems)


@lru_cache(maxsize=2)
def _targets(lexicon: Lexicon, names: frozenset[str]) -> _Targets:
    # As it is texted a word is understood, and no word to mend another into.
    targets = ((lexicon.words - lexicon.only_named) | names) - texted().keys()
    ordered = sorted(word for word in targets if len(word) >= SHORTEST_PART and word.isascii() and word.isalpha())
    by_sound: dict[str, list[str]] = {}
    for word in ordered:
        for sound in typos.phonetic_keys(word):
            by_sound.setdefault(sound, []).append(word)
    return _Targets(frozenset(ordered), ordered, by_sound, names)


def names() -> frozenset[str]:
    """The words of all needs and topics, of the terms that synonyms are gathered under, and of the others
    those that are English: editors note slips among them."""
    terms = [term.name for facet in ("need", "topic") for term in registry.vocabulary(facet)]
    said = thesaurus.active_thesaurus()
    return (
        frozenset(analysis.plain(" ".join(terms))) | said.words | (said.other_words & word_frequency.english().keys())
    )
