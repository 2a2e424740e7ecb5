"""Tell a wish for a day out from a search for an activity or for help, however each is worded.

A softmax classifier reads the sentence encoder's shared layers, the query's word vector and its topics.
`training.purposes` builds `data/purpose_weights.npz`.
"""

import logging
from functools import cache

import numpy as np

from search.lib.analysis import DATA
from search.query import Purpose
from search.semantic import embeddings, shared_layers, topics
from search.semantic.onnx_model import Floats

logger = logging.getLogger(__name__)

WEIGHTS = DATA / "purpose_weights.npz"
# In the classifier's order.
PURPOSES = (Purpose.OUTING, Purpose.ACTIVITY, Purpose.HELP)
# A wrong outing hides the answer, and a wrong request for help overrules a phrase such as "what's on".
MIN_PROBABILITIES = {Purpose.OUTING: 0.8, Purpose.ACTIVITY: 0.7, Purpose.HELP: 0.85}


def classify_purpose(text: str) -> Purpose | None:
    """Return the query's purpose, or None if it is not clear. Never raises."""
    try:
        shares = probabilities(text)
    except Exception:
        logger.exception("The purpose classifier failed; reading the query by its phrases alone.")
        return None
    likeliest = PURPOSES[int(shares.argmax())]
    if shares.max() < MIN_PROBABILITIES[likeliest]:
        return None
    return likeliest


def probabilities(text: str) -> Floats:
    """Return the probability of each of `PURPOSES`."""
    weights, bias = _table()
    logits = weights @ extract_features(text) + bias
    powers: Floats = np.exp(logits - logits.max())
    return powers / powers.sum()


def extract_features(text: str) -> Floats:
    sentence = shared_layers.encode_shared(text).mean(axis=(0, 1))
    vector = embeddings.word_vector(text)
    if vector is None:
        vector = np.zeros(embeddings.DIMENSIONS, np.float32)
    unit_sentence = sentence / np.linalg.norm(sentence)
    unit_topics = np.sqrt(topics.probabilities(vector))
    return np.concatenate([unit_sentence, vector, unit_topics])


@cache
def _table() -> tuple[Floats, Floats]:
    with np.load(WEIGHTS, allow_pickle=False) as table:
        return table["weights"], table["bias"]
