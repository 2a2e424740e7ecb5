"""What a body takes back or puts right in its record is a new decision; the first stays to be read."""

from datetime import timedelta

import pytest
from django.utils import timezone

from cms.integrations import decision_search
from governance.admin.dashboard import todo
from governance.admin.views import agenda_item_panel
from governance.approvals.actions import submit as submit_actions
from governance.audit import integrity
from governance.decisions import follow_up
from governance.decisions import selectors as decision_selectors
from governance.decisions.actions import amend, confirm
from governance.decisions.actions import record as record_actions
from governance.documents import approval_status
from governance.documents import selectors as document_selectors
from governance.meetings.actions import schedule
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
    record,
    record_decision,
    record_met,
    route,
    settle,
    submit,
    waiting,
    why_not_recorded,
    write,
)
from tests.governance.support.rejections import refused

RESCISSION, CORRECTION = Decision.Kind.RESCISSION, Decision.Kind.CORRECTION


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def adopt(send, wellbeing, edition, after_days=0):
    """Both boards approve it; what the second decided."""
    decide(send, edition)
    day = {"effective_on": timezone.localdate() + timedelta(days=after_days)} if after_days else {}
    return decide(wellbeing, edition, **day)


def later(before, concerns, kind, outcome=Outcome.APPROVED, **changed):
    """The body resolves at a later meeting on what it decided, and its chair confirms."""
    usual = {"kind": kind, "concerns": concerns, "reasons": "The figures were wrong."}
    return settle(before, record(before, item(before), outcome, **usual | changed))


def recording(before, **changed):
    agenda_item = item(before)
    return {
        "agenda_item": agenda_item,
        "outcome": Outcome.APPROVED,
        "wording": "Resolved.",
        "reasons": "The figures were wrong.",
        "decided_on": timezone.localdate(agenda_item.meeting.starts_at),
        "by": before.clerk,
    } | changed


def about(first, kind=CORRECTION):
    return {"kind": kind, "concerns": first, "reasons": "The figures were wrong."}


CORRECTING = Outcome.APPROVED


@pytest.mark.slow
@pytest.mark.parametrize("kind", [RESCISSION, CORRECTION])
def test_who_reads_what_no_longer_holds_is_led_to_what_was_decided_then(client, send_board, kind):
    first = settle(send_board, record(send_board, item(send_board)))
    then = later(send_board, first, kind)

    assert f'href="{then.get_absolute_url()}"' in client.get(first.get_absolute_url()).content.decode()


@pytest.mark.slow
def test_what_waited_to_be_confirmed_while_the_decision_was_rescinded_changes_nothing(send_board, edition, submission):
    first = decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[condition(discharging="chair")])
    met = record_met(send_board, first.conditions.get())
    again, corrected = (record(send_board, item(send_board), **about(first, kind)) for kind in (RESCISSION, CORRECTION))
    later(send_board, first, RESCISSION)

    for waits in (met, again, corrected):
        refused("earlier_decision_not_in_effect", confirm.confirm_decision, decision=waits, by=send_board.chair)

    assert first.conditions.get().state == ConditionState.LAPSED
    in_a_year = timezone.localdate() + timedelta(days=365)
    assert not decision_selectors.confirmations_overdue(on=in_a_year).exists()


@pytest.mark.slow
@pytest.mark.parametrize("outcome", [Outcome.APPROVED, Outcome.REJECTED])
def test_what_the_next_body_decided_moves_nothing_once_the_first_took_its_decision_back(
    send_board, wellbeing, edition, submission, outcome
):
    first = decide(send_board, edition)
    waits = record(wellbeing, item(wellbeing, waiting(edition)), outcome)
    later(send_board, first, RESCISSION)

    settle(wellbeing, waits)

    edition.refresh_from_db()
    assert edition.state == EditionState.DRAFTING
    assert not Submission.objects.filter(passage__edition=edition, state=SubmissionState.PROPOSED).exists()


@pytest.fixture
def three(db):
    """A board of three, two of whom are its quorum."""
    return board("Forum", rule={"at_least": 2}, seats=(Seat.NHS, Seat.SCHOOL, Seat.PARENT_CARER))


@pytest.fixture
def quorate():
    """An item of a meeting held, to which so many came."""

    def of(before, came):
        found = item(before)
        for membership in before.members[:came]:
            attend(found, before.clerk, membership)
        return found

    return of


