"""The editor's session form and its preview."""

from datetime import date, time
from typing import Any

import pytest
from bs4 import BeautifulSoup
from django.test import Client
from django.urls import reverse

from localoffer.models import Schedule, Service
from localoffer.schedules.admin.sessions import SessionForm
from tests.accounts import signed_in
from tests.localoffer.support.editors import form_of, read_form

pytestmark = pytest.mark.django_db

ANSWERS = {"opens_at": "10am", "interval": "1", "season": "all_year"}
DAY = date(2027, 1, 10)
IMPORTED: list[dict[str, Any]] = [
    {"freq": "MONTHLY", "byday": "1MO,3TU", "opens_at": time(4, 30)},
    {"freq": "MONTHLY", "byday": "5SA,-2FR"},
    {"freq": "MONTHLY", "byday": "FR", "bymonthday": "13"},
    {"freq": "WEEKLY", "byday": "th, MO", "interval": 2},
    {"freq": "WEEKLY", "dtstart": DAY, "except_dates": ["2027-01-17"]},
    {"freq": "WEEKLY", "byday": "SU", "valid_from": DAY, "valid_to": DAY},
    {"byday": "SA", "opens_at": time(18), "closes_at": time(9)},
    {"byday": "most days", "closes_at": time(23, 59, 59)},
    {"valid_from": DAY, "opens_at": time(9)},
    {"byday": "SA", "minimum_age": 5, "price": 3, "price_description": "£3\nor £30 a term", "is_online": True},
    {"description": "By appointment.\nRing first."},
]


def open_listing(editor: Client, *schedules: dict[str, Any]) -> tuple[str, dict[str, Any]]:
    """Create a listing, and return its edit URL and what a browser would send."""
    service = Service.objects.create(name="Club")
    for values in schedules:
        Schedule.objects.create(service=service, **values)
    url = reverse("service:edit", args=[service.pk])
    return url, {name: [text.replace("\n", "\r\n") for text in texts] for name, texts in form_of(editor, url).items()}


@pytest.mark.parametrize(
    ("answers", "expected"),
    [
        ({"byday": ["MO", "SU"]}, ("WEEKLY", "MO,SU", None)),
        ({"byday": ["SA"], "weeks": ["1", "3"]}, ("MONTHLY", "1SA,3SA", None)),
        ({"byday": ["FR"], "closes_at": "9am", "overnight": "on"}, ("WEEKLY", "FR", None)),
        ({"bymonthday": "15"}, ("MONTHLY", "", None)),
        ({"day": "10/1/2027"}, ("", "", DAY)),
        ({"valid_from": "2027-01-10"}, ("", "", DAY)),
        ({"valid_from": "2027-01-10", "description": "Most days"}, ("", "", None)),
    ],
)
def test_answers_become_a_schedule(answers, expected):
    schedule = SessionForm(ANSWERS | answers).save(commit=False)

    assert (schedule.freq, schedule.byday, schedule.valid_to) == expected
    assert schedule.opens_at == time(10)


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("answers", "field", "code"),
    [
        ({"byday": []}, "byday", "required"),
        ({"day": "10/1/2027"}, "day", "conflicting_days"),
        ({"byday": [], "day": "10/1/2027", "valid_to": "1/2/2027"}, "valid_to", "conflicting_days"),
        ({"bymonthday": "15"}, "bymonthday", "conflicting_days"),
        ({"minimum_age": "9", "maximum_age": "5"}, "maximum_age", "invalid_age_range"),
        ({"price": "12", "price_description": "Free"}, "price_description", "two_prices"),
        ({"price": "-1"}, "price", "min_value"),
        ({"opens_at": "4"}, "opens_at", "invalid"),
        ({"opens_at": "", "closes_at": "4pm"}, "opens_at", "required"),
        ({"closes_at": "9am"}, "closes_at", "end_before_start"),
        ({"closes_at": "11am", "overnight": "on"}, "closes_at", "ends_same_day"),
        ({"except_dates": "Easter"}, "except_dates", "invalid"),
    ],
)
def test_unclear_answers_are_rejected(answers, field, code):
    assert SessionForm(ANSWERS | {"byday": ["SA"]} | answers).has_error(field, code)


def test_the_model_reads_days_written_as_words():
    schedule = Schedule(byday="Saturdays")

    schedule.clean()

    assert (schedule.freq, schedule.byday) == ("WEEKLY", "SA")


@pytest.mark.parametrize("notes", ["", "Bring a towel"])
def test_saving_keeps_imported_patterns(editor, notes):
    url, values = open_listing(editor, *IMPORTED)
    before = list(Schedule.objects.values())

    response = editor.post(url, values | {f"schedules-{row}-notes": notes for row in range(len(IMPORTED))})

    assert response.status_code == 302, response.context["form"].formsets["schedules"].errors
    assert list(Schedule.objects.values()) == [row | {"notes": notes} for row in before]


def test_only_ticking_days_replaces_an_imported_pattern(editor):
    url, values = open_listing(editor, IMPORTED[0], IMPORTED[0])

    editor.post(url, values | {"schedules-0-byday": "WE", "schedules-1-opens_at": "2pm"})

    assert list(Schedule.objects.values_list("freq", "byday")) == [("WEEKLY", "WE"), ("MONTHLY", "1MO,3TU")]


def test_saving_keeps_days_that_someone_else_changed(editor):
    url, values = open_listing(editor, {"freq": "WEEKLY", "byday": "SA"})
    Schedule.objects.update(freq="MONTHLY", byday="2SU")

    refused = editor.post(url, values | {"schedules-0-opens_at": "2pm"})
    assert Schedule.objects.get().opens_at is None
    editor.post(url, read_form(refused))

    assert Schedule.objects.values_list("freq", "byday", "opens_at").get() == ("MONTHLY", "2SU", time(14))


def test_preview_combines_the_saved_pattern_with_unsaved_answers(editor, settings):
    settings.TODAY = DAY
    schedule = Schedule.objects.create(service=Service.objects.create(name="Club"), **IMPORTED[0])
    url, answers = reverse("service:preview_session"), ANSWERS | {"id": schedule.pk, "except_dates": "1/2/2027"}

    page = BeautifulSoup(editor.post(url, answers).content, "html.parser")

    assert [each.text for each in page.select("li")][:2] == [
        "Tuesday 19 January 2027",
        "Monday 1 February 2027 (cancelled)",
    ]
    assert Schedule.objects.get().except_dates == []
    assert signed_in("Board member").post(url, answers).status_code == 302


def test_ages_and_price_are_saved():
    answers = ANSWERS | {"byday": ["SA"]}
    schedule = SessionForm(answers | {"maximum_age": "8", "price": "£3", "is_online": "on"}).save(commit=False)

    assert (schedule.maximum_age, schedule.price, schedule.is_online) == (8, 3, True)


def test_a_fortnightly_session_must_start_on_one_of_its_days():
    fortnightly = ANSWERS | {"byday": ["TH"], "interval": "2"}

    assert SessionForm(fortnightly | {"dtstart": "30 January 2027"}).has_error("dtstart", "wrong_weekday")
    assert SessionForm(fortnightly | {"dtstart": "28 January 2027"}).is_valid()
