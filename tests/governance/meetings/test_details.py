"""Every field in `meeting_fields.FIELDS` reaches each place that sets, copies, shows or hides a meeting's details."""

from datetime import timedelta

import pytest
from django.db.models import URLField
from django.urls import reverse
from django.utils import timezone
from icalendar import Calendar

from governance.audit import integrity
from governance.bodies.actions import registers
from governance.core.ledger.corrections import get_corrected_on
from governance.decisions.actions.meeting_dates import correct_meeting
from governance.exceptions import ActionError
from governance.meetings.actions import agenda, papers, private_session, schedule, status
from governance.meetings.exports.registry import KINDS as PAPERS
from governance.models import Access, LedgerPayload, LegalKind, Meeting, Post, Seat
from governance.models.meeting_fields import DETAIL_FIELDS, ENTRY_FIELDS, MINUTED_FIELDS
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.privacy.support import erase_row, withhold
from tests.governance.support import officers

pytestmark = pytest.mark.django_db

WEEK = timedelta(days=7)
ALL = set(DETAIL_FIELDS)


def make_details(word):
    details = {}
    for name in DETAIL_FIELDS:
        details[name] = f"The {word} {name}"
        if isinstance(Meeting._meta.get_field(name), URLField):
            details[name] = f"https://example.org/{word}/{name}"
    return details


FIRST = make_details("first")
SECOND = make_details("second")


def find_in(text, details=FIRST):
    return {name for name, value in details.items() if value in text}


def get_stored(meeting):
    return Meeting.objects.values(*DETAIL_FIELDS).get(pk=meeting.pk)


def read_page(client, meeting):
    response = client.get(reverse("governance:meeting", args=[meeting.pk]))
    assert response.status_code == 200
    return response.text


def read_agenda(client, meeting):
    response = client.get(reverse("governance:printed", args=[meeting.pk, "agenda"]))
    assert response.status_code == 200
    return response.text


def schedule_with_item(board):
    starts_at = timezone.localtime().replace(hour=10, minute=0, second=0, microsecond=0) + 3 * WEEK
    meeting = schedule.schedule_meeting(body=board.body, starts_at=starts_at, by=board.clerk, **FIRST)
    agenda.list_item(meeting=meeting, title="Transport", by=board.clerk)
    return meeting


@pytest.fixture(scope="module")
def module_data(module_db):
    committee = making.board("Health Board", kind=LegalKind.COUNCIL_COMMITTEE, seats=[Seat.COUNCILLOR])
    member = committee.members[0].person
    member.email = "member@example.org"
    registers.save_record(row=member, by=making.BY)
    return {"committee": committee}


@pytest.fixture
def by(committee):
    return committee.clerk


@pytest.fixture
def clerk(by):
    return officers.signed_in(by, role="Governance officer")


@pytest.fixture
def meeting(committee, by):
    meeting = schedule_with_item(committee)
    papers.publish_papers(meeting=meeting, by=by)
    return meeting


@pytest.mark.everyday
def test_the_clerk_schedules_corrects_and_postpones(committee, clerk):
    when = {"day": timezone.localdate() + WEEK, "begins": "10:00"}
    page = clerk.post(reverse("governance_admin:meeting-new"), {"body": committee.body.pk} | when | FIRST, follow=True)
    meeting = Meeting.objects.get()
    assert find_in(page.text) == ALL

    correct = reverse("governance_admin:act", args=["meeting", meeting.pk, "edit"])
    assert find_in(clerk.get(correct).text) == ALL
    clerk.post(correct, when | SECOND | {"reason": "A slip."})
    assert get_stored(meeting) == SECOND

    postpone = reverse("governance_admin:act", args=["meeting", meeting.pk, "postpone"])
    assert find_in(clerk.get(postpone).text, SECOND) == ALL
    entered = FIRST | {"join_url": ""}
    clerk.post(postpone, when | entered | {"day": when["day"] + WEEK, "reason": "Snow."})
    assert get_stored(Meeting.objects.get(continues=meeting)) == entered


