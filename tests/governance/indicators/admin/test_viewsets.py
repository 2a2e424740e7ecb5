"""The admin screens for indicators."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from governance.audit import timeline
from governance.indicators import actions
from governance.models import Indicator, Reading
from tests import accounts
from tests.governance.indicators.tables import BY, INVENTED, load, row, table
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(two_boards):
    return two_boards


@pytest.fixture
def lead(cast, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    return officers.signed_in(cast.lead)


def test_an_officer_adds_an_indicator(lead):
    data = {"title": "Places", "slug": "places", "unit": "count", "projection_years": 0}

    response = lead.post("/admin/indicators/add/", data, follow=True)

    assert "Rowan Lead added the indicator Places" in officers.words(response)
    assert "slug" in lead.post("/admin/indicators/add/", data).context["form"].errors


def test_a_new_indicator_is_not_public_until_it_is_ticked(lead):
    assert not lead.get("/admin/indicators/add/").context["form"]["is_public"].value()


def test_an_edit_must_suit_the_readings_and_the_comparison(lead):
    indicator, _ = load(row(2024, 140))
    data = {"title": "Plans", "unit": "percent", "projection_years": 0, "compare_with": indicator.pk}

    response = lead.post(f"/admin/indicators/{indicator.pk}/edit/", data)

    assert set(response.context["form"].errors) == {"unit", "compare_with"}


def test_a_reading_is_added_corrected_and_deleted_with_a_history(lead):
    indicator, _ = load(row(2023, 50))
    data = {"area": "E08000026", "year_type": "Calendar year", "period": "2024", "value": "1,200"}

    lead.post(f"/admin/indicators/{indicator.pk}/readings/add/", data)
    reading = indicator.readings.get(period="2024", value=1200)
    lead.post(f"/admin/indicators/readings/{reading.pk}/edit/", {"value": "3"})
    assert indicator.readings.get(period="2024").value == 3
    lead.post(f"/admin/indicators/readings/{reading.pk}/delete/")

    assert indicator.readings.count() == 1
    assert [line.why for line in timeline.of_record(indicator)[-3:]] == [
        "Coventry, 2024: 1,200",
        "Coventry, 2024: from 1,200 to fewer than 5",
        "Coventry, 2024: fewer than 5",
    ]


def test_a_percentage_of_140_and_a_second_value_are_refused_beside_their_fields(lead):
    indicator, _ = load(row(2024, 50), unit="percent")
    data = {"area": "E08000026", "year_type": "Calendar year", "period": "2024", "value": "140"}

    response = lead.post(f"/admin/indicators/{indicator.pk}/readings/add/", data)

    assert set(response.context["form"].errors) == {"period", "value"}
    assert 'value="140"' in officers.text(response)
    assert indicator.readings.get().value == 50


def test_an_upload_is_previewed_then_imported_and_its_choices_are_remembered(lead, tmp_path):
    indicator = actions.save_indicator(indicator=Indicator(slug="plans", title="Plans"), by=BY)

    def upload():
        file = SimpleUploadedFile("caseload.csv", (INVENTED / "caseload.csv").read_bytes())
        return lead.post(f"/admin/indicators/{indicator.pk}/import/", {"file": file}).url

    url = upload()
    data = {field.name: field.initial or "" for field in lead.get(url).context["form"]} | {"column": "ehcplans"}
    preview = lead.post(url, data)
    assert "2024/25 Coventry 1,250" in officers.words(preview)
    data["confirm"] = preview.context["choices"]
    assert lead.post(url, data | {"column": "neet"}).status_code == 200
    assert "tell them apart" in officers.words(lead.post(url, data | {"filter_0": "", "filter_1": ""}))
    assert not Reading.objects.exists()

    lead.post(url, data)

    assert indicator.readings.get(area_code="E08000026", period="2024/25").value == 1250
    assert not list((tmp_path / "imports" / "pending").iterdir())
    assert lead.get(upload()).context["form"]["column"].initial == "ehcplans"


def test_a_doubtful_unit_must_be_confirmed_for_the_chosen_column(lead):
    indicator, _ = load(row(2023, 50))
    file = SimpleUploadedFile("ks2.csv", table(row(2024, "4,4"), columns="pt_rwm,rwm").read())
    url = lead.post(f"/admin/indicators/{indicator.pk}/import/", {"file": file}).url
    data = {"column": "rwm", "unit_confirmed_for": "rwm"}

    assert "may hold percentages" in lead.post(url, {"column": "rwm"}).text
    assert "seems to hold percentages" in lead.post(url, data | {"column": "pt_rwm"}).text
    lead.post(url, data | {"confirm": lead.post(url, data).context["choices"]})

    assert indicator.readings.count() == 2


def test_a_spreadsheet_that_is_not_a_dfe_table_is_refused(lead):
    indicator, _ = load(row(2024, 50))
    file = SimpleUploadedFile("appeals.csv", b"Year,Appeals\n2024,5")

    response = lead.post(f"/admin/indicators/{indicator.pk}/import/", {"file": file})

    assert response.context["form"].has_error("file", "unreadable")


def test_only_partnership_officers_make_changes(cast):
    indicator, _ = load(row(2024, 3))
    delete = f"/admin/indicators/readings/{indicator.readings.get().pk}/delete/"

    for client in (accounts.signed_in("Auditor"), officers.signed_in(cast.chair)):
        assert "3 in 2024" in officers.words(client.get("/admin/indicators/"))
        assert "3 in 2024" in client.get("/admin/indicators/", {"export": "csv"}).text
        client.post(delete)

    assert client.post(delete).status_code == 422
    assert indicator.readings.exists()


def test_a_quarterly_reading_is_chosen_from_a_list(lead):
    load(row(2024, 50))
    indicator = actions.save_indicator(indicator=Indicator(slug="waits", title="Waits", frequency="quarterly"), by=BY)
    url = f"/admin/indicators/{indicator.pk}/readings/add/"
    data = {"area": "E08000026", "period": lead.get(url).context["form"].fields["period"].choices[2][0], "value": "12"}

    lead.post(url, data)

    assert indicator.readings.get().period == data["period"]
    assert set(lead.post(url, data).context["form"].errors) == {"period"}


def test_the_web_address_defaults_to_the_title(lead):
    lead.post("/admin/indicators/add/", {"title": "High needs budget", "unit": "pounds", "projection_years": 0})

    assert Indicator.objects.get(title="High needs budget").slug == "high-needs-budget"
