"""Mirror an edition's approval status into a Wagtail workflow, which shows progress and locks the page.

The governance tables are the source of truth. `sync_workflow()` is idempotent and repairs manual changes.
"""

from collections import Counter

from django.db import transaction
from django.utils import timezone
from wagtail.models import Page, TaskState, Workflow, WorkflowState, WorkflowTask

from governance.documents import approval_status, publishing
from governance.models import Decision, Edition, Passage, Submission
from governance.models.workflow import BoardStageTask

LAST_POSITION = -1


@transaction.atomic
def sync_workflow(edition: Edition) -> None:
    """Update the page's lock and workflow from the edition's latest approval round. Does nothing without a page."""
    passage = edition.latest_passage
    if passage is None or edition.page_id is None:
        return
    page = Page.objects.get(pk=edition.page_id).specific
    if passage.ended_at is None:
        _lock(page)
        _advance_to(_get_pending_position(passage), page, passage)
    else:
        _stop(page, passage)
        Page.objects.filter(pk=page.pk).update(locked=False, locked_by=None, locked_at=None)
        # Deactivating hides the workflow from the admin's list but keeps its history.
        Workflow.objects.filter(name=_get_workflow_name(passage)).update(active=False)
        publishing.publish_edition(edition)


def get_or_create_workflow(passage: Passage, tasks: list[BoardStageTask] | None = None) -> Workflow:
    """Return the approval round's workflow, with one task per stage. Restores any tasks that were removed."""
    workflow, _ = Workflow.objects.get_or_create(name=_get_workflow_name(passage))
    tasks = tasks or _get_or_create_tasks(passage)
    existing_ids = list(workflow.workflow_tasks.order_by("sort_order").values_list("task_id", flat=True))
    if existing_ids != [task.pk for task in tasks]:
        WorkflowTask.objects.filter(workflow=workflow).delete()
        for position, task in enumerate(tasks):
            WorkflowTask.objects.create(workflow=workflow, task=task, sort_order=position)
    return workflow


def _get_workflow_name(passage: Passage) -> str:
    """Use IDs only: titles and slugs can be withheld, and Wagtail shows the name in its reports."""
    return f"Draft {passage.edition_id}, submission {passage.number}"


def _get_or_create_tasks(passage: Passage) -> list[BoardStageTask]:
    """Return an active task for each stage, in order."""
    tasks = []
    visits = Counter[int]()
    for stage in passage.stages:
        visits[stage["body"]] += 1
        task, _ = BoardStageTask.objects.get_or_create(
            body_id=stage["body"], turn=visits[stage["body"]], defaults={"name": stage["body_name"]}
        )
        if not task.active:
            BoardStageTask.objects.filter(pk=task.pk).update(active=True)
        tasks.append(task)
    return tasks


def _advance_to(position: int, page: Page, passage: Passage) -> WorkflowState:
    """Advance the page's workflow to the task for the stage at this position in the route."""
    tasks = _get_or_create_tasks(passage)
    target = tasks[position]
    state = _get_or_restart_state(page, get_or_create_workflow(passage, tasks), target)
    while state.current_task_state.task_id != target.pk:
        state.current_task_state.approve(user=None)
        state.refresh_from_db()
    _set_task_revision(state, passage)
    return state


def _get_or_restart_state(page: Page, expected: Workflow, target: BoardStageTask) -> WorkflowState:
    """Return a running workflow state at or before `target`. Restart one that is past it or from another workflow."""
    state = page.current_workflow_state
    if state is not None:
        approved = state.task_states.filter(status=TaskState.STATUS_APPROVED).values_list("task", flat=True)
        is_stale = state.workflow_id != expected.pk or state.status != WorkflowState.STATUS_IN_PROGRESS
        if is_stale or state.current_task_state is None or target.pk in approved:
            _cancel(state)
            state = None
    return state or expected.start(page, user=None)


def _get_pending_position(passage: Passage) -> int:
    """Return the position of the first stage that has not accepted, or of the last if all have."""
    if not Decision.records.confirmed_or_imported().filter(submission__passage__edition=passage.edition_id).exists():
        return 0
    accepted = approval_status.acceptances(passage)
    pending = (position for position, stage in enumerate(passage.stages) if stage["number"] not in accepted)
    return next(pending, LAST_POSITION)


def _set_task_revision(state: WorkflowState, passage: Passage) -> None:
    """Point the current task at the submitted revision instead of the latest draft."""
    submissions = Submission.objects.filter(passage=passage).order_by("-stage")
    revision_id = submissions.values_list("pin__revision", flat=True).first()
    if revision_id and revision_id != state.current_task_state.revision_id:
        TaskState.objects.filter(pk=state.current_task_state_id).update(revision=revision_id)


def _stop(page: Page, passage: Passage) -> None:
    """Approve the workflow if every body accepted, and cancel it otherwise."""
    state = page.current_workflow_state
    if state is None:
        return
    if len(approval_status.acceptances(passage)) < len(passage.stages):
        _cancel(state)
        return
    _advance_to(LAST_POSITION, page, passage).current_task_state.approve(user=None)


def _cancel(state: WorkflowState) -> None:
    if state.current_task_state is not None:
        state.cancel(user=None)
    else:  # Wagtail's cancel() writes a log entry about the current task, and fails without one
        WorkflowState.objects.filter(pk=state.pk).update(status=WorkflowState.STATUS_CANCELLED)


def _lock(page: Page) -> None:
    """Lock the page and clear any publishing schedule.

    The lock has no owner, so that nobody can unlock the page or cancel the workflow.
    """
    page.revisions.exclude(approved_go_live_at=None).update(approved_go_live_at=None)
    if not page.locked:
        Page.objects.filter(pk=page.pk, locked=False).update(locked=True, locked_by=None, locked_at=timezone.now())
    if page.go_live_at or page.expire_at or page.locked_by_id:
        Page.objects.filter(pk=page.pk).update(go_live_at=None, expire_at=None, locked_by=None)
