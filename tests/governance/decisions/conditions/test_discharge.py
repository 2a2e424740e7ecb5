"""Recording and discharging conditions, and the effect of suspensive ones."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions import adopt
from governance.approvals.actions import submit as submit_actions
from governance.audit import integrity
from governance.core.files import actions as file_actions
from governance.decisions import selectors as decision_selectors
from governance.decisions.actions import amend, confirm
from governance.decisions.conditions.actions import discharge as conditions
from governance.documents import approval_status
from governance.models import Condition, Decision, Edition, Override
from governance.overview.next_steps.jobs import Job
from governance.privacy.erasure import blockers as erasure_blockers
from governance.states import ConditionState, EditionState, Outcome
from tests.factories.governance import (
    condition,
    decide,
    item,
    override,
    pending_submission,
    person,
    record,
    record_decision,
    recording_errors,
    settle,
    submit,
    write,
)
from tests.governance.support import officers
from tests.governance.support.next_steps import describe_steps
from tests.governance.support.rejections import assert_rejected

CONDITIONS = Outcome.APPROVED_WITH_CONDITIONS


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def approved_with(send, edition, **changed):
    """Approve the edition with one condition and return the condition."""
    decision = decide(send, edition, CONDITIONS, conditions=[condition(**changed)])
    return decision.conditions.get()


def discharge(send, recorded_condition, **changed):
    """Record that the chair discharged the condition, and confirm it."""
    defaults = {
        "condition": recorded_condition,
        "wording": "The condition is met.",
        "decided_on": timezone.localdate(),
        "evidence": "The finance officer wrote on 3 March.",
        "decided_by": send.chair,
        "by": send.clerk,
    }
    return settle(send, conditions.discharge_condition(**defaults | changed))


def test_conditional_approval_requires_conditions(send_board, item):
    assert_rejected(
        "conditions_required",
        record_decision,
        agenda_item=item,
        outcome=CONDITIONS,
        wording="Resolved.",
        decided_on=timezone.localdate(item.meeting.starts_at),
        by=send_board.clerk,
    )


def test_conditions_are_not_allowed_on_a_rejection(send_board, item):
    with_one = {"conditions": [condition()]}

    assert any(
        sentence.code == "conditions_not_allowed"
        for sentence in recording_errors(agenda_item=item, by=send_board.clerk, outcome=Outcome.REJECTED, **with_one)
    )
    assert recording_errors(agenda_item=item, by=send_board.clerk, outcome=CONDITIONS, **with_one) == []


@pytest.mark.parametrize(
    ("changed", "message"),
    [
        ({"text": " "}, "enter what must be done"),
        ({"owner_title": ""}, "choose an owner"),
        ({"due_on": None}, "enter a due date"),
        ({"due_on": timezone.localdate() - timedelta(days=400)}, "due date is before the decision"),
        ({"discharging": Condition.Discharging.OFFICER}, "choose the officer"),
    ],
)
def test_condition_fields_are_validated(send_board, item, changed, message):
    errors = recording_errors(
        agenda_item=item,
        by=send_board.clerk,
        outcome=CONDITIONS,
        decided_on=timezone.localdate(item.meeting.starts_at),
        conditions=[condition(**changed)],
    )

    assert len(errors) == 1
    assert message in errors[0]


def test_suspensive_condition_blocks_edition_until_met(send_board, wellbeing, edition, submission):
    recorded_condition = approved_with(send_board, edition, suspensive=True, discharging=Condition.Discharging.CHAIR)
    assert not edition.passages.get().submissions.filter(body=wellbeing.body).exists()
    assert approval_status.acceptances(submission.passage) == {}

    decision = discharge(send_board, recorded_condition)

    recorded_condition.refresh_from_db()
    assert (recorded_condition.state, recorded_condition.discharge, decision.kind) == (
        ConditionState.MET,
        decision,
        Decision.Kind.DISCHARGE,
    )
    assert pending_submission(edition).body == wellbeing.body


def test_non_suspensive_condition_does_not_block(send_board, wellbeing, edition, submission):
    approved_with(send_board, edition, suspensive=False)

    assert pending_submission(edition).body == wellbeing.body


def test_edition_page_links_to_blocking_condition(send_board, edition, submission):
    recorded_condition = approved_with(send_board, edition, suspensive=True)

    page = reverse("governance_admin:edition", args=[edition.pk])
    shown = officers.text(officers.signed_in(send_board.clerk, role="Governance officer").get(page))

    now = shown.partition("Next step")[2].partition("</section>")[0]
    assert recorded_condition.text in now
    assert "(Director of Education, by " in now
    assert reverse("governance_admin:act", args=["condition", recorded_condition.pk, "list"]) in now
    assert Job.CONFIRM.button not in now


def test_two_suspensive_conditions_must_both_be_met(send_board, wellbeing, edition, submission):
    one = condition(suspensive=True, discharging=Condition.Discharging.CHAIR)
    decision = decide(send_board, edition, CONDITIONS, conditions=[one, one])

    discharge(send_board, decision.conditions.get(number=1))
    assert not edition.passages.get().submissions.filter(body=wellbeing.body).exists()

    discharge(send_board, decision.conditions.get(number=2))
    assert pending_submission(edition).body == wellbeing.body


def test_suspensive_condition_at_last_stage_blocks_adoption(send_board, wellbeing, edition, submission):
    decide(send_board, edition)
    recorded_condition = approved_with(wellbeing, edition, suspensive=True, discharging=Condition.Discharging.CHAIR)
    assert edition.state == EditionState.IN_GOVERNANCE
    (error,) = adopt.validate_adoption(passage=submission.passage)
    assert error.code == "stage_not_approved"
    assert "Health and Wellbeing Board" in error

    discharge(wellbeing, recorded_condition)

    edition.refresh_from_db()
    assert edition.state == EditionState.IN_FORCE
    assert approval_status.public_pin(edition) == submission.pin


def test_owner_cannot_discharge_without_override(send_board, edition, submission):
    recorded_condition = approved_with(
        send_board, edition, owner=send_board.chair, discharging=Condition.Discharging.CHAIR
    )
    recording = {
        "condition": recorded_condition,
        "wording": "Met.",
        "evidence": "A letter.",
        "decided_on": timezone.localdate(),
        "decided_by": send_board.chair,
        "by": send_board.clerk,
    }

    assert_rejected("owner_conflict", conditions.discharge_condition, **recording)

    override(
        recorded_condition.decision.agenda_item,
        send_board.chair,
        Override.Duty.DISCHARGE,
        asked_by=send_board.lead,
        by=send_board.clerk,
    )
    assert conditions.discharge_condition(**recording)


def test_owner_cannot_confirm_discharge(
    send_board, edition, submission, mailoutbox, django_capture_on_commit_callbacks
):
    """Otherwise the edition could advance on the sign-off of the condition's own owner."""
    finance = person("Finance officer", signs_in=True)
    recorded_condition = approved_with(
        send_board, edition, owner=send_board.chair, discharging=Condition.Discharging.OFFICER, discharger=finance
    )
    with django_capture_on_commit_callbacks(execute=True):
        met = conditions.discharge_condition(
            condition=recorded_condition,
            wording="Met.",
            evidence="A letter.",
            decided_on=timezone.localdate(),
            decided_by=finance,
            by=send_board.clerk,
        )

    assert [mail.to for mail in mailoutbox] == [[finance.user.email]]
    assert_rejected("owner_conflict", confirm.confirm_decision, decision=met, by=send_board.chair)
    assert confirm.confirm_decision(decision=met, by=finance)


