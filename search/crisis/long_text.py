"""A sentence classifier for long crisis messages, whose meaning the linear classifier misses.

It is a transformer with its last layers fine-tuned on model-labelled messages. `search.training.crisis_encoder`
builds `data/danger_reader.npz`. The model loads on first use and runs in this process, so users' text is never sent
elsewhere.
"""

import math

from search.semantic import shared_layers
from search.semantic.encoder import classification_head, run_final_layers

# The decision threshold, tuned on held-out messages.
THRESHOLD = -2.5


def score(text: str) -> float:
    """Return the highest crisis score of any window of `text`.

    Raises FloatingPointError for a score that is not finite, because NaN would compare as "no danger".
    """
    _, weights = shared_layers.load_model()
    highest = float(classification_head(run_final_layers(shared_layers.encode_shared(text), weights), weights).max())
    if not math.isfinite(highest):
        raise FloatingPointError("The sentence classifier's score is not finite.")
    return highest
