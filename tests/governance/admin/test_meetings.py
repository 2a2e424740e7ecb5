"""The meeting admin view: attendance, quorum, decisions and the chair's sign-off."""

import re
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from governance.bodies.actions import appointments
from governance.meetings.actions import agenda, papers, schedule, work_programme
from governance.meetings.actions import attendance as attendance_actions
from governance.meetings.actions import minutes as minutes_actions
from governance.models import AgendaItem, Attendance, Decision, Interest, Meeting
from governance.states import MeetingState, Outcome
from tests import databases
from tests.factories.governance import BY, recent_start_time, record_decision
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(quorate_board_data):
    return quorate_board_data


@pytest.fixture
def submission(initial_data):
    return initial_data["submission"]


@pytest.fixture
def meeting(cast, submission) -> Meeting:
    """Yesterday's meeting, with the strategy as its first item."""
    meeting = schedule.schedule_meeting(
        body=cast.board, starts_at=recent_start_time() - timedelta(days=1), in_the_past=True, by=cast.clerk
    )
    agenda.list_item(meeting=meeting, submission=submission, recommendation="That it be approved.", by=cast.clerk)
    return meeting


@pytest.fixture
def item(cast, meeting) -> AgendaItem:
    """The strategy item at a held meeting that every member attended."""
    schedule.hold_meeting(meeting=meeting, by=cast.clerk)
    for membership in cast.board.memberships.all():
        attendance_actions.record_attendance(
            meeting=meeting, membership=membership, state=Attendance.State.PRESENT, by=cast.clerk
        )
    return meeting.agenda.get()


def page(meeting: Meeting) -> str:
    return reverse("governance_admin:meeting", args=[meeting.pk])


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
        sent |= {f"initial-{prefix}-state": "absent", f"initial-{prefix}-mode": "in_room"}
    return sent


def decision_data(item: AgendaItem, **typed: str) -> dict[str, str]:
    values = {"taken_at": "14:30", "outcome": "approved", "wording": "Resolved: that it be approved."}
    values |= {"shortfall_reason": "The papers went out by email."} | typed
    sent = {f"item-{item.pk}-{name}": value for name, value in values.items()}
    return sent | {f"item-{item.pk}-interest-new-left_room": "on", "record": "yes"}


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


@pytest.mark.slow
def test_a_meeting_that_has_not_begun_cannot_be_held(cast, clerk):
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=3), by=cast.clerk)

    assert "The meeting has not started yet." in officers.text(clerk.get(page(meeting)))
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

    as_shown = sent | {f"initial-member-{each.pk}-state": sent[f"member-{each.pk}-state"] for each in members}
    clerk.post(url, as_shown | {f"member-{members[2].pk}-state": "present"})

    assert officers.entries() == before + 1


def test_two_clerks_do_not_undo_each_other(clerk, meeting, members):
    url = reverse("governance_admin:meeting-attendance", args=[meeting.pk])
    clerk.post(url, attendance(members, asha="present"))

    clerk.post(url, attendance(members, bola="present"))  # from a page opened before

    assert Attendance.objects.filter(state="present").count() == 2


@pytest.mark.slow
def test_conflicting_attendance_is_rejected_and_input_preserved(cast, clerk, meeting, members):
    url = reverse("governance_admin:meeting-attendance", args=[meeting.pk])
    unsaid = {f"initial-member-{each.pk}-state": "" for each in members}
    attendance_actions.record_attendance(
        meeting=meeting, membership=members[1], state=Attendance.State.APOLOGIES, by=cast.clerk
    )
    sent = attendance(members, asha="present", bola="present") | unsaid

    response = clerk.post(url, sent)

    assert response.status_code == 422
    assert f"Bola Head: already recorded by {cast.clerk} at" in officers.text(response)
    assert [each.state for each in Attendance.objects.all()] == ["apologies"]
    told = {name: value[0] for name, value in response.context["attendance"][0].data.lists()}
    assert told[f"member-{members[1].pk}-state"] == "present"

    clerk.post(url, told)

    assert Attendance.objects.get(membership=members[1]).state == "present"


