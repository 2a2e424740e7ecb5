"""Executive decisions take effect only after the call-in period, or once a call-in is resolved."""

from copy import deepcopy
from datetime import UTC, date, datetime, time, timedelta
from functools import partial

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.approvals.actions import adopt, historic
from governance.approvals.actions import submit as submit_actions
from governance.audit import integrity
from governance.bodies.actions import appointments, memberships, registers, terms
from governance.core.ledger import chain
from governance.core.ledger.actors import Command
from governance.decisions import follow_up
from governance.decisions.actions import amend, publish
from governance.decisions.admin.decision_forms import ItemForms
from governance.documents import approval_status
from governance.documents import selectors as document_selectors
from governance.documents.actions import editions
from governance.exceptions import ActionError
from governance.meetings.actions import schedule
from governance.models import Decision, Document, LegalKind, Meeting, Membership, Route, RouteStage, Seat, Terms
from governance.rules import effective_dates
from governance.rules.notice_periods import LONDON
from governance.rules.types import Formalities
from governance.scrutiny.call_in import actions as call_in_actions
from governance.scrutiny.call_in.admin import CallInOutcomeForm
from governance.scrutiny.call_in.selectors import get_open_call_ins
from governance.states import CallInState, EditionState, Outcome
from signpost.errors import error_codes
from tests import databases
from tests.errors import raises_code
from tests.factories.governance import (
    BY,
    board,
    cabinet,
    clock,
    councillors,
    decide,
    draft,
    item,
    pending_submission,
    record,
    route,
    settle,
    submit,
    write,
)
from tests.governance.support import todo
from tests.governance.support.rejections import assert_rejected

# The Thursday before the early May bank holiday of 2026 (4 May); the fifth working day after it is 8 May.
THURSDAY = datetime(2026, 4, 30, 11, 0, tzinfo=UTC)
URGENT = Formalities(urgency=Decision.Urgency.SPECIAL_URGENCY, urgency_agreed_by="The chair of scrutiny")
WHY = {"reasons": "It is needed.", "alternatives": "Not to have one."}


@pytest.fixture(scope="module")
def module_data(module_db):
    """The Cabinet approved an edition and published the decision just before `THURSDAY`."""
    executive, scrutiny = cabinet(), board("Scrutiny Board", kind=LegalKind.SCRUTINY)
    approval_route = route(executive)
    with clock(THURSDAY - timedelta(minutes=10)):
        agenda_item = item(executive, submit(draft(executive), approval_route, executive))
        decision = settle(executive, record(executive, agenda_item, **WHY))
        publish.publish_notice(decision=decision, by=executive.clerk)
    return {"executive": executive, "scrutiny": scrutiny, "published": decision}


@pytest.fixture
def executive(initial_data):
    return initial_data["executive"]


@pytest.fixture
def scrutiny(initial_data):
    return initial_data["scrutiny"]


@pytest.fixture
def published(initial_data):
    return initial_data["published"]


@pytest.fixture
def decision(executive):
    """A confirmed but unpublished approval of a second edition."""
    with clock(THURSDAY):
        return settle(executive, record(executive, another_edition(executive), **WHY))


def another_edition(executive):
    """Return the agenda item for a second edition, at a held Cabinet meeting."""
    approval_route = Route.objects.get(name=executive.body.name)
    return item(executive, submit(draft(executive, slug="2027"), approval_route, executive))


def edition_of(decision):
    return Decision.records.get(pk=decision.pk).submission.passage.edition


def called_in(executive, decision, at, signed=("Ada", "Bayo"), grounds="No alternatives were weighed."):
    with clock(at):
        return call_in_actions.receive_call_in(
            decision=decision,
            received_at=at,
            grounds=grounds,
            signatories=councillors(*signed),
            by=executive.clerk,
        )


def accepted_call_in(executive, decision, **changed):
    received = called_in(executive, decision, may(6, 10), **changed)
    return call_in_actions.accept_call_in(call_in=received, by=executive.clerk)


def held_meeting(scrutiny, on):
    with clock(on):
        return item(scrutiny).meeting


def record_hearing(scrutiny, call_in, state, on):
    meeting = held_meeting(scrutiny, on)
    with clock(on):
        return call_in_actions.answer_call_in(
            call_in=call_in, state=state, heard_at=meeting, answer="Resolved.", by=scrutiny.clerk
        )


def may(day, hour=0, minute=0):
    return datetime(2026, 5, day, hour, minute, tzinfo=LONDON)


