"""Sessions that run in some months, or stop for bank holidays."""

import json
from datetime import date, datetime, time

import pytest
from django import forms

from localoffer.cards.hours import describe_opening
from localoffer.imports.actions.run import import_services
from localoffer.models import Schedule, Service
from localoffer.oruk.serializers import serialize_schedule
from localoffer.providers.editable_fields.schedules import TIMES
from localoffer.schedules.occurrences import SchoolCalendar, occurrences_of
from localoffer.schedules.slots import load_slots
from localoffer.schedules.yearly_limits import YearlyLimits
from signpost.settable_clock import LONDON
from tests.localoffer.support.feeds import a_service

CALENDAR = SchoolCalendar(bank_holidays=frozenset({date(2027, 5, 3), date(2027, 5, 31)}))


def mondays_in_may():
    return Schedule(freq="WEEKLY", byday="MO", opens_at=time(10), months=[5], skips_bank_holidays=True)


@pytest.mark.everyday
def test_limits_hold_every_year():
    sessions = occurrences_of(mondays_in_may(), on=date(2027, 1, 1), calendar=CALENDAR, days=490)

    assert [str(each.starts.date()) for each in sessions] == ["2027-05-10", "2027-05-17", "2027-05-24", "2028-05-01"]


@pytest.mark.everyday
def test_a_place_out_of_season_says_when_it_next_opens():
    now = datetime(2026, 11, 2, 9, tzinfo=LONDON)

    assert describe_opening([mondays_in_may()], now, CALENDAR) == "Next open Monday 10 May, from 10am"


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("limits", "expected"),
    [
        (YearlyLimits([1, 2, 11, 12]), "November to February"),
        (YearlyLimits([1, 2, 3, 4, 5, 6, 7, 9, 10, 11], True), "not in August or December, not on bank holidays"),
        (YearlyLimits([4, 5, 6, 9]), "April to June and in September"),
        (YearlyLimits(range(1, 13)), ""),
    ],
)
def test_description(limits, expected):
    assert limits.describe() == expected


@pytest.mark.django_db
def test_limits_pass_through_the_api_and_an_import_to_whats_on():
    published = json.loads(json.dumps(serialize_schedule(mondays_in_may()), default=str))
    assert published["notes"] == "In May, not on bank holidays."

    import_services([a_service("Otters", schedules=[published])], source="feed")

    assert Schedule.objects.values_list("months", "skips_bank_holidays", "notes").get() == ([5], True, "")
    slots = load_slots(Service.objects.all(), date(2027, 4, 1), date(2027, 6, 30), CALENDAR)
    assert [slot.starts.day for slot in slots] == [10, 17, 24]


@pytest.mark.everyday
def test_a_providers_edit_keeps_the_limits():
    session = mondays_in_may()
    old = TIMES.serialize(session)
    form = forms.Form(TIMES.initial(old) | {"opens": "11:00"})
    form.fields = TIMES.get_row_inputs(old)
    assert form.is_valid()

    TIMES.deserialize(session, TIMES.clean_row(form.cleaned_data, old))

    assert (session.opens_at, session.months, session.skips_bank_holidays) == (time(11), [5], True)
