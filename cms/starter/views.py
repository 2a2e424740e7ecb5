"""The admin screens for local details and new starter text."""

from collections import Counter
from functools import cached_property
from typing import Any

from django.core.exceptions import ValidationError
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from wagtail.admin import messages
from wagtail.admin.auth import user_passes_test

from cms.admin.page_approval import warn_if_no_approver
from cms.starter import actions, permissions, presenters
from cms.starter.files import NOTICE
from cms.starter.forms import LocalDetailsForm
from cms.starter.local_details import get_local_details, save_answers
from cms.starter.selectors import Progress, StarterPage, get_progress
from signpost.pages.approval import is_approval_required
from signpost.screens.action_view import ActionView, Crumb

TITLE = "Starter pages"

editors_only = user_passes_test(permissions.can_manage)


class LocalDetailsView(ActionView):
    template_name = "wagtailadmin/starter/local_details.html"
    page_title = "Local details"
    form_class = LocalDetailsForm
    success_message = ""

    def user_has_permission(self, permission: str) -> bool:
        return permissions.can_manage(self.request.user)

    @cached_property
    def progress(self) -> Progress:
        return get_progress()

    def get_crumbs(self) -> list[Crumb]:
        return [(TITLE, reverse("starter:index"))]

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"details": get_local_details(self.progress), "user": self.by}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(progress=self.progress, needs_approval=is_approval_required(), **kwargs)

    def submit(self, form: Any) -> None:
        _report_saved_pages(self.request, save_answers(form.changes, by=self.by))


def _report_saved_pages(request: HttpRequest, page_ids: set[int]) -> None:
    saved = [starter for starter in get_progress().pages if starter.page.pk in page_ids]
    if not saved:
        messages.info(request, "You did not change any local details.")
        return
    report_statuses(request, "The local details have been saved in their pages.", saved)


def report_statuses(request: HttpRequest, opening: str, saved: list[StarterPage]) -> None:
    statuses = Counter(starter.status for starter in saved)
    counts = " ".join(f"{status}: {count}." for status, count in statuses.items())
    messages.success(request, f"{opening} {counts}")
    if submitted := [starter for starter in saved if starter.is_awaiting_approval]:
        warn_if_no_approver(request, submitted[0].page)


@editors_only
def update(request: HttpRequest, pk: int) -> HttpResponse:
    progress = get_progress()
    starter = get_starter_or_404(progress, pk)
    if not starter.is_outdated:
        return redirect(starter.review_url)
    if "keep" in request.POST:
        actions.decline_update(starter)
        messages.success(request, f"You have kept your text for “{starter.page.draft_title}”.")
        return redirect("starter:index")
    if "apply" in request.POST:
        try:
            actions.apply_update(starter, revision_id=request.POST.get("revision", ""), by=request.user)
        except ValidationError as error:
            messages.error(request, " ".join(error.messages))
            return redirect(starter.update_url)
        report_new_version(request, starter)
        return redirect(starter.review_url)
    return render_screen(
        request,
        "update",
        f"New starter text: {starter.page.draft_title}",
        progress,
        starter=starter,
        rows=presenters.compare_versions(starter),
        needs_approval=permissions.needs_approval(starter.page),
    )


def report_new_version(request: HttpRequest, starter: StarterPage) -> None:
    saved = get_starter_or_404(get_progress(), starter.record.pk)
    history = messages.button(reverse("wagtailadmin_pages:history", args=[saved.page.pk]), "Restore an earlier version")
    text = f"“{saved.page.draft_title}” has been updated. Status: {saved.status.lower()}."
    messages.success(request, text, buttons=[history])


def get_starter_or_404(progress: Progress, pk: int) -> StarterPage:
    for starter in progress.pages:
        if starter.record.pk == pk:
            return starter
    raise Http404


def render_screen(request: HttpRequest, screen: str, title: str, progress: Progress, **context: object) -> HttpResponse:
    """Render a screen, with an Undo button for the page that has just been published."""
    done = next((page for page in progress.pages if str(page.record.pk) == request.GET.get("done")), None)
    breadcrumbs = [{"url": reverse("starter:index"), "label": TITLE}]
    context |= {
        "page_title": title,
        "header_title": title,
        "breadcrumbs_items": breadcrumbs,
        "notice": NOTICE,
        "progress": progress,
        "done": done,
    }
    return render(request, f"wagtailadmin/starter/{screen}.html", context)
