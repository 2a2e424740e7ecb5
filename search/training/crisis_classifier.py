"""Learns the weights of `search.crisis.classifier` from judged sentences, and writes them:

    python manage.py shell -c "from search.training import crisis_classifier; crisis_classifier.main()"

Logistic regression, the same every time. Run it after a sentence was added; nobody needs it to search."""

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

SEEN_AT_LEAST = 2
STEPS = 300
PACE = 0.1
PULL_TO_ZERO = 0.2
# Help shown needlessly costs a glance; help not shown may cost a life.
MISSED_COSTS = 7.0
SMALLEST = 0.1


def sentences(name: str = "danger_sentences.csv") -> list[tuple[str, bool]]:
    """The judged sentences of a data file, and whether each speaks of danger."""
    with (analysis.DATA / name).open(newline="", encoding="utf-8") as file:
        return [(row["words"], row["danger"] == "yes") for row in csv.DictReader(file)]


def examples() -> list[tuple[str, bool]]:
    """The sentences to learn from: ordinary ones also as said of somebody, each in the turn of another carrier, and all of
    them beside another; and long tales of an ordinary life."""
    carriers = cycle(lines("danger_carriers.txt"))
    judged = sentences()
    carried = [(f"{next(carriers)} {text}", False) for text, is_danger in judged if not is_danger]
    return [*judged, *carried, *_in_one_breath(judged), *((tale, False) for tale in _tales())]


def _in_one_breath(judged: Sequence[tuple[str, bool]]) -> Iterator[tuple[str, bool]]:
    """Each sentence with an ordinary one: a long tale is no danger for being long, and danger may stand anywhere in it."""
    ordinary = [text for text, is_danger in judged if not is_danger]
    for at, text in enumerate(ordinary):
        yield f"{text} {ordinary[(7 * at + 3) % len(ordinary)]}", False
    for at, text in enumerate(text for text, is_danger in judged if is_danger):
        other = ordinary[(11 * at + 5) % len(ordinary)]
        yield f"{text} {other}" if at % 4 else f"{other} {text}", True


def _tales() -> Iterator[str]:
    """What families say of three things that are no danger, in one breath."""
    ordinary = [
        said
        for called, *all_said in example_phrases.rows()
        if not crisis_detection.is_crisis_service([called])
        for said in all_said
    ]
    told = [said for said in ordinary if not crisis_detection.is_named(said)]
    third = len(told) // 3
    for tale in zip(told, told[third:], told[2 * third :], strict=False):
        yield " ".join(tale)


def _heard(text: str, is_danger: bool) -> Iterator[set[str]]:
    """The features to learn from a sentence: no piece of an ordinary one is danger, but who knows which piece of another is."""
    read, stems = crisis_detection.classifier_input(text)
    for piece in [(read, stems)] if is_danger else classifier.sliding_windows(read, stems):
        yield classifier.extract_features(*piece)


def learned() -> dict[str, float]:
    """The weight of each feature, and of what is always there."""
    judged = [(found, is_danger) for text, is_danger in examples() for found in _heard(text, is_danger)]
    times: dict[str, int] = {}
    for found, _ in judged:
        for each in found:
            times[each] = times.get(each, 0) + 1
    column = {each: at for at, each in enumerate(sorted(each for each, seen in times.items() if seen >= SEEN_AT_LEAST))}
    present = [np.array(sorted(column[each] for each in found if each in column), np.int64) for found, _ in judged]
    truth = np.array([is_danger for _, is_danger in judged], np.float64)
    weight = _fitted(present, truth, len(column))
    kept = {each: round(float(weight[at]), 3) for each, at in column.items() if abs(weight[at]) >= SMALLEST}
    return {classifier.BIAS: round(float(weight[-1]), 3)} | kept


def _fitted(present: list[NDArray[np.int64]], truth: NDArray[np.float64], width: int) -> NDArray[np.float64]:
    """Weights of `width` features, and of what is always there, by Adam: few steps, no chance in them. `present`
    are the features of each sentence."""
    rows = np.repeat(np.arange(len(present)), [len(each) for each in present])
    columns = np.concatenate(present)
    share = np.array([1 / max(1, len(each)) ** 0.5 for each in present])
    costs = np.where(truth == 1, MISSED_COSTS, 1)
    weight, mean, square = (np.zeros(width + 1) for _ in range(3))
    for step in range(1, STEPS + 1):
        said = share * np.bincount(rows, weight[columns], len(present)) + weight[-1]
        error = (1 / (1 + np.exp(-said)) - truth) * costs
        slope = np.append(np.bincount(columns, (error * share)[rows], width) + PULL_TO_ZERO * weight[:-1], error.sum())
        mean = 0.9 * mean + 0.1 * slope
        square = 0.999 * square + 0.001 * slope**2
        weight = weight - PACE * (mean / (1 - 0.9**step)) / (np.sqrt(square / (1 - 0.999**step)) + 1e-8)
    return weight


def main() -> None:
    """Writes the table of weights."""
    with (analysis.DATA / "danger_weights.csv").open("w", newline="", encoding="utf-8") as file:
        writer = csv.writer(file, lineterminator="\n")
        writer.writerow(("feature", "weight"))
        writer.writerows(learned().items())
