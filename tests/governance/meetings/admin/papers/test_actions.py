"""Adding, replacing and publishing papers."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from governance.models import Paper
from governance.ui.record_urls import get_item_url
from tests.governance.support import officers
from tests.governance.support.meeting_actions import page, post_action, upcoming_meeting, upload

__all__ = ["upcoming_meeting"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(quorate_board_data):
    return quorate_board_data


def test_the_papers_go_out_from_the_meetings_page(clerk, upcoming_meeting):
    shown = officers.text(clerk.get(page(upcoming_meeting)))
    assert "The papers are due on" in shown
    assert "Publish agenda and papers" in shown

    post_action(clerk, upcoming_meeting, "publish", short_notice_reason="")

    assert Paper.objects.get().published_at
    shown = officers.text(clerk.get(page(upcoming_meeting)))
    assert "clear days before the meeting; 5 are required." in shown
    assert "Publish agenda and papers" not in shown


def test_paper_is_listed_supplied_and_replaced(clerk, upcoming_meeting):
    item = upcoming_meeting.agenda.get()
    post_action(clerk, item, "paper", title="Costs")
    costs = Paper.objects.get(title="Costs")
    assert 'Costs<span class="governance-quiet"> to follow' in officers.text(clerk.get(get_item_url(item)))

    post_action(clerk, costs, "upload", file=upload())
    post_action(clerk, costs, "correct", file=upload(b"without the slip"), why="A sum was wrong.")

    assert Paper.objects.get(replaces=costs).title == "Costs"
    assert Paper.objects.filter(title="Costs").count() == 2


def test_mismatched_file_type_is_rejected_and_input_preserved(clerk, upcoming_meeting):
    response = post_action(
        clerk, upcoming_meeting.agenda.get(), "paper", title="Costs", file=SimpleUploadedFile("report.docx", b"no")
    )

    assert response.status_code == 422
    assert "do not match its file type" in officers.text(response)
    assert 'value="Costs"' in officers.text(response)
    assert not Paper.objects.filter(title="Costs").exists()
