"""Rescissions and corrections are new decisions. The original stays readable."""

from datetime import timedelta

import pytest
from django.utils import timezone

from cms.integrations import decision_search
from governance.approvals.actions import submit as submit_actions
from governance.audit import integrity
from governance.decisions import confirmation_summary, follow_up
from governance.decisions import selectors as decision_selectors
from governance.decisions.actions import amend, confirm
from governance.decisions.actions import record as record_actions
from governance.documents import approval_status
from governance.documents import selectors as document_selectors
from governance.meetings.actions import status as status_actions
from governance.meetings.admin.agenda import panel as agenda_item_panel
from governance.models import AgendaItem, Condition, Decision, RouteStage, Seat, Submission
from governance.rules import resolutions
from governance.states import ConditionState, EditionState, Outcome, SubmissionState
from signpost.errors import error_codes
from tests import databases
from tests.factories.governance import (
    attend,
    board,
    clock,
    condition,
    decide,
    draft,
    item,
    pending_submission,
    record,
    record_decision,
    record_discharge,
    recording_errors,
    route,
    settle,
    submit,
    write,
)
from tests.governance.support import todo
from tests.governance.support.rejections import assert_rejected

RESCISSION, CORRECTION = Decision.Kind.RESCISSION, Decision.Kind.CORRECTION


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def adopt(send, wellbeing, edition, after_days=0):
    """Approve at both boards and return the second decision."""
    decide(send, edition)
    day = {"effective_on": timezone.localdate() + timedelta(days=after_days)} if after_days else {}
    return decide(wellbeing, edition, **day)


def revisit(deciding_board, concerns, kind, outcome=Outcome.APPROVED, **changed):
    """Record and confirm a rescission or correction at a later meeting."""
    defaults = {"kind": kind, "concerns": concerns, "reasons": "The figures were wrong."}
    return settle(deciding_board, record(deciding_board, item(deciding_board), outcome, **defaults | changed))


def record_kwargs(deciding_board, **changed):
    agenda_item = item(deciding_board)
    return {
        "agenda_item": agenda_item,
        "outcome": Outcome.APPROVED,
        "wording": "Resolved.",
        "reasons": "The figures were wrong.",
        "decided_on": timezone.localdate(agenda_item.meeting.starts_at),
        "by": deciding_board.clerk,
    } | changed


def concerning(first, kind=CORRECTION):
    return {"kind": kind, "concerns": first, "reasons": "The figures were wrong."}


CORRECTING = Outcome.APPROVED


@pytest.mark.parametrize("kind", [RESCISSION, CORRECTION])
def test_superseded_decision_links_to_later_one(client, send_board, kind):
    first = settle(send_board, record(send_board, item(send_board)))
    then = revisit(send_board, first, kind)

    assert f'href="{then.get_absolute_url()}"' in client.get(first.get_absolute_url(), {"version": "earlier"}).text


def test_pending_decisions_cannot_be_confirmed_after_rescission(send_board, edition, submission):
    first = decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[condition(discharging="chair")])
    met = record_discharge(send_board, first.conditions.get())
    again, corrected = (
        record(send_board, item(send_board), **concerning(first, kind)) for kind in (RESCISSION, CORRECTION)
    )
    revisit(send_board, first, RESCISSION)

    for unconfirmed in (met, again, corrected):
        assert_rejected(
            "earlier_decision_not_in_effect", confirm.confirm_decision, decision=unconfirmed, by=send_board.chair
        )

    assert first.conditions.get().state == ConditionState.LAPSED
    in_a_year = timezone.localdate() + timedelta(days=365)
    assert not decision_selectors.confirmations_overdue(on=in_a_year).exists()


@pytest.mark.parametrize("outcome", [Outcome.APPROVED, Outcome.REJECTED])
def test_next_bodys_decision_has_no_effect_after_rescission(send_board, wellbeing, edition, submission, outcome):
    first = decide(send_board, edition)
    unconfirmed = record(wellbeing, item(wellbeing, pending_submission(edition)), outcome)
    revisit(send_board, first, RESCISSION)

    settle(wellbeing, unconfirmed)

    edition.refresh_from_db()
    assert edition.state == EditionState.DRAFTING
    assert not Submission.objects.filter(passage__edition=edition, state=SubmissionState.PROPOSED).exists()


