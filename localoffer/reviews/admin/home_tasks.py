"""Tasks for organisations to call, bounced emails and the answers of guides' owners."""

from collections.abc import Iterator
from datetime import date

from django.urls import reverse

from localoffer.models import GuideCheck, ReviewRequest
from localoffer.ui.home_tasks import build_task, cache_tasks, describe_count
from signpost.home.tasks import Group, TaskRow


@cache_tasks
def find_tasks(today: date) -> Iterator[TaskRow]:
    if count := GuideCheck.objects.waiting().count():
        context = describe_count(count, "answer", "from the owners of guides")
        yield build_task(Group.DUE_SOON, "Deal with guide checks", context, "View answers", reverse("reviews:owners"))
    url = reverse("reviews:index")
    if count := ReviewRequest.objects.to_call().exclude(owner=None).count():
        context = describe_count(count, "owner", "to call about guides")
        yield build_task(Group.HOUSEKEEPING, "Contact guide owners", context, "View call list", url)
    if count := ReviewRequest.objects.to_call().filter(owner=None).count():
        context = describe_count(count, "organisation", "to call about listings")
        yield build_task(Group.HOUSEKEEPING, "Contact providers", context, "View providers", url)
    if count := ReviewRequest.objects.bounced().filter(owner=None).count():
        context = describe_count(count, "organisation", "with a bounced email: find the correct address")
        yield build_task(Group.HOUSEKEEPING, "Contact providers", context, "View providers", url)
