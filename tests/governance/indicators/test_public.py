"""Series, charts, pages and downloads."""

from datetime import date
from decimal import Decimal

import pytest
from django.conf import settings
from django.db import connection
from django.test.utils import CaptureQueriesContext
from lxml import etree
from wagtail.models import Site

from cms.models import SiteSettings
from governance.indicators import actions, charts, selectors
from governance.indicators.areas import Area
from governance.indicators.periods import parse_period
from tests.governance.indicators.tables import BRISTOL, BY, COVENTRY, ENGLAND, REGION, load, row
from tests.governance.support.officers import words

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def council():
    site = SiteSettings.for_site(Site.objects.get(is_default_site=True))
    site.council_area_code = "E08000026"
    site.save()


def plotted(series):
    return [
        {trace.label: [value for _, value in trace.values] for trace in panel.traces}
        for panel in charts.build_panels(series)
    ]


def test_totals_are_compared_with_the_region_and_england_as_growth():
    figures = {COVENTRY: (10, 15), REGION: (100, 120), ENGLAND: (1000, 1100), BRISTOL: (7, 8)}
    indicator, _ = load(*(row(2023 + n, pair[n], area) for area, pair in figures.items() for n in (0, 1)))

    series = selectors.get_series(indicator)

    assert series.table.rows == [["2024", "15", "120", "1,100"], ["2023", "10", "100", "1,000"]]
    assert plotted(series) == [
        {"Coventry": [10, 15]},
        {"Coventry": [100, 150], "West Midlands": [100, 120], "England": [100, 110]},
    ]
    assert selectors.load_series([indicator], as_at=date(2023, 12, 31))[indicator.pk].latest.text == "10"
    assert indicator.readings.filter(area_name="Bristol, City of").count() == 2


def test_a_council_keeps_the_readings_of_its_earlier_code():
    indicator, _ = load(row(2023, 10, COVENTRY.replace("E08000026", "E10000099")), row(2024, 15))

    assert plotted(selectors.get_series(indicator)) == [{"Coventry": [10, 15]}]


def test_small_counts_are_suppressed_in_the_page_chart_and_downloads(client):
    load(row(2024, 3))
    indicator, _ = load(row(2020, "x"), row(2021, 0), row(2022, 1), row(2023, 4), row(2024, 5), row(2024, 2, BRISTOL))

    page = words(client.get("/plan/indicators/plans/"))
    readings = client.get("/plan/indicators/plans.json").json()["readings"]
    lines = client.get("/plan/indicators/plans.csv").content.decode().splitlines()

    assert "2024 5 2023 Suppressed 2022 Suppressed 2021 0 2020 No figure" in page
    assert "revised from Suppressed to 5" in page
    assert plotted(selectors.get_series(indicator)) == [{"Coventry": [0, 5]}]
    expected = [(None, "c"), (None, "x"), (0, None), (None, "c"), (None, "c"), (5, None)]
    assert [(each["value"], each.get("symbol")) for each in readings] == expected
    assert [line.split(",")[3:5] for line in lines[3:]] == [["0", ""], ["", "c"], ["", "c"], ["5", ""]]
    assert plotted(selectors.load_series([indicator], public=False)[indicator.pk]) == [{"Coventry": [0, 1, 4, 5]}]


def test_other_units_are_not_suppressed_and_negative_numbers_stay_numbers(client):
    load(row(2023, 3), row(2024, -2.5), unit="number")

    lines = client.get("/plan/indicators/plans.csv").content.decode().splitlines()

    assert [line.split(",")[3] for line in lines[1:]] == ["3", "-2.5"]


def test_a_difference_does_not_reveal_a_suppressed_count():
    demand, _ = load(row(2023, 3), row(2024, 30), slug="demand")
    places, _ = load(row(2023, 10), row(2024, 20), slug="places", compare_with=demand)

    table = selectors.get_series(places).table

    assert table.columns == ["Period", "Places", "Demand", "Difference"]
    assert table.rows == [["2024", "20", "30", "-10"], ["2023", "10", "Suppressed", "No figure"]]


def test_a_private_indicator_is_nowhere_in_public(client):
    hidden, _ = load(row(2024, 9876), slug="hidden", is_public=False)
    load(row(2024, 20), compare_with=hidden)

    for ending in ("/", ".json", ".csv", ".svg"):
        assert client.get(f"/plan/indicators/hidden{ending}").status_code == 404
    for url in ("/plan/indicators/", "/plan/indicators/plans/"):
        assert "9,876" not in words(client.get(url))


