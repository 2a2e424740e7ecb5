from datetime import timedelta

import pytest
from django.utils import timezone

from governance.approvals.actions import adopt
from governance.approvals.actions import submit as submit_actions
from governance.bodies.actions import registers
from governance.documents.actions import snapshots
from governance.exceptions import ActionError
from governance.meetings.actions import status
from governance.models import Condition, Decision, Edition, Route, Submission
from governance.states import EditionState, Outcome, SubmissionState
from signpost.errors import error_codes
from tests.errors import raises_code
from tests.factories.governance import (
    BY,
    cabinet,
    condition,
    decide,
    draft,
    item,
    pending_submission,
    record,
    record_discharge,
    settle,
    submit,
    write,
)

BY_THE_CHAIR = {"discharging": Condition.Discharging.CHAIR}


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def test_next_body_gets_approved_text_not_latest_draft(send_board, wellbeing, edition, submission):
    write(edition, "Something nobody has approved.", author=send_board.lead)

    decide(send_board, edition)

    pending = pending_submission(edition)
    assert (pending.body, pending.stage) == (wellbeing.body, 2)
    assert pending.pin == submission.pin
    assert "nobody has approved" not in pending.pin.content


def test_last_approval_adopts_edition_and_brings_it_into_force(send_board, wellbeing, edition, submission):
    decide(send_board, edition)
    decide(wellbeing, edition)

    passage = edition.passages.get()
    assert edition.state == EditionState.IN_FORCE
    assert edition.effective_on == timezone.localdate()
    assert passage.ended_at is not None


@pytest.mark.parametrize("outcome", [Outcome.AGREED_IN_PRINCIPLE, Outcome.ENDORSED, Outcome.NOTED])
def test_outcome_short_of_approval_leaves_submission_waiting(send_board, edition, submission, outcome):
    assert decide(send_board, edition, outcome).outcome == outcome

    assert pending_submission(edition) == submission


def test_condition_on_agreement_in_principle_has_no_effect_after_approval(send_board, wellbeing, edition, submission):
    agreed = decide(
        send_board, edition, Outcome.AGREED_IN_PRINCIPLE, conditions=[condition(suspensive=True, **BY_THE_CHAIR)]
    )
    decide(send_board, edition)
    pending = pending_submission(edition)
    assert pending.body == wellbeing.body

    settle(send_board, record_discharge(send_board, agreed.conditions.get()))

    assert pending_submission(edition) == pending


@pytest.mark.parametrize(
    ("outcome", "state"),
    [(Outcome.REFERRED_BACK, EditionState.DRAFTING), (Outcome.REJECTED, EditionState.REJECTED)],
)
def test_referral_or_rejection_ends_round(send_board, edition, submission, outcome, state):
    decide(send_board, edition, outcome)

    assert edition.state == state
    assert edition.passages.get().ended_at is not None


def test_changed_text_restarts_at_first_body(send_board, wellbeing, route, edition, submission):
    decide(send_board, edition)
    decide(wellbeing, edition, Outcome.REFERRED_BACK)
    write(edition, "Every child is heard, and so is every parent.", author=send_board.lead)

    again = submit(edition, route, send_board)

    assert (again.body, again.passage.number) == (send_board.body, 2)
    assert again.pin.fingerprint != submission.pin.fingerprint


@pytest.mark.parametrize("outcome", [Outcome.DEFERRED, Outcome.NOTED])
def test_deferred_submission_can_be_decided_at_another_meeting(send_board, edition, submission, outcome):
    decide(send_board, edition, outcome)

    decide(send_board, edition)

    submission.refresh_from_db()
    assert submission.state == SubmissionState.DECIDED
    assert Decision.records.filter(submission=submission).count() == 2


def test_unconfirmed_decision_has_no_effect(send_board, edition, submission):
    record(send_board, item(send_board, submission))

    edition.refresh_from_db()
    assert edition.state == EditionState.IN_GOVERNANCE
    assert Submission.objects.count() == 1


def test_a_cancelled_meeting_leaves_the_edition_waiting(send_board, edition, submission):
    agenda_item = item(send_board, submission, held=False)

    status.cancel_meeting(meeting=agenda_item.meeting, reason="Snow.", by=send_board.clerk)

    assert pending_submission(edition) == submission
    decide(send_board, edition)


def test_inquorate_meeting_leaves_edition_waiting(send_board, edition, submission):
    agenda_item = item(send_board, submission, held=False)

    status.mark_inquorate(meeting=agenda_item.meeting, reason="Three came.", by=send_board.clerk)

    assert pending_submission(edition) == submission


