"""The actions that record, confirm, amend and publish a decision."""

from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from governance.bodies.actions import appointments, memberships
from governance.decisions.actions import amend
from governance.meetings.forward_plan import actions as forward_plan_actions
from governance.models import Decision, DecisionNotice, Override, OverrideProposal, PlannedDecision, Seat, Terms
from governance.states import Outcome
from governance.ui.buttons.registry import get_available
from signpost.dates import format_date
from tests.factories import governance as making
from tests.factories.files import pdf
from tests.governance.support import officers
from tests.governance.support.action_forms import action_url, submit_action, today
from tests.governance.support.officers import signed_in

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def test_only_a_decision_that_can_be_called_in_offers_to_start_the_period(send_board):
    cabinet = making.cabinet()
    executive = making.record(cabinet, making.item(cabinet), reasons="It is needed.", alternatives="None.")
    ordinary = making.record(send_board, making.item(send_board))

    [action] = get_available("decision", executive, cabinet.clerk, names=["publish"])

    assert action.label == "Start call-in period"
    assert get_available("decision", ordinary, send_board.clerk, names=["publish"]) == []


def test_a_decision_is_published(send_board, board_clerk):
    decision = making.record(send_board, making.item(send_board))

    submit_action(board_clerk, "decision", decision, "publish")

    assert DecisionNotice.objects.get().decision == decision


def test_a_link_is_sent(mailoutbox, django_capture_on_commit_callbacks):
    linked = making.board("Link Board", confirming=Terms.Confirming.LINK)
    client = signed_in(linked.clerk, "Governance officer")
    decision = making.record(linked, making.item(linked))
    mailoutbox.clear()

    with django_capture_on_commit_callbacks(execute=True):
        submit_action(client, "decision", decision, "send-link", person=linked.chair.pk)

    link = decision.confirmation_links.get(expires_at__gt=timezone.now())
    [email] = mailoutbox
    assert email.to == [linked.chair.user.email]
    assert reverse("governance:decision-confirm", args=[link.pk]) in email.body


def test_decision_is_confirmed_from_signed_sheet(send_board):
    board = making.board("Sheet Board", confirming=Terms.Confirming.SHEET)
    decision = making.record(board, making.item(board))

    submit_action(
        signed_in(board.lead, "Lead officer"),
        "decision",
        decision,
        "confirm-from-sheet",
        sheet=SimpleUploadedFile("signed.pdf", pdf("signed")),
    )

    assert Decision.records.get(pk=decision.pk).confirmation.sheet.name == "signed.pdf"


def test_amend_in_meeting_and_after_the_decision(send_board, wellbeing, edition, submission, board_lead):
    agenda_item = making.item(send_board, submission)
    submit_action(board_lead, "item", agenda_item, "amend")
    amended = edition.pins.get(amends=submission.pin)
    making.settle(send_board, making.record(send_board, agenda_item, amended=amended))
    last = making.decide(wellbeing, edition)
    making.write(edition, "Every child is heard!", author=send_board.lead)
    submit_action(board_lead, "decision", last, "amend")

    assert edition.pins.filter(amends=amended).exists()


def test_deferred_amendment_is_not_preselected_at_next_meeting(send_board, edition, submission):
    first = making.item(send_board, submission)
    amended = amend.amend_in_meeting(agenda_item=first, by=send_board.lead)
    chosen = f'value="{amended.pk}" selected'
    assert chosen in _get_item_form(first, send_board.clerk)
    making.settle(send_board, making.record(send_board, first, Outcome.DEFERRED))

    with making.clock(timezone.now() + timedelta(days=20)):
        again = _get_item_form(making.item(send_board, making.pending_submission(edition)), send_board.clerk)

    assert f'value="{amended.pk}"' in again
    assert chosen not in again


def test_earlier_decisions_are_labelled_with_date_and_item(send_board):
    decided = [
        making.settle(send_board, making.record(send_board, making.item(send_board, days_ago=days)))
        for days in (400, 30)
    ]

    shown = _get_item_form(making.item(send_board), send_board.clerk)

    assert all(f"{format_date(each.decided_on)}, item 1: approved, The strategy" in shown for each in decided)


def _get_item_form(agenda_item, board_clerk):
    page = reverse("governance_admin:meeting", args=[agenda_item.meeting_id])
    return signed_in(board_clerk, "Governance officer").get(page, {"item": agenda_item.pk}).content.decode()


