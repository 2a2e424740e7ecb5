"""Drafting an agenda from the work programme and standing items."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.meetings.actions import agenda, schedule, work_programme
from tests.governance.support import officers
from tests.governance.support.meeting_page import page

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(quorate_board_data):
    return quorate_board_data


def test_the_agenda_is_drafted_from_the_work_programme_on_the_page_of_the_meeting(cast, clerk):
    to_come = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=30), by=cast.clerk)
    planned = work_programme.plan_item(
        body=cast.board, title="To note the urgent repair", meeting=to_come, by=cast.clerk
    )
    drafts = reverse("governance_admin:act", args=["meeting", to_come.pk, "draft-agenda"])
    shown = officers.text(clerk.get(page(to_come)))
    assert f'action="{drafts}"' in shown
    assert planned.title in shown

    clerk.post(drafts, {"work_items": [planned.pk]})

    assert to_come.agenda.get().title == planned.title
    assert drafts not in officers.text(clerk.get(page(to_come)))


def test_new_agenda_preselects_standing_items(cast, clerk, submission):
    """A special meeting about one edition is ignored when finding the standing items."""
    first, last, special, new = (
        schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=days), by=cast.clerk)
        for days in (10, 20, 25, 30)
    )
    agenda.list_item(meeting=special, submission=submission, by=cast.clerk)
    usual = ["Apologies and interests", "Minutes of the last meeting"]
    for meeting, titles in ((first, usual), (last, [usual[0], "A burst pipe", usual[1]])):
        for title in titles:
            agenda.list_item(meeting=meeting, title=title, presented_by="Chair", by=cast.clerk)
    url = reverse("governance_admin:act", args=["meeting", new.pk, "add-recurring"])
    shown = clerk.get(page(new))
    (offered,) = shown.context["recurring"]
    assert f'action="{url}"' in officers.text(shown)
    assert "Item 3: A burst pipe" in officers.text(shown)

    clerk.post(url, {"agenda_items": offered.form["agenda_items"].initial})

    listed = new.agenda.order_by("number")
    assert [(each.title, each.presented_by) for each in listed] == [(title, "Chair") for title in usual]
