"""An editor's screens: the list of strategies, and a draft's progress.

A draft shows its route as the public would see it, or the expected one, and no other governance data.
"""

from collections import defaultdict
from collections.abc import Iterator
from functools import partial
from typing import Any

from django.contrib.auth import get_user_model
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_http_methods, require_safe
from wagtail.admin.auth import user_passes_test
from wagtail.admin.ui.components import Component
from wagtail.models import Page
from wagtail.permissions import policy_registry

from governance.coproduction.admin import open_comments
from governance.core.redaction.permissions import can_read_draft, redactor_for
from governance.documents import approval_status
from governance.documents.actions.editions import get_page_models
from governance.documents.drafting import actions, permissions, selectors
from governance.documents.review_dates import UNDER_WAY
from governance.models import Document, Edition
from governance.overview.editions.admin.facts import EditionFacts, list_route_steps, load_facts
from governance.overview.next_steps import editions as edition_steps
from governance.overview.next_steps.jobs import Job
from governance.states import EditionState
from governance.ui.base import can_view_governance, render_admin, run_action
from signpost.caching.lookups import cache_until_changed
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


def is_in_menu(user: Any) -> bool:
    """A superuser has the tracker, which lists the same documents."""
    return not user.is_superuser and is_editor(user)


def is_editor(user: Any) -> bool:
    return _is_editor(user.pk)


@cache_until_changed
def _is_editor(user_id: int) -> bool:
    """Cached, because the sidebar asks on every screen."""
    user = get_user_model().objects.get(pk=user_id)
    return permissions.is_editor(user, actions.get_index_page())


@require_safe
@user_passes_test(is_editor)
def list_documents(request: HttpRequest) -> HttpResponse:
    documents = permissions.get_readable_documents(request.user).filter(kind__in=get_page_models())
    editions = Edition.objects.filter(document__in=documents, state__in=(EditionState.IN_FORCE, *UNDER_WAY))
    editions = editions.exclude(redactor_for(request.user).kept_back("edition")).order_by("pk")
    readable = [edition for edition in editions.select_related("document") if can_read_draft(edition, request.user)]
    versions = defaultdict(list)
    for edition, status in selectors.describe_statuses(readable).items():
        versions[edition.document_id].append((edition, status))
    strategies_first = sorted(documents, key=lambda document: document.kind != Document.Kind.STRATEGY)
    rows = [(document, versions[document.pk]) for document in strategies_first]
    return render_admin(request, "governance/admin/overview/editions/editor_list.html", "Strategies", rows=rows)
