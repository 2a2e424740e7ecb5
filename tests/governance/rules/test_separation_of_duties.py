"""Two other officers let one person do two duties on one item; that is said of the decision for good."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance.bodies.actions import appointments
from governance.decisions import follow_up
from governance.decisions import selectors as decision_selectors
from governance.decisions.actions import confirm, duty_overrides
from governance.meetings.actions import attendance
from governance.models import Override, Seat
from signpost.errors import error_codes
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
    route,
    settle,
    submit,
    why_not_recorded,
)
from tests.governance.support.rejections import refused


@pytest.fixture(scope="module")
def module_data(module_db):
    """A board has before it a text that its clerk wrote some of."""
    send = board("SEND Board")
    submission = submit(draft(send, author=send.clerk), route(send), send)
    return {"send": send, "written_by_the_clerk": item(send, submission)}


@pytest.fixture
def written_by_the_clerk(initial_data):
    return initial_data["written_by_the_clerk"]


def officer(send, name, post):
    found = person(name)
    appointments.appoint(person=found, body=send.body, post=post, valid_from=LONG_AGO, by=BY)
    return found


def proposed(send, agenda_item, duty=Override.Duty.RECORD, **changed):
    usual = {
        "agenda_item": agenda_item,
        "person": send.clerk,
        "duty": duty,
        "reason": "The council has one clerk.",
        "by": send.lead,
    }
    return duty_overrides.propose_override(**usual | changed)


def overridden(send, agenda_item, duty=Override.Duty.RECORD, **changed):
    by = officer(send, "Scrutiny officer", "scrutiny_officer")
    return duty_overrides.agree_override(
        agenda_item=agenda_item, proposal=proposed(send, agenda_item, duty, **changed), by=by
    )


def test_an_author_may_then_record(send_board, written_by_the_clerk):
    assert error_codes(why_not_recorded(agenda_item=written_by_the_clerk, by=send_board.clerk)) == ["author_conflict"]

    overridden(send_board, written_by_the_clerk)

    assert record(send_board, written_by_the_clerk).recorded_by == send_board.clerk


def test_the_recorder_may_then_confirm(send_board):
    agenda_item = item(send_board)
    appointments.appoint(person=send_board.clerk, body=send_board.body, post="vice_chair", valid_from=LONG_AGO, by=BY)
    decision = record(send_board, agenda_item)
    refused("confirmer_is_recorder", confirm.confirm_decision, decision=decision, by=send_board.clerk)

    overridden(send_board, agenda_item, Override.Duty.CONFIRM)

    assert confirm.confirm_decision(decision=decision, by=send_board.clerk)


def test_it_is_said_of_the_decision_for_good_and_in_a_register(send_board, written_by_the_clerk):
    override = overridden(send_board, written_by_the_clerk)
    found = follow_up.for_decision(record(send_board, written_by_the_clerk))

    assert found.overrides == (override,)
    said = " ".join(follow_up.describe(found))
    assert "two officers approved" in said
    assert "Clerk" not in said, "names are inside only"
    assert list(decision_selectors.overrides(body=send_board.body)) == [override]


def test_an_interest_nobody_overrides(send_board):
    agenda_item = item(send_board)
    seat = member(send_board.body, Seat.COUNCIL_OFFICER, "A seat of the clerk")
    attendance.declare_interest(agenda_item=agenda_item, membership=seat, by=send_board.clerk)
    overridden(send_board, agenda_item, person=seat.person)

    assert "You declared an interest" in " ".join(why_not_recorded(agenda_item=agenda_item, by=seat.person))


def test_it_is_asked_for_by_an_officer_who_is_not_the_one_and_with_a_reason(send_board, wellbeing, written_by_the_clerk):
    item_of = {"send": send_board, "agenda_item": written_by_the_clerk}

    refused("override_for_self", proposed, **item_of, by=send_board.clerk)
    refused("not_an_officer", proposed, **item_of, by=wellbeing.clerk)
    refused("not_an_officer", proposed, **item_of, by=send_board.chair)
    refused("reason_required", proposed, **item_of, reason=" ")
    proposed(send_board, written_by_the_clerk)
    refused("override_already_requested", proposed, **item_of)


def test_another_officer_agrees_who_is_not_the_one_either(send_board, wellbeing, written_by_the_clerk):
    agreeing = {"agenda_item": written_by_the_clerk, "proposal": proposed(send_board, written_by_the_clerk)}

    refused("approver_is_requester", duty_overrides.agree_override, **agreeing, by=send_board.lead)
    refused("approver_is_subject", duty_overrides.agree_override, **agreeing, by=send_board.clerk)
    refused("not_an_officer", duty_overrides.agree_override, **agreeing, by=wellbeing.clerk)
    refused(
        "override_for_other_item",
        duty_overrides.agree_override,
        **agreeing | {"agenda_item": item(send_board)},
        by=officer(send_board, "Scrutiny officer", "scrutiny_officer"),
    )


def test_what_is_only_asked_for_changes_nothing(send_board, written_by_the_clerk):
    proposed(send_board, written_by_the_clerk)

    assert "author_conflict" in error_codes(why_not_recorded(agenda_item=written_by_the_clerk, by=send_board.clerk))


def test_it_must_be_agreed_within_a_week(send_board, written_by_the_clerk):
    proposal = proposed(send_board, written_by_the_clerk)
    other = officer(send_board, "Scrutiny officer", "scrutiny_officer")
    agreeing = {"agenda_item": written_by_the_clerk, "proposal": proposal, "by": other}

    with clock(timezone.now() + timedelta(days=7, minutes=1)):
        refused("override_request_expired", duty_overrides.agree_override, **agreeing)
        assert not duty_overrides.open_proposals(written_by_the_clerk).exists()
    assert duty_overrides.agree_override(**agreeing)


def test_it_is_agreed_once(send_board, written_by_the_clerk):
    proposal = proposed(send_board, written_by_the_clerk)
    agreeing = {
        "agenda_item": written_by_the_clerk,
        "proposal": proposal,
        "by": officer(send_board, "Scrutiny officer", "scrutiny_officer"),
    }
    duty_overrides.agree_override(**agreeing)

    refused("override_already_approved", duty_overrides.agree_override, **agreeing)
    refused("override_already_approved", proposed, send=send_board, agenda_item=written_by_the_clerk)


def test_nothing_is_said_of_a_decision_that_two_persons_made_already(send_board, written_by_the_clerk):
    proposal = proposed(send_board, written_by_the_clerk)
    other = officer(send_board, "Other clerk", "clerk")
    decision = settle(send_board, record(send_board, written_by_the_clerk, by=other))

    asked = {"send": send_board, "agenda_item": written_by_the_clerk}
    refused("override_not_needed", proposed, **asked, duty=Override.Duty.CONFIRM)
    refused(
        "override_not_needed",
        duty_overrides.agree_override,
        agenda_item=written_by_the_clerk,
        proposal=proposal,
        by=other,
    )
    assert follow_up.for_decision(decision).overrides == ()
    assert duty_overrides.proposals_awaiting(other) == []


def test_who_asked_must_still_be_an_officer(send_board, written_by_the_clerk):
    proposal = proposed(send_board, written_by_the_clerk)
    other = officer(send_board, "Scrutiny officer", "scrutiny_officer")
    appointments.end(dated=send_board.lead.appointments.get(), on=timezone.localdate() - timedelta(days=1), by=BY)

    refused(
        "requester_no_longer_officer",
        duty_overrides.agree_override,
        agenda_item=written_by_the_clerk,
        proposal=proposal,
        by=other,
    )


def test_everyone_finds_the_decisions_in_which_one_person_did_two_duties(send_board, written_by_the_clerk, client):
    record(send_board, item(send_board))
    assert "did two duties" not in client.get("/decisions/").content.decode()
    overridden(send_board, written_by_the_clerk)
    flagged = record(send_board, written_by_the_clerk)

    page = client.get("/decisions/", {"duties": "two"}).content.decode()
    listed = client.get("/decisions.json", {"duties": "two"}).json()["decisions"]
    table = client.get("/decisions.csv", {"duties": "two"}).content.decode()

    assert "One person did two duties" in page
    assert [each["id"] for each in listed] == [flagged.pk]
    assert len(table.splitlines()) == 2
    assert "two officers approved" in client.get(flagged.get_absolute_url()).content.decode()
    assert client.get("/decisions.json", {"duties": "none"}).json()["decisions"] == []
