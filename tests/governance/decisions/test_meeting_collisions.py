"""Correcting the date of another team's meeting to one that is already recorded is refused with advice."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.audit import integrity
from governance.bodies.actions import registers, terms
from governance.core.ledger import chain
from governance.decisions.actions import external, meeting_dates
from governance.meetings.actions.external import get_or_create_meeting
from governance.models import Body, LegalKind, Meeting
from governance.rules.types import Resolution
from governance.states import MeetingState, Outcome
from tests.factories import governance as making
from tests.governance.support.action_forms import action_url
from tests.governance.support.officers import signed_in
from tests.governance.support.rejections import assert_rejected

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(module_db):
    body = Body(name="Cabinet", slug="cabinet", official_record=Body.OfficialRecord.EXTERNAL)
    registers.save_record(row=body, by=making.BY)
    terms.agree_terms(body=body, legal_kind=LegalKind.COUNCIL_COMMITTEE, valid_from=making.LONG_AGO, by=making.BY)
    return {"body": body, "clerk": making.board().clerk}


@pytest.fixture
def body(initial_data):
    return initial_data["body"]


@pytest.fixture
def clerk(initial_data):
    return initial_data["clerk"]


@pytest.fixture
def record(body, clerk):
    def run(title, days_ago):
        day = timezone.localdate() - timedelta(days=days_ago)
        resolution = Resolution(outcome=Outcome.APPROVED, wording="As minuted.", decided_on=day)
        decision = external.record_external_decision(body=body, title=title, resolution=resolution, by=clerk)
        return body.meetings.get(items__decisions=decision)

    return run


@pytest.fixture
def move(clerk):
    def run(meeting, starts_at):
        return meeting_dates.correct_meeting(meeting=meeting, starts_at=starts_at, place="", reason="A slip.", by=clerk)

    return run


def test_the_clerk_is_told_what_to_do_and_nothing_changes(clerk, record):
    right = record("Transport", 3)
    wrong = record("Short breaks", 5)
    start = timezone.localtime(right.starts_at)
    entered = {"day": start.date(), "reason": "A slip."}
    officer = signed_in(clerk, "Governance officer")

    for data in (entered, entered | {"reviewed": start.isoformat()}):
        response = officer.post(action_url("meeting", wrong, "edit"), data)
        assert "give the two meetings different start times" in response.text

    assert Meeting.objects.get(pk=wrong.pk).starts_at == wrong.starts_at


def test_a_meeting_still_to_come_is_offered_the_way_to_move_its_draft(body, clerk):
    right = get_or_create_meeting(body=body, day=timezone.localdate() + timedelta(days=3), by=clerk)
    wrong = get_or_create_meeting(body=body, day=timezone.localdate() + timedelta(days=5), by=clerk)

    [error] = meeting_dates.validate_meeting_correction(meeting=wrong, starts_at=right.starts_at, by=clerk)

    assert "select “Correct the date”" in error


def test_an_unknown_time_collides_with_any_on_that_day(record, move):
    first = record("Transport", 3)
    second = record("Short breaks", 5)
    midnight = first.starts_at

    assert_rejected("duplicate_meeting", move, meeting=second, starts_at=midnight + timedelta(hours=14))
    move(first, midnight + timedelta(hours=10))
    assert_rejected("duplicate_meeting", move, meeting=second, starts_at=midnight)


def test_meetings_at_different_times_stay_apart(body, record, move):
    morning = record("Transport", 3)
    move(morning, morning.starts_at + timedelta(hours=10))

    move(record("Short breaks", 5), morning.starts_at + timedelta(hours=14))

    assert body.meetings.count() == 2


def test_a_meeting_stored_as_merged_still_leads_to_the_other(client, body, clerk, record):
    right = record("Transport", 3)
    merged = get_or_create_meeting(body=body, day=timezone.localdate(), by=clerk)
    merged.state = MeetingState.DISCARDED
    merged.continued_as = right
    with chain.write_transaction():
        chain.save_with_entry(merged, action="meeting.discarded", by=clerk, why=f"It was merged with {right}.")
    officer = signed_in(clerk, "Governance officer")

    assert "Transport" in client.get(f"/meetings/{merged.pk}/", follow=True).text
    assert "merged" in officer.get(reverse("governance_admin:record", args=["meeting", merged.pk])).text
    assert integrity.verify().is_whole
