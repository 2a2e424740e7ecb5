"""The "Start a draft" screen, for editors and lead officers."""

from typing import Any

from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.decorators.http import require_http_methods
from wagtail.admin import messages
from wagtail.models import Page

from governance.admin.base import can_view_governance, form_view, get_current_person, render_admin
from governance.admin.documents.forms import StartDraftForm
from governance.admin.documents.progress import get_draft_url
from governance.admin.documents.views import get_crumb, get_parallel_warnings
from governance.admin.plan.navigation import find_next_plan_url
from governance.documents.drafting import actions, permissions
from governance.documents.pages import GovernedPage
from governance.exceptions import ActionError
from governance.models import Document, Edition, Person


@require_http_methods(["GET", "HEAD", "POST"])
def start(request: HttpRequest) -> HttpResponse:
    """Start a new document or a new edition. `?page=` adopts a page that has no edition."""
    is_officer = can_view_governance(request.user)
    blocking_errors = actions.validate_start(user=request.user)
    if blocking_errors and not is_officer:
        raise PermissionDenied

    adoptable = {str(page.pk): page for page in actions.list_adoptable_pages(request.user)}
    page = adoptable.get(request.GET.get("page", ""))
    if "page" in request.GET and page is None:
        blocking_errors = ["That page already has a draft, or you cannot edit it."]

    document_id = (request.POST or request.GET).get("document", "")
    if is_officer and page is None and (url := find_next_plan_url(document_id, get_current_person(request))):
        return redirect(url)

    form = StartDraftForm(request.POST or None, user=request.user, page=page, initial=request.GET.dict())
    action_errors: list[str] = []
    if not blocking_errors and form.is_valid():
        try:
            return _open(request, _save(form, request.user))
        except ActionError as error:
            action_errors = list(error.reasons)

    crumbs = [get_crumb()] if is_officer else []
    return render_admin(
        request,
        "documents/start",
        "Start a draft",
        *crumbs,
        form=form,
        blocking_errors=blocking_errors,
        action_errors=action_errors,
        adoptable_pages=adoptable.values(),
        has_leads=permissions.get_led_bodies().exists(),
        index_page=actions.get_index_page(),
    )


@form_view
def start_as_officer(request: HttpRequest, by: Person | None) -> HttpResponse:
    """Serve the same screen at its URLs in the Governance section, which editors cannot open."""
    return start(request)


@transaction.atomic
def _save(form: StartDraftForm, user: Any) -> Document | Edition:
    data = form.cleaned_data
    document = data["document"]
    if document is None:
        details = {name: data[name] for name in form.DOCUMENT_FIELDS}
        document = actions.add_document(title=data["title"], by=user, **details)
    if not data["period"]:
        return document
    return actions.start_draft(
        document=document,
        title=data["title"],
        period=data["period"],
        period_ends=data["period_ends"],
        copy_current=data["copy_current"] or bool(form.page),  # an adopted page keeps its text, and gains the evidence
        page=form.page,
        by=user,
    )


def _open(request: HttpRequest, created: Document | Edition) -> HttpResponse:
    if isinstance(created, Document):
        messages.success(request, "Saved. You can now start its first draft.")
        return redirect(reverse("governance_admin:edition-new", query={"document": created.pk}))
    messages.success(request, "Draft created.")
    if can_view_governance(request.user):  # The other edition may be exempt.
        for warning in get_parallel_warnings(created):
            messages.warning(request, warning)
    if "page" in request.GET:
        return redirect(get_draft_url(created, request.user))
    if "from-word" in request.POST:
        return redirect("word:revise", created.page_id)
    return redirect("wagtailadmin_pages:edit", created.page_id)


def redirect_new_page(request: HttpRequest, parent: Page, page_class: type[Page]) -> HttpResponse | None:
    """Open "Start a draft" from "Add child page" (a `before_create_page` hook).

    Text that is already typed, or written before any board has a lead officer, is saved as a page to adopt later.
    """
    if request.method == "POST" or not issubclass(page_class, GovernedPage):
        return None
    if not permissions.get_led_bodies().exists():
        return None
    return redirect(reverse("drafts:start", query={"kind": page_class.document_kind}))