class TestBeforeAnyCallIn:
    def test_unpublished_decision_is_not_in_force(self, decision):
        edition = edition_of(decision)

        assert (edition.state, edition.effective_on) == (EditionState.ADOPTED, None)
        assert approval_status.public_pin(edition, may(31).date()) is None
        assert "decision_unpublished" in error_codes(adopt.validate_bring_into_force(edition=edition))

    def test_in_force_the_day_after_call_in_period(self, published):
        edition = edition_of(published)

        assert edition.effective_on == may(9).date()
        with clock(may(8, 17)):
            assert adopt.bring_due_into_force(by=Command("tests")) == []
        with clock(may(9, 1)):
            assert adopt.bring_due_into_force(by=Command("tests")) == [edition]

    def test_late_publication_delays_effective_date(self, executive, decision):
        with clock(may(5, 9)):
            publish.publish_notice(decision=decision, by=executive.clerk)

        assert edition_of(decision).effective_on == may(13).date()

    def test_later_explicit_effective_date_applies(self, executive):
        with clock(THURSDAY):
            later = record(executive, another_edition(executive), effective_on=date(2026, 6, 1), **WHY)
            publish.publish_notice(decision=settle(executive, later), by=executive.clerk)

        assert edition_of(later).effective_on == date(2026, 6, 1)

    def test_urgent_decision_is_exempt_from_call_in(self, executive):
        with clock(THURSDAY):
            urgent = settle(executive, record(executive, another_edition(executive), formalities=URGENT, **WHY))

        (error,) = effective_dates.validate_can_be_called_in(urgent)
        assert error.code == "exempt_from_call_in"
        assert "The chair of scrutiny" in error
        assert edition_of(urgent).state == EditionState.IN_FORCE

    def test_a_partnership_is_never_called_in(self, send_board):
        decided = record(send_board, item(send_board))

        assert error_codes(effective_dates.validate_can_be_called_in(decided)) == ["body_has_no_call_in"]

    def test_noted_report_needs_no_notice_and_cannot_be_called_in(self, executive):
        noted = settle(executive, record(executive, item(executive), Outcome.NOTED, **WHY))

        assert "nothing_to_call_in" in error_codes(effective_dates.validate_can_be_called_in(noted))
        assert effective_dates.unpublished_decisions([executive.body]) == []

    def test_correction_to_approval_can_be_called_in(self, executive):
        noted = settle(executive, record(executive, item(executive, days_ago=7), Outcome.NOTED, **WHY))
        correcting = {"kind": Decision.Kind.CORRECTION, "concerns": noted}
        approved = settle(executive, record(executive, item(executive), **correcting, **WHY))

        assert effective_dates.unpublished_decisions([executive.body]) == [approved]
        publish.publish_notice(decision=approved, by=executive.clerk)

        assert effective_dates.starts_on(approved) > timezone.localdate()
        assert call_in_actions.validate_request(decision=approved, by=executive.clerk) == []

    def test_it_is_published_once_by_the_clerk(self, executive, scrutiny, published):
        assert "30 April 2026" in assert_rejected(
            "already_published", publish.publish_notice, decision=published, by=executive.clerk
        )
        assert_rejected("not_clerk", publish.publish_notice, decision=published, by=scrutiny.clerk)