@pytest.fixture
def three(db):
    """A board of three with a quorum of two."""
    return board("Forum", rule={"at_least": 2}, seats=(Seat.NHS, Seat.SCHOOL, Seat.PARENT_CARER))


@pytest.fixture
def quorate():
    """A factory for an item at a held meeting with a given number of attendees."""

    def make_item(deciding_board, came):
        agenda_item = item(deciding_board)
        for membership in deciding_board.members[:came]:
            attend(agenda_item, deciding_board.clerk, membership)
        return agenda_item

    return make_item


def test_nobody_rescinds_or_corrects_without_a_quorum(three, quorate):
    first = settle(three, record(three, quorate(three, 2)))
    recorded = record_kwargs(three, agenda_item=quorate(three, 0))

    for kind in (RESCISSION, CORRECTION):
        for outcome in (Outcome.APPROVED, Outcome.NOTED, Outcome.DEFERRED):
            without_quorum = recorded | {"outcome": outcome, **concerning(first, kind)}
            assert_rejected("inquorate", record_decision, **without_quorum)
    assert Decision.records.still_valid().get(pk=first.pk)


def test_rescission_cannot_be_noted(send_board):
    first = settle(send_board, record(send_board, item(send_board)))

    assert_rejected(
        "rescission_outcome_invalid",
        record_decision,
        **record_kwargs(send_board, outcome=Outcome.NOTED, **concerning(first, RESCISSION)),
    )


def test_legacy_inquorate_rescission_cannot_be_confirmed(three, quorate, monkeypatch):
    first = settle(three, record(three, quorate(three, 2)))
    with monkeypatch.context() as patch:
        patch.setattr(record_actions, "validate_kind_quorum", lambda *_: [])
        patch.setattr(resolutions, "validate_rescission_outcome", lambda *_: [])
        old = record(three, quorate(three, 0), Outcome.NOTED, **concerning(first, RESCISSION))

    errors = confirm.validate_confirmation(decision=old, by=three.chair)

    assert error_codes(errors) == ["rescission_outcome_invalid", "inquorate"]


def test_inquorate_form_omits_rescind_and_correct(three, quorate):
    settle(three, record(three, quorate(three, 2)))

    assert "kind" in agenda_item_panel.build_forms(quorate(three, 2)).decision.fields
    assert "kind" not in agenda_item_panel.build_forms(quorate(three, 1)).decision.fields


