"""A text changes on its way: what a body changed in its meeting, what is agreed to be minor, a slip corrected. Nothing
else stands for the text that was accepted."""

from copy import deepcopy

import pytest
from django.utils import timezone
from wagtail.models import Page

from governance.admin.dashboard import todo
from governance.audit import integrity
from governance.decisions.actions import amend as amend_actions
from governance.decisions.actions import delegated
from governance.documents import approval_status
from governance.documents.actions import snapshots
from governance.ledger import chain
from governance.models import Decision, Passage, RouteStage
from governance.public import selectors as public_selectors
from governance.states import EditionState, Outcome, SubmissionState
from signpost.errors import error_codes
from tests import databases
from tests.factories.governance import (
    BY,
    board,
    decide,
    draft,
    item,
    record,
    route,
    settle,
    submit,
    waiting,
    why_not_recorded,
    write,
)
from tests.governance.support.rejections import refused

AMENDED = "Every child is heard, and so is every parent."


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def referred_back(send, wellbeing, edition):
    """The second body refers the edition back, and the lead officer writes what it asked for."""
    decide(send, edition)
    referral = decide(wellbeing, edition, Outcome.REFERRED_BACK)
    write(edition, AMENDED, author=send.lead)
    return referral


def resubmitted(send, edition):
    return amend_actions.resubmit_as_minor(edition=edition, reason="Parents are named; nothing else.", by=send.lead)


def amend(send, before, edition, words=AMENDED, outcome=Outcome.APPROVED):
    """The body meets, changes the wording and decides on what it changed."""
    agenda_item = item(before, waiting(edition))
    write(edition, words, author=send.lead)
    amended = amend_actions.amend_in_meeting(agenda_item=agenda_item, by=send.lead)
    decision = settle(before, record(before, agenda_item, outcome, amended=amended))
    edition.refresh_from_db()
    return decision


class TestMinorAndMaterial:
    @pytest.fixture(scope="class")
    @classmethod
    def module_data(cls, module_data):
        """The second body has referred the edition back, and the lead officer has revised it."""
        made = deepcopy(module_data)
        with databases.rolled_back():
            yield made | {"referral": referred_back(made["send"], made["wellbeing"], made["edition"])}

    @pytest.fixture
    def referral(self, initial_data):
        return initial_data["referral"]

    def test_a_minor_change_goes_on_where_it_was_referred_back(self, send_board, wellbeing, edition, submission, referral):
        again = resubmitted(send_board, edition)

        assert (again.body, again.stage, again.passage.change) == (wellbeing.body, 2, Passage.Change.MINOR)
        assert (again.pin.amends, again.pin.amended_under) == (submission.pin, referral)

    def test_until_the_clerk_agrees_nobody_decides_on_it(self, send_board, wellbeing, edition, submission):
        agenda_item = item(wellbeing, resubmitted(send_board, edition))
        to_judge = f"Decide whether the change to {edition} is minor ({wellbeing.body})"

        assert to_judge in [each.sentence for each in todo.get_tasks(wellbeing.clerk)]
        assert "minor_change_not_agreed" in error_codes(why_not_recorded(agenda_item=agenda_item, by=wellbeing.clerk))

        amend_actions.agree_minor(passage=agenda_item.submission.passage, by=wellbeing.clerk)
        agenda_item.refresh_from_db()
        assert why_not_recorded(agenda_item=agenda_item, by=wellbeing.clerk) == []
        assert to_judge not in [each.sentence for each in todo.get_tasks(wellbeing.clerk)]

    def test_the_bodies_before_keep_their_decisions(self, send_board, wellbeing, edition, submission):
        again = resubmitted(send_board, edition)
        amend_actions.agree_minor(passage=again.passage, by=wellbeing.clerk)
        edition.refresh_from_db()
        assert [step.state for step in public_selectors.get_route_steps(edition)] == ["done", "here", "ahead"]

        decide(wellbeing, edition)

        assert edition.state == EditionState.IN_FORCE
        assert approval_status.adopted_pin(edition) == again.pin
        assert approval_status.public_pin(edition) == again.pin
        assert Decision.objects.filter(body=send_board.body).count() == 1
        assert integrity.verify().is_whole

    @pytest.mark.slow
    def test_a_clerk_who_finds_it_material_starts_it_at_the_first_body(self, send_board, wellbeing, edition, submission):
        again = resubmitted(send_board, edition)

        material = amend_actions.mark_as_material(passage=again.passage, reason="A new duty.", by=wellbeing.clerk)

        again.refresh_from_db()
        assert again.state == SubmissionState.WITHDRAWN
        assert (material.body, material.pin, material.passage.change) == (send_board.body, again.pin, Passage.Change.MATERIAL)
        decide(send_board, edition)
        decide(wellbeing, edition)
        assert approval_status.adopted_pin(edition) == again.pin

    @pytest.mark.parametrize("post", ["lead", "chair"])
    def test_only_the_clerk_of_the_body_that_referred_it_judges(self, send_board, wellbeing, edition, submission, post):
        passage = resubmitted(send_board, edition).passage

        refused("not_clerk", amend_actions.agree_minor, passage=passage, by=getattr(wellbeing, post))
        refused("not_clerk", amend_actions.agree_minor, passage=passage, by=send_board.clerk)

    def test_only_the_lead_officer_says_that_it_is_minor(self, send_board, wellbeing, edition, submission):
        refused(
            "not_lead_officer",
            amend_actions.resubmit_as_minor,
            edition=edition,
            reason="A slip.",
            by=wellbeing.clerk,
        )
        refused("reason_required", amend_actions.resubmit_as_minor, edition=edition, reason=" ", by=send_board.lead)

    def test_a_first_draft_is_no_minor_change(self, send_board):
        first = draft(send_board, slug="2030")

        refused("not_referred_back", amend_actions.resubmit_as_minor, edition=first, reason="A slip.", by=send_board.lead)

    @pytest.mark.slow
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


