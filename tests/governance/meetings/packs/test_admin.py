"""The clerk's check of a pack before publishing."""

from io import BytesIO

import docx
import pytest
from django.urls import reverse

from governance.meetings.actions import agenda
from governance.meetings.admin.papers import PublishForm
from governance.models import PackLayout
from tests.governance.meetings.packs.support import admin_pack_url, build_word_file, download_pack, read_pages
from tests.governance.support import officers

pytestmark = pytest.mark.usefixtures("pack_folder")


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def test_clerk_checks_the_draft_and_is_warned_before_publishing(client, meeting, by, attach, caplog):
    attach("waits.docx", build_word_file())
    attach("data.csv", b"a,b")
    clerk = officers.signed_in(by, role=officers.GROUPS["clerk"])

    check = clerk.get(reverse("governance_admin:printed", args=[meeting.pk, "pack"]))
    publish_url = reverse("governance_admin:act", args=["meeting", meeting.pk, "publish"])
    publish = clerk.post(publish_url, {"short_notice_reason": ""})

    for page in map(officers.words, (check, publish)):
        assert "contains comments and hidden text" in page
        assert "A .csv file cannot be printed" in page
    assert "base64" not in caplog.text
    assert "Comments were left out" in officers.words(check)
    assert all("DRAFT" in page for page in read_pages(clerk.get(admin_pack_url(meeting, "pack"))).values())
    assert download_pack(client, meeting).status_code == 404
    assert not PackLayout.objects.exists()
    checkbox = publish.context["form"].fields["publish_originals"].widget
    clerk.post(publish_url, {"publish_originals": checkbox.attrs["value"]})
    assert client.get(f"/meetings/{meeting.pk}/pack/").status_code == 200


def test_word_file_too_large_to_check_needs_the_clerks_tick(meeting, attach, monkeypatch):
    docx.Document().save(file := BytesIO())
    attach("report.docx", file.getvalue())
    monkeypatch.setattr("signpost.inputs.limits.MAX_WORD_ELEMENTS", 1)

    assert PublishForm({}, about=meeting).has_error("publish_originals", "required")


def test_clerk_is_told_of_a_character_missing_from_the_agenda(meeting, by, submission):
    agenda.list_item(meeting=meeting, submission=submission, by=by)
    agenda.list_item(meeting=meeting, title="Travel \U0003fff0", by=by)
    clerk = officers.signed_in(by, role=officers.GROUPS["clerk"])

    assert "U+3FFF0" in clerk.get(reverse("governance_admin:meeting-packs", args=[meeting.pk])).text