def test_named_officer_discharges_condition(send_board, edition, submission):
    finance = person("Finance officer")
    recorded_condition = approved_with(
        send_board, edition, discharging=Condition.Discharging.OFFICER, discharger=finance
    )

    assert_rejected(
        "discharge_reserved_to_officer",
        conditions.discharge_condition,
        condition=recorded_condition,
        wording="Met.",
        evidence="A letter.",
        decided_on=timezone.localdate(),
        decided_by=send_board.chair,
        by=send_board.clerk,
    )
    assert discharge(send_board, recorded_condition, decided_by=finance).decided_by == finance


def test_body_discharges_condition_at_meeting(send_board, edition, submission):
    recorded_condition = approved_with(send_board, edition, discharging=Condition.Discharging.BODY)
    recording = {"condition": recorded_condition, "wording": "Met.", "evidence": "A letter.", "by": send_board.clerk}

    assert_rejected(
        "discharge_reserved_to_body",
        conditions.discharge_condition,
        decided_on=timezone.localdate(),
        decided_by=send_board.chair,
        **recording,
    )
    agenda_item = item(send_board)
    day = timezone.localdate(agenda_item.meeting.starts_at)
    settle(send_board, conditions.discharge_condition(agenda_item=agenda_item, decided_on=day, **recording))

    recorded_condition.refresh_from_db()
    assert recorded_condition.state == ConditionState.MET


