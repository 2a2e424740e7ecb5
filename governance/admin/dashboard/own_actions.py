"""Tasks about the actions that a person owns. Their screens need no other access to governance."""

from collections.abc import Iterator
from datetime import date

from django.urls import reverse

from governance.admin.dashboard import scrutiny
from governance.admin.dashboard.base import LOOK_AHEAD, Task
from governance.models import MeetingAction, Person
from governance.rounds import selectors as rounds
from signpost.home.tasks import Group


def iter_plan_tasks(owner: Person, on: date) -> Iterator[Task]:
    """Yield the progress updates and figures that the owner has not sent yet."""
    for item in rounds.list_owned(owner):
        if not (item.is_requested and item.is_outstanding):
            continue
        if item.progress:
            title = "Revise a returned update" if item.answer else "Report on a plan action"
            url = reverse("plan_admin:update", args=[item.subject.pk])
            due_on = item.progress.next_update_on or on
        elif item.round:
            title = "Send the latest figures"
            url = reverse("rounds_admin:answer", args=[item.round.pk, item.key])
        if item.round:
            due_on = item.round.due_on
        can_wait = not (item.round or item.answer) and due_on > on + LOOK_AHEAD
        group = Group.HOUSEKEEPING if can_wait else None
        context = f"{item} ({item.year})"
        yield Task(due_on, title, "Update progress", item.year.edition, url, context, is_deadline=True, group=group)


def iter_meeting_tasks(owner: Person, on: date) -> Iterator[Task]:
    """Yield the recommendations to respond to, and the open actions from meetings."""
    yield from scrutiny.response_tasks(owner, [], on).build()
    for action in MeetingAction.objects.filter(owner=owner, state=MeetingAction.State.OPEN).select_related("body"):
        title = "Report on a meeting action"
        url = f"{reverse('governance_admin:own-papers')}#action-{action.pk}"
        context = f"{action.text} ({action.body})"
        yield Task(action.due_on or on, title, "Update action", action, url, context, is_deadline=bool(action.due_on))
