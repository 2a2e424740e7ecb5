"""End-to-end scenarios that a clerk is likely to try first. Their admin views and printed papers are tested
elsewhere.
"""

from datetime import UTC, date, datetime, timedelta

import pytest
from django.db.models import ProtectedError
from django.utils import timezone
from wagtail.documents import get_document_model

from governance.approvals.actions import historic
from governance.audit import timeline
from governance.core.files import storage
from governance.decisions import follow_up
from governance.decisions import selectors as decision_selectors
from governance.decisions.actions import amend, confirm, publish
from governance.decisions.conditions.actions import discharge
from governance.documents import approval_status, review_dates, text_diff
from governance.documents import selectors as document_selectors
from governance.documents.actions import snapshots
from governance.exceptions import ActionError
from governance.meetings.actions import action_items, agenda, attendance, papers, private_session
from governance.meetings.actions import status as status_actions
from governance.models import (
    Access,
    Basis,
    CallIn,
    Condition,
    Decision,
    Edition,
    LegalKind,
    MeetingAction,
    Passage,
    Person,
    Seat,
    WorkItem,
)
from governance.models.base import UngovernedWriteError
from governance.rules import notice_periods
from governance.rules.notice_periods import LONDON
from governance.scrutiny.actions import recommendations
from governance.scrutiny.call_in import actions as call_in_actions
from governance.states import RESOLVABLE, CallInState, EditionState, Outcome
from signpost.errors import error_codes
from tests.errors import raises_code
from tests.factories.governance import (
    BY,
    adopted,
    attend,
    board,
    cabinet,
    clock,
    condition,
    councillors,
    decide,
    decide_between_meetings,
    draft,
    item,
    pending_submission,
    person,
    record,
    record_text_correction,
    recording_errors,
    route,
    settle,
    submit,
    write,
)
from tests.governance.support import approval_rounds, todo
from tests.governance.support.rejections import assert_rejected


def test_scenario_01_typo_fix_after_approval_needs_a_correction(send_board, wellbeing):
    edition = adopted(send_board, wellbeing)
    approved = approval_status.public_pin(edition)
    decision = Decision.records.get(body=wellbeing.body)

    write(edition, "Every child is heard!", author=send_board.lead)
    assert approval_status.public_pin(edition) == approved
    corrected = amend.amend_under(decision=decision, by=send_board.lead)
    assert text_diff.between(approved, corrected).sentence == "1 paragraph changed."
    settle(
        wellbeing,
        record_text_correction(
            decision=decision,
            amended=corrected,
            wording="The slip is corrected.",
            reasons="A slip of the pen.",
            decided_on=timezone.localdate(),
            decided_by=wellbeing.chair,
            by=wellbeing.clerk,
        ),
    )

    assert approval_status.public_pin(edition) == corrected


def test_scenario_02_second_recorder_sees_existing_decision(send_board, item):
    with clock(timezone.localtime().replace(hour=14, minute=2)):
        record(send_board, item)
        assert "2:02pm: approved" in assert_rejected("already_recorded", record, before=send_board, agenda_item=item)


def test_scenario_03_meeting_cancelled_after_publication_decides_nothing(send_board, edition, submission):
    agenda_item = item(send_board, submission, held=False)
    papers.publish_papers(meeting=agenda_item.meeting, short_notice_reason="It cannot wait.", by=send_board.clerk)
    status_actions.cancel_meeting(meeting=agenda_item.meeting, reason="Snow.", by=send_board.clerk)
    agenda_item.refresh_from_db()

    assert pending_submission(edition) == submission
    assert "meeting_called_off" in error_codes(recording_errors(agenda_item=agenda_item, by=send_board.clerk))


def test_scenario_04_late_recording_starts_call_in_at_publication(db):
    executive = cabinet()
    held_on = datetime(2026, 3, 2, 14, tzinfo=LONDON)
    with clock(held_on):
        agenda_item = item(executive)
    with clock(held_on + timedelta(days=21)):
        late = record(executive, agenda_item, reasons="It is needed.", alternatives="None.")
        publish.publish_notice(decision=late, by=executive.clerk)

        status = follow_up.for_decision(late)
        assert late.decided_on == held_on.date()
        assert status.days_late == 21
        assert "This decision was recorded 21 days after it was taken." in follow_up.describe(status)
        assert status.window.closes == datetime(2026, 3, 30, 16, tzinfo=LONDON)