class TestRequest:
    def test_timely_request_suspends_decision(self, executive, published):
        call_in = called_in(executive, published, may(8, 15, 59))
        call_in_actions.accept_call_in(call_in=call_in, by=executive.clerk)

        edition = edition_of(published)
        assert edition.effective_on is None
        with clock(may(20)):
            assert adopt.bring_due_into_force(by=Command("tests")) == []
            assert effective_dates.is_suspended(published)

    def test_unassessed_request_suspends_decision(self, executive, published):
        called_in(executive, published, may(8, 15, 59))

        assert edition_of(published).effective_on is None

    @pytest.mark.parametrize("minute", [0, 30])
    def test_request_at_or_after_deadline_is_rejected(self, executive, published, minute):
        late = called_in(executive, published, may(8, 16, minute))

        assert edition_of(published).effective_on == may(9).date()
        assert "8 May 2026 at 4pm" in assert_rejected(
            "call_in_late", call_in_actions.accept_call_in, call_in=late, by=executive.clerk
        )
        refusal = call_in_actions.refuse_call_in(call_in=late, reason="It came half an hour late.", by=executive.clerk)
        assert refusal.state == CallInState.REFUSED

    def test_invalid_request_lifts_suspension(self, executive, published):
        call_in = called_in(executive, published, may(6, 10), signed=("Ada",))
        assert_rejected(
            "too_few_signatories",
            call_in_actions.accept_call_in,
            call_in=call_in,
            by=executive.clerk,
        )

        call_in_actions.refuse_call_in(call_in=call_in, reason="One signature.", by=executive.clerk)

        assert edition_of(published).effective_on == may(9).date()
        with clock(may(7)):
            sentences = follow_up.describe(follow_up.for_decision(published))
        assert "A call-in request was ruled invalid: One signature." in sentences
        assert "It can be called in until 4pm on 8 May 2026." in sentences

    def test_signatories_must_be_non_executive_councillors(self, executive, published):
        with clock(may(6, 10)):
            call_in = call_in_actions.receive_call_in(
                decision=published,
                received_at=may(6, 10),
                grounds="No alternatives.",
                signatories=[*councillors("Ada", "Bayo"), executive.chair],
                by=executive.clerk,
            )

        assert "Remove: Cabinet Chair" in assert_rejected(
            "signatory_not_eligible", call_in_actions.accept_call_in, call_in=call_in, by=executive.clerk
        )

    def test_executive_member_cannot_sign_from_another_seat(self, executive, published):
        (ada,) = councillors("Ada")
        memberships.seat_member(
            person=ada, body=executive.body, seat=Seat.COUNCILLOR, valid_from=date(2020, 1, 1), by=Command("tests")
        )
        with clock(may(6, 10)):
            call_in = call_in_actions.receive_call_in(
                decision=published,
                received_at=may(6, 10),
                grounds="No alternatives.",
                signatories=[ada, *councillors("Bayo", "Cem")],
                by=executive.clerk,
            )

        assert "Remove: Ada" in assert_rejected(
            "signatory_not_eligible", call_in_actions.accept_call_in, call_in=call_in, by=executive.clerk
        )

    def test_hearing_requires_accepted_request(self, executive, published):
        call_in = called_in(executive, published, may(6, 10))
        assert call_in_actions.validate_hearing(call_in=call_in, by=executive.clerk)

        accepted = call_in_actions.accept_call_in(call_in=call_in, by=executive.clerk)

        assert call_in_actions.validate_hearing(call_in=accepted, by=executive.clerk) == []

    def test_grounds_are_required(self, executive, published):
        call_in = called_in(executive, published, may(6, 10), grounds=" ")

        assert_rejected("grounds_required", call_in_actions.accept_call_in, call_in=call_in, by=executive.clerk)

    def test_decision_can_only_be_called_in_once(self, executive, published):
        called_in(executive, published, may(6, 10))

        with clock(may(6, 11)):
            assert_rejected(
                "already_called_in",
                call_in_actions.receive_call_in,
                decision=published,
                received_at=may(6, 11),
                grounds="Once more.",
                signatories=[],
                by=executive.clerk,
            )

    def test_called_in_decision_cannot_be_rerecorded(self, executive):
        """Otherwise the new record would bypass the call-in."""
        with clock(THURSDAY):
            unconfirmed = record(executive, item(executive), **WHY)
            publish.publish_notice(decision=unconfirmed, by=executive.clerk)
        call_in = called_in(executive, unconfirmed, may(6, 10))
        rerecord = partial(record, executive, unconfirmed.agenda_item, replaces=unconfirmed, **WHY)

        assert_rejected("decision_called_in", rerecord)
        call_in_actions.refuse_call_in(
            call_in=call_in, reason="The words were wrong; see the new entry.", by=executive.clerk
        )
        assert rerecord().replaces == unconfirmed

    def test_correcting_terms_cannot_make_request_late(self, db):
        """The terms are still editable because the decision is unconfirmed. A longer period is allowed."""
        executive = cabinet("Joint Cabinet")
        with clock(THURSDAY):
            draft_of_it = record(executive, item(executive), **WHY)
            publish.publish_notice(decision=draft_of_it, by=executive.clerk)
        call_in = called_in(executive, draft_of_it, may(7, 15))
        amending = {"mistaken": executive.body.terms.get(), "by": executive.clerk}

        for less in ({"call_in_days": 3}, {"call_in_days": None, "call_in_until": None}):
            assert_rejected("call_in_would_be_late", terms.amend_terms, agreed=less, **amending)
        terms.amend_terms(agreed={"call_in_days": 10}, **amending)

        assert effective_dates.was_received_in_time(call_in)
        assert effective_dates.is_suspended(draft_of_it)

    def test_request_before_publication_is_rejected(self, executive, decision):
        call_in = called_in(executive, decision, may(1, 10))

        assert_rejected("decision_unpublished", call_in_actions.accept_call_in, call_in=call_in, by=executive.clerk)


