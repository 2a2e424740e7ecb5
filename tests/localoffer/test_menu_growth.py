"""The menu, which is on every page, does not read the whole directory after an edit."""

import pytest

from localoffer.listings.sessions import has_sessions
from localoffer.models import Kind, Schedule, Service
from localoffer.places_to_go.selectors import has_places
from tests.database_work import count_sqlite_steps

pytestmark = [pytest.mark.only_on("sqlite"), pytest.mark.usefixtures("directory")]

ADDED = 200


@pytest.mark.parametrize("check", [has_sessions, has_places])
def test_the_menu_does_not_read_unrelated_schedules(check):
    Service.objects.create(name="Chess", kind=Kind.ACTIVITY)
    group = Service.objects.create(name="Coffee morning", kind=Kind.SUPPORT_GROUP)
    before = count_sqlite_steps(check)

    Schedule.objects.bulk_create(Schedule(service=group, freq="WEEKLY", byday="MO") for _ in range(ADDED))

    assert count_sqlite_steps(check) - before < ADDED
