"""A topic classifier for long queries that name no topic: "went tesco, he laid on the floor, everyone tutting".

It runs the shared encoder layers, the two original final layers and a small classification head.
`search.training.long_query_topics` builds `data/thing_reader.npz`. The weights load on first use, and no external
service is called.
"""

from collections.abc import Mapping
from functools import cache

import numpy as np

from search.lib.analysis import DATA
from search.lib.request_cache import cache_per_request
from search.semantic import shared_layers, topics
from search.semantic.encoder import Floats, dequantize, run_final_layers
from search.semantic.shared_arrays import load_shared

FILE = DATA / "thing_reader.npz"
# Shorter queries use the word vector classifier in `semantic/topics.py`.
MIN_WORDS = 7
# The unit-length sentence embedding is scaled up for the head.
INPUT_SCALE = np.float32(9)


@cache_per_request
def probabilities(text: str) -> Floats:
    """Return the probability of each topic, in the order of `topics.names()`."""
    weights = _weights()
    pooled = run_final_layers(shared_layers.encode_shared(text), weights).mean(axis=(0, 1))
    inputs = INPUT_SCALE * pooled / np.linalg.norm(pooled)
    hidden = np.maximum(weights["between.weight"] @ inputs + weights["between.bias"], 0)
    logits = weights["thing.weight"] @ hidden + weights["thing.bias"]
    powers: Floats = np.exp(logits - logits.max())
    return powers / powers.sum()


@cache
def _weights() -> Mapping[str, Floats]:
    with np.load(FILE) as file:
        weights = dict(load_shared(FILE, lambda: dequantize(file, but=("names",))))
        names = file["names"].tobytes().decode().split("\n")
    # Reorder to match `topics.names()`. Topics that this model was not trained on get probability 0.
    weights["thing.weight"] = np.append(
        weights["thing.weight"], np.zeros((1, weights["thing.weight"].shape[1]), np.float32), axis=0
    )
    weights["thing.bias"] = np.append(weights["thing.bias"], np.float32(-np.inf))
    order = [names.index(name) if name in names else -1 for name in topics.names()]
    return weights | {name: weights[name][order] for name in ("thing.weight", "thing.bias")}
