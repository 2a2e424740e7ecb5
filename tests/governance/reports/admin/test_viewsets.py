"""Writing, downloading and attaching reports in the admin."""

from io import BytesIO
from zipfile import ZipFile

import pytest
from django.urls import reverse

from governance.models import BoardReport, Paper
from governance.ui.meeting_steps import Step, get_step_url
from tests import accounts
from tests.governance.reports.conftest import save
from tests.governance.support import officers


def url(name, *args):
    return reverse(f"governance_reports:{name}", args=args)


def test_an_officer_writes_edits_and_removes_a_note(send_board):
    client = officers.signed_in(send_board.lead, role="Lead officer")
    data = {
        "title": "Refresh",
        "body": send_board.body.pk,
        "as_at": "2025-03-13",
        "purpose": "Why.",
        "recommendations": "Do.",
    }

    rejected = client.post(url("add", "briefing_note"), data)
    assert set(rejected.context["form"].errors) == {"health_inequalities"}
    assert "Why." in officers.text(rejected)

    data["health_inequalities"] = "None."
    assert "4.1 None." in officers.words(client.post(url("add", "briefing_note"), data, follow=True))

    note = BoardReport.objects.get()
    client.post(url("edit", note.pk), data | {"title": "Renamed"})
    client.post(url("remove", note.pk))
    assert list(note.history.values_list("title", "is_removed")) == [
        ("Renamed", True),
        ("Renamed", False),
        ("Refresh", False),
    ]
    assert client.get(url("detail", note.pk)).status_code == 404


def test_a_chair_cannot_change_a_report(send_board):
    note = save(send_board)

    assert officers.signed_in(send_board.chair, role="Chair").post(url("remove", note.pk)).status_code == 422
    assert not BoardReport.objects.get().is_removed


def test_auditor_downloads_the_pack_and_an_invalid_date_is_rejected(send_board):
    client = accounts.signed_in("Auditor")

    response = client.get(url("pack"), {"as_at": "2025-03-13"})

    assert b"As at 13 March 2025" in ZipFile(BytesIO(response.getvalue())).read("index.html")
    assert "Enter a real date" in officers.text(client.get(url("pack"), {"as_at": "soon"}, follow=True))


@pytest.mark.parametrize("kind", [*BoardReport.Kind, None])
def test_the_clerk_attaches_a_report_in_one_step(send_board, upcoming_item, kind):
    page = url("detail", save(send_board, kind).pk) if kind else url("detail")

    response = officers.signed_in(send_board.clerk, role="Governance officer").post(
        page, {"agenda_item": upcoming_item.pk}
    )

    assert response.url == get_step_url(upcoming_item.meeting, Step.AGENDA)
    paper = upcoming_item.papers.get()
    assert paper.title.startswith(kind.label if kind else "Inspection pack")
    assert paper.file.name.endswith((".pdf", ".docx"))


def test_only_the_clerk_attaches_a_report(send_board, upcoming_item):
    client = officers.signed_in(send_board.lead, role="Lead officer")

    response = client.post(url("detail", save(send_board).pk), {"agenda_item": upcoming_item.pk})

    assert response.context["form"].has_error("agenda_item", "invalid_choice")
    assert not Paper.objects.exists()