class TestRescission:
    def test_both_decisions_stay_readable(self, send_board):
        first = settle(send_board, record(send_board, item(send_board)))

        second = revisit(send_board, first, RESCISSION)

        assert list(Decision.records.exclude_replaced().filter(pk__in=[first.pk, second.pk]).order_by("pk")) == [
            first,
            second,
        ]
        first.refresh_from_db()
        status = follow_up.for_decision(first)
        assert (status.rescinded_by, status.is_struck_through) == (second, True)
        assert any("SEND Board rescinded this decision on" in sentence for sentence in follow_up.describe(status))

    def test_edition_in_progress_returns_to_draft(self, send_board, wellbeing, edition, submission):
        first = decide(send_board, edition)

        revisit(send_board, first, RESCISSION)

        edition.refresh_from_db()
        assert edition.state == EditionState.DRAFTING
        assert {each.state for each in edition.passages.get().submissions.all()} == {
            SubmissionState.DECIDED,
            SubmissionState.WITHDRAWN,
        }

    def test_adopted_edition_returns_to_draft(self, send_board, wellbeing, edition):
        adoption = adopt(send_board, wellbeing, edition, after_days=14)

        revisit(wellbeing, adoption, RESCISSION)

        edition.refresh_from_db()
        assert (edition.state, edition.effective_on) == (EditionState.DRAFTING, None)
        assert approval_status.adopted_pin(edition) is None

    def test_edition_in_force_lapses_and_stays_public(self, send_board, wellbeing, edition):
        adoption = adopt(send_board, wellbeing, edition)
        pin = approval_status.public_pin(edition)

        revisit(wellbeing, adoption, RESCISSION)

        edition.refresh_from_db()
        public = document_selectors.public_edition(edition)
        assert edition.state == EditionState.LAPSED
        assert (public.pin, public.is_in_force) == (pin, False)
        assert public.standing == "No longer in force: it ended, and nothing took its place."
        assert document_selectors.get_document_overview(edition.document).in_force is None
        assert integrity.verify().is_whole

    def test_edition_can_be_resubmitted(self, send_board, wellbeing, route, edition, submission):
        revisit(send_board, decide(send_board, edition), RESCISSION)
        edition.refresh_from_db()
        write(edition, "Every child is heard this year.", author=send_board.lead)

        assert submit(edition, route, send_board).passage.number == 2

    @pytest.mark.parametrize("outcome", [Outcome.REJECTED, Outcome.WITHDRAWN])
    def test_rescinding_rejection_or_withdrawal_allows_resubmission(
        self, send_board, route, edition, submission, outcome
    ):
        ended = decide(send_board, edition, outcome)

        revisit(send_board, ended, RESCISSION)

        edition.refresh_from_db()
        assert edition.state == EditionState.DRAFTING
        assert submit(edition, route, send_board).passage.number == 2

    def test_edition_rejected_by_another_body_stays_rejected(self, send_board, wellbeing, edition, submission):
        first = decide(send_board, edition)
        decide(wellbeing, edition, Outcome.REJECTED)

        revisit(send_board, first, RESCISSION)

        edition.refresh_from_db()
        assert edition.state == EditionState.REJECTED

    def test_rejected_rescission_has_no_effect(self, send_board, wellbeing, edition):
        adoption = adopt(send_board, wellbeing, edition)

        revisit(wellbeing, adoption, RESCISSION, outcome=Outcome.REJECTED)

        edition.refresh_from_db()
        assert edition.state == EditionState.IN_FORCE

    def test_conditions_lapse(self, send_board, wellbeing, edition, submission):
        first = decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[condition()])

        revisit(send_board, first, RESCISSION)

        assert not decision_selectors.confirmed_conditions()

    def test_earlier_decision_requires_kind(self, send_board):
        """Otherwise a clerk who selected the decision but not the kind would think it was rescinded."""
        first = settle(send_board, record(send_board, item(send_board)))

        assert_rejected("decision_kind_required", record_decision, **record_kwargs(send_board, concerns=first))

    def test_requires_confirmed_decision_of_same_body(self, send_board, wellbeing):
        unconfirmed = record(send_board, item(send_board))
        confirmed = settle(send_board, record(send_board, item(send_board)))
        of_send, of_wellbeing = record_kwargs(send_board), record_kwargs(wellbeing)

        for kind in ({"kind": RESCISSION}, {"kind": CORRECTION}):
            assert_rejected("earlier_decision_unconfirmed", record_decision, **of_send | kind, concerns=unconfirmed)
            assert_rejected("other_body", record_decision, **of_wellbeing | kind, concerns=confirmed)
            assert_rejected("earlier_decision_required", record_decision, **of_send | kind)
            assert_rejected("reason_required", record_decision, **of_send | kind | {"reasons": " "}, concerns=confirmed)

    def test_cannot_rescind_twice(self, send_board):
        first = settle(send_board, record(send_board, item(send_board)))
        revisit(send_board, first, RESCISSION)

        assert_rejected(
            "earlier_decision_superseded", record_decision, **record_kwargs(send_board, kind=RESCISSION, concerns=first)
        )

    def test_corrected_decision_is_rescinded_via_its_correction(self, client, send_board, edition, submission):
        """This also applies if both were resolved at one meeting and the correction was confirmed first."""
        first = decide(send_board, edition)
        rescinded = record(send_board, item(send_board), **concerning(first, RESCISSION))
        corrected = revisit(send_board, first, CORRECTION, wording="That it be approved, with thanks.")
        assert_rejected(
            "rescinded_decision_corrected", confirm.confirm_decision, decision=rescinded, by=send_board.chair
        )
        assert "Correct the rescission" in todo.get_tasks(send_board.clerk)[0].sentence

        again = record(send_board, rescinded.agenda_item, replaces=rescinded, **concerning(corrected, RESCISSION))
        settle(send_board, again)

        edition.refresh_from_db()
        assert edition.state == EditionState.DRAFTING
        assert approval_status.acceptances(submission.passage) == {}
        first.refresh_from_db()
        assert follow_up.for_decision(first).rescinded_by == again
        assert todo.get_tasks(send_board.clerk) == []