def test_body_can_discharge_instead_of_named_officer(send_board, edition, submission):
    officer = person("Finance officer")
    recorded_condition = approved_with(
        send_board, edition, discharging=Condition.Discharging.OFFICER, discharger=officer
    )
    agenda_item = item(send_board)
    url = reverse("governance_admin:act", args=["condition", recorded_condition.pk, "discharge"])
    data = {
        "is_met": "approved",
        "wording": "The condition is met.",
        "evidence": "The accounts.",
        "agenda_item": agenda_item.pk,
        "decided_on": timezone.localdate().isoformat(),
        "shortfall_reason": "The papers were sent to members by email.",
    }

    officers.signed_in(send_board.clerk, role="Governance officer").post(url, data)

    recorded_condition.refresh_from_db()
    settle(send_board, recorded_condition.discharge)
    recorded_condition.refresh_from_db()
    assert (recorded_condition.state, recorded_condition.discharge.agenda_item) == (ConditionState.MET, agenda_item)


def test_discharge_requires_evidence_text_or_file(send_board, edition, submission):
    recorded_condition = approved_with(send_board, edition, discharging=Condition.Discharging.CHAIR)

    assert_rejected(
        "evidence_required",
        conditions.discharge_condition,
        condition=recorded_condition,
        wording="Met.",
        decided_on=timezone.localdate(),
        decided_by=send_board.chair,
        by=send_board.clerk,
    )
    letter = file_actions.store_file(name="letter.txt", data=b"We agree to the costs.", by=send_board.clerk)
    discharge(send_board, recorded_condition, evidence="", evidence_file=letter)
    recorded_condition.refresh_from_db()
    assert recorded_condition.evidence_file == letter


def test_condition_is_met_once_on_confirmation(send_board, edition, submission):
    recorded_condition = approved_with(send_board, edition, discharging=Condition.Discharging.CHAIR)
    recording = {
        "condition": recorded_condition,
        "wording": "Met.",
        "evidence": "A letter.",
        "decided_on": timezone.localdate(),
        "decided_by": send_board.chair,
        "by": send_board.clerk,
    }
    first = conditions.discharge_condition(**recording)
    recorded_condition.refresh_from_db()
    assert recorded_condition.state == ConditionState.OPEN

    assert_rejected(
        "discharge_pending", conditions.discharge_condition, **recording | {"condition": recorded_condition}
    )
    settle(send_board, first)
    recorded_condition.refresh_from_db()
    assert_rejected("condition_closed", conditions.discharge_condition, **recording | {"condition": recorded_condition})


def test_rejected_evidence_leaves_condition_open(send_board, edition, submission):
    recorded_condition = approved_with(send_board, edition, discharging=Condition.Discharging.CHAIR)

    discharge(send_board, recorded_condition, outcome=Outcome.REJECTED)
    recorded_condition.refresh_from_db()
    assert (recorded_condition.state, recorded_condition.discharge) == (ConditionState.OPEN, None)

    discharge(send_board, recorded_condition)
    recorded_condition.refresh_from_db()
    assert recorded_condition.state == ConditionState.MET


def test_text_amended_for_condition_replaces_original(send_board, wellbeing, edition, submission):
    recorded_condition = approved_with(send_board, edition, suspensive=True, discharging=Condition.Discharging.CHAIR)
    write(edition, "Every child is heard, at a cost that is agreed.", author=send_board.lead)
    amended = amend.amend_under(decision=recorded_condition.decision, by=send_board.lead)

    discharge(send_board, recorded_condition, amended=amended)
    pending = pending_submission(edition)
    decide(wellbeing, edition)

    assert (amended.amends, pending.pin) == (submission.pin, amended)
    assert approval_status.adopted_pin(edition) == amended
    assert integrity.verify().is_whole


def test_cannot_amend_after_next_stage_is_reached(send_board, wellbeing, edition, submission):
    recorded_condition = approved_with(send_board, edition, suspensive=False)
    write(edition, "Every child is heard, at a cost that is agreed.", author=send_board.lead)

    assert_rejected("later_stage_reached", amend.amend_under, decision=recorded_condition.decision, by=send_board.lead)


def test_register_lists_due_and_overdue_conditions(send_board, edition, submission):
    today = timezone.localdate()
    recorded_condition = approved_with(
        send_board, edition, due_on=today + timedelta(days=5), discharging=Condition.Discharging.CHAIR
    )

    assert list(decision_selectors.confirmed_conditions()) == [recorded_condition]
    assert not recorded_condition.is_overdue(today + timedelta(days=5))
    assert recorded_condition.is_overdue(today + timedelta(days=6))
    discharge(send_board, recorded_condition)
    assert not decision_selectors.confirmed_conditions()