@pytest.mark.slow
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


@pytest.mark.slow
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
    (offered,) = shown.context["take_again"]
    assert f'action="{url}"' in officers.text(shown)
    assert "Item 3: A burst pipe" in officers.text(shown)

    clerk.post(url, {"agenda_items": offered.form.initial["agenda_items"]})

    listed = new.agenda.order_by("number")
    assert [(each.title, each.presented_by) for each in listed] == [(title, "Chair") for title in usual]


@pytest.mark.slow
def test_an_item_that_came_up_at_the_meeting_is_added_with_the_chairs_reason(cast, clerk, item):
    papers.publish_papers(meeting=item.meeting, by=cast.clerk)
    adds = reverse("governance_admin:meeting-items", args=[item.meeting_id])
    shown = officers.text(clerk.get(page(item.meeting)))
    assert f'action="{adds}"' in shown
    assert "reason for taking this item without notice" in shown

    clerk.post(adds, {"title": "A burst pipe", "access": "open", "urgent_reason": "A school is closed."})

    assert item.meeting.agenda.get(title="A burst pipe").urgent_reason == "A school is closed."


@pytest.mark.slow
def test_an_item_sent_twice_is_on_the_agenda_once(clerk, meeting):
    url = reverse("governance_admin:meeting-items", args=[meeting.pk])

    clerk.post(url, {"title": "Budget", "access": "open"})
    again = officers.text(clerk.post(url, {"title": "Budget", "access": "open"}, follow=True))

    assert meeting.agenda.filter(title="Budget").count() == 1
    assert "“Budget” is already on this agenda as item 2." in again


@pytest.mark.slow
def test_past_meeting_shows_no_papers_deadline(clerk, meeting):
    assert "The papers were due" not in officers.text(clerk.get(page(meeting)))


@pytest.mark.slow
def test_later_decision_prompts_minutes_update(cast, clerk, item):
    minutes_actions.write_minutes(meeting=item.meeting, text="It was not agreed.", by=cast.clerk)
    told = "Update the minutes, which were written before the decision on item 1 was recorded."
    assert told not in officers.text(clerk.get(page(item.meeting)))

    clerk.post(reverse("governance_admin:item", args=[item.pk]), decision_data(item))

    assert told in officers.text(clerk.get(page(item.meeting)))


@pytest.mark.slow
def test_inquorate_item_offers_limited_outcomes(cast, clerk, item, members):
    sent = {f"item-{item.pk}-taken_at": "15:00", "save": "yes", f"item-{item.pk}-interest-new-left_room": "on"}
    for membership in members[1:]:
        attendance_actions.record_attendance(
            meeting=item.meeting, membership=membership, state=Attendance.State.ABSENT, by=cast.clerk
        )

    shown = officers.text(clerk.post(reverse("governance_admin:item", args=[item.pk]), sent))

    assert 'value="deferred"' in shown
    assert 'value="approved"' not in shown


@pytest.mark.slow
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


def test_nothing_can_be_recorded_before_the_meeting_starts(cast, clerk, submission):
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(weeks=3), by=cast.clerk)
    item = agenda.list_item(meeting=meeting, submission=submission, by=cast.clerk)

    shown = officers.text(clerk.get(page(meeting)))
    clerk.post(reverse("governance_admin:item", args=[item.pk]), decision_data(item, taken_at="", outcome="noted"))

    assert not Decision.objects.exists()
    assert Meeting.objects.get().state == MeetingState.SCHEDULED
    assert 'name="record"' not in shown


@pytest.mark.slow
def test_the_clerk_is_told_of_a_chair_whose_account_has_no_role(clerk, item):
    recorded = clerk.post(reverse("governance_admin:item", args=[item.pk]), decision_data(item), follow=True)

    assert "does not have access to the governance screens" in officers.text(recorded)


