"""Cluster behaviour: shared indexes, rebuilds and credentials."""

import logging
import math

import pytest

from search.backends.elasticsearch.backend import ClusterEngine
from search.backends.elasticsearch.client import connect
from search.backends.elasticsearch.mapping import MAX_SORT_LENGTH
from search.backends.elasticsearch.queries import RequestQueries
from search.documents import DocumentPlace, Point, SearchDocument
from search.exceptions import ClusterUnavailableError, DocumentsRejectedError
from search.query import Concept, SearchRequest, Variant
from search.ranking import weights


def guide(document_id: str, title: str = "Guide", **more) -> SearchDocument:
    return SearchDocument(id=document_id, kind="guide", url="/", title=title, **more)


def result_ids(engine, text=""):
    return [hit.id for hit in engine.search(SearchRequest(text)).hits]


def test_credentials_and_query_are_not_logged(caplog):
    caplog.set_level(logging.DEBUG)
    client = connect(["http://reader:pa55word@127.0.0.1:1"], api_key="")

    with pytest.raises(ClusterUnavailableError) as error:
        ClusterEngine(client, "test").search(SearchRequest("a child's own words"))

    output = f"{error.value} {client!r} {caplog.text}"
    assert "pa55word" not in output
    assert "child" not in output


@pytest.mark.cluster
class TestOnACluster:
    """Tests that need a running cluster."""

    @pytest.fixture
    def cluster(self, cluster_index):
        cluster_index.replace_all(())
        return cluster_index

    @pytest.fixture
    def other_process(self, cluster, cluster_url) -> ClusterEngine:
        """The same index through a separate client."""
        return ClusterEngine(
            connect(cluster_url.split(",")).options(request_timeout=30), cluster.alias.rsplit("-", 1)[0]
        )

    def test_another_process_sees_what_was_put(self, cluster, other_process):
        other_process.search(SearchRequest())

        cluster.put("test", [guide("new", "Trampolining")])

        assert result_ids(other_process, "trampolining") == ["new"]

    def test_first_document_creates_index(self, cluster, other_process):
        fresh = ClusterEngine(cluster.client, "test-fresh-" + cluster.alias.split("-")[1])
        try:
            fresh.put("test", [guide("first")])
            assert result_ids(fresh) == ["first"]
        finally:
            for name in fresh._indices():
                cluster.client.indices.delete(index=name)

    def test_searches_use_old_index_during_rebuild(self, cluster, other_process):
        cluster.put("test", [guide("old")])

        with cluster.rebuilding() as take:
            list(take([("test", guide("new"))]))
            assert result_ids(other_process) == ["old"]

        assert result_ids(other_process) == ["new"]
        assert len(cluster._indices()) == 1

    def test_failed_rebuild_keeps_old_index(self, cluster):
        cluster.put("test", [guide("old")])

        def documents():
            yield "test", guide("new")
            raise ValueError("the records cannot be read")

        with pytest.raises(ValueError, match="records"):
            cluster.replace_all(documents())

        assert result_ids(cluster) == ["old"]
        assert len(cluster._indices()) == 1

    def test_listing_documents_paginates(self, cluster):
        cluster.put("test", [guide(f"id-{number:04}") for number in range(1100)])

        assert [item.id for item in cluster.held()] == [f"id-{number:04}" for number in range(1100)]

    def test_card_comes_from_the_cluster_if_the_replica_differs(self, cluster, embedded):
        cluster.put("test", [guide("same", "Archery"), guide("edited", "Boccia"), guide("added", "Chess")])
        embedded.put("test", [guide("same", "Archery"), guide("edited", "Old title")])

        hits = cluster.search(SearchRequest(sort="az"), embedded).hits

        assert [hit.title for hit in hits] == ["Archery", "Boccia", "Chess"]
        assert hits == cluster.search(SearchRequest(sort="az")).hits

    def test_long_ids_and_texts_are_indexed(self, cluster):
        long = guide("ü" * 255, "word " * MAX_SORT_LENGTH, body="text " * 50_000)

        cluster.put("test", [long])

        assert result_ids(cluster, "word text") == [long.id]

    def test_lexicon_holds_unstemmed_words(self, cluster):
        cluster.put("test", [guide("one", "Rebound", other_names="rebownd")])
        before = cluster.lexicon()
        cluster.put("test", [guide("two", "Boccia")])

        assert before.only_named == {"rebownd"}
        assert cluster.lexicon().words == {"rebound", "rebownd", "boccia"}

    def test_text_score_is_sqlites_bm25(self, cluster):
        cluster.put("test", [guide("one", "Boccia"), guide("two", "Tennis"), guide("three", "Chess")])
        queries = RequestQueries(SearchRequest("boccia"))

        [match] = cluster._find(queries, cluster._count(queries.to_count())).results

        frequency = round(weights().texts[0])
        assert match.score == pytest.approx(math.log(2.5 / 1.5) * frequency * 2.2 / (frequency + 1.2), rel=0.01)

    def test_rejected_document_does_not_stop_the_rest(self, cluster):
        off_the_map = guide("bad", places=(DocumentPlace(Point(52.4, -1.5), "CV1"),))
        object.__setattr__(off_the_map.places[0].point, "latitude", 100.0)

        with pytest.raises(DocumentsRejectedError) as error:
            cluster.put("test", [off_the_map, guide("good")])

        assert list(error.value.rejected) == [("test", "bad")]
        assert result_ids(cluster) == ["good"]

    def test_oversized_query_is_not_a_cluster_failure(self, cluster):
        cluster.put("test", [guide("one")])
        ways = tuple(Variant((f"token{number}", "more"), apart=True) for number in range(3000))

        with pytest.raises(ClusterUnavailableError) as refused:
            cluster.search(SearchRequest("guide", concepts=(Concept(ways),)))

        assert refused.value.is_about_the_question
