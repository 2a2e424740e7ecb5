"""A cluster that is overloaded, slow or behind a faulty proxy never breaks a search or loses the index."""

import pytest

from search.backends import engine
from search.exceptions import ClusterUnavailableError
from search.indexing import actions as indexing_actions
from search.indexing import daily_refresh, outbox
from search.models import Note
from search.pipeline.run import execute_search
from search.query import SearchRequest
from tests.search.support.mock_cluster import mock_cluster

pytestmark = pytest.mark.django_db


@pytest.fixture
def server(source, settings):
    with mock_cluster() as server:
        settings.SEARCH_URL = [server.url]
        source.put("sleep", "Sleep well")
        engine().embedded.put("memory", source.values())
        yield server


def bulk_requests(server):
    return sum(name == "_bulk" for name, _ in server.requests)


def test_search_sends_no_bulk_request(server):
    server.bulk_statuses = {"Sleep well": 429}
    outbox.enqueue("memory", "sleep")

    assert execute_search(SearchRequest("i want to kill myself")).urgent
    assert bulk_requests(server) == 0


def test_edit_does_not_wait_for_an_overloaded_cluster(server):
    server.bulk_statuses = {"Sleep well": 429}
    outbox.enqueue("memory", "sleep")

    outbox.drain()

    assert bulk_requests(server) == 1
    assert Note.objects.untried().pending_for_cluster().exists()


def test_background_thread_sends_pending_entries(server):
    indexing_actions.rebuild()
    server.titles.clear()
    outbox.enqueue("memory", "sleep")
    execute_search(SearchRequest("sleep"))

    daily_refresh.refresh_if_due()

    assert server.titles == ["Sleep well"]
    assert not Note.objects.pending_for_cluster().exists()


@pytest.mark.parametrize("endpoint", ["_search", "_msearch"])
@pytest.mark.parametrize("fields", [{"timed_out": True}, {"_shards": {"failed": 1}}])
def test_local_index_replaces_incomplete_results(server, endpoint, fields):
    server.search_fields = {endpoint: fields}

    result = engine().search(SearchRequest("sleep"))

    assert (result.total, result.stood_in) == (1, True)


@pytest.mark.parametrize("page", ["<html>Sign in to the proxy</html>", {"message": "Sign in to the proxy"}])
def test_proxy_page_counts_as_an_outage(server, page):
    server.fixed_reply = 200, page

    result = engine().search(SearchRequest("sleep"))

    assert (result.total, result.stood_in) == (1, True)
    with pytest.raises(ClusterUnavailableError):
        engine().cluster.replace_all(())


def test_query_rejected_in_a_multi_search_is_not_an_outage(server):
    server.search_fields = {"_msearch": {"status": 400, "error": {"type": "illegal_argument_exception"}}}

    assert engine().search(SearchRequest("sleep")).total == 1
    assert not engine().is_failed_over


def test_lost_reply_to_alias_swap_keeps_the_new_index(server):
    indexing_actions.rebuild()
    [old] = server.indexes
    server.loses_alias_reply = True

    result = indexing_actions.rebuild()

    assert [list(index["aliases"]) for index in server.indexes.values()] == [[engine().cluster.alias]]
    assert old not in server.indexes
    assert result.failures == ()


@pytest.mark.parametrize("action", [outbox.drain, indexing_actions.rebuild])
def test_rejected_document_is_reported_and_the_rest_are_indexed(server, source, action):
    source.put("bad", "Bad")
    server.bulk_statuses = {"Bad": 400}
    outbox.enqueue("memory", ["bad", "sleep"])

    result = action()

    assert not engine().is_failed_over
    assert result.failures == (("memory", "bad", "rejected by the search cluster: some_exception"),)
    assert server.titles == ["Sleep well"]


def test_rebuild_keeps_the_old_index_if_every_document_is_rejected(server):
    indexing_actions.rebuild()
    before = list(server.indexes)
    server.bulk_statuses = {"Sleep well": 400}

    assert indexing_actions.rebuild().failures
    assert list(server.indexes) == before


def test_requests_do_not_depend_on_the_first_reply(server):
    server.fixed_reply = 503, "<html>Starting</html>"
    with pytest.raises(ClusterUnavailableError):
        engine().cluster.search(SearchRequest("sleep"))
    server.fixed_reply = None

    assert engine().cluster.search(SearchRequest("sleep")).total == 0
    assert set(server.requests) == {("_search", "application/json"), ("_msearch", "application/json")}
