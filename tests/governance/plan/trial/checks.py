"""Tests that need `declarations`. `test_declarations.py` runs them in a process of their own."""

from io import BytesIO

import pytest
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from cms.find.meetings import PlanActionSource
from governance.models import BoardReport
from governance.plan.actions import progress
from governance.plan.exports import plan_workbook
from governance.reports import briefing_note, highlight
from governance.reports.round_status import describe_direction
from signpost.exports.outline import as_text
from tests.governance.support import approval_rounds, plans
from tests.governance.support.trackers import preview_upload


@pytest.fixture
def plan(cast):
    plan = plans.draft_plan(cast)
    approval_rounds.adopt(cast, plan.year.edition)
    plan.action.refresh_from_db()
    return plan


def test_the_status_reaches_forms_pages_reports_and_workbooks(cast, lead, client, plan):
    assert 'value="paused"' in lead.get(reverse("plan_admin:update", args=[plan.action.pk])).text
    progress.add_update(action=plan.action, status="paused", text="Waiting for a grant.", by=cast.lead)

    assert "paused" in client.get(plan.year.get_absolute_url()).text.lower()
    public = client.get(plan.priority.get_absolute_url())
    for page in (public, lead.get(reverse("plan_admin:year", args=[plan.year.pk]))):
        assert "Paused" in page.text
        assert "plan-status--amber" in page.text
    today = timezone.localdate()
    for kind in (briefing_note, highlight):
        assert "is paused" in as_text(kind.build(BoardReport(body=cast.board, title="Progress", as_at=today), today))
    sheet = load_workbook(BytesIO(plan_workbook.for_plan(plan.year.pk)[1]))["Progress"]
    [cell] = [cell for row in sheet for cell in row if cell.value == "Paused"]
    assert cell.fill.fgColor.rgb.endswith(plan_workbook.FILLS["amber"])
    assert describe_direction("amber", "paused").startswith("↓ Worse")


def test_the_status_is_imported(cast, lead):
    plan = plans.draft_plan(cast)
    rows = f"Priority,Action,Due date,Status,Progress\n1,Travel training,{plan.year.ends_on},On hold,No grant yet"

    assert "Paused" in preview_upload(lead, plan.year, BytesIO(rows.encode())).text


def test_search_and_correct_read_the_text_details(lead, plan):
    form = lead.get(reverse("plan_admin:correct-item", args=["action", plan.action.pk])).context["form"]

    for names in (form.fields, PlanActionSource.text_fields):
        assert "own_reference" in names
        assert not {"success_measure", "reminded_on"} & set(names)
