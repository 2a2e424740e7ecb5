"""The sentence encoder's first layers, which run once per query for both the crisis and the topic classifier.

Their weights are stored in the same file as the crisis classifier's own layers."""

import threading
from collections.abc import Mapping
from functools import cache

import numpy as np

from search.lib.analysis import DATA
from search.lib.request_cache import cache_per_request
from search.semantic.encoder import EMBEDDED, SCALES, Floats, SentenceModel, SmallRows, whole
from search.semantic.shared_arrays import shared

FILE = DATA / "danger_reader.npz"
# So many pieces of words are read at a time, and it learned from no more. Danger may stand anywhere in a longer message,
# so that is read in stretches, each overlapping with the next.
STRETCH = 94
STEP = 47
# Nobody hands over more (`crisis/detection.py`), unless it is made of signs to keep us busy.
MOST_PIECES = 4 * STRETCH

_loading = threading.Lock()


@cache_per_request
def begun(text: str) -> Floats:
    """What `text` means as far as the layers that all readers share, a stretch a row. Who listened for danger has read it
    for those who ask what it is about (`semantic/long_query_topics.py`)."""
    model, _ = load_model()
    pieces = model.parted(text)[:MOST_PIECES]
    last = max(0, len(pieces) - STRETCH)
    return model.begun(np.array([model.framed(pieces[at : at + STRETCH]) for at in (*range(0, last, STEP), last)]))


def load_model() -> tuple[SentenceModel, Mapping[str, Floats]]:
    """Return the model and its weights. The lock stops concurrent first requests from each loading a copy."""
    with _loading:
        return _reader()


@cache
def _reader() -> tuple[SentenceModel, Mapping[str, Floats]]:
    """The model, and the matrices that know danger."""
    with np.load(FILE) as file:
        pieces = file["pieces"].tobytes().decode().split("\n")
        # By far the largest matrix, of which a message needs some rows, stays small.
        rows = EMBEDDED, EMBEDDED + SCALES
        weights = shared(FILE, lambda: whole(file, but=("pieces", *rows)) | {name: file[name] for name in rows})
    return SentenceModel(SmallRows(*(weights[name] for name in rows)), weights, pieces), weights
