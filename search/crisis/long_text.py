"""Whether a long message speaks of danger. What a tale tells stands between its words, where the linear model of
`crisis/classifier.py` hears nothing but the words: so a sentence model reads it, whose last layers learned from judged messages.

The model is `data/danger_reader.npz`; `search.training.crisis_encoder` makes it. It is loaded at the first message that is long,
or that the linear model is unsure of, and asks nobody: what families type stays in this process."""

import math
import threading
from collections.abc import Mapping
from functools import cache

import numpy as np

from search.lib.analysis import DATA
from search.lib.request_cache import once_an_answer
from search.semantic.encoder import EMBEDDED, SCALES, Floats, SentenceModel, SmallRows, ended, judged, whole
from search.semantic.shared_arrays import shared

FILE = DATA / "danger_reader.npz"
# So many pieces of words are read at a time, and it learned from no more. Danger may stand anywhere in a longer message,
# so that is read in stretches, each overlapping with the next.
STRETCH = 94
STEP = 47
# Nobody hands over more (`crisis/detection.py`), unless it is made of signs to keep us busy.
MOST_PIECES = 4 * STRETCH
# Above this a message speaks of danger: chosen on judged messages that were held back (docs/search-engineering.md).
THRESHOLD = -2.5

_loading = threading.Lock()


def sounds_like_danger(text: str) -> bool:
    """Whether `text` speaks of danger."""
    return score(text) > THRESHOLD


def score(text: str) -> float:
    """How much the stretch of `text` that sounds most like danger does.

    Raises FloatingPointError for a score that is not finite: NaN would compare as "no danger"."""
    with _loading:
        _, weights = _reader()
    highest = float(judged(ended(begun(text), weights), weights).max())
    if not math.isfinite(highest):
        raise FloatingPointError("The sentence classifier's score is not finite.")
    return highest


@once_an_answer
def begun(text: str) -> Floats:
    """What `text` means as far as the layers that all readers share, a stretch a row. Who listened for danger has read it
    for those who ask what it is about (`semantic/long_query_topics.py`)."""
    with _loading:
        model, _ = _reader()
    pieces = model.parted(text)[:MOST_PIECES]
    last = max(0, len(pieces) - STRETCH)
    return model.begun(np.array([model.framed(pieces[at : at + STRETCH]) for at in (*range(0, last, STEP), last)]))


@cache
def _reader() -> tuple[SentenceModel, Mapping[str, Floats]]:
    """The model, and the matrices that know danger."""
    with np.load(FILE) as file:
        pieces = file["pieces"].tobytes().decode().split("\n")
        # By far the largest matrix, of which a message needs some rows, stays small.
        rows = EMBEDDED, EMBEDDED + SCALES
        weights = shared(FILE, lambda: whole(file, but=("pieces", *rows)) | {name: file[name] for name in rows})
    return SentenceModel(SmallRows(*(weights[name] for name in rows)), weights, pieces), weights
