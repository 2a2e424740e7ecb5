"""The actions on a meeting, and its printed papers."""

import io
import zipfile
from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.meetings.actions import schedule
from governance.models import Meeting
from governance.states import MeetingState
from tests.governance.support import officers
from tests.governance.support.action_forms import action_url
from tests.governance.support.meeting_actions import item, page, post_action, upcoming_meeting

__all__ = ["item", "upcoming_meeting"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(quorate_board_data):
    return quorate_board_data


@pytest.mark.parametrize(("name", "code"), [("inquorate", "meeting_not_started"), ("adjourn", "meeting_not_held")])
def test_an_unavailable_action_is_not_offered_and_its_page_says_why(clerk, upcoming_meeting, name, code):
    url = reverse("governance_admin:act", args=["meeting", upcoming_meeting.pk, name])

    assert url not in officers.text(clerk.get(page(upcoming_meeting)))
    assert [error.code for error in clerk.get(url).context["blocking_errors"]] == [code]


def test_a_cancelled_meeting_is_relisted_from_its_main_button(cast, clerk, upcoming_meeting):
    post_action(clerk, upcoming_meeting, "cancel", reason="Snow")
    following = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=60), by=cast.clerk)

    button = clerk.get(page(upcoming_meeting)).context["main_action"]
    shown = officers.text(clerk.get(button.url))
    assert "Move items to another meeting" in shown
    assert f'<option value="{following.pk}">' in shown
    response = post_action(clerk, upcoming_meeting, "move-items", onto=following.pk)

    assert following.agenda.get().recommendation == "That it be approved."
    assert f'Continued at <a href="{page(following)}">' in officers.text(response)


def test_cancelled_meeting_is_relisted_at_a_new_meeting(clerk, upcoming_meeting):
    post_action(clerk, upcoming_meeting, "cancel", reason="Snow")
    day = timezone.localdate() + timedelta(days=60)

    shown = officers.text(clerk.get(page(upcoming_meeting)))
    assert action_url("meeting", upcoming_meeting, "move-items-to-new") in shown
    assert action_url("meeting", upcoming_meeting, "move-items") not in shown
    rejected = post_action(clerk, upcoming_meeting, "move-items-to-new", day="1926-01-01", begins="18:00")
    assert "is in the past. Choose another date" in officers.text(rejected)
    assert Meeting.objects.count() == 1
    response = post_action(clerk, upcoming_meeting, "move-items-to-new", day=f"{day}", begins="18:00")

    upcoming_meeting.refresh_from_db()
    anew = upcoming_meeting.continued_as
    assert f"{timezone.localtime(anew.starts_at):%Y-%m-%d %H:%M}" == f"{day} 18:00"
    assert anew.agenda.get().recommendation == "That it be approved."
    assert f'Continued at <a href="{page(anew)}">' in officers.text(response)


def last_sunday(year: int, month: int) -> date:
    """Return the last Sunday of March or October, when the clocks change."""
    last = date(year, month, 31)
    return last - timedelta(days=(last.weekday() + 1) % 7)


def test_postponing_handles_clock_changes(clerk, upcoming_meeting):
    year = timezone.localdate().year + 1
    spring, autumn = last_sunday(year, 3), last_sunday(year, 10)

    rejected = officers.text(
        post_action(clerk, upcoming_meeting, "postpone", day=f"{spring}", begins="01:30", reason="Snow")
    )
    done = post_action(clerk, upcoming_meeting, "postpone", day=f"{autumn}", begins="01:30", reason="Snow")

    assert f"on {spring.day} March {year}, so there is no 1:30am" in rejected
    assert f'value="{spring}"' in rejected
    assert "1:30am occurs twice. The earlier time" in officers.text(done)


def test_postponed_meeting_keeps_its_agenda(clerk, upcoming_meeting):
    day = timezone.localdate() + timedelta(days=90)

    post_action(clerk, upcoming_meeting, "postpone", day=f"{day}", begins="18:00", reason="The hall is flooded.")

    upcoming_meeting.refresh_from_db()
    assert upcoming_meeting.state == MeetingState.POSTPONED
    assert upcoming_meeting.continued_as.agenda.get().submission


def test_draft_agenda_downloads_as_word_for_officers_only(client, clerk, upcoming_meeting):
    response = clerk.get(reverse("governance_admin:printed-file", args=[upcoming_meeting.pk, "agenda", "docx"]))

    assert "word/document.xml" in zipfile.ZipFile(io.BytesIO(response.content)).namelist()
    assert "This draft has not been published." in officers.text(
        clerk.get(reverse("governance_admin:printed", args=[upcoming_meeting.pk, "agenda"]))
    )
    assert client.get(reverse("governance_admin:printed", args=[upcoming_meeting.pk, "agenda"])).status_code == 302


def test_every_printed_paper_has_an_html_view(clerk, item):
    for kind in ("agenda", "pack", "minutes", "notice", "actions"):
        url = reverse("governance_admin:printed", args=[item.meeting_id, kind])
        assert clerk.get(url).status_code == 200, kind
