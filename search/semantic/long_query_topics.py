"""Which thing that families ask for a long question is about, read as a whole: "went tesco, he laid on the floor, everyone
tutting" has no word that says so. The sentence model that listens for danger (`crisis/long_text.py`) reads it as far as the
layers they share; its last two, as they were made, say what it means, and a layer of ours which thing that is.

The matrices are `data/thing_reader.npz`; `search.training.long_query_topics` makes them. They are loaded at the first long
question, and nobody else is asked."""

from collections.abc import Mapping
from functools import cache

import numpy as np

from search.lib.analysis import DATA
from search.lib.request_cache import cache_per_request
from search.semantic import shared_layers, topics
from search.semantic.encoder import Floats, ended, whole
from search.semantic.shared_arrays import shared

FILE = DATA / "thing_reader.npz"
# From so many words on a question is read as a whole. What is shorter is told by its words (`semantic/topics.py`).
LONG = 7
# What a text means is one unit long, which is too quiet for the layer behind it.
LOUDNESS = np.float32(9)


@cache_per_request
def shares(text: str) -> Floats:
    """How likely `text` is about each of the things, in the order of `semantic.topics.names()`; together 1."""
    weights = _weights()
    meant = ended(shared_layers.begun(text), weights).mean(axis=(0, 1))
    heard = LOUDNESS * meant / np.linalg.norm(meant)
    between = np.maximum(weights["between.weight"] @ heard + weights["between.bias"], 0)
    telling = weights["thing.weight"] @ between + weights["thing.bias"]
    likely: Floats = np.exp(telling - telling.max())
    return likely / likely.sum()


@cache
def _weights() -> Mapping[str, Floats]:
    with np.load(FILE) as file:
        weights = dict(shared(FILE, lambda: whole(file, but=("names",))))
        names = file["names"].tobytes().decode().split("\n")
    # In the order of the others, of which those that it did not learn are never meant.
    weights["thing.weight"] = np.append(
        weights["thing.weight"], np.zeros((1, weights["thing.weight"].shape[1]), np.float32), axis=0
    )
    weights["thing.bias"] = np.append(weights["thing.bias"], np.float32(-np.inf))
    order = [names.index(name) if name in names else -1 for name in topics.names()]
    return weights | {name: weights[name][order] for name in ("thing.weight", "thing.bias")}
