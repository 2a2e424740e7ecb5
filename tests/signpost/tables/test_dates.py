from datetime import date

import pytest

from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.dates import date_parser, parse_uk_date

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    "text",
    [
        "01/09/2025",
        "1.9.25",
        "2025-09-01",
        "2025-09-01 00:00:00",
        "01-Sep-25",
        "Monday 1st Sept 2025",
        "Sep 1, 2025",
        "45901",
        "2025-08-31T23:00:00Z",
        "1st of September 2025 at 2pm",
        "20250901",
    ],
)
def test_reads_the_day_before_the_month(text):
    assert parse_uk_date(text) == date(2025, 9, 1)


@pytest.mark.parametrize("text", ["09/13/2025", "31/02/2025", "March 2025", "Mar-25", "1/9", "2025", "TBC"])
def test_does_not_guess(text):
    with pytest.raises(ValueError, match="not a UK date"):
        parse_uk_date(text)


def test_rejects_the_wrong_weekday():
    with pytest.raises(ValueError, match="is a Monday"):
        parse_uk_date("Tuesday 4 March 2024")


@pytest.mark.parametrize(
    ("other", "expected"),
    [("6/18/2024", date(2024, 3, 4)), ("18/6/2024", date(2024, 4, 3)), ("June 18, 2024", date(2024, 4, 3))],
)
def test_the_whole_column_decides_the_order(other, expected):
    assert date_parser(["3/4/2024", "", "TBC", other])("3/4/2024") == expected


def test_rejects_a_column_in_both_orders():
    with pytest.raises(UnreadableInputError, match=r"“6/18/24” on line 2 .* “18/6/2024” on line 5"):
        date_parser([(2, "6/18/24"), (5, "18/6/2024")])


def test_rejects_month_first_text_beside_dates_that_excel_converted():
    with pytest.raises(UnreadableInputError, match="two orders"):
        date_parser(["2024-04-03", "6/18/2024"], from_workbook=True)
