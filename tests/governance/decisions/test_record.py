"""Recording and confirming a decision at a meeting, including separation of duties."""

from datetime import date, time, timedelta

import pytest
from django.utils import timezone

from governance.bodies.actions import appointments, memberships
from governance.core.files import storage
from governance.core.ledger import chain
from governance.decisions.actions import confirm
from governance.decisions.actions import record as record_actions
from governance.decisions.admin.decision_forms import ItemForms
from governance.meetings.actions import agenda, attendance, status
from governance.models import (
    AgendaItem,
    Confirmation,
    Decision,
    LedgerEntry,
    LegalKind,
    Membership,
    PinnedFile,
    Post,
    Seat,
)
from governance.rules import attendance as attendance_rules
from governance.states import EditionState, Outcome, SubmissionState
from signpost.errors import error_codes
from tests.factories import governance as making
from tests.factories.governance import (
    BY,
    LONG_AGO,
    attend,
    board,
    clock,
    draft,
    member,
    pending_submission,
    record,
    record_decision,
    recording_errors,
    submit,
    write,
)
from tests.factories.governance import item as on_the_agenda
from tests.factories.governance import person as making_person
from tests.factories.governance import route as along
from tests.governance.support.rejections import assert_rejected

NOT_BINDING = "This is a partnership decision"


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def record_kwargs(send, item, **changed):
    defaults = {
        "agenda_item": item,
        "outcome": Outcome.APPROVED,
        "wording": "Resolved.",
        "decided_on": timezone.localdate(item.meeting.starts_at),
        "by": send.clerk,
    }
    return defaults | changed


def test_the_clerk_records_what_was_resolved(send_board, item, submission):
    decision = record_decision(**record_kwargs(send_board, item, reasons="It is good."))

    submission.refresh_from_db()
    assert submission.state == SubmissionState.DECIDED
    assert (decision.pin, decision.recorded_by, decision.title) == (submission.pin, send_board.clerk, item.title)
    assert decision.quorum["sentences"][-1] == "The terms of reference set no quorum."
    assert (
        LedgerEntry.objects.filter(subject=f"decision:{decision.pk}", actor=f"person:{send_board.clerk.pk}").count()
        == 1
    )


def test_an_item_without_an_edition_is_decided_too(send_board):
    agenda_item = on_the_agenda(send_board)

    decision = record(send_board, agenda_item, Outcome.ENDORSED)
    confirm.confirm_decision(decision=decision, by=send_board.chair)

    assert decision.pin is None


def test_recorded_at_is_current_time(send_board, item):
    before = timezone.now()

    assert before <= record(send_board, item).recorded_at <= timezone.now()


def test_nothing_is_recorded_before_the_meeting_was_held(send_board, submission):
    item = on_the_agenda(send_board, submission, held=False)

    assert_rejected("meeting_not_held", record_decision, **record_kwargs(send_board, item))

    status.hold_meeting(meeting=item.meeting, by=send_board.clerk)
    assert recording_errors(agenda_item=AgendaItem.objects.get(pk=item.pk), by=send_board.clerk) == []


def test_cancelled_meeting_cannot_have_decision(send_board, submission):
    item = on_the_agenda(send_board, submission, held=False)
    status.cancel_meeting(meeting=item.meeting, reason="Snow.", by=send_board.clerk)
    item = AgendaItem.objects.get(pk=item.pk)

    assert_rejected("meeting_called_off", record_decision, **record_kwargs(send_board, item))


@pytest.mark.parametrize("post", ["lead", "chair"])
def test_only_the_clerk_records(send_board, item, post):
    assert_rejected("not_clerk", record_decision, **record_kwargs(send_board, item, by=getattr(send_board, post)))


def test_the_clerk_of_another_board_does_not_record(send_board, wellbeing, item):
    assert_rejected("not_clerk", record_decision, **record_kwargs(send_board, item, by=wellbeing.clerk))


def test_a_clerk_whose_appointment_has_ended_does_not_record(send_board, item):
    yesterday = timezone.localdate() - timedelta(days=1)
    appointments.end(dated=send_board.clerk.appointments.get(), on=yesterday, by=BY)

    assert_rejected("not_clerk", record_decision, **record_kwargs(send_board, item))


