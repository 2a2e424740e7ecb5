"""Bank holidays: the national ones, and editors' own."""

from datetime import date
from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse

from localoffer.bootstrap import set_up_calendar
from localoffer.models import BankHoliday, ReviewSettings
from localoffer.reviews.actions.request import sending_days
from localoffer.schedules.school_calendar import load_bank_holidays, school_calendar

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def no_stored_holidays(db):
    BankHoliday.objects.all().delete()


def test_later_years_need_no_rows():
    easter_monday = date(2035, 3, 26)

    assert school_calendar().is_public_holiday(easter_monday)
    assert not sending_days(ReviewSettings()).holds(easter_monday)


def test_an_upgrade_keeps_added_moved_and_renamed_days_without_duplicates():
    own = [
        (date(2027, 5, 7), "Early May bank holiday"),
        (date(2027, 5, 12), "Charter Day"),
        (date(2027, 5, 31), "Whitsun"),
    ]
    for day, name in own:
        BankHoliday.objects.create(on=day, name=name)

    import_module("localoffer.migrations.0048_moved_bank_holidays").record_usual_dates(apps, None)
    set_up_calendar()

    assert list(BankHoliday.objects.values_list("on", "name")) == own
    assert {day.day for day in load_bank_holidays() if (day.year, day.month) == (2027, 5)} == {7, 12, 31}


def test_an_editor_moves_a_holiday(admin_client):
    moved = {"name": "VE Day", "on": "2030-05-08", "instead_of": "2030-05-06"}

    response = admin_client.post(reverse("bankholiday:add"), moved, follow=True)

    assert "included automatically" in response.text
    assert school_calendar().is_public_holiday(date(2030, 5, 8))
    assert not school_calendar().is_public_holiday(date(2030, 5, 6))
