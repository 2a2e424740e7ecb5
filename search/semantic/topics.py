"""Which of the things that families ask a Local Offer for a text is about: "I cut hair on the floor, in ten visits" and "barber
for my autistic boy" share no word, and are about the same. `search.training.topics` learned each thing by what is asked
and offered for it. Pure."""

import csv
from functools import cache

import numpy as np
from numpy.typing import NDArray

from search.lib.analysis import DATA
from search.lib.data_files import lines

# So much of what a question is about is given to what else helps.
ELSE = np.float32(0.3)


def shares(direction: NDArray[np.float32]) -> NDArray[np.float32]:
    """How likely a text of that direction (`search.semantic.embeddings`) is about each of the things; together 1."""
    _, weights, bias = _table()
    telling: NDArray[np.float32] = weights @ direction + bias
    likely = np.exp(telling - telling.max())
    return likely / likely.sum()


def with_what_else_helps(shares: NDArray[np.float32]) -> NDArray[np.float32]:
    """The shares of a question, some of each given to what else helps: who looks for friends is helped by a youth club."""
    return (1 - ELSE) * shares + ELSE * (shares @ _helping())


def names() -> tuple[str, ...]:
    """What the things are called, in the order of their shares."""
    return _table()[0]


@cache
def _helping() -> NDArray[np.float32]:
    """For each thing how much each of the others helps with it; together 1. The second counts half of the first, and so on."""
    number = {name: at for at, name in enumerate(names())}
    # What nobody wrote down is helped by itself.
    helping = np.eye(len(number), dtype=np.float32)
    for thing, *others in csv.reader(lines("things_that_help.csv")):
        helping[number[thing]] = 0
        helping[number[thing], [number[other] for other in others]] = 1 / np.arange(1, len(others) + 1)
    return helping / helping.sum(axis=1, keepdims=True)


@cache
def _table() -> tuple[tuple[str, ...], NDArray[np.float32], NDArray[np.float32]]:
    with np.load(DATA / "thing_weights.npz", allow_pickle=False) as table:
        names = tuple(table["names"].tobytes().decode().split("\n"))
        return names, table["weights"].astype(np.float32), table["bias"].astype(np.float32)