class TestCorrection:
    def test_original_is_struck_through(self, send_board, wellbeing, edition, submission):
        wrong = decide(send_board, edition)

        right = revisit(send_board, wrong, CORRECTION, Outcome.REJECTED)

        wrong.refresh_from_db()
        status = follow_up.for_decision(wrong)
        assert (status.corrected_by, status.is_struck_through) == (right, True)
        assert approval_status.acceptances(submission.passage) == {}

    def test_approval_corrected_to_deferral_returns_to_body(self, send_board, wellbeing, edition, submission):
        wrong = decide(send_board, edition)
        item(wellbeing, pending_submission(edition), held=False)

        revisit(send_board, wrong, CORRECTION, Outcome.DEFERRED)

        edition.refresh_from_db()
        pending = pending_submission(edition)
        assert (edition.state, pending.body, pending.pin) == (
            EditionState.IN_GOVERNANCE,
            send_board.body,
            submission.pin,
        )
        decide(send_board, edition)
        decide(wellbeing, edition)
        assert approval_status.public_pin(edition) == submission.pin
        assert integrity.verify().is_whole

    def test_removing_condition_advances_edition(self, send_board, wellbeing, edition, submission):
        wrong = decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[condition(suspensive=True)])

        revisit(send_board, wrong, CORRECTION)

        assert pending_submission(edition).body == wellbeing.body
        assert not decision_selectors.confirmed_conditions()

    @pytest.mark.parametrize("others", [[], [condition(text="That it is printed.", suspensive=True)]])
    def test_making_condition_non_suspensive_advances_edition(self, send_board, wellbeing, edition, submission, others):
        conditional = Outcome.APPROVED_WITH_CONDITIONS
        wrong = decide(send_board, edition, conditional, conditions=[condition(suspensive=True), *others])

        revisit(send_board, wrong, CORRECTION, conditional, conditions=[condition()])

        assert pending_submission(edition).body == wellbeing.body

    def test_effective_date_is_corrected(self, send_board, wellbeing, edition):
        adoption = adopt(send_board, wellbeing, edition, after_days=7)
        meant = timezone.localdate() + timedelta(days=70)

        revisit(wellbeing, adoption, CORRECTION, effective_on=meant)

        edition.refresh_from_db()
        assert (edition.state, edition.effective_on) == (EditionState.ADOPTED, meant)

    @pytest.mark.parametrize("outcome", [Outcome.DEFERRED, Outcome.APPROVED])
    def test_correcting_deferral_does_not_affect_later_approval(
        self, send_board, wellbeing, edition, submission, outcome
    ):
        deferred = decide(send_board, edition, Outcome.DEFERRED)
        decide(send_board, edition)

        revisit(send_board, deferred, CORRECTION, outcome, wording="That it be looked at again in June.")

        decide(wellbeing, edition)
        assert (edition.state, approval_status.public_pin(edition)) == (EditionState.IN_FORCE, submission.pin)

    def test_correcting_back_to_approval_advances_edition(self, send_board, wellbeing, edition, submission):
        wrongly = revisit(send_board, decide(send_board, edition), CORRECTION, Outcome.REFERRED_BACK)

        revisit(send_board, wrongly, CORRECTION)

        assert (pending_submission(edition).body, pending_submission(edition).pin) == (wellbeing.body, submission.pin)
        decide(wellbeing, edition)
        assert edition.state == EditionState.IN_FORCE

    def test_edition_returned_to_draft_stays_a_draft(self, send_board, wellbeing, edition, submission):
        deferred = decide(send_board, edition, Outcome.DEFERRED)
        submit_actions.return_to_draft(edition=edition, reason="The figures are old.", by=send_board.lead)

        revisit(send_board, deferred, CORRECTION)

        edition.refresh_from_db()
        assert edition.state == EditionState.DRAFTING

    def test_cannot_postpone_edition_in_force(self, send_board, wellbeing, edition):
        adoption = adopt(send_board, wellbeing, edition)
        in_ten_weeks = timezone.localdate() + timedelta(days=70)

        assert_rejected(
            "already_in_force",
            record_decision,
            **record_kwargs(wellbeing, effective_on=in_ten_weeks, **concerning(adoption)),
        )

    def test_met_condition_stays_met(self, send_board, wellbeing, edition, submission):
        required = condition(suspensive=True, discharging=Condition.Discharging.CHAIR)
        conditional = Outcome.APPROVED_WITH_CONDITIONS
        wrong = decide(send_board, edition, conditional, conditions=[required])
        met = record_discharge(send_board, wrong.conditions.get())
        settle(send_board, met)
        decide(wellbeing, edition)

        another = condition(text="That parents are asked.", suspensive=True)
        errors = recording_errors(
            agenda_item=item(send_board),
            by=send_board.clerk,
            outcome=conditional,
            conditions=[required, another],
            **concerning(wrong),
        )
        revisit(
            send_board, wrong, CORRECTION, conditional, conditions=[required], wording="Resolved: that it be approved."
        )

        assert errors == []
        edition.refresh_from_db()
        assert (edition.state, approval_status.public_pin(edition)) == (EditionState.IN_FORCE, submission.pin)
        assert not decision_selectors.confirmed_conditions()

    def test_condition_can_keep_original_due_date(self, send_board):
        agenda_item = item(send_board, days_ago=30)
        decided_on = timezone.localdate(agenda_item.meeting.starts_at)
        required = {"outcome": Outcome.APPROVED_WITH_CONDITIONS, "conditions": [condition(due_on=decided_on)]}
        first = settle(send_board, record(send_board, agenda_item, decided_on=decided_on, **required))

        assert (
            recording_errors(agenda_item=item(send_board), by=send_board.clerk, **required, **concerning(first)) == []
        )

    @pytest.mark.parametrize("recorded", [Outcome.REJECTED, Outcome.WITHDRAWN])
    def test_correcting_to_approval_advances_edition(self, send_board, wellbeing, edition, submission, recorded):
        wrong = decide(send_board, edition, recorded)

        right = revisit(send_board, wrong, CORRECTION)

        edition.refresh_from_db()
        assert edition.state == EditionState.IN_GOVERNANCE
        assert (right.pin, right.submission) == (submission.pin, submission)
        assert pending_submission(edition).body == wellbeing.body
        decide(wellbeing, edition)
        assert approval_status.public_pin(edition) == submission.pin
        assert integrity.verify().is_whole

    def test_wording_correction_has_no_other_effect(self, send_board, wellbeing, edition):
        adoption = adopt(send_board, wellbeing, edition)
        pin = approval_status.public_pin(edition)

        revisit(wellbeing, adoption, CORRECTION, wording="Resolved: that it be approved.")

        edition.refresh_from_db()
        assert edition.state == EditionState.IN_FORCE
        assert approval_status.public_pin(edition) == pin

    def test_correction_shows_both_quorums(self, client, quorate, three):
        quorate(three, 3)
        first = settle(three, record(three, quorate(three, 3), Outcome.REJECTED))

        right = settle(three, record(three, quorate(three, 2), CORRECTING, **concerning(first)))

        assert (right.quorum["present"], right.quorum_of_outcome["present"]) == (2, 3)
        page = client.get(right.get_absolute_url()).content.decode()
        assert "Quorum for the correction" in page
        assert all(sentence in page for sentence in (*first.quorum["sentences"], *right.quorum["sentences"]))

    def test_inquorate_decision_cannot_be_corrected_to_approval(self, quorate, three):
        noted = settle(three, record(three, quorate(three, 0), Outcome.NOTED))

        errors = recording_errors(
            agenda_item=quorate(three, 2), by=three.clerk, outcome=CORRECTING, **concerning(noted)
        )

        assert "original_inquorate" in error_codes(errors)

    def test_edition_in_force_is_rejected_if_corrected_to_rejection(self, send_board, wellbeing, edition):
        adoption = adopt(send_board, wellbeing, edition)

        revisit(wellbeing, adoption, CORRECTION, Outcome.REJECTED)

        edition.refresh_from_db()
        assert edition.state == EditionState.REJECTED
        assert document_selectors.public_edition(edition) is None

    def test_requires_separate_item(self, send_board, wellbeing, edition, submission):
        first = decide(send_board, edition)
        agenda_item = item(wellbeing, pending_submission(edition))

        errors = recording_errors(agenda_item=agenda_item, by=wellbeing.clerk, kind=CORRECTION, concerns=first)

        assert "separate_item_required" in error_codes(errors)


