"""Read dates from a calendar, and refuse what cannot be read."""

import pytest

from localoffer.calendars import reader
from localoffer.calendars.forms import FeedForm
from localoffer.calendars.parser import TooManyDatesError, parse_calendar
from localoffer.exceptions import ActionError
from tests.errors import raises_code
from tests.localoffer.calendars.support import EXPORTS, RULE, TODAY, UNCHANGED, event, hours, wrap, zone
from tests.localoffer.support.local_server import serving


def summarise(entries):
    return [f"{row['day'][5:]} {row['opens']}-{row['closes']}{' off' * row['is_cancelled']}" for row in entries]


def parse(body, words=""):
    return summarise(parse_calendar(wrap(body), words, TODAY, TODAY + reader.SIX_MONTHS))


def read(server, content, words=""):
    server.bodies["/a.ics"] = content
    return summarise(reader.read_dates(f"{server.address}/a.ics", words, TODAY))


@pytest.mark.parametrize("app", EXPORTS)
def test_each_export_moves_one_date_and_cancels_another_across_a_clock_change(server, app):
    assert read(server, EXPORTS[app], "SWIM junior") == [
        "03-20 10:00-12:00",
        "03-27 10:00-12:00",
        "04-03 14:00-16:00",
        "04-10 10:00-12:00 off",
        "04-17 10:00-12:00",
    ]


@pytest.mark.parametrize(
    ("times", "expected"),
    [
        ("DTSTART:20270403T090000Z\nDURATION:PT1H", ["04-03 10:00-11:00"]),
        ("DTSTART:20270403T090000\nDTEND:20270403T100000", ["04-03 09:00-10:00"]),
        ("DTSTART:20270403T090000", ["04-03 09:00-"]),
        (hours("20270403", tzid="W. Europe Standard Time"), ["04-03 09:00-11:00"]),
        ("DTSTART:20270327T190000Z\nDTEND:20270328T070000Z", ["03-27 19:00-08:00"]),
        ("DTSTART:20270319T170000Z\nDTEND:20270321T180000Z", ["03-19 17:00-"]),
        ("DTSTART;VALUE=DATE:20270403", ["04-03 00:00-23:59"]),
        ("DTSTART;VALUE=DATE:20270301\nDTEND;VALUE=DATE:20270318", ["03-16 00:00-23:59", "03-17 00:00-23:59"]),
        (
            "DTSTART;VALUE=DATE:20270403\nRRULE:FREQ=WEEKLY;COUNT=2\nEXDATE;VALUE=DATE:20270410",
            ["04-03 00:00-23:59", "04-10 00:00-23:59 off"],
        ),
        (hours("20270315"), []),
        (hours("20271016"), []),
        (f"{hours('20270403')}\nSTATUS:TENTATIVE", []),
    ],
)
def test_an_events_times_are_local(times, expected):
    assert parse(event(times)) == expected


def test_a_private_series_hides_its_changed_dates_and_a_private_date_hides_only_itself():
    moved = (hours("20270403", "1400", "1600"), "RECURRENCE-ID;TZID=Europe/London:20270403T100000")

    assert parse(event(hours("20270403"), RULE, "CLASS:CONFIDENTIAL") + event(*moved)) == []
    assert parse(event(hours("20270403"), RULE) + event(*moved, "CLASS:PRIVATE")) == [
        "04-10 10:00-12:00",
        "04-17 10:00-12:00",
    ]


@pytest.mark.parametrize(
    "body",
    [
        event(hours("20000101"), "RRULE:FREQ=SECONDLY"),
        event(hours("20000101"), "RRULE:FREQ=DAILY;BYMINUTE=1,2,3"),
        zone("Odd", 1601).replace("YEARLY", "SECONDLY") + event(hours("20270403", tzid="Odd")),
        "".join(event(hours("20270101", f"0{hour}00"), "RRULE:FREQ=DAILY", uid=hour) for hour in "789"),
    ],
)
def test_too_many_dates_are_refused_without_waiting_for_the_time_limit(body):
    with pytest.raises(TooManyDatesError):
        parse(body)


def test_an_event_without_the_words_cannot_spoil_the_calendar():
    reminder = event(hours("20270101"), "RRULE:FREQ=HOURLY", uid="chlorine", title="Test the water")

    assert parse(reminder + event(hours("20270403")), "swim") == ["04-03 10:00-12:00"]


def test_a_rule_that_never_finds_a_date_is_stopped(server, monkeypatch):
    monkeypatch.setattr(reader, "PARSE_SECONDS", 1)
    never = "RRULE:FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30"
    with raises_code(ActionError, "too_many_dates"):
        read(server, wrap("".join(event(hours("20270101"), never, uid=str(uid)) for uid in range(200))))


@pytest.mark.parametrize(
    ("content", "code"),
    [
        (b"<html>Sign in</html>", "unreadable"),
        (UNCHANGED[:-20], "unreadable"),
        (wrap(""), "no_dates"),
        (wrap(event(hours("20000101"), "RRULE:FREQ=SECONDLY")), "too_many_dates"),
        (b" " * (reader.MAX_BYTES + 1), "too_large"),
    ],
    ids=["page", "cut", "empty", "every-second", "large"],
)
def test_a_bad_file_is_refused(server, content, code):
    with raises_code(ActionError, code):
        read(server, content)


def test_the_fetchers_address_check_applies():
    with serving() as own_server, raises_code(ActionError, "unreachable"):
        read(own_server, UNCHANGED)

    assert own_server.asked == []


def test_a_webcal_address_is_read_over_https():
    assert FeedForm.base_fields["address"].clean("WEBCAL://cal.example.org/A1") == "https://cal.example.org/A1"
