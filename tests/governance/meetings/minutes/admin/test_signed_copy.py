"""Signed minutes: who may open the file."""

from hashlib import sha256

import pytest
from django.urls import reverse

from governance.core.files import actions as file_actions
from governance.core.files import storage
from governance.meetings.actions import schedule, status
from governance.meetings.minutes.actions import minutes as minutes_actions
from tests.factories import governance as making
from tests.factories.files import pdf
from tests.factories.governance import recent_start_time
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


@pytest.fixture
def minutes(cast):
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=recent_start_time(), in_the_past=True, by=cast.clerk)
    status.hold_meeting(meeting=meeting, by=cast.clerk)
    written = minutes_actions.write_minutes(
        meeting=meeting, text="# 1. Buses\nThe schools asked for more buses.", by=cast.clerk
    )
    signed = file_actions.store_file(name="signed.pdf", data=pdf("Minutes"), by=cast.clerk)
    return minutes_actions.sign_minutes(minutes=written, signed=signed, by=cast.clerk)


def get_file_url(minutes):
    return reverse("governance_admin:record-file", args=["minutes", minutes.pk, "signed"])


def test_signed_file_opens_as_it_was_stored(clerk, minutes):
    opened = clerk.get(get_file_url(minutes))

    assert sha256(b"".join(opened.streaming_content)).hexdigest() == minutes.signed.sha256


def test_missing_signed_file_returns_404(clerk, minutes):
    storage.path(minutes.signed.sha256).unlink()

    assert clerk.get(get_file_url(minutes)).status_code == 404


def test_only_people_of_the_body_can_open_signed_minutes(clerk, minutes):
    stranger = officers.signed_in(making.board("Schools Forum").clerk, role="Governance officer")
    file_url = get_file_url(minutes)

    assert stranger.get(file_url).status_code == 404
    for page in (
        reverse("governance_admin:meeting", args=[minutes.meeting_id]),
        reverse("governance_admin:record", args=["minutes", minutes.pk]),
    ):
        assert file_url in officers.text(clerk.get(page))
        assert file_url not in officers.text(stranger.get(page))
