"""Checking listings and guides stops being housekeeping when a large share needs it."""

from datetime import timedelta

import pytest

from cms.models import User
from localoffer.admin.dashboard import get_tasks
from localoffer.models import GuideIndexPage, GuidePage, Service, Status
from search.lib import dates
from signpost.home.tasks import Group

pytestmark = pytest.mark.django_db

# How many need checking, out of how many, and whether that is neglect.
SHARES = [(5, 20, True), (5, 21, False), (4, 4, False)]


def get_task(title):
    [task] = [task for task in get_tasks(User.objects.create_superuser("root@example.org")) if task.title == title]
    return task


def assert_raised(task, is_neglected):
    assert task.group == (Group.URGENT if is_neglected else Group.HOUSEKEEPING)
    if is_neglected:
        assert task.is_late(dates.today())


@pytest.mark.parametrize(("unchecked", "total", "is_neglected"), SHARES)
@pytest.mark.parametrize(("title", "days_ago"), [("Confirm unchecked listings", None), ("Recheck older listings", 999)])
def test_unchecked_listings(title, days_ago, unchecked, total, is_neglected):
    last_checked = dates.today() - timedelta(days=days_ago) if days_ago else None
    for number in range(total):
        checked_on = last_checked if number < unchecked else dates.today()
        Service.objects.create(name=f"Club {number}", status=Status.ACTIVE, checked_on=checked_on)

    assert_raised(get_task(title), is_neglected)


@pytest.mark.parametrize(("overdue", "total", "is_neglected"), SHARES)
def test_overdue_guides(overdue, total, is_neglected):
    GuidePage.objects.update(live=False)
    index_page = GuideIndexPage.objects.get()
    for number in range(total):
        review_by = dates.today() + timedelta(days=-1 if number < overdue else 1)
        index_page.add_child(instance=GuidePage(title=f"Guide {number}", summary="A", body="B", review_by=review_by))

    assert_raised(get_task("Review older guides"), is_neglected)
