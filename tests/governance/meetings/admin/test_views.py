"""Scheduling a meeting, and its admin page."""

import re
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from governance.meetings.actions import schedule
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.meetings.papers import notice
from governance.models import Decision, Meeting
from governance.overview.next_steps.jobs import Job
from governance.states import MeetingState
from governance.ui.meeting_steps import Step, get_step_url
from governance.ui.record_urls import get_item_url
from tests import accounts
from tests.governance.support import officers
from tests.governance.support.meeting_page import decision_data, item, meeting, page

__all__ = ["item", "meeting"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(quorate_board_data):
    return quorate_board_data


def test_a_clerk_schedules_a_meeting_and_puts_an_item_on_its_agenda(cast, clerk):
    sent = {"body": cast.board.pk, "day": "2030-01-15", "begins": "18:00", "place": "Room 2"}
    response = clerk.post(reverse("governance_admin:meeting-new"), sent, follow=True)
    meeting = Meeting.objects.get()

    clerk.post(
        reverse("governance_admin:meeting-items", args=[meeting.pk]), {"title": "Any other business", "access": "open"}
    )

    assert "Meeting scheduled" in officers.text(response)
    assert timezone.localtime(meeting.starts_at).hour == 18
    assert meeting.agenda.get().title == "Any other business"


def test_a_clerk_of_several_boards_must_choose_one(cast, clerk):
    field = clerk.get(reverse("governance_admin:meeting-new")).context["form"].fields["body"]

    assert len(field.queryset) > 1
    assert next(iter(field.choices)) == ("", "Choose")


def test_a_years_meetings_share_a_local_time_and_details(cast, clerk):
    year = timezone.localdate().year + 1
    days = {"day": f"{year}-01-15", "day_2": f"{year}-11-15", "day_12": f"{year}-06-15"}
    shared = {"body": cast.board.pk, "begins": "18:00", "place": "Room 2", "access_arrangements": "Hearing loop"}

    response = clerk.post(reverse("governance_admin:meeting-new"), shared | days, follow=True)

    starts = [timezone.localtime(each.starts_at) for each in Meeting.objects.order_by("starts_at")]
    assert [(start.month, start.hour) for start in starts] == [(1, 18), (6, 18), (11, 18)]
    assert set(Meeting.objects.values_list("place", "access_arrangements")) == {("Room 2", "Hearing loop")}
    assert "3 meetings scheduled" in officers.text(response)


def test_each_bad_date_has_its_own_error_and_none_is_saved(cast, clerk):
    url = reverse("governance_admin:meeting-new")
    year = timezone.localdate().year + 1
    shared = {"body": cast.board.pk, "begins": "18:00"}
    clerk.post(url, shared | {"day": f"{year}-03-15"})
    days = {
        "day": f"{year}-01-15",
        "day_2": f"{year}-01-15",
        "day_3": f"{year}-02-31",
        "day_4": f"{year}-03-15",
        "day_5": "2020-01-15",
    }

    response = clerk.post(url, shared | days)

    codes = {name: errors[0].code for name, errors in response.context["form"].errors.as_data().items()}
    assert codes == {
        "day_2": "repeated_date",
        "day_3": "invalid",
        "day_4": "duplicate_meeting",
        "day_5": "date_in_past",
    }
    assert "<details open>" in response.text
    assert all(f'name="{name}" value="{day}"' in response.text for name, day in days.items())
    assert Meeting.objects.count() == 1


def test_non_clerk_sees_error_instead_of_form(cast):
    response = officers.signed_in(cast.chair).get(reverse("governance_admin:meeting-new"))

    assert "Only the clerk of a committee or board" in officers.text(response)
    assert 'name="place"' not in officers.text(response)


def test_bad_input_is_named_and_kept(cast, clerk):
    sent = {"body": cast.board.pk, "day": "2030-02-31", "begins": "late", "place": "The old library"}
    response = clerk.post(reverse("governance_admin:meeting-new"), sent)

    assert "There is a problem" in officers.text(response)
    assert "The old library" in officers.text(response)
    assert not Meeting.objects.exists()


def test_a_meeting_that_has_not_begun_cannot_be_held(cast, clerk):
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=3), by=cast.clerk)

    assert Job.MARK_AS_HELD.button not in officers.text(clerk.get(page(meeting)))
    response = clerk.post(reverse("governance_admin:meeting-hold", args=[meeting.pk]), follow=True)

    assert "The meeting has not started yet." in officers.text(response)
    assert Meeting.objects.get().state == MeetingState.SCHEDULED


