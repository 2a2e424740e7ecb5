"""The actions and forms in an agenda item's panel."""

from datetime import datetime, timedelta

import pytest
from django.core import mail
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from governance.bodies.actions import appointments, registers
from governance.core.ledger.actors import declare_actor
from governance.meetings.actions import agenda, schedule, status
from governance.models import (
    Attendance,
    Body,
    Condition,
    Confirmation,
    Decision,
    DecisionNotice,
    LedgerEntry,
    Person,
    Post,
    Terms,
)
from governance.states import Outcome
from governance.ui.meeting_steps import Step, get_step_url
from governance.ui.record_urls import get_item_url
from signpost.dates import format_date_time
from tests.factories.governance import recent_start_time, record_decision
from tests.governance.support import approval_rounds, officers
from tests.governance.support.meeting_actions import (
    elsewhere,
    item,
    page,
    post_action,
    record,
    upcoming_meeting,
    upload,
)

__all__ = ["elsewhere", "item", "upcoming_meeting"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(quorate_board_data):
    return quorate_board_data


def test_item_can_be_removed_until_agenda_is_published(cast, clerk, upcoming_meeting):
    strategy = upcoming_meeting.agenda.get()
    agenda.list_item(meeting=upcoming_meeting, title="The plan", by=cast.clerk)

    post_action(clerk, strategy, "remove", reason="It comes in May.")

    shown = officers.text(clerk.get(page(upcoming_meeting)))
    assert "Removed from the agenda (1)" in shown
    assert "1 The plan" in officers.words(clerk.get(page(upcoming_meeting)))
    line = clerk.get(reverse("governance_admin:record", args=["agendaitem", strategy.pk]))
    assert "It comes in May." in officers.text(line)
    item = agenda.list_item(meeting=upcoming_meeting, title="The budget", by=cast.clerk)
    post_action(clerk, upcoming_meeting, "publish")
    assert "record it as withdrawn at the meeting" in officers.text(clerk.get(get_item_url(item)))


def test_item_is_made_private_with_public_title_and_summary(clerk, upcoming_meeting):
    item = upcoming_meeting.agenda.get()
    empty = officers.text(clerk.get(reverse("governance_admin:act", args=["item", item.pk, "make-exempt"])))
    assert (
        '<option value="not_for_publication" selected' in empty
    )  # the statutory exemptions do not apply to a partnership
    rejected = post_action(
        clerk, item, "make-exempt", access="exempt", public_title="A contract", closed_reason="Prices"
    )
    assert "exempt_paragraph" not in rejected.context["form"].fields
    assert rejected.context["form"].has_error("access", "invalid_choice")
    assert 'value="A contract"' in officers.text(rejected)

    post_action(
        clerk,
        item,
        "make-exempt",
        access="not_for_publication",
        public_title="A contract",
        closed_reason="Prices are agreed.",
    )
    post_action(clerk, item, "summarise", public_summary="A provider was chosen.")

    shown = officers.text(clerk.get(get_item_url(item)))
    assert "Public title: “A contract”. A provider was chosen." in shown


def test_leaving_and_returning_is_recorded(clerk, item, members):
    prefix = f"member-{members[0].pk}"
    sent = {f"{prefix}-state": "present", f"{prefix}-mode": "in_room", f"{prefix}-left_at": "14:30"}
    sent |= {f"{prefix}-back_at": "15:00"}
    sent |= {f"member-{each.pk}-mode": "in_room" for each in members}

    clerk.post(reverse("governance_admin:meeting-attendance", args=[item.meeting_id]), sent)

    attendance = Attendance.objects.get(membership=members[0])
    assert [each["arrived"] for each in attendance.came_back] == ["15:00"]
    shown = officers.text(clerk.get(get_step_url(item.meeting, Step.ATTENDANCE)))
    assert 'value="15:00"' in shown


def test_votes_mover_and_conditions_are_recorded_with_the_decision(clerk, item, members):
    due = timezone.localdate() + timedelta(days=30)
    record(
        clerk,
        item,
        conditions=2,
        outcome="approved_with_conditions",
        **{
            "votes-carried": "votes",
            "votes-votes_for": "2",
            "votes-votes_against": "1",
            "votes-mover": str(members[0].pk),
            "votes-seconder": str(members[1].pk),
            "condition-0-text": "Finance signs the costs off.",
            "condition-0-owner_title": "Head of Finance",
            "condition-0-due_on": f"{due}",
            "condition-0-suspensive": "on",
            "condition-0-discharging": "chair",
        },
    )

    decision = Decision.records.get()
    assert (decision.votes_for, decision.votes_against, decision.mover) == (2, 1, members[0])
    condition = Condition.objects.get()
    assert (condition.text, condition.suspensive, condition.discharging) == (
        "Finance signs the costs off.",
        True,
        "chair",
    )


def test_add_condition_works_without_javascript(clerk, item):
    response = record(clerk, item, "add-condition", conditions=1, **{"condition-0-text": "Finance signs it off."})

    shown = officers.text(response)
    assert f'name="item-{item.pk}-condition-TOTAL_FORMS" value="2"' in shown
    assert "Finance signs it off." in shown
    assert "Resolved: that it be approved." in shown
    assert not Decision.records.exists()


def test_interest_without_member_is_rejected_and_input_preserved(clerk, item):
    response = record(clerk, item, reasons="Families asked.", **{"interest-new-nature": "Works there"})

    assert response.status_code == 422
    for kept in ("Select the member who declared the interest.", "Works there", "Families asked."):
        assert kept in officers.text(response)
    assert not Decision.records.exists()


def test_concurrent_decision_preserves_every_field(cast, clerk, item, members):
    record_decision(
        agenda_item=item,
        outcome=Outcome.APPROVED,
        wording="As the other clerk heard it.",
        decided_on=timezone.localdate(item.meeting.starts_at),
        by=cast.clerk,
    )

    response = record(
        clerk,
        item,
        conditions=1,
        reasons="Families asked.",
        minute_number="12a",
        **{"votes-votes_for": "3", "condition-0-text": "Costs are shown."},
        **{"interest-new-membership": str(members[0].pk), "interest-new-nature": "Works there"},
    )

    shown = officers.text(response)
    assert "already recorded a decision on this item at" in shown
    for kept in ("Families asked.", "12a", "Costs are shown.", 'value="3"', "Works there"):
        assert kept in shown


def test_page_shows_last_save_and_minutes_preview(clerk, item):
    before = officers.text(clerk.get(get_step_url(item.meeting, Step.MINUTES)))
    record(clerk, item)

    shown = officers.text(clerk.get(get_step_url(item.meeting, Step.MINUTES)))

    assert "<p>Resolved: that it be approved.</p>" not in before
    assert "<p>Resolved: that it be approved.</p>" in shown
    saved_at = datetime.fromisoformat(LedgerEntry.objects.latest("seq").at)
    shown = officers.text(clerk.get(get_step_url(item.meeting, Step.DECISIONS)))
    assert f"Saved {format_date_time(saved_at)}" in shown
    assert "recorded a decision" in shown


def set_confirmation_method(board: Body, manner: Terms.Confirming) -> None:
    held = board.terms.order_by("-valid_from").first()
    held.confirming = manner
    with transaction.atomic(), declare_actor("command:tests"):
        held.save(update_fields=["confirming"])


def test_a_second_officer_confirms_from_the_signed_sheet(cast, clerk, item):
    set_confirmation_method(cast.board, Terms.Confirming.SHEET)
    second = registers.save_record(
        row=Person(name="Noor Second", user=officers.account("second")), by=approval_rounds.BY
    )
    appointments.appoint(
        person=second,
        body=cast.board,
        post=Post.SCRUTINY_OFFICER,
        valid_from=approval_rounds.LONG_AGO,
        by=approval_rounds.BY,
    )
    record(clerk, item)

    officer = officers.signed_in(second, role="Governance officer")
    assert "Confirm from the signed sheet" in officers.text(officer.get(page(item.meeting)))
    post_action(officer, Decision.records.get(), "confirm-from-sheet", sheet=upload(b"signed"))

    assert Confirmation.objects.get().sheet.name == "report.pdf"


def test_the_chair_is_sent_a_link(cast, clerk, item, django_capture_on_commit_callbacks):
    set_confirmation_method(cast.board, Terms.Confirming.LINK)
    response = record(clerk, item)
    assert response.status_code == 302

    with django_capture_on_commit_callbacks(execute=True):
        post_action(clerk, Decision.records.get(), "send-link", person=cast.chair.pk)

    assert mail.outbox[-1].to == [cast.chair.user.email]


def test_a_decision_is_published_from_the_item(clerk, item):
    record(clerk, item)

    post_action(clerk, Decision.records.get(), "publish")

    assert DecisionNotice.objects.get().decision == Decision.records.get()


def test_external_record_needs_only_the_decision(cast, elsewhere, clerk):
    meeting = schedule.schedule_meeting(body=elsewhere, starts_at=recent_start_time(), in_the_past=True, by=cast.clerk)
    item = agenda.list_item(meeting=meeting, title="Budget", recommendation="That it be noted.", by=cast.clerk)
    status.hold_meeting(meeting=meeting, by=cast.clerk)
    shown = officers.text(clerk.get(get_step_url(meeting, Step.MINUTES)))
    assert "The signed minutes are the official record" in shown
    assert "time considered: see the signed minutes" in officers.text(clerk.get(get_item_url(item)))

    record(clerk, item, outcome="noted", taken_at="", minute_number="14")
    rejected = post_action(clerk, meeting, "record", address="http://moderngov.example.org/mgMinutes.aspx?MId=3")
    assert "The URL must start with https://" in officers.text(rejected)
    post_action(
        clerk, meeting, "record", address="https://moderngov.example.org/mgMinutes.aspx?MId=3", signed=upload(b"signed")
    )

    assert Decision.records.get().minute_number == "14"
    meeting.refresh_from_db()
    assert meeting.official_record_url.endswith("MId=3")
    assert (meeting.minutes.get().signed.name, meeting.minutes.get().state) == ("report.pdf", "confirmed")
