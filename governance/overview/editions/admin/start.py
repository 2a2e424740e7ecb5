"""The "Start a draft" screen, for editors and lead officers."""

from functools import cached_property
from typing import Any

from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from wagtail.admin import messages
from wagtail.models import Page

from governance.documents.admin.forms import StartDraftForm
from governance.documents.admin.views import get_crumb
from governance.documents.drafting import actions, permissions
from governance.documents.pages import GovernedPage
from governance.models import Document, Edition
from governance.overview.editions.admin.progress import get_draft_url
from governance.overview.editions.admin.views import get_parallel_warnings
from governance.plan.admin.navigation import find_next_plan_url
from governance.ui.base import READ_ONLY_MESSAGE, can_view_governance, get_current_person
from signpost.screens.action_view import ActionView, Crumb


class StartView(ActionView):
    """Start a new document or a new edition. `?page=` adopts a page that has no edition.

    An editor has no `Person`, so the actions take the user.
    """

    form_class = StartDraftForm
    template_name = "governance/admin/overview/editions/start.html"
    page_title = "Start a draft"

    def user_has_permission(self, permission: str) -> bool:
        return self.is_officer or not actions.validate_start(user=self.by)

    @cached_property
    def is_officer(self) -> bool:
        return can_view_governance(self.by)

    @cached_property
    def adoptable_pages(self) -> dict[str, Any]:
        return {str(page.pk): page for page in actions.list_adoptable_pages(self.by)}

    @property
    def page(self) -> Any:
        return self.adoptable_pages.get(self.request.GET.get("page", ""))

    def get(self, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._go_to_next_plan() or super().get(*args, **kwargs)

    def post(self, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._go_to_next_plan() or super().post(*args, **kwargs)

    def _go_to_next_plan(self) -> HttpResponse | None:
        """A document that holds a plan has its own screen for the next edition."""
        if not self.is_officer or self.page:
            return None
        document_id = (self.request.POST or self.request.GET).get("document", "")
        url = find_next_plan_url(document_id, get_current_person(self.request))
        return redirect(url) if url else None

    def get_blocking_errors(self) -> list[str]:
        if "page" in self.request.GET and self.page is None:
            return ["That page already has a draft, or you cannot edit it."]
        return actions.validate_start(user=self.by)

    def get_initial(self) -> dict[str, Any]:
        return self.request.GET.dict()

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"user": self.by, "page": self.page}

    def submit(self, form: Any) -> Document | Edition:
        created = _save(form, self.by)
        if isinstance(created, Edition) and self.is_officer:  # the other edition may be exempt
            for warning in get_parallel_warnings(created):
                messages.warning(self.request, warning)
        return created

    def get_crumbs(self) -> list[Crumb]:
        return [get_crumb()] if self.is_officer else []

    def get_success_message(self) -> str:
        return "Saved. You can now start its first draft." if isinstance(self.result, Document) else "Draft created."

    def get_success_url(self) -> str:
        if isinstance(self.result, Document):
            return reverse("governance_admin:edition-new", query={"document": self.result.pk})
        if "page" in self.request.GET:
            return get_draft_url(self.result, self.by)
        name = "word:revise" if "from-word" in self.request.POST else "wagtailadmin_pages:edit"
        return reverse(name, args=[self.result.page_id])

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(
            adoptable_pages=self.adoptable_pages.values(),
            has_leads=permissions.get_led_bodies().exists(),
            index_page=actions.get_index_page(),
            **kwargs,
        )


class OfficerStartView(StartView):
    """The same screen at its URL in the Governance section, which editors cannot open."""

    def user_has_permission(self, permission: str) -> bool:
        return self.is_officer

    def post(self, *args: Any, **kwargs: Any) -> HttpResponse:
        if get_current_person(self.request) is None:
            raise PermissionDenied(READ_ONLY_MESSAGE)
        return super().post(*args, **kwargs)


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


def redirect_new_page(request: HttpRequest, parent: Page, page_class: type[Page]) -> HttpResponse | None:
    """Open "Start a draft" from "Add child page" (a `before_create_page` hook).

    Text that is already typed, or written before any board has a lead officer, is saved as a page to adopt later.
    """
    if request.method == "POST" or not issubclass(page_class, GovernedPage):
        return None
    if not permissions.get_led_bodies().exists():
        return None
    return redirect(reverse("drafts:start", query={"kind": page_class.document_kind}))