def test_nobody_rescinds_or_corrects_without_a_quorum(three, quorate):
    first = settle(three, record(three, quorate(three, 2)))
    recorded = recording(three, agenda_item=quorate(three, 0))

    for kind in (RESCISSION, CORRECTION):
        for outcome in (Outcome.APPROVED, Outcome.NOTED, Outcome.DEFERRED):
            without_quorum = recorded | {"outcome": outcome, **about(first, kind)}
            refused("inquorate", record_decision, **without_quorum)
    assert Decision.objects.write_lock().get(pk=first.pk)


def test_to_note_a_motion_to_rescind_takes_nothing_back(send_board):
    first = settle(send_board, record(send_board, item(send_board)))

    refused(
        "rescission_outcome_invalid",
        record_decision,
        **recording(send_board, outcome=Outcome.NOTED, **about(first, RESCISSION)),
    )


@pytest.mark.slow
def test_what_was_recorded_without_a_quorum_before_that_was_refused_is_not_confirmed(three, quorate, monkeypatch):
    first = settle(three, record(three, quorate(three, 2)))
    with monkeypatch.context() as before:
        before.setattr(record_actions, "validate_kind_quorum", lambda *_: [])
        before.setattr(resolutions, "validate_rescission_outcome", lambda *_: [])
        old = record(three, quorate(three, 0), Outcome.NOTED, **about(first, RESCISSION))

    found = confirm.validate_confirmation(decision=old, by=three.chair)

    assert error_codes(found) == ["rescission_outcome_invalid", "inquorate"]


@pytest.mark.slow
def test_too_few_are_not_offered_to_rescind_or_correct(three, quorate):
    settle(three, record(three, quorate(three, 2)))

    assert "kind" in agenda_item_panel.build_forms(quorate(three, 2), three.clerk).decision.fields
    assert "kind" not in agenda_item_panel.build_forms(quorate(three, 0), three.clerk).decision.fields


