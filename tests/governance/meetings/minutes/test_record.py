"""The generated parts of the minutes need no tidying."""

import pytest

from governance.decisions.actions import meeting_dates
from governance.meetings.actions.action_items import assign_action
from governance.meetings.minutes.actions.minutes import publish_minutes
from governance.meetings.minutes.actions.notes import write_notes
from governance.meetings.minutes.exports import minutes as printed
from governance.models import Seat
from governance.scrutiny.actions.corrections import correct_action
from governance.states import Outcome
from signpost.exports.outline import as_text
from tests.factories import governance as making

pytestmark = pytest.mark.django_db

LOST = "The following was not agreed: That fares rise."


@pytest.fixture(scope="module")
def module_data(one_board):
    return one_board


@pytest.fixture
def item(send_board):
    return making.item(send_board)


def read(item):
    return as_text(printed.minutes(item.meeting, with_checkpoint=False))


def test_the_count_agrees_with_the_list(send_board, item):
    voter = making.member(send_board.body, Seat.NHS, "Vi Voter")
    adviser = making.member(send_board.body, Seat.SCHOOL, "Ade Adviser", voting=False)
    making.attend(item, send_board.clerk, voter, adviser)

    text = read(item)

    assert text.count("non-voting") == 1
    assert f"{adviser.public_name} (non-voting)".lower() in text.lower()
    assert "1 of 1 voting member was present" in text


@pytest.mark.parametrize(
    ("wording", "label"), [(LOST, ""), ("That fares rise.", "REJECTED: "), ("That it be rejected.", "RESOLVED: ")]
)
def test_a_rejection_is_said_once(send_board, item, wording, label):
    making.record(send_board, item, Outcome.REJECTED, wording=wording)

    assert label + wording in read(item).splitlines()


def test_a_correction_says_what_changed_without_quoting_it(send_board, item):
    wrong = making.record(send_board, item, Outcome.DEFERRED, wording="That Sam’s case wait.")
    making.record(send_board, item, replaces=wrong)

    text = read(item)

    assert "The outcome was changed to “approved”. Amended: wording of the resolution." in text
    assert "Sam" not in text


def test_a_corrected_meeting_says_what_changed(send_board, item):
    for place in ("Room 1", "Room 2"):
        meeting_dates.correct_meeting(
            meeting=item.meeting, starts_at=item.meeting.starts_at, place=place, reason="A slip.", by=send_board.clerk
        )

    assert "The venue was changed." in read(item)


def test_a_corrected_action_says_what_changed(send_board, item):
    clerk = send_board.clerk
    action = assign_action(agenda_item=item, text="Ask governors", owner_title="Head of SEND", by=clerk)
    publish_minutes(minutes=write_notes(meeting=item.meeting, notes={}, by=clerk), by=clerk)

    correct_action(action=action, text="Ask heads", reason="A slip.", by=clerk)

    assert "The wording changed, so this entry now reads “Action: Ask heads" in read(item)
