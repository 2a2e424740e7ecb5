"""Listings and guides are late once overdue for a check. Those never confirmed are late if a large share needs it."""

from datetime import timedelta

import pytest

from cms.models import User
from localoffer.models import GuideIndexPage, GuidePage, Service, Status
from signpost import settable_clock
from signpost.home.tasks import Group, get_tasks

pytestmark = pytest.mark.django_db

# How many need checking, out of how many, and whether that is neglect.
SHARES = [(5, 20, True), (5, 21, False), (4, 4, False)]


def get_task(title):
    [task] = [task for task in get_tasks(User.objects.create_superuser("root@example.org")) if task.title == title]
    return task


@pytest.mark.everyday
@pytest.mark.parametrize(("unchecked", "total", "is_neglected"), SHARES)
def test_unchecked_listings(unchecked, total, is_neglected):
    for number in range(total):
        checked_on = None if number < unchecked else settable_clock.today()
        Service.objects.create(name=f"Club {number}", status=Status.ACTIVE, checked_on=checked_on)

    assert get_task("Confirm unchecked listings").group == (Group.LATE if is_neglected else Group.HOUSEKEEPING)


def test_one_overdue_listing_is_late():
    Service.objects.create(name="Club", status=Status.ACTIVE, checked_on=settable_clock.today() - timedelta(days=999))

    assert get_task("Recheck older listings").group == Group.LATE


def test_one_overdue_guide_is_late():
    guide = GuidePage(title="Guide", summary="A", body="B", review_by=settable_clock.today() - timedelta(days=1))
    GuideIndexPage.objects.get().add_child(instance=guide)

    assert get_task("Review older guides").group == Group.LATE