class TestRescission:
    def test_both_stay_to_be_read(self, send_board):
        first = settle(send_board, record(send_board, item(send_board)))

        second = later(send_board, first, RESCISSION)

        assert list(Decision.objects.standing().filter(pk__in=[first.pk, second.pk]).order_by("pk")) == [first, second]
        found = follow_up.for_decision(first)
        assert (found.rescinded_by, found.is_struck_through) == (second, True)
        assert any("SEND Board rescinded this decision on" in sentence for sentence in follow_up.describe(found))

    def test_while_another_body_has_the_edition_it_goes_back_to_its_authors(self, send_board, wellbeing, edition, submission):
        first = decide(send_board, edition)

        later(send_board, first, RESCISSION)

        edition.refresh_from_db()
        assert edition.state == EditionState.DRAFTING
        assert {each.state for each in edition.passages.get().submissions.all()} == {
            SubmissionState.DECIDED,
            SubmissionState.WITHDRAWN,
        }

    @pytest.mark.slow
    def test_before_its_day_the_adoption_falls(self, send_board, wellbeing, edition):
        adoption = adopt(send_board, wellbeing, edition, after_days=14)

        later(wellbeing, adoption, RESCISSION)

        edition.refresh_from_db()
        assert (edition.state, edition.effective_on) == (EditionState.DRAFTING, None)
        assert approval_status.adopted_pin(edition) is None

    def test_in_force_it_lapses_and_stays_at_its_address(self, send_board, wellbeing, edition):
        adoption = adopt(send_board, wellbeing, edition)
        pin = approval_status.public_pin(edition)

        later(wellbeing, adoption, RESCISSION)

        edition.refresh_from_db()
        public = document_selectors.public_edition(edition)
        assert edition.state == EditionState.LAPSED
        assert (public.pin, public.is_in_force) == (pin, False)
        assert public.standing == "No longer in force: it ended, and no edition took its place."
        assert document_selectors.get_document_overview(edition.document).in_force is None
        assert integrity.verify().is_whole

    @pytest.mark.slow
    def test_after_it_went_back_a_new_passage_can_begin(self, send_board, wellbeing, route, edition, submission):
        later(send_board, decide(send_board, edition), RESCISSION)
        edition.refresh_from_db()
        write(edition, "Every child is heard this year.", author=send_board.lead)

        assert submit(edition, route, send_board).passage.number == 2

    @pytest.mark.slow
    @pytest.mark.parametrize("outcome", [Outcome.REJECTED, Outcome.WITHDRAWN])
    def test_what_the_body_ended_its_authors_submit_again_once_it_rescinds_that(
        self, send_board, route, edition, submission, outcome
    ):
        ended = decide(send_board, edition, outcome)

        later(send_board, ended, RESCISSION)

        edition.refresh_from_db()
        assert edition.state == EditionState.DRAFTING
        assert submit(edition, route, send_board).passage.number == 2

    @pytest.mark.slow
    def test_what_another_body_rejected_since_stays_rejected(self, send_board, wellbeing, edition, submission):
        first = decide(send_board, edition)
        decide(wellbeing, edition, Outcome.REJECTED)

        later(send_board, first, RESCISSION)

        edition.refresh_from_db()
        assert edition.state == EditionState.REJECTED

    @pytest.mark.slow
    def test_refused_nothing_follows(self, send_board, wellbeing, edition):
        adoption = adopt(send_board, wellbeing, edition)

        later(wellbeing, adoption, RESCISSION, outcome=Outcome.REJECTED)

        edition.refresh_from_db()
        assert edition.state == EditionState.IN_FORCE

    @pytest.mark.slow
    def test_its_conditions_are_no_longer_owed(self, send_board, wellbeing, edition, submission):
        first = decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[condition()])

        later(send_board, first, RESCISSION)

        assert decision_selectors.conditions() == []

    def test_a_resolution_that_names_an_earlier_decision_says_what_it_does_to_it(self, send_board):
        """Else a clerk who chose the decision and not the kind would believe that it is rescinded."""
        first = settle(send_board, record(send_board, item(send_board)))

        refused("decision_kind_required", record_decision, **recording(send_board, concerns=first))

    def test_only_the_same_body_and_only_what_is_confirmed(self, send_board, wellbeing):
        unconfirmed = record(send_board, item(send_board))
        confirmed = settle(send_board, record(send_board, item(send_board)))
        of_send, of_wellbeing = recording(send_board), recording(wellbeing)

        for kind in ({"kind": RESCISSION}, {"kind": CORRECTION}):
            refused("earlier_decision_unconfirmed", record_decision, **of_send | kind, concerns=unconfirmed)
            refused("other_body", record_decision, **of_wellbeing | kind, concerns=confirmed)
            refused("earlier_decision_required", record_decision, **of_send | kind)
            refused("reason_required", record_decision, **of_send | kind | {"reasons": " "}, concerns=confirmed)

    @pytest.mark.slow
    def test_what_no_longer_holds_is_not_taken_back_again(self, send_board):
        first = settle(send_board, record(send_board, item(send_board)))
        later(send_board, first, RESCISSION)

        refused("earlier_decision_superseded", record_decision, **recording(send_board, kind=RESCISSION, concerns=first))

    @pytest.mark.slow
    def test_what_was_corrected_is_rescinded_as_it_was_corrected(self, client, send_board, edition, submission):
        """Also where both were resolved in one evening, and the correction was confirmed first."""
        first = decide(send_board, edition)
        rescinded = record(send_board, item(send_board), **about(first, RESCISSION))
        corrected = later(send_board, first, CORRECTION, wording="That it be approved, with thanks.")
        refused("rescinded_decision_corrected", confirm.confirm_decision, decision=rescinded, by=send_board.chair)
        assert "Re-record the rescission against the corrected decision" in todo.get_tasks(send_board.clerk)[0].sentence

        again = record(send_board, rescinded.agenda_item, replaces=rescinded, **about(corrected, RESCISSION))
        settle(send_board, again)

        edition.refresh_from_db()
        assert edition.state == EditionState.DRAFTING
        assert approval_status.acceptances(submission.passage) == {}
        assert follow_up.for_decision(first).rescinded_by == again
        assert todo.get_tasks(send_board.clerk) == []


