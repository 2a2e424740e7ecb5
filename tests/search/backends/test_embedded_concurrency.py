"""Several processes and threads use one index file."""

import multiprocessing
import threading

import pytest

from search.backends.embedded import storage
from search.backends.embedded.backend import EmbeddedEngine
from search.documents import SearchDocument
from search.query import SearchRequest


def guide(document_id: str, title: str = "Guide") -> SearchDocument:
    return SearchDocument(id=document_id, kind="guide", url="/", title=title)


def write_from_elsewhere(path, ids):
    EmbeddedEngine(path).put("test", [guide(item) for item in ids])


@pytest.fixture
def elsewhere():
    return multiprocessing.get_context("spawn")


def test_a_reader_sees_what_another_process_committed(embedded, elsewhere):
    embedded.put("test", [guide("first")])
    assert embedded.search(SearchRequest("guide")).total == 1

    writer = elsewhere.Process(target=write_from_elsewhere, args=(embedded.path, ["second"]))
    writer.start()
    writer.join()

    assert writer.exitcode == 0
    assert embedded.search(SearchRequest("guide")).total == 2


def test_a_second_writer_waits_for_the_first(embedded, elsewhere):
    conn = storage.connect(embedded.path)
    writer = elsewhere.Process(target=write_from_elsewhere, args=(embedded.path, ["second"]))
    with storage.write_transaction(conn):
        storage.put(conn, "test", [guide("first")])
        writer.start()
        writer.join(timeout=1)
        assert writer.is_alive() or writer.exitcode == 0
    writer.join()

    assert writer.exitcode == 0
    assert embedded.search(SearchRequest()).total == 2


def test_reader_keeps_its_snapshot_during_a_swap(embedded):
    embedded.put("test", [guide("old")])
    with embedded._snapshot() as (conn, columns):
        other = threading.Thread(target=embedded.replace_all, args=([("test", guide("new", "Newer"))],))
        other.start()
        other.join()

        assert conn.execute("SELECT id FROM document").fetchall() == [("old",)]
        assert columns.size

    assert [hit.id for hit in embedded.search(SearchRequest()).hits] == ["new"]


def test_threads_search_while_one_writes(embedded):
    embedded.put("test", [guide("first")])
    errors = []

    def search():
        try:
            for _ in range(60):
                result = embedded.search(SearchRequest("guide"))
                assert result.total == len(result.hits)
        except Exception as error:  # noqa: BLE001 a thread must not swallow it
            errors.append(error)

    readers = [threading.Thread(target=search) for _ in range(3)]
    for reader in readers:
        reader.start()
    for number in range(15):
        embedded.put("test", [guide(f"more-{number}")])
    for reader in readers:
        reader.join()

    assert not errors
    assert embedded.search(SearchRequest("guide")).total == 16


def test_a_broken_index_file_is_replaced_by_a_rebuild(embedded):
    embedded.path.write_bytes(b"This is not a database, but it is long enough to look at." * 50)

    assert embedded.replace_all([("test", guide("new"))]) == 1
    assert embedded.search(SearchRequest()).total == 1