def test_scenario_05_a_member_who_leaves_on_an_interest_makes_one_item_inquorate(db):
    short = board(rule={"at_least": 2, "among_them": [{"seat": "nhs", "at_least": 1}]}, seats=[Seat.NHS, Seat.SCHOOL])
    touched, untouched = item(short), item(short, days_ago=1)
    for each in (touched, untouched):
        attend(each, short.clerk, *short.members)
    attendance.declare_interest(agenda_item=touched, membership=short.members[0], by=short.clerk)

    (sentence,) = recording_errors(agenda_item=touched, by=short.clerk, outcome=Outcome.APPROVED)
    assert "No NHS representative" in sentence
    assert recording_errors(agenda_item=untouched, by=short.clerk, outcome=Outcome.APPROVED) == []


@pytest.mark.parametrize("outcome", RESOLVABLE)
def test_scenario_06_inquorate_body_only_notes_or_defers(outcome, db):
    short = board(rule={"at_least": 2}, seats=[Seat.NHS])
    agenda_item = item(short)
    attend(agenda_item, short.clerk, *short.members)

    errors = recording_errors(agenda_item=agenda_item, by=short.clerk, outcome=outcome)

    is_allowed = outcome in (Outcome.NOTED, Outcome.DEFERRED)
    assert (errors == []) is is_allowed
    assert is_allowed or errors[0].code == "inquorate"


def test_scenario_07_approved_subject_to_finance_blocks_the_next_body(send_board, wellbeing, edition, submission):
    subject_to = condition(suspensive=True, discharging=Condition.Discharging.CHAIR)
    decision = decide(send_board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[subject_to])
    assert not edition.passages.get().submissions.filter(body=wellbeing.body).exists()
    assert [each.suspensive for each in decision_selectors.confirmed_conditions()] == [True]

    met = discharge.discharge_condition(
        condition=decision.conditions.get(),
        wording="The finance officer agrees.",
        evidence="A letter of 3 March.",
        decided_on=timezone.localdate(),
        decided_by=send_board.chair,
        by=send_board.clerk,
    )
    settle(send_board, met)

    assert pending_submission(edition).body == wellbeing.body


def test_scenario_08_amended_text_returns_to_earlier_body(send_board, wellbeing, edition, submission):
    decide(send_board, edition)
    agenda_item = item(wellbeing, pending_submission(edition))
    write(edition, "Every child is heard, and so is every parent.", author=send_board.lead)
    amended = amend.amend_in_meeting(agenda_item=agenda_item, by=send_board.lead)
    settle(wellbeing, record(wellbeing, agenda_item, amended=amended))

    asked = pending_submission(edition)
    shown = text_diff.since_own_decision(send_board.body, asked.pin)
    assert (asked.body, asked.pin, asked.passage.change) == (send_board.body, amended, Passage.Change.AGAIN)
    assert (shown.before, shown.sentence) == (submission.pin, "1 paragraph changed.")
    decide(send_board, edition)

    assert approval_status.public_pin(edition) == amended


def test_scenario_09_superseded_edition_stays_public(send_board, wellbeing):
    old = adopted(send_board, wellbeing, slug="2023")
    new = adopted(send_board, wellbeing, slug="2026")

    old.refresh_from_db()
    assert (old.state, new.state) == (EditionState.SUPERSEDED, EditionState.IN_FORCE)
    public = document_selectors.public_edition(old)
    assert (public.is_in_force, public.in_force) == (False, new)
    assert public.standing == "No longer in force: a later version took its place."
    assert Edition.objects.filter(document=old.document, state=EditionState.IN_FORCE).count() == 1


def test_scenario_10_expired_strategy_is_flagged_for_review(send_board):
    edition = historic.import_edition(
        document=draft(send_board).document,
        slug="2019",
        title="The strategy, 2019 to 2022",
        state=EditionState.IN_FORCE,
        period_ends=date(2022, 12, 31),
        source="A paper of 13 March 2025",
        by=BY,
    )

    (review,) = [each for each in review_dates.register(date(2025, 3, 13)) if each.is_due or each.is_past_its_end]
    assert (review.edition, review.is_past_its_end) == (edition, True)
    assert review.edition.standing_on(review.on) == "In force, its end date passed in 2022."


