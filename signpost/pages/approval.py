"""Require a second person's approval for ordinary pages. It is on while the workflow in `cms.models.approval` is active."""

from typing import Any

from wagtail.models import Page, Workflow
from wagtail.models.pages import PagePermissionTester

from signpost.caching.lookups import cache_until_changed
from signpost.pages.permissions import BasePagePermissions


@cache_until_changed
def _get_workflow_id() -> int | None:
    workflows = Workflow.objects.active().filter(workflow_tasks__task__pageapprovaltask__active=True)
    workflow_id: int | None = workflows.values_list("pk", flat=True).first()
    return workflow_id


def is_approval_required() -> bool:
    return _get_workflow_id() is not None


def has_publish_permission(page: Page, user: Any) -> bool:
    """Return whether the user's roles let them publish an ordinary page, with or without approval."""
    return bool(PagePermissionTester(user, page).can_publish())


class ApprovalPermissions(BasePagePermissions):
    """Stop everyone, including superusers, from publishing directly. Taking a page down needs no approval."""

    def can_publish(self) -> bool:
        return super().can_publish() and not is_approval_required()

    def can_publish_subpage(self) -> bool:
        return super().can_publish_subpage() and not is_approval_required()

    def can_set_view_restrictions(self) -> bool:
        return bool(super().can_publish())

    def can_unpublish(self) -> bool:
        """Ignore the lock on an edit that waits for approval or its go-live date, but not an editor's own lock."""
        if super().can_unpublish():
            return True
        return bool(self.page.live and not self.page.locked and super().can_publish() and is_approval_required())

    def can_unschedule(self) -> bool:
        return bool(super().can_publish())


class PageApprovalMixin:
    """For every page type that boards do not approve."""

    def permissions_for_user(self, user: Any) -> PagePermissionTester:
        return ApprovalPermissions(user, self)

    @property
    def has_workflow(self) -> bool:
        return is_approval_required() or Page.has_workflow.fget(self)

    def get_workflow(self) -> Workflow | None:
        if workflow_id := _get_workflow_id():
            return Workflow.objects.get(pk=workflow_id)
        return Page.get_workflow(self)
