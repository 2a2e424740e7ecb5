"""Train the linear crisis classifier on the model-labelled sentences, by deterministic logistic regression.

After adding sentences, run this in `signpost shell`:

    from search.training import crisis_classifier; crisis_classifier.main()
"""

import csv
from collections.abc import Iterator, Sequence
from itertools import cycle

import numpy as np
from numpy.typing import NDArray

from search.crisis import classifier
from search.crisis import detection as crisis_detection
from search.lib import analysis
from search.lib.data_files import lines
from search.semantic import example_phrases

MIN_FEATURE_COUNT = 2
STEPS = 300
LEARNING_RATE = 0.1
L2_PENALTY = 0.2
# A false alarm costs a glance, but a miss may cost a life.
POSITIVE_WEIGHT = 7.0
MIN_WEIGHT = 0.1


def sentences(name: str = "danger_sentences.csv") -> list[tuple[str, bool]]:
    """Return (text, is_crisis) for each row of a data file."""
    with (analysis.DATA / name).open(newline="", encoding="utf-8") as file:
        return [(row["words"], row["danger"] == "yes") for row in csv.DictReader(file)]


def examples() -> list[tuple[str, bool]]:
    """Return the augmented training set: sentences, negatives with carrier phrases, pairs and long negatives."""
    carriers = cycle(lines("danger_carriers.txt"))
    labelled = sentences()
    carried = [(f"{next(carriers)} {text}", False) for text, is_danger in labelled if not is_danger]
    return [*labelled, *carried, *_sentence_pairs(labelled), *((narrative, False) for narrative in _long_negatives())]


def _sentence_pairs(labelled: Sequence[tuple[str, bool]]) -> Iterator[tuple[str, bool]]:
    """Join each sentence to a negative one, so that neither length nor position predicts a crisis."""
    ordinary = [text for text, is_danger in labelled if not is_danger]
    for at, text in enumerate(ordinary):
        yield f"{text} {ordinary[(7 * at + 3) % len(ordinary)]}", False
    for at, text in enumerate(text for text, is_danger in labelled if is_danger):
        other = ordinary[(11 * at + 5) % len(ordinary)]
        yield f"{text} {other}" if at % 4 else f"{other} {text}", True


def _long_negatives() -> Iterator[str]:
    """Yield long negative examples, each made of three example phrases."""
    ordinary = [
        phrase
        for topic, *phrases in example_phrases.rows()
        if not crisis_detection.is_crisis_service([topic])
        for phrase in phrases
    ]
    safe = [phrase for phrase in ordinary if not crisis_detection.is_named(phrase)]
    third = len(safe) // 3
    for triple in zip(safe, safe[third:], safe[2 * third :], strict=False):
        yield " ".join(triple)


def _feature_sets(text: str, is_danger: bool) -> Iterator[set[str]]:
    """Yield training features: each window of a negative example, or the whole of a positive one."""
    words, stems = crisis_detection.classifier_input(text)
    for window in [(words, stems)] if is_danger else classifier.sliding_windows(words, stems):
        yield classifier.extract_features(*window)


def train() -> dict[str, float]:
    """Return the weight of each feature, and the bias."""
    labelled = [(features, is_danger) for text, is_danger in examples() for features in _feature_sets(text, is_danger)]
    counts: dict[str, int] = {}
    for features, _ in labelled:
        for feature in features:
            counts[feature] = counts.get(feature, 0) + 1
    column = {
        feature: at
        for at, feature in enumerate(sorted(feature for feature, seen in counts.items() if seen >= MIN_FEATURE_COUNT))
    }
    present = [
        np.array(sorted(column[feature] for feature in features if feature in column), np.int64)
        for features, _ in labelled
    ]
    labels = np.array([is_danger for _, is_danger in labelled], np.float64)
    weight = _fit(present, labels, len(column))
    kept = {feature: round(float(weight[at]), 3) for feature, at in column.items() if abs(weight[at]) >= MIN_WEIGHT}
    return {classifier.BIAS: round(float(weight[-1]), 3)} | kept


def _fit(present: list[NDArray[np.int64]], labels: NDArray[np.float64], width: int) -> NDArray[np.float64]:
    """Fit `width` weights and a bias with full-batch Adam. `present` holds each example's feature indices."""
    rows = np.repeat(np.arange(len(present)), [len(features) for features in present])
    columns = np.concatenate(present)
    share = np.array([1 / max(1, len(features)) ** 0.5 for features in present])
    costs = np.where(labels == 1, POSITIVE_WEIGHT, 1)
    weight, mean, square = (np.zeros(width + 1) for _ in range(3))
    for step in range(1, STEPS + 1):
        logits = share * np.bincount(rows, weight[columns], len(present)) + weight[-1]
        error = (1 / (1 + np.exp(-logits)) - labels) * costs
        gradient = np.append(np.bincount(columns, (error * share)[rows], width) + L2_PENALTY * weight[:-1], error.sum())
        mean = 0.9 * mean + 0.1 * gradient
        square = 0.999 * square + 0.001 * gradient**2
        weight = weight - LEARNING_RATE * (mean / (1 - 0.9**step)) / (np.sqrt(square / (1 - 0.999**step)) + 1e-8)
    return weight


def main() -> None:
    """Train the classifier and write `danger_weights.csv`."""
    with (analysis.DATA / "danger_weights.csv").open("w", newline="", encoding="utf-8") as file:
        writer = csv.writer(file, lineterminator="\n")
        writer.writerow(("feature", "weight"))
        writer.writerows(train().items())
