"""The sentence encoder's first layers, which run once per query for both the crisis and the topic classifier.

Their weights are stored in the same file as the crisis classifier's own layers."""

import threading
from collections.abc import Mapping
from functools import cache

import numpy as np

from search.lib.analysis import DATA
from search.lib.request_cache import cache_per_request
from search.semantic.encoder import SCALES, WORD_EMBEDDINGS, Floats, QuantizedRows, SentenceModel, dequantize
from search.semantic.shared_arrays import load_shared

FILE = DATA / "danger_reader.npz"
# The window size in tokens, which is the most that the model was trained on. Longer messages use overlapping
# windows, because a crisis may be mentioned anywhere.
WINDOW_SIZE = 94
WINDOW_STEP = 47
# `crisis/detection.py` passes no more than this, unless the text is padded with punctuation to waste time.
MAX_TOKENS = 4 * WINDOW_SIZE

_loading = threading.Lock()


@cache_per_request
def encode_shared(text: str) -> Floats:
    """Return the shared layers' hidden states, one row per window. Cached so that both classifiers use one pass."""
    model, _ = load_model()
    pieces = model.parted(text)[:MAX_TOKENS]
    last = max(0, len(pieces) - WINDOW_SIZE)
    return model.begun(
        np.array(
            [model.add_special_tokens(pieces[at : at + WINDOW_SIZE]) for at in (*range(0, last, WINDOW_STEP), last)]
        )
    )


def load_model() -> tuple[SentenceModel, Mapping[str, Floats]]:
    """Return the model and its weights. The lock stops concurrent first requests from each loading a copy."""
    with _loading:
        return _load()


@cache
def _load() -> tuple[SentenceModel, Mapping[str, Floats]]:
    with np.load(FILE) as file:
        pieces = file["pieces"].tobytes().decode().split("\n")
        # The embedding matrix is by far the largest and only a few rows are needed, so it stays quantised.
        rows = WORD_EMBEDDINGS, WORD_EMBEDDINGS + SCALES
        weights = load_shared(
            FILE, lambda: dequantize(file, but=("pieces", *rows)) | {name: file[name] for name in rows}
        )
    return SentenceModel(QuantizedRows(*(weights[name] for name in rows)), weights, pieces), weights