@pytest.mark.parametrize(("hour", "minute", "in_time"), [(15, 59, True), (16, 0, False), (16, 30, False)])
def test_scenario_11_called_in_on_the_fifth_day_over_a_bank_holiday(db, hour, minute, in_time):
    """Published on Thursday, 30 April 2026; Monday, 4 May is a holiday; so the fifth working day is Friday, 8 May."""
    executive = cabinet()
    with clock(datetime(2026, 4, 30, 11, tzinfo=UTC)):
        decision = record(executive, item(executive), reasons="It is needed.", alternatives="None.")
        publish.publish_notice(decision=settle(executive, decision), by=executive.clerk)
    at = datetime(2026, 5, 8, hour, minute, tzinfo=LONDON)
    with clock(at):
        call_in = call_in_actions.receive_call_in(
            decision=decision,
            received_at=at,
            grounds="No alternatives were weighed.",
            signatories=councillors("Ada", "Bayo"),
            by=executive.clerk,
        )

    assert (call_in_actions.validate_acceptance(call_in=call_in, by=executive.clerk) == []) is in_time


def test_scenario_12_reversal_after_call_in_keeps_both_decisions(db):
    executive, scrutiny = cabinet(), board("Scrutiny Board", kind=LegalKind.SCRUTINY)
    why = {"reasons": "It is needed.", "alternatives": "None."}
    submit(draft(executive), route(executive), executive)
    edition = Edition.objects.get()
    first = decide(executive, edition, **why)
    publish.publish_notice(decision=first, by=executive.clerk)
    call_in = call_in_actions.receive_call_in(
        decision=first,
        received_at=timezone.now(),
        grounds="No alternatives were weighed.",
        signatories=councillors("Ada", "Bayo"),
        by=executive.clerk,
    )
    call_in_actions.accept_call_in(call_in=call_in, by=executive.clerk)
    with clock(timezone.now() + timedelta(days=1)):
        call_in_actions.answer_call_in(
            call_in=call_in,
            state=CallInState.REFERRED_BACK,
            heard_at=item(scrutiny).meeting,
            answer="Weigh the alternatives.",
            by=scrutiny.clerk,
        )
        second = decide(executive, edition, Outcome.REJECTED, **why)

    assert list(Decision.records.exclude_replaced().order_by("pk")) == [first, second]
    assert second.concerns == first
    assert follow_up.for_decision(first).is_struck_through
    assert CallIn.objects.get().state == CallInState.REFERRED_BACK
    assert approval_status.adopted_pin(edition) is None


def test_scenario_13_evidence_for_a_decision_cannot_be_deleted(send_board, wellbeing):
    edition = adopted(send_board, wellbeing)
    text = approval_status.public_pin(edition).content
    page, author = edition.page, send_board.lead.user

    with pytest.raises(ProtectedError):
        page.delete()
    with pytest.raises(ProtectedError):
        approval_status.public_pin(edition).revision.delete()
    author.delete()
    passage = edition.passages.get()
    route_now = send_board.body.documents.get()

    assert approval_status.public_pin(edition).content == text
    assert [stage["body"] for stage in passage.stages] == [send_board.body.pk, wellbeing.body.pk]
    assert Person.objects.filter(pk=send_board.lead.pk).exists()
    assert route_now.editions.get() == edition


def test_scenario_14_a_wrong_outcome_is_corrected_and_stays_struck_through(send_board):
    wrong = settle(send_board, record(send_board, item(send_board), Outcome.REJECTED))

    assert_rejected(
        "decision_confirmed",
        record,
        before=send_board,
        agenda_item=wrong.agenda_item,
        replaces=wrong,
    )
    right = settle(
        send_board,
        record(
            send_board,
            item(send_board),
            kind=Decision.Kind.CORRECTION,
            concerns=wrong,
            reasons="The clerk misheard.",
        ),
    )

    wrong.refresh_from_db()
    assert follow_up.for_decision(wrong).corrected_by == right
    assert (right.outcome, right.reasons) == (Outcome.APPROVED, "The clerk misheard.")


def test_scenario_15_snapshot_survives_later_edits(db):
    cast = approval_rounds.boards()
    attachment = approval_rounds.document("plan.txt", b"the plan as it was")
    edition = approval_rounds.draft(cast, "Every child is heard.", attachment=attachment)
    approval_rounds.submit(cast, edition)
    decision = approval_rounds.decide(cast, edition)

    write(edition, "Something else.", author=cast.lead)
    get_document_model().objects.all().delete()

    pin = Decision.records.get(pk=decision.pk).pin
    assert "Every child is heard." in pin.html
    assert [storage.path(file.sha256).read_bytes() for file in pin.files.all()] == [b"the plan as it was"]
    assert snapshots.validate_integrity(pin) == []


