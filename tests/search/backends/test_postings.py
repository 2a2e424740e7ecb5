"""The in-memory inverted index matches and scores as FTS5 does."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.backends.embedded import postings
from search.backends.embedded.backend import EmbeddedEngine
from search.backends.embedded.columns import rows_of
from search.backends.embedded.matching import ConceptMatcher
from search.documents import SearchDocument
from search.query import literal_concepts
from search.ranking import weights

WORDS = ("swim", "music", "autism", "sleep", "court", "of")
TEXT = st.lists(st.sampled_from(WORDS), max_size=6).map(" ".join)
DOCUMENTS = st.lists(st.tuples(TEXT, TEXT, TEXT, TEXT), min_size=1, max_size=8)
CHANGES = st.lists(st.tuples(st.integers(0, 7), st.none() | st.tuples(TEXT, TEXT, TEXT, TEXT)), max_size=6)


def document(number: int, texts: tuple[str, str, str, str]) -> SearchDocument:
    title, other_names, terms, body = texts
    return SearchDocument(
        id=str(number), kind="guide", url="/", title=title, other_names=other_names, terms=terms, body=body
    )


@given(documents=DOCUMENTS, changes=CHANGES, most_lately=st.sampled_from([0, 1, 1000]))
def test_scores_are_those_of_fts5_after_any_changes(tmp_path_factory, documents, changes, most_lately):
    engine = EmbeddedEngine(tmp_path_factory.mktemp("index") / "search.sqlite3")
    engine.put("test", [document(number, texts) for number, texts in enumerate(documents)])
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(postings, "MERGE_THRESHOLD", most_lately)
        with engine._snapshot():
            pass  # Load a snapshot, so that each change is applied incrementally.
        for number, texts in changes:
            if texts:
                engine.put("test", [document(number, texts)])
            else:
                engine.remove("test", [str(number)])
            with engine._snapshot():
                pass

    with engine._snapshot() as (conn, columns):
        for words in ("swim", "music sleep", "of"):
            matcher = ConceptMatcher(conn, columns, literal_concepts(words))
            query = " AND ".join(f'"{concept.ways[0].tokens[0]}"' for concept in literal_concepts(words))
            theirs = dict(
                conn.execute(
                    "SELECT rowid, -bm25(text, ?, ?, ?, ?) FROM text WHERE text MATCH ?", (*weights().texts, query)
                )
            )
            rows = rows_of(matcher.with_all())

            assert dict(zip(rows.tolist(), matcher.scores(rows).tolist(), strict=True)) == pytest.approx(theirs)


def test_body_text_is_not_a_naming_field(embedded):
    embedded.put("test", [document(1, ("swim", "", "", "music")), document(2, ("music", "", "", "swim"))])

    with embedded._snapshot() as (conn, columns):
        matcher = ConceptMatcher(conn, columns, literal_concepts("music"))
        [row] = rows_of(matcher.with_all(naming=True)).tolist()

        assert conn.execute("SELECT id FROM document WHERE row = ?", (row,)).fetchone() == ("2",)
