"""Upload a table of local figures."""

from datetime import UTC, date, datetime
from io import BytesIO

import pytest
from bs4 import BeautifulSoup
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from openpyxl import Workbook

from governance.audit import integrity
from governance.core.ledger import chain
from governance.indicators import actions
from governance.models import Indicator, Reading
from signpost.inputs import limits
from tests import accounts
from tests.factories import governance as making
from tests.governance.indicators import tables
from tests.governance.indicators.tables import BY, set_council
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db

URL = "/admin/indicators/figures/"
HEADINGS = "Indicator,Period,Value,Type\n"


@pytest.fixture(scope="module")
def module_data(module_db):
    for slug, title, fields in (
        ("spending", "High needs spending", {"unit": "pounds"}),
        ("appeals", "Appeals", {"frequency": "quarterly"}),
        ("on-time", "Reviews on time", {"unit": "percent", "frequency": "monthly", "is_public": False}),
        ("plans", "EHC plans", {"import_column": "ehcplans"}),
    ):
        actions.save_indicator(indicator=Indicator(slug=slug, title=title, **fields), by=BY)
    return {"cast": approval_rounds.boards()}


@pytest.fixture
def lead(cast, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    set_council("E08000026")
    with making.clock(datetime(2041, 1, 15, tzinfo=UTC)):
        yield officers.signed_in(cast.lead)


def preview(client, rows):
    content = rows if isinstance(rows, bytes) else (HEADINGS + rows).encode()
    return client.post(URL, {"file": SimpleUploadedFile("figures.csv", content)})


def upload(client, rows):
    response = preview(client, rows)
    officers.confirm_import(client, response)
    return read_rows(response)


def read_rows(response):
    rows = BeautifulSoup(response.content, "html.parser").select("tbody tr")
    return [[cell.get_text() for cell in row.select("td")] for row in rows]


def test_the_preview_says_what_each_figure_is_and_who_will_see_it(lead):
    head = chain.head()
    rows = (
        'High needs spending,2039-40,"£4,200,000",\n'
        "spending,2040/41,£4.9m,\n"
        "APPEALS,Q1 2040/41,3,\n"
        "https://example.org/plan/indicators/appeals/,Q4 2040/41,12,So far\n"
        "Reviews on time,Nov-40,63%,\n"
        "Reviews on time,Dec-40,,\n"
    )

    response = preview(lead, rows)

    assert read_rows(response) == [
        ["2039/40", "£4,200,000", "Actual", "New", "Yes"],
        ["2040/41", "£4,900,000", "Forecast", "New", "No, until you publish the forecast"],
        ["April to June 2040", "3", "Actual", "New", "Shown as “Suppressed”, because it is under 5"],
        ["January to March 2041", "12", "Figure so far", "New", "Yes"],
        ["November 2040", "63%", "Actual", "New", "No, the indicator is private"],
    ]
    assert "will use financial years" in officers.text(response)
    assert (chain.head(), Reading.objects.count()) == (head, 0)

    officers.confirm_import(lead, response)

    assert Reading.objects.count() == 5
    public = lead.get(reverse("governance:indicator-csv", args=["spending"])).getvalue()
    assert b"4200000" in public
    assert b"4900000" not in public
    assert integrity.verify().is_whole


def test_the_same_file_changes_nothing_and_a_correction_shows_the_old_figure(lead):
    rows = "Appeals,Q1 2040/41,20,\nAppeals,Q4 2040/41,12,Figure so far\nspending,2040/41,£5m,\n"
    upload(lead, rows)
    head = chain.head()

    assert {row[3] for row in upload(lead, rows)} == {"Unchanged"}
    assert chain.head() == head
    assert upload(lead, "Appeals,Q1 2040/41,21,")[0][3] == "Replaces 20"
    assert Reading.objects.get(value=21).previous_value == 20


def test_a_forecast_left_in_the_file_does_not_become_the_actual(lead, cast):
    upload(lead, "spending,2040/41,£5m,")

    with making.clock(datetime(2041, 5, 1, tzinfo=UTC)):
        later = officers.signed_in(cast.lead)
        assert upload(later, "spending,2040/41,£5m,")[0][2:4] == ["Forecast", "Unchanged"]


def answer(client, url, choice):
    """Answer the question about the first row, and confirm the preview that follows."""
    key = client.post(url, {"line_2": choice}).context["choices"]
    client.post(url, {"line_2": choice, "confirm": key})


@pytest.mark.parametrize("row", ["spending,2040/41,£6m,", "spending,2040/41,£5m,Actual"])
@pytest.mark.parametrize(("choice", "label"), [("keep", "private forecast"), ("replace", "")])
def test_a_private_forecast_becomes_the_actual_only_if_the_officer_agrees(lead, cast, row, choice, label):
    upload(lead, "spending,2040/41,£5m,")

    with making.clock(datetime(2041, 5, 1, tzinfo=UTC)):
        later = officers.signed_in(cast.lead)
        url = preview(later, row).url
        assert "Keep the private forecast of £5,000,000" in officers.words(later.get(url))
        assert later.post(url).context["form"].has_error("line_2", "required")
        answer(later, url, choice)

    assert Reading.objects.get().label == label


@pytest.mark.parametrize(("choice", "value"), [("keep", 140), ("replace", 150)])
def test_a_local_figure_replaces_the_dfes_only_if_the_officer_agrees(lead, choice, value):
    indicator, _ = tables.load(tables.row(2024, 140))

    url = preview(lead, f"{indicator.slug},2024,150,").url
    assert "Keep the Department for Education’s figure of 140" in officers.words(lead.get(url))
    answer(lead, url, choice)

    assert indicator.readings.get().value == value


def test_an_old_preview_does_not_overwrite_a_figure_saved_since(lead):
    old_preview = preview(lead, "Appeals,Q1 2040/41,20,")
    upload(lead, "Appeals,Q1 2040/41,25,")

    response = officers.confirm_import(lead, old_preview)

    assert Reading.objects.get().value == 25
    assert "Nothing was saved" in officers.words(response)
    assert read_rows(response)[0][3] == "Replaces 25"
    officers.confirm_import(lead, response)
    assert Reading.objects.get().value == 20


def test_bad_rows_are_named_and_nothing_is_saved(lead):
    rows = (
        "Appeals,Q1 2040/41,20\nAppeals,Apr-Jun 2040,20\nApeals,Q2 2040/41,9\nAppeals,Q2 2040,9\non-time,May 2040,101"
    )

    errors = preview(lead, rows).context["form"].non_field_errors()

    assert [error[:6] for error in errors] == ["Line 3", "Line 4", "Line 5", "Line 6"]
    assert "Did you mean “Appeals”?" in errors[1]
    assert not Reading.objects.exists()


def test_too_many_rows_are_refused(lead):
    response = preview(lead, "Appeals,Q1 2040/41,\n" * (limits.MAX_LOCAL_FIGURE_ROWS + 1))

    assert "Split it" in officers.text(response)


def test_excel_dates_and_percentages(lead):
    workbook = Workbook()
    workbook.active.append(["Indicator", "Month", "Figure"])
    workbook.active.append(["Reviews on time", date(2040, 10, 1), 0.635])
    workbook.active["C2"].number_format = "0.0%"
    workbook.save(file := BytesIO())

    assert upload(lead, file.getvalue())[0][:2] == ["October 2040", "63.5%"]


def test_the_template_lists_what_is_due_and_can_be_uploaded(lead):
    upload(lead, "Appeals,Q1 2040/41,20,")

    template = lead.get(reverse("indicators_admin:figures-template")).content

    assert b"Appeals,July to September 2040,," in template
    assert b"April to June 2040" not in template
    assert b"EHC plans" not in template
    assert len(upload(lead, template.replace(b",,", b",50,"))) == template.count(b",,")
    assert URL in lead.get(reverse("indicators_admin:index")).content.decode()


def test_an_auditor_cannot_upload(lead):
    assert preview(accounts.signed_in("Auditor"), "Appeals,Q1 2040/41,20,").status_code != 200
    assert not Reading.objects.exists()


def test_a_preview_opens_no_transaction(lead):
    upload(lead, "Appeals,Q1 2040/41,20,")

    with CaptureQueriesContext(connection) as queries:
        response = preview(lead, "Appeals,Q1 2040/41,21,\nAppeals,Q2 2040/41,22,")

    assert [row[3] for row in read_rows(response)] == ["Replaces 20", "New"]
    assert [query["sql"] for query in queries if not query["sql"].startswith("SELECT")] == []


def test_the_first_row_decides_a_new_indicators_type_of_year(lead):
    rows = "spending,2037/38 academic year,£5m,\nspending,2038/39,£5m,\nspending,2039/40 financial year,£5m,"

    [error] = preview(lead, rows).context["form"].non_field_errors()

    assert error.startswith("Line 4: This indicator uses academic years")


@pytest.mark.parametrize(("choice", "count"), [("keep", 1), ("replace", 2)])
@pytest.mark.parametrize(("value", "doubt"), [("74100", "947 times smaller"), ("7410000000", "106 times larger")])
def test_a_figure_of_a_very_different_size_is_a_question(lead, value, doubt, choice, count):
    upload(lead, "spending,2038/39,£70.2m,")

    url = preview(lead, f"spending,2039/40,{value},").url
    assert f"{doubt} than £70,200,000" in officers.words(lead.get(url))
    assert lead.post(url).context["form"].has_error("line_2", "required")
    answer(lead, url, choice)

    assert Reading.objects.count() == count


def test_spending_is_compared_with_its_budget_in_the_same_file(lead):
    spending = Indicator.objects.get(slug="spending")
    spending.compare_with = actions.save_indicator(
        indicator=Indicator(slug="budget", title="Budget", unit="pounds"), by=BY
    )
    spending.is_compared_with_budget = True
    actions.save_indicator(indicator=spending, by=BY)

    url = preview(lead, "spending,2039/40,74100,\nbudget,2039/40,£70m,").url

    assert "smaller than £70,000,000 (Budget, 2039/40)" in officers.words(lead.get(url))


@pytest.mark.parametrize("title", ["High needs monitoring (£000)", "Spending £’000s", "Spending in £m"])
def test_a_table_in_thousands_is_refused(lead, title):
    response = preview(lead, f"{title}\n\n{HEADINGS}spending,2039/40,74100,".encode())

    assert "gives a scale" in response.context["form"].non_field_errors()[0]


def test_a_cell_shown_in_millions_is_read_in_full(lead):
    workbook = Workbook()
    workbook.active.append(["Indicator", "Period", "Value"])
    workbook.active.append(["spending", "2039/40", 74.1])
    workbook.active["C2"].number_format = '"£"0.0"m"'
    workbook.save(file := BytesIO())

    upload(lead, file.getvalue())

    assert Reading.objects.get().value == 74_100_000


def test_less_than_is_not_more_than(lead):
    actions.save_indicator(indicator=Indicator(slug="waits", title="Children waiting <18 weeks"), by=BY)

    [error] = preview(lead, "Children waiting >18 weeks,2039/40,500,").context["form"].non_field_errors()

    assert "There is no indicator called" in error
    assert upload(lead, "children waiting < 18 weeks,2039/40,500,")[0][3] == "New"


def test_the_preview_shows_accented_words(lead):
    response = preview(lead, "Indicator,Period,Value,Note\nAppeals,Q1 2040/41,20,From Zoë’s café\n".encode("cp1252"))

    assert "these words: café, Zoë’s." in officers.words(response)