def test_the_clerk_records_and_the_chair_confirms(cast, clerk, item):
    chair = officers.signed_in(cast.chair)
    assert "That it be approved." in officers.text(clerk.get(page(item.meeting)))

    recorded = clerk.post(reverse("governance_admin:item", args=[item.pk]), decision_data(item), follow=True)
    decision = Decision.objects.get()
    assert "The chair can confirm it now" in officers.text(recorded)
    assert f"{decision.outcome}, {decision.quorum['present']}" == "approved, 3"

    assert "Review and confirm decision" in officers.text(chair.get(page(item.meeting)))
    chair.post(reverse("governance_admin:decision-confirm", args=[decision.pk]))
    assert Decision.objects.settled().get() == decision


@pytest.mark.slow
def test_the_clerk_is_told_that_nobody_can_confirm_where_there_is_no_chair(cast, clerk, item):
    appointments.end(
        dated=cast.chair.appointments.get(body=cast.board), on=timezone.localdate() - timedelta(days=1), by=BY
    )

    recorded = clerk.post(reverse("governance_admin:item", args=[item.pk]), decision_data(item), follow=True)

    shown = officers.text(recorded)
    assert Decision.objects.exists()
    assert "The chair can confirm it now" not in shown
    assert shown.count("does not currently have a chair") == 2


@pytest.mark.slow
def test_the_clerk_is_told_that_the_chair_confirms(cast, clerk, item):
    clerk.post(reverse("governance_admin:item", args=[item.pk]), decision_data(item))

    shown = officers.text(clerk.get(page(item.meeting)))
    rejected = clerk.post(reverse("governance_admin:decision-confirm", args=[Decision.objects.get().pk]), follow=True)

    assert "must be confirmed by someone other than the person who recorded it" in shown
    assert "Only the chair" in officers.text(rejected)
    assert not Decision.objects.settled().exists()


@pytest.mark.slow
def test_voided_interest_is_shown_struck_out(clerk, item, members):
    clerk.post(
        reverse("governance_admin:item", args=[item.pk]),
        {f"item-{item.pk}-interest-new-membership": members[0].pk, f"item-{item.pk}-interest-new-left_room": "on"},
    )
    entered = Interest.objects.get()
    url = reverse("governance_admin:act", args=["interest", entered.pk, "void"])
    before = officers.text(clerk.get(page(item.meeting)))

    clerk.post(url, {"reason": "Entered for the wrong member."})

    after = officers.text(clerk.get(page(item.meeting)))
    assert url in before
    assert "declared an interest and left the room for this item." in before
    assert url not in after
    assert "declared an interest" not in after
    assert f"<del>{entered.membership}</del>" in after
    assert "Entered for the wrong member." in officers.text(
        clerk.get(reverse("governance_admin:record", args=["interest", entered.pk]))
    )


@pytest.mark.slow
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
    assert not Decision.objects.exists()


@pytest.mark.slow
def test_saving_attendance_preserves_decision_input(clerk, item):
    sent = decision_data(item, reasons="Families asked for it.") | {"save": "yes"}
    del sent["record"]

    response = clerk.post(reverse("governance_admin:item", args=[item.pk]), sent)

    item.refresh_from_db()
    assert f"{item.taken_at:%H:%M}" == "14:30"
    assert "Families asked for it." in officers.text(response)
    assert 'value="approved" selected' in officers.text(response)
    assert "There is a problem" not in officers.text(response)
    assert not Decision.objects.exists()


def test_blank_wording_is_rejected_and_input_preserved(clerk, item):
    sent = decision_data(item, wording=" ", reasons="Families asked for it.")

    response = clerk.post(reverse("governance_admin:item", args=[item.pk]), sent)

    assert response.status_code == 422
    assert "There is a problem" in officers.text(response)
    assert "Families asked for it." in officers.text(response)
    assert not Decision.objects.exists()