class TestCorrection:
    def test_the_wrong_outcome_is_put_right_and_the_first_stays_struck_through(
        self, send_board, wellbeing, edition, submission
    ):
        wrong = decide(send_board, edition)

        right = later(send_board, wrong, CORRECTION, Outcome.REJECTED)

        found = follow_up.for_decision(wrong)
        assert (found.corrected_by, found.is_struck_through) == (right, True)
        assert approval_status.acceptances(submission.passage) == {}

    @pytest.mark.slow
    def test_what_was_deferred_and_recorded_as_approved_waits_for_that_body_again(
        self, send_board, wellbeing, edition, submission
    ):
        wrong = decide(send_board, edition)
        item(wellbeing, waiting(edition), held=False)

        later(send_board, wrong, CORRECTION, Outcome.DEFERRED)

        edition.refresh_from_db()
        asked = waiting(edition)
        assert (edition.state, asked.body, asked.pin) == (EditionState.IN_GOVERNANCE, send_board.body, submission.pin)
        decide(send_board, edition)
        decide(wellbeing, edition)
        assert approval_status.public_pin(edition) == submission.pin
        assert integrity.verify().is_whole

    @pytest.mark.slow
    def test_what_was_approved_and_recorded_on_a_condition_waits_for_it_no_more(
        self, send_board, wellbeing, edition, submission
    ):
        wrong = decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[condition(suspensive=True)])

        later(send_board, wrong, CORRECTION)

        assert waiting(edition).body == wellbeing.body
        assert decision_selectors.conditions() == []

    @pytest.mark.slow
    @pytest.mark.parametrize("others", [[], [condition(text="That it is printed.", suspensive=True)]])
    def test_a_condition_that_the_edition_need_not_wait_for_holds_it_up_no_more(
        self, send_board, wellbeing, edition, submission, others
    ):
        conditional = Outcome.APPROVED_WITH_CONDITIONS
        wrong = decide(send_board, edition, conditional, conditions=[condition(suspensive=True), *others])

        later(send_board, wrong, CORRECTION, conditional, conditions=[condition()])

        assert waiting(edition).body == wellbeing.body

    @pytest.mark.slow
    def test_the_day_from_which_an_adopted_edition_is_in_force_is_put_right_with_the_minutes(
        self, send_board, wellbeing, edition
    ):
        adoption = adopt(send_board, wellbeing, edition, after_days=7)
        meant = timezone.localdate() + timedelta(days=70)

        later(wellbeing, adoption, CORRECTION, effective_on=meant)

        edition.refresh_from_db()
        assert (edition.state, edition.effective_on) == (EditionState.ADOPTED, meant)

    @pytest.mark.slow
    @pytest.mark.parametrize("outcome", [Outcome.DEFERRED, Outcome.APPROVED])
    def test_what_was_put_off_and_approved_since_rests_on_the_approval(
        self, send_board, wellbeing, edition, submission, outcome
    ):
        put_off = decide(send_board, edition, Outcome.DEFERRED)
        decide(send_board, edition)

        later(send_board, put_off, CORRECTION, outcome, wording="That it be looked at again in June.")

        decide(wellbeing, edition)
        assert (edition.state, approval_status.public_pin(edition)) == (EditionState.IN_FORCE, submission.pin)

    @pytest.mark.slow
    def test_minutes_that_were_right_at_first_send_the_edition_on_again(self, send_board, wellbeing, edition, submission):
        wrongly = later(send_board, decide(send_board, edition), CORRECTION, Outcome.REFERRED_BACK)

        later(send_board, wrongly, CORRECTION)

        assert (waiting(edition).body, waiting(edition).pin) == (wellbeing.body, submission.pin)
        decide(wellbeing, edition)
        assert edition.state == EditionState.IN_FORCE

    @pytest.mark.slow
    def test_a_text_that_was_taken_back_stays_with_its_authors(self, send_board, wellbeing, edition, submission):
        put_off = decide(send_board, edition, Outcome.DEFERRED)
        submit_actions.return_to_draft(edition=edition, reason="The figures are old.", by=send_board.lead)

        later(send_board, put_off, CORRECTION)

        edition.refresh_from_db()
        assert edition.state == EditionState.DRAFTING

    @pytest.mark.slow
    def test_no_correction_gives_an_edition_in_force_a_later_day(self, send_board, wellbeing, edition):
        adoption = adopt(send_board, wellbeing, edition)
        in_ten_weeks = timezone.localdate() + timedelta(days=70)

        refused(
            "already_in_force",
            record_decision,
            **recording(wellbeing, effective_on=in_ten_weeks, **about(adoption)),
        )

    @pytest.mark.slow
    def test_a_condition_that_was_met_stays_met_and_the_edition_in_force(self, send_board, wellbeing, edition, submission):
        owed = condition(suspensive=True, discharging=Condition.Discharging.CHAIR)
        conditional = Outcome.APPROVED_WITH_CONDITIONS
        wrong = decide(send_board, edition, conditional, conditions=[owed])
        met = record_met(send_board, wrong.conditions.get())
        settle(send_board, met)
        decide(wellbeing, edition)

        another = condition(text="That parents are asked.", suspensive=True)
        found = why_not_recorded(
            agenda_item=item(send_board), by=send_board.clerk, outcome=conditional, conditions=[owed, another], **about(wrong)
        )
        later(send_board, wrong, CORRECTION, conditional, conditions=[owed], wording="Resolved: that it be approved.")

        assert [(error.code, error[:12]) for error in found] == [("condition_cannot_suspend", "Condition 2:")]
        edition.refresh_from_db()
        assert (edition.state, approval_status.public_pin(edition)) == (EditionState.IN_FORCE, submission.pin)
        assert decision_selectors.conditions() == []

    def test_a_condition_is_written_down_again_with_the_day_that_it_had(self, send_board):
        agenda_item = item(send_board, days_ago=30)
        decided_on = timezone.localdate(agenda_item.meeting.starts_at)
        owed = {"outcome": Outcome.APPROVED_WITH_CONDITIONS, "conditions": [condition(due_on=decided_on)]}
        first = settle(send_board, record(send_board, agenda_item, decided_on=decided_on, **owed))

        assert why_not_recorded(agenda_item=item(send_board), by=send_board.clerk, **owed, **about(first)) == []

    @pytest.mark.slow
    @pytest.mark.parametrize("recorded", [Outcome.REJECTED, Outcome.WITHDRAWN])
    def test_what_was_approved_and_recorded_otherwise_goes_on(self, send_board, wellbeing, edition, submission, recorded):
        wrong = decide(send_board, edition, recorded)

        right = later(send_board, wrong, CORRECTION)

        edition.refresh_from_db()
        assert edition.state == EditionState.IN_GOVERNANCE
        assert (right.pin, right.submission) == (submission.pin, submission)
        assert waiting(edition).body == wellbeing.body
        decide(wellbeing, edition)
        assert approval_status.public_pin(edition) == submission.pin
        assert integrity.verify().is_whole

    @pytest.mark.slow
    def test_words_put_right_change_nothing_else(self, send_board, wellbeing, edition):
        adoption = adopt(send_board, wellbeing, edition)
        pin = approval_status.public_pin(edition)

        later(wellbeing, adoption, CORRECTION, wording="Resolved: that it be approved.")

        edition.refresh_from_db()
        assert edition.state == EditionState.IN_FORCE
        assert approval_status.public_pin(edition) == pin

    @pytest.mark.slow
    def test_the_first_quorum_carries_the_outcome_and_its_own_the_correction(self, client, quorate, three):
        quorate(three, 3)
        first = settle(three, record(three, quorate(three, 3), Outcome.REJECTED))

        right = settle(three, record(three, quorate(three, 2), CORRECTING, **about(first)))

        assert (right.quorum["present"], right.quorum_of_outcome["present"]) == (2, 3)
        page = client.get(right.get_absolute_url()).content.decode()
        assert "Quorum for the correction" in page
        assert all(sentence in page for sentence in (*first.quorum["sentences"], *right.quorum["sentences"]))

    def test_it_gives_no_body_the_quorum_that_it_did_not_have(self, quorate, three):
        noted = settle(three, record(three, quorate(three, 0), Outcome.NOTED))

        found = why_not_recorded(agenda_item=quorate(three, 2), by=three.clerk, outcome=CORRECTING, **about(noted))

        assert "original_inquorate" in error_codes(found)

    @pytest.mark.slow
    def test_in_force_it_lapses_when_it_was_never_approved(self, send_board, wellbeing, edition):
        adoption = adopt(send_board, wellbeing, edition)

        later(wellbeing, adoption, CORRECTION, Outcome.REJECTED)

        edition.refresh_from_db()
        assert edition.state == EditionState.LAPSED
        assert document_selectors.public_edition(edition) is not None

    def test_it_stands_on_an_item_of_its_own(self, send_board, wellbeing, edition, submission):
        first = decide(send_board, edition)
        agenda_item = item(wellbeing, waiting(edition))

        found = why_not_recorded(agenda_item=agenda_item, by=wellbeing.clerk, kind=CORRECTION, concerns=first)

        assert "separate_item_required" in error_codes(found)


