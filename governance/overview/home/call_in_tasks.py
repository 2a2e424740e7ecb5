"""The clerk's tasks in a call-in."""

from collections.abc import Iterator

from django.urls import reverse
from django.utils import timezone

from governance.decisions.actions import publish
from governance.models import Body, CallIn, Person
from governance.overview.next_steps import call_in as call_in_steps
from governance.overview.next_steps.jobs import Job
from governance.rules import effective_dates
from governance.scrutiny.call_in.selectors import get_open_call_ins
from governance.states import CallInState
from governance.ui.home_tasks import Officer, Task
from signpost.home.tasks import Group

_NEEDS_CLERK = (*effective_dates.UNANSWERED, CallInState.REFERRED_BACK)


def get_tasks(officer: Officer) -> Iterator[Task]:
    if officer.clerked:
        yield from publication_tasks(officer.clerked, officer.person)
        # Call-ins are rare, so one plain query usually rules out the rest.
        if CallIn.objects.filter(decision__body__in=officer.clerked, state__in=_NEEDS_CLERK).exists():
            yield from call_in_tasks(officer.clerked)
            yield from reconsideration_tasks(officer.clerked)


def publication_tasks(bodies: list[Body], clerk: Person) -> Iterator[Task]:
    """Find unpublished decisions that are subject to call-in. Publication starts the call-in period."""
    if not effective_dates.publication_candidates(bodies).exists():  # far quicker than the full query
        return
    for decision in effective_dates.unpublished_decisions(bodies):
        if decision.is_external:
            url = reverse("governance_admin:act", args=["decision", decision.pk, "publish"])
            title = "Enter the publication date for call-in"
            context = f"{decision.title} ({decision.body_name})"
            yield Task(effective_dates.day_of(decision), title, "Enter date", decision, url, context=context)
        elif not publish.validate_publication(decision=decision, by=clerk):
            day = effective_dates.day_of(decision)
            title = Job.START_CALL_IN_PERIOD.sentence
            context = f"{decision.title} ({decision.body_name})"
            yield Task(day, title, "Start call-in period", decision, context=context, group=Group.URGENT)


def call_in_tasks(bodies: list[Body]) -> Iterator[Task]:
    """Find call-ins that await a validity ruling or an outcome."""
    waiting = get_open_call_ins().filter(decision__body__in=bodies)
    for call_in in waiting:
        day = timezone.localdate(call_in.received_at)
        context = f"{call_in.decision.title}, {call_in.decision.body}"
        job = call_in_steps.get_job(call_in)
        yield Task(day, job.sentence, job.button, call_in, context=context, group=Group.URGENT)


def reconsideration_tasks(bodies: list[Body]) -> Iterator[Task]:
    """Find called-in decisions that were referred back and concern no edition. Nothing reschedules them
    automatically.
    """
    referred = effective_dates.awaiting_reconsideration(None).filter(body__in=bodies).select_related("body")
    for decision in referred:
        body = decision.body
        day = max(timezone.localdate(call_in.received_at) for call_in in decision.call_ins.all())
        context = f"{decision.title}, {body}"
        yield Task(day, Job.RECONSIDER.sentence, Job.RECONSIDER.button, body, context=context)
