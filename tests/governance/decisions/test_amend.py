"""Amendments in a meeting, minor changes and clerical corrections. Nothing else can replace an approved text."""

from copy import deepcopy

import pytest
from django.utils import timezone
from wagtail.models import Page

from governance.approvals import public as route_steps
from governance.audit import integrity
from governance.core.ledger import chain
from governance.decisions.actions import amend as amend_actions
from governance.decisions.actions import delegated
from governance.documents import approval_status
from governance.documents.actions import snapshots
from governance.models import Decision, Passage, RouteStage
from governance.states import EditionState, Outcome, SubmissionState
from signpost.errors import error_codes
from tests import databases
from tests.factories.governance import (
    BY,
    board,
    decide,
    draft,
    item,
    pending_submission,
    record,
    record_text_correction,
    recording_errors,
    route,
    settle,
    submit,
    write,
)
from tests.governance.support import todo
from tests.governance.support.rejections import assert_rejected

AMENDED = "Every child is heard, and so is every parent."


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def referred_back(send, wellbeing, edition):
    """Have the second body refer the edition back, then revise it."""
    decide(send, edition)
    referral = decide(wellbeing, edition, Outcome.REFERRED_BACK)
    write(edition, AMENDED, author=send.lead)
    return referral


def resubmitted(send, edition):
    return amend_actions.resubmit_as_minor(edition=edition, reason="Parents are named; nothing else.", by=send.lead)


def amend(send, deciding_board, edition, words=AMENDED, outcome=Outcome.APPROVED):
    """Amend the text in a meeting and confirm the decision on it."""
    agenda_item = item(deciding_board, pending_submission(edition))
    write(edition, words, author=send.lead)
    amended = amend_actions.amend_in_meeting(agenda_item=agenda_item, by=send.lead)
    decision = settle(deciding_board, record(deciding_board, agenda_item, outcome, amended=amended))
    edition.refresh_from_db()
    return decision


class TestMinorAndMaterial:
    @pytest.fixture(scope="class")
    @classmethod
    def module_data(cls, module_data):
        """The second body has referred the edition back, and the lead officer has revised it."""
        data = deepcopy(module_data)
        with databases.rolled_back():
            yield data | {"referral": referred_back(data["send_board"], data["wellbeing"], data["edition"])}

    @pytest.fixture
    def referral(self, initial_data):
        return initial_data["referral"]

    def test_minor_change_resumes_at_referring_body(self, send_board, wellbeing, edition, submission, referral):
        again = resubmitted(send_board, edition)

        assert (again.body, again.stage, again.passage.change) == (wellbeing.body, 2, Passage.Change.MINOR)
        assert (again.pin.amends, again.pin.amended_under) == (submission.pin, referral)

    def test_no_decision_until_clerk_agrees(self, send_board, wellbeing, edition, submission):
        agenda_item = item(wellbeing, resubmitted(send_board, edition))
        to_judge = f"Decide whether a change is minor: {edition} ({wellbeing.body})"

        assert to_judge in [each.sentence for each in todo.get_tasks(wellbeing.clerk)]
        assert "minor_change_not_agreed" in error_codes(recording_errors(agenda_item=agenda_item, by=wellbeing.clerk))

        amend_actions.agree_minor(passage=agenda_item.submission.passage, by=wellbeing.clerk)
        agenda_item.refresh_from_db()
        assert recording_errors(agenda_item=agenda_item, by=wellbeing.clerk) == []
        assert to_judge not in [each.sentence for each in todo.get_tasks(wellbeing.clerk)]

    def test_earlier_approvals_remain_valid(self, send_board, wellbeing, edition, submission):
        again = resubmitted(send_board, edition)
        amend_actions.agree_minor(passage=again.passage, by=wellbeing.clerk)
        edition.refresh_from_db()
        assert [step.state for step in route_steps.get_route_steps(edition)] == ["done", "here", "ahead"]

        decide(wellbeing, edition)

        assert edition.state == EditionState.IN_FORCE
        assert approval_status.adopted_pin(edition) == again.pin
        assert approval_status.public_pin(edition) == again.pin
        assert Decision.records.filter(body=send_board.body).count() == 1
        assert integrity.verify().is_whole

    def test_material_change_restarts_at_first_body(self, send_board, wellbeing, edition, submission):
        again = resubmitted(send_board, edition)

        material = amend_actions.mark_as_material(passage=again.passage, reason="A new duty.", by=wellbeing.clerk)

        again.refresh_from_db()
        assert again.state == SubmissionState.WITHDRAWN
        assert (material.body, material.pin, material.passage.change) == (
            send_board.body,
            again.pin,
            Passage.Change.MATERIAL,
        )
        decide(send_board, edition)
        decide(wellbeing, edition)
        assert approval_status.adopted_pin(edition) == again.pin

    @pytest.mark.parametrize("post", ["lead", "chair"])
    def test_only_referring_clerk_assesses_change(self, send_board, wellbeing, edition, submission, post):
        passage = resubmitted(send_board, edition).passage

        assert_rejected("not_clerk", amend_actions.agree_minor, passage=passage, by=getattr(wellbeing, post))
        assert_rejected("not_clerk", amend_actions.agree_minor, passage=passage, by=send_board.clerk)

    def test_only_lead_officer_resubmits_with_a_reason(self, send_board, wellbeing, edition, submission):
        assert_rejected(
            "not_lead_officer",
            amend_actions.resubmit_as_minor,
            edition=edition,
            reason="A slip.",
            by=wellbeing.clerk,
        )
        assert_rejected(
            "reason_required", amend_actions.resubmit_as_minor, edition=edition, reason=" ", by=send_board.lead
        )

    def test_first_draft_cannot_be_a_minor_change(self, send_board):
        first = draft(send_board, slug="2030")

        assert_rejected(
            "not_referred_back", amend_actions.resubmit_as_minor, edition=first, reason="A slip.", by=send_board.lead
        )

    def test_a_second_minor_change_follows_the_first(self, send_board, wellbeing, edition, submission):
        first = resubmitted(send_board, edition)
        amend_actions.agree_minor(passage=first.passage, by=wellbeing.clerk)
        decide(wellbeing, edition, Outcome.REFERRED_BACK)
        write(edition, "Every child and every parent is heard.", author=send_board.lead)
        second = resubmitted(send_board, edition)
        amend_actions.agree_minor(passage=second.passage, by=wellbeing.clerk)

        decide(wellbeing, edition)

        assert second.pin.amends == first.pin
        assert approval_status.adopted_pin(edition) == second.pin


