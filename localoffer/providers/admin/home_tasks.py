"""Tasks for providers’ changes, new listings and claims."""

from collections.abc import Iterator
from datetime import date

from django.urls import reverse

from localoffer.models import Claim, Patch, VenueQuestion
from localoffer.ui.home_tasks import build_task, cache_tasks, describe_count
from signpost.home.tasks import Group, TaskRow


@cache_tasks
def find_tasks(today: date) -> Iterator[TaskRow]:
    yield from map(_build_venue_task, VenueQuestion.objects.open())
    claims = Claim.objects.waiting()
    if count := Patch.objects.waiting().count() + claims.count():
        context = describe_count(count, "change", "to review")
        yield build_task(
            Group.DUE_SOON, "Moderate providers’ changes", context, "Moderate changes", _get_url("waiting")
        )
    if count := claims.filter(due_on__lt=today).count():
        context = describe_count(count, "change", "overdue for an answer")
        yield build_task(Group.LATE, "Send providers overdue answers", context, "Moderate changes", _get_url("overdue"))
    if count := Patch.objects.needing_check().count():
        context = describe_count(count, "change", "published automatically, to check")
        yield build_task(
            Group.HOUSEKEEPING, "Check changes that are already live", context, "Check changes", _get_url("seen")
        )


def _build_venue_task(question: VenueQuestion) -> TaskRow:
    """The context is not emailed, because the other listings would give the address away."""
    names = "; ".join(listing.name for listing in question.other_listings())
    context = f"A provider says that it is a home or a refuge. It is also the address of: {names or 'no other listing'}"
    url = reverse("changes:shared_venue", args=[question.pk])
    return TaskRow(Group.URGENT, "Decide whether a shared address is confidential", context, "Check address", url)


def _get_url(to_do: str) -> str:
    return f"{reverse('changes:index')}?to_do={to_do}"
