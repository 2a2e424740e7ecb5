"""Periods and figures as officers type them."""

from datetime import date
from decimal import Decimal

import pytest

from governance.indicators.imports.table import read_period, read_value
from governance.indicators.periods import START_MONTHS, list_periods


@pytest.mark.parametrize(
    ("cycle", "start", "texts"),
    [
        ("financial years", date(2026, 4, 1), ["2026/27", "2026-27", "2026 – 2027", "2026 to 2027", "FY26/27"]),
        ("academic years", date(2026, 9, 1), ["2026/27", "School year 2026-27"]),
        ("quarterly", date(2026, 4, 1), ["Q1 2026/27", "2026-27 Q1", "Quarter 1 26/27", "Apr-Jun 2026"]),
        ("quarterly", date(2027, 1, 1), ["Q4 2026/27"]),
        ("termly", date(2026, 9, 1), ["Autumn 2026", "autumn term 2026-27"]),
        ("termly", date(2027, 1, 1), ["Spring 2027", "Spring 2026/27"]),
        ("monthly", date(2026, 9, 1), ["Sept 2026", "Sep-26", "2026-09", "9/2026", "2026-09-01", "30/09/2026"]),
    ],
)
def test_periods(cycle, start, texts):
    assert [read_period(text, cycle).start for text in texts] == [start] * len(texts)


@pytest.mark.parametrize("cycle", START_MONTHS)
def test_signposts_own_labels_are_read_back(cycle):
    periods = list_periods(cycle, date(2026, 1, 1), date(2027, 1, 1))

    assert [read_period(period.label, cycle) for period in periods] == periods


@pytest.mark.parametrize(
    ("cycle", "texts"),
    [
        ("financial years", ["2026", "2026/28", "Q1 2026/27", "2026-04-01", "2025/26 2026/27", ""]),
        ("calendar years", ["2026/27", "March 2026"]),
        ("quarterly", ["Q1 2026", "Q5 2026/27", "2026/27", "Feb to Apr 2026", "Q1"]),
        ("termly", ["Autumn", "Winter 2026", "Autumn 0000"]),
        ("monthly", ["10/01/2026", "2027-10-26", "2026/27", "11/12", "October", "31/12/9999"]),
    ],
)
def test_unclear_periods_are_refused(cycle, texts):
    for text in texts:
        with pytest.raises(ValueError, match="such as"):
            read_period(text, cycle)


@pytest.mark.parametrize(
    ("unit", "value", "texts"),
    [
        ("pounds", "4200000", ["£4,200,000", "£4.2m", "4.2 million", "£ 4,200K", "4200000.00"]),
        ("pounds", "-4215000", ["-£4.215m", "\N{MINUS SIGN}4,215,000"]),
        ("percent", "63", ["63%", "63", "63.0 %"]),
        ("percent", "0.6", ["0.6%"]),
    ],
)
def test_values(unit, value, texts):
    assert {read_value(text, unit) for text in texts} == {Decimal(value)}


@pytest.mark.parametrize(
    ("unit", "text"),
    [("percent", "0.63"), ("count", "63%"), ("count", "£4"), ("count", "1.000"), ("number", "4m"), ("pounds", "4,2m")],
)
def test_unclear_values_are_refused(unit, text):
    with pytest.raises(ValueError, match="“"):
        read_value(text, unit)
