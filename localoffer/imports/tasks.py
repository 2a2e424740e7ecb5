"""Load, apply and undo large imports in the task queue. Each task can be run again after an interruption."""

from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django_tasks import task

from localoffer.imports.actions.apply import apply, begin_apply
from localoffer.imports.actions.plan import is_empty, populate_plan, refresh_plan
from localoffer.imports.actions.undo import begin_undo, undo
from localoffer.models import ImportPlan, PlanState
from signpost.background.tasks import BACKEND, IMPORT_QUEUE, is_pending, is_queue_enabled
from signpost.transactions import delete_in_batches

# Smaller imports run while the editor waits.
LARGE_FILE_BYTES = 100_000
LARGE_ROW_COUNT = 100


def should_queue_loading(plan: ImportPlan) -> bool:
    """Return whether to load the plan in the background. A feed's size is unknown, so it counts as large."""
    return is_queue_enabled() and (not plan.file or plan.file.size > LARGE_FILE_BYTES)


def should_queue_changes(plan: ImportPlan) -> bool:
    """Return whether to refresh, apply or undo the plan in the background."""
    return is_queue_enabled() and plan.rows.count() > LARGE_ROW_COUNT


def is_in_queue(plan: ImportPlan) -> bool:
    """Return whether a task for the plan's current step is waiting or running."""
    if plan.state == PlanState.READING and is_pending(refresh_import, plan_id=plan.pk):
        return True
    steps = {PlanState.READING: load_import, PlanState.APPLYING: apply_import, PlanState.UNDOING: undo_import}
    step = steps.get(PlanState(plan.state))
    return step is not None and is_pending(step, plan_id=plan.pk)


@transaction.atomic
def enqueue_loading(plan: ImportPlan) -> None:
    plan.state = PlanState.READING
    plan.save()
    if not is_in_queue(plan):
        load_import.enqueue(plan_id=plan.pk)


@transaction.atomic
def enqueue_refresh(plan: ImportPlan, *, then_applied_by: Any = None) -> None:
    waiting = ImportPlan.objects.filter(pk=plan.pk, state=PlanState.WAITING)
    if waiting.update(state=PlanState.READING, rows_read=0, applied_by=then_applied_by):
        refresh_import.enqueue(plan_id=plan.pk)


@transaction.atomic
def enqueue_apply(*, plan: ImportPlan, by: AbstractBaseUser) -> None:
    begin_apply(plan=plan, by=by)
    if not is_in_queue(plan):
        apply_import.enqueue(plan_id=plan.pk)


@transaction.atomic
def enqueue_undo(*, plan: ImportPlan, by: AbstractBaseUser) -> None:
    begin_undo(plan=plan, by=by)
    if not is_in_queue(plan):
        undo_import.enqueue(plan_id=plan.pk)


@task(backend=BACKEND, queue_name=IMPORT_QUEUE)
def load_import(*, plan_id: int) -> None:
    if plan := ImportPlan.objects.filter(pk=plan_id, state=PlanState.READING).first():
        delete_in_batches(plan.rows.all())  # left by an interrupted attempt
        populate_plan(plan)
        # An import that awaited review would stop the source's scheduled imports.
        if plan.state == PlanState.WAITING and is_empty(plan):
            apply(plan=plan, by=None)


@task(backend=BACKEND, queue_name=IMPORT_QUEUE)
def refresh_import(*, plan_id: int) -> None:
    if plan := ImportPlan.objects.filter(pk=plan_id, state=PlanState.READING).first():
        refresh_plan(plan)
        if plan.applied_by:
            enqueue_apply(plan=plan, by=plan.applied_by)


@task(backend=BACKEND, queue_name=IMPORT_QUEUE)
def apply_import(*, plan_id: int) -> None:
    if plan := ImportPlan.objects.filter(pk=plan_id, state=PlanState.APPLYING).first():
        apply(plan=plan, by=plan.applied_by)


@task(backend=BACKEND, queue_name=IMPORT_QUEUE)
def undo_import(*, plan_id: int) -> None:
    plan = ImportPlan.objects.filter(pk=plan_id, state=PlanState.UNDOING).first()
    if plan and plan.undone_by:
        undo(plan=plan, by=plan.undone_by)
