"""Page approval: the reviewers' screen and tasks, and a warning to an editor whose page nobody can approve."""

from collections.abc import Iterator
from datetime import datetime
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from wagtail.admin import messages
from wagtail.admin.views.pages.workflow import WorkflowActionView
from wagtail.models import Page, Task, TaskState, WorkflowState

from cms.models.approval import NO_APPROVER, PageApprovalTask
from governance.models import BoardStageTask
from signpost.caching.lookups import cache_until_changed
from signpost.dates import format_date_time
from signpost.home.tasks import Group, TaskRow
from signpost.pages.approval import PageApprovalMixin, is_approval_required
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


def get_tasks(user: Any) -> Iterator[TaskRow]:
    if not _are_pages_reviewed():
        return
    for state in TaskState.objects.reviewable_by(user).order_by("started_at"):
        page = state.revision.content_object
        if isinstance(page, Page) and state.task.specific.get_actions(page, user):
            # Its editor can do nothing with the page until then.
            yield _build_row(Group.URGENT, "Approve a page", "Review page", page)
    returned = WorkflowState.objects.filter(status=WorkflowState.STATUS_NEEDS_CHANGES, requested_by=user)
    for state in returned.order_by("created_at"):
        page = state.content_object
        # A draft that a board returns has its own task.
        if isinstance(page, Page) and isinstance(page.specific_deferred, PageApprovalMixin):
            yield _build_row(Group.DUE_SOON, "Make a reviewer’s changes to a page", "Edit page", page)


@cache_until_changed
def _are_pages_reviewed() -> bool:
    """Return false if the only workflows mirror the boards, whose steps have their own tasks."""
    return bool(Task.objects.filter(active=True).exclude(pk__in=BoardStageTask.objects.all()).exists())


def _build_row(group: Group, title: str, button: str, page: Page) -> TaskRow:
    return TaskRow(group, title, page.draft_title, button, reverse("wagtailadmin_pages:edit", args=[page.pk]))
