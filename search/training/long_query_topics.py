"""Train the long-query topic classifier, `data/thing_reader.npz`. It is deterministic and takes ten minutes.

    python -m search.training.long_query_topics FOLDER

FOLDER holds all-MiniLM-L6-v2 (Apache-2.0). The encoder stays frozen, so that it generalises to unseen wording. Only
the head is trained, on `asked_and_offered.csv`, `asked_sideways.csv` and the example phrases.
"""

import sys
from collections.abc import Sequence
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from search.lib.data_files import rows
from search.semantic import long_query_topics, topics
from search.semantic.encoder import Floats, last_layers, quantize
from search.training import word_vectors
from search.training.embedding_table import Model
from search.training.optimiser import adam

HIDDEN_SIZE = 1024
STEPS = 3500
BATCH_SIZE = 256
LEARNING_RATE = 0.002
DROPOUT = 0.5
WEIGHT_DECAY = 0.02
QUANTIZATION_RANGE = 127


def texts() -> list[tuple[str, int]]:
    """Return (text, topic index) for each training example."""
    number = {name: at for at, name in enumerate(topics.names())}
    examples = [(text, number[topic]) for topic, _, text in word_vectors.texts()]
    return examples + [(row["text"], number[row["thing"]]) for row in rows("asked_sideways.csv")]


def train(embeddings: Floats, labels: NDArray[np.int64], steps: int = STEPS) -> dict[str, Floats]:
    """Train the classification head on sentence embeddings and their topic labels."""
    rng = np.random.default_rng(0)
    shapes = {
        "between.weight": (HIDDEN_SIZE, embeddings.shape[1]),
        "between.bias": (HIDDEN_SIZE,),
        "thing.weight": (int(labels.max()) + 1, HIDDEN_SIZE),
        "thing.bias": (int(labels.max()) + 1,),
    }
    start = np.concatenate(
        [
            (rng.uniform(-1, 1, shape) / np.sqrt(shapes[f"{name.partition('.')[0]}.weight"][1]))
            .astype(np.float32)
            .ravel()
            for name, shape in shapes.items()
        ]
    )

    def gradient_at(flat: Floats) -> Floats:
        weights = _unflatten(flat, shapes)
        batch = rng.integers(len(embeddings), size=BATCH_SIZE)
        inputs = long_query_topics.INPUT_SCALE * embeddings[batch]
        hidden = np.maximum(inputs @ weights["between.weight"].T + weights["between.bias"], 0)
        hidden *= (rng.random(hidden.shape, np.float32) > DROPOUT) / np.float32(1 - DROPOUT)
        error = np.exp(hidden @ weights["thing.weight"].T + weights["thing.bias"])
        error /= error.sum(axis=1, keepdims=True)
        error[np.arange(BATCH_SIZE), labels[batch]] -= 1
        error /= BATCH_SIZE
        back = error @ weights["thing.weight"] * (hidden > 0) / np.float32(1 - DROPOUT)
        gradients = (back.T @ inputs, back.sum(axis=0), error.T @ hidden, error.sum(axis=0))
        return np.concatenate([gradient.ravel() for gradient in gradients])

    return _unflatten(adam(start, gradient_at, steps=steps, pace=LEARNING_RATE, forgotten=WEIGHT_DECAY), shapes)


def _unflatten(flat: Floats, shapes: dict[str, tuple[int, ...]]) -> dict[str, Floats]:
    ends = np.cumsum([int(np.prod(shape)) for shape in shapes.values()])
    parts = np.split(flat, ends[:-1])
    return {name: part.reshape(shape) for (name, shape), part in zip(shapes.items(), parts, strict=True)}


def write(folder: Path, weights: dict[str, Floats]) -> None:
    """Save the head with the encoder's original final layers, since those in `danger_reader.npz` are fine-tuned."""
    names = np.frombuffer("\n".join(topics.names()).encode(), np.uint8)
    arrays = quantize(last_layers(folder) | weights, lambda name: QUANTIZATION_RANGE)
    np.savez_compressed(long_query_topics.FILE, names=names, **arrays)


def main(arguments: Sequence[str]) -> None:
    """Train the classifier and save it."""
    folder = Path(arguments[0])
    examples = texts()
    embeddings = Model(folder).directions([text for text, _ in examples])
    write(folder, train(embeddings, np.array([topic for _, topic in examples])))


if __name__ == "__main__":
    main(sys.argv[1:])
