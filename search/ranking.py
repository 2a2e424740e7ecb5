"""Ranking weights. `data/ranking.csv` gives each value and its reason, and `tests/search/test_ranking.py` tests
them.
"""

import csv
from dataclasses import dataclass, fields
from functools import cache

from search.documents import (
    HAS_WAIT,
    NEWS,
    NO_SPACES,
    OLD_NEWS,
    PAGE,
    PRIORITY,
    STUB,
    TOPIC,
)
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
    page: float
    old_news: float
    priority: float
    stub: float
    unavailable: float

    @property
    def texts(self) -> tuple[float, float, float, float]:
        """The text field weights, in field order."""
        return self.title, self.other_names, self.terms, self.body

    @property
    def by_code(self) -> tuple[tuple[str, tuple[str, ...], float], ...]:
        """The multipliers for documents with any of a facet's codes."""
        return (
            ("kind", (PAGE, TOPIC, NEWS), self.page),
            ("kind", (OLD_NEWS,), self.old_news),
            ("kind", (PRIORITY,), self.priority),
            ("focus", (STUB,), self.stub),
            ("focus", (NO_SPACES, HAS_WAIT), self.unavailable),
        )


@cache
def weights() -> Weights:
    """Load the weights. Raises SearchError if one is missing or unknown."""
    with (DATA / "ranking.csv").open(newline="", encoding="utf-8") as file:
        table = {row["name"]: float(row["weight"]) for row in csv.DictReader(file)}
    if set(table) != {field.name for field in fields(Weights)}:
        raise SearchError("The names in data/ranking.csv do not match the fields of Weights.", code="invalid_weights")
    return Weights(**table)
