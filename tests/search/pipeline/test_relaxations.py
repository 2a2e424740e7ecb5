"""What a wish less would find is told with few trips to the engine: on a cluster each of them is time that a family waits."""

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
from search.pipeline.run import answer

pytestmark = pytest.mark.django_db

FOUR_WISHES = "opera tuesday bsl free age 4"
# The words of the index, how often those asked for are there, the search (where little is found four), and what is found with
# one wish less, then with two.
MOST_TRIPS = 8


@pytest.fixture
def opera(shelf):
    """A directory in which not even two wishes less find anything: nothing takes more asking."""
    shelf.put("opera", "Opera", codes={"day": frozenset({"monday"}), "cost": frozenset({"paid"})}, minimum_age=16)


@request_cache_scope()
def asked(text):
    """What a question finds with a wish or two less, by their filters."""
    question = read_parameters(QueryDict(f"q={text}"))
    assert len({part.filter for part in question.understood}) == 4
    return {each.without: each.total for each in relaxations(question, answer(question.request).result)}


def test_a_question_with_four_wishes_asks_for_each_thing_once(opera, monkeypatch):
    indexing_actions.rebuild()
    calls = Counter()

    def counted(name, method):
        def call(*arguments):
            calls[name] += 1
            return method(*arguments)

        return call

    for name in ("search", "totals", "frequencies", "lexicon"):
        monkeypatch.setattr(EmbeddedEngine, name, counted(name, getattr(EmbeddedEngine, name)))

    assert asked(FOUR_WISHES) == {}
    assert calls == {"search": 1, "totals": 2, "frequencies": 1, "lexicon": 1}


@pytest.mark.cluster
def test_a_question_with_four_wishes_makes_few_trips_to_the_cluster(
    opera, monkeypatch, settings, cluster_url, clusters_index
):
    settings.SEARCH_URL, settings.SEARCH_INDEX = cluster_url.split(","), clusters_index.alias.rsplit("-", 1)[0]
    indexing_actions.rebuild()
    asked(FOUR_WISHES)
    trips = []
    perform_request = CompatibleTransport.perform_request

    def counted(self, method, target, **options):
        trips.append(target)
        return perform_request(self, method, target, **options)

    monkeypatch.setattr(CompatibleTransport, "perform_request", counted)

    assert asked(FOUR_WISHES) == {}
    assert not engine().is_failed_over
    assert len(trips) <= MOST_TRIPS, trips