class TestHearing:
    @pytest.fixture(scope="class")
    @classmethod
    def module_data(cls, module_data):
        """The decision was called in and the request accepted."""
        data = deepcopy(module_data)
        with databases.rolled_back():
            yield data | {"call_in": accepted_call_in(data["executive"], data["published"])}

    @pytest.fixture
    def call_in(self, initial_data):
        return initial_data["call_in"]

    def test_upheld_decision_takes_effect_on_hearing_date(self, executive, scrutiny, published, call_in):
        record_hearing(scrutiny, call_in, CallInState.UPHELD, may(18, 14))

        edition = edition_of(published)
        assert (edition.state, edition.effective_on) == (EditionState.IN_FORCE, may(18).date())

    def test_each_clerk_corrects_the_wording_that_they_entered(self, client, executive, scrutiny, call_in):
        record_hearing(scrutiny, call_in, CallInState.UPHELD, may(18, 14))
        values = {"call_in": call_in, "grounds": "No equality assessment.", "reason": "Mistyped."}

        call_in_actions.correct_call_in(by=executive.clerk, **values)
        with pytest.raises(ActionError) as error:
            call_in_actions.correct_call_in(answer="Take no further action.", by=executive.clerk, **values)
        corrected = call_in_actions.correct_call_in(answer="Take no further action.", by=scrutiny.clerk, **values)

        assert error.value.codes == ["not_clerk"]
        assert (corrected.state, corrected.grounds) == (CallInState.UPHELD, "No equality assessment.")
        page = client.get(reverse("governance:meeting", args=[corrected.heard_at_id])).text
        assert "Take no further action." in page
        assert "Corrected on" in page

    def test_referred_back_decision_is_reconsidered_and_both_are_kept(self, executive, scrutiny, published, call_in):
        record_hearing(scrutiny, call_in, CallInState.REFERRED_BACK, may(18, 14))
        edition = edition_of(published)
        assert edition.state == EditionState.IN_GOVERNANCE
        pending = pending_submission(edition)
        assert (pending.body, pending.pin) == (executive.body, published.pin)

        with clock(may(20, 14)):
            again = settle(executive, record(executive, item(executive, pending), **WHY))

        edition.refresh_from_db()
        assert again.concerns == published
        assert (edition.state, edition.effective_on) == (EditionState.IN_FORCE, may(20).date())
        status = follow_up.for_decision(Decision.records.get(pk=published.pk))
        assert status.is_struck_through
        assert any(
            sentence.startswith("Not implemented: this decision was called in")
            for sentence in follow_up.describe(status)
        )
        assert follow_up.for_decision(again).effective_on == may(20).date()
        assert integrity.verify().is_whole

    def test_referral_drops_decision_makers_own_amendment(self, executive, scrutiny, send_board):
        with clock(THURSDAY):
            edition = draft(executive, slug="2027")
            put = submit(edition, route(send_board, executive, amending=RouteStage.Amending.ALONE), executive)
            decide(send_board, edition)
            agenda_item = item(executive, pending_submission(edition))
            write(edition, "Every child and every parent is heard.", author=executive.lead)
            amended = amend.amend_in_meeting(agenda_item=agenda_item, by=executive.lead)
            changed = settle(executive, record(executive, agenda_item, amended=amended, **WHY))
            publish.publish_notice(decision=changed, by=executive.clerk)
        accepted = accepted_call_in(executive, changed)

        record_hearing(scrutiny, accepted, CallInState.REFERRED_BACK, may(18, 14))

        assert (pending_submission(edition).body, pending_submission(edition).pin) == (executive.body, put.pin)

    def test_reconsidered_decision_cannot_be_called_in(self, executive, scrutiny, published, call_in):
        record_hearing(scrutiny, call_in, CallInState.REFERRED_BACK, may(18, 14))
        with clock(may(20, 14)):
            again = settle(
                executive, record(executive, item(executive, pending_submission(edition_of(published))), **WHY)
            )
            assert error_codes(effective_dates.validate_can_be_called_in(again)) == ["already_reconsidered"]

    def test_referral_has_no_effect_after_decision_on_amended_text(self, executive, scrutiny, send_board):
        with clock(THURSDAY):
            edition = draft(executive, slug="2027")
            submit(edition, route(executive, send_board), executive)
            first = decide(executive, edition, **WHY)
            publish.publish_notice(decision=first, by=executive.clerk)
            agenda_item = item(send_board, pending_submission(edition))
            write(edition, "Every child and every parent is heard.", author=executive.lead)
            amended = amend.amend_in_meeting(agenda_item=agenda_item, by=executive.lead)
            settle(send_board, record(send_board, agenda_item, amended=amended))
        with clock(may(5, 14)):
            decide(executive, edition, **WHY)
        accepted = accepted_call_in(executive, first)

        record_hearing(scrutiny, accepted, CallInState.REFERRED_BACK, may(18, 14))

        edition.refresh_from_db()
        assert edition.state == EditionState.ADOPTED

    def test_decision_on_new_text_can_be_called_in(self, executive, scrutiny, published, call_in):
        record_hearing(scrutiny, call_in, CallInState.REFERRED_BACK, may(18, 14))
        edition = edition_of(published)
        with clock(may(20, 14)):
            decide(executive, edition, Outcome.REFERRED_BACK, **WHY)
        with clock(may(21, 14)):
            write(edition, "Every child and every parent is heard.", author=executive.lead)
            submit(edition, Route.objects.get(), executive)
            new_decision = decide(executive, edition, **WHY)

            assert new_decision.concerns is None
            assert effective_dates.validate_can_be_called_in(new_decision) == []
        assert (edition.state, edition.effective_on) == (EditionState.ADOPTED, None)

    def test_final_decision_can_be_called_in_after_endorsement_was(self, executive, scrutiny, send_board):
        approval_route = route(executive, send_board)
        endorses = approval_route.stages.get(number=1)
        endorses.purpose = RouteStage.Purpose.ENDORSE
        registers.save_record(row=endorses, by=BY)
        decides = RouteStage(route=approval_route, number=3, body=executive.body, accepts=[Outcome.APPROVED])
        registers.save_record(row=decides, by=BY)
        with clock(THURSDAY):
            edition = draft(executive, slug="2027")
            submit(edition, approval_route, executive)
            endorsed = decide(executive, edition, **WHY)
            publish.publish_notice(decision=endorsed, by=executive.clerk)
        accepted = accepted_call_in(executive, endorsed)
        record_hearing(scrutiny, accepted, CallInState.REFERRED_BACK, may(18, 14))

        with clock(may(20, 14)):
            again = decide(executive, edition, **WHY)
            decide(send_board, edition)
        with clock(may(21, 14)):
            at_the_end = decide(executive, edition, **WHY)

            assert (again.concerns, at_the_end.concerns) == (endorsed, None)
            assert effective_dates.validate_can_be_called_in(at_the_end) == []
        assert edition.state == EditionState.ADOPTED

    def test_decision_without_edition_is_reconsidered_once(self, executive, scrutiny):
        with clock(THURSDAY):
            lease = settle(executive, record(executive, item(executive), **WHY))
            publish.publish_notice(decision=lease, by=executive.clerk)
        accepted = accepted_call_in(executive, lease)
        record_hearing(scrutiny, accepted, CallInState.REFERRED_BACK, may(18, 14))

        with clock(may(20, 14)):
            agenda_item = item(executive)
            offered = ItemForms(agenda_item, outcomes=Outcome, members=Membership.objects.none()).decision
            assert lease in offered.fields["concerns"].queryset
            drafted = record(executive, agenda_item, concerns=lease, **WHY)
            another = partial(record, executive, item(executive, days_ago=1), concerns=lease, **WHY)
            assert_rejected("already_reconsidered", another)
            again = settle(executive, record(executive, agenda_item, concerns=lease, replaces=drafted, **WHY))

            assert error_codes(effective_dates.validate_can_be_called_in(again)) == ["already_reconsidered"]
            assert follow_up.for_decision(lease).decided_again_by == again
            assert_rejected("already_reconsidered", another)

    def test_clerk_has_task_until_decision_is_reconsidered(self, executive, scrutiny):
        with clock(THURSDAY):
            lease = settle(executive, record(executive, item(executive), **WHY))
            publish.publish_notice(decision=lease, by=executive.clerk)
        accepted = accepted_call_in(executive, lease)
        record_hearing(scrutiny, accepted, CallInState.REFERRED_BACK, may(18, 14))
        due = f"Have a called-in decision reconsidered: {lease.title}, {executive.body}"
        assert due in [each.sentence for each in todo.get_tasks(executive.clerk)]

        with clock(may(20, 14)):
            settle(executive, record(executive, item(executive), concerns=lease, **WHY))

        assert due not in [each.sentence for each in todo.get_tasks(executive.clerk)]

    def test_rejection_on_reconsideration_ends_edition(self, executive, scrutiny, published, call_in):
        record_hearing(scrutiny, call_in, CallInState.REFERRED_BACK, may(18, 14))
        with clock(may(20, 14)):
            settle(
                executive,
                record(executive, item(executive, pending_submission(edition_of(published))), Outcome.REJECTED, **WHY),
            )

        edition = edition_of(published)
        assert edition.state == EditionState.REJECTED
        assert approval_status.adopted_pin(edition) is None

    def test_council_only_hears_call_ins_referred_by_scrutiny(self, executive, scrutiny, published, call_in):
        """Otherwise the clerk of any council committee could end a call-in."""
        council = board("Full Council", kind=LegalKind.COUNCIL_COMMITTEE)
        with raises_code(ActionError, "wrong_body"):
            record_hearing(council, call_in, CallInState.UPHELD, may(12, 14))
        heard_at = CallInOutcomeForm(about=call_in).fields["heard_at"]
        assert not heard_at.queryset.exists()
        assert heard_at.help_text.startswith("No meeting of scrutiny has been held since the request was received.")

        record_hearing(scrutiny, call_in, CallInState.TO_COUNCIL, may(18, 14))
        assert edition_of(published).effective_on is None

        record_hearing(council, call_in, CallInState.UPHELD, may(26, 14))

        assert edition_of(published).effective_on == may(26).date()

    def test_hearing_form_has_no_default_meeting(self, scrutiny, call_in):
        """Otherwise one click would record the first meeting listed as the hearing."""
        meeting = held_meeting(scrutiny, may(18, 14))

        choices = [value for value, _ in CallInOutcomeForm(about=call_in).fields["heard_at"].choices]

        assert [str(value) for value in choices] == ["", str(meeting.pk)]
        assert CallInOutcomeForm(about=call_in).fields["heard_at"].help_text == ""

    def test_misclassified_scrutiny_board_can_hear_once_terms_are_fixed(self, executive, call_in):
        mistaken = board("Health Scrutiny", kind=LegalKind.COUNCIL_COMMITTEE)
        with clock(may(18, 14)):
            meeting = settle(mistaken, record(mistaken, item(mistaken))).agenda_item.meeting
        with clock(may(20, 14)):
            answering = {"call_in": call_in, "state": CallInState.UPHELD, "answer": "Resolved.", "by": mistaken.clerk}
            assert_rejected("wrong_body", call_in_actions.answer_call_in, heard_at=meeting, **answering)
            appointments.end(dated=mistaken.body.terms.get(), on=may(19).date(), by=mistaken.clerk)
            terms.agree_terms(
                body=mistaken.body,
                legal_kind=LegalKind.SCRUTINY,
                quorum_setting=Terms.Quorum.NONE,
                valid_from=may(20).date(),
                by=mistaken.clerk,
            )

            assert CallInOutcomeForm(about=call_in).fields["heard_at"].queryset.get() == meeting
            call_in_actions.answer_call_in(heard_at=meeting, **answering)

    def test_hearing_requires_held_scrutiny_meeting(self, executive, scrutiny, send_board, published, call_in):
        with clock(may(18, 14)):
            planned = schedule.schedule_meeting(body=scrutiny.body, starts_at=may(19, 14), by=scrutiny.clerk)
        other = held_meeting(send_board, may(18, 14))
        answering = {"call_in": call_in, "state": CallInState.UPHELD, "answer": "Resolved."}

        assert_rejected(
            "meeting_not_held",
            call_in_actions.answer_call_in,
            heard_at=planned,
            by=scrutiny.clerk,
            **answering,
        )
        assert_rejected("wrong_body", call_in_actions.answer_call_in, heard_at=other, by=send_board.clerk, **answering)
        assert_rejected(
            "not_clerk",
            call_in_actions.answer_call_in,
            heard_at=Meeting.objects.get(pk=planned.pk),
            by=executive.clerk,
            **answering,
        )

    def test_withdrawn_call_in_lets_decision_take_effect_that_day(self, executive, published, call_in):
        with clock(may(12, 14)):
            assert_rejected(
                "reason_required", call_in_actions.end_call_in, call_in=call_in, reason=" ", by=executive.clerk
            )
            call_in_actions.end_call_in(call_in=call_in, reason="Both withdrew it.", by=executive.clerk)

            sentences = follow_up.describe(follow_up.for_decision(published))

        edition = edition_of(published)
        assert (edition.state, edition.effective_on) == (EditionState.IN_FORCE, may(12).date())
        assert "This decision was called in and stands. The call-in ended without a hearing." in sentences
        assert not get_open_call_ins().exists()

    def test_result_is_recorded_once(self, executive, scrutiny, published, call_in):
        record_hearing(scrutiny, call_in, CallInState.UPHELD, may(18, 14))

        with raises_code(ActionError, "invalid_transition"):
            record_hearing(scrutiny, call_in, CallInState.REFERRED_BACK, may(19, 14))


