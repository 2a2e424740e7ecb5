"""Tasks for scrutiny officers, and for those who respond to scrutiny."""

from collections.abc import Iterator
from datetime import date, timedelta

from django.db.models import Q, Value
from django.urls import reverse
from django.utils import timezone

from governance.core import permissions
from governance.meetings import work_programme
from governance.models import AgendaItem, Body, LegalKind, Person, Post, Terms
from governance.models.work_programme import FROM_SCRUTINY
from governance.scrutiny import emails, selectors
from governance.scrutiny.actions import recommendations
from governance.ui.home_tasks import Officer, Task
from signpost.home.tasks import Group

# A meeting may have no questions or recommendations, so the task to record them lapses.
RECORD_WITHIN = timedelta(days=13)


def get_tasks(officer: Officer) -> Iterator[Task]:
    yield from response_tasks(officer.person, officer.clerked, officer.on)
    if boards := officer.get_bodies(Post.SCRUTINY_OFFICER):
        # A clerk has every overdue action already.
        not_clerked = [board for board in boards if board not in officer.clerked]
        yield from overdue_response_tasks(not_clerked, officer.on)
        yield from unrecorded_meeting_tasks(boards, officer.on)


def response_tasks(person: Person, clerked: list[Body], on: date) -> Iterator[Task]:
    """Find unanswered recommendations, for the executive's members, responders and clerk."""
    is_own = Q(asked_of__in=permissions.get_responding_bodies(person, on)) if clerked else Value(True)
    for action in recommendations.unanswered(person, clerked, on).annotate(is_own=is_own):
        if action.is_own:
            title = "Respond to a recommendation"
            button = "Respond"
            group = Group.URGENT  # the executive's deadline is statutory
            context = f"{action.body} to {action.asked_of}: {action.text}"
        else:
            title = "Record a response to scrutiny"
            button = "Record response"
            group = None
            context = f"Ask the {action.asked_of} for their response to: {action.text}"
        url = emails.get_response_url(action, person)
        yield Task(action.due_on or on, title, button, action, url, context, is_deadline=True, group=group)


def overdue_response_tasks(boards: list[Body], on: date) -> Iterator[Task]:
    """Find the questions and recommendations whose responses are late."""
    overdue = work_programme.overdue(on).filter(FROM_SCRUTINY, body__in=boards)
    for action in overdue:
        if action.asked_of_id:
            url = reverse("governance_admin:act", args=["action", action.pk, "answer"])
        else:
            url = reverse("scrutiny_admin:response", args=[action.pk])
        title = "Record an overdue response"
        context = f"Chase {action.owner_title} for their response to: {action.text}"
        yield Task(action.due_on or on, title, "Record response", action, url, context=context, is_deadline=True)


def unrecorded_meeting_tasks(boards: list[Body], on: date) -> Iterator[Task]:
    """Find recent scrutiny meetings with no questions or recommendations yet."""
    terms = Terms.objects.on(on).filter(body__in=boards, legal_kind=LegalKind.SCRUTINY)
    recent = selectors.list_begun_meetings(terms.values("body")).filter(starts_at__date__gte=on - RECORD_WITHIN)
    with_items = recent.filter(pk__in=AgendaItem.objects.listed().values("meeting"))
    unrecorded = with_items.exclude(items__actions__in=selectors.list_actions(public=False))
    for meeting in unrecorded.select_related("body"):
        day = timezone.localdate(meeting.starts_at)
        title = "Record questions and recommendations"
        yield Task(day, title, "Open scrutiny", meeting, reverse("scrutiny_admin:index"), context=str(meeting))