def test_adoption_needs_every_body_on_the_same_text(send_board, wellbeing, edition, submission):
    passage = submission.passage

    errors = adopt.validate_adoption(passage=passage)

    assert error_codes(errors) == ["stage_not_approved", "stage_not_approved", "different_versions_approved"]
    assert "SEND Board" in errors[0]
    assert "Health and Wellbeing Board" in errors[1]
    with pytest.raises(ActionError):
        adopt.adopt_edition(passage=passage, by=send_board.chair)
    decide(send_board, edition)
    assert len(adopt.validate_adoption(passage=passage)) == 1


def test_editing_route_does_not_affect_round_in_progress(send_board, wellbeing, route, edition, submission):
    stage = route.stages.get(number=2)
    stage.body = cabinet().body
    registers.save_record(row=stage, by=BY)

    decide(send_board, edition)

    assert pending_submission(edition).body == wellbeing.body


class TestSubmitting:
    def test_only_the_lead_officer_of_the_overseeing_body_submits(self, send_board, route):
        edition = draft(send_board, slug="2030")

        with raises_code(ActionError, "not_lead_officer"):
            submit_actions.submit_edition(edition=edition, route=route, by=send_board.clerk)
        assert submit_actions.validate_submission(edition=edition, route=route, by=send_board.lead) == []

    def test_an_edition_is_on_one_route_at_a_time(self, send_board, route, edition, submission):
        with raises_code(ActionError, "edition_not_draft"):
            submit(edition, route, send_board)

    def test_adopted_or_rejected_edition_cannot_be_resubmitted(self, send_board, wellbeing, route):
        """Otherwise the lead officer alone could undo an adoption that awaits its effective date."""
        awaiting_date, rejected = (draft(send_board, slug=slug) for slug in ("2030", "2031"))
        for edition in (awaiting_date, rejected):
            submit(edition, route, send_board)
        decide(send_board, awaiting_date)
        decide(wellbeing, awaiting_date, effective_on=timezone.localdate() + timedelta(days=14))
        decide(send_board, rejected, Outcome.REJECTED)

        assert (awaiting_date.state, rejected.state) == (EditionState.ADOPTED, EditionState.REJECTED)
        for edition in (awaiting_date, rejected):
            with raises_code(ActionError, "edition_not_draft"):
                submit(edition, route, send_board)

    def test_empty_route_is_rejected(self, send_board):
        with raises_code(ActionError, "route_empty"):
            submit(draft(send_board, slug="2030"), registers.save_record(row=Route(name="Nowhere"), by=BY), send_board)

    def test_an_edition_without_a_page_has_no_text(self, send_board, route, edition):
        bare = Edition(document=edition.document, slug="bare", title="Bare")

        assert error_codes(snapshots.validate_snapshot(edition=bare)) == ["no_page"]

    def test_it_can_be_withdrawn_until_it_is_on_an_agenda(self, send_board, edition, submission):
        with raises_code(ActionError, "reason_required"):
            submit_actions.withdraw_edition(edition=edition, reason="", by=send_board.lead)

        withdrawn = submit_actions.withdraw_edition(edition=edition, reason="The law changed.", by=send_board.lead)

        submission.refresh_from_db()
        assert (withdrawn.state, submission.state) == (EditionState.WITHDRAWN, SubmissionState.WITHDRAWN)

    def test_cannot_withdraw_while_on_agenda(self, send_board, edition, submission):
        item(send_board, submission, held=False)

        with raises_code(ActionError, "on_draft_agenda"):
            submit_actions.withdraw_edition(edition=edition, reason="The law changed.", by=send_board.lead)

    @pytest.mark.parametrize("leave", [submit_actions.withdraw_edition, submit_actions.return_to_draft])
    @pytest.mark.parametrize("outcome", [Outcome.DEFERRED, Outcome.NOTED])
    def test_cannot_withdraw_deferred_submission_once_relisted(self, send_board, edition, submission, leave, outcome):
        decide(send_board, edition, outcome)
        agenda_item = item(send_board, pending_submission(edition))

        with raises_code(ActionError, "on_draft_agenda"):
            leave(edition=edition, reason="The law changed.", by=send_board.lead)
        record(send_board, agenda_item)
        with raises_code(ActionError, "under_consideration"):
            leave(edition=edition, reason="The law changed.", by=send_board.lead)

    def test_between_two_bodies_it_can_be_withdrawn(self, send_board, edition, submission):
        decide(send_board, edition)

        assert submit_actions.validate_withdrawal(edition=edition, by=send_board.lead) == []


def test_unsubmitted_draft_can_be_withdrawn(send_board):
    edition = draft(send_board, slug="2030")

    assert (
        submit_actions.withdraw_edition(edition=edition, reason="Not needed.", by=send_board.lead).state == "withdrawn"
    )
