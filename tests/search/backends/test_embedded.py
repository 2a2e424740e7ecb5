"""Failures of the embedded index file."""

import pytest

from search.documents import SearchDocument
from search.query import SearchRequest


def club():
    return SearchDocument(id="club", kind="activity", url="/club/", title="Club")


def test_integrity_check_reports_missing_tokens(embedded):
    embedded.put("test", [club()])
    assert embedded.find_errors() == []

    embedded._connection().execute("DELETE FROM text_docsize")

    assert any("club" in fault for fault in embedded.find_errors())


def test_a_deleted_index_file_is_an_empty_index(embedded):
    embedded.put("test", [club()])
    for path in embedded.path.parent.glob("search.sqlite3*"):
        path.unlink()

    assert embedded.search(SearchRequest()).total == 0


def test_rolled_back_write_is_not_cached(embedded):
    def broken_off():
        yield club()
        raise KeyboardInterrupt

    embedded.put("test", [SearchDocument(id="pool", kind="activity", url="/pool/", title="Pool")])
    with pytest.raises(KeyboardInterrupt):
        embedded.put("test", broken_off())

    embedded.put("test", [club()])

    assert [hit.id for hit in embedded.search(SearchRequest("club")).hits] == ["club"]
    assert "club" in {word for (word,) in embedded._connection().execute("SELECT word FROM word")}
    assert embedded.frequencies(["club"]) == {"club": 1}
