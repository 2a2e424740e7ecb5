"""Tasks about the actions and conditions that a person owns. Their screens need no other access to governance."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date, timedelta
from typing import Any

from django.urls import reverse
from django.utils import timezone

from governance.core import permissions
from governance.decisions.selectors import open_conditions
from governance.models import Condition, Decision, Indicator, MeetingAction, Person, PlanAction, Post, Risk
from governance.plan.admin.owner_views import can_own_actions
from governance.plan.rounds import selectors as rounds
from governance.scrutiny.admin.home_tasks import response_tasks
from governance.states import ConditionState
from governance.ui.base import can_view_governance, get_person
from governance.ui.home_tasks import LOOK_AHEAD, Task
from governance.ui.record_urls import get_detail_url
from signpost.home.tasks import Group, TaskRow

# How long before its due date a condition becomes its owner's task.
_CONDITION_NOTICE = timedelta(days=14)


def get_tasks(user: Any) -> list[TaskRow]:
    person = get_person(user) if can_own_actions(user) else None
    if person is None:
        return []
    person.user = user  # whose permissions are already loaded
    today = timezone.localdate()
    return [task.to_row(today) for task in _iter_tasks(person, today, is_officer=can_view_governance(user))]


def get_tasks_without_account(person: Person) -> list[TaskRow]:
    """Return the tasks for what a person owns, each with a way to do it that needs no sign-in."""
    today = timezone.localdate()
    rows = []
    for task in _iter_tasks(person, today, is_officer=False):
        instruction, url = _describe_offline_step(task, person, today)
        rows.append(replace(task.to_row(today), button=instruction, url=url))
    return rows


def _iter_tasks(owner: Person, on: date, *, is_officer: bool) -> Iterator[Task]:
    yield from iter_plan_tasks(owner, on)
    if not is_officer:  # an officer has these among their other scrutiny tasks
        yield from response_tasks(owner, [], on)
    yield from _iter_meeting_action_tasks(owner, on)
    yield from _iter_condition_tasks(owner, on, is_officer=is_officer)


def iter_plan_tasks(owner: Person, on: date) -> Iterator[Task]:
    """Yield the progress updates, figures and risk updates that the owner has not sent yet."""
    for item in rounds.list_owned(owner):
        if not (item.is_requested and item.is_outstanding):
            continue
        if item.progress:
            if not (item.round or item.answer or item.progress.next_update_on):
                continue
            title = "Revise a returned update" if item.answer else "Report on a plan action"
            url = reverse("plan_admin:update", args=[item.subject.pk])
            due_on = item.progress.next_update_on or on
        elif item.round:
            title = "Update a risk" if item.risk else "Send the latest figures"
            url = reverse("rounds_admin:answer", args=[item.round.pk, item.key])
        else:
            continue
        if item.round:
            due_on = item.round.due_on
        can_wait = not (item.round or item.answer) and due_on > on + LOOK_AHEAD
        group = Group.HOUSEKEEPING if can_wait else None
        context = f"{item} ({item.year})"
        yield Task(due_on, title, "Update progress", item.subject, url, context, is_deadline=True, group=group)


def _iter_meeting_action_tasks(owner: Person, on: date) -> Iterator[Task]:
    actions = MeetingAction.objects.filter(owner=owner, state=MeetingAction.State.OPEN, answered_on=None)
    for action in actions.select_related("body"):
        is_due = action.due_on is not None and action.due_on <= on + LOOK_AHEAD
        yield Task(
            action.due_on or on,
            "Report on a meeting action",
            "Update action",
            action,
            f"{reverse('governance_admin:own-papers')}#action-{action.pk}",
            context=f"{action.text} ({action.body})",
            is_deadline=bool(action.due_on),
            group=None if is_due else Group.HOUSEKEEPING,
        )


def _iter_condition_tasks(owner: Person, on: date, *, is_officer: bool) -> Iterator[Task]:
    """Find the owner's conditions that are due, and have not gone for sign-off."""
    due = {"owner": owner, "due_on__lte": on + _CONDITION_NOTICE, "discharge": None, "sent_version": None}
    if not Condition.objects.filter(state=ConditionState.OPEN, **due).exists():  # far quicker than the full query
        return
    for condition in open_conditions().filter(**due).select_related("decision__body", "decision__current"):
        decision = condition.decision
        if is_officer:
            url = get_detail_url(condition)
        elif Decision.records.open().contains(decision):
            url = decision.get_absolute_url()
        else:
            url = reverse("governance_admin:own-papers")
        title = "Meet a condition and tell the clerk"
        context = f"{condition.text} ({decision.body})"
        yield Task(condition.due_on or on, title, "View condition", condition, url, context, is_deadline=True)


def _describe_offline_step(task: Task, owner: Person, on: date) -> tuple[str, str]:
    """Return the instruction and URL for an owner who cannot sign in: their private link, or who to tell."""
    match task.subject:
        case MeetingAction(body=body) | Condition(decision=Decision(body=body)):
            return _describe_contact("the clerk", permissions.holders(post=Post.CLERK, body=body, on=on)), ""
        case PlanAction() | Indicator() | Risk() as subject:
            return _describe_plan_step(subject, owner, on)
    return "Send your update to the clerk", ""


def _describe_plan_step(subject: PlanAction | Indicator | Risk, owner: Person, on: date) -> tuple[str, str]:
    item = next(owned for owned in rounds.list_owned(owner) if owned.subject == subject)
    if item.round:
        for link in item.round.links.filter(owner=owner):
            if not link.is_revoked:
                return "Send your update (no sign-in needed)", f"{link.get_private_url()}{item.key}/"
    leads = permissions.holders(post=Post.LEAD_OFFICER, body=item.year.edition.document.overseen_by, on=on)
    return _describe_contact("the lead officer", leads), ""


def _describe_contact(post: str, holders: Iterable[Person]) -> str:
    contacts = " or ".join(f"{holder} ({holder.contact_email})" for holder in holders if holder.contact_email)
    return f"Send your update to {post}, {contacts}" if contacts else f"Send your update to {post}"
