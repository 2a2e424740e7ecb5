"""A sentence classifier for long crisis messages, whose meaning the linear classifier misses.

It is a transformer with its last layers fine-tuned on model-labelled messages. `search.training.crisis_encoder`
builds `data/encoder_crisis.onnx`. The model loads on first use and runs in this process, so users' text is never sent
elsewhere.
"""

import math

from search.lib.analysis import DATA
from search.semantic import shared_layers
from search.semantic.onnx_model import OnnxModel

MODEL = OnnxModel(DATA / "encoder_crisis.onnx")
# The decision threshold, tuned on held-out messages.
THRESHOLD = -2.5


def score(text: str) -> float:
    """Return the highest crisis score of any window of `text`.

    Raises FloatingPointError for a score that is not finite, because NaN would compare as "no danger".
    """
    highest = float(MODEL.run(shared_layers.encode_shared(text)).max())
    if not math.isfinite(highest):
        raise FloatingPointError("The sentence classifier's score is not finite.")
    return highest
