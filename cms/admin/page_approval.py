"""Show a submitted page to its reviewers, and warn its editor if nobody can approve it."""

from datetime import datetime
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from wagtail.admin import messages
from wagtail.admin.views.pages.workflow import WorkflowActionView
from wagtail.models import Page

from cms.models.approval import NO_APPROVER, PageApprovalTask
from signpost.dates import format_date_time
from signpost.pages.approval import is_approval_required
from signpost.pages.comparison import compare_pages
from signpost.pages.publishing import PageRefusedError
from signpost.pages.viewsets import BasePageViewSet
from signpost.screens.action_view import build_breadcrumbs


def warn_if_no_approver(request: HttpRequest, page: Page) -> None:
    # The edit view cached the workflow state before the page was submitted.
    task = Page.objects.get(pk=page.pk).current_workflow_task
    if isinstance(task, PageApprovalTask) and not task.has_approver(page):
        messages.warning(request, NO_APPROVER)


def show_review_screen(request: HttpRequest, page: Page) -> HttpResponse | None:
    """Replace the locked editor for someone who can approve the page."""
    if request.method != "GET" or not is_approval_required():
        return None
    task = page.current_workflow_task
    if not isinstance(task, PageApprovalTask) or not task.get_actions(page, request.user):
        return None
    state = page.current_workflow_task_state
    submitted = state.revision.as_object()
    title = f"Review: {page.draft_title}"
    context = {
        "header_title": title,
        "breadcrumbs_items": build_breadcrumbs(title),
        "page": page,
        "state": state,
        "go_live_at": _get_future_go_live(submitted),
        "can_unpublish": page.permissions_for_user(request.user).can_unpublish(),
    }
    if page.live:
        # The edit view's `page` has the draft's content.
        context["comparison"] = compare_pages(Page.objects.get(pk=page.pk).specific, submitted)
    return render(request, "wagtailadmin/page_approval/review.html", context)


def _get_future_go_live(page: Page) -> datetime | None:
    go_live_at: datetime | None = page.go_live_at
    return go_live_at if go_live_at and go_live_at > timezone.now() else None


class _ReviewActionView(WorkflowActionView):
    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        """Say what approving did, or why the comment was refused, which Wagtail does not."""
        if self.form_class:
            for error in self.form_class(request.POST).errors.get("comment", ()):
                messages.error(request, f"Your comment was not saved. {error}")
        try:
            response: HttpResponse = super().post(request, *args, **kwargs)
        except PageRefusedError as refusal:
            messages.error(request, refusal.messages[0])
            return redirect("wagtailadmin_pages:edit", self.object.pk)
        if isinstance(self.task, PageApprovalTask) and self.task_state.status == self.task_state.STATUS_APPROVED:
            messages.success(request, _describe_approval(self.task_state.revision.as_object()))
        return response


def _describe_approval(page: Page) -> str:
    if go_live_at := _get_future_go_live(page):
        return f"“{page.title}” is approved. It will go live on {format_date_time(go_live_at)}."
    return f"“{page.title}” is approved and published."


class OrdinaryPageViewSet(BasePageViewSet):
    """Replace Wagtail's views for every page type that has no viewset of its own."""

    name = "ordinary_pages"
    workflow_action_view_class = _ReviewActionView
