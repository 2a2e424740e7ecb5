"""Correcting the date of another team's meeting to one that is already recorded leaves one meeting."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.audit import integrity
from governance.bodies.actions import registers, terms
from governance.core.files.actions import store_file
from governance.decisions.actions import external, meeting_dates
from governance.meetings.actions.external import get_or_create_meeting
from governance.meetings.imports.actions import import_meeting
from governance.meetings.imports.moderngov import PublishedItem, PublishedMeeting
from governance.models import Body, Decision, LegalKind, Post
from governance.privacy.actions import dispose
from governance.rules.types import Resolution
from governance.states import Outcome
from governance.ui.record_urls import get_detail_url
from tests.factories import governance as making
from tests.factories.files import pdf
from tests.governance.support.officers import signed_in
from tests.governance.support.rejections import assert_rejected

pytestmark = pytest.mark.django_db

MINUTES = "https://democracy.example.org/minutes"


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
    def run(title, days_ago, **values):
        day = timezone.localdate() - timedelta(days=days_ago)
        resolution = Resolution(outcome=Outcome.APPROVED, wording="As minuted.", decided_on=day)
        decision = external.record_external_decision(body=body, title=title, resolution=resolution, by=clerk, **values)
        return body.meetings.get(items__decisions=decision)

    return run


@pytest.fixture
def move(clerk):
    def run(meeting, starts_at):
        return meeting_dates.correct_meeting(meeting=meeting, starts_at=starts_at, place="", reason="A slip.", by=clerk)

    return run


def test_the_clerk_is_warned_and_one_meeting_has_everything(client, body, clerk, record):
    right = record("Transport", 3)
    signed = store_file(name="minutes.pdf", data=pdf("Minutes"), by=clerk)
    wrong = record("Short breaks", 5, address=MINUTES, signed=signed)
    officer = signed_in(clerk, "Governance officer")
    url = reverse("governance_admin:act", args=["meeting", wrong.pk, "edit"])
    start = timezone.localtime(right.starts_at)
    entered = {"day": start.date(), "reason": "A slip."}

    preview = officer.post(url, entered)
    assert body.meetings.count() == 2
    saved = officer.post(url, entered | {"reviewed": start.isoformat()})

    meeting = body.meetings.get()
    assert "will be merged" in preview.text
    assert saved.url == get_detail_url(right)
    assert [item.title for item in meeting.agenda] == ["Transport", "Short breaks"]
    assert {decision.decided_on for decision in Decision.records.all()} == {start.date()}
    assert meeting.official_record_url == MINUTES
    assert meeting.minutes.get().signed == signed
    assert "Transport" in client.get(f"/meetings/{wrong.pk}/", follow=True).text
    assert "merged" in officer.get(reverse("governance_admin:record", args=["meeting", wrong.pk])).text
    assert integrity.verify().is_whole


def test_a_scheduled_meeting_becomes_held(body, clerk, record, move):
    scheduled = get_or_create_meeting(body=body, day=timezone.localdate(), by=clerk)

    move(record("Transport", 3), scheduled.starts_at)

    assert body.meetings.get().has_met


def test_an_imported_meeting_is_the_one_that_stays(body, clerk, record, move):
    typed = record("Transport", 30)
    published = PublishedMeeting(345, None, timezone.now(), items=(PublishedItem(1, "1", "Apologies"),))
    import_meeting(body=body, published=published, by=clerk)
    imported = body.meetings.get(modern_gov_id=345)

    move(imported, typed.starts_at + timedelta(hours=10))

    assert body.meetings.get() == imported
    assert [item.title for item in imported.agenda] == ["Apologies", "Transport"]


def test_meetings_at_different_times_stay_apart(body, record, move):
    morning = record("Transport", 3)
    move(morning, morning.starts_at + timedelta(hours=10))

    move(record("Short breaks", 5), morning.starts_at + timedelta(hours=14))

    assert body.meetings.count() == 2


def test_a_meeting_under_a_legal_hold_is_never_discarded(record, move):
    right = record("Transport", 3)
    wrong = record("Short breaks", 5)
    officer = making.council_officer(Post.MONITORING_OFFICER)
    for meeting in (right, wrong):
        dispose.place_hold(subject=meeting, reason="An inquiry.", by=officer)

    assert_rejected("duplicate_meeting", move, meeting=wrong, starts_at=right.starts_at)
