"""The live block that shows progress on a priority of an approved action plan."""

from typing import Any

from django.db.models import Q, QuerySet
from wagtail import blocks

from governance.models import Priority
from governance.models.hiding.reader import as_the_public
from governance.plan import measures, selectors
from governance.plan.progress import NO_UPDATE
from signpost.blocks import LiveBlock


def _public_priorities() -> QuerySet[Priority]:
    return Priority.objects.filter(year__in=selectors.approved_years(), is_removed=False).select_related("year")


def _priority_choices() -> list[tuple[str, str]]:
    priorities = _public_priorities().order_by("-year__start_year", "number")
    return [(str(priority.key), f"{priority.year}, {priority}") for priority in priorities]


class PlanPriorityBlock(LiveBlock):
    priority = blocks.ChoiceBlock(choices=_priority_choices, help_text="Only approved plans are listed.")

    def snapshot_value(self, value: Any) -> dict[str, Any]:
        with as_the_public():
            key = value["priority"] or 0
            priority = _public_priorities().filter(Q(pk=key) | Q(original=key)).first()
            if priority is None:
                return {}
            progress = selectors.priority_progress(priority)
            rounds = selectors.closed_rounds(priority.year)
            return {
                "title": str(priority),
                "url": priority.get_absolute_url(),
                "year": priority.year.label,
                "has_ended": priority.year.edition.has_ended(),
                "description": priority.description,
                "status": str(progress.status),
                "status_label": measures.describe_status(progress, measures.for_plan(priority.year)),
                "unreported_count": progress.status_counts.get(NO_UPDATE, 0),
                "stale_count": sum(action.is_stale(rounds) for action in progress.actions),
                "actions": [
                    {
                        "title": action_progress.action.title,
                        "status": str(action_progress.standing),
                        "status_label": str(action_progress.standing_label),
                    }
                    for action_progress in progress.actions
                ],
            }

    class Meta:
        icon = "tasks"
        template = "blocks/plan_priority.html"
        description = "A priority from the action plan, with the status of its actions."