def test_unauthorised_amendment_is_not_adopted(send_board, wellbeing, edition, submission):
    decide(send_board, edition)
    write(edition, "Something nobody has seen.", author=send_board.lead)
    claimed = snapshots.pin_edition(edition=edition, by=BY, amends=submission.pin, amended_under=None)
    pending = pending_submission(edition)
    pending.pin = claimed
    chain.save_with_entry(pending, action="submission.forged", by=BY)

    agenda_item = item(wellbeing, pending)
    decision = record(wellbeing, agenda_item)
    assert_rejected(
        "different_versions_approved",
        confirm_for_board,
        deciding_board=wellbeing,
        decision=decision,
    )
    assert approval_status.adopted_pin(edition) is None


def confirm_for_board(*, deciding_board, decision):
    settle(deciding_board, decision)


class TestInTheMeeting:
    def test_decision_is_on_amended_text(self, send_board, wellbeing, edition, submission):
        decision = amend(send_board, send_board, edition)

        assert decision.pin != submission.pin
        assert decision.pin.amends == submission.pin
        assert pending_submission(edition).pin == decision.pin

    def test_only_earlier_bodies_must_concur(self, send_board, wellbeing, edition, submission):
        decide(send_board, edition)
        decision = amend(send_board, wellbeing, edition)

        pending = pending_submission(edition)
        assert (pending.body, pending.pin, pending.passage.change) == (
            send_board.body,
            decision.pin,
            Passage.Change.AGAIN,
        )
        assert approval_status.adopted_pin(edition) is None
        decide(send_board, edition)

        assert edition.state == EditionState.IN_FORCE
        assert approval_status.adopted_pin(edition) == decision.pin
        assert Decision.records.filter(body=wellbeing.body).count() == 1

    def test_correcting_minutes_does_not_move_edition(self, send_board, wellbeing, edition, submission):
        first = decide(send_board, edition)
        amend(send_board, wellbeing, edition)
        pending = pending_submission(edition)

        correction = record(
            send_board,
            item(send_board),
            kind=Decision.Kind.CORRECTION,
            concerns=first,
            reasons="A name was spelt wrong.",
        )
        settle(send_board, correction)

        page = Page.objects.get(pk=edition.page_id)
        assert pending_submission(edition) == pending
        assert page.locked
        assert page.current_workflow_task.body == send_board.body

    @pytest.mark.parametrize("is_decided", [False, True])
    def test_correcting_superseded_decision_keeps_amended_text(
        self, send_board, wellbeing, edition, submission, is_decided
    ):
        """Otherwise the superseded text would be resubmitted."""
        first = decide(send_board, edition)
        amended = amend(send_board, wellbeing, edition).pin
        if is_decided:
            decide(send_board, edition)

        correction = record(
            send_board,
            item(send_board),
            Outcome.DEFERRED,
            kind=Decision.Kind.CORRECTION,
            concerns=first,
            reasons="It was put off.",
        )
        settle(send_board, correction)

        edition.refresh_from_db()
        if is_decided:
            assert (edition.state, approval_status.public_pin(edition)) == (EditionState.IN_FORCE, amended)
        else:
            assert (pending_submission(edition).body, pending_submission(edition).pin) == (send_board.body, amended)

    @pytest.mark.release
    def test_second_amendment_goes_back_to_other_body(self, send_board, wellbeing, edition, submission):
        decide(send_board, edition)
        amend(send_board, wellbeing, edition)
        last = amend(send_board, send_board, edition, words="Every child and every parent is heard.")

        assert (pending_submission(edition).body, pending_submission(edition).pin) == (wellbeing.body, last.pin)
        decide(wellbeing, edition)
        assert approval_status.adopted_pin(edition) == last.pin

    def test_route_can_allow_amendment_without_concurrence(self, send_board, wellbeing):
        edition = draft(send_board, slug="2030")
        submit(edition, route(send_board, wellbeing, amending=RouteStage.Amending.ALONE, named="Alone"), send_board)
        decide(send_board, edition)

        decision = amend(send_board, wellbeing, edition)

        assert edition.state == EditionState.IN_FORCE
        assert approval_status.adopted_pin(edition) == decision.pin

    def test_route_can_forbid_amendment(self, send_board, wellbeing):
        edition = draft(send_board, slug="2030")
        submit(edition, route(send_board, wellbeing, amending=RouteStage.Amending.NO, named="As it is"), send_board)
        agenda_item = item(send_board, pending_submission(edition))
        write(edition, AMENDED, author=send_board.lead)

        assert_rejected(
            "amendment_not_allowed", amend_actions.amend_in_meeting, agenda_item=agenda_item, by=send_board.lead
        )

    def test_nothing_is_amended_before_the_meeting(self, send_board, edition, submission):
        agenda_item = item(send_board, submission, held=False)

        assert_rejected(
            "meeting_not_held",
            amend_actions.amend_in_meeting,
            agenda_item=agenda_item,
            by=send_board.lead,
        )

    def test_unrelated_snapshot_is_rejected(self, send_board, wellbeing, route, edition, submission):
        agenda_item = item(send_board, submission)
        unrelated = snapshots.pin_edition(edition=edition, by=BY)

        errors = recording_errors(agenda_item=agenda_item, by=send_board.clerk, amended=unrelated)

        assert error_codes(errors) == ["amendment_of_other_version"]

    def test_amendment_author_cannot_record_decision(self, send_board, edition, submission):
        agenda_item = item(send_board, submission)
        write(edition, AMENDED, author=send_board.clerk)
        amended = amend_actions.amend_in_meeting(agenda_item=agenda_item, by=send_board.lead)

        assert error_codes(recording_errors(agenda_item=agenda_item, by=send_board.clerk, amended=amended)) == [
            "author_conflict"
        ]