def test_a_meeting_is_cancelled_with_a_reason_only(clerk, meeting):
    url = reverse("governance_admin:act", args=["meeting", meeting.pk, "inquorate"])

    rejected = clerk.post(url, {"reason": ""})
    assert rejected.status_code == 422
    assert Meeting.objects.get().state == MeetingState.SCHEDULED

    assert f"Recorded as inquorate: {meeting}." in officers.text(clerk.post(url, {"reason": "Snow"}, follow=True))
    assert Meeting.objects.get().state == MeetingState.INQUORATE


def test_past_meeting_shows_no_papers_deadline(clerk, meeting):
    deadline = notice(meeting)

    assert deadline.is_late
    assert deadline.sentence not in officers.text(clerk.get(page(meeting)))


def test_later_decision_prompts_minutes_update(cast, clerk, item):
    minutes_actions.write_minutes(meeting=item.meeting, text="It was not agreed.", by=cast.clerk)
    told = "Update the minutes, which were written before the decision on item 1 was recorded."
    assert told not in officers.text(clerk.get(page(item.meeting)))

    clerk.post(reverse("governance_admin:item", args=[item.pk]), decision_data(item))

    assert told in officers.text(clerk.get(page(item.meeting)))


def test_auditor_sees_no_buttons(item):
    auditor = accounts.signed_in("Auditor")

    shown = officers.text(auditor.get(get_item_url(item)))

    assert "3 of 3 members were present for this item." in shown
    assert "<main" in shown
    assert 'type="submit"' not in shown.partition("<main")[2]
    for step in Step:
        shown = officers.text(auditor.get(get_step_url(item.meeting, step)))
        assert 'type="submit"' not in shown.partition("<main")[2]


def test_what_is_sent_after_the_session_ended_can_be_sent_again(cast, item):
    url = reverse("governance_admin:item", args=[item.pk])
    ticket = officers.get_ticket(officers.signed_in(cast.clerk), get_item_url(item))
    sent = decision_data(item, wording="Resolved: that it be approved as amended.") | ticket

    signed_out = Client().post(url, sent)
    assert signed_out.status_code == 403
    assert "Resolved: that it be approved as amended." in officers.text(signed_out)
    assert not Decision.records.exists()

    again = dict(re.findall(r'<input type="hidden" name="([^"]+)" value="([^"]*)">', signed_out.content.decode()))
    officers.signed_in(cast.clerk).post(url, again)
    assert Decision.records.get().wording == "Resolved: that it be approved as amended."


@pytest.mark.parametrize(("origin", "is_kept"), [("http://testserver", True), ("https://elsewhere.example", False)])
def test_stale_csrf_token_preserves_input_for_same_origin(cast, item, origin, is_kept):
    """Signing in rotates the CSRF token. Input from another origin must not be echoed."""
    clerk = officers.signed_in(cast.clerk, enforce_csrf_checks=True)

    response = clerk.post(
        reverse("governance_admin:item", args=[item.pk]),
        decision_data(item, wording="As I heard it.") | officers.get_ticket(clerk, get_item_url(item)),
        HTTP_ORIGIN=origin,
    )

    assert response.status_code == 403
    assert ("As I heard it." in officers.text(response)) == is_kept
