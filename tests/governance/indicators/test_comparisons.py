"""The ready-made indicators, statistical neighbours and councils whose code changed."""

from decimal import Decimal

import pytest
from django.core.management import CommandError, call_command

from governance import bootstrap
from governance.indicators import actions, charts, selectors
from governance.indicators.defaults import DEFAULT_INDICATORS
from governance.indicators.periods import parse_period
from governance.models import Indicator, Reading
from tests.governance.indicators.tables import BY, INVENTED, REGION, load, row, set_council
from tests.governance.support.officers import words
from tests.published import find_published

pytestmark = pytest.mark.django_db


def series(slug):
    return selectors.get_series(Indicator.objects.get(slug=slug))


def import_caseload(slug, folder=INVENTED):
    set_council("E08000026")
    actions.create_default_indicators(by=BY)
    for name in ("caseload.csv", "caseload-other-councils.csv"):
        call_command("import_indicator", folder / name, indicator=slug)
    return series(slug)


def test_the_usual_indicators_import_without_choices_and_are_listed_only_then(client):
    bootstrap.set_up()
    assert "not published any data" in words(client.get("/plan/indicators/"))

    for each in DEFAULT_INDICATORS:
        call_command("import_indicator", INVENTED / each.file_name, indicator=each.slug)

    assert [series(each.slug).latest.text for each in DEFAULT_INDICATORS] == [
        "1,250",
        "52.5%",
        "28.5%",
        "400",
        "22.5%",
        "72.5%",
        "55%",
        "12",
        "25",
    ]
    assert "72.5% 2024" in words(client.get("/plan/indicators/"))
    with pytest.raises(CommandError):
        call_command("import_indicator", INVENTED / "caseload.csv", indicator="another")


def test_counts_are_compared_with_neighbours_only_as_growth(client):
    totals, growth = charts.build_panels(import_caseload("ehc-plans"))

    assert [trace.label for trace in totals.traces] == ["Coventry"]
    assert (growth.traces[-1].label, growth.traces[-1].values[-1][1]) == ("Similar councils (total of 10)", 153)
    assert series("ehc-plans").table.columns == ["Period", "Coventry", "West Midlands", "England"]
    assert " 153 " in words(client.get("/plan/indicators/ehc-plans/"))


def test_a_neighbour_that_misses_a_year_is_left_out_of_every_year():
    # The table has no 2023/24 figure for Peterborough.
    assert import_caseload("ehc-plans-special").table.rows[0][-1] == "31%"

    Reading.objects.filter(area_name="Luton").delete()

    found = series("ehc-plans-special")
    assert (found.table.columns[-1], found.table.rows[0][-1]) == ("Similar councils (average of 8)", "30%")
    assert found.neighbours_note.endswith("missing: Peterborough; Luton.")


def test_the_published_tables_give_the_usual_indicators_and_their_neighbours():
    folder = find_published("dfe")
    _, growth = charts.build_panels(import_caseload("ehc-plans", folder))
    special = import_caseload("ehc-plans-special", folder)
    in_extracts = DEFAULT_INDICATORS[:6]
    for default in in_extracts:
        call_command("import_indicator", folder / default.file_name, indicator=default.slug)

    latest = [series(default.slug).latest.text for default in in_extracts]
    assert latest == ["3,477", "40.6%", "41.6%", "1,144", "25.2%", "63.4%"]
    assert (growth.traces[-1].label, growth.traces[-1].values[-1][1]) == ("Similar councils (total of 10)", 174.8)
    assert special.table.rows[0][-1] == "31.8%"
    assert special.neighbours_note.endswith("missing: Peterborough.")


def test_there_is_no_average_of_fewer_than_five():
    import_caseload("ehc-plans-special")
    six = Reading.objects.filter(dfe_code__in=["831", "852", "874", "350", "336", "312"])

    six.filter(period="2024/25").delete()
    assert series("ehc-plans-special").lines[-1].latest.period.label == "2023/24"
    six.delete()
    assert series("ehc-plans-special").lines[-1].label == "England"


def test_importing_again_finds_the_neighbours_of_readings_without_dfe_codes():
    import_caseload("ehc-plans")
    Reading.objects.update(dfe_code="")

    assert import_caseload("ehc-plans").neighbours


@pytest.mark.parametrize(
    ("old", "new"),
    [("E08000016", "E08000038"), ("E08000019", "E08000039"), ("E10000023", "E06000065"), ("E10000027", "E06000066")],
)
def test_a_council_under_its_old_code_has_its_own_line_and_its_regions(old, new):
    set_council(new)
    indicator, _ = load(row(2024, 100, REGION))
    actions.save_figure(indicator=indicator, period=parse_period("2024", "Calendar year"), value=Decimal(9), by=BY)

    load(row(2024, 10, f"Local authority,E92000001,E12000005,West Midlands,{old},Ours"))

    assert series("plans").table.rows == [["2024", "10", "100"]]
