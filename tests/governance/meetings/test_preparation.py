"""Before a meeting: members' emails and home page, apologies, standing items and opening papers."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult
from icalendar import Calendar

from governance.bodies.actions.memberships import seat_member
from governance.decisions.actions.meeting_dates import correct_meeting
from governance.exceptions import ActionError
from governance.meetings.actions import agenda, attendance, papers, schedule, status, work_programme
from governance.meetings.papers import notice
from governance.models import AgendaItem, LedgerPayload, LegalKind, Seat
from governance.overview.next_steps.meetings import list_steps
from governance.rules.agenda import is_standing_title
from governance.rules.attendance import members_with_apologies
from signpost.background.mail import send_email
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.meetings.support import attach_appendix
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(upcoming_meeting_data):
    return upcoming_meeting_data


@pytest.fixture
def meeting(initial_data):
    return initial_data["meeting"]


@pytest.fixture
def email_from(cast, meeting, mailoutbox, django_capture_on_commit_callbacks):
    """Run an action on the meeting and return the one email that it sends to members."""

    def run(action, **arguments):
        mailoutbox.clear()
        with django_capture_on_commit_callbacks(execute=True):
            action(meeting=meeting, by=cast.clerk, **arguments)
        (mail,) = (each for each in mailoutbox if each.to != [cast.lead.user.email])
        return mail

    return run


def read_event(mail, method):
    (part,) = (part for part in mail.message().walk() if part.get_content_type() == "text/calendar")
    calendar = Calendar.from_ical(part.get_payload(decode=True))
    assert part.get_param("method") == calendar["method"] == method
    return calendar.events[0]


def test_member_without_account_gets_pack_link_and_calendar_entry(meeting, email_from):
    mail = email_from(papers.publish_papers)

    event = read_event(mail, "REQUEST")
    assert mail.to == ["asha@example.org"]
    assert f"/meetings/{meeting.pk}/pack.pdf" in mail.body
    assert (event.start, event["location"]) == (meeting.starts_at, "Café; Room 1")
    assert not LedgerPayload.objects.filter(canonical__contains="asha@").exists()


def test_calendar_entry_follows_venue_change_and_postponement(meeting, email_from):
    later = meeting.starts_at + timedelta(days=7)

    first = read_event(email_from(papers.publish_papers), "REQUEST")
    moved = read_event(
        email_from(correct_meeting, reason="Room clash.", starts_at=meeting.starts_at, place="Library"), "REQUEST"
    )
    mail = email_from(status.postpone_meeting, starts_at=later, reason="Snow.")

    postponed = read_event(mail, "CANCEL")
    assert first["uid"] == moved["uid"] == postponed["uid"]
    assert first["sequence"] < moved["sequence"] < postponed["sequence"]
    assert (moved["location"], postponed["status"]) == ("Library", "CANCELLED")
    assert f"{timezone.localdate(later).day} {timezone.localdate(later):%B %Y}" in mail.body


@pytest.mark.parametrize("action", [correct_meeting, status.postpone_meeting])
def test_later_start_updates_the_same_meeting_and_calendar_entry(cast, meeting, email_from, action):
    ten = timezone.localtime(meeting.starts_at).replace(hour=10, minute=0)
    correct_meeting(meeting=meeting, reason="Room clash.", starts_at=ten, place="", by=cast.clerk)
    first = read_event(email_from(papers.publish_papers), "REQUEST")

    mail = email_from(action, starts_at=ten.replace(minute=30), place="Library", reason="Room clash.")

    moved = read_event(mail, "REQUEST")
    assert (moved["uid"], moved.start, moved["location"]) == (first["uid"], ten.replace(minute=30), "Library")
    assert moved["sequence"] > first["sequence"]
    assert cast.board.meetings.get().state == "published"


def test_invitation_survives_the_mail_queue(cast, meeting, queued, mailoutbox, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        papers.publish_papers(meeting=meeting, by=cast.clerk)
    assert not mailoutbox

    for task in DBTaskResult.objects.filter(task_path=send_email.module_path):
        send_email.call(**task.args_kwargs["kwargs"])

    (delivered,) = (each for each in mailoutbox if each.to == ["asha@example.org"])
    body, file = delivered.message().get_payload()
    event = read_event(delivered, "REQUEST")
    assert body.get_content_type() == "multipart/alternative"
    assert (event["attendee"], event["organizer"][:7]) == ("mailto:asha@example.org", "mailto:")
    assert "Café" in file.get_payload(decode=True).decode()


def test_no_invitation_for_a_past_meeting(cast, meeting, mailoutbox, django_capture_on_commit_callbacks):
    papers.publish_papers(meeting=meeting, by=cast.clerk)

    with making.clock(meeting.starts_at + timedelta(days=1)), django_capture_on_commit_callbacks(execute=True):
        correct_meeting(meeting=meeting, starts_at=meeting.starts_at, place="Library", reason="Moved.", by=cast.clerk)

    assert not mailoutbox


def test_late_paper_is_emailed_without_another_invitation(cast, meeting, email_from):
    papers.publish_papers(meeting=meeting, by=cast.clerk)
    attach_appendix(meeting, cast.clerk)

    mail = email_from(papers.publish_papers)

    assert mail.subject.startswith("Supplementary papers")
    assert f"/meetings/{meeting.pk}/supplement-1.pdf" in mail.body
    assert mail.attachments == []


def test_a_published_supplement_is_offered_wherever_the_pack_is(cast, meeting, client):
    papers.publish_papers(meeting=meeting, by=cast.clerk)
    attach_appendix(meeting, cast.clerk)
    seat_member(person=cast.chair, body=meeting.body, seat=Seat.COUNCILLOR, valid_from=making.LONG_AGO, by=making.BY)
    chair = officers.signed_in(cast.chair)
    member = officers.signed_in(cast.chair, role="Board member")

    def find_offers():
        pages = [
            client.get(f"/meetings/{meeting.pk}/"),
            client.get(f"/meetings/{meeting.pk}/pack/"),
            chair.get("/admin/"),
            chair.get(reverse("governance_admin:meeting", args=[meeting.pk])),
            member.get(reverse("governance_admin:own-papers")),
        ]
        return [f'"/meetings/{meeting.pk}/supplement-1.pdf"' in page.text for page in pages]

    assert not any(find_offers())
    papers.publish_papers(meeting=meeting, by=cast.clerk)
    assert find_offers() == [True] * 5


def test_a_supplement_is_due_by_the_notice_deadline(cast, meeting):
    deadline = notice(meeting).due_on
    papers.publish_papers(meeting=meeting, by=cast.clerk)
    attach_appendix(meeting, cast.clerk)
    step = list_steps(meeting)[0]
    assert (step.due_on, step.detail) == (deadline, "")

    with making.clock(meeting.starts_at - timedelta(days=1)):
        step = list_steps(meeting)[0]
        assert "was due" in step.status
        assert "a reason for late publication is required" in step.detail


def test_apologies_lapse_when_the_day_changes(cast, meeting, members):
    attendance.record_apologies(meeting=meeting, members=members, by=cast.clerk)

    correct_meeting(
        meeting=meeting, reason="Room clash.", starts_at=meeting.starts_at + timedelta(days=2), place="", by=cast.clerk
    )

    assert not members_with_apologies(meeting)


def test_apologies_need_the_clerk_a_member_and_an_upcoming_meeting(cast, meeting, members):
    assert attendance.validate_apologies(meeting=meeting, by=cast.lead)
    with raises_code(ActionError, "not_a_member_on_date"):
        attendance.record_apologies(
            meeting=meeting, members=[making.member(cast.wellbeing, Seat.NHS, "Dee")], by=cast.clerk
        )
    with making.clock(meeting.starts_at + timedelta(minutes=1)), raises_code(ActionError, "meeting_not_upcoming"):
        attendance.record_apologies(meeting=meeting, members=members, by=cast.clerk)


def test_a_report_to_scrutiny_is_for_discussion_by_default():
    scrutiny = making.board("Scrutiny", kind=LegalKind.SCRUTINY)

    assert making.item(scrutiny, held=False).purpose == AgendaItem.Purpose.DISCUSS


def test_recurring_apologies_once_marked_for_decision_become_standing(cast, meeting):
    earlier = schedule.schedule_meeting(body=cast.board, starts_at=meeting.starts_at - timedelta(days=7), by=cast.clerk)
    old = agenda.list_item(meeting=earlier, title="Apologies", purpose=AgendaItem.Purpose.DECIDE, by=cast.clerk)

    (item,) = work_programme.copy_items(meeting=meeting, agenda_items=[old], by=cast.clerk)

    assert (item.number, item.purpose) == (1, AgendaItem.Purpose.STANDING)


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("Welcome, introductions and apologies", True),
        ("Declarations of Interest", True),
        ("Minutes of the meeting held on 3 May", True),
        ("Minutes and action log", True),
        ("Welcome and transition policy", False),
        ("Welcome pack for families", False),
        ("Minutes of the Youth Forum", False),
    ],
)
def test_standing_titles(title, expected):
    assert is_standing_title(title) is expected