def nothing(send, wellbeing, edition):
    """Nobody has done anything since."""


def the_body_approved_it(send, wellbeing, edition):
    decide(send, edition)


def its_lead_took_it_back(send, wellbeing, edition):
    submit_actions.return_to_draft(edition=edition, reason="The figures are old.", by=send.lead)


def its_lead_sent_it_again_and_took_it_back(send, wellbeing, edition):
    write(edition, "Every child and every parent is heard.", author=send.lead)
    amend.resubmit_as_minor(edition=edition, reason="Parents are named.", by=send.lead)
    its_lead_took_it_back(send, wellbeing, edition)


def its_lead_gave_it_up(send, wellbeing, edition):
    submit_actions.withdraw_edition(edition=edition, reason="The law changed.", by=send.lead)


def the_next_adopted_it(send, wellbeing, edition):
    decide(wellbeing, edition, effective_on=timezone.localdate() + timedelta(days=14))


def the_next_brought_it_into_force(send, wellbeing, edition):
    decide(wellbeing, edition)


def the_next_rejected_it(send, wellbeing, edition):
    decide(wellbeing, edition, Outcome.REJECTED)


def the_next_sent_it_back(send, wellbeing, edition):
    decide(wellbeing, edition, Outcome.REFERRED_BACK)


FIRST, NEXT = "SEND Board", "Health and Wellbeing Board"
APPROVED, DEFERRED, NOTED = Outcome.APPROVED, Outcome.DEFERRED, Outcome.NOTED
REFERRED_BACK, REJECTED, WITHDRAWN = Outcome.REFERRED_BACK, Outcome.REJECTED, Outcome.WITHDRAWN
BEFORE_A_BODY, A_DRAFT = EditionState.IN_GOVERNANCE, EditionState.DRAFTING


