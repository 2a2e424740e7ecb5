"""When the cluster is down, the local index answers and no change is lost."""

import pytest
from django.core.management import call_command
from django.http import QueryDict

from search.backends import engine
from search.backends.failover import FailoverEngine
from search.exceptions import ClusterUnavailableError
from search.indexing import actions as indexing_actions
from search.indexing import outbox
from search.models import Note
from search.pipeline.parameters import read_parameters
from search.pipeline.run import execute_search
from search.query import SearchRequest

pytestmark = pytest.mark.django_db


@pytest.fixture
def offline(source, settings) -> FailoverEngine:
    """A failover engine whose cluster is unreachable."""
    settings.SEARCH_URL = ["http://127.0.0.1:1"]
    return engine()


def titles(**asked):
    return [hit.title for hit in engine().search(SearchRequest(sort="az", **asked)).hits]


def test_local_index_answers_and_result_is_flagged(offline, source):
    source.put("sleep", "Sleep well")
    offline.embedded.put("memory", source.values())

    response = offline.search(SearchRequest("sleep"))

    assert ([hit.id for hit in response.hits], response.stood_in) == (["sleep"], True)
    assert offline.totals([SearchRequest("sleep"), SearchRequest("wake")]) == [1, 0]
    assert offline.lexicon().words == {"sleep", "well"}
    assert offline.frequencies(["sleep"]) == {"sleep": 1}
    assert [item.title for item in offline.titles(["sle"], 3)] == ["Sleep well"]


def test_crisis_contacts_are_shown_during_failover(offline):
    response = execute_search(read_parameters(QueryDict("q=i+want+to+kill+myself")).request)

    assert response.urgent
    assert response.urgent.contacts


def test_failed_cluster_is_skipped(offline, monkeypatch):
    offline.search(SearchRequest())
    monkeypatch.setattr(offline.cluster, "search", lambda *arguments: pytest.fail("it was asked again"))

    assert offline.is_failed_over
    assert offline.search(SearchRequest()).stood_in


def test_edit_is_indexed_locally_and_stays_pending_for_cluster(offline, source):
    source.put("sleep", "Sleep well")
    outbox.enqueue("memory", "sleep")

    drained = outbox.drain()

    assert titles() == ["Sleep well"]
    assert drained.failures == (("memory", "sleep", outbox.CLUSTER_WRITE_FAILED),)
    assert Note.objects.pending_for_cluster().exists()


def test_deleted_document_is_removed_locally(offline, source):
    source.put("sleep", "Sleep well")
    offline.embedded.put("memory", source.values())
    del source["sleep"]
    outbox.enqueue("memory", "sleep")

    outbox.drain()

    assert titles() == []


def test_rebuild_updates_local_index_and_reports_cluster_failure(offline, source):
    source.put("sleep", "Sleep well")

    result = indexing_actions.rebuild()

    assert titles() == ["Sleep well"]
    assert [failure[0] for failure in result.failures] == ["the search cluster"]


def test_check_reports_unreachable_cluster(offline):
    assert any(difference.source == "the search cluster" for difference in indexing_actions.check())


def test_rejected_query_does_not_trigger_failover(offline, monkeypatch):
    def refuse(*arguments):
        raise ClusterUnavailableError("BadRequestError, status 400", is_about_the_question=True)

    monkeypatch.setattr(offline.cluster, "search", refuse)

    assert not offline.search(SearchRequest("much too long")).stood_in
    assert not offline.is_failed_over


@pytest.mark.cluster
class TestClusterRecovery:
    @pytest.fixture
    def back(self, source, settings, cluster_url, cluster_index) -> FailoverEngine:
        settings.SEARCH_URL = cluster_url.split(",")
        settings.SEARCH_INDEX = cluster_index.alias.rsplit("-", 1)[0]
        cluster_index.replace_all(())
        return engine()

    def test_the_cluster_answers(self, back, source):
        source.put("sleep", "Sleep well")
        indexing_actions.rebuild()

        response = back.search(SearchRequest("sleep"))

        assert ([hit.id for hit in response.hits], response.stood_in) == (["sleep"], False)
        assert indexing_actions.check() == []

    def test_catching_up_replays_pending_entries(self, back, source):
        source.put("sleep", "Sleep well")
        back.embedded.put("memory", source.values())
        Note.objects.create(source="memory", document_id="sleep")

        outbox.catch_up()

        assert [hit.id for hit in back.cluster.search(SearchRequest("sleep")).hits] == ["sleep"]
        assert not Note.objects.pending_for_cluster().exists()

    def test_edit_during_rebuild_reaches_new_index(self, back, source):
        source.put("sleep", "Old title")
        steps = []

        def change(step):
            steps.append(step)
            if len(steps) == 2:  # The first step was the local index.
                source.put("sleep", "New title")
                outbox.enqueue("memory", "sleep")
                outbox.drain()

        indexing_actions.rebuild(change)

        assert [hit.title for hit in back.cluster.search(SearchRequest()).hits] == ["New title"]

    def test_check_reports_document_missing_from_cluster(self, back, source):
        source.put("both", "Both")
        source.put("here", "Here")
        indexing_actions.rebuild()
        back.cluster.remove("memory", ["here"])

        assert [(item.id, item.what) for item in indexing_actions.check()] == [("here", "is not in the search cluster")]

        indexing_actions.bring_up_to_date()
        assert indexing_actions.check() == []


def test_commands_report_outage_without_advising_rebuild(offline, source, capsys):
    for name in ("sleep", "wake"):
        source.put(name, name)
        outbox.enqueue("memory", [name])

    for verb in ("sync", "check"):
        with pytest.raises(SystemExit, match="1"):
            call_command("search", verb)

    output = capsys.readouterr().out
    assert "Queued for retry: 2 documents." in output
    assert "sleep" not in output, "A queued document is not reported as refused."
    assert output.endswith("The cluster could not be checked. The local index matches the database.\n")
