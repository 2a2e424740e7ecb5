"""What families say, led back to what it is about: who writes "up half the night" looks for help with sleep, whatever
words a listing has for it. `data/sayings.csv` holds sayings by the thing they are about; a question is about what the
saying nearest to it is about, by its words and by their meaning, and what its words are said of in all sayings together.
Pure, and no text makes it raise."""

import csv
import math
from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from functools import cache

import numpy as np
from numpy.typing import NDArray

from search.lib import analysis
from search.lib.data_files import lines
from search.query import Concept, Way
from search.ranking import weights
from search.semantic import embeddings

# A question is about the things of the nearest sayings, so many at most; what is no nearer than this is chance.
MOST_THINGS = 3
CHANCE = 0.33
# What counts for it: the nearest saying, and what the words are said of in all of them together.
NEAREST, TOGETHER = 0.6, 0.24
# So much is told by words that are as good as sure (in units of e): two that are said of little else.
SURE = 4.0
# A word that no saying of a thing has may still be said of it, as if it stood in so many of its sayings.
UNHEARD = 2.5
# From so many words on that nothing explained, sayings count in full; one alone is the name of what is looked for.
UNEXPLAINED = 7


@dataclass(frozen=True, slots=True)
class _Sayings:
    """All sayings, those of one thing after another."""

    things: tuple[tuple[str, ...], ...]  # the telling tokens of what each is called
    starts: NDArray[np.intp]  # where the sayings of each thing begin
    directions: NDArray[np.float32]
    write_lock: dict[str, NDArray[np.intp]]  # token -> the sayings that hold it
    telling: dict[str, NDArray[np.float64]]  # token -> how much it tells of each thing
    rarity: dict[str, float]
    lengths: NDArray[np.float64]

    def nearest(self, text: str) -> list[tuple[int, float]]:
        """The things that `text` is most likely about, and how much more than by chance."""
        near = np.zeros(len(self.lengths))
        known = [token for token in dict.fromkeys(analysis.query_tokens(text)) if token in self.write_lock]
        for token in known:
            near[self.write_lock[token]] += self.rarity[token] ** 2
        if known:
            near /= self.lengths * math.sqrt(sum(self.rarity[token] ** 2 for token in known))
        if (asked := embeddings.direction(text)) is not None:
            near += embeddings.products(self.directions, asked)
        told = sum((self.telling[token] for token in known), np.zeros(len(self.starts)))
        nearest = np.maximum.reduceat(near / 2, self.starts)
        nearness = NEAREST * nearest + TOGETHER * (1 - np.exp(-told / SURE)) - CHANCE
        return [(int(at), float(nearness[at])) for at in np.argsort(-nearness)[:MOST_THINGS] if nearness[at] > 0]


def themes(text: str, unexplained: float) -> tuple[Concept, ...]:
    """The words for what `text` is about, each worth the more the surer that is, and the more of its words are
    `unexplained`: who names a thing looks for that thing."""
    share = min(1, (unexplained - 1) / (UNEXPLAINED - 1))
    if share <= 0:
        return ()
    sayings, worth = _sayings(), defaultdict[str, float](float)
    for thing, nearness in sayings.nearest(text):
        for token in sayings.things[thing]:
            worth[token] += nearness
    return tuple(Concept((Way((token,)),), weight=weights().theme * share * its) for token, its in worth.items())


def about(names: Iterable[str]) -> tuple[Concept, ...]:
    """The words of `names` as what a question is surely about."""
    return tuple(Concept((Way((token,)),), weight=weights().theme) for token in analysis.query_terms(" ".join(names)))


@cache
def known_words() -> frozenset[str]:
    """The folded words of all sayings, which are no slips of the pen."""
    return frozenset(word for row in rows() for text in row for word in analysis.plain(text))


def rows() -> list[list[str]]:
    """Each thing by what it is called, and what is said of it."""
    return list(csv.reader(lines("sayings.csv")))


def _telling(holding: NDArray[np.intp], starts: NDArray[np.intp], numbers: NDArray[np.intp]) -> NDArray[np.float64]:
    """How much a token that these sayings hold tells of each thing: by how much more often it is said of it than of all."""
    often = len(holding) / numbers.sum()
    held = np.bincount(np.searchsorted(starts, holding, side="right") - 1, minlength=len(starts))
    return np.maximum(np.log((held + UNHEARD * often) / (numbers + UNHEARD) / often), 0)


@cache
def _sayings() -> _Sayings:
    by_thing = rows()
    said = [frozenset(analysis.tokens(text)) for row in by_thing for text in row]
    often = Counter(token for tokens in said for token in tokens)
    rarity = {token: math.log(len(said) / number) for token, number in often.items()}
    nowhere = np.zeros(embeddings.DIMENSIONS, np.float32)
    directions = [embeddings.direction(text) for row in by_thing for text in row]
    holding = defaultdict(list)
    for at, tokens in enumerate(said):
        for token in tokens:
            holding[token].append(at)
    starts = np.cumsum([0, *(len(row) for row in by_thing[:-1])])
    numbers = np.array([len(row) for row in by_thing])
    return _Sayings(
        things=tuple(analysis.remove_stop_words(tuple(dict.fromkeys(analysis.tokens(thing)))) for thing, *_ in by_thing),
        starts=starts,
        directions=np.array([nowhere if direction is None else direction for direction in directions]),
        holding={token: np.array(its) for token, its in holding.items()},
        telling={token: _telling(np.array(its), starts, numbers) for token, its in holding.items()},
        rarity=rarity,
        lengths=np.array([math.sqrt(sum(rarity[token] ** 2 for token in tokens)) or 1 for tokens in said]),
    )
