"""The dashboard: the user's tasks, the editions in progress and the last integrity check."""

from typing import NamedTuple

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils import timezone
from wagtail.admin.ui.components import Component

from governance.admin.approvals import next_steps
from governance.admin.base import can_view_governance, get_current_person, read_only_view, render_admin
from governance.admin.dashboard import blockers, decisions, todo
from governance.admin.meetings.papers import my_papers
from governance.admin.record_urls import get_detail_url, get_item_url, get_record_url
from governance.audit import last_check
from governance.models import (
    AgendaItem,
    Body,
    CallIn,
    Condition,
    Decision,
    Edition,
    ErasureRequest,
    LegalHold,
    Meeting,
    MeetingAction,
    Submission,
)
from governance.public import selectors as public_selectors
from governance.states import EditionState

IN_PROGRESS_STATES = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE, EditionState.ADOPTED)


class TaskRow(NamedTuple):
    sentence: str
    action: str
    relative_date: str
    url: str


@read_only_view
def index(request: HttpRequest) -> HttpResponse:
    in_progress = (
        Edition.objects.filter(state__in=IN_PROGRESS_STATES).select_related("document").order_by("document", "pk")
    )
    return render_admin(
        request,
        "dashboard/index",
        "Dashboard",
        person=get_current_person(request),
        due=get_task_rows(request),
        editions=[
            (edition, public_selectors.get_route_steps(edition), blockers.get_blockers(edition))
            for edition in in_progress
        ],
        check=last_check.load(),
    )


class TasksPanel(Component):
    """The “My tasks” panel on the admin home page."""

    name = "governance-due"
    order = 50
    template_name = "governance/admin/dashboard/tasks_panel.html"

    def __init__(self, request: HttpRequest) -> None:
        self.request = request

    def get_context_data(self, parent_context: dict | None) -> dict:
        return {"due": get_task_rows(self.request)}


def add_tasks_panel(request: HttpRequest, panels: list[Component]) -> None:
    if can_view_governance(request.user):
        panels.append(TasksPanel(request))
    elif my_papers.get_title(request.user):
        panels.append(my_papers.MyPapersPanel(request))


def get_task_rows(request: HttpRequest) -> list[TaskRow]:
    person, today = get_current_person(request), timezone.localdate()
    if person is None:
        return []
    return [
        TaskRow(task.sentence, task.action, task.in_days(today), task.url or _shortcut(task) or get_task_url(task))
        for task in todo.get_tasks(person, on=today)
    ]


def _shortcut(task: todo.Task) -> str:
    """Return the URL of the confirmation or scheduling screen if that is the task, otherwise an empty string."""
    match task.subject:
        case Decision() as decision if task.action == decisions.CONFIRM:
            return reverse("governance_admin:decision-confirm", args=[decision.pk])
        case Submission() as submission if next_steps.needs_meeting(submission):
            return next_steps.schedule_url(submission)
    return ""


def get_task_url(task: todo.Task) -> str:
    match task.subject:
        case (AgendaItem() as item) | Decision(agenda_item=AgendaItem() as item):
            return get_item_url(item)
        case Decision() | CallIn() | Condition() as part:
            return get_detail_url(part)
        case ErasureRequest(basis=ErasureRequest.Basis.RETENTION):
            return reverse("governance_admin:disposal")
        case ErasureRequest() | LegalHold() as record:
            return get_record_url(record)
        case MeetingAction() as recommended:
            return reverse("governance_admin:act", args=["action", recommended.pk, "answer"])
        case Meeting() as meeting:
            return reverse("governance_admin:meeting", args=[meeting.pk])
        case Body() as body:
            return reverse("governance_bodies_modeladmin_inspect", args=[body.pk])
        case Submission() as submission:
            return reverse("governance_admin:edition", args=[submission.passage.edition_id])
        case Edition() as edition:
            return reverse("governance_admin:edition", args=[edition.pk])
    return reverse("governance_admin:desk")
