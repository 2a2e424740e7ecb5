from datetime import date

import pytest

from signpost.tables.dates import parse_uk_date


@pytest.mark.parametrize(
    "text",
    ["01/09/2025", "1.9.25", "2025-09-01", "2025-09-01 00:00:00", "01-Sep-25", "Monday 1st Sept 2025", "Sep 1, 2025"],
)
def test_reads_the_day_before_the_month(text):
    assert parse_uk_date(text) == date(2025, 9, 1)


@pytest.mark.parametrize(
    "text", ["09/13/2025", "31/02/2025", "March 2025", "Mar-25", "1/9", "45901", "2025-08-31T23:00:00Z", "TBC"]
)
def test_does_not_guess(text):
    with pytest.raises(ValueError, match="not a UK date"):
        parse_uk_date(text)