def do_nothing(send, wellbeing, edition):
    pass


def first_board_approves(send, wellbeing, edition):
    decide(send, edition)


def lead_returns_to_draft(send, wellbeing, edition):
    submit_actions.return_to_draft(edition=edition, reason="The figures are old.", by=send.lead)


def lead_resubmits_then_returns_to_draft(send, wellbeing, edition):
    write(edition, "Every child and every parent is heard.", author=send.lead)
    amend.resubmit_as_minor(edition=edition, reason="Parents are named.", by=send.lead)
    lead_returns_to_draft(send, wellbeing, edition)


def lead_withdraws(send, wellbeing, edition):
    submit_actions.withdraw_edition(edition=edition, reason="The law changed.", by=send.lead)


def next_board_adopts(send, wellbeing, edition):
    decide(wellbeing, edition, effective_on=timezone.localdate() + timedelta(days=14))


def next_board_brings_into_force(send, wellbeing, edition):
    decide(wellbeing, edition)


def next_board_rejects(send, wellbeing, edition):
    decide(wellbeing, edition, Outcome.REJECTED)


def next_board_refers_back(send, wellbeing, edition):
    decide(wellbeing, edition, Outcome.REFERRED_BACK)


FIRST, NEXT = "SEND Board", "Health and Wellbeing Board"
APPROVED, DEFERRED, NOTED = Outcome.APPROVED, Outcome.DEFERRED, Outcome.NOTED
REFERRED_BACK, REJECTED, WITHDRAWN = Outcome.REFERRED_BACK, Outcome.REJECTED, Outcome.WITHDRAWN
IN_GOVERNANCE, DRAFTING = EditionState.IN_GOVERNANCE, EditionState.DRAFTING


