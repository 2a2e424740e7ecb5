from datetime import date, time
from itertools import product

import pytest
from hypothesis import given
from hypothesis import strategies as st

from localoffer.when.reader import read_when
from localoffer.when.tokens import WORDS
from localoffer.when.types import Doubt

pytestmark = pytest.mark.everyday

WEEKDAYS = "MO,TU,WE,TH,FR"
SHOWN = (
    "freq",
    "byday",
    "opens_at",
    "closes_at",
    "interval",
    "valid_from",
    "valid_to",
    "season",
    "months",
    "skips_bank_holidays",
    "description",
)
FIGURES = ("4", "0", "99", "4pm", "10.30", "25:61", "2027", "31st", "29/02", "12/12/2026", "31/12/9999", "²", "£3")


@pytest.fixture(autouse=True)
def today(settings):
    settings.TODAY = date(2026, 11, 2)


def parse_sessions(text):
    reading = read_when(text)
    return reading.sessions if reading.is_sure else []


def describe(schedule):
    values = schedule | schedule.get("send", {})
    return " ".join(str(values[name]) for name in SHOWN if name in values).removeprefix("WEEKLY ")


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
        ("Fri 18:00-08:00; Sat 1700-0900", ["FR 18:00 08:00", "SA 17:00 09:00"]),
        ("Fri 10pm-6am; Sat 22:00-6:00", ["FR 22:00 06:00", "SA 22:00 06:00"]),
        ("Sat 00:00-23:59; Sun 00:00-24:00", ["SA 00:00 23:59", "SU 00:00 23:59"]),
        ("Fri 19:00 for 90 mins", ["FR 19:00 20:30"]),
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
        ("Saturday 6 March 10am-1pm", ["10:00 13:00 2027-03-06 2027-03-06"]),
        ("Mon 4-6pm, not in school holidays", ["MO 16:00 18:00 term_time"]),
        ("Daily 9-5; closed Sunday", ["MO,TU,WE,TH,FR,SA 09:00 17:00"]),
        ("Thurs 6pm til 8pm", ["TH 18:00 20:00"]),
        ("Mondays 4pm for 45 mins", ["MO 16:00 16:45"]),
        ("Wednesday's 16.00hrs-17.30hrs", ["WE 16:00 17:30"]),
        ("Weekly sessions in term time, Sun 2-3pm", ["SU 14:00 15:00 term_time"]),
        ("Sat 10-12. Booking required.", ["SA 10:00 12:00 Booking required"]),
        ("Sat 10-12 £3 per week", ["SA 10:00 12:00 £3 per week"]),
        ("Fri 6-7pm (ages 8-12), 7-9pm (13+)", ["FR 18:00 19:00 Ages 8-12", "FR 19:00 21:00 13+"]),
        ("Term time only: Mon 4-6pm, Wed 5-6pm", ["MO 16:00 18:00 term_time", "WE 17:00 18:00 term_time"]),
        ("Mon 9-5, Sat 10-1, Sun closed", ["MO 09:00 17:00", "SA 10:00 13:00"]),
        ("Mon closed Tue 9-5", ["TU 09:00 17:00"]),
        ("Tue 4-6pm to 23 March 2027", ["TU 16:00 18:00 2027-03-23"]),
        ("Mon 15 - Wed 17 Feb 10-3", ["MO,TU,WE 10:00 15:00 2027-02-15 2027-02-17"]),
        ("Mondays 7 Dec - 11 Jan 4pm", ["MO 16:00 2026-12-07 2027-01-11"]),
        ("Sat 10-12. Book by 5pm Thursday.", ["SA 10:00 12:00 Book by 5pm Thursday"]),
        ("Sat 10-12. Please book 48 hours ahead", ["SA 10:00 12:00 Please book 48 hours ahead"]),
        ("Sat 10-12. Email jo@example.org.uk first", ["SA 10:00 12:00 Email jo@example.org.uk first"]),
        ("Sat 10-12. Booking is not required", ["SA 10:00 12:00 Booking is not required"]),
        ("Sat 10-12 by appointment", ["SA 10:00 12:00 By appointment"]),
        ("Sat 10-12 Nov-Feb only", ["SA 10:00 12:00 [1, 2, 11, 12]"]),
        ("Sat 10-12 May to September except August", ["SA 10:00 12:00 [5, 6, 7, 9]"]),
        ("Sat 10-4 May-June, 10-2 July-Aug", ["SA 10:00 16:00 [5, 6]", "SA 10:00 14:00 [7, 8]"]),
        ("Mon 4pm, not July, August or bank holidays", ["MO 16:00 [1, 2, 3, 4, 5, 6, 9, 10, 11, 12] True"]),
        ("Mon 9-5, Fri 10-1, closed bank holidays", ["MO 09:00 17:00 True", "FR 10:00 13:00 True"]),
        ("Mondays 4pm January to March 2027", ["MO 16:00 2027-01-01 2027-03-31"]),
        ("Jan 9 and 16 2027, 2pm", ["14:00 2027-01-09 2027-01-09", "14:00 2027-01-16 2027-01-16"]),
        ("9/1/27; 16/1/27 2pm", ["14:00 2027-01-09 2027-01-09", "14:00 2027-01-16 2027-01-16"]),
        ("Feb 15-17 2027, 10am-3pm", ["MO,TU,WE 10:00 15:00 2027-02-15 2027-02-17"]),
        ("Daily 10-4, 27 March to 11 April 2027", [f"{WEEKDAYS},SA,SU 10:00 16:00 2027-03-27 2027-04-11"]),
        ("Sat (1st & 3rd) 10-12", ["MONTHLY 1SA,3SA 10:00 12:00"]),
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
        *("Alternate Tuesdays from 6 January 2027", "Mondays by appointment"),
        *(
            "Fri 5pm - Sun 2pm",
            "5pm Friday-2pm Sunday",
            "Sat 7-9",
            "Sat 8-12",
            "Fri 7.00-9.00",
            "Sat 4pm till late",
            "Saturday 3rd 10am-1pm",
        ),
        *("Mon 4-6pm; Sat 10-12 term time", "Mondays in the summer holidays"),
        *("Mondays and first Saturday 10-12", "Mon 4-6pm and Thu", "4-6pm and 7-9pm"),
        *("Last weekend of the month", "Saturday mornings", "Term time", "Sat 2-4pm, 10am-12pm in holidays"),
        *("Daily 10-4, closed Mondays Nov-March", "Sat 10-12, online Nov-Feb", "Sat 10-12 mid April to October"),
        *("Mon 4-6; Sat 10-12 April to October", "Mon 4-6 except August bank holiday", "Mon-Fri 10-3 Feb half term"),
        *("Mon 4-6. Call for dates", "Mon 4-6. Booking closed", "Sat 10-12. Book for 6 weeks", "Tue or Thu 4-6pm"),
        *("26 July - 6 August 2027, 9am-3pm daily", "18-23 Feb 2027 10-3", "Tue 10-12; Thursday by appointment"),
        *("2nd last Friday 7pm", "Weekends and holidays 10-4", "Fri 4-5pm (9-12)", "Mon 4-6pm, hall being rebuilt"),
    ],
)
def test_unclear_text_gives_no_schedule(text):
    assert parse_sessions(text) == []