def test_author_cannot_record(send_board, route):
    author = send_board.clerk
    edition = draft(send_board, slug="2030", author=author)
    item = on_the_agenda(send_board, submit(edition, route, send_board))

    assert_rejected("author_conflict", record_decision, **record_kwargs(send_board, item))

    deputy = board("Another board").clerk
    appointments.appoint(person=deputy, body=send_board.body, post=Post.CLERK, valid_from=LONG_AGO, by=BY)
    assert record(send_board, item, by=deputy).recorded_by == deputy


def test_clerk_with_interest_cannot_record(send_board, item):
    seat = memberships.seat_member(
        person=send_board.clerk, body=send_board.body, seat=Seat.COUNCIL_OFFICER, valid_from=LONG_AGO, by=BY
    )
    attendance.declare_interest(agenda_item=item, membership=seat, by=send_board.clerk)

    assert_rejected("interest_conflict", record_decision, **record_kwargs(send_board, item))


def test_second_recording_reports_existing_decision(send_board, item):
    with clock(timezone.localtime().replace(hour=14, minute=2)):
        record_decision(**record_kwargs(send_board, item))
        assert "2:02pm: approved" in assert_rejected(
            "already_recorded",
            record_decision,
            **record_kwargs(send_board, item, outcome=Outcome.REJECTED),
        )

    assert Decision.records.get().outcome == Outcome.APPROVED


@pytest.mark.parametrize("days", [-1, 1])
def test_decision_date_must_be_meeting_date(send_board, item, days):
    day = timezone.localdate(item.meeting.starts_at) + timedelta(days=days)

    assert_rejected("not_meeting_date", record_decision, **record_kwargs(send_board, item, decided_on=day))


def test_the_wording_is_needed(send_board, item):
    assert_rejected("wording_required", record_decision, **record_kwargs(send_board, item, wording=" "))


def test_a_submission_that_is_given_must_be_the_items(send_board, route, item):
    other = submit(draft(send_board, slug="other"), route, send_board)

    assert_rejected("edition_not_for_item", record_decision, **record_kwargs(send_board, item, submission=other))


def test_endorsing_body_cannot_approve(send_board):
    agenda_item = on_the_agenda(
        send_board, submit(draft(send_board, slug="2030"), along(send_board, accepts=[Outcome.ENDORSED]), send_board)
    )

    assert_rejected(
        "outcome_not_allowed", record_decision, **record_kwargs(send_board, agenda_item, outcome=Outcome.APPROVED)
    )

    assert record(send_board, agenda_item, Outcome.REFERRED_BACK).outcome == Outcome.REFERRED_BACK


@pytest.mark.parametrize("outcome", [Outcome.APPROVED, Outcome.REFERRED_BACK, Outcome.REJECTED])
def test_a_board_short_of_its_quorum_cannot_decide(send_board, outcome):
    short = board("Forum", rule={"at_least": 2}, seats=[Seat.NHS, Seat.SCHOOL])
    item = on_the_agenda(short, submit(draft(send_board, slug="2030"), along(short), send_board))
    attend(item, short.clerk, short.members[0])

    assert_rejected("inquorate", record_decision, **record_kwargs(short, item, outcome=outcome))
    item.submission.refresh_from_db()
    assert item.submission.state == SubmissionState.SCHEDULED

    attend(item, short.clerk, short.members[1])
    assert record(short, item, outcome).quorum["met"] is True


@pytest.mark.parametrize("outcome", [Outcome.NOTED, Outcome.DEFERRED])
def test_a_board_short_of_its_quorum_may_note_and_defer_and_nothing_follows(send_board, outcome):
    short = board("Forum", rule={"at_least": 2}, seats=[Seat.NHS])
    edition = draft(send_board, slug="2030")
    item = on_the_agenda(short, submit(edition, along(short, accepts=[Outcome.NOTED, Outcome.APPROVED]), send_board))

    decision = record(short, item, outcome)
    confirm.confirm_decision(decision=decision, by=short.chair)

    edition.refresh_from_db()
    assert edition.state == EditionState.IN_GOVERNANCE
    assert pending_submission(edition).pk == item.submission_id


