"""Monthly, quarterly and termly readings."""

from datetime import date, timedelta
from decimal import Decimal
from itertools import pairwise

import pytest

from governance.exceptions import ActionError
from governance.indicators import actions, charts, selectors
from governance.indicators.periods import START_MONTHS, list_periods, parse_period
from governance.models import Indicator
from tests.errors import raises_code
from tests.governance.indicators.tables import BY, load, row


@pytest.mark.parametrize("cycle", START_MONTHS)
def test_periods_cover_every_day_once(cycle):
    periods = list_periods(cycle, date(2023, 2, 10), date(2025, 2, 10))

    assert periods[0].start <= date(2023, 2, 10) <= periods[0].end
    assert {later.start - earlier.end for earlier, later in pairwise(periods)} == {timedelta(days=1)}
    assert all(abs(earlier.next_midpoint - later.midpoint).days <= 1 for earlier, later in pairwise(periods))


@pytest.mark.parametrize(
    ("frequency", "labels"),
    [
        ("monthly", ["June 2024", "July 2024", "August 2024"]),
        ("quarterly", ["April to June 2024"]),
        ("termly", ["2023/24 Summer term"]),
        ("", ["2023/24"]),
    ],
)
def test_a_period_that_ends_in_the_range_is_due_until_it_has_a_figure(db, frequency, labels):
    load(row(2024, 10))  # identifies the council
    indicator = actions.save_indicator(indicator=Indicator(slug="waits", title="Waits", frequency=frequency), by=BY)
    dates = date(2024, 6, 1), date(2024, 8, 31)

    due = selectors.periods_due(indicator, *dates)
    for value in (20, 21):
        actions.save_figure(indicator=indicator, period=due[0], value=Decimal(value), by=BY)

    assert [period.label for period in due] == labels
    assert selectors.periods_due(indicator, *dates) == due[1:]
    assert indicator.readings.get().value == 21


def test_a_month_without_a_reading_is_a_gap_in_the_chart(db):
    indicator, _ = load(*(row(2024, 10, identifier=month) for month in ("March", "May")), frequency="monthly")

    [panel] = charts.build_panels(selectors.get_series(indicator))

    assert [dict(panel.ticks)[gap] for gap in panel.traces[0].gaps] == ["Apr 2024"]


def test_an_indicator_keeps_to_one_frequency(db):
    indicator, _ = load(row(2024, 10, identifier="March"), frequency="monthly")

    with raises_code(ActionError, "wrong_period_type"):
        actions.save_figure(indicator=indicator, period=parse_period("202425", "Autumn term"), value=Decimal(9), by=BY)
    indicator.frequency = "quarterly"
    with raises_code(ActionError, "frequency_conflicts_with_readings"):
        actions.save_indicator(indicator=indicator, by=BY)
