"""Fine-tune word vectors by contrastive learning (van den Oord et al., 2018).

Queries move towards service descriptions on the same topic and away from others, so that "wide awake at 3am" is
close to "sleep clinic". The pairs come from `data/asked_and_offered.csv` and the example phrases. Training is
deterministic, and `search.training.embedding_table` runs it.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence

import numpy as np
from numpy.typing import NDArray

from search.lib import analysis, data_files
from search.semantic import example_phrases
from search.training.optimiser import adam

STEPS = 1200
LEARNING_RATE = 0.003
# Topics per batch, and the inverse softmax temperature.
BATCH_SIZE = 100
INVERSE_TEMPERATURE = 20.0
# Regularisation towards the pretrained vectors, so that rare words keep their meaning.
REGULARIZATION = 1e-3

Floats = NDArray[np.float32]
Numbers = NDArray[np.int64]


def pairs(numbers: Mapping[str, int]) -> list[tuple[list[Numbers], list[Numbers]]]:
    """Return each topic's queries and service descriptions, as arrays of word indices."""
    queries: dict[str, list[Numbers]] = defaultdict(list)
    descriptions: dict[str, list[Numbers]] = defaultdict(list)
    for topic, is_query, text in texts():
        if known := [numbers[word] for word in analysis.plain(text) if word in numbers]:
            (queries if is_query else descriptions)[topic].append(np.array(known))
    return [(queries[topic], descriptions[topic]) for topic in queries]


def texts() -> Iterator[tuple[str, bool, str]]:
    """Yield (topic, is_query, text) for each training text."""
    for name, *phrases in example_phrases.rows():
        topic = name.partition(",")[0]
        yield topic, False, name
        yield from ((topic, True, text) for text in phrases)
    for row in data_files.rows("asked_and_offered.csv"):
        yield row["thing"], row["kind"] == "ask", row["text"]


def train(directions: Floats, topics: Sequence[tuple[Sequence[Numbers], Sequence[Numbers]]]) -> Floats:
    """Return the word vectors, fine-tuned on each topic's queries and descriptions."""
    rng = np.random.default_rng(0)

    def gradient_at(tuned: Floats) -> Floats:
        batch = [topics[at] for at in rng.permutation(len(topics))[:BATCH_SIZE]]
        queries, descriptions = (
            [texts[rng.integers(len(texts))] for texts in side] for side in zip(*batch, strict=True)
        )
        return _gradient(tuned, queries, descriptions) + REGULARIZATION * (tuned - directions)

    return adam(directions, gradient_at, steps=STEPS, pace=LEARNING_RATE)


def _gradient(vectors: Floats, queries: Sequence[Numbers], descriptions: Sequence[Numbers]) -> Floats:
    """Return the gradient of the symmetric contrastive loss with respect to the word vectors."""
    questions, question_lengths = _embed(vectors, queries)
    answers, answer_lengths = _embed(vectors, descriptions)
    similarity = np.exp(INVERSE_TEMPERATURE * (questions @ answers.T - 1))
    error = (
        similarity / similarity.sum(axis=0)
        + similarity / similarity.sum(axis=1, keepdims=True)
        - 2 * np.eye(len(similarity))
    )
    error *= INVERSE_TEMPERATURE / 2 / len(similarity)
    gradient = np.zeros_like(vectors)
    for texts, units, lengths, of_units in (
        (queries, questions, question_lengths, error @ answers),
        (descriptions, answers, answer_lengths, error.T @ questions),
    ):
        across = (of_units - units * (units * of_units).sum(axis=1, keepdims=True)) / lengths
        np.add.at(gradient, np.concatenate(texts), np.repeat(across, [len(text) for text in texts], axis=0))
    return gradient


def _embed(vectors: Floats, texts: Sequence[Numbers]) -> tuple[Floats, Floats]:
    """Return each text's unit vector, and its norm before normalisation."""
    starts = np.cumsum([0, *(len(text) for text in texts[:-1])])
    sums = np.add.reduceat(vectors[np.concatenate(texts)], starts)
    lengths = np.linalg.norm(sums, axis=1, keepdims=True) + np.float32(1e-8)
    return sums / lengths, lengths
