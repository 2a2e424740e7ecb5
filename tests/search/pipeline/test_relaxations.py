"""Relaxations need few backend calls, since each is a round trip on a cluster."""

from collections import Counter

import pytest
from django.http import QueryDict

from search.backends import engine
from search.backends.elasticsearch.client import CompatibleTransport
from search.backends.embedded.backend import EmbeddedEngine
from search.indexing import actions as indexing_actions
from search.lib.request_cache import request_cache_scope
from search.pipeline.parameters import read_parameters
from search.pipeline.relaxations import relaxations
from search.pipeline.run import execute_search

pytestmark = pytest.mark.django_db

FOUR_FILTERS = "opera tuesday bsl free age 4"
# One each for the lexicon and term frequencies, up to four for the search, and two for relaxations.
MAX_ROUND_TRIPS = 8


@pytest.fixture
def opera(source):
    """The worst case: removing two filters still finds nothing."""
    source.put("opera", "Opera", codes={"day": frozenset({"monday"}), "cost": frozenset({"paid"})}, minimum_age=16)


@request_cache_scope()
def relaxed_totals(text):
    """Return the total of each relaxation, by the filters it removes."""
    question = read_parameters(QueryDict(f"q={text}"))
    assert len({part.filter for part in question.understood}) == 4
    return {item.without: item.total for item in relaxations(question, execute_search(question.request).result)}


def test_backend_calls_are_not_repeated(opera, monkeypatch):
    indexing_actions.rebuild()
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


@pytest.mark.cluster
def test_cluster_round_trips_are_bounded(opera, monkeypatch, settings, cluster_url, cluster_index):
    settings.SEARCH_URL, settings.SEARCH_INDEX = cluster_url.split(","), cluster_index.alias.rsplit("-", 1)[0]
    indexing_actions.rebuild()
    relaxed_totals(FOUR_FILTERS)
    trips = []
    perform_request = CompatibleTransport.perform_request

    def counted(self, method, target, **options):
        trips.append(target)
        return perform_request(self, method, target, **options)

    monkeypatch.setattr(CompatibleTransport, "perform_request", counted)

    assert relaxed_totals(FOUR_FILTERS) == {}
    assert not engine().is_failed_over
    assert len(trips) <= MAX_ROUND_TRIPS, trips
