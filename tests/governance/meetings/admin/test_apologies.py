"""The form for apologies."""

import pytest
from django.urls import reverse

from governance.audit import integrity
from governance.meetings.actions import attendance
from governance.meetings.admin.attendance_forms import attendance_forms
from governance.ui.meeting_steps import Step, get_step_url
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(upcoming_meeting_data):
    return upcoming_meeting_data


@pytest.fixture
def meeting(initial_data):
    return initial_data["meeting"]


def test_apologies_can_be_withdrawn_and_prefill_attendance(cast, clerk, meeting, members):
    attendance.record_apologies(meeting=meeting, members=members[:2], by=cast.clerk)
    url = reverse("governance_admin:act", args=["meeting", meeting.pk, "apologies"])

    page = clerk.post(url, {"members": [members[1].pk]}, follow=True)

    assert "1 sent apologies" in officers.words(page)
    assert "Apologies: Bola Head" in officers.words(clerk.get(get_step_url(meeting, Step.ATTENDANCE)))
    assert [row["state"].value() for row in attendance_forms(meeting)] == ["", "apologies", ""]
    assert not meeting.attendance.exists()
    assert integrity.verify().is_whole


def test_apologies_that_meet_a_colleagues_are_refused(cast, clerk, meeting, members):
    url = reverse("governance_admin:act", args=["meeting", meeting.pk, "apologies"])
    seen = clerk.get(url).context["form"]["seen"].value()
    attendance.record_apologies(meeting=meeting, members=[members[1]], by=cast.clerk)

    refused = clerk.post(url, {"seen": seen, "members": [members[0].pk]})

    assert "Nothing was saved" in refused.text
    assert [row["state"].value() for row in attendance_forms(meeting)] == ["", "apologies", ""]
