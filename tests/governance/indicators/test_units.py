"""Telling percentages from counts."""

import pytest
from django.core.management import call_command

from governance.indicators import dfe, selectors
from governance.indicators.units import guess_unit
from governance.models import Indicator, Reading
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
    path.write_bytes(table(row(2024, "4,4,50"), columns="pt_rwm,rwm,plans").read())
    return lambda column, **options: call_command("import_indicator", path, indicator="rwm", column=column, **options)


def test_small_percentage_is_not_suppressed(import_column):
    import_column("pt_rwm")

    assert selectors.get_series(Indicator.objects.get()).council.points[0].text == "4%"


def test_command_imports_an_unclear_unit_as_plain_numbers_and_warns(import_column, capsys):
    import_column("rwm")

    assert "--unit" in capsys.readouterr().err
    assert Indicator.objects.get().unit == "number"
    assert Reading.objects.get().value == 4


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