def test_inquorate_meeting_cannot_agree_recommendation(client, db):
    short = board("Forum", rule={"at_least": 2}, seats=(Seat.NHS, Seat.SCHOOL))
    meeting = on_the_agenda(short, held=False).meeting
    listed = agenda.list_item(meeting=meeting, title="A grant", recommendation="That it be granted.", by=short.clerk)
    status.hold_meeting(meeting=meeting, by=short.clerk)
    listed.refresh_from_db()
    attend(listed, short.clerk, short.members[0])
    possible = [Outcome.NOTED, Outcome.DEFERRED]
    form = ItemForms(listed, outcomes=possible, members=Membership.objects.none()).decision

    assert form["wording"].value() == ""
    assert_rejected(
        "inquorate_recommendation",
        record_decision,
        **record_kwargs(short, listed, outcome=Outcome.NOTED, wording="That it be granted. "),
    )
    decision = record(short, listed, Outcome.NOTED, wording="The report was noted.")
    page = client.get(decision.get_absolute_url()).content.decode()
    assert "Noted for information. No decision was taken." in page
    assert "What was noted" in page
    assert NOT_BINDING not in page


@pytest.mark.everyday
def test_rejected_motion_is_headed_as_proposal(client, send_board):
    decision = record(send_board, on_the_agenda(send_board), Outcome.REJECTED, wording="That it be granted.")

    page = client.get(decision.get_absolute_url()).content.decode()
    assert "What was proposed" in page
    assert "What was decided" not in page
    assert NOT_BINDING not in page
    meeting = decision.agenda_item.meeting
    assert "REJECTED: That it be granted." in making.read_minutes(meeting)
    assert "(rejected). What was proposed" in making.plain_draft_minutes(send_board, meeting).text


def test_approved_motion_is_headed_as_a_decision_that_binds_nobody(client, send_board):
    decision = record(send_board, on_the_agenda(send_board), Outcome.APPROVED, wording="That it be granted.")

    page = client.get(decision.get_absolute_url()).text
    assert "What was decided" in page
    assert NOT_BINDING in page


def test_altered_attachment_blocks_recording(send_board, item, submission):
    sha256 = storage.store(b"the plan")
    chain.save_with_entry(
        PinnedFile(pin=submission.pin, name="plan.txt", media_type="text/plain", size=8, sha256=sha256),
        action="pin.file",
        by=BY,
    )
    storage.path(sha256).chmod(0o644)
    storage.path(sha256).write_bytes(b"another plan")

    assert_rejected("snapshot_file_changed", record_decision, **record_kwargs(send_board, item))

    storage.store(b"the plan")
    assert record(send_board, item).pin == submission.pin


def test_rerecording_keeps_both_records(send_board, item):
    first = record(send_board, item, Outcome.REJECTED)

    second = record(send_board, item, Outcome.APPROVED, replaces=first)

    assert list(Decision.records.exclude_replaced()) == [second]
    assert Decision.records.count() == 2
    assert_rejected("decision_re_recorded", confirm.confirm_decision, decision=first, by=send_board.chair)
    confirm.confirm_decision(decision=second, by=send_board.chair)


def test_when_its_recorder_has_left_another_clerk_replaces_an_entry(send_board, item):
    first = record(send_board, item, Outcome.REJECTED)
    successor = making_person("The next clerk")
    appointments.appoint(person=successor, body=send_board.body, post=Post.CLERK, valid_from=LONG_AGO, by=BY)
    left_on = timezone.localdate() - timedelta(days=1)
    appointments.end(dated=send_board.clerk.appointments.get(), on=left_on, by=BY)

    second = record(send_board, item, Outcome.APPROVED, replaces=first, by=successor)

    assert confirm.confirm_decision(decision=second, by=send_board.chair)