@pytest.mark.slow
@pytest.mark.parametrize(
    ("recorded", "since", "what_follows"),
    [
        (
            APPROVED,
            nothing,
            {
                DEFERRED: (BEFORE_A_BODY, [FIRST]),
                REFERRED_BACK: (A_DRAFT, []),
                REJECTED: (EditionState.REJECTED, []),
                WITHDRAWN: (EditionState.WITHDRAWN, []),
            },
        ),
        (
            APPROVED,
            the_next_adopted_it,
            {
                DEFERRED: (BEFORE_A_BODY, [FIRST]),
                REJECTED: (EditionState.REJECTED, []),
                WITHDRAWN: (EditionState.WITHDRAWN, []),
            },
        ),
        (
            APPROVED,
            the_next_brought_it_into_force,
            {DEFERRED: (EditionState.LAPSED, []), REJECTED: (EditionState.LAPSED, [])},
        ),
        (APPROVED, the_next_rejected_it, {DEFERRED: (EditionState.REJECTED, [])}),
        (APPROVED, the_next_sent_it_back, {DEFERRED: (A_DRAFT, [])}),
        (APPROVED, its_lead_took_it_back, {REJECTED: (A_DRAFT, [])}),
        (
            DEFERRED,
            nothing,
            {
                APPROVED: (BEFORE_A_BODY, [NEXT]),
                NOTED: (BEFORE_A_BODY, [FIRST]),
                REJECTED: (EditionState.REJECTED, []),
            },
        ),
        (DEFERRED, the_body_approved_it, {REJECTED: (BEFORE_A_BODY, [NEXT])}),
        (DEFERRED, its_lead_took_it_back, {APPROVED: (A_DRAFT, [])}),
        (DEFERRED, its_lead_gave_it_up, {APPROVED: (EditionState.WITHDRAWN, [])}),
        (REFERRED_BACK, nothing, {APPROVED: (BEFORE_A_BODY, [NEXT])}),
        (REFERRED_BACK, its_lead_gave_it_up, {APPROVED: (EditionState.WITHDRAWN, [])}),
        (REFERRED_BACK, its_lead_sent_it_again_and_took_it_back, {APPROVED: (A_DRAFT, [])}),
        (REJECTED, nothing, {DEFERRED: (BEFORE_A_BODY, [FIRST]), WITHDRAWN: (EditionState.WITHDRAWN, [])}),
        (WITHDRAWN, nothing, {REFERRED_BACK: (A_DRAFT, [])}),
    ],
)
def test_minutes_put_right_move_an_edition_as_if_that_had_been_recorded(
    send_board, wellbeing, edition, recorded, since, what_follows
):
    wrong = decide(send_board, edition, recorded)
    since(send_board, wellbeing, edition)

    for meant, expected in what_follows.items():
        with databases.rolled_back():
            later(send_board, wrong, CORRECTION, meant)

            edition.refresh_from_db()
            wait = Submission.objects.filter(passage__edition=edition, state=SubmissionState.PROPOSED)
            assert (edition.state, [each.body.name for each in wait]) == expected, meant


