"""The search page makes two round trips to a cluster, whatever the query."""

import pytest
from django.urls import reverse

from search.backends import engine
from search.backends.elasticsearch.client import CompatibleTransport
from search.indexing import actions as indexing_actions
from search.query import SearchRequest
from tests.search.support.mock_cluster import mock_cluster

QUERIES = (
    "",
    "page=2",
    "need=autism",
    "q=swimming",
    "q=swiming",
    "q=lonely",
    "q=my son is 9 and has no friends at school and I would like a club for him at the weekend",
    "q=club&day=saturday&time=morning&near=CV1 5RR&miles=1",
    "q=horse riding&near=CV1 5RR&miles=1",
    "q=zzqqxx",
    "q=opera tuesday bsl free age 4&sort=az",
    "q=i want to kill myself",
)


@pytest.mark.cluster
@pytest.mark.usefixtures("demonstration", "own_index")
def test_search_page_makes_two_round_trips(client, monkeypatch, switch_to_cluster):
    switch_to_cluster()
    indexing_actions.rebuild()
    trips = dict.fromkeys(QUERIES, 0)
    perform_request = CompatibleTransport.perform_request

    def counted(self, method, target, **options):
        trips[query] += 1
        return perform_request(self, method, target, **options)

    monkeypatch.setattr(CompatibleTransport, "perform_request", counted)

    for query in QUERIES:
        assert client.get(f"{reverse('localoffer:search')}?{query}").status_code == 200

    assert trips == dict.fromkeys(QUERIES, 2)
    assert not engine().is_failed_over


@pytest.mark.django_db
def test_cluster_counts_only_until_the_local_index_is_filled(source, settings):
    source.put("sleep", "Sleep well")
    with mock_cluster() as server:
        settings.SEARCH_URL = [server.url]
        engine().totals([SearchRequest("sleep")])
        assert len(server.requests) == 1

        indexing_actions.rebuild()
        server.requests.clear()

        assert engine().totals([SearchRequest("sleep")]) == [1]
        assert server.requests == []
