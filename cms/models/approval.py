"""The workflow task in which a second editor approves an ordinary page."""

from typing import Any

from django.contrib.auth.models import Group
from django.db import transaction
from django.db.models import QuerySet
from django.urls import reverse
from django.utils.html import format_html
from wagtail.forms import TaskStateCommentForm
from wagtail.locks import WorkflowLock
from wagtail.models import AbstractGroupApprovalTask, Page, TaskState, Workflow, WorkflowState, WorkflowTask

from cms.models.user import User
from signpost.forms.text_limits import TextLimitsMixin

EDITOR_ROLE = "Editor"
NO_APPROVER = (
    "There is no other editor to approve this page. Ask an administrator to invite one, or to turn off page approval "
    "in Site settings."
)


def get_editors() -> QuerySet[User]:
    return User.objects.filter(is_active=True, groups__name=EDITOR_ROLE)


class _ApprovalLock(WorkflowLock):
    def get_message(self, user: Any) -> str:
        message = self._describe_wait(user)
        if not self.object.permissions_for_user(user).can_unpublish():
            return message
        url = reverse("wagtailadmin_pages:unpublish", args=[self.object.pk])
        return format_html('{} You can still <a href="{}">unpublish the live page</a>.', message, url)

    def _describe_wait(self, user: Any) -> str:
        if self.task.get_actions(self.object, user):
            return format_html(
                'This page is waiting for approval. <a href="{}">Approve it or request changes</a>.',
                reverse("wagtailadmin_pages:edit", args=[self.object.pk]),
            )
        if not self.task.has_approver(self.object):
            return NO_APPROVER
        return "This page is waiting for another editor to approve it. To edit it, cancel the workflow."

    def get_description(self, user: Any, can_lock: bool = False) -> str:
        return "Nobody can edit the page while it is waiting for approval"


class _CommentForm(TextLimitsMixin, TaskStateCommentForm):
    pass


class PageApprovalTask(AbstractGroupApprovalTask):
    lock_class = _ApprovalLock

    class Meta:
        verbose_name = "page approval"
        default_permissions = ()

    @classmethod
    def get_description(cls) -> str:
        return "Created automatically when page approval is turned on in Site settings."

    def start(self, workflow_state: WorkflowState, user: Any = None) -> TaskState:
        # Someone else may resubmit the page after changes were requested. Wagtail saves the state next.
        workflow_state.requested_by = user or workflow_state.requested_by
        return super().start(workflow_state, user=user)

    def locked_for_user(self, obj: Page, user: Any) -> bool:
        """Lock out reviewers too, or they could approve their own changes."""
        return True

    def get_actions(self, obj: Page, user: Any) -> list[tuple[str, str, bool]]:
        if user.pk in self._get_author_ids(obj):
            return []
        return list(super().get_actions(obj, user))

    def get_form_for_action(self, action: str) -> type[_CommentForm]:
        return _CommentForm

    def get_task_states_user_can_moderate(self, user: Any, **kwargs: Any) -> QuerySet:
        states: QuerySet = super().get_task_states_user_can_moderate(user, **kwargs)
        return states.exclude(workflow_state__requested_by=user)

    def has_approver(self, page: Page) -> bool:
        return self._has_reviewer_besides(self._get_author_ids(page))

    @transaction.atomic
    def deactivate(self, user: Any = None) -> None:
        """Return waiting pages to draft first, because Wagtail would skip the task and publish them."""
        for workflow in self.active_workflows:
            for state in workflow.workflow_states.active():
                state.cancel(user=user)
            workflow.deactivate(user=user)
        super().deactivate(user=user)

    def _get_author_ids(self, page: Page) -> set[int]:
        """Return the submitter and everyone who has edited the page since it was published.

        If that is every editor, only the submitter and the last to edit count, or the page could never be approved.
        """
        drafts = page.revisions.filter(pk__gt=page.live_revision_id or 0).exclude(user=None)
        writers = list(drafts.order_by("-pk").values_list("user", flat=True))
        submissions = page.workflow_states.active().exclude(requested_by=None)
        submitters = set(submissions.values_list("requested_by", flat=True))
        authors = submitters.union(writers)
        if self._has_reviewer_besides(authors):
            return authors
        return submitters.union(writers[:1])

    def _has_reviewer_besides(self, user_ids: set[int]) -> bool:
        return User.objects.filter(is_active=True, groups__in=self.groups.all()).exclude(pk__in=user_ids).exists()


@transaction.atomic
def turn_on_approval() -> None:
    task = PageApprovalTask.objects.first() or PageApprovalTask(name="Editor review")
    task.active = True
    task.save()
    task.groups.add(Group.objects.get(name=EDITOR_ROLE))
    if not task.workflows.update(active=True):
        # Wagtail labels the button "Submit to" and this name.
        workflow = Workflow.objects.create(name="Editor review")
        WorkflowTask.objects.create(workflow=workflow, task=task, sort_order=0)


def turn_off_approval(user: User | None) -> None:
    for task in PageApprovalTask.objects.filter(active=True):
        task.deactivate(user=user)