@pytest.mark.parametrize(
    ("text", "doubt", "guess"),
    [
        ("Fri 7-9", Doubt.AM_OR_PM, "FR 19:00 21:00"),
        ("Sat 10am-12am", Doubt.AM_OR_PM, "SA 10:00 12:00"),
        ("Sat 10-12am", Doubt.AM_OR_PM, "SA 10:00 12:00"),
        ("Sat 12am to 0130", Doubt.AM_OR_PM, "SA 00:00 01:30"),
        ("Sat 4pm to 15.30pm", Doubt.AM_OR_PM, "SA 16:00 15:30"),
        ("Fri 18:00-8:00", Doubt.AM_OR_PM, "FR 18:00 08:00"),
        ("Fri 6pm-8am", Doubt.AM_OR_PM, "FR 18:00 08:00"),
        ("Fri 16:00-09:00", Doubt.AM_OR_PM, "FR 16:00 09:00"),
        ("Fri 00:00-06:00", Doubt.AM_OR_PM, "FR 00:00 06:00"),
        ("Sat 10am-midnight", Doubt.AM_OR_PM, "SA 10:00 00:00"),
        ("Every 3rd Sunday 2-4", Doubt.WHICH_WEEKS, "MONTHLY 3SU 14:00 16:00"),
        ("Sat 10-12, book for Thursday", Doubt.UNREAD, "SA 10:00 12:00 Book for Thursday"),
        ("Tue 4-5pm including school holidays", Doubt.UNREAD, "TU 16:00 17:00"),
        ("6 weeks from 12 Jan 2027, 10-12", Doubt.UNREAD, "TU 10:00 12:00 2027-01-12 2027-02-22"),
        ("Tuesdays 10-12 for 6 weeks from 12 Jan", Doubt.UNREAD, "TU 10:00 12:00 2027-01-12 2027-02-22"),
        ("Sat 10-12 in August", Doubt.PART_OF_YEAR, "SA 10:00 12:00"),
        ("Mon 4pm, not at Christmas", Doubt.DAYS_OFF, "MO 16:00 Not at Christmas"),
        ("4 Aug 2pm", Doubt.NO_YEAR, "14:00 2027-08-04 2027-08-04"),
    ],
)
def test_unclear_text_has_a_reason_and_a_guess(text, doubt, guess):
    reading = read_when(text)

    assert (reading.doubts, list(map(describe, reading.sessions))) == ((doubt,), [guess])


