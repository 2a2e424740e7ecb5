"""Recording attendance and interests, and the quorum that results."""

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse

from governance.meetings.actions import attendance as attendance_actions
from governance.meetings.admin.attendance_forms import attendance_forms
from governance.models import Attendance, Decision, Interest
from governance.ui.record_urls import get_item_url
from tests.governance.support import officers
from tests.governance.support.meeting_page import decision_data, item, meeting

__all__ = ["item", "meeting"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(quorate_board_data):
    return quorate_board_data


def attendance(members, **states: str) -> dict[str, str]:
    """Return the attendance form's POST data. `states` is keyed by first name."""
    sent = {}
    for membership in members:
        prefix = f"member-{membership.pk}"
        state = states.get(membership.person.name.split()[0].lower(), "absent")
        sent |= {
            f"{prefix}-state": state,
            f"{prefix}-mode": "in_room",
            f"{prefix}-arrived_at": "",
            f"{prefix}-left_at": "",
        }
    return sent


def open_attendance(meeting) -> dict[str, str]:
    """Return the hidden inputs of a page that is opened now."""
    return {row["seen"].html_name: row["seen"].value() for row in attendance_forms(meeting)}


def test_saving_attendance_shows_quorum(clerk, meeting, members):
    url = reverse("governance_admin:meeting-attendance", args=[meeting.pk])

    response = clerk.post(url, attendance(members, asha="present", bola="apologies"), follow=True)

    states = {each.membership.person.name: each.state for each in Attendance.objects.all()}
    assert states == {"Asha Nurse": "present", "Bola Head": "apologies", "Cal Parent": "absent"}
    assert "1 of 3 members was present at the meeting." in officers.text(response)
    assert "The meeting was one member short of a quorum." in officers.text(response)


def test_saving_attendance_again_writes_only_what_changed(clerk, meeting, members):
    url = reverse("governance_admin:meeting-attendance", args=[meeting.pk])
    sent = attendance(members, asha="present", bola="present")
    clerk.post(url, sent)
    before = officers.entries()

    clerk.post(url, sent | {f"member-{members[2].pk}-state": "present"})

    assert officers.entries() == before + 1


def test_two_clerks_do_not_undo_each_other(clerk, meeting, members):
    url = reverse("governance_admin:meeting-attendance", args=[meeting.pk])
    clerk.post(url, attendance(members))
    opened = open_attendance(meeting)
    clerk.post(url, attendance(members, asha="present") | opened)

    clerk.post(url, attendance(members, bola="present") | opened)

    assert Attendance.objects.filter(state="present").count() == 2


def test_conflicting_attendance_is_rejected_and_input_preserved(cast, clerk, meeting, members):
    url = reverse("governance_admin:meeting-attendance", args=[meeting.pk])
    unsaid = open_attendance(meeting)
    attendance_actions.record_attendance(
        meeting=meeting, membership=members[1], state=Attendance.State.APOLOGIES, by=cast.clerk
    )
    sent = attendance(members, asha="present", bola="present") | unsaid

    response = clerk.post(url, sent)

    assert response.status_code == 422
    assert f"Bola Head: already recorded by {cast.clerk} at" in officers.text(response)
    assert [each.state for each in Attendance.objects.all()] == ["apologies"]
    told = {field.html_name: field.value() or "" for row in response.context["attendance"] for field in row}
    assert told[f"member-{members[1].pk}-state"] == "present"

    clerk.post(url, told)

    assert Attendance.objects.get(membership=members[1]).state == "present"


def test_impossible_times_are_refused_and_nothing_is_lost(clerk, meeting, members):
    first = f"member-{members[0].pk}"
    sent = attendance(members, asha="present", bola="present")
    sent |= {f"{first}-arrived_at": "15:00", f"{first}-left_at": "14:00"}

    response = clerk.post(reverse("governance_admin:meeting-attendance", args=[meeting.pk]), sent)

    assert response.status_code == 422
    assert "Asha Nurse left before they arrived" in officers.text(response)
    assert 'value="15:00"' in officers.text(response)
    assert not Attendance.objects.exists()


def test_quorum_preview_uses_unsaved_attendance(clerk, meeting, members):
    url = reverse("governance_admin:meeting-quorum", args=[meeting.pk])

    few = clerk.get(url, attendance(members, bola="present", cal="present")).json()
    enough = clerk.get(url, attendance(members, asha="present", cal="present")).json()

    assert "No NHS representative was present." in few["sentences"]
    assert "The meeting was quorate." in enough["sentences"]
    assert not Attendance.objects.exists()


def test_voided_interest_is_shown_struck_out(clerk, item, members):
    clerk.post(
        reverse("governance_admin:item", args=[item.pk]),
        {f"item-{item.pk}-interest-new-membership": members[0].pk, f"item-{item.pk}-interest-new-left_room": "on"},
    )
    entered = Interest.objects.get()
    url = reverse("governance_admin:act", args=["interest", entered.pk, "void"])
    before = officers.text(clerk.get(get_item_url(item)))

    clerk.post(url, {"reason": "Entered for the wrong member."})

    after = officers.text(clerk.get(get_item_url(item)))
    assert url in before
    assert "declared an interest and left the room for this item." in before
    assert url not in after
    assert "declared an interest" not in after
    assert f"<del>{entered.membership}</del>" in after
    assert "Entered for the wrong member." in officers.text(
        clerk.get(reverse("governance_admin:record", args=["interest", entered.pk]))
    )


def test_a_member_with_an_interest_who_left_does_not_count(clerk, item, members):
    sent = decision_data(item) | {
        f"item-{item.pk}-interest-new-membership": members[0].pk,
        f"item-{item.pk}-interest-new-nature": "Works there",
    }

    response = clerk.post(reverse("governance_admin:item", args=[item.pk]), sent)

    shown = officers.text(response)
    assert Interest.objects.get().left_room
    assert "inquorate for this item, so it can only be noted or deferred." in shown
    assert "No NHS representative was present." in shown
    assert "Resolved: that it be approved." in shown
    assert not Decision.records.exists()


def test_a_stale_page_does_not_undo_a_corrected_interest(clerk, item, members):
    url = reverse("governance_admin:item", args=[item.pk])
    prefix = f"item-{item.pk}-interest-{members[0].pk}"
    clerk.post(url, {f"item-{item.pk}-interest-new-membership": members[0].pk})
    page = BeautifulSoup(clerk.get(get_item_url(item)).content, "lxml")
    opened = {field["name"]: field.get("value", "") for field in page.select("#item-form input[name$='-seen']")}
    opened |= {f"{prefix}-kind": Interest.Kind.NOT_STATED, f"{prefix}-nature": ""}

    clerk.post(url, opened | {f"{prefix}-left_room": "on"})
    refused = clerk.post(url, opened | {f"{prefix}-nature": "Works there"})

    interest = item.interests.current().get()
    assert (interest.left_room, interest.nature) == (True, "")
    assert "Nothing was saved" in refused.text
    assert "Works there" in refused.text