class TestLoggedAfterEditionIsInForce:
    """The request arrived on the last afternoon, and the clerk logs it on Monday."""

    @pytest.fixture(scope="class")
    @classmethod
    def module_data(cls, module_data):
        """An earlier edition (`before`), the one that superseded it, and the call-in."""
        data = deepcopy(module_data)
        executive, published = data["executive"], data["published"]
        with databases.rolled_back():
            with clock(THURSDAY - timedelta(days=30)):
                send, before = board("SEND Board"), draft(executive, slug="2023")
                submit(before, route(send), executive)
                decide(send, before)
            with clock(may(9, 1)):
                assert adopt.bring_due_into_force(by=BY) == [edition_of(published)]
            with clock(may(11, 9)):
                call_in = call_in_actions.receive_call_in(
                    decision=published,
                    received_at=may(8, 15),
                    grounds="No alternatives were weighed.",
                    signatories=councillors("Ada", "Bayo"),
                    by=executive.clerk,
                )
            yield data | {"before": before, "call_in": call_in}

    @pytest.fixture
    def before(self, initial_data):
        return initial_data["before"]

    @pytest.fixture
    def call_in(self, initial_data):
        return initial_data["call_in"]

    def edition_states(self, published, before):
        before.refresh_from_db()
        return edition_of(published).state, before.state

    def test_edition_is_suspended_and_previous_one_restored(self, executive, before, published, call_in):
        with clock(may(11, 10)):
            call_in_actions.accept_call_in(call_in=call_in, by=executive.clerk)
            assert adopt.bring_due_into_force(by=BY) == []
            in_force = document_selectors.get_document_overview(before.document).in_force

        assert self.edition_states(published, before) == (EditionState.ADOPTED, EditionState.IN_FORCE)
        assert in_force == before
        assert [each.page.live for each in (edition_of(published), before)] == [False, True]
        assert integrity.verify().problems == ()

    def test_invalid_request_restores_original_effective_date(self, executive, before, published, call_in):
        with clock(may(11, 10)):
            call_in_actions.refuse_call_in(call_in=call_in, reason="One signed twice.", by=executive.clerk)

        assert self.edition_states(published, before) == (EditionState.IN_FORCE, EditionState.SUPERSEDED)
        assert edition_of(published).effective_on == may(9).date()

    def test_upheld_edition_is_in_force_from_hearing_date(self, executive, scrutiny, before, published, call_in):
        accepted = call_in_actions.accept_call_in(call_in=call_in, by=executive.clerk)

        record_hearing(scrutiny, accepted, CallInState.UPHELD, may(18, 14))

        assert self.edition_states(published, before) == (EditionState.IN_FORCE, EditionState.SUPERSEDED)
        assert edition_of(published).effective_on == may(18).date()

    def test_referred_back_edition_returns_to_decision_maker(self, executive, scrutiny, before, published, call_in):
        accepted = call_in_actions.accept_call_in(call_in=call_in, by=executive.clerk)

        record_hearing(scrutiny, accepted, CallInState.REFERRED_BACK, may(18, 14))

        assert self.edition_states(published, before) == (EditionState.IN_GOVERNANCE, EditionState.IN_FORCE)