def test_withdrawn_edition_has_no_open_conditions(send_board, edition, submission):
    """They no longer block erasing their owner either."""
    treasurer = person("The treasurer")
    approved_with(send_board, edition, owner=treasurer)
    assert decision_selectors.confirmed_conditions()
    assert erasure_blockers.still_needed_errors(treasurer)

    submit_actions.withdraw_edition(edition=edition, reason="It is not wanted.", by=send_board.lead)

    assert not decision_selectors.confirmed_conditions()
    assert erasure_blockers.still_needed_errors(treasurer) == []


def test_material_resubmission_drops_open_conditions(send_board, wellbeing, route, edition, submission):
    approved_with(send_board, edition)
    decide(wellbeing, edition, Outcome.REFERRED_BACK)
    assert decision_selectors.confirmed_conditions()

    write(edition, "Every child and every parent is heard.", author=send_board.lead)
    submit(edition, route, send_board)

    assert not decision_selectors.confirmed_conditions()


def test_rerecording_lapses_conditions(send_board, item):
    first = record(send_board, item, CONDITIONS)

    settle(send_board, record(send_board, item, Outcome.APPROVED, replaces=first))

    assert not decision_selectors.confirmed_conditions()
    assert first.conditions.get().state == ConditionState.LAPSED


@pytest.mark.parametrize("kind", [Decision.Kind.RESCISSION, Decision.Kind.CORRECTION])
def test_reversing_discharge_reopens_condition(send_board, edition, submission, kind):
    recorded_condition = approved_with(send_board, edition, suspensive=False, discharging=Condition.Discharging.CHAIR)
    found_met = discharge(send_board, recorded_condition)
    outcome = Outcome.APPROVED if kind == Decision.Kind.RESCISSION else Outcome.REJECTED

    settle(
        send_board,
        record(send_board, item(send_board), outcome, kind=kind, concerns=found_met, reasons="It was another letter."),
    )

    recorded_condition.refresh_from_db()
    assert (recorded_condition.state, recorded_condition.discharge) == (ConditionState.OPEN, None)
    assert list(decision_selectors.confirmed_conditions()) == [recorded_condition]
    assert integrity.verify().is_whole


def test_correcting_discharge_keeps_amended_text(send_board, wellbeing, submission):
    edition = submission.passage.edition
    decide(send_board, edition)
    recorded_condition = approved_with(wellbeing, edition, suspensive=False, discharging=Condition.Discharging.CHAIR)
    write(edition, "Every child is heard, at a cost that is agreed.", author=send_board.lead)
    amended = amend.amend_under(decision=recorded_condition.decision, by=send_board.lead)
    found_met = discharge(wellbeing, recorded_condition, amended=amended)

    correction = {"kind": Decision.Kind.CORRECTION, "concerns": found_met, "reasons": "A slip in the date."}
    settle(wellbeing, record(wellbeing, item(wellbeing), **correction))

    assert approval_status.public_pin(Edition.objects.get(pk=edition.pk)) == amended


def test_suspensive_condition_cannot_reopen_after_edition_advances(send_board, edition, submission):
    recorded_condition = approved_with(send_board, edition, suspensive=True, discharging=Condition.Discharging.CHAIR)
    taking_back = {
        "kind": Decision.Kind.RESCISSION,
        "concerns": discharge(send_board, recorded_condition),
        "reasons": "It was another letter.",
    }

    assert_rejected("condition_cannot_reopen", record, before=send_board, agenda_item=item(send_board), **taking_back)


def test_earlier_texts_condition_blocks_neither_edition_nor_erasure(send_board, route, edition, submission):
    recorded_condition = approved_with(send_board, edition, suspensive=True)
    assert recorded_condition.text in describe_steps(edition)
    assert erasure_blockers.still_needed_errors(recorded_condition.decision) == [
        "A condition of the decision is still open."
    ]

    submit_actions.return_to_draft(edition=edition, reason="It is rewritten.", by=send_board.lead)
    edition.refresh_from_db()
    write(edition, "Every child and every parent is heard.", author=send_board.lead)
    submit(edition, route, send_board)
    edition.refresh_from_db()

    assert recorded_condition.text not in describe_steps(edition)
    assert erasure_blockers.still_needed_errors(recorded_condition.decision) == []
