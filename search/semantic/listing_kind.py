"""What kind of thing a listing is where nobody said so: a feed that knows no kinds calls a youth club a service. Its own
words tell, by which things they are about (`search.semantic.topics`)."""

from functools import cache

import numpy as np
from numpy.typing import NDArray

from search.lib import data_files
from search.semantic import embeddings, topics

# So much of what a text is about has to be of a kind: it finds nine in ten activities, and takes one in ten services for one.
LIKELY = 0.4


def told(text: str) -> frozenset[str]:
    """The codes of the kinds that `text`, by which a listing describes itself, is likely of."""
    direction = embeddings.direction(text)
    if direction is None:
        return frozenset()
    shares = topics.shares(direction)
    return frozenset(kind for kind, its in _of_kind().items() if shares[its].sum() > LIKELY)


@cache
def _of_kind() -> dict[str, NDArray[np.bool_]]:
    """Which of the things are of each kind."""
    pairs = {(row["kind"], row["thing"]) for row in data_files.rows("things_by_kind.csv")}
    return {kind: np.array([(kind, name) in pairs for name in topics.names()]) for kind in {kind for kind, _ in pairs}}
