"""Paragraph and word diffs between snapshots."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from governance.documents import text_diff
from governance.documents.actions import snapshots
from governance.documents.text_diff import Difference
from governance.models import Pin
from governance.states import Outcome
from signpost.comparison.changes import Change
from tests.factories.governance import BY, decide, submit, write


def pinned(*paragraphs, title="The strategy"):
    return Pin(title=title, html="".join(f"<p>{text}</p>" for text in paragraphs), fingerprint=str(paragraphs))


def between(before, after) -> Difference:
    return text_diff.between(pinned(*before), pinned(*after))


@pytest.mark.everyday
def test_the_same_text_has_no_difference():
    assert between(["One.", "Two."], ["One.", "Two."]).sentence == "Nothing changed."


@pytest.mark.everyday
@pytest.mark.parametrize(
    "html", ["<table><tr><td>{}</td><td><p>weeks</p></td></tr></table>", "<ul><li>{}<ul><li>weeks</li></ul></li></ul>"]
)
def test_change_beside_a_nested_paragraph_is_shown(html):
    difference = text_diff.between(Pin(html=html.format(20)), Pin(html=html.format(12)))

    assert any("12" in each.after for each in difference.changed)


@pytest.mark.everyday
def test_a_changed_paragraph_shows_its_words():
    (changed,) = between(["Every child is heard."], ["Every young child is heard."]).changed

    assert changed.change == Change.CHANGED
    assert [(each.text, each.change) for each in changed.words] == [
        ("Every", Change.SAME),
        ("young", Change.ADDED),
        ("child is heard.", Change.SAME),
    ]
    assert changed.text == "Every young child is heard."


@pytest.mark.everyday
def test_new_paragraph_is_shown_as_added():
    found = between(["Every child is heard."], ["Every child is heard.", "Schools have money for it."])

    assert [(each.change, each.text) for each in found.changed] == [(Change.ADDED, "Schools have money for it.")]
    assert found.sentence == "1 paragraph changed."


@pytest.mark.everyday
def test_removed_paragraph_keeps_its_text():
    (gone,) = between(["Every child is heard.", "There is money."], ["Every child is heard."]).changed

    assert (gone.change, gone.text) == (Change.REMOVED, "There is money.")


@pytest.mark.everyday
def test_structural_change_is_reported():
    before, after = pinned("One."), pinned("One.")
    after.fingerprint = "another"

    assert text_diff.between(before, after).sentence == "The wording is the same, but a file or the layout changed."


TEXTS = st.lists(st.lists(st.sampled_from(["a", "b", "c", "d"]), min_size=1, max_size=6).map(" ".join), max_size=8)


@pytest.mark.everyday
@given(before=TEXTS, after=TEXTS)
def test_both_texts_can_be_rebuilt_from_diff(before, after):
    found = between(before, after).paragraphs

    def read(without):
        return [
            " ".join(each.text for each in paragraph.words if each.change != without)
            for paragraph in found
            if paragraph.change != without
        ]

    assert read(without=Change.ADDED) == ["The strategy", *before]
    assert read(without=Change.REMOVED) == ["The strategy", *after]


@pytest.mark.parametrize("words", ["Every child is heard now.", "Something else altogether."])
def test_a_body_is_shown_what_changed_since_its_own_last_decision(send_board, wellbeing, edition, submission, words):

    decide(send_board, edition)
    write(edition, words, author=send_board.lead)
    later = snapshots.pin_edition(edition=edition, by=BY)

    own = text_diff.since_own_decision(send_board.body, later)

    assert (own.before, own.after, own.since.body) == (submission.pin, later, send_board.body)
    assert not own.is_none
    assert text_diff.since_own_decision(wellbeing.body, later) is None


def test_deferral_is_not_the_diff_baseline(send_board, wellbeing, route, edition, submission):
    decide(send_board, edition)
    decide(wellbeing, edition, Outcome.REFERRED_BACK)
    write(edition, "Every child is heard now.", author=send_board.lead)
    again = submit(edition, route, send_board)
    decide(send_board, edition, Outcome.DEFERRED)

    own = text_diff.since_own_decision(send_board.body, again.pin)

    assert own.since.outcome == Outcome.APPROVED
    assert not own.is_none
