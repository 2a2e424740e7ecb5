"""Adding an agenda item and recording its decision."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.meetings.actions import agenda, papers, schedule
from governance.meetings.actions import attendance as attendance_actions
from governance.models import Attendance, Decision, Meeting
from governance.states import MeetingState, Outcome
from governance.ui.meeting_steps import Step, get_step_url
from governance.ui.record_urls import get_item_url
from signpost.dates import format_time
from tests.factories.governance import record_decision
from tests.governance.support import officers
from tests.governance.support.meeting_page import decision_data, item, meeting

__all__ = ["item", "meeting"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(quorate_board_data):
    return quorate_board_data


def test_an_item_that_came_up_at_the_meeting_is_added_with_the_chairs_reason(cast, clerk, item):
    papers.publish_papers(meeting=item.meeting, by=cast.clerk)
    adds = reverse("governance_admin:meeting-items", args=[item.meeting_id])
    shown = officers.text(clerk.get(get_step_url(item.meeting, Step.AGENDA)))
    assert f'action="{adds}"' in shown
    assert "reason for taking this item without notice" in shown

    clerk.post(adds, {"title": "A burst pipe", "access": "open", "urgent_reason": "A school is closed."})

    assert item.meeting.agenda.get(title="A burst pipe").urgent_reason == "A school is closed."


def test_an_item_sent_twice_is_on_the_agenda_once(clerk, meeting):
    url = reverse("governance_admin:meeting-items", args=[meeting.pk])

    clerk.post(url, {"title": "Budget", "access": "open"})
    again = officers.text(clerk.post(url, {"title": "Budget", "access": "open"}, follow=True))

    assert meeting.agenda.filter(title="Budget").count() == 1
    assert "“Budget” is already on this agenda as item 2." in again


def test_inquorate_item_offers_limited_outcomes(cast, clerk, item, members):
    sent = {f"item-{item.pk}-taken_at": "15:00", "save": "yes", f"item-{item.pk}-interest-new-left_room": "on"}
    for membership in members[1:]:
        attendance_actions.record_attendance(
            meeting=item.meeting, membership=membership, state=Attendance.State.ABSENT, by=cast.clerk
        )

    shown = officers.text(clerk.post(reverse("governance_admin:item", args=[item.pk]), sent))

    assert 'value="deferred"' in shown
    assert 'value="approved"' not in shown


def test_nothing_can_be_recorded_before_the_meeting_starts(cast, clerk, submission):
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(weeks=3), by=cast.clerk)
    item = agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)

    shown = officers.text(clerk.get(get_item_url(item)))
    clerk.post(reverse("governance_admin:item", args=[item.pk]), decision_data(item, taken_at="", outcome="noted"))

    assert not Decision.records.exists()
    assert Meeting.objects.get().state == MeetingState.SCHEDULED
    assert 'name="record"' not in shown


def test_saving_attendance_preserves_decision_input(clerk, item):
    sent = decision_data(item, reasons="Families asked for it.") | {"save": "yes"}
    del sent["record"]

    response = clerk.post(reverse("governance_admin:item", args=[item.pk]), sent)

    item.refresh_from_db()
    assert f"{item.taken_at:%H:%M}" == "14:30"
    assert "Families asked for it." in officers.text(response)
    assert 'value="approved" selected' in officers.text(response)
    assert "There is a problem" not in officers.text(response)
    assert not Decision.records.exists()


def test_blank_wording_is_rejected_and_input_preserved(clerk, item):
    sent = decision_data(item, wording=" ", reasons="Families asked for it.")

    response = clerk.post(reverse("governance_admin:item", args=[item.pk]), sent)

    assert response.status_code == 422
    assert "There is a problem" in officers.text(response)
    assert "Families asked for it." in officers.text(response)
    assert not Decision.records.exists()


def test_concurrent_decision_is_reported_and_input_preserved(cast, clerk, item):
    record_decision(
        agenda_item=item,
        outcome=Outcome.APPROVED,
        wording="As the other clerk heard it.",
        decided_on=timezone.localdate(item.meeting.starts_at),
        by=cast.clerk,
    )
    clock = timezone.localtime(Decision.records.get().recorded_at)

    response = clerk.post(
        reverse("governance_admin:item", args=[item.pk]), decision_data(item, wording="As I heard it.")
    )

    shown = officers.text(response)
    assert f"already recorded a decision on this item at {format_time(clock)}: approved" in shown
    assert "As I heard it." in shown
    assert Decision.records.count() == 1


def test_decided_item_has_no_decision_form_and_refuses_a_second_decision(clerk, item):
    url = reverse("governance_admin:item", args=[item.pk])
    clerk.post(url, decision_data(item))
    first = Decision.records.get()

    shown = officers.text(clerk.get(f"{get_item_url(item)}&record"))
    clerk.post(url, decision_data(item, outcome="noted", wording="That it be noted."))

    assert f'name="item-{item.pk}-outcome"' not in shown
    assert Decision.records.get() == first


def test_invalid_decision_input_returns_422(clerk, item):
    for data in ({"taken_at": "25:99"}, {"outcome": "sold"}, {"outcome": ""}, {"minute_number": "9" * 99}):
        response = clerk.post(reverse("governance_admin:item", args=[item.pk]), decision_data(item, **data))

        assert response.status_code == 422, data
        assert not Decision.records.exists(), data
