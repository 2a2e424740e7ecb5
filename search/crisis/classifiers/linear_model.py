"""A linear model of text features, stored in a CSV file with a row for each feature and a column for each output."""

import csv
from collections.abc import Iterable, Sequence
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

BIAS = "(always)"


class LinearModel:
    """The weights are in sorted arrays. A dictionary is four times the size, and each web worker would copy it."""

    def __init__(self, path: Path, outputs: Sequence[str]) -> None:
        names = []
        weights = []
        with path.open(newline="", encoding="utf-8") as file:
            for row in csv.DictReader(file):
                names.append(_encode(row["feature"]))
                weights.append([float(row[output]) for output in outputs])
        features = np.array(names)
        order = features.argsort()
        self._features = features[order]
        self._weights = np.array(weights)[order]
        self._bias = self._get_weights([BIAS])[0]

    def score(self, features: Iterable[str]) -> NDArray[np.float64]:
        """Return each output's log-odds. Each of the n known features has the value 1/√n, and others are ignored."""
        weights = self._get_weights(features)
        scores: NDArray[np.float64] = self._bias + weights.sum(axis=0) / max(1, len(weights)) ** 0.5
        return scores

    def _get_weights(self, features: Iterable[str]) -> NDArray[np.float64]:
        # NumPy would cut a longer name to the array's width, and it could then match another feature.
        names = [name for name in map(_encode, features) if len(name) <= self._features.itemsize]
        wanted = np.sort(np.array(names, self._features.dtype))
        positions = self._features.searchsorted(wanted).clip(max=len(self._features) - 1)
        is_known = self._features[positions] == wanted
        return self._weights[positions[is_known]]


def _encode(feature: str) -> bytes:
    return feature.encode(errors="surrogatepass")
