"""The clerk's task of chasing a condition. Meeting one that holds up an edition is among that edition's steps."""

from collections.abc import Iterator
from datetime import date, timedelta

from django.db.models import Q

from governance.admin.dashboard.base import Task, TaskSource
from governance.decisions import selectors as decision_selectors
from governance.models import Body, Condition
from governance.states import ConditionState

# How far ahead of its due date a condition becomes a task.
CONDITION_NOTICE = timedelta(days=7)


def clerk_tasks(bodies: list[Body], on: date) -> TaskSource:
    """Find conditions that are overdue or due within a week, unless the clerk has them as an edition's step."""
    holds_up_edition = Q(
        suspensive=True, decision__submission__isnull=False, decision__submission__passage__ended_at=None
    )
    is_ready = Q(changes_text=False) | Q(sent_version__isnull=False)
    candidates = Condition.objects.filter(
        due_on__lte=on + CONDITION_NOTICE, decision__body__in=bodies, state=ConditionState.OPEN, discharge=None
    ).exclude(holds_up_edition & is_ready)

    def build() -> Iterator[Task]:
        ids = set(candidates.values_list("pk", flat=True))
        for owed in decision_selectors.conditions(on=on):
            condition = owed.condition
            if condition.pk in ids:
                who = condition.owner_title or str(condition.owner or "no owner")
                title = "A condition is overdue" if owed.is_overdue else "A condition falls due"
                context = f"{condition.text} ({condition.decision.title}), owned by {who}"
                yield Task(condition.due_on or on, title, "View condition", condition, "", context, is_deadline=True)

    return TaskSource(candidates, build)
