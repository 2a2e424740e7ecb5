"""Whether a long message speaks of danger. What a tale tells stands between its words, where the linear model of
`crisis/classifier.py` hears nothing but the words: so a sentence model reads it, whose last layers learned from judged messages.

The model is `data/danger_reader.npz`; `search.training.crisis_encoder` makes it. It is loaded at the first message that is long,
or that the linear model is unsure of, and asks nobody: what families type stays in this process."""

import math

from search.semantic import shared_layers
from search.semantic.encoder import ended, judged

# Above this a message speaks of danger: chosen on judged messages that were held back (docs/search-engineering.md).
THRESHOLD = -2.5


def score(text: str) -> float:
    """How much the stretch of `text` that sounds most like danger does.

    Raises FloatingPointError for a score that is not finite: NaN would compare as "no danger"."""
    _, weights = shared_layers.load_model()
    highest = float(judged(ended(shared_layers.begun(text), weights), weights).max())
    if not math.isfinite(highest):
        raise FloatingPointError("The sentence classifier's score is not finite.")
    return highest
