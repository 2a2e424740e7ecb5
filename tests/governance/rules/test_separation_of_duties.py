"""Exceptions to separation of duties: two officers approve, and the decision is flagged permanently."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.bodies.actions import appointments
from governance.decisions import follow_up
from governance.decisions.actions import confirm, duty_overrides
from governance.meetings.actions import attendance
from governance.models import Override, Seat
from signpost.errors import error_codes
from tests import accounts
from tests.factories.governance import (
    BY,
    LONG_AGO,
    board,
    clock,
    draft,
    item,
    member,
    person,
    record,
    recording_errors,
    route,
    settle,
    submit,
)
from tests.governance.support.rejections import assert_rejected


@pytest.fixture(scope="module")
def module_data(module_db):
    """An agenda item for a text that the clerk helped to write."""
    send = board("SEND Board")
    submission = submit(draft(send, author=send.clerk), route(send), send)
    return {"send_board": send, "written_by_the_clerk": item(send, submission)}


@pytest.fixture
def written_by_the_clerk(initial_data):
    return initial_data["written_by_the_clerk"]


def officer(send, name, post):
    holder = person(name)
    appointments.appoint(person=holder, body=send.body, post=post, valid_from=LONG_AGO, by=BY)
    return holder


def request_override(send, agenda_item, duty=Override.Duty.RECORD, **changed):
    defaults = {
        "agenda_item": agenda_item,
        "person": send.clerk,
        "duty": duty,
        "reason": "The council has one clerk.",
        "by": send.lead,
    }
    return duty_overrides.propose_override(**defaults | changed)


def grant_override(send, agenda_item, duty=Override.Duty.RECORD, **changed):
    by = officer(send, "Scrutiny officer", "scrutiny_officer")
    return duty_overrides.agree_override(
        agenda_item=agenda_item, proposal=request_override(send, agenda_item, duty, **changed), by=by
    )


def test_override_lets_author_record(send_board, written_by_the_clerk):
    assert error_codes(recording_errors(agenda_item=written_by_the_clerk, by=send_board.clerk)) == ["author_conflict"]

    grant_override(send_board, written_by_the_clerk)

    assert record(send_board, written_by_the_clerk).recorded_by == send_board.clerk


def test_override_lets_recorder_confirm(send_board):
    agenda_item = item(send_board)
    appointments.appoint(person=send_board.clerk, body=send_board.body, post="vice_chair", valid_from=LONG_AGO, by=BY)
    decision = record(send_board, agenda_item)
    assert_rejected("confirmer_is_recorder", confirm.confirm_decision, decision=decision, by=send_board.clerk)

    grant_override(send_board, agenda_item, Override.Duty.CONFIRM)

    assert confirm.confirm_decision(decision=decision, by=send_board.clerk)


@pytest.mark.everyday
def test_override_is_shown_on_decision_and_in_register(send_board, written_by_the_clerk):
    override = grant_override(send_board, written_by_the_clerk)
    result = follow_up.for_decision(record(send_board, written_by_the_clerk))

    assert result.overrides == (override,)
    text = " ".join(follow_up.describe(result))
    assert "two officers gave permission" in text
    assert "Clerk" not in text, "names are inside only"
    auditor = accounts.signed_in("Auditor")
    assert list(auditor.get(reverse("overrides_register:index")).context["object_list"]) == [override]


def test_interest_cannot_be_overridden(send_board):
    agenda_item = item(send_board)
    seat = member(send_board.body, Seat.COUNCIL_OFFICER, "A seat of the clerk")
    attendance.declare_interest(agenda_item=agenda_item, membership=seat, by=send_board.clerk)
    grant_override(send_board, agenda_item, person=seat.person)

    assert "interest_conflict" in error_codes(recording_errors(agenda_item=agenda_item, by=seat.person))


def test_request_validation(send_board, wellbeing, written_by_the_clerk):
    item_of = {"send": send_board, "agenda_item": written_by_the_clerk}

    assert_rejected("override_for_self", request_override, **item_of, by=send_board.clerk)
    assert_rejected("not_an_officer", request_override, **item_of, by=wellbeing.clerk)
    assert_rejected("not_an_officer", request_override, **item_of, by=send_board.chair)
    assert_rejected("reason_required", request_override, **item_of, reason=" ")
    request_override(send_board, written_by_the_clerk)
    assert_rejected("override_already_requested", request_override, **item_of)


def test_approval_validation(send_board, wellbeing, written_by_the_clerk):
    agreeing = {"agenda_item": written_by_the_clerk, "proposal": request_override(send_board, written_by_the_clerk)}

    assert_rejected("approver_is_requester", duty_overrides.agree_override, **agreeing, by=send_board.lead)
    assert_rejected("approver_is_subject", duty_overrides.agree_override, **agreeing, by=send_board.clerk)
    assert_rejected("not_an_officer", duty_overrides.agree_override, **agreeing, by=wellbeing.clerk)
    assert_rejected(
        "override_for_other_item",
        duty_overrides.agree_override,
        **agreeing | {"agenda_item": item(send_board)},
        by=officer(send_board, "Scrutiny officer", "scrutiny_officer"),
    )


def test_unapproved_request_has_no_effect(send_board, written_by_the_clerk):
    request_override(send_board, written_by_the_clerk)

    assert "author_conflict" in error_codes(recording_errors(agenda_item=written_by_the_clerk, by=send_board.clerk))


def test_request_expires_after_a_week(send_board, written_by_the_clerk):
    proposal = request_override(send_board, written_by_the_clerk)
    other = officer(send_board, "Scrutiny officer", "scrutiny_officer")
    agreeing = {"agenda_item": written_by_the_clerk, "proposal": proposal, "by": other}

    with clock(timezone.now() + timedelta(days=7, minutes=1)):
        assert_rejected("override_request_expired", duty_overrides.agree_override, **agreeing)
        assert not duty_overrides.open_proposals(written_by_the_clerk).exists()
    assert duty_overrides.agree_override(**agreeing)


def test_override_is_approved_only_once(send_board, written_by_the_clerk):
    proposal = request_override(send_board, written_by_the_clerk)
    agreeing = {
        "agenda_item": written_by_the_clerk,
        "proposal": proposal,
        "by": officer(send_board, "Scrutiny officer", "scrutiny_officer"),
    }
    duty_overrides.agree_override(**agreeing)

    assert_rejected("override_already_approved", duty_overrides.agree_override, **agreeing)
    assert_rejected("override_already_approved", request_override, send=send_board, agenda_item=written_by_the_clerk)


def test_override_is_not_needed_after_confirmation(send_board, written_by_the_clerk):
    proposal = request_override(send_board, written_by_the_clerk)
    other = officer(send_board, "Other clerk", "clerk")
    decision = settle(send_board, record(send_board, written_by_the_clerk, by=other))

    arguments = {"send": send_board, "agenda_item": written_by_the_clerk}
    assert_rejected("override_not_needed", request_override, **arguments, duty=Override.Duty.CONFIRM)
    assert_rejected(
        "override_not_needed",
        duty_overrides.agree_override,
        agenda_item=written_by_the_clerk,
        proposal=proposal,
        by=other,
    )
    assert follow_up.for_decision(decision).overrides == ()
    assert duty_overrides.proposals_awaiting(other) == []


def test_requester_must_still_be_an_officer(send_board, written_by_the_clerk):
    proposal = request_override(send_board, written_by_the_clerk)
    other = officer(send_board, "Scrutiny officer", "scrutiny_officer")
    appointments.end(dated=send_board.lead.appointments.get(), on=timezone.localdate() - timedelta(days=1), by=BY)

    assert_rejected(
        "requester_no_longer_officer",
        duty_overrides.agree_override,
        agenda_item=written_by_the_clerk,
        proposal=proposal,
        by=other,
    )


def test_public_can_filter_decisions_by_override(send_board, written_by_the_clerk, client):
    record(send_board, item(send_board))
    grant_override(send_board, written_by_the_clerk)
    flagged = record(send_board, written_by_the_clerk)

    page = client.get("/decisions/", {"duties": "two"}).content.decode()
    listed = client.get("/decisions.json", {"duties": "two"}).json()["decisions"]
    table = client.get("/decisions.csv", {"duties": "two"}).content.decode()

    assert ">1 decision<" in page
    assert [each["id"] for each in listed] == [flagged.pk]
    assert len(table.splitlines()) == 2
    assert "two officers gave permission" in client.get(flagged.get_absolute_url()).content.decode()
    assert client.get("/decisions.json", {"duties": "none"}).json()["decisions"] == []
