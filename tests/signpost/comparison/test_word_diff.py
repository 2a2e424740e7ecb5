import pytest

from signpost.comparison.word_diff import diff_words

pytestmark = pytest.mark.everyday


def test_a_rewritten_phrase_is_one_change():
    pieces = diff_words("Open every Monday morning here", "Open on Friday evenings here")

    assert pieces == [
        ("same", "Open "),
        ("gone", "every Monday morning"),
        ("new", "on Friday evenings"),
        ("same", " here"),
    ]


@pytest.mark.parametrize(("old", "new"), [("a b", "a\nb"), ("a\n\nc", "a b\n\nc d"), (" a b ", "b"), ("", "a")])
def test_both_texts_keep_their_spaces_and_line_breaks(old, new):
    pieces = diff_words(old, new)

    assert "".join(text for kind, text in pieces if kind != "new") == old
    assert "".join(text for kind, text in pieces if kind != "gone") == new