@pytest.mark.parametrize(
    ("recorded", "since", "what_follows"),
    [
        (
            APPROVED,
            do_nothing,
            {
                DEFERRED: (IN_GOVERNANCE, [FIRST]),
                REFERRED_BACK: (DRAFTING, []),
                REJECTED: (EditionState.REJECTED, []),
                WITHDRAWN: (EditionState.WITHDRAWN, []),
            },
        ),
        (
            APPROVED,
            next_board_adopts,
            {
                DEFERRED: (IN_GOVERNANCE, [FIRST]),
                REJECTED: (EditionState.REJECTED, []),
                WITHDRAWN: (EditionState.WITHDRAWN, []),
            },
        ),
        (
            APPROVED,
            next_board_brings_into_force,
            {DEFERRED: (IN_GOVERNANCE, [FIRST]), REJECTED: (EditionState.REJECTED, [])},
        ),
        (APPROVED, next_board_rejects, {DEFERRED: (EditionState.REJECTED, [])}),
        (APPROVED, next_board_refers_back, {DEFERRED: (DRAFTING, [])}),
        (APPROVED, lead_returns_to_draft, {REJECTED: (DRAFTING, [])}),
        (
            DEFERRED,
            do_nothing,
            {
                APPROVED: (IN_GOVERNANCE, [NEXT]),
                NOTED: (IN_GOVERNANCE, [FIRST]),
                REJECTED: (EditionState.REJECTED, []),
            },
        ),
        (DEFERRED, first_board_approves, {REJECTED: (IN_GOVERNANCE, [NEXT])}),
        (DEFERRED, lead_returns_to_draft, {APPROVED: (DRAFTING, [])}),
        (DEFERRED, lead_withdraws, {APPROVED: (EditionState.WITHDRAWN, [])}),
        (REFERRED_BACK, do_nothing, {APPROVED: (IN_GOVERNANCE, [NEXT])}),
        (REFERRED_BACK, lead_withdraws, {APPROVED: (EditionState.WITHDRAWN, [])}),
        (REFERRED_BACK, lead_resubmits_then_returns_to_draft, {APPROVED: (DRAFTING, [])}),
        (REJECTED, do_nothing, {DEFERRED: (IN_GOVERNANCE, [FIRST]), WITHDRAWN: (EditionState.WITHDRAWN, [])}),
        (WITHDRAWN, do_nothing, {REFERRED_BACK: (DRAFTING, [])}),
    ],
)
def test_correction_moves_edition_as_if_recorded_originally(
    send_board, wellbeing, edition, recorded, since, what_follows
):
    wrong = decide(send_board, edition, recorded)
    since(send_board, wellbeing, edition)

    for meant, expected in what_follows.items():
        with databases.rolled_back():
            revisit(send_board, wrong, CORRECTION, meant)

            edition.refresh_from_db()
            wait = Submission.objects.filter(passage__edition=edition, state=SubmissionState.PROPOSED)
            assert (edition.state, [each.body.name for each in wait]) == expected, meant


