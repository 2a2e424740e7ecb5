import pytest

from localoffer.imports.values.sessions import parse_sessions

WEEKDAYS = "MO,TU,WE,TH,FR"


def describe(schedule):
    values = [value["season"] if name == "send" else str(value) for name, value in schedule.items()]
    return " ".join(values).removeprefix("WEEKLY ")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Wednesday 11am - 1pm", ["WE 11:00 13:00"]),
        ("Mon-Fri 7.45-8.40am", [f"{WEEKDAYS} 07:45 08:40"]),
        ("Monday to Friday: 9 a.m. to 5 p.m.", [f"{WEEKDAYS} 09:00 17:00"]),
        ("Mon 10-12; Sat 2-4pm", ["MO 10:00 12:00", "SA 14:00 16:00"]),
        ("Mon, Wed 4-6pm, Sat 10am-12 noon", ["MO,WE 16:00 18:00", "SA 10:00 12:00"]),
        ("Sat 10-12 and 2-4pm", ["SA 10:00 12:00", "SA 14:00 16:00"]),
        ("4-6pm on Mondays, 10am-1pm Sundays", ["MO 16:00 18:00", "SU 10:00 13:00"]),
        ("Monday\n4-6pm\nFriday (5-7pm)", ["MO 16:00 18:00", "FR 17:00 19:00"]),
        ("Friday evenings 7-9", ["FR 19:00 21:00"]),
        ("Every Thursday at 4pm", ["TH 16:00"]),
        ("Weekdays 9-5, closed weekends", [f"{WEEKDAYS} 09:00 17:00"]),
        ("Wed 10-11.30, Sat 12-2", ["WE 10:00 11:30", "SA 12:00 14:00"]),
        ("Sat 2-4; Sun 4-6", ["SA 14:00 16:00", "SU 16:00 18:00"]),
        ("Fri 8-midnight; Sat 8pm-midnight", ["FR 20:00 00:00", "SA 20:00 00:00"]),
        ("Weds (TTO) 1830-2000", ["WE 18:30 20:00 term_time"]),
        ("Last Sat in the month 9-12", ["MONTHLY -1SA 09:00 12:00"]),
        ("weekdays", [WEEKDAYS]),
        ("10am-4pm", ["10:00 16:00"]),
        ("first Saturday of the month 10:00-12:00", ["MONTHLY 1SA 10:00 12:00"]),
        ("2nd and 4th Mon of each month, 6-8pm", ["MONTHLY 2MO,4MO 18:00 20:00"]),
        ("Mon 4-6pm; Tue 5-6pm; term time only", ["MO 16:00 18:00 term_time", "TU 17:00 18:00 term_time"]),
        (
            "Mon 4-6pm (term time); Tue 10-2 school holidays",
            ["MO 16:00 18:00 term_time", "TU 10:00 14:00 school_holidays"],
        ),
        ("Every other Tuesday 4-6pm from 5 January 2027", ["TU 16:00 18:00 2 2027-01-05"]),
    ],
)
def test_sessions(text, expected):
    assert [describe(schedule) for schedule in parse_sessions(text)] == expected


def test_schedules_use_open_referral_names():
    assert parse_sessions("Tuesdays and Thursdays 4-6pm term time") == [
        {"freq": "WEEKLY", "byday": "TU,TH", "opens_at": "16:00", "closes_at": "18:00", "send": {"season": "term_time"}}
    ]


@pytest.mark.parametrize(
    "text",
    [
        *("", "Fortnightly on Tuesdays 4-6pm", "Every second Tuesday 4-6pm", "Monthly, Saturday 10-12", "Mon -"),
        *("Alternate Tuesdays from 6 January 2027", "Mon-Fri 9-5 except bank holidays", "Mondays by appointment"),
        *(
            "Fri 5pm - Sun 2pm",
            "5pm Friday-2pm Sunday",
            "Sat 7-9",
            "Sat 8-12",
            "Fri 7.00-9.00",
            "Sat 4pm till late",
            "Saturday 3rd 10am-1pm",
            "Saturday 6 March 10am-1pm",
        ),
        *("Mon 4-6pm; Sat 10-12 term time", "Mon 4-6pm, not in school holidays", "Mondays in the summer holidays"),
        *("Daily 9-5; closed Sunday", "Mondays and first Saturday 10-12", "Mon 4-6pm and Thu", "4-6pm and 7-9pm"),
        *("Last weekend of the month", "Saturday mornings", "Term time"),
    ],
)
def test_unclear_text_gives_no_schedule(text):
    assert parse_sessions(text) == []
