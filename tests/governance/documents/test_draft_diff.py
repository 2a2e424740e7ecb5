"""The editor's own changes to markup are not changes to the text."""

import pytest

from governance.documents.draft_diff import is_same_text
from governance.ledger.canonical_json import canonical
from governance.models import Pin


def snapshot(html):
    return Pin(html=html, content=canonical({"body": html}).decode())


@pytest.mark.parametrize(("saved", "is_same"), [("<p><b>Note:</b> wait</p>", True), ("<p><b>Note:</b>wait</p>", False)])
def test_space_may_move_out_of_bold_text(saved, is_same):
    assert is_same_text(snapshot("<p><b>Note: </b>wait </p>"), snapshot(saved)) is is_same
