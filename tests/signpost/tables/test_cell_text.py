from datetime import date, datetime, time, timedelta

import pytest
from openpyxl import Workbook

from signpost.tables.workbook.rows import format_cell

pytestmark = pytest.mark.everyday

FIRST_OF_MARCH = datetime.combine(date(2024, 3, 1), time.min)


@pytest.mark.parametrize(
    ("value", "number_format", "text"),
    [
        (time(2, 30), "h:mm", "2:30"),
        (time(2, 30), "hh:mm:ss", "02:30"),
        (time(14, 30), "h:mm", "14:30"),
        (time(7), "[$-409]h:mm\\ AM/PM;@", "7:00am"),
        (time(12, 30), "hh:mm AM/PM", "12:30pm"),
        (time(2, 30), "[$-F400]h:mm:ss\\ AM/PM", "2:30"),
        (timedelta(hours=9), "[hh]:mm", "09:00"),
        (FIRST_OF_MARCH.replace(hour=16), "h AM/PM", "4:00pm"),
        (FIRST_OF_MARCH.replace(hour=16), "dd/mm/yyyy hh:mm", "2024-03-01 16:00:00"),
        (FIRST_OF_MARCH, "[$-F800]dddd\\,\\ mmmm\\ dd\\,\\ yyyy", "2024-03-01"),
        (FIRST_OF_MARCH, "mmm-yy", "March 2024"),
        (FIRST_OF_MARCH, '"End of "MM/YYYY;@', "March 2024"),
        (FIRST_OF_MARCH, "yyyy", "2024"),
        (FIRST_OF_MARCH, "mmmm", "March"),
        (FIRST_OF_MARCH, "dddd", "Friday"),
        (0.04, "0%_);(0%)", "4%"),
        (4, "0\\%", "4"),
    ],
)
def test_text_follows_the_number_format(value, number_format, text):
    cell = Workbook().active.cell(1, 1, value)
    cell.number_format = number_format
    assert format_cell(cell) == text