@pytest.mark.parametrize("context", ["Fri", "Friday mornings", "Friday nights"])
def test_no_pair_of_24_hour_times_is_published_as_another(context):
    times = [f"{time(hour, 30):%H:%M}" for hour in range(24)]
    published = {(start, end): parse_sessions(f"{context} {start}-{end}") for start, end in product(times, times)}
    read = {written: (found[0]["opens_at"], found[0]["closes_at"]) for written, found in published.items() if found}

    # Nothing shows that “10:30-11:30” is on the 24-hour clock.
    moved = {written for written, hours in read.items() if hours != written}
    assert read
    assert moved <= set(product(("10:30", "11:30", "12:30"), repeat=2))


def test_lists_in_two_cells_are_guessed_to_pair_up():
    reading = read_when("Mon / Wed", "4-5pm / 6-7pm")

    assert not reading.is_sure
    assert list(map(describe, reading.sessions)) == ["MO 16:00 17:00", "WE 18:00 19:00"]


@given(st.lists(st.lists(st.sampled_from(FIGURES) | st.sampled_from(sorted(WORDS))).map(" ".join), max_size=3))
def test_no_words_give_a_session_that_ends_before_it_starts(cells):
    reading = read_when(*cells)

    for session in reading.sessions:
        assert not reading.is_sure or session.get("valid_from", "") <= session.get("valid_to", "9999")


@pytest.mark.parametrize("opening", ["Every day 9am-6pm;", "Open daily 9am-6pm.", "Mon-Sun 9am-6pm,"])
def test_a_named_session_after_opening_hours_keeps_its_name_and_its_own_day(opening):
    hours, session = read_when(f"{opening} SEND night Fridays 6-8pm").sessions

    assert (hours["byday"], hours["opens_at"], hours.get("description")) == ("MO,TU,WE,TH,FR,SA,SU", "09:00", None)
    assert (session["byday"], session["opens_at"], session["description"]) == ("FR", "18:00", "SEND night")


def test_other_words_become_the_description():
    reading = read_when("Mon 6-8pm (dates vary). Please book")

    assert reading.sessions[0]["description"] == "Please book"
    assert not reading.is_sure