@pytest.mark.slow
@pytest.mark.parametrize("meant", [APPROVED, REJECTED])
def test_the_next_agenda_asks_no_more_for_what_was_decided_before_as_the_minutes_say_now(
    client, send_board, edition, submission, meant
):
    put_off = decide(send_board, edition, DEFERRED)
    listed = item(send_board, waiting(edition))
    page = f"/meetings/{listed.meeting_id}/"
    assert "it is not before this meeting any more" not in client.get(page).content.decode()

    later(send_board, put_off, CORRECTION, meant)

    assert AgendaItem.objects.get(pk=listed.pk).is_withdrawn
    assert "it is not before this meeting any more" in client.get(page).content.decode()


@pytest.mark.slow
def test_an_item_of_a_meeting_that_broke_off_is_not_withdrawn_when_the_next_decided_it(send_board, edition, submission):
    not_taken = item(send_board, submission)
    in_a_week = timezone.now() + timedelta(days=7)
    meeting = schedule.adjourn_meeting(
        meeting=not_taken.meeting, starts_at=in_a_week, reason="A fire alarm.", by=send_board.clerk
    )
    with clock(in_a_week + timedelta(hours=1)):
        schedule.hold_meeting(meeting=meeting, by=send_board.clerk)
        first = settle(send_board, record(send_board, meeting.agenda.get(submission=submission)))
    with clock(in_a_week + timedelta(days=1)):
        later(send_board, first, CORRECTION, wording="That it be approved, with thanks.")

    assert not AgendaItem.objects.get(pk=not_taken.pk).is_withdrawn


def changed_by_the_next(send, wellbeing, edition):
    """It changes the wording, and need not ask those before it."""
    agenda_item = item(wellbeing, waiting(edition))
    write(edition, "Every child and every parent is heard.", author=send.lead)
    amended = amend.amend_in_meeting(agenda_item=agenda_item, by=send.lead)
    in_a_while = timezone.localdate() + timedelta(days=14)
    settle(wellbeing, record(wellbeing, agenda_item, amended=amended, effective_on=in_a_while))
    return amended


@pytest.mark.slow
@pytest.mark.parametrize(
    ("meant", "state", "asked"), [(APPROVED, EditionState.ADOPTED, []), (DEFERRED, BEFORE_A_BODY, [FIRST])]
)
def test_wording_that_others_agreed_to_is_not_lost_when_the_minutes_are_corrected_twice(
    send_board, wellbeing, edition, submission, meant, state, asked
):
    decide(send_board, edition)
    changed_by_the_next(send_board, wellbeing, edition)
    in_a_while = {"effective_on": timezone.localdate() + timedelta(days=14)}
    decide(send_board, edition, **in_a_while)
    assert edition.state == EditionState.ADOPTED
    rejected = later(wellbeing, Decision.objects.get(body=wellbeing.body), CORRECTION, REJECTED)

    later(wellbeing, rejected, CORRECTION, meant, **(in_a_while if meant == APPROVED else {}))

    edition.refresh_from_db()
    wait = Submission.objects.filter(passage__edition=edition, state=SubmissionState.PROPOSED)
    assert (edition.state, [each.body.name for each in wait]) == (state, asked)


def changed_for_the_next(send, wellbeing, edition):
    """It sent the text back, and the lead officer calls minor what changed."""
    decide(wellbeing, edition, Outcome.REFERRED_BACK)
    write(edition, "Every child and every parent is heard.", author=send.lead)
    return amend.resubmit_as_minor(edition=edition, reason="Parents are named.", by=send.lead).pin