def test_invented_data_is_marked_wherever_it_appears(client):
    indicator, _ = load(row(2024, 20), is_invented=True)

    assert "invented" in charts.build_panels(selectors.get_series(indicator))[0].title
    for ending in ("/", ".json", ".csv"):
        assert b"invented" in client.get(f"/plan/indicators/plans{ending}").content


def test_a_projection_is_labelled_with_its_method(client):
    load(row(2021, 10), row(2023, 30), row(2024, 40), projection_years=2)

    page = words(client.get("/plan/indicators/plans/"))

    assert "Straight-line trend (least squares) through the 3 readings from 2021 to 2024" in page
    assert "2025 50 2026 60" in page


def test_a_projection_continues_from_the_latest_figure():
    indicator, _ = load(row(2022, 100), row(2023, 100), row(2024, 160), projection_years=2)

    assert selectors.get_series(indicator).projection.rows == [["2025", "190"], ["2026", "220"]]


@pytest.mark.parametrize(
    ("values", "unit", "expected"), [((70, 80, 95), "percent", "100%"), ((15, 11, 7), "count", "Suppressed")]
)
def test_a_projection_obeys_the_rules_of_its_unit(values, unit, expected):
    indicator, _ = load(*(row(2022 + n, value) for n, value in enumerate(values)), unit=unit, projection_years=1)

    assert selectors.get_series(indicator).projection.rows == [["2025", expected]]


def test_pages_use_a_fixed_number_of_queries(client):
    def count_queries():
        with CaptureQueriesContext(connection) as queries:
            for url in ("", "plans/", "plans.json", "plans.csv"):
                assert client.get(f"/plan/indicators/{url}").status_code == 200
        return len(queries)

    load(row(2024, 10))
    count_queries()
    before = count_queries()
    for slug in ("plans", "second", "third"):
        load(*(row(year, 10, area) for year in range(2015, 2025) for area in (COVENTRY, REGION, BRISTOL)), slug=slug)

    count_queries()  # The first request after a change reloads the redactions.
    assert count_queries() == before


def test_the_chart_is_an_svg_without_inline_styles_or_a_png(client):
    indicator, _ = load(row(2023, 10), row(2024, 15, COVENTRY.replace("Coventry", r"$\bad$ <script>")))

    response = client.get("/plan/indicators/plans.svg")

    assert response["Content-Type"] == "image/svg+xml"
    assert b'stroke="#12436d"' in response.content
    assert b"style" not in response.content
    assert b"<script" not in response.content
    assert client.get("/plan/indicators/plans.svg", headers={"If-None-Match": response["ETag"]}).status_code == 304
    assert charts.render_chart(selectors.get_series(indicator), "png").startswith(b"\x89PNG")


@pytest.mark.parametrize(("query", "column_pixels"), [("", 330), ("?wide", 630)])
def test_a_charts_text_has_the_sites_font_and_size(client, query, column_pixels):
    name = 'Coventry style="a\x0b <b>'
    load(row(2023, 10), row(2024, 15))
    trace = charts.Trace(name, 0, ((0, 1.0),))
    awkward = charts.draw((charts.Panel("Plans", "count", ((0, "2024"),), (trace,)),), "svg", charts.WIDE)
    stylesheet = (settings.BASE_DIR / "frontend/scss/_design-system.scss").read_text()

    svg = etree.fromstring(client.get(f"/plan/indicators/plans.svg{query}").content)

    scale = column_pixels / float(svg.get("viewBox").split()[2])
    texts = list(svg.iter("{*}text"))
    assert {round(float(text.get("font-size").removesuffix("px")) * scale) for text in texts} == {16}
    assert {text.get("font-family") for text in texts} == {charts.SITE_FONTS}
    assert f"({charts.SITE_FONTS})" in stylesheet
    assert 'Coventry style="a' in "".join(etree.fromstring(awkward).itertext())


def test_a_local_reading_is_not_credited_to_the_source_of_the_imported_ones(client):
    indicator, _ = load(row(2024, 15), source="DfE")
    assert "local figure" not in words(client.get("/plan/indicators/plans/")).lower()
    period = parse_period("2025", "Calendar year")
    actions.add_reading(
        indicator=indicator, area=Area("E08000026", "Coventry"), period=period, value=Decimal(20), by=BY
    )

    page = words(client.get("/plan/indicators/plans/"))
    download = client.get("/plan/indicators/plans.json").json()

    assert "Coventry, 2025: 20 (local figure)" in page
    assert "2025 20 (local figure) 2024 15 " in page
    assert "Local figures (2025) were entered by the council" in page
    assert "20 (local figure)" in words(client.get("/plan/indicators/"))
    assert download["source"] == "DfE (with local figures entered by the council)"
    assert download["readings"][-1] == {"area": "E08000026", "period": "2025", "value": 20}
