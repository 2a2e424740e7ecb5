import pytest

from localoffer.imports.formats.table.entry import Entry
from localoffer.imports.formats.table.schedules import read_schedules
from localoffer.imports.formats.unsure import SOURCE_WORDS


def read_hours(written, name="Club"):
    """Return a row's start and end, after a question mark if they are a guess."""
    opens, closes = written.split("|")
    (schedule,) = read_schedules(Entry(2, {"name": name, "opens": opens, "closes": closes}))
    if "time_check" in schedule:
        return " ".join(("?", *schedule["time_check"]["guesses"][0].values()))
    return " ".join(value for name, value in schedule.items() if name != SOURCE_WORDS)


@pytest.mark.parametrize(
    ("written", "expected"),
    [
        ("10:30|2:30", "10:30 14:30"),
        ("09:00|5:00", "09:00 17:00"),
        ("18:00:00|08:00:00", "18:00 08:00"),
        ("00:00|23:59", "00:00 23:59"),
        ("6:30|18:00", "06:30 18:00"),
        ("07:30|18:00", "07:30 18:00"),
        ("07:30am|09:00", "07:30 09:00"),
        ("7:00|9:00 PM", "19:00 21:00"),
        ("10|12", "10:00 12:00"),
        ("1530|", "15:30"),
        ("22:00|02:00", "22:00 02:00"),
        ("4pm|9am", "? 16:00 09:00"),
        ("16:00|05:30", "? 16:00 05:30"),
        ("7pm|midnight", "19:00 00:00"),
    ],
)
def test_start_and_end(written, expected):
    assert read_hours(written) == expected


@pytest.mark.parametrize(
    "written",
    [
        "7:00|9:00",
        "07:00|09:00",
        "7:00:00|9:00:00",
        "7.30|",
        "04:30|06:00",
        "4:30 AM|6:00 AM",
        "10:30 AM|2:30 AM",
    ],
)
def test_times_that_may_be_twelve_hours_out_are_not_read(written):
    assert read_hours(written).startswith("?")


@pytest.mark.parametrize(
    ("written", "guess"),
    [("10:30:00|02:30:00", "10:30 14:30"), ("12:30|01:30", "12:30 13:30"), ("09:00|05:00", "09:00 17:00")],
)
def test_an_end_that_a_spreadsheet_may_have_padded_is_only_a_guess(written, guess):
    assert read_hours(written) == f"? {guess}"


@pytest.mark.parametrize(
    ("name", "written", "expected"),
    [
        ("Youth club", "7|9", "? 19:00 21:00"),
        ("Youth club", "9|11", "09:00 11:00"),
        ("Youth club", "07:00|10:00", "? 19:00 22:00"),
        ("Night line", "9|5", "09:00 17:00"),
        ("Breakfast club", "7|9", "? 07:00 09:00"),
        ("Quiz night", "9|11", "? 21:00 23:00"),
    ],
)
def test_the_name_suggests_morning_or_evening(name, written, expected):
    assert read_hours(written, name) == expected
