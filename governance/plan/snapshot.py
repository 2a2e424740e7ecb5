"""The plan's part of an edition's snapshot: everything that the boards approve, and nothing that can change afterwards.

The content is the same whoever is signed in. The HTML is redacted for the reader, because previews show it.
"""

import json
from collections import defaultdict
from collections.abc import Iterable
from itertools import chain
from operator import attrgetter
from typing import Any

from django.core.serializers.json import DjangoJSONEncoder
from django.db.models import QuerySet
from django.template.loader import render_to_string
from django.utils.safestring import SafeString, mark_safe

from governance.core.ledger.corrections import CORRECTED, CORRECTED_IN_PUBLIC
from governance.models import Ambition, Measure, Milestone, Pin, PlanAction, PlanYear, Priority
from governance.models.hiding.reader import unredacted
from governance.plan.measures import build_trajectory, describe_revision, list_earlier_measures, list_measures
from signpost.errors import ErrorDetail

Row = dict[str, Any]

_CARRIED_FIELDS = ("carried_from_id", "first_due_on", "first_due_period")

NO_PRIORITIES = ErrorDetail(
    "The plan has no priorities. Add them under Delivery, then Action plan.", code="no_priorities"
)


def plan_content(page_id: int | None) -> Row | None:
    """Return the plan of the edition on this page as JSON values, or None if the edition has no plan."""
    with unredacted():
        return json.loads(json.dumps(_read(page_id, for_display=False), cls=DjangoJSONEncoder))


def plan_html(page_id: int | None) -> SafeString:
    plan = _read(page_id, for_display=True)
    return render_to_string("governance/snapshots/plan.html", plan) if plan else mark_safe("")


def validate_plan(page_id: int | None) -> list[str]:
    """Check that the edition's plan, if it has one, is ready to submit."""
    year = PlanYear.objects.filter(edition__page=page_id).first() if page_id else None
    if year and year.is_empty:
        return [NO_PRIORITIES]
    return []


def read_priorities(pin: Pin) -> list[Row]:
    """Return the priorities in a snapshot. There are none if it has no plan, or is withheld or erased."""
    try:
        return json.loads(pin.content)["plan"]["priorities"]
    except (ValueError, KeyError):
        return []


def _read(page_id: int | None, *, for_display: bool) -> Row | None:
    plan = PlanYear.objects.filter(edition__page=page_id).first() if page_id else None
    if plan is None:
        return None
    year = plan.pk
    milestones = _group(Milestone.objects.filter(action__priority__year=year), "action", "pk", "title", "due_on")
    actions = _group(
        PlanAction.objects.filter(priority__year=year, in_snapshot=True).select_related("carried_from__priority__year"),
        "priority",
        *("pk", "number", *PlanAction.APPROVED_FIELDS),
        *(["details", "due_text", "carried_note"] if for_display else _CARRIED_FIELDS),
    )
    measures = _read_measures(plan, for_display=for_display)
    priorities = _group(
        Priority.objects.filter(year=year).select_related("retained_from__year"),
        "year",
        *("pk", "number", "title", "description", "origin"),
        "retained_note" if for_display else "retained_from_id",
    )[year]
    if not for_display:
        _undo_corrections(Priority, priorities)
        _undo_corrections(PlanAction, chain.from_iterable(actions.values()))
        _undo_corrections(Milestone, chain.from_iterable(milestones.values()))
    for milestone in chain.from_iterable(milestones.values()):
        del milestone["pk"]
    for priority in priorities:
        pk = priority.pop("pk")
        priority["actions"] = actions[pk]
        priority["measures"] = measures[pk]
        _omit_if_empty(priority, "retained_from_id")
        for action in actions[pk]:
            _omit_if_empty(action, *_CARRIED_FIELDS)
            action["milestones"] = milestones[action.pop("pk")]
    ambitions = [ambition.text for ambition in Ambition.objects.filter(year=year, is_removed=False)]
    fields = ("start_year", "title", "first_day", "last_day", "summary", "revision_reason")
    return {name: getattr(plan, name) for name in fields} | {"ambitions": ambitions, "priorities": priorities}


def _omit_if_empty(row: Row, *names: str) -> None:
    """A plan that carries nothing over must hash as it did in the releases that had no such fields."""
    for name in names:
        if not row.get(name):
            row.pop(name, None)


def _undo_corrections(model: type[Priority | PlanAction | Milestone], rows: Iterable[Row]) -> None:
    """Put back the wording that was approved, so that a plan with a corrected typo still matches its snapshot."""
    by_pk = {row["pk"]: row for row in rows}
    versions = model.history.filter(id__in=by_pk, history_change_reason__in=(CORRECTED, CORRECTED_IN_PUBLIC))
    for version in versions.order_by("-history_id"):
        row = by_pk[version.id]
        before = model.history.filter(id=version.id, history_id__lt=version.history_id).latest("history_id")
        for name in row.keys() - {"pk"}:
            if row[name] == getattr(version, name):
                row[name] = getattr(before, name)


def _read_measures(plan: PlanYear, *, for_display: bool) -> dict[int, list[Row]]:
    if not for_display:
        # An indicator can be renamed after approval, so only its slug is compared.
        fields = ("baseline", "target", "interim_targets", "direction", "indicator__slug")
        return _group(Measure.objects.filter(priority__year=plan).select_related("indicator"), "priority", *fields)
    grouped = defaultdict(list)
    earlier = list_earlier_measures(plan)
    for measure in list_measures(plan):
        trajectory = build_trajectory(measure, plan, measure.indicator.unit)
        grouped[measure.priority_id].append(
            {
                "title": measure.indicator.title,
                "trajectory": trajectory,
                "revision": describe_revision(measure, trajectory, earlier),
            }
        )
    return grouped


def _group(queryset: QuerySet, parent: str, *fields: str) -> dict[int, list[Row]]:
    """Group the rows' fields by parent ID. It loads instances because `values()` would skip redaction."""
    grouped = defaultdict(list)
    for row in queryset.filter(is_removed=False):
        values = {name: attrgetter(name.replace("__", "."))(row) for name in fields}
        grouped[getattr(row, f"{parent}_id")].append(values)
    return grouped
