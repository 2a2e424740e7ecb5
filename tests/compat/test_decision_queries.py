"""The earlier names of the decision queries and the table of transitions."""

import pytest

from governance import states
from governance.models import Decision
from tests.factories import governance as making

pytestmark = pytest.mark.filterwarnings("ignore::DeprecationWarning")


@pytest.mark.django_db
def test_the_old_query_names_chain_and_filter_on_fate():
    board = making.board("SEND Board")
    submission = making.submit(making.draft(board), making.route(board), board)
    decision = making.record(board, making.item(board, submission), states.Outcome.APPROVED)

    found = board.body.decisions.entered().current().made().carried_out().with_fate().get(fate="")

    assert found == decision
    assert found.fate == ""
    assert not Decision.objects.settled().exists()


def test_a_transition_still_has_a_number():
    transition = states.Transition(number="1", happens="", owner="", writes="", asks="", evidence="")

    assert transition.number == "1"
