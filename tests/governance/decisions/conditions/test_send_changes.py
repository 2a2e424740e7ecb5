"""Conditions that need a change to the text: only a version that was signed off goes forward."""

from datetime import timedelta

import pytest
from django.utils import timezone

from cms.launch.demo.dates import as_of
from governance.audit import integrity
from governance.core.redaction import actions as redaction_actions
from governance.decisions.actions import amend
from governance.decisions.conditions.actions import discharge as conditions
from governance.decisions.conditions.actions import send_changes
from governance.documents import approval_status
from governance.models import Condition, Withholding
from governance.states import EditionState, Outcome
from tests.factories.governance import (
    condition,
    decide,
    item,
    pending_submission,
    record,
    recording_errors,
    settle,
    write,
)
from tests.governance.support.rejections import assert_rejected

CHANGED = "Every child is heard, and can travel to school."
REASON = "Section 4 already covers school transport."


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def text_condition(**changed):
    return condition(**{"changes_text": True, "discharging": Condition.Discharging.CHAIR} | changed)


def approve(board, edition, *asked):
    return decide(board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=asked or [text_condition()])


def send(lead, decision, text=None):
    if text:
        write(decision.pin.edition, text, author=lead)
    return send_changes.send_for_sign_off(decision=decision, by=lead)


def record_sign_off(board, decision, number=1, **changed):
    values = {"wording": "Decided.", "decided_on": timezone.localdate(), "evidence": "Read by the chair."} | changed
    owed = decision.conditions.get(number=number)
    return conditions.discharge_condition(condition=owed, decided_by=board.chair, by=board.clerk, **values)


def sign_off(board, decision, number=1, **changed):
    return settle(board, record_sign_off(board, decision, number, **changed))


def test_a_chairs_sign_off_is_not_published_as_the_boards_consideration(client, send_board, edition):
    decision = approve(send_board, edition)
    send(send_board.lead, decision, CHANGED)
    sign_off(send_board, decision)

    page = client.get(decision.get_absolute_url()).text

    assert f"The chair of the {send_board.body} <a" in page
    assert "made a decision on a later version</a>." in page


def test_the_last_version_sent_comes_into_force_and_a_later_edit_does_not(send_board, wellbeing, edition):
    decide(send_board, edition)
    decision = approve(wellbeing, edition)
    assert edition.state == EditionState.IN_GOVERNANCE
    first = send(send_board.lead, decision, "A first attempt.")
    second = send(send_board.lead, decision, CHANGED)
    write(edition, "An edit that was never sent.", author=send_board.lead)

    assert_rejected("newer_version_sent", record_sign_off, board=wellbeing, decision=decision, amended=first)
    sign_off(wellbeing, decision)

    edition.refresh_from_db()
    assert approval_status.public_pin(edition) == second
    assert integrity.verify().is_whole


def test_a_board_signs_off_the_version_that_it_had_at_its_meeting(send_board, edition):
    decision = approve(send_board, edition, text_condition(discharging=Condition.Discharging.BODY))
    seen = send(send_board.lead, decision, CHANGED)
    at_meeting = item(send_board)
    values = {"wording": "Met.", "evidence": "Read.", "decided_on": timezone.localdate(), "by": send_board.clerk}
    values |= {"condition": decision.conditions.get(), "agenda_item": at_meeting}

    with as_of(timezone.now() + timedelta(days=1)):
        send(send_board.lead, decision, "Sent the day after the meeting.")
        assert_rejected("sent_after_meeting", conditions.discharge_condition, **values)
        settle(send_board, conditions.discharge_condition(amended=seen, **values))

    assert pending_submission(edition).pin == seen


def test_one_version_meets_two_conditions_and_waits_for_a_third(send_board, edition):
    costs = text_condition(changes_text=False, suspensive=True)
    decision = approve(send_board, edition, text_condition(), text_condition(text="Add dates."), costs)
    sent = send(send_board.lead, decision, CHANGED)

    sign_off(send_board, decision, 1)
    sign_off(send_board, decision, 2)
    assert approval_status.is_locked_for_approval(edition.page)
    assert sign_off(send_board, decision, 3).pin is None

    assert pending_submission(edition).pin == sent


@pytest.mark.parametrize("is_sent", [True, False])
def test_unchanged_text_needs_a_reason_which_is_published(client, send_board, edition, monitoring, is_sent):
    decision = approve(send_board, edition)
    if is_sent:
        send(send_board.lead, decision)

    assert_rejected("unchanged_reason_required", record_sign_off, board=send_board, decision=decision)
    discharge = sign_off(send_board, decision, unchanged_reason=REASON)

    urls = [decision.get_absolute_url(), discharge.get_absolute_url(), f"/decisions/{discharge.pk}.json"]
    assert all(REASON in client.get(url).text for url in urls)
    redaction_actions.withhold(subject=discharge, ground=Withholding.Ground.PERSONAL, by=monitoring)
    assert not any(REASON in client.get(url).text for url in urls)


def test_a_refused_version_is_not_used_by_the_next_sign_off(send_board, edition):
    decision = approve(send_board, edition)
    refused = send(send_board.lead, decision, CHANGED)
    assert_rejected("already_sent", send, lead=send_board.lead, decision=decision)

    finding = record_sign_off(send_board, decision, outcome=Outcome.REJECTED)
    assert_rejected("discharge_pending", send, lead=send_board.lead, decision=decision)
    assert approval_status.is_locked_for_approval(edition.page)
    settle(send_board, finding)

    assert not approval_status.is_readable(refused)
    assert not approval_status.is_locked_for_approval(edition.page)
    assert_rejected("unchanged_reason_required", record_sign_off, board=send_board, decision=decision)


def test_a_change_asked_for_after_the_last_board_approved_returns_to_that_board(send_board, wellbeing, edition):
    decide(send_board, edition)
    at_meeting = item(wellbeing, pending_submission(edition))
    write(edition, "As amended at the meeting.", author=send_board.lead)
    amended = amend.amend_in_meeting(agenda_item=at_meeting, by=send_board.lead)
    settle(wellbeing, record(wellbeing, at_meeting, amended=amended))
    decision = approve(send_board, edition)
    sent = send(send_board.lead, decision, CHANGED)

    sign_off(send_board, decision)

    assert (pending_submission(edition).body, pending_submission(edition).pin) == (wellbeing.body, sent)
    decide(wellbeing, edition)
    assert approval_status.public_pin(edition) == sent


def test_a_text_condition_needs_a_text_that_would_go_forward(send_board, submission):
    def codes(agenda_item, outcome):
        errors = recording_errors(
            agenda_item=agenda_item, by=send_board.clerk, outcome=outcome, conditions=[text_condition()]
        )
        return [error.code for error in errors]

    assert codes(item(send_board), Outcome.APPROVED_WITH_CONDITIONS) == ["condition_has_no_text"]
    assert codes(item(send_board, submission), Outcome.AGREED_IN_PRINCIPLE) == ["outcome_cannot_change_text"]
