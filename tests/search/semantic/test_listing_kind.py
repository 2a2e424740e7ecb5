"""Inferring a listing's type from its text."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.lib import data_files
from search.semantic import listing_kind, topics


@pytest.mark.parametrize(
    ("text", "told"),
    [
        ("Wallflowers. Autistic girls and non-binary teens. Crafts, films and talking.", "activity"),
        ("Saturday Splash. Swimming with a hoist and a warm pool.", "activity"),
        ("Tea and Tissues. Mums and dads of disabled children meet for coffee.", "support_group"),
        ("Little Acorns. Day nursery for children from nine months. Funded hours.", "childcare"),
    ],
)
def test_kind_is_inferred(text, told):
    assert told in listing_kind.infer_kinds(text)


@pytest.mark.parametrize("text", ["Wheelchair Service. Repairs and new cushions.", "Appeals to the tribunal.", "", "?"])
def test_other_text_has_no_kind(text):
    assert listing_kind.infer_kinds(text) == frozenset()


@given(st.text())
def test_any_text_gives_only_known_kinds(text):
    assert listing_kind.infer_kinds(text) <= {row["kind"] for row in data_files.rows("topic_listing_types.csv")}


def test_kinds_refer_to_known_topics():
    assert {row["thing"] for row in data_files.rows("topic_listing_types.csv")} <= {*topics.names()}