def test_scenario_16_the_chairs_urgent_action_is_put_before_the_next_meeting(send_board):
    action = decide_between_meetings(
        body=send_board.body,
        basis=Basis.CHAIRS_ACTION,
        outcome=Outcome.APPROVED,
        wording="Approved: the lease is renewed.",
        title="Lease of the centre",
        decided_on=timezone.localdate(),
        decided_by=send_board.chair,
        clause="Terms of reference, paragraph 9",
        by=send_board.clerk,
    )

    assert WorkItem.objects.get(body=send_board.body).title == "Decided between meetings: Lease of the centre"
    assert confirm.confirm_decision(decision=action, by=send_board.chair)


def test_scenario_17_exempt_decision_is_not_listed_publicly(db):
    committee = board("Committee", kind=LegalKind.COUNCIL_COMMITTEE)
    with_closed = item(committee, held=False)
    private = agenda.list_item(meeting=with_closed.meeting, title="A contract with Larkspur", by=committee.clerk)
    ground = {"exempt_paragraph": 3, "public_title": "A contract", "closed_reason": "It would show the price."}
    private_session.make_item_private(agenda_item=private, access=Access.EXEMPT, by=committee.clerk, **ground)
    status_actions.hold_meeting(meeting=with_closed.meeting, by=committee.clerk)
    private.refresh_from_db()
    decision = settle(committee, record(committee, private))

    assert decision not in Decision.records.open()
    assert "public_summary_required" in error_codes(publish.validate_publication(decision=decision, by=committee.clerk))


def test_scenario_18_overdue_recommendation_is_on_both_dashboards(db):
    scrutiny, executive = board("Scrutiny", kind=LegalKind.SCRUTINY), cabinet()
    asked_at = item(scrutiny, days_ago=90)
    day = timezone.localdate(asked_at.meeting.starts_at)
    recommendation = recommendations.recommend(
        agenda_item=asked_at, to=executive.body, text="Publish waiting times.", received_on=day, by=scrutiny.clerk
    )

    assert recommendation.due_on == notice_periods.response_due(day) < timezone.localdate()
    late = "Record a response to scrutiny: Ask the Cabinet for their response to: Publish waiting times."
    assert late in [each.sentence for each in todo.get_tasks(executive.clerk)]
    assert "Chase an overdue action: Cabinet: Publish waiting times." in " ".join(
        each.sentence for each in todo.get_tasks(scrutiny.clerk)
    )

    today = timezone.localdate()
    recommendations.answer(action=recommendation, answer="From May.", answered_on=today, by=executive.clerk)
    assert [each for each in todo.get_tasks(executive.clerk) if each.subject == recommendation] == []
    closing = {"state": MeetingAction.State.DONE, "at_meeting": item(scrutiny).meeting}
    with raises_code(ActionError, "not_clerk"):
        action_items.close_action(action=recommendation, by=executive.clerk, **closing)
    closed = action_items.close_action(action=recommendation, progress="Noted.", by=scrutiny.clerk, **closing)
    assert (closed.answer, closed.progress) == ("From May.", "Noted.")


def test_scenario_19_bulk_reassignment_is_audited(send_board):
    leaving, staying = person("Sam Leaver"), person("Jo Stayer")
    theirs = [
        action_items.assign_action(body=send_board.body, text=text, owner=leaving, by=send_board.clerk)
        for text in ("One.", "Two.")
    ]

    with pytest.raises(UngovernedWriteError):
        MeetingAction.objects.filter(body=send_board.body).update(owner=staying)
    with raises_code(ActionError, "reason_required"):
        action_items.reassign_actions(body=send_board.body, owner=leaving, to=staying, reason=" ", by=send_board.clerk)
    action_items.reassign_actions(
        body=send_board.body, owner=leaving, to=staying, reason="They left.", by=send_board.clerk
    )

    for action in theirs:
        entry = timeline.of_record(action)[-1]
        assert (entry.why, [each.sentence for each in entry.changes]) == (
            "They left.",
            ["owner: from “Sam Leaver” to “Jo Stayer”"],
        )
        assert action.history.latest().owner == staying


def test_scenario_20_imported_decision_keeps_both_dates(send_board):
    edition = draft(send_board)

    imported = historic.record_imported_decision(
        edition=edition,
        body=send_board.body,
        outcome=Outcome.APPROVED,
        decided_on=date(2019, 6, 3),
        source="https://example.org/ieListDocuments.aspx?CId=1&MId=2",
        by=BY,
    )

    assert (imported.basis, imported.decided_on) == (Basis.IMPORTED, date(2019, 6, 3))
    assert timezone.localdate(imported.recorded_at) == timezone.localdate()
    assert follow_up.days_late(imported) is None
