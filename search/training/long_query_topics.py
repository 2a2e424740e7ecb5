"""Makes `data/thing_reader.npz`, which tells by what a sentence model makes of a question which thing it is about:

    python -m search.training.long_query_topics FOLDER

FOLDER holds the files of all-MiniLM-L6-v2 (Apache-2.0 licence). The model stays as it is, so that it understands what is said
in ways that nobody wrote down here; what is learned is a layer of its own behind it, from what is asked and offered for each
thing (`data/asked_and_offered.csv`, `asked_sideways.csv`, the sayings). The same every time, in ten minutes."""

import sys
from collections.abc import Sequence
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from search.lib.data_files import rows
from search.semantic import long_query_topics, topics
from search.semantic.encoder import Floats, last_layers, small
from search.training import word_vectors
from search.training.embedding_table import Model
from search.training.optimiser import descended

# So many numbers stand between what a text means and the things.
BETWEEN = 1024
STEPS = 3500
TOGETHER = 256
PACE = 0.002
# This share of the numbers between is left out at each step, by chance: then none relies on another.
LEFT_OUT = 0.5
# How much of themselves the weights lose at each step for every step of the pace.
FORGOTTEN = 0.02
FINEST = 127


def texts() -> list[tuple[str, int]]:
    """What is said of the things, with the number of each."""
    number = {name: at for at, name in enumerate(topics.names())}
    said = [(text, number[thing]) for thing, _, text in word_vectors.texts()]
    return said + [(row["text"], number[row["thing"]]) for row in rows("asked_sideways.csv")]


def learned(meant: Floats, things_of: NDArray[np.int64], steps: int = STEPS) -> dict[str, Floats]:
    """The matrices that tell by what texts mean, one a row, which of the things each is about."""
    chance = np.random.default_rng(0)
    shapes = {
        "between.weight": (BETWEEN, meant.shape[1]),
        "between.bias": (BETWEEN,),
        "thing.weight": (int(things_of.max()) + 1, BETWEEN),
        "thing.bias": (int(things_of.max()) + 1,),
    }
    start = np.concatenate(
        [
            (chance.uniform(-1, 1, shape) / np.sqrt(shapes[f"{name.partition('.')[0]}.weight"][1]))
            .astype(np.float32)
            .ravel()
            for name, shape in shapes.items()
        ]
    )

    def slope_at(flat: Floats) -> Floats:
        weights = _parted(flat, shapes)
        some = chance.integers(len(meant), size=TOGETHER)
        heard = long_query_topics.LOUDNESS * meant[some]
        between = np.maximum(heard @ weights["between.weight"].T + weights["between.bias"], 0)
        between *= (chance.random(between.shape, np.float32) > LEFT_OUT) / np.float32(1 - LEFT_OUT)
        wrong = np.exp(between @ weights["thing.weight"].T + weights["thing.bias"])
        wrong /= wrong.sum(axis=1, keepdims=True)
        wrong[np.arange(TOGETHER), things_of[some]] -= 1
        wrong /= TOGETHER
        back = wrong @ weights["thing.weight"] * (between > 0) / np.float32(1 - LEFT_OUT)
        slopes = (back.T @ heard, back.sum(axis=0), wrong.T @ between, wrong.sum(axis=0))
        return np.concatenate([slope.ravel() for slope in slopes])

    return _parted(descended(start, slope_at, steps=steps, pace=PACE, forgotten=FORGOTTEN), shapes)


def _parted(flat: Floats, shapes: dict[str, tuple[int, ...]]) -> dict[str, Floats]:
    ends = np.cumsum([int(np.prod(shape)) for shape in shapes.values()])
    parts = np.split(flat, ends[:-1])
    return {name: part.reshape(shape) for (name, shape), part in zip(shapes.items(), parts, strict=True)}


def write(folder: Path, weights: dict[str, Floats]) -> None:
    """Writes them, with the last layers of the model in `folder`, which `danger_reader.npz` has not as they were."""
    names = np.frombuffer("\n".join(topics.names()).encode(), np.uint8)
    arrays = small(last_layers(folder) | weights, lambda name: FINEST)
    np.savez_compressed(long_query_topics.FILE, names=names, **arrays)


def main(arguments: Sequence[str]) -> None:
    """Learns, and writes the matrices."""
    folder = Path(arguments[0])
    said = texts()
    meant = Model(folder).directions([text for text, _ in said])
    write(folder, learned(meant, np.array([thing for _, thing in said])))


if __name__ == "__main__":
    main(sys.argv[1:])
