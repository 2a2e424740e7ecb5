"""Learns the weights of `search.semantic.topics` from what is asked and offered for each thing (`data/asked_and_offered.csv`, with the
sayings), and writes them:

    python -m search.training.topics

Softmax regression, the same every time, in a minute. Run it after `search.training.embedding_table`, which moves all directions."""

import numpy as np
from numpy.typing import NDArray

from search.lib.analysis import DATA
from search.semantic import embeddings
from search.training import word_vectors
from search.training.optimiser import descended

STEPS = 1500
TOGETHER = 256
PACE = 0.08
# What was learned by heart is said with half the sureness: others say it otherwise.
SURENESS = 0.5

Floats = NDArray[np.float32]


def learned(directions: Floats, things: NDArray[np.int64]) -> tuple[Floats, Floats]:
    """The weights and the bias that tell by a direction which of `things` it is of."""
    chance = np.random.default_rng(0)
    inputs = np.append(directions, np.ones((len(directions), 1), np.float32), axis=1)

    def slope_at(weights: Floats) -> Floats:
        some = chance.integers(len(things), size=TOGETHER)
        likely = np.exp(inputs[some] @ weights.T)
        likely /= likely.sum(axis=1, keepdims=True)
        likely[np.arange(TOGETHER), things[some]] -= 1
        slope: Floats = likely.T @ inputs[some] / TOGETHER
        return slope

    nothing_known = np.zeros((things.max() + 1, inputs.shape[1]), np.float32)
    weights = (SURENESS * descended(nothing_known, slope_at, steps=STEPS, pace=PACE)).astype(np.float32)
    return weights[:, :-1], weights[:, -1]


def main() -> None:
    """Writes the table of weights."""
    known = [(thing, embeddings.direction(text)) for thing, _, text in word_vectors.texts()]
    told = [(thing, direction) for thing, direction in known if direction is not None]
    names = list(dict.fromkeys(thing for thing, _ in told))
    number = {name: at for at, name in enumerate(names)}
    weights, bias = learned(
        np.array([direction for _, direction in told]), np.array([number[thing] for thing, _ in told])
    )
    np.savez_compressed(
        DATA / "thing_weights.npz",
        names=np.frombuffer("\n".join(names).encode(), np.uint8),
        weights=weights.astype(np.float16),
        bias=bias.astype(np.float16),
    )


if __name__ == "__main__":
    main()