@pytest.mark.slow
@pytest.mark.parametrize("changed", [changed_by_the_next, changed_for_the_next])
def test_what_waits_for_its_body_again_is_the_text_as_it_was_changed_since(send_board, wellbeing, changed):
    edition = draft(send_board, slug="2030")
    submit(edition, route(send_board, wellbeing, amending=RouteStage.Amending.ALONE, named="Alone"), send_board)
    wrong = decide(send_board, edition)
    by_now = changed(send_board, wellbeing, edition)

    later(send_board, wrong, CORRECTION, Outcome.DEFERRED)

    asked = waiting(edition)
    assert (asked.body, asked.pin) == (send_board.body, by_now)


@pytest.mark.slow
def test_who_let_a_minor_change_go_on_is_not_asked_about_it_when_the_next_decides_again(send_board, wellbeing, edition):
    decide(send_board, edition)
    changed = changed_for_the_next(send_board, wellbeing, edition)
    amend.agree_minor(passage=waiting(edition).passage, by=wellbeing.clerk)
    wrong = decide(wellbeing, edition, effective_on=timezone.localdate() + timedelta(days=14))

    later(wellbeing, wrong, CORRECTION, Outcome.DEFERRED)

    assert (waiting(edition).body, waiting(edition).pin) == (wellbeing.body, changed)
    decide(wellbeing, edition)
    assert (edition.state, approval_status.public_pin(edition)) == (EditionState.IN_FORCE, changed)


@pytest.mark.slow
def test_what_the_body_changed_itself_falls_with_its_decision(send_board, edition, submission):
    agenda_item = item(send_board, submission)
    write(edition, "Every child and every parent is heard.", author=send_board.lead)
    amended = amend.amend_in_meeting(agenda_item=agenda_item, by=send_board.lead)
    wrong = settle(send_board, record(send_board, agenda_item, amended=amended))

    later(send_board, wrong, CORRECTION, Outcome.DEFERRED)

    assert waiting(edition).pin == submission.pin


@pytest.mark.slow
@pytest.mark.django_db
@pytest.mark.parametrize(("kind", "says"), [(RESCISSION, "rescinded since"), (CORRECTION, "corrected since")])
def test_every_public_list_says_that_it_was_taken_back(client, send_board, kind, says):
    first = settle(send_board, record(send_board, item(send_board)))
    assert says not in client.get("/decisions/").content.decode()

    later(send_board, first, kind)

    lists = ("/decisions/", f"/meetings/{first.agenda_item.meeting_id}/", f"/bodies/{send_board.body.slug}/")
    assert [says in client.get(address).content.decode() for address in lists] == [True, True, True]
    told = {each["id"]: each.get("notice") for each in client.get("/decisions.json").json()["decisions"]}
    assert told[first.pk] == [f"{says[0].upper()}{says[1:]}."]
    assert [notice for pk, notice in told.items() if pk != first.pk] == [None]
    assert says[1:] in client.get("/decisions.csv").content.decode()
    assert [
        each.card["when"].endswith(f", {says}") for each in decision_search.documents_of([f"decision:{first.pk}"])
    ] == [True]


def test_a_list_knows_what_was_taken_back_without_asking_again(send_board, django_assert_num_queries):
    first = settle(send_board, record(send_board, item(send_board)))
    later(send_board, first, RESCISSION)

    with django_assert_num_queries(1):
        told = {each.pk: each.taken_back for each in Decision.objects.with_fate()}

    assert (told[first.pk], Decision.objects.get(pk=first.pk).taken_back) == ("rescinded since", "rescinded since")


@pytest.mark.slow
@pytest.mark.parametrize("kind", [RESCISSION, CORRECTION])
def test_nothing_is_taken_back_at_an_earlier_meeting(send_board, kind):
    first = settle(send_board, record(send_board, item(send_board)))
    earlier = item(send_board, days_ago=7)

    found = why_not_recorded(
        agenda_item=earlier,
        by=send_board.clerk,
        kind=kind,
        concerns=first,
        reasons="The figures were wrong.",
        decided_on=timezone.localdate(earlier.meeting.starts_at),
    )

    assert "before_earlier_decision" in error_codes(found)