class TestClericalCorrection:
    @pytest.fixture(scope="class")
    @classmethod
    def module_data(cls, module_data):
        """The last body has approved, and the edition is in force."""
        data = deepcopy(module_data)
        with databases.rolled_back():
            decide(data["send_board"], data["edition"])
            yield data | {"approved": decide(data["wellbeing"], data["edition"])}

    @pytest.fixture
    def approved(self, initial_data):
        return initial_data["approved"]

    def corrected(self, wellbeing, approved, amended, **changed):
        defaults = {
            "decision": approved,
            "amended": amended,
            "wording": "“Chlid” is corrected to “child”.",
            "reasons": "A slip of the pen.",
            "decided_on": timezone.localdate(),
            "decided_by": wellbeing.chair,
            "by": wellbeing.clerk,
        }
        return record_text_correction(**defaults | changed)

    def test_confirmed_correction_replaces_public_text(self, send_board, wellbeing, edition, submission, approved):
        write(edition, "Every child is heard!", author=send_board.lead)
        amended = amend_actions.amend_under(decision=approved, by=send_board.lead)
        decision = self.corrected(wellbeing, approved, amended)
        assert approval_status.public_pin(edition) == submission.pin

        settle(wellbeing, decision)

        assert (decision.authorised_by, decision.pin.amended_under) == (approved, approved)
        assert approval_status.public_pin(edition) == amended
        assert integrity.verify().is_whole

    def test_correction_survives_correcting_the_minutes(self, send_board, wellbeing, edition, submission, approved):
        write(edition, "Every child is heard!", author=send_board.lead)
        amended = amend_actions.amend_under(decision=approved, by=send_board.lead)
        settle(wellbeing, self.corrected(wellbeing, approved, amended))

        putting_right = {"kind": Decision.Kind.CORRECTION, "concerns": approved, "reasons": "A name was wrong."}
        settle(wellbeing, record(wellbeing, item(wellbeing), **putting_right))

        assert approval_status.public_pin(edition) == amended

    def test_identical_corrections_are_allowed_but_not_rerecorded_directly(
        self, send_board, wellbeing, edition, submission, approved
    ):
        for text in ("Every child is heard!", "Every child is heard?"):
            write(edition, text, author=send_board.lead)
            decision = self.corrected(
                wellbeing, approved, amend_actions.amend_under(decision=approved, by=send_board.lead)
            )

        errors = delegated.validate_rerecord(replaces=decision, by=wellbeing.clerk)

        assert error_codes(errors) == ["concerns_other_decision"]

    def test_can_be_voided_until_confirmed(self, send_board, wellbeing, edition, submission, approved):
        write(edition, "Every child is heard!", author=send_board.lead)
        amended = amend_actions.amend_under(decision=approved, by=send_board.lead)
        mistaken = self.corrected(wellbeing, approved, amended)

        void = delegated.void_decision(replaces=mistaken, reason="It was no slip.", by=wellbeing.clerk)
        settle(wellbeing, void)

        assert approval_status.public_pin(edition) == submission.pin
        assert not Decision.records.unconfirmed().exists()
        confirmed = settle(wellbeing, self.corrected(wellbeing, approved, amended))
        assert_rejected(
            "decision_confirmed", delegated.void_decision, replaces=confirmed, reason="Too late.", by=wellbeing.clerk
        )

    def test_undecided_amendment_is_not_public(self, send_board, edition, submission, approved):
        write(edition, "Every chlid is heard.", author=send_board.lead)
        amend_actions.amend_under(decision=approved, by=send_board.lead)

        assert approval_status.public_pin(edition) == submission.pin

    def test_only_last_decision_authorises_correction(self, send_board, edition, submission, approved):
        first = Decision.records.get(body=send_board.body)
        write(edition, "Every child is heard!", author=send_board.lead)

        assert_rejected("later_stage_reached", amend_actions.amend_under, decision=first, by=send_board.lead)

    def test_corrections_are_chained(self, send_board, wellbeing, edition, submission, approved):
        pins = []
        for words in ("Every child is heard!", "Every child is heard?"):
            write(edition, words, author=send_board.lead)
            pins.append(amend_actions.amend_under(decision=approved, by=send_board.lead))
            settle(wellbeing, self.corrected(wellbeing, approved, pins[-1]))

        assert pins[1].amends == pins[0]
        assert approval_status.public_pin(edition) == pins[1]


def test_submitted_page_is_editable_only_between_meeting_and_decision(send_board, edition, submission):
    page = edition.page
    assert approval_status.is_locked_for_approval(page)

    agenda_item = item(send_board, submission)
    assert not approval_status.is_locked_for_approval(page)

    record(send_board, agenda_item)
    assert approval_status.is_locked_for_approval(page)


def test_other_boards_lead_officer_cannot_amend(send_board, edition, submission):
    stranger = board("Another board")

    assert_rejected(
        "not_lead_officer", amend_actions.amend_in_meeting, agenda_item=item(send_board, submission), by=stranger.lead
    )
