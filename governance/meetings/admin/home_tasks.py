"""Tasks from meetings' next steps, and from the actions agreed at them."""

from collections.abc import Iterator
from datetime import date

from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from governance.meetings import work_programme
from governance.models import AgendaItem, Body, Decision, Meeting, Person, Terms
from governance.overview.next_steps import meeting_sign_off
from governance.overview.next_steps import meetings as meeting_steps
from governance.overview.next_steps.meeting_step import MeetingStep
from governance.ui.home_tasks import Officer, Task


def get_tasks(officer: Officer) -> Iterator[Task]:
    is_involved = _may_confirm(officer.chaired, officer.person) | Q(body__in=officer.clerked)
    unconfirmed = list(Decision.records.unconfirmed().filter(is_involved).values_list("pk", "agenda_item__meeting"))
    meeting_ids = {meeting_id for _, meeting_id in unconfirmed if meeting_id}
    if meeting_ids or officer.clerked:
        yield from step_tasks(officer.clerked, meeting_ids, officer.person, officer.on)
    for decision_id, meeting_id in unconfirmed:
        if meeting_id is None:
            yield from between_meetings_tasks(decision_id, officer.person, officer.on)
    if officer.clerked:
        yield from overdue_action_tasks(officer.clerked, officer.on)


def step_tasks(clerked: list[Body], to_confirm: set[int], person: Person, on: date) -> Iterator[Task]:
    """Find the meetings' steps that wait for `person`, who may have decisions to confirm at the meetings `to_confirm`."""
    is_involved = Q(pk__in=to_confirm)
    if clerked:
        is_involved |= Q(meeting_steps.may_have_steps(on), body__in=clerked)
    meetings = list(Meeting.objects.filter(is_involved).select_related("body").order_by("starts_at"))
    by_meeting = meeting_steps.get_steps_by_meeting(meetings, on)
    steps = []
    for meeting in meetings:
        steps += [(step, meeting) for step in by_meeting.get(meeting.pk, []) if step.is_task_for(person, on)]
    # Steps are shared, so their records are loaded here, redacted for this reader.
    decisions = Decision.records.in_bulk([step.decision_ids[0] for step, _ in steps if step.decision_ids])
    items = AgendaItem.objects.in_bulk([step.item_id for step, _ in steps if step.item_id])
    for step, meeting in steps:
        if step.item_id:
            item = items[step.item_id]
            yield _build_task(step, item, f"{item.display_title} ({meeting})")
        elif len(step.decision_ids) == 1:
            yield _build_decision_task(step, decisions[step.decision_ids[0]])
        elif step.decision_ids:
            yield _build_task(step, decisions[step.decision_ids[0]], str(meeting))
        else:
            yield _build_task(step, meeting, str(meeting))


def between_meetings_tasks(decision_id: int, person: Person, on: date) -> Iterator[Task]:
    """Find the steps that wait for `person` in confirming a decision taken between meetings."""
    for step in meeting_sign_off.list_steps_between_meetings(decision_id, on):
        if step.is_task_for(person, on):
            yield _build_decision_task(step, Decision.records.get(pk=decision_id))


def _may_confirm(chaired: list[Body], person: Person) -> Q:
    by_sheet = Terms.objects.filter(confirming=Terms.Confirming.SHEET).values("body")
    return Q(body__in=chaired) | Q(decided_by=person) | Q(body__in=by_sheet)


def _build_decision_task(step: MeetingStep, decision: Decision) -> Task:
    return _build_task(step, decision, f"{decision.title}: {decision.resolved}")


def _build_task(step: MeetingStep, subject: AgendaItem | Decision | Meeting, context: str) -> Task:
    day = step.due_on or step.since or timezone.localdate()
    is_deadline = step.due_on is not None
    return Task(day, step.title, step.button, subject, step.url, context, is_deadline, step.group, step.kind)


def overdue_action_tasks(bodies: list[Body], on: date) -> Iterator[Task]:
    """Find overdue meeting actions. They can only be closed at a meeting."""
    # A clerk who also responds to a recommendation already has it as a response task.
    overdue = work_programme.overdue(on).filter(body__in=bodies).exclude(asked_of__in=bodies)
    for action in overdue.select_related("body", "agenda_item__meeting__body"):
        body = action.body
        who = action.owner_title or str(action.owner or "no owner")
        where = action.agenda_item.meeting if action.agenda_item else body
        day = action.due_on or on
        title = "Chase an overdue action"
        context = f"{who}: {action.text} ({where})"
        url = reverse("governance_admin:act", args=["action", action.pk, "progress"])
        yield Task(day, title, "Update progress", action, url, context=context, is_deadline=True)
