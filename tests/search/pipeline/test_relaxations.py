"""Relaxations need few backend calls."""

from collections import Counter

import pytest
from django.http import QueryDict

from search.backends.embedded.backend import EmbeddedEngine
from search.indexing import actions as indexing_actions
from search.lib.request_cache import request_cache_scope
from search.pipeline.parameters import read_parameters
from search.pipeline.relaxations import relaxations
from search.pipeline.run import execute_search
from search.pipeline.sessions import require_same_session
from search.query import SearchRequest

pytestmark = pytest.mark.django_db

FOUR_FILTERS = "opera tuesday bsl free age 4"


@pytest.fixture
def opera(source):
    """The worst case: removing two filters still finds nothing."""
    source.put(
        "opera", "Opera", "activity", codes={"day": frozenset({"monday"}), "cost": frozenset({"paid"})}, minimum_age=16
    )


@request_cache_scope()
def relaxed_totals(text):
    """Return the total of each relaxation, by the filters it removes."""
    question = read_parameters(QueryDict(f"q={text}"))
    assert len({part.filter for part in question.understood}) == 4
    return {item.without: item.total for item in relaxations(question, execute_search(question.request).result)}


def test_backend_calls_are_not_repeated(opera, monkeypatch):
    indexing_actions.rebuild()
    # Sessions are loaded once for each version of the index, not for each search.
    require_same_session(SearchRequest(filters={"cost": ("free",)}))
    calls = Counter()

    def counted(name, method):
        def call(*arguments):
            calls[name] += 1
            return method(*arguments)

        return call

    for name in ("search", "totals", "frequencies", "lexicon"):
        monkeypatch.setattr(EmbeddedEngine, name, counted(name, getattr(EmbeddedEngine, name)))

    assert relaxed_totals(FOUR_FILTERS) == {}
    assert calls == {"search": 1, "totals": 2, "frequencies": 1, "lexicon": 1}