@pytest.mark.slow
def test_a_pin_that_says_it_amends_another_stands_for_nothing_by_that(send_board, wellbeing, edition, submission):
    """What only claims to be a minor amendment is honoured by nothing."""
    decide(send_board, edition)
    write(edition, "Something nobody has seen.", author=send_board.lead)
    claimed = snapshots.pin_edition(edition=edition, by=BY, amends=submission.pin, amended_under=None)
    asked = waiting(edition)
    asked.pin = claimed
    chain.save_with_entry(asked, action="submission.forged", by=BY)

    agenda_item = item(wellbeing, asked)
    decision = record(wellbeing, agenda_item)
    refused(
        "different_versions_approved",
        settle_or_refuse,
        before=wellbeing,
        decision=decision,
    )
    assert approval_status.adopted_pin(edition) is None


def settle_or_refuse(*, before, decision):
    settle(before, decision)


class TestInTheMeeting:
    def test_the_body_decides_on_the_text_as_it_changed_it(self, send_board, wellbeing, edition, submission):
        decision = amend(send_board, send_board, edition)

        assert decision.pin != submission.pin
        assert decision.pin.amends == submission.pin
        assert waiting(edition).pin == decision.pin

    @pytest.mark.slow
    def test_the_bodies_before_it_are_asked_again_and_it_is_not(self, send_board, wellbeing, edition, submission):
        decide(send_board, edition)
        decision = amend(send_board, wellbeing, edition)

        asked = waiting(edition)
        assert (asked.body, asked.pin, asked.passage.change) == (send_board.body, decision.pin, Passage.Change.AGAIN)
        assert approval_status.adopted_pin(edition) is None
        decide(send_board, edition)

        assert edition.state == EditionState.IN_FORCE
        assert approval_status.adopted_pin(edition) == decision.pin
        assert Decision.objects.filter(body=wellbeing.body).count() == 1

    @pytest.mark.slow
    def test_minutes_corrected_meanwhile_leave_the_edition_where_it_is(self, send_board, wellbeing, edition, submission):
        first = decide(send_board, edition)
        amend(send_board, wellbeing, edition)
        asked = waiting(edition)

        correction = record(
            send_board, item(send_board), kind=Decision.Kind.CORRECTION, concerns=first, reasons="A name was spelt wrong."
        )
        settle(send_board, correction)

        page = Page.objects.get(pk=edition.page_id)
        assert waiting(edition) == asked
        assert page.locked
        assert page.current_workflow_task.body == send_board.body

    @pytest.mark.slow
    @pytest.mark.parametrize("is_decided", [False, True])
    def test_the_body_that_is_asked_again_corrects_only_the_record_of_what_it_decided_first(
        self, send_board, wellbeing, edition, submission, is_decided
    ):
        """Else the text that both left behind would be before them again."""
        first = decide(send_board, edition)
        amended = amend(send_board, wellbeing, edition).pin
        if is_decided:
            decide(send_board, edition)

        correction = record(
            send_board, item(send_board), Outcome.DEFERRED, kind=Decision.Kind.CORRECTION, concerns=first, reasons="It was put off."
        )
        settle(send_board, correction)

        edition.refresh_from_db()
        if is_decided:
            assert (edition.state, approval_status.public_pin(edition)) == (EditionState.IN_FORCE, amended)
        else:
            assert (waiting(edition).body, waiting(edition).pin) == (send_board.body, amended)

    @pytest.mark.slow
    def test_who_is_asked_again_may_change_it_again_and_then_the_other_looks(
        self, send_board, wellbeing, edition, submission
    ):
        decide(send_board, edition)
        amend(send_board, wellbeing, edition)
        last = amend(send_board, send_board, edition, words="Every child and every parent is heard.")

        assert (waiting(edition).body, waiting(edition).pin) == (wellbeing.body, last.pin)
        decide(wellbeing, edition)
        assert approval_status.adopted_pin(edition) == last.pin

    @pytest.mark.slow
    def test_where_the_route_lets_it_the_amendment_stands_alone(self, send_board, wellbeing):
        edition = draft(send_board, slug="2030")
        submit(edition, route(send_board, wellbeing, amending=RouteStage.Amending.ALONE, named="Alone"), send_board)
        decide(send_board, edition)

        decision = amend(send_board, wellbeing, edition)

        assert edition.state == EditionState.IN_FORCE
        assert approval_status.adopted_pin(edition) == decision.pin

    def test_where_the_route_does_not_it_refers_back(self, send_board, wellbeing):
        edition = draft(send_board, slug="2030")
        submit(edition, route(send_board, wellbeing, amending=RouteStage.Amending.NO, named="As it is"), send_board)
        agenda_item = item(send_board, waiting(edition))
        write(edition, AMENDED, author=send_board.lead)

        refused("amendment_not_allowed", amend_actions.amend_in_meeting, agenda_item=agenda_item, by=send_board.lead)

    def test_nothing_is_amended_before_the_meeting(self, send_board, edition, submission):
        agenda_item = item(send_board, submission, held=False)

        refused(
            "meeting_not_held",
            amend_actions.amend_in_meeting,
            agenda_item=agenda_item,
            by=send_board.lead,
        )

    def test_the_clerk_does_not_record_on_another_text(self, send_board, wellbeing, route, edition, submission):
        agenda_item = item(send_board, submission)
        stranger = snapshots.pin_edition(edition=edition, by=BY)

        found = why_not_recorded(agenda_item=agenda_item, by=send_board.clerk, amended=stranger)

        assert error_codes(found) == ["amendment_of_other_version"]

    def test_who_wrote_the_amended_words_does_not_record_them(self, send_board, edition, submission):
        agenda_item = item(send_board, submission)
        write(edition, AMENDED, author=send_board.clerk)
        amended = amend_actions.amend_in_meeting(agenda_item=agenda_item, by=send_board.lead)

        assert why_not_recorded(agenda_item=agenda_item, by=send_board.clerk, amended=amended) == [
            "You helped to write this document, so someone else must record the decision on it."
        ]


