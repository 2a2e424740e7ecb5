"""Telling percentages from counts."""

import csv
import io
from decimal import Decimal

import pytest
from django.core.management import call_command

from governance.indicators import actions, selectors
from governance.indicators.imports import dfe
from governance.indicators.imports.dfe import guess_unit
from governance.models import Indicator, Reading
from tests.factories.governance import BY
from tests.governance.indicators.tables import ENGLAND, row, table


@pytest.mark.parametrize(
    ("column", "england", "unit"),
    [
        ("pt_rwm_met_expected_standard", 9, "percent"),
        ("PercentageFSM", 9, "percent"),
        ("t_rwm_met_expected_standard", 9, "count"),
        ("neet", 5876, "count"),
        ("avg_att8", 14, "number"),
        ("pt_pupils", 5876, ""),
        ("suspension_rate", 9.3, ""),
        ("pupils_meeting_standard", 9, ""),
    ],
)
def test_unit_is_guessed_only_when_it_is_clear(column, england, unit):
    file = table(row(2024, 4), row(2024, england, ENGLAND), columns=column)

    assert guess_unit(dfe.read_extract(file, column=column, filters={})) == unit


@pytest.fixture
def import_column(db, tmp_path):
    path = tmp_path / "table.csv"
    path.write_bytes(table(row(2024, "4,4,50,3.5,3"), columns="pt_rwm,rwm,plans,absence_rate,appeals").read())
    return lambda column, **options: call_command("import_indicator", path, indicator="rwm", column=column, **options)


def test_small_percentage_is_not_suppressed(import_column):
    import_column("pt_rwm")

    assert selectors.get_series(Indicator.objects.get()).council.points[0].text == "4%"


def get_public_values(client):
    return [row["value"] for row in csv.DictReader(io.StringIO(client.get("/plan/indicators/rwm.csv").text))]


def test_whole_numbers_of_unclear_unit_are_suppressed_until_an_editor_changes_the_unit(import_column, client, capsys):
    import_column("rwm")

    assert "--unit" in capsys.readouterr().err
    indicator = Indicator.objects.get()
    assert indicator.unit == "count"
    assert "4" not in get_public_values(client)

    indicator.unit = "number"
    actions.save_indicator(indicator=indicator, by=BY)
    import_column("rwm")

    assert get_public_values(client) == ["4"]


@pytest.mark.parametrize(("column", "options", "text"), [("absence_rate", {}, "3.5"), ("rwm", {"unit": "number"}, "4")])
def test_figures_that_are_known_not_to_be_counts_are_published(import_column, client, column, options, text):
    import_column(column, **options)

    assert Indicator.objects.get().unit == "number"
    assert get_public_values(client) == [text]


@pytest.mark.parametrize(("column", "value"), [("rwm", 4), ("appeals", 3)])
def test_small_whole_numbers_join_plain_numbers_only_once_the_unit_is_confirmed(import_column, column, value):
    import_column("absence_rate")

    with pytest.raises(SystemExit, match="2"):
        import_column(column)
    assert Reading.objects.get().value == Decimal("3.5")

    import_column(column, unit="number")
    assert Reading.objects.get().value == value


def test_command_warns_of_an_unclear_column_for_an_existing_count(import_column, capsys):
    import_column("plans")
    import_column("rwm")

    assert "--unit" in capsys.readouterr().err
    assert Indicator.objects.get().unit == "count"
    assert Reading.objects.get().value == 4


def test_command_remembers_a_given_unit(import_column):
    import_column("rwm", unit="count")
    import_column("rwm")
    assert Indicator.objects.get().unit == "count"


@pytest.mark.parametrize(("first", "second", "value"), [("plans", "pt_rwm", 50), ("pt_rwm", "plans", 4)])
def test_command_does_not_mix_counts_and_percentages(import_column, first, second, value):
    import_column(first)

    with pytest.raises(SystemExit, match="2"):
        import_column(second)
    assert Reading.objects.get().value == value
