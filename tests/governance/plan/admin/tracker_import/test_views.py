"""The screen that previews and imports a tracker."""

from datetime import date
from io import BytesIO

import pytest
from django.urls import reverse
from openpyxl import Workbook

from governance.models import PlanAction
from tests.governance.support import officers
from tests.governance.support.trackers import preview_upload


@pytest.fixture(scope="module")
def module_data(existing_plan_data):
    return existing_plan_data


@pytest.fixture
def year(initial_data):
    return initial_data["year"]


def test_a_workbook_with_the_templates_headings_is_previewed_and_then_imported(send_board, year):
    lead = officers.signed_in(send_board.lead, role="Lead officer")
    workbook, file = Workbook(), BytesIO()
    workbook.active.append(lead.get(reverse("plan_import_admin:template")).content.decode("utf-8-sig").split(","))
    workbook.active.append([2, "Train staff", "", send_board.chair.name, "Head of SEND", date(2027, 2, 1)])
    workbook.active.append([None, "Publish a calendar", "", send_board.chair.name, "", date(2027, 3, 1)])
    workbook.active.merge_cells("A2:A3")
    workbook.save(file)

    preview = preview_upload(lead, year, file)
    assert "1 February 2027" in preview.text
    assert not PlanAction.objects.exists()

    officers.confirm_import(lead, preview)
    action, under_the_merged_priority = PlanAction.objects.order_by("pk")
    assert (action.reference, action.owner, action.owner_title) == ("2.1", send_board.chair, "Head of SEND")
    assert under_the_merged_priority.reference == "2.2"