def test_only_its_recorder_replaces_an_entry_and_only_the_last(send_board, item):
    first = record(send_board, item, Outcome.REJECTED)
    deputy = board("Another board").clerk
    appointments.appoint(person=deputy, body=send_board.body, post=Post.CLERK, valid_from=LONG_AGO, by=BY)

    assert_rejected("not_the_recorder", record_decision, **record_kwargs(send_board, item, by=deputy, replaces=first))

    record(send_board, item, Outcome.DEFERRED, replaces=first)
    assert_rejected("decision_re_recorded", record_decision, **record_kwargs(send_board, item, replaces=first))


def test_confirmed_decision_cannot_be_rerecorded(send_board, item):
    decision = record(send_board, item)
    confirm.confirm_decision(decision=decision, by=send_board.chair)

    assert_rejected(
        "decision_confirmed",
        record_decision,
        **record_kwargs(send_board, item, replaces=decision, outcome=Outcome.REJECTED),
    )


def test_the_chair_confirms(send_board, item):
    decision = record(send_board, item)

    confirmation = confirm.confirm_decision(decision=decision, by=send_board.chair)

    assert confirmation.confirmed_by == send_board.chair
    assert Decision.records.get().is_settled


def test_the_vice_chair_confirms_in_the_chairs_place(send_board, item, wellbeing):
    appointments.appoint(person=wellbeing.chair, body=send_board.body, post=Post.VICE_CHAIR, valid_from=LONG_AGO, by=BY)

    confirm.confirm_decision(decision=record(send_board, item), by=wellbeing.chair)

    assert Decision.records.get().confirmation.confirmed_by == wellbeing.chair


@pytest.mark.parametrize("post", ["lead", "clerk"])
def test_nobody_else_confirms(send_board, item, post):
    assert_rejected(
        "not_chair",
        confirm.confirm_decision,
        decision=record(send_board, item),
        by=getattr(send_board, post),
    )
    assert not Confirmation.objects.exists()


def test_the_chair_of_another_board_does_not_confirm(send_board, wellbeing, item):
    assert_rejected("not_chair", confirm.confirm_decision, decision=record(send_board, item), by=wellbeing.chair)


def test_the_recorder_does_not_confirm_even_as_chair(send_board, item):
    appointments.appoint(person=send_board.clerk, body=send_board.body, post=Post.CHAIR, valid_from=LONG_AGO, by=BY)

    assert_rejected(
        "confirmer_is_recorder", confirm.confirm_decision, decision=record(send_board, item), by=send_board.clerk
    )


def test_an_author_does_not_confirm_even_as_chair(send_board, route):
    edition = draft(send_board, slug="2030", author=send_board.chair)
    decision = record(send_board, on_the_agenda(send_board, submit(edition, route, send_board)))

    assert_rejected("author_conflict", confirm.confirm_decision, decision=decision, by=send_board.chair)


def test_a_chair_with_an_interest_does_not_confirm(send_board, item):
    seat = memberships.seat_member(
        person=send_board.chair, body=send_board.body, seat=Seat.COUNCILLOR, valid_from=LONG_AGO, by=BY
    )
    attendance.declare_interest(agenda_item=item, membership=seat, by=send_board.clerk)

    assert_rejected(
        "interest_conflict", confirm.confirm_decision, decision=record(send_board, item), by=send_board.chair
    )


def test_it_is_confirmed_once(send_board, item):
    decision = record(send_board, item)
    confirm.confirm_decision(decision=decision, by=send_board.chair)

    assert_rejected("already_confirmed", confirm.confirm_decision, decision=decision, by=send_board.chair)


def test_attendance_is_locked_after_confirmation(send_board, item):
    seat = member(send_board.body, Seat.NHS, "A late entry")
    attend(item, send_board.clerk, seat)
    confirm.confirm_decision(decision=record(send_board, item), by=send_board.chair)

    assert_rejected(
        "attendance_affects_confirmed_decision",
        attendance.record_attendance,
        meeting=item.meeting,
        membership=seat,
        state="absent",
        by=send_board.clerk,
    )


