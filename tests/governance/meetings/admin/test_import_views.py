"""The screens that import a meeting or past decisions."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from governance.meetings.imports import moderngov
from governance.meetings.imports.actions import import_meeting
from governance.models import AgendaItem, Decision, Meeting
from governance.ui.record_urls import get_item_url
from tests.governance.meetings.imports.support import MEETING_XML
from tests.governance.support import approval_rounds, officers
from tests.governance.support.meeting_actions import elsewhere

__all__ = ["elsewhere"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(quorate_board_data):
    return quorate_board_data


def test_moderngov_import_is_previewed_first(elsewhere, clerk):
    url = reverse("governance_admin:import-meeting")
    before = officers.entries()

    tried = clerk.post(url, {"body": elsewhere.pk, "file": SimpleUploadedFile("meeting.xml", MEETING_XML)})
    assert "Import preview" in officers.text(tried)
    assert "Record it on the agenda item." in officers.text(tried)
    assert "<li>1. Self-evaluation &amp; next steps: noted</li>" in officers.text(tried)
    assert (Meeting.objects.count(), officers.entries()) == (0, before)

    taken = officers.confirm_import(clerk, tried)
    assert "Import complete" in officers.text(taken)
    meeting = Meeting.objects.get()
    assert meeting.source == "Modern.gov, meeting 345"
    assert reverse("governance_admin:meeting", args=[meeting.pk]) in officers.text(taken)


def test_the_clerk_is_told_where_to_get_the_file_and_confirms_its_committee(elsewhere, clerk):
    url = reverse("governance_admin:import-meeting")

    start = clerk.get(url)
    preview = clerk.post(url, {"body": elsewhere.pk, "file": SimpleUploadedFile("meeting.xml", MEETING_XML)})

    assert "GetMeeting?lMeetingId=" in start.text
    assert '<option value="" selected>' in start.text
    assert f"Is this a meeting of the {elsewhere}?" in preview.text


def test_unclear_outcome_can_be_entered_once(elsewhere, clerk):
    import_meeting(published=moderngov.read(MEETING_XML), body=elsewhere, by=approval_rounds.BY)
    budget = AgendaItem.objects.get(title="Budget")
    url = reverse("governance_admin:act", args=["item", budget.pk, "outcome"])
    data = {"outcome": "approved_with_conditions", "wording": "That the budget be approved, if the Secretary agrees."}
    assert url in officers.text(clerk.get(get_item_url(budget)))

    clerk.post(url, data)
    again = clerk.post(url, data)

    decision = budget.decisions.get()
    assert (decision.outcome, decision.basis, decision.wording) == (data["outcome"], "imported", data["wording"])
    assert "was already recorded" in officers.text(again)


def test_invalid_meeting_file_is_rejected(elsewhere, clerk):
    url = reverse("governance_admin:import-meeting")

    response = clerk.post(url, {"body": elsewhere.pk, "file": SimpleUploadedFile("meeting.xml", b"no xml")})

    assert response.status_code == 422
    assert "This is not Modern.gov’s XML" in officers.text(response)


def test_decision_import_preview_lists_rejected_rows(cast, clerk):
    table = "body,outcome,source,title\nSEND Board,approved,A paper,The plan\nNobody,approved,A paper,The plan\n"
    url = reverse("governance_admin:import-decisions")

    tried = clerk.post(url, {"file": SimpleUploadedFile("past.csv", table.encode("utf-16"))})
    assert "1 added, 0 changed, 0 unchanged, 0 gone, 1 refused" in officers.text(tried)
    assert "refused line 3: body: “Nobody” was not found." in officers.text(tried)
    assert "<li>SEND Board, date not stated: approved, The plan</li>" in officers.text(tried)
    assert not Decision.records.exists()

    officers.confirm_import(clerk, tried)
    assert Decision.records.get().title == "The plan"


def test_unreadable_csv_is_rejected_at_preview(cast, clerk):
    table = "body,outcome,source,title\nSEND Board,approved,A paper,The pl\x00an\n"

    tried = clerk.post(
        reverse("governance_admin:import-decisions"), {"file": SimpleUploadedFile("past.csv", table.encode())}
    )

    assert tried.status_code == 422
    assert "is not text at line 2" in officers.text(tried)


def test_only_clerks_can_import(cast):
    chair = officers.signed_in(cast.chair)

    for name in ("import-meeting", "import-decisions"):
        assert "You must be the clerk of a" in officers.text(chair.get(reverse(f"governance_admin:{name}")))
