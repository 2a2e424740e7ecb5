"""User text stays text in the CSV and XLSX exports of Wagtail's reports and of our own lists."""

import csv
import io

import pytest
from django.utils import timezone
from openpyxl import load_workbook
from wagtail.admin.views.mixins import SpreadsheetExportMixin
from wagtail.contrib.redirects.models import Redirect
from wagtail.log_actions import log
from wagtail.models import Page

from localoffer.models import Service

EXPORTS = [
    "/admin/reports/site-history/",
    "/admin/reports/locked/",
    "/admin/redirects/",
    "/admin/service/",
]


@pytest.fixture
def download(client, administrator, home):
    """Return a function that puts a text into every export and downloads one of them."""
    client.force_login(administrator)

    def get(url, export_format, text):
        now = timezone.now()
        Page.objects.filter(pk=home.pk).update(
            title=text, draft_title=text, locked=True, locked_at=now, last_published_at=now
        )
        log(Page.objects.get(pk=home.pk), "wagtail.edit", user=administrator)
        Redirect.objects.create(old_path=text, redirect_link="https://example.org/")
        Service.objects.bulk_create([Service(name=text, slug="club")])
        return client.get(url, {"export": export_format}).getvalue()

    return get


@pytest.mark.parametrize("url", EXPORTS)
def test_a_formula_is_escaped_in_csv(download, url):
    rows = csv.reader(io.StringIO(download(url, "csv", "=1+1").decode("utf-8-sig")))

    assert {cell for row in rows for cell in row if "1+1" in cell} == {"'=1+1"}


@pytest.mark.parametrize("url", EXPORTS)
def test_a_formula_with_a_control_character_is_a_string_in_xlsx(download, url):
    sheet = load_workbook(io.BytesIO(download(url, "xlsx", "=1+1\x0b+2"))).active

    found = {(cell.value, cell.data_type) for row in sheet for cell in row if "1+1" in str(cell.value)}
    assert found == {("=1+1 +2", "s")}


@pytest.mark.everyday
def test_headings_are_escaped_and_numbers_are_not():
    class Export(SpreadsheetExportMixin):
        list_export = ["real"]
        export_headings = {"real": "=1+1"}

    assert b"".join(Export().stream_csv([-5])).split() == [b"'=1+1", b"-5"]