@pytest.mark.parametrize("meant", [APPROVED, REJECTED])
def test_correction_withdraws_item_from_next_agenda(client, send_board, edition, submission, meant):
    deferred = decide(send_board, edition, DEFERRED)
    listed = item(send_board, pending_submission(edition))
    page = f"/meetings/{listed.meeting_id}/"
    assert "This item has been withdrawn" not in client.get(page).content.decode()

    revisit(send_board, deferred, CORRECTION, meant)

    assert AgendaItem.objects.get(pk=listed.pk).is_withdrawn
    assert "This item has been withdrawn" in client.get(page).content.decode()


def test_adjourned_item_is_not_withdrawn_when_decided_at_next_meeting(send_board, edition, submission):
    not_taken = item(send_board, submission)
    in_a_week = timezone.now() + timedelta(days=7)
    meeting = status_actions.adjourn_meeting(
        meeting=not_taken.meeting, starts_at=in_a_week, reason="A fire alarm.", by=send_board.clerk
    )
    with clock(in_a_week + timedelta(hours=1)):
        status_actions.hold_meeting(meeting=meeting, by=send_board.clerk)
        first = settle(send_board, record(send_board, meeting.agenda.get(submission=submission)))
    with clock(in_a_week + timedelta(days=1)):
        revisit(send_board, first, CORRECTION, wording="That it be approved, with thanks.")

    assert not AgendaItem.objects.get(pk=not_taken.pk).is_withdrawn


def amend_at_next_board(send, wellbeing, edition):
    """Have the second board amend the text in its meeting."""
    agenda_item = item(wellbeing, pending_submission(edition))
    write(edition, "Every child and every parent is heard.", author=send.lead)
    amended = amend.amend_in_meeting(agenda_item=agenda_item, by=send.lead)
    in_a_while = timezone.localdate() + timedelta(days=14)
    settle(wellbeing, record(wellbeing, agenda_item, amended=amended, effective_on=in_a_while))
    return amended


@pytest.mark.parametrize(
    ("meant", "state", "pending"), [(APPROVED, EditionState.ADOPTED, []), (DEFERRED, IN_GOVERNANCE, [FIRST])]
)
def test_agreed_amendment_survives_two_corrections(send_board, wellbeing, edition, submission, meant, state, pending):
    decide(send_board, edition)
    amend_at_next_board(send_board, wellbeing, edition)
    in_a_while = {"effective_on": timezone.localdate() + timedelta(days=14)}
    decide(send_board, edition, **in_a_while)
    assert edition.state == EditionState.ADOPTED
    rejected = revisit(wellbeing, Decision.records.get(body=wellbeing.body), CORRECTION, REJECTED)

    revisit(wellbeing, rejected, CORRECTION, meant, **(in_a_while if meant == APPROVED else {}))

    edition.refresh_from_db()
    wait = Submission.objects.filter(passage__edition=edition, state=SubmissionState.PROPOSED)
    assert (edition.state, [each.body.name for each in wait]) == (state, pending)


def resubmit_minor_to_next_board(send, wellbeing, edition):
    """Have the second board refer the text back, then resubmit it as a minor change."""
    decide(wellbeing, edition, Outcome.REFERRED_BACK)
    write(edition, "Every child and every parent is heard.", author=send.lead)
    return amend.resubmit_as_minor(edition=edition, reason="Parents are named.", by=send.lead).pin


