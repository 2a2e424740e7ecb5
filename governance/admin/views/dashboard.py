"""The desk: what is due from the person signed in, where every edition stands, whether the ledger holds."""

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils import timezone
from wagtail.admin.ui.components import Component

from governance.admin.base import acting, may_see, screen, show
from governance.admin.dashboard import blockers
from governance.admin.dashboard import todo as desks
from governance.admin.views import agenda_item_panel, available_actions, my_papers
from governance.admin.views.actions import registry as action_registry
from governance.audit import last_check
from governance.decisions.actions import confirm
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
    Person,
    Submission,
)
from governance.public import selectors as public_selectors
from governance.states import EditionState

# Before it is in force, or given up.
ON_THE_WAY = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE, EditionState.ADOPTED)


@screen
def desk(request: HttpRequest) -> HttpResponse:
    on_the_way = Edition.objects.filter(state__in=ON_THE_WAY).select_related("document").order_by("document", "pk")
    return show(
        request,
        "dashboard/index",
        "Dashboard",
        person=acting(request),
        due=due_lines(request),
        editions=[(edition, public_selectors.route_of(edition), blockers.of(edition)) for edition in on_the_way],
        check=last_check.last(),
    )


class DuePanel(Component):
    """The “My tasks” panel on the admin home page."""

    name = "governance-due"
    order = 50
    template_name = "governance/admin/dashboard/tasks_panel.html"

    def __init__(self, request: HttpRequest) -> None:
        self.request = request

    def get_context_data(self, parent_context: dict | None) -> dict:
        return {"due": due_lines(self.request)}


def add_due_panel(request: HttpRequest, panels: list[Component]) -> None:
    if may_see(request.user):
        panels.append(DuePanel(request))
    elif my_papers.title(request.user):
        panels.append(my_papers.OwnPanel(request))


def due_lines(request: HttpRequest) -> list[tuple[desks.Due, str, str]]:
    """Each thing to do, how far away it is, and where it is done."""
    person, today = acting(request), timezone.localdate()
    return (
        [(each, each.in_days(today), _shortcut(each, person) or address(each)) for each in desks.due(person, on=today)]
        if person
        else []
    )


def _shortcut(due: desks.Due, person: Person) -> str:
    """Return the URL of the confirmation or scheduling screen if that is the task, otherwise an empty string."""
    match due.subject:
        case Decision() as decision if not confirm.validate_confirmation(decision=decision, by=person):
            return reverse("governance_admin:decision-confirm", args=[decision.pk])
        case Submission() as submission if available_actions.needs_meeting(submission):
            return available_actions.schedule_url(submission)
    return ""


def address(due: desks.Due) -> str:
    """Where that is done."""
    match due.subject:
        case (AgendaItem() as item) | Decision(agenda_item=AgendaItem() as item):
            return agenda_item_panel.address(item)
        case Decision() | CallIn() | Condition() as part:
            return action_registry.there(part)
        case ErasureRequest(basis=ErasureRequest.Basis.RETENTION):
            return reverse("governance_admin:disposal")
        case ErasureRequest() | LegalHold() as asked:
            return action_registry.record_address(asked)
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
