"""Views for documents and their editions."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from wagtail.models import Page

from governance.coproduction.selectors import public_editions
from governance.core.ledger import visibility
from governance.documents import amendments, routes
from governance.documents.actions.editions import get_page_models
from governance.documents.admin.views import get_crumb, get_edition
from governance.documents.drafting.actions import get_index_page
from governance.documents.drafting.permissions import get_led_bodies, get_readable_documents, is_editor, writes_for_lead
from governance.documents.drafting.selectors import get_leads, is_open_to_editors
from governance.models import Document, Edition, PriorApproval
from governance.overview.editions.admin.facts import EditionFacts
from governance.overview.editions.admin.next_step import get_next_step
from governance.overview.editions.admin.progress import get_draft_url
from governance.overview.editions.admin.route import list_steps
from governance.overview.editions.admin.tabs import TABS
from governance.overview.editions.admin.task_list import list_reader_tasks
from governance.states import CORRECTABLE, EditionState
from governance.ui.base import get_current_person, read_only_view, render_admin
from governance.ui.buttons import registry as action_registry


@read_only_view
def document(request: HttpRequest, pk: int) -> HttpResponse:
    """List a document's editions, newest first."""
    document = get_object_or_404(Document.objects.select_related("overseen_by"), pk=pk)
    return render_admin(
        request,
        "governance/admin/overview/editions/document.html",
        str(document),
        get_crumb(),
        document=document,
        editions=document.editions.order_by("-pk"),
        approvals=document.prior_approvals.filter(state__in=PriorApproval.OPEN),
        has_public_page=visibility.public_documents().contains(document),
        can_start=_can_start_edition(request, document),
        available_actions=action_registry.get_available(
            "document", document, get_current_person(request), names=["edit"]
        ),
    )


def _can_start_edition(request: HttpRequest, document: Document) -> bool:
    user = request.user
    if not get_readable_documents(user).contains(document):
        return False
    if get_led_bodies(user).contains(document.overseen_by):
        return True
    return document.kind in get_page_models() and is_editor(user, get_index_page())


def continue_to_submit(request: HttpRequest, page: Page) -> HttpResponse | None:
    """Open the draft's task list, or the form that sends its changes, after "Save and continue" (an `after_edit_page` hook)."""
    edition = Edition.objects.filter(page_id=page.pk).first() if "continue-to-submit" in request.POST else None
    if edition and is_open_to_editors(edition) and writes_for_lead(request.user, edition):
        return redirect("drafts:progress", edition.pk)
    if edition and (decision := amendments.find_decision_awaiting_changes(edition)):
        return redirect("governance_admin:decision-changes", decision.pk)
    if edition and edition.state in CORRECTABLE:
        return redirect("governance_admin:edition-correct", edition.pk)
    return redirect(get_draft_url(edition, request.user)) if edition else None


def get_parallel_warnings(edition: Edition) -> list[str]:
    if edition.state != EditionState.DRAFTING:
        return []
    return [
        f"Another draft, “{other}”, is already awaiting approval. Check that you need both before you submit this one."
        for other in routes.others_awaiting_approval(edition)
    ]


@read_only_view
def edition(request: HttpRequest, pk: int, tab: str = "overview") -> HttpResponse:
    """Show the edition's route and next step, above one of its tabs."""
    edition = get_edition(pk)
    facts = EditionFacts(edition, request)
    tasks = list_reader_tasks(facts) if facts.is_draft else []
    return render_admin(
        request,
        f"governance/admin/overview/editions/tabs/{tab}.html",
        str(edition),
        get_crumb(),
        edition=edition,
        facts=facts,
        leads=get_leads(edition),
        has_public_page=visibility.public_documents().contains(edition.document),
        is_publicly_known=public_editions().contains(edition),
        route=list_steps(facts),
        step=get_next_step(facts, tasks),
        tasks=tasks,
        warnings=get_parallel_warnings(edition),
        tabs=TABS.values(),
        current_tab=TABS[tab],
        **TABS[tab].get_context(facts),
    )
