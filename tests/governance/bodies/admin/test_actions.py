"""The actions that correct members, appointments and terms of reference."""

import pytest
from django.utils import timezone

from governance.bodies.actions import appointments, memberships
from governance.core import permissions
from governance.core.redaction import actions as redaction_actions
from governance.models import Membership, Post, Seat, Withholding
from tests.factories import governance as making
from tests.governance.support import officers
from tests.governance.support.action_forms import action_url, submit_action
from tests.governance.support.officers import signed_in
from tests.governance.support.rejections import assert_rejected

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def test_public_name_is_editable_unless_withheld(send_board, board_clerk, monitoring):
    seat = making.member(send_board.body, Seat.COUNCILLOR, "Ada Lovelace")
    submit_action(board_clerk, "membership", seat, "edit", public_form="name")
    seat.refresh_from_db()
    assert seat.public_name == "Ada Lovelace"

    withheld = redaction_actions.withhold(subject=seat, ground=Withholding.Ground.PERSONAL, by=monitoring)
    assert "name is withheld from the public" in officers.text(
        board_clerk.post(action_url("membership", seat, "edit"), {"public_form": "name"})
    )
    assert "name is withheld from the public" in officers.text(
        board_clerk.post(action_url("membership", seat, "edit"), {"public_form": "post", "post_title": "Leader"})
    )
    assert_rejected(
        "name_withheld",
        memberships.seat_member,
        person=seat.person,
        body=making.board("Schools Forum").body,
        seat=Seat.COUNCILLOR,
        public_form=Membership.PublicForm.NAME,
        valid_from=timezone.localdate(),
        by=making.BY,
    )
    redaction_actions.lift(withholding=withheld, reason="They agreed.", by=monitoring)
    submit_action(board_clerk, "membership", seat, "edit", public_form="name")
    seat.refresh_from_db()
    assert seat.public_name == "Ada Lovelace"


def test_voting_rights_are_editable_until_used(send_board, board_clerk):
    seat = making.member(send_board.body, Seat.COUNCILLOR, "Ada Lovelace")
    submit_action(board_clerk, "membership", seat, "vote", substitute="on")
    seat.refresh_from_db()
    assert (seat.voting, seat.substitute) == (False, True)
    submit_action(board_clerk, "membership", seat, "vote", voting="on")
    seat.refresh_from_db()
    assert (seat.voting, seat.substitute) == (True, False)

    making.settle(send_board, making.record(send_board, making.item(send_board)))
    assert "End the membership and add a new one" in officers.text(
        board_clerk.post(action_url("membership", seat, "vote"), {})
    )


def test_appointment_and_membership_can_be_reassigned(send_board, board_clerk):
    """Ending them instead would leave the wrong person with access until the end of the day."""
    wrong, meant = making.person("Ada Lovelace"), making.person("Ada Lovelock")
    today = timezone.localdate()
    post = appointments.appoint(person=wrong, body=send_board.body, post=Post.CLERK, valid_from=today, by=making.BY)
    seat = memberships.seat_member(person=wrong, body=send_board.body, seat=Seat.NHS, valid_from=today, by=making.BY)
    for kind, held in (("appointment", post), ("membership", seat)):
        submit_action(board_clerk, kind, held, "correct-person", person=meant.pk)
        held.refresh_from_db()
        assert held.person == meant
    assert not permissions.holds(wrong, post=Post.CLERK, body=send_board.body, on=today)

    assert "You cannot appoint yourself" in officers.text(
        board_clerk.post(action_url("appointment", post, "correct-person"), {"person": send_board.clerk.pk})
    )
    making.settle(send_board, making.record(send_board, making.item(send_board)))
    assert "other records now refer to" in officers.text(
        board_clerk.post(action_url("appointment", post, "correct-person"), {"person": wrong.pk})
    )


def test_terms_are_editable_until_used(db):
    """The error is found at the first meeting under the new terms."""
    forum = making.board("Forum", rule={"at_least": 7}, seats=(Seat.NHS, Seat.SCHOOL))
    board_clerk, typed_wrong = signed_in(forum.clerk, "Governance officer"), forum.body.terms.get()
    agenda_item = making.item(forum)
    making.attend(agenda_item, forum.clerk, *forum.members)

    shown = board_clerk.get(action_url("terms", typed_wrong, "edit")).context["form"]
    said = {name: value for name in shown.fields if (value := shown[name].value()) not in (None, "", False)}
    submit_action(board_clerk, "terms", typed_wrong, "edit", **said | {"at_least": 2})

    assert making.settle(forum, making.record(forum, agenda_item)).quorum["met"]
    stands = officers.text(board_clerk.get(action_url("terms", typed_wrong, "edit")))
    assert "decisions have been confirmed under them" in stands