@pytest.mark.parametrize("name", DETAIL_FIELDS)
def test_one_detail_can_be_corrected_alone(meeting, by, name):
    change = {name: SECOND[name]}

    correct_meeting(meeting=meeting, starts_at=meeting.starts_at, reason="A slip.", by=by, **change)

    assert get_stored(meeting) == FIRST | change
    assert bool(get_corrected_on(meeting)) == (name in MINUTED_FIELDS)


@pytest.mark.everyday
@pytest.mark.parametrize("delay", [timedelta(hours=1), WEEK])
def test_postponing_keeps_them(meeting, by, delay):
    later = status.postpone_meeting(meeting=meeting, starts_at=meeting.starts_at + delay, reason="Snow.", by=by)

    assert get_stored(later) == FIRST


def test_members_get_them_by_email_and_in_the_calendar(committee, by, mailoutbox, django_capture_on_commit_callbacks):
    meeting = schedule_with_item(committee)

    with django_capture_on_commit_callbacks(execute=True):
        papers.publish_papers(meeting=meeting, by=by)
        correct_meeting(meeting=meeting, starts_at=meeting.starts_at, reason="A slip.", by=by, **SECOND)

    for mail, details in zip(mailoutbox, [FIRST, SECOND], strict=True):
        event = Calendar.from_ical(mail.attachments[0].content).events[0]
        assert find_in(mail.body, details) == ALL
        assert find_in(event["description"], details) == ALL


def test_the_public_reads_them_until_the_meeting_is_over(client, meeting):
    with making.clock(meeting.starts_at + timedelta(minutes=30)):
        assert find_in(read_page(client, meeting)) == ALL
        assert f'href="{meeting.join_url}"' in read_page(client, meeting)
    with making.clock(meeting.starts_at + WEEK):
        assert find_in(read_page(client, meeting)) == set(MINUTED_FIELDS)


def test_the_agenda_has_them_all_and_the_minutes_only_their_own(client, meeting):
    assert find_in(read_agenda(client, meeting)) == ALL
    assert find_in(repr(PAPERS["minutes"].outline(meeting))) == set(MINUTED_FIELDS)


def test_the_link_is_not_published_unless_the_meeting_is_open(client, committee, by, send_board):
    without_link = ALL - set(ENTRY_FIELDS)
    exempt = schedule_with_item(committee)
    assert find_in(read_page(client, exempt)) == without_link

    item = exempt.agenda.get()
    private_session.make_item_private(agenda_item=item, access=Access.CONFIDENTIAL, public_title="A grant", by=by)
    papers.publish_papers(meeting=exempt, by=by)
    partnership = schedule_with_item(send_board)
    papers.publish_papers(meeting=partnership, by=send_board.clerk)

    for meeting in (exempt, partnership):
        assert find_in(read_page(client, meeting) + read_agenda(client, meeting)) == without_link
    assert not LedgerPayload.objects.filter(canonical__contains=FIRST["join_url"]).exists()


def test_redaction_and_erasure_remove_them_even_after_postponing(client, meeting, by, monitoring):
    withhold(meeting, monitoring)
    assert not find_in(read_page(client, meeting) + read_agenda(client, meeting))

    later = status.postpone_meeting(meeting=meeting, starts_at=meeting.starts_at + WEEK, reason="Snow.", by=by)
    papers.publish_papers(meeting=later, by=by)
    assert not find_in(read_page(client, later) + read_agenda(client, later))

    meeting.refresh_from_db()
    erase_row(meeting, monitoring, making.council_officer(Post.DATA_PROTECTION_OFFICER))
    assert not find_in(str(list(Meeting.history.values())))
    assert integrity.verify().is_whole


def test_a_bad_link_or_an_undeclared_field_is_rejected(meeting, by):
    with raises_code(ActionError, "invalid_detail"):
        correct_meeting(meeting=meeting, reason="A slip.", starts_at=meeting.starts_at, join_url="Ask the clerk", by=by)
    with pytest.raises(TypeError):
        correct_meeting(meeting=meeting, reason="A slip.", starts_at=meeting.starts_at, state="held", by=by)