class TestASlip:
    @pytest.fixture(scope="class")
    @classmethod
    def module_data(cls, module_data):
        """The last body has approved, and the edition is in force."""
        made = deepcopy(module_data)
        with databases.rolled_back():
            decide(made["send"], made["edition"])
            yield made | {"approved": decide(made["wellbeing"], made["edition"])}

    @pytest.fixture
    def approved(self, initial_data):
        return initial_data["approved"]

    def corrected(self, wellbeing, approved, amended, **changed):
        usual = {
            "decision": approved,
            "amended": amended,
            "wording": "“Chlid” is corrected to “child”.",
            "reasons": "A slip of the pen.",
            "decided_on": timezone.localdate(),
            "decided_by": wellbeing.chair,
            "by": wellbeing.clerk,
        }
        return amend_actions.correct_text(**usual | changed)

    def test_corrected_under_authority_it_stands_for_the_old_text(self, send_board, wellbeing, edition, submission, approved):
        write(edition, "Every child is heard!", author=send_board.lead)
        amended = amend_actions.amend_under(decision=approved, by=send_board.lead)
        decision = self.corrected(wellbeing, approved, amended)
        assert approval_status.public_pin(edition) == submission.pin

        settle(wellbeing, decision)

        assert (decision.authorised_by, decision.pin.amended_under) == (approved, approved)
        assert approval_status.public_pin(edition) == amended
        assert integrity.verify().is_whole

    @pytest.mark.slow
    def test_it_stands_when_the_minutes_of_that_body_are_corrected(
        self, send_board, wellbeing, edition, submission, approved
    ):
        write(edition, "Every child is heard!", author=send_board.lead)
        amended = amend_actions.amend_under(decision=approved, by=send_board.lead)
        settle(wellbeing, self.corrected(wellbeing, approved, amended))

        putting_right = {"kind": Decision.Kind.CORRECTION, "concerns": approved, "reasons": "A name was wrong."}
        settle(wellbeing, record(wellbeing, item(wellbeing), **putting_right))

        assert approval_status.public_pin(edition) == amended

    def test_two_are_corrected_in_the_same_words_and_neither_is_recorded_anew_without_its_text(
        self, send_board, wellbeing, edition, submission, approved
    ):
        for words in ("Every child is heard!", "Every child is heard?"):
            write(edition, words, author=send_board.lead)
            decision = self.corrected(wellbeing, approved, amend_actions.amend_under(decision=approved, by=send_board.lead))

        refusals = delegated.validate_rerecord(replaces=decision, by=wellbeing.clerk)

        assert error_codes(refusals) == ["concerns_other_decision"]

    @pytest.mark.slow
    def test_recorded_otherwise_than_it_was_decided_it_is_put_right_until_it_is_confirmed(
        self, send_board, wellbeing, edition, submission, approved
    ):
        write(edition, "Every child is heard!", author=send_board.lead)
        amended = amend_actions.amend_under(decision=approved, by=send_board.lead)
        mistaken = self.corrected(wellbeing, approved, amended)
        said = {
            "amended": amended,
            "wording": "The text stays.",
            "reasons": "It was no slip.",
            "decided_on": timezone.localdate(),
            "decided_by": wellbeing.chair,
        }

        anew = amend_actions.rerecord_correction(
            replaces=mistaken, outcome=Outcome.REJECTED, by=wellbeing.clerk, **said
        )
        settle(wellbeing, anew)

        assert approval_status.public_pin(edition) == submission.pin
        assert not Decision.objects.unconfirmed().exists()
        refused("decision_confirmed", amend_actions.rerecord_correction, replaces=anew, by=wellbeing.clerk, **said)

    def test_a_draft_that_nobody_decided_on_is_never_shown(self, send_board, edition, submission, approved):
        write(edition, "Every chlid is heard.", author=send_board.lead)
        amend_actions.amend_under(decision=approved, by=send_board.lead)

        assert approval_status.public_pin(edition) == submission.pin

    def test_only_the_last_body_lets_it_be_corrected(self, send_board, edition, submission, approved):
        first = Decision.objects.get(body=send_board.body)
        write(edition, "Every child is heard!", author=send_board.lead)

        refused("later_stage_reached", amend_actions.amend_under, decision=first, by=send_board.lead)

    def test_who_wrote_it_does_not_decide_on_it(self, send_board, wellbeing, edition, submission, approved):
        write(edition, "Every child is heard!", author=send_board.lead)
        amended = amend_actions.amend_under(decision=approved, by=send_board.lead)

        refused(
            "decision_maker_is_author",
            self.corrected,
            wellbeing=wellbeing,
            approved=approved,
            amended=amended,
            decided_by=send_board.lead,
        )

    @pytest.mark.slow
    def test_two_slips_follow_each_other(self, send_board, wellbeing, edition, submission, approved):
        pins = []
        for words in ("Every child is heard!", "Every child is heard?"):
            write(edition, words, author=send_board.lead)
            pins.append(amend_actions.amend_under(decision=approved, by=send_board.lead))
            settle(wellbeing, self.corrected(wellbeing, approved, pins[-1]))

        assert pins[1].amends == pins[0]
        assert approval_status.public_pin(edition) == pins[1]


def test_the_page_can_be_written_only_when_its_body_has_met(send_board, edition, submission):
    page = edition.page
    assert approval_status.is_locked_for_approval(page)

    agenda_item = item(send_board, submission)
    assert not approval_status.is_locked_for_approval(page)

    record(send_board, agenda_item)
    assert approval_status.is_locked_for_approval(page)


def test_a_board_that_is_no_body_of_the_route_lets_nothing_be_changed(send_board, edition, submission):
    stranger = board("Another board")

    refused("not_lead_officer", amend_actions.amend_in_meeting, agenda_item=item(send_board, submission), by=stranger.lead)
