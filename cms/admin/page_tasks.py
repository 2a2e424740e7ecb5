"""Tasks for the pages that a user must approve, or change for a reviewer."""

from collections.abc import Iterator
from typing import Any

from django.urls import reverse
from wagtail.models import Page, TaskState, WorkflowState

from signpost.home.tasks import Group, TaskRow
from signpost.pages.approval import PageApprovalMixin


def get_tasks(user: Any) -> Iterator[TaskRow]:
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


def _build_row(group: Group, title: str, button: str, page: Page) -> TaskRow:
    return TaskRow(group, title, page.draft_title, button, reverse("wagtailadmin_pages:edit", args=[page.pk]))