def test_override_is_requested_and_approved_by_different_officers(send_board, board_clerk):
    agenda_item = making.item(send_board)
    other = making.person("Another officer", signs_in=True)
    appointments.appoint(
        person=other, body=send_board.body, post="scrutiny_officer", valid_from=making.LONG_AGO, by=making.BY
    )
    data = {"person": send_board.lead.pk, "duty": Override.Duty.RECORD, "reason": "One officer."}

    submit_action(board_clerk, "item", agenda_item, "override", **data)
    proposal = OverrideProposal.objects.get()
    own = board_clerk.post(action_url("item", agenda_item, "approve-override"), {"proposal": proposal.pk})
    assert "You requested this permission" in officers.text(own)
    second = signed_in(other, "Governance officer")
    assert "Reason: One officer." in officers.text(second.get(action_url("item", agenda_item, "approve-override")))
    submit_action(second, "item", agenda_item, "approve-override", proposal=proposal.pk)

    override = Override.objects.get()
    assert (override.asked_by, override.agreed_by) == (send_board.clerk, other)


def test_individual_executive_decision_is_recorded_corrected_and_confirmed():
    """A key decision with its statutory notice, conflicts and dispensations, and a condition."""
    executive = making.cabinet()
    councillor = making.person("Nkechi Frost", signs_in=True)
    seat = {"body": executive.body, "seat": Seat.COUNCILLOR, "valid_from": making.LONG_AGO, "by": making.BY}
    memberships.seat_member(person=councillor, **seat)
    with making.clock(timezone.now() - timedelta(days=29)):
        named_first, planned = (
            forward_plan_actions.give_notice(
                planned=forward_plan_actions.plan_decision(
                    body=executive.body, title=title, decide_from=timezone.localdate(), by=executive.clerk
                ),
                by=executive.clerk,
            )
            for title in ("Another lease", "The lease")
        )
    data = {
        "title": "The lease",
        "basis": "individual_executive",
        "outcome": Outcome.APPROVED_WITH_CONDITIONS,
        "wording": "That the lease be renewed.",
        "reasons": "It ends.",
        "alternatives": "None.",
        "decided_by": councillor.pk,
        "decided_on": today(),
        "clause": "Part 3, paragraph 2",
        "access": "open",
        "is_key": "on",
        "planned": named_first.pk,
        "conflicts": "None.",
        "dispensations": "None.",
        "condition-TOTAL_FORMS": 3,
        "condition-INITIAL_FORMS": 0,
        "condition-0-text": "That the rent stays as it is.",
        "condition-0-owner_title": "Head of Property",
        "condition-0-due_on": today(),
    }
    board_clerk = signed_in(executive.clerk, "Governance officer")
    submit_action(board_clerk, "body", executive.body, "decide", **data)
    assert "This decision was already recorded" in officers.text(
        board_clerk.post(action_url("body", executive.body, "decide"), data)
    )

    first = Decision.records.get()
    offered = officers.text(board_clerk.get(action_url("decision", first, "correct-record")))
    assert "That the lease be renewed." in offered
    assert "That the rent stays as it is." in offered
    submit_action(
        board_clerk, "decision", first, "correct-record", **data | {"planned": planned.pk, "reason": "Wrong notice."}
    )

    decision = Decision.records.exclude_replaced().get()
    assert (decision.replaces, decision.is_key, decision.planned) == (first, True, planned)
    assert decision.conditions.get().owner_title == "Head of Property"
    named_first.refresh_from_db()
    assert (named_first.state, named_first.decision) == (PlannedDecision.State.PLANNED, None)

    browser = signed_in(councillor, "Chair")
    url = reverse("governance_admin:decision", args=[decision.pk])
    assert reverse("governance_admin:decision-confirm", args=[decision.pk]) in officers.text(
        browser.get(reverse("wagtailadmin_home"))
    )
    assert action_url("decision", decision, "confirm") in officers.text(browser.get(url))
    submit_action(browser, "decision", decision, "confirm")
    assert Decision.records.get(pk=decision.pk).confirmation.confirmed_by == councillor


def test_submitted_edition_is_decided_between_meetings(send_board, board_clerk, submission):
    offered = officers.text(board_clerk.get(action_url("body", send_board.body, "decide")))
    assert str(submission.passage.edition) in offered

    submit_action(
        board_clerk,
        "body",
        send_board.body,
        "decide",
        submission=submission.pk,
        basis="chairs_action",
        outcome=Outcome.APPROVED,
        wording="That the strategy be approved.",
        reasons="It cannot wait.",
        alternatives="None.",
        decided_by=send_board.chair.pk,
        decided_on=today(),
        clause="Paragraph 9",
        access="open",
    )

    decision = Decision.records.get()
    assert (decision.submission, decision.pin) == (submission, submission.pin)
    assert decision.title == str(submission.passage.edition.title)