def test_attendance_change_blocks_confirmation(send_board, item):
    seat = member(send_board.body, Seat.NHS, "A member")
    attend(item, send_board.clerk, seat)
    decision = record(send_board, item)
    attendance.record_attendance(meeting=item.meeting, membership=seat, state="absent", by=send_board.clerk)

    message = assert_rejected("attendance_changed", confirm.confirm_decision, decision=decision, by=send_board.chair)
    assert "A member" in message

    again = record(send_board, item, replaces=decision)
    assert confirm.confirm_decision(decision=again, by=send_board.chair).decision.quorum["present"] == 0


def test_missing_attachment_blocks_confirmation(send_board, item, submission):
    sha256 = storage.store(b"the plan of the day")
    chain.save_with_entry(
        PinnedFile(pin=submission.pin, name="plan.txt", media_type="text/plain", size=8, sha256=sha256),
        action="pin.file",
        by=BY,
    )
    decision = record(send_board, item)
    storage.path(sha256).unlink()

    assert_rejected("snapshot_file_changed", confirm.confirm_decision, decision=decision, by=send_board.chair)

    storage.store(b"the plan of the day")
    assert confirm.confirm_decision(decision=decision, by=send_board.chair)


def test_warns_if_snapshot_is_later_than_item(send_board, edition, submission):
    late = on_the_agenda(send_board, submission, days_ago=3)
    other = on_the_agenda(send_board)

    (sentence,) = record_actions.find_warnings(agenda_item=late)
    assert sentence.code == "snapshot_after_item"
    assert record_actions.find_warnings(agenda_item=other) == []


def test_workshop_meeting_does_not_advance_draft(send_board):
    edition = draft(send_board, slug="2030")
    workshop = board("Workshop", kind=LegalKind.WORKSHOP)

    record(workshop, on_the_agenda(workshop), Outcome.NOTED)

    edition.refresh_from_db()
    assert edition.state == EditionState.DRAFTING
    assert not edition.passages.exists()


def test_submission_is_a_snapshot_of_the_draft(send_board):
    edition = draft(send_board, slug="2030")
    write(edition, "What families said is in it.", author=send_board.lead)

    submission = submit(edition, along(send_board), send_board)
    write(edition, "Written afterwards.", author=send_board.lead)

    assert "What families said is in it." in submission.pin.html
    assert "Written afterwards." not in submission.pin.html


def test_departure_after_confirmed_item_can_be_recorded(send_board, submission):
    """The chair confirms the first item during the meeting, and a member leaves before the next."""
    item = on_the_agenda(send_board, submission, days_ago=1)
    nurse, head = member(send_board.body, Seat.NHS, "A nurse"), member(send_board.body, Seat.SCHOOL, "A head")
    attend(item, send_board.clerk, nurse, head)
    after = agenda.list_item(meeting=item.meeting, title="Next", urgent_reason="It came up.", by=send_board.clerk)
    confirm.confirm_decision(decision=record(send_board, item), by=send_board.chair)

    attendance.record_attendance(
        meeting=item.meeting, membership=nurse, state="present", left_at=time(23, 50), by=send_board.clerk
    )
    attendance.record_item_time(agenda_item=after, taken_at=time(23, 55), by=send_board.clerk)

    assert [each.pk for each in attendance_rules.entitled_members(after)] == [head.pk]


def test_attendee_cannot_be_added_to_confirmed_item(send_board, item):
    nurse, head = member(send_board.body, Seat.NHS, "A nurse"), member(send_board.body, Seat.SCHOOL, "A head")
    attend(item, send_board.clerk, nurse)
    confirm.confirm_decision(decision=record(send_board, item), by=send_board.chair)

    assert_rejected(
        "attendance_affects_confirmed_decision",
        attendance.record_attendance,
        meeting=item.meeting,
        membership=head,
        state="present",
        by=send_board.clerk,
    )


@pytest.mark.parametrize("days", [366 * 11, 366 * 8000])
def test_implausible_effective_year_is_rejected(send_board, item, days):
    day = min(date(9999, 12, 31), timezone.localdate() + timedelta(days=min(days, 2_900_000)))

    assert "effective_date_too_far" in error_codes(
        recording_errors(agenda_item=item, by=send_board.clerk, effective_on=day)
    )