@pytest.mark.slow
def test_concurrent_decision_is_reported_and_input_preserved(cast, clerk, item):
    record_decision(
        agenda_item=item,
        submission=item.submission,
        outcome=Outcome.APPROVED,
        wording="As the other clerk heard it.",
        decided_on=timezone.localdate(item.meeting.starts_at),
        by=cast.clerk,
    )
    clock = timezone.localtime(Decision.objects.get().recorded_at)

    response = clerk.post(
        reverse("governance_admin:item", args=[item.pk]), decision_data(item, wording="As I heard it.")
    )

    shown = officers.text(response)
    assert f"already recorded a decision on this item at {clock:%H:%M}: approved" in shown
    assert "As I heard it." in shown
    assert Decision.objects.count() == 1


@pytest.mark.slow
def test_unconfirmed_decision_can_be_rerecorded(clerk, item):
    url = reverse("governance_admin:item", args=[item.pk])
    clerk.post(url, decision_data(item))
    first = Decision.objects.get()

    shown = officers.text(clerk.get(page(item.meeting)))
    clerk.post(url, decision_data(item, outcome="noted", wording="That it be noted.") | {"replaces": str(first.pk)})

    assert f'name="replaces" value="{first.pk}"' in shown
    assert Decision.objects.current().get().outcome == "noted"
    assert Decision.objects.count() == 2


def test_auditor_sees_no_buttons(item):
    auditor = officers.of_role("Auditor")

    shown = officers.text(auditor.get(page(item.meeting)))

    assert "3 of 3 members were present for this item." in shown
    assert "<main" in shown
    assert 'type="submit"' not in shown.partition("<main")[2]


@pytest.mark.slow
def test_invalid_decision_input_returns_422(clerk, item):
    for data in ({"taken_at": "25:99"}, {"outcome": "sold"}, {"outcome": ""}, {"minute_number": "9" * 99}):
        response = clerk.post(reverse("governance_admin:item", args=[item.pk]), decision_data(item, **data))

        assert response.status_code == 422, data
        assert not Decision.objects.exists(), data


@pytest.mark.slow
def test_invalid_replaces_id_is_handled(clerk, item):
    for replaces in ("x", "0", "99999999999999999999", "-1"):
        with databases.rolled_back():
            sent = decision_data(item) | {"replaces": replaces}
            response = clerk.post(reverse("governance_admin:item", args=[item.pk]), sent)

            assert response.status_code in (302, 422), replaces


@pytest.mark.slow
def test_what_is_sent_after_the_session_ended_can_be_sent_again(cast, item):
    url = reverse("governance_admin:item", args=[item.pk])
    sent = decision_data(item, wording="Resolved: that it be approved as amended.")

    signed_out = Client().post(url, sent)
    assert signed_out.status_code == 403
    assert "Resolved: that it be approved as amended." in officers.text(signed_out)
    assert not Decision.objects.exists()

    again = dict(re.findall(r'<input type="hidden" name="([^"]+)" value="([^"]*)">', signed_out.content.decode()))
    officers.signed_in(cast.clerk).post(url, again)
    assert Decision.objects.get().wording == "Resolved: that it be approved as amended."


@pytest.mark.parametrize(("origin", "is_kept"), [("http://testserver", True), ("https://elsewhere.example", False)])
def test_stale_csrf_token_preserves_input_for_same_origin(cast, item, origin, is_kept):
    """Signing in rotates the CSRF token. Input from another origin must not be echoed."""
    clerk = officers.signed_in(cast.clerk, enforce_csrf_checks=True)

    response = clerk.post(
        reverse("governance_admin:item", args=[item.pk]),
        decision_data(item, wording="As I heard it."),
        HTTP_ORIGIN=origin,
    )

    assert response.status_code == 403
    assert ("As I heard it." in officers.text(response)) == is_kept
