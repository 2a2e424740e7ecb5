"""The screens that clerks and members use before a meeting."""

from datetime import timedelta

import pytest
from django.urls import reverse

from governance.bodies.actions import registers
from governance.meetings.actions import agenda, papers, schedule, status
from governance.models import AgendaItem
from tests import accounts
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


def list_titles(meeting):
    return dict(meeting.agenda.values_list("number", "title"))


def test_clerk_is_told_who_cannot_be_emailed(clerk, meeting, settings):
    url = reverse("governance_admin:act", args=["meeting", meeting.pk, "publish"])

    assert "no email address: Bola Head, Cal Parent." in officers.words(clerk.get(url))
    assert "no email address: Bola Head ; Cal Parent ." in officers.words(clerk.post(url, follow=True))
    settings.CAN_SEND_EMAIL = False
    assert "Email is not set up" in officers.words(clerk.get(reverse("governance_admin:meeting", args=[meeting.pk])))


def test_home_page_shows_members_next_meeting_and_published_pack(cast, meeting, members, lead):
    person = members[1].person
    person.user = officers.account("bola")
    client = officers.signed_in(registers.save_record(row=person, by=making.BY), role="Board member")
    schedule.schedule_meeting(body=cast.board, starts_at=meeting.starts_at + timedelta(days=30), by=cast.clerk)

    before = officers.text(client.get("/admin/"))
    papers.publish_papers(meeting=meeting, by=cast.clerk)

    assert "Your next meeting" in before
    assert "Café; Room 1" in before
    assert "pack.pdf" not in before
    assert f"/meetings/{meeting.pk}/pack.pdf" in officers.text(client.get("/admin/"))
    assert "Your next meeting" not in officers.text(lead.get("/admin/"))
    status.cancel_meeting(meeting=meeting, reason="Snow.", by=cast.clerk)
    assert "Café; Room 1" not in officers.text(client.get("/admin/"))


def test_unpublished_papers_open_only_for_the_bodys_people(cast, clerk, meeting):
    attach_appendix(meeting, cast.clerk)
    draft_url, file_url = (reverse("governance_admin:paper", args=[paper.pk]) for paper in meeting.papers.all())
    page_url = reverse("governance_admin:meeting", args=[meeting.pk])
    outsider = accounts.signed_in("Governance officer")

    assert file_url in officers.text(clerk.get(page_url))
    assert "Every child is heard." in officers.text(clerk.get(draft_url))
    assert clerk.get(file_url).getvalue() == b"The figures"
    assert file_url not in officers.text(outsider.get(page_url))
    assert outsider.get(file_url, follow=True).status_code == 404


def test_standing_items_go_first_until_the_agenda_is_published(cast, clerk, meeting):
    clerk.post(reverse("governance_admin:meeting-items", args=[meeting.pk]), {"title": "Apologies", "access": "open"})
    news = agenda.list_item(meeting=meeting, title="News", by=cast.clerk)
    agenda.amend_item(agenda_item=news, title="News", purpose=AgendaItem.Purpose.STANDING, number=3, by=cast.clerk)
    papers.publish_papers(meeting=meeting, by=cast.clerk)
    agenda.list_item(meeting=meeting, title="Minutes", by=cast.clerk)

    assert list_titles(meeting) == {1: "Apologies", 2: "News", 3: "Strategy 2026", 4: "Minutes"}
    assert [item.purpose for item in meeting.agenda] == ["standing", "standing", "decide", "standing"]
    page = clerk.get(reverse("governance_admin:meeting", args=[meeting.pk]))
    assert [line.item.number for line in page.context["progress"].lines if line.may_get_decision] == [3]
