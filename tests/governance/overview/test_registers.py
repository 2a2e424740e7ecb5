"""Listing, filtering and exporting the registers."""

import csv
from datetime import date
from io import BytesIO, StringIO

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse
from openpyxl import load_workbook

from governance.approvals.actions import historic
from governance.core.ledger import chain
from governance.documents.actions import editions
from governance.meetings.actions import action_items, work_programme
from governance.models import Document
from governance.states import EditionState
from governance.ui import site
from tests import accounts
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers
from tests.governance.support.registers import module_data, register_url

__all__ = ["module_data"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize("register", site.get_registers(), ids=lambda register: register.name)
def test_every_register_lists_filters_and_exports(cast, decision, register):
    making.cabinet()
    auditor = accounts.signed_in("Auditor")
    url = register.get_url("index")
    headings = list(register.export_headings.values())

    listed = auditor.get(url)
    filtered = auditor.get(url, dict.fromkeys(register.list_filter, "x"))
    table = auditor.get(url, {"export": "csv"}).content.decode("utf-8-sig")
    sheet = load_workbook(BytesIO(b"".join(auditor.get(url, {"export": "xlsx"}).streaming_content)))

    assert listed.status_code == filtered.status_code == 200
    assert f"{url}?export=csv" in listed.text
    assert "ordering=" not in listed.text
    assert next(csv.reader(StringIO(table))) == headings
    assert [cell.value for cell in next(sheet.active.iter_rows())] == headings
    indexes = [auditor.get(reverse(name)) for name in ("governance_admin:registers", "more-index")]
    assert any(url in index.text for index in indexes)


def test_excel_export_strips_control_characters(cast):
    work_programme.plan_item(body=cast.board, title="School\x0bmeals", by=cast.clerk)

    answer = accounts.signed_in("Auditor").get(register_url("work-programme"), {"export": "xlsx"})

    sheet = load_workbook(BytesIO(b"".join(answer.streaming_content)))
    assert "School meals" in [cell.value for cell in sheet.active["A"]]


def test_the_tracker_shows_review_dates_in_due_order(cast):
    for name, review_by in (("evaluation", date(2030, 1, 1)), ("plan", None), ("strategy", date(2020, 1, 1))):
        document = editions.create_document(
            title=name, slug=name, kind=Document.Kind.STRATEGY, overseen_by=cast.board, by=approval_rounds.BY
        )
        edition = historic.import_edition(
            document=document,
            slug="2019",
            title=f"The {name} of 2019",
            state=EditionState.IN_FORCE,
            period_ends=date(2022, 12, 31),
            source="A paper",
            by=approval_rounds.BY,
        )
        edition.review_by = review_by
        chain.save_with_entry(edition, action="edition.review_set", by=approval_rounds.BY)

    read = officers.words(accounts.signed_in("Auditor").get(reverse("governance_admin:editions")))

    assert "1 Jan 2020 Overdue Past its end date" in read
    titles = [f"The {name} of 2019" for name in ("strategy", "plan", "evaluation")]
    assert sorted(titles, key=read.index) == titles


def test_a_register_is_filtered_without_any_script(cast):
    page = BeautifulSoup(accounts.signed_in("Auditor").get(register_url("actions")).content, "html.parser")

    form = page.select_one('form[aria-label="Filter the register"]')
    assert form["method"] == "get"
    assert {field["name"] for field in form.select("select, input")} == {"body", "state", "owner"}
    assert form.select_one('button[type="submit"]').text == "Filter"
    assert not page.select('[data-controller="w-drilldown"]')


def test_a_register_is_filtered_by_its_body(cast):
    for body in (cast.board, cast.wellbeing):
        action_items.assign_action(body=body, text=f"Write to {body}", owner=cast.lead, by=cast.clerk)
    auditor = accounts.signed_in("Auditor")

    found = officers.text(auditor.get(register_url("actions"), {"body": cast.board.pk}))

    assert "Write to SEND Board" in found
    assert "Write to Health and Wellbeing Board" not in found


def test_csv_export_escapes_formulas(cast):
    action_items.assign_action(body=cast.board, text="=HYPERLINK(0)", owner=cast.lead, by=cast.clerk)

    table = accounts.signed_in("Auditor").get(register_url("actions"), {"export": "csv"}).text

    assert list(csv.reader(StringIO(table)))[1][0] == "'=HYPERLINK(0)"
