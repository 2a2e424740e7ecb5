"""Ranking weights. `data/ranking.csv` gives each value and its reason, and `tests/search/test_ranking.py` tests
them.
"""

import csv
from dataclasses import dataclass, fields
from functools import cache

from search.exceptions import SearchError
from search.lib.analysis import DATA

SOON_DAYS = 14
FRESH_DAYS = 183
OVERDUE_DAYS = 365


@dataclass(frozen=True, slots=True)
class Weights:
    """The weights of the four text fields, and the other scoring factors."""

    title: float
    other_names: float
    terms: float
    body: float
    synonym: float
    sibling: float
    miles_that_halve: float
    soon: float
    fresh: float
    overdue: float
    twin: float
    everyday: float
    meaning: float
    near: float
    theme: float

    @property
    def texts(self) -> tuple[float, float, float, float]:
        """The text field weights, in field order."""
        return self.title, self.other_names, self.terms, self.body


@cache
def weights() -> Weights:
    """Load the weights. Raises SearchError if one is missing or unknown."""
    with (DATA / "ranking.csv").open(newline="", encoding="utf-8") as file:
        table = {row["name"]: float(row["weight"]) for row in csv.DictReader(file)}
    if set(table) != {field.name for field in fields(Weights)}:
        raise SearchError("The names in data/ranking.csv do not match the fields of Weights.", code="invalid_weights")
    return Weights(**table)