def test_suspension_does_not_restore_another_documents_edition(executive, send_board, published):
    other = editions.create_document(
        title="Accessibility plan", slug="plan", kind=Document.Kind.ACTION_PLAN, overseen_by=send_board.body, by=BY
    )
    kwargs = {"slug": "2019", "title": "2019", "source": "A paper", "by": BY}
    with clock(may(9, 1)):
        ended = historic.import_edition(document=other, state=EditionState.SUPERSEDED, **kwargs)
        with chain.write_transaction():
            chain.save_with_entry(ended, action="edition.superseded", by=BY)
        adopt.bring_due_into_force(by=BY)
    with clock(may(11, 9)):
        call_in_actions.receive_call_in(
            decision=published, received_at=may(8, 15), grounds="Why?", signatories=[], by=executive.clerk
        )

    ended.refresh_from_db()
    assert (edition_of(published).state, ended.state) == (EditionState.ADOPTED, EditionState.SUPERSEDED)


class TestChangesBeforeHearing:
    """A hearing comes weeks after the request, and other decisions can be taken meanwhile."""

    @pytest.fixture
    def call_in(self, executive, published):
        return accepted_call_in(executive, published)

    @pytest.fixture
    def rescinded(self, executive, published, call_in):
        with clock(may(12, 14)):
            settle(
                executive, record(executive, item(executive), kind=Decision.Kind.RESCISSION, concerns=published, **WHY)
            )
        return edition_of(published)

    def corrected(self, executive, decision, at):
        with clock(at):
            return settle(
                executive,
                record(executive, item(executive), kind=Decision.Kind.CORRECTION, concerns=decision, **WHY),
            )

    def test_resubmitted_text_is_unaffected(self, executive, scrutiny, rescinded, call_in):
        with clock(may(13, 14)):
            write(rescinded, "Every child and every parent is heard.", author=executive.lead)
            resubmission = submit(rescinded, Route.objects.get(), executive)

        record_hearing(scrutiny, call_in, CallInState.REFERRED_BACK, may(18, 14))

        assert pending_submission(rescinded) == resubmission

    def test_withdrawn_edition_stays_withdrawn(self, executive, scrutiny, rescinded, call_in):
        submit_actions.withdraw_edition(edition=rescinded, reason="It is not wanted.", by=executive.lead)

        record_hearing(scrutiny, call_in, CallInState.REFERRED_BACK, may(18, 14))

        rescinded.refresh_from_db()
        assert rescinded.state == EditionState.WITHDRAWN

    def test_correction_does_not_bypass_call_in(self, executive, scrutiny, published, call_in):
        correction = self.corrected(executive, published, may(12, 14))
        with clock(may(13)):
            assert adopt.effective_date(edition_of(published).passages.get()) is None
            assert effective_dates.is_suspended(correction)
            assert_rejected(
                "decision_is_correction",
                call_in_actions.receive_call_in,
                decision=correction,
                received_at=may(12, 15),
                grounds="Once more.",
                signatories=[],
                by=executive.clerk,
            )

        record_hearing(scrutiny, call_in, CallInState.REFERRED_BACK, may(18, 14))

        edition = edition_of(published)
        assert edition.state == EditionState.IN_GOVERNANCE
        assert pending_submission(edition).body == executive.body

    @pytest.mark.parametrize("first", [Outcome.REJECTED, Outcome.NOTED, Outcome.AGREED_IN_PRINCIPLE])
    def test_outcome_corrected_to_approval_gets_own_call_in_period(self, executive, scrutiny, first):
        with clock(THURSDAY):
            original = settle(executive, record(executive, another_edition(executive), outcome=first, **WHY))
            publish.publish_notice(decision=original, by=executive.clerk)
        correction = self.corrected(executive, original, may(5, 14))
        assert edition_of(correction).effective_on is None
        assert effective_dates.unpublished_decisions([executive.body]) == [correction]

        with clock(may(6, 9)):
            publish.publish_notice(decision=correction, by=executive.clerk)
        assert edition_of(correction).effective_on == may(14).date()
        call_in = accepted_call_in(executive, correction)
        assert edition_of(correction).effective_on is None
        record_hearing(scrutiny, call_in, CallInState.REFERRED_BACK, may(18, 14))

        assert pending_submission(edition_of(correction)).body == executive.body

    def test_notice_for_older_text_does_not_change_effective_date(self, executive, send_board):
        with clock(THURSDAY):
            edition, approval_route = draft(executive, slug="2027"), route(send_board, executive)
            submit(edition, approval_route, executive)
            older = decide(send_board, edition)
            decide(executive, edition, Outcome.REFERRED_BACK, **WHY)
        with clock(THURSDAY + timedelta(hours=2)):
            write(edition, "Every child and every parent is heard.", author=executive.lead)
            submit(edition, approval_route, executive)
            decide(send_board, edition)
            publish.publish_notice(decision=decide(executive, edition, **WHY), by=executive.clerk)

        with clock(may(5, 9)):
            publish.publish_notice(decision=older, by=send_board.clerk)

        edition.refresh_from_db()
        assert (edition.state, edition.effective_on) == (EditionState.ADOPTED, may(9).date())

    def test_corrected_decision_still_needs_notice(self, executive, decision):
        self.corrected(executive, decision, may(5, 14))
        assert edition_of(decision).effective_on is None
        assert effective_dates.unpublished_decisions([executive.body]) == [decision]

        with clock(may(6, 9)):
            publish.publish_notice(decision=decision, by=executive.clerk)

        assert edition_of(decision).effective_on == may(14).date()
        assert effective_dates.unpublished_decisions([executive.body]) == []


def test_deadline_is_local_time_across_dst_change(executive):
    """The clocks go forward on Sunday 29 March 2026. The period still ends at 16:00 local time."""
    with clock(datetime(2026, 3, 26, 11, tzinfo=UTC)):
        decided = settle(executive, record(executive, item(executive), **WHY))
        publish.publish_notice(decision=decided, by=executive.clerk)

    closes = timezone.localtime(effective_dates.window(decided).closes)
    assert (closes.date(), closes.time()) == (date(2026, 4, 2), time(16))
    assert closes.utcoffset() == timedelta(hours=1)
