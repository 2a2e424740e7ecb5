"""Bring the governance staff up to date, and give each a few invented tasks for this week."""

from datetime import date, timedelta

from django.utils.text import slugify

from cms.launch.demo.dates import as_of
from cms.launch.demo.governance import executive
from cms.launch.demo.governance.boards import COUNCIL, SINCE
from cms.launch.demo.governance.steps import (
    BOARD,
    COMMAND,
    INVENTED,
    SCRUTINY,
    get_body,
    get_person,
    hold_scrutiny_meeting,
    moment,
    schedule_meeting,
)
from governance.bodies.actions import memberships, registers
from governance.decisions.actions import correct, record
from governance.documents.actions import reviews
from governance.meetings.actions import agenda, attendance, papers, status
from governance.meetings.minutes import minutes_text
from governance.meetings.minutes.actions import minutes
from governance.meetings.minutes.actions.notes import write_notes
from governance.models import Attendance, Body, Edition, Meeting, Person, Seat
from governance.rules.dates import ENGLAND
from governance.rules.types import Formalities, Resolution
from governance.scrutiny.actions import questions
from governance.states import MeetingState, Outcome

# Each item's title, resolution and reasons.
BOARD_DECISIONS = (
    (
        "Expenses for parent representatives",
        "That parent representatives be repaid their fares for attending the Board.",
        "Two representatives have missed meetings because of the cost.",
    ),
    (
        "Annual partnership survey",
        "That the survey run for six weeks next term, online and on paper.",
        "Last year’s survey was open for three weeks, and only online.",
    ),
    (
        "Data sharing working group",
        "That a working group draft a data sharing agreement and report back in three months.",
        "The council and the NHS cannot yet compare their figures.",
    ),
)
SCRUTINY_MEMBERS = ("Councillor Alison Thorne", "Councillor Dev Marwick", "Councillor Elaine Osgood")
NOTE = "<p>The Board considered a report of the Head of SEND, who answered members’ questions.</p>"


def load(today: date) -> None:
    """Run after the other meetings have been loaded."""
    clerk = get_person("clerk")
    last_working_day = ENGLAND.before(today, 1)
    _add_scrutiny_members(get_body(SCRUTINY), clerk)
    _write_earlier_minutes(clerk, today)
    _set_review_dates(get_person("lead"), today)
    _hold_board_meeting(get_body(BOARD), last_working_day, clerk)
    _record_cabinet_decision(last_working_day)
    _add_scrutiny_business(get_body(SCRUTINY), today, clerk)


def _add_scrutiny_members(board: Body, clerk: Person) -> None:
    """Appoint invented members, who attended the invented meetings."""
    for name in SCRUTINY_MEMBERS:
        person = Person(name=name, organisation=COUNCIL, email=f"{slugify(name)}@example.org")
        person = registers.save_record(row=person, by=COMMAND)
        memberships.seat_member(person=person, body=board, seat=Seat.COUNCILLOR, valid_from=SINCE, by=COMMAND)
    for meeting in board.meetings.filter(state=MeetingState.HELD, source=INVENTED):
        _mark_all_present(meeting, clerk)


def _mark_all_present(meeting: Meeting, clerk: Person) -> None:
    present = [{"membership": member, "state": Attendance.State.PRESENT} for member in meeting.body.memberships.all()]
    attendance.record_all(meeting=meeting, said=lambda: present, by=clerk)


def _write_earlier_minutes(clerk: Person, today: date) -> None:
    """Publish the past year's minutes, except the last month's, and have the next meeting approve each set."""
    held = Meeting.objects.filter(state=MeetingState.HELD).order_by("starts_at")
    period = (today - timedelta(days=366), today - timedelta(weeks=4))
    for meeting in held.filter(minutes=None, starts_at__date__range=period):
        notes = {minutes_text.get_note_name(meeting.agenda.latest("number")): NOTE}
        draft = write_notes(meeting=meeting, notes=notes, by=clerk)
        if next_meeting := held.filter(body=meeting.body_id, starts_at__gt=meeting.starts_at).first():
            minutes.confirm_minutes(minutes=draft, at_meeting=next_meeting, by=clerk)
        else:
            minutes.publish_minutes(minutes=draft, by=clerk)


def _set_review_dates(lead: Person, today: date) -> None:
    """The imported editions would otherwise fall further overdue each year. The JSNA's review has just become late."""
    sef = Edition.objects.get(document__slug="sef")
    reviews.set_review(edition=sef, review_by=today + timedelta(weeks=12), by=lead)

    jsna = Edition.objects.get(document__slug="jsna")
    missed = today - timedelta(days=12)
    with as_of(moment(missed)):  # A review date cannot be set in the past.
        reviews.set_review(edition=jsna, review_by=missed, by=lead)


def _hold_board_meeting(board: Body, day: date, clerk: Person) -> None:
    """Record a meeting's decisions and fix a slip in the last. They stay private until the chair confirms them."""
    with as_of(moment(day - timedelta(days=16))):
        meeting = schedule_meeting(board, moment(day))
        for title, wording, _ in BOARD_DECISIONS:
            agenda.list_item(meeting=meeting, title=title, recommendation=wording, by=clerk)
        papers.publish_papers(meeting=meeting, by=clerk)
    with as_of(moment(day, hour=17)):
        meeting = status.hold_meeting(meeting=meeting, by=clerk)
        _mark_all_present(meeting, clerk)
        for item, (_, wording, reasons) in zip(meeting.agenda.order_by("number"), BOARD_DECISIONS, strict=True):
            resolution = Resolution(outcome=Outcome.APPROVED, wording=wording, reasons=reasons, decided_on=day)
            decision = record.record_decision(agenda_item=item, resolution=resolution, by=clerk)
        agreed = decision.wording.replace("three months", "six months")
        correct.correct_decision(decision=decision, wording=agreed, reason="The Board allowed longer.", by=clerk)


def _record_cabinet_decision(day: date) -> None:
    """Publish a decision as a draft, for the Cabinet Member to confirm."""
    resolution = Resolution(
        outcome=Outcome.APPROVED,
        wording="That the forum’s grant be renewed for one year.",
        decided_on=day,
        reasons="The grant pays for the forum’s co-ordinator.",
        alternatives="To renew it for three years. Not chosen, since later budgets have not been set.",
        formalities=Formalities(conflicts="None.", dispensations="None."),
    )
    with as_of(moment(day, hour=11)):
        executive.publish_decision("Grant to the parent carer forum", resolution, is_confirmed=False)


def _add_scrutiny_business(board: Body, today: date, clerk: Person) -> None:
    """Leave one question whose response has just become late, and a meeting whose questions are not yet recorded."""
    hearing = board.meetings.latest("starts_at")
    with as_of(hearing.starts_at + timedelta(hours=3)):
        questions.record_question(
            agenda_item=hearing.agenda.get(),
            text="When will the two new places open?",
            put_to="Joint Commissioning Manager",
            due_on=ENGLAND.before(today, 1),
            by=clerk,
        )
    meeting = hold_scrutiny_meeting(moment(ENGLAND.before(today, 2)), "School attendance of children with SEND")
    _mark_all_present(meeting, clerk)
