"""The reason that editors are given agrees with What's on."""

from datetime import date, timedelta
from functools import partial

import pytest

from localoffer.listings.session_filters import SessionFilters
from localoffer.listings.sessions import find_slots
from localoffer.models import Kind, Location, Schedule, SchoolTerm, Season, Service, ServiceAtLocation, Status
from localoffer.schedules.school_calendar import school_calendar
from localoffer.whats_on.visibility import Visibility, get_visibility
from signpost import settable_clock

pytestmark = pytest.mark.django_db
HOLIDAYS = {"season": Season.SCHOOL_HOLIDAYS}
WEEKDAYS = {"byday": "MO,TU,WE,TH,FR"}
PAST = date(2020, 1, 1)


def add_club(listing, session):
    club = Service.objects.create(**{"name": "Otters", "kind": Kind.ACTIVITY} | listing)
    Schedule.objects.create(service=club, **{"freq": "WEEKLY", "byday": "WE", "opens_at": "10:00"} | session)
    return club


def assert_visibility(club, expected):
    today = settable_clock.today()
    find = partial(
        find_slots,
        today,
        today + timedelta(days=366),
        now=settable_clock.now(),
        calendar=school_calendar(),
        with_places=False,
    )
    assert get_visibility(club) == expected
    assert bool(find()) == (expected == Visibility.SHOWN)
    with_groups = find(narrowed=SessionFilters(with_groups=True))
    assert bool(with_groups) == (expected in (Visibility.SHOWN, Visibility.ON_REQUEST))


@pytest.mark.parametrize(
    ("listing", "session", "expected"),
    [
        ({}, {}, Visibility.SHOWN),
        ({}, {"opens_at": None}, Visibility.NO_DATES),
        ({}, {"valid_to": PAST}, Visibility.NO_DATES),
        ({"kind": Kind.SUPPORT_GROUP}, {}, Visibility.ON_REQUEST),
        ({"is_place_to_go": True}, {}, Visibility.SHOWN),
        ({"is_place_to_go": True}, WEEKDAYS, Visibility.PLACE_TO_GO),
        ({"is_place_to_go": False}, WEEKDAYS, Visibility.SHOWN),
        ({"kind": Kind.CHILDCARE}, {}, Visibility.WRONG_TYPE),
        ({"kind": Kind.CHILDCARE}, HOLIDAYS, Visibility.SHOWN),
        ({"kind": Kind.SERVICE}, HOLIDAYS, Visibility.WRONG_TYPE),
        ({"status": Status.INACTIVE}, {}, Visibility.NOT_PUBLIC),
        ({"suspended_on": PAST}, {}, Visibility.NOT_PUBLIC),
        ({"status": Status.TEMPORARILY_CLOSED}, {}, Visibility.CLOSED),
    ],
)
def test_type_dates_and_status(listing, session, expected):
    SchoolTerm.objects.all().delete()
    for weeks in (0, 8):
        start = settable_clock.today() + timedelta(weeks=weeks)
        SchoolTerm.objects.create(name="Term", starts_on=start, ends_on=start + timedelta(weeks=6))

    assert_visibility(add_club(listing, session), expected)


def test_a_distant_venue():
    club = add_club({}, {})
    ServiceAtLocation.objects.create(service=club, location=Location.objects.create(postal_code="TR1 1AA"))

    assert_visibility(club, Visibility.OUT_OF_AREA)
