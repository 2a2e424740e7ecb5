"""An editor's view of a draft. It has the route as the public would see it, or the expected one, and no other governance data."""

from collections.abc import Iterator
from functools import partial
from typing import Any

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods
from wagtail.admin.ui.components import Component
from wagtail.models import Page
from wagtail.permissions import policy_registry

from governance.coproduction.admin import open_comments
from governance.documents import approval_status
from governance.documents.drafting import actions, permissions, selectors
from governance.models import Edition
from governance.overview.editions.admin.facts import EditionFacts, list_route_steps, load_facts
from governance.overview.next_steps import editions as edition_steps
from governance.overview.next_steps.jobs import Job
from governance.ui.base import can_view_governance, render_admin, run_action
from signpost.dates import format_date
from signpost.home.tasks import Group, TaskRow, TasksPanel


def get_draft_url(edition: Edition, user: Any) -> str:
    """Return the draft's page for this user: the editor's or the lead officer's."""
    if can_view_governance(user) and not permissions.writes_for_lead(user, edition):
        return reverse("governance_admin:edition", args=[edition.pk])
    return reverse("drafts:progress", args=[edition.pk])


@require_http_methods(["GET", "HEAD", "POST"])
def progress(request: HttpRequest, pk: int) -> HttpResponse:
    """Show where the draft has got to. A POST sends it to the lead officer."""
    edition = get_object_or_404(Edition, pk=pk)
    if edition.page is None or not edition.page.specific.permissions_for_user(request.user).can_edit():
        raise PermissionDenied
    if request.method == "POST":
        send = partial(actions.send_to_lead, edition=edition, by=request.user)
        run_action(request, "Sent to the lead officer.", send)
        return redirect("drafts:progress", pk)
    route = list_route_steps(EditionFacts(edition, request))
    return render_admin(
        request,
        "governance/admin/overview/editions/progress.html",
        str(edition),
        edition=edition,
        draft_status=selectors.describe_status(edition),
        sent_at=selectors.get_sent_at(edition),
        returned_at=selectors.get_returned_at(edition),
        is_editable=selectors.is_open_to_editors(edition),
        comment_groups=open_comments.list_groups(edition, request),
        leads=selectors.get_leads(edition),
        blocking_errors=actions.validate_send(edition=edition, user=request.user),
        route=route,
        current_stage=next((step for step in route if step.state == "here"), None),
        is_public=approval_status.is_public(edition),
        is_officer=can_view_governance(request.user),
    )


def get_returned_tasks(user: Any) -> Iterator[TaskRow]:
    returned = selectors.list_returned_drafts(user)
    if not returned:
        return
    all_facts = load_facts(Edition.objects.filter(pk__in=[edition.pk for edition, _ in returned]))
    steps = edition_steps.get_steps_by_edition(all_facts, timezone.localdate())
    for edition, returned_at in returned:
        due_on = next((step.due_on for step in steps[edition.pk] if step.job is Job.REVISE_FOR_LEAD), None)
        yield TaskRow(
            Group.DUE_SOON,
            Job.REVISE_FOR_LEAD.sentence,
            str(edition),
            Job.REVISE_FOR_LEAD.button,
            reverse("drafts:progress", args=[edition.pk]),
            when=f"Returned on {format_date(timezone.localdate(returned_at))}",
            due_on=due_on,
            subject=edition,
        )


class _OwnDraftsPanel(Component):
    name = "own-drafts"
    order = TasksPanel.order + 2
    template_name = "governance/admin/overview/editions/own_drafts.html"

    def __init__(self, editions: list[Edition]) -> None:
        self.editions = editions

    def get_context_data(self, parent_context: dict[str, Any] | None) -> dict[str, Any]:
        return {"drafts": selectors.describe_statuses(self.editions).items()}


def add_own_drafts_panel(request: HttpRequest, panels: list[Component]) -> None:
    if not policy_registry.get_by_type(Page).user_has_any_permission(request.user, {"add", "change"}):
        return
    if editions := selectors.list_own_drafts(request.user):
        panels.append(_OwnDraftsPanel(editions))
