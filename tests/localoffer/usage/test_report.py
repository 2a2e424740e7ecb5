"""The Use of the site report, and the totals in the annual report and on a provider's page."""

import csv
import io
from datetime import date

import docx
import pytest

from cms.models import HomePage, PrivacySettings, StandardPage
from localoffer.models import DailyTotal, GuidePage, Measure, Provider, ProviderAccess, Service
from localoffer.reports.annual_report import build_annual_report
from localoffer.reports.exports import as_csv
from localoffer.usage.selectors import Month, list_not_found
from signpost.dates import AcademicYear
from tests.accounts import signed_in
from tests.localoffer.providers.support import sign_in_as, url_for
from tests.localoffer.support.council import TODAY, page, text

pytestmark = pytest.mark.usefixtures("council")

REPORT = "/admin/reports/use-of-the-site/"
SEPTEMBER = date(2026, 9, 30)
OCTOBER = date(2026, 10, 5)


def add(day, measure, count, key=""):
    DailyTotal.objects.create(day=day, measure=measure, key=key, count=count)


@pytest.fixture
def clinic(council):
    listing = Service.objects.get(name="Sleep clinic")
    add(SEPTEMBER, Measure.VIEWS, 7)
    add(OCTOBER, Measure.VIEWS, 1200)
    add(OCTOBER, Measure.SEARCHES, 80)
    add(OCTOBER, Measure.GUIDE, 31, GuidePage.objects.get(title="Sleep").translation_key)
    add(OCTOBER, Measure.LISTING, 22, listing.pk)
    add(OCTOBER, Measure.LISTING, 9, Service.objects.get(name="Closed pool").pk)
    add(OCTOBER, Measure.NOT_FOUND, 5, "Ice skating")
    add(OCTOBER, Measure.NOT_FOUND, 4, "Archery")
    return listing


def test_an_editor_downloads_last_months_figures(clinic):
    editor = signed_in("Editor")
    link = page(editor, "/admin/reports/").select_one(f'a[href="{REPORT}"]')

    screen = page(editor, link["href"]).select_one(".usage-report")
    sheet = editor.get(REPORT, {"download": "csv"})
    word = docx.Document(io.BytesIO(editor.get(REPORT, {"download": "docx"}).content))

    figures = {(row[1], row[3]) for row in csv.reader(io.StringIO(sheet.text))}
    expected = {("Page views", "1,200"), ("Searches", "80"), ("Sleep", "31"), ("Sleep clinic", "22")}
    assert figures >= expected | {("Ice skating", "5")}
    assert "use-of-the-site-october-2026.csv" in sheet["Content-Disposition"]
    in_word = [cell.text for table in word.tables for row in table.rows for cell in row.cells]
    for shown in (text(screen), sheet.text, in_word):
        assert "Ice skating" in shown
        assert "Archery" not in shown
    assert screen.select_one("img[alt]")
    assert word.inline_shapes


def test_every_page_is_ranked_against_the_month_before(clinic):
    buses = HomePage.objects.get().add_child(instance=StandardPage(title="School buses"))
    add(OCTOBER, Measure.PAGE, 90, buses.translation_key)
    add(SEPTEMBER, Measure.PAGE, 6, buses.translation_key)
    add(OCTOBER, Measure.PAGE, 40, "localoffer:whats-on")
    add(SEPTEMBER, Measure.LISTING, 25, clinic.pk)
    editor = signed_in("Editor")

    screen = text(page(editor, REPORT).main)
    sheet = editor.get(REPORT, {"download": "csv"}).text

    assert "School buses 90 6 Up 84 What’s on 40 0 Up 40 Sleep 31 Not counted" in screen
    assert "Sleep clinic 22 25 Down 3" in screen
    assert "Page views 1,200 7" in screen
    assert "Most read pages,School buses,September 2026,6" in sheet


@pytest.mark.everyday
def test_a_year_is_shown_by_month(clinic):
    screen = text(page(signed_in("Lead officer"), REPORT, period="2026-27").main)

    assert "Page views 1,207" in screen
    assert "Sep 2026 7 0 Oct 2026 1,200 80" in screen


@pytest.mark.parametrize(("in_other_months", "in_year"), [((2,), 6), ((2, 3), 11)])
def test_a_small_count_cannot_be_found_by_subtracting_months_from_a_year(settings, in_other_months, in_year):
    add(OCTOBER, Measure.NOT_FOUND, 6, "Archery")
    for day, count in zip((SEPTEMBER, TODAY), in_other_months, strict=False):
        add(day, Measure.NOT_FOUND, count, "Archery")
    settings.TODAY = date(2026, 12, 1)

    assert list_not_found(AcademicYear(2026)) == [("Archery", in_year)]
    assert list_not_found(Month.containing(SEPTEMBER)) == []


def test_this_months_failed_searches_are_not_shown():
    add(OCTOBER, Measure.NOT_FOUND, 6, "Archery")
    add(TODAY, Measure.NOT_FOUND, 9, "Archery")

    assert list_not_found(AcademicYear(2026)) == [("Archery", 6)]
    assert list_not_found(Month.containing(TODAY)) == []


def test_a_report_with_no_figures_says_why():
    PrivacySettings.objects.update(counts_usage=False)
    editor = signed_in("Editor")

    screen = text(page(editor, REPORT, period="nonsense").main)

    assert "Counting is off" in screen
    assert "No views were counted" in screen
    assert "No views were counted" in editor.get(REPORT, {"period": "2026-10", "download": "csv"}).text
    assert signed_in("Moderator").get(REPORT).status_code == 302


def test_the_annual_report_has_the_totals_of_a_year_that_was_counted(clinic):
    counted = as_csv(build_annual_report(AcademicYear(2026), today=TODAY))
    earlier = as_csv(build_annual_report(AcademicYear(2025), today=TODAY))

    assert 'How much this website was used,Page views,Total,"1,207"' in counted
    assert "How much this website was used" not in earlier


def test_a_provider_sees_only_their_own_listings_views(clinic, client):
    provider = Provider.objects.create(email="clinic@example.org", joined_on=TODAY, terms_accepted_on=TODAY)
    ProviderAccess.objects.create(provider=provider, service=clinic, given_on=TODAY)
    sign_in_as(client, provider)
    url = url_for("provider-listing", clinic.slug)

    assert text(page(client, url).select_one("#views")) == "October 2026 22 September 2026 0"

    Service.objects.filter(pk=clinic.pk).update(is_about_danger=True)
    assert page(client, url).select_one("#views") is None
