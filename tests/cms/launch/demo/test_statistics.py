"""The demo's table of the Department for Education's figures."""

import pytest

from cms.launch.demo.governance import indicators
from governance.indicators.actions import import_release
from governance.indicators.imports.release import read_release
from governance.models import Reading
from tests.factories.governance import BY
from tests.governance.indicators.tables import set_council
from tests.governance.support.officers import words
from tests.published import find_published

pytestmark = pytest.mark.django_db


def list_readings():
    fields = ("indicator__slug", "level", "area_code", "area_name", "region_code", "dfe_code", "period", "period_start")
    return set(Reading.objects.filter(indicator__is_invented=False).values_list(*fields, "value", "symbol"))


def test_the_figures_are_shown_with_their_neighbours_and_credited(client):
    set_council("E08000026")
    indicators.load()

    page = words(client.get("/plan/indicators/ehc-plans/"))

    assert "2024/25 3,477 66,710 638,745" in page
    assert "Similar councils (total of 10)" in page
    assert "Department for Education, Education, health and care plans (Open Government Licence v3.0)" in page


def test_the_scorecard_names_the_overspend_and_keeps_the_forecast_private(client):
    set_council("E08000026")
    indicators.load()

    page = words(client.get("/plan/indicators/"))

    assert "High needs spending (invented data) was £4.2m over budget in 2024/25." in page
    assert {reading.indicator.is_invented for reading in Reading.objects.filter(is_private=True)} == {True}
    assert Reading.Kind.FORECAST.label.lower() not in page


def test_the_figures_are_those_of_the_published_tables():
    path = find_published("dfe/education-health-and-care-plans_2025.zip")
    set_council("E08000026")
    indicators.load()
    ours = list_readings()
    Reading.objects.all().delete()

    with path.open("rb") as file:
        import_release(release=read_release(file), by=BY)

    assert ours
    assert ours <= list_readings()
