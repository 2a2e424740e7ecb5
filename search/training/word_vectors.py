"""Learns what words mean when families and services use them: "wide awake at 3am" shall point where "sleep clinic" does. The
directions that words have in English are turned until what families ask for a thing points towards what is offered for it, and away from
what is offered for anything else (contrastive learning: van den Oord et al., 2018). The pairs stand in
`data/asked_and_offered.csv`, with the sayings; `search.training.embedding_table` does this whenever it makes the table. The same every time."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

import numpy as np
from numpy.typing import NDArray

from search.lib import analysis, data_files
from search.semantic import example_phrases
from search.training.optimiser import descended

STEPS = 1200
PACE = 0.003
# So many things are told apart at a time, and so sharply.
TOGETHER = 100
SHARPNESS = 20.0
# What is said too seldom to be learned keeps the meaning that it has in English.
PULL_BACK = 1e-3

Floats = NDArray[np.float32]
Numbers = NDArray[np.int64]


def pairs(numbers: Mapping[str, int]) -> list[tuple[list[Numbers], list[Numbers]]]:
    """For each thing what is asked and what is offered, each text as the `numbers` of its known words."""
    asked: dict[str, list[Numbers]] = defaultdict(list)
    offered: dict[str, list[Numbers]] = defaultdict(list)
    for thing, is_asked, text in texts():
        if known := [numbers[word] for word in analysis.plain(text) if word in numbers]:
            (asked if is_asked else offered)[thing].append(np.array(known))
    return [(asked[thing], offered[thing]) for thing in asked]


def texts() -> Iterator[tuple[str, bool, str]]:
    """The thing that each text is about, whether it asks for it, and the text."""
    for called, *said in example_phrases.rows():
        thing = called.partition(",")[0]
        yield thing, False, called
        yield from ((thing, True, text) for text in said)
    for row in data_files.rows("asked_and_offered.csv"):
        yield row["thing"], row["kind"] == "ask", row["text"]


def learned(directions: Floats, things: Sequence[tuple[Sequence[Numbers], Sequence[Numbers]]]) -> Floats:
    """The directions of all words, turned by what is asked and offered for `things`."""
    chance = np.random.default_rng(0)

    def slope_at(turned: Floats) -> Floats:
        some = [things[at] for at in chance.permutation(len(things))[:TOGETHER]]
        asked, offered = ([texts[chance.integers(len(texts))] for texts in side] for side in zip(*some, strict=True))
        return _slope(turned, asked, offered) + PULL_BACK * (turned - directions)

    return descended(directions, slope_at, steps=STEPS, pace=PACE)


def _slope(directions: Floats, asked: Sequence[Numbers], offered: Sequence[Numbers]) -> Floats:
    """How the mistakes in telling which of `offered` answers which of `asked` grow with each number of `directions`."""
    questions, question_lengths = _together(directions, asked)
    answers, answer_lengths = _together(directions, offered)
    alike = np.exp(SHARPNESS * (questions @ answers.T - 1))
    taken = alike / alike.sum(axis=0) + alike / alike.sum(axis=1, keepdims=True) - 2 * np.eye(len(alike))
    taken *= SHARPNESS / 2 / len(alike)
    slope = np.zeros_like(directions)
    for texts, units, lengths, of_units in (
        (asked, questions, question_lengths, taken @ answers),
        (offered, answers, answer_lengths, taken.T @ questions),
    ):
        across = (of_units - units * (units * of_units).sum(axis=1, keepdims=True)) / lengths
        np.add.at(slope, np.concatenate(texts), np.repeat(across, [len(text) for text in texts], axis=0))
    return slope


def _together(directions: Floats, texts: Sequence[Numbers]) -> tuple[Floats, Floats]:
    """The direction of each text, one unit long, and how long the sum of its words' is."""
    starts = np.cumsum([0, *(len(text) for text in texts[:-1])])
    sums = np.add.reduceat(directions[np.concatenate(texts)], starts)
    lengths = np.linalg.norm(sums, axis=1, keepdims=True) + np.float32(1e-8)
    return sums / lengths, lengths