@pytest.mark.parametrize("changed", [amend_at_next_board, resubmit_minor_to_next_board])
def test_body_reconsiders_latest_text(send_board, wellbeing, changed):
    edition = draft(send_board, slug="2030")
    submit(edition, route(send_board, wellbeing, amending=RouteStage.Amending.ALONE, named="Alone"), send_board)
    wrong = decide(send_board, edition)
    by_now = changed(send_board, wellbeing, edition)

    revisit(send_board, wrong, CORRECTION, Outcome.DEFERRED)

    pending = pending_submission(edition)
    assert (pending.body, pending.pin) == (send_board.body, by_now)


def test_earlier_body_is_not_asked_again_about_minor_change(send_board, wellbeing, edition):
    decide(send_board, edition)
    changed = resubmit_minor_to_next_board(send_board, wellbeing, edition)
    amend.agree_minor(passage=pending_submission(edition).passage, by=wellbeing.clerk)
    wrong = decide(wellbeing, edition, effective_on=timezone.localdate() + timedelta(days=14))

    revisit(wellbeing, wrong, CORRECTION, Outcome.DEFERRED)

    assert (pending_submission(edition).body, pending_submission(edition).pin) == (wellbeing.body, changed)
    decide(wellbeing, edition)
    assert (edition.state, approval_status.public_pin(edition)) == (EditionState.IN_FORCE, changed)


def test_bodys_own_amendment_falls_with_its_decision(send_board, edition, submission):
    agenda_item = item(send_board, submission)
    write(edition, "Every child and every parent is heard.", author=send_board.lead)
    amended = amend.amend_in_meeting(agenda_item=agenda_item, by=send_board.lead)
    wrong = settle(send_board, record(send_board, agenda_item, amended=amended))

    revisit(send_board, wrong, CORRECTION, Outcome.DEFERRED)

    assert pending_submission(edition).pin == submission.pin


@pytest.mark.django_db
def test_public_lists_show_rescission(client, send_board):
    says = "rescinded since"
    first = settle(send_board, record(send_board, item(send_board)))
    assert says not in client.get("/decisions/").content.decode()

    revisit(send_board, first, RESCISSION)

    lists = ("/decisions/", f"/meetings/{first.agenda_item.meeting_id}/", f"/bodies/{send_board.body.slug}/")
    assert [says in client.get(url).content.decode() for url in lists] == [True, True, True]
    notices = {each["id"]: each.get("notice") for each in client.get("/decisions.json").json()["decisions"]}
    assert notices[first.pk] == [f"{says[0].upper()}{says[1:]}."]
    assert [notice for pk, notice in notices.items() if pk != first.pk] == [None]
    assert says[1:] in client.get("/decisions.csv").content.decode()
    assert [each.card["when"].endswith(f", {says}") for each in decision_search.build_public_documents([first.pk])] == [
        True
    ]


def test_listing_later_status_takes_one_query(send_board, django_assert_num_queries):
    first = settle(send_board, record(send_board, item(send_board)))
    revisit(send_board, first, RESCISSION)

    with django_assert_num_queries(1):
        statuses = {each.pk: each.taken_back for each in Decision.records.all()}

    assert (statuses[first.pk], Decision.records.get(pk=first.pk).taken_back) == ("rescinded since", "rescinded since")


@pytest.mark.parametrize("kind", [RESCISSION, CORRECTION])
def test_cannot_rescind_or_correct_at_earlier_meeting(send_board, kind):
    first = settle(send_board, record(send_board, item(send_board)))
    earlier = item(send_board, days_ago=7)

    errors = recording_errors(
        agenda_item=earlier,
        by=send_board.clerk,
        kind=kind,
        concerns=first,
        reasons="The figures were wrong.",
        decided_on=timezone.localdate(earlier.meeting.starts_at),
    )

    assert "before_earlier_decision" in error_codes(errors)


@pytest.mark.parametrize(("after_days", "effect"), [(0, "will lapse"), (30, "will return to draft")])
def test_chair_is_told_what_a_rescission_does(send_board, wellbeing, edition, submission, after_days, effect):
    approval = adopt(send_board, wellbeing, edition, after_days)
    lost = record(wellbeing, item(wellbeing), Outcome.REJECTED, **concerning(approval, RESCISSION))
    carried = record(wellbeing, item(wellbeing), **concerning(approval, RESCISSION))

    assert f"“{edition.title}” {effect}" in dict(confirmation_summary.build_summary(carried))["What happens next"]
    assert "What happens next" not in dict(confirmation_summary.build_summary(lost))
