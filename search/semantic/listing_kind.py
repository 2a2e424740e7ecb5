"""Infer a listing's type from its text with the topic classifier, for feeds that call everything a service."""

from functools import cache

import numpy as np
from numpy.typing import NDArray

from search.lib import data_files
from search.semantic import embeddings, topics

# At this threshold, nine in ten activities are found and one in ten services is mistaken for one.
THRESHOLD = 0.4


def infer_kinds(text: str) -> frozenset[str]:
    """Return the likely `kind` codes for a listing's description."""
    vector = embeddings.word_vector(text)
    if vector is None:
        return frozenset()
    probabilities = topics.probabilities(vector)
    return frozenset(kind for kind, mask in _topics_by_kind().items() if probabilities[mask].sum() > THRESHOLD)


@cache
def _topics_by_kind() -> dict[str, NDArray[np.bool_]]:
    """Return a mask of the topics of each kind."""
    pairs = {(row["kind"], row["thing"]) for row in data_files.rows("topic_listing_types.csv")}
    return {kind: np.array([(kind, name) in pairs for name in topics.names()]) for kind in {kind for kind, _ in pairs}}
