"""Find the versions of a record that are stored as separate rows, so that redaction and erasure cover them all.

Matching text cannot find them, because a correction changes the wording. Other kinds of record are corrected in place,
and keep their versions in their history.
"""

from collections.abc import Callable, Iterable
from functools import partial
from typing import Any, NamedTuple

from django.apps import apps
from django.db.models import Case, F, When
from django.db.models.functions import Coalesce

from governance.models.hiding.context import unredacted
from governance.models.hiding.related_rows import by_kind

# The IDs of each row's versions, by the row's ID.
_Groups = dict[int, list[int]]


class Versions(NamedTuple):
    """The subjects of a row's other versions, oldest first."""

    earlier: list[str]
    later: list[str]


class _Condition(NamedTuple):
    pk: int
    number: int
    text: str


def versions_of(subject: str) -> Versions:
    return find_versions([subject])[subject]


def find_versions(subjects: Iterable[str]) -> dict[str, Versions]:
    """Map each subject to its other versions, with a fixed number of queries for each kind."""
    versions = {}
    for kind, pks in by_kind(subjects).items():
        groups = _FINDERS[kind](pks) if kind in _FINDERS else {}
        for pk in pks:
            group = sorted(groups.get(pk, ()))
            earlier = [f"{kind}:{other}" for other in group if other < pk]
            later = [f"{kind}:{other}" for other in group if other > pk]
            versions[f"{kind}:{pk}"] = Versions(earlier, later)
    return versions


def _group_by_key(model: str, key: Any, pks: Iterable[int]) -> _Groups:
    """Group the rows that have the same value of the expression `key`."""
    rows = _rows(model).annotate(shared=key)
    related = rows.filter(shared__in=rows.filter(pk__in=pks).values("shared"))
    by_key: _Groups = {}
    for pk, shared in related.values_list("pk", "shared").distinct():
        by_key.setdefault(shared, []).append(pk)
    return {pk: group for group in by_key.values() for pk in group}


def _group_by_link(model: str, link: Any, pks: Iterable[int]) -> _Groups:
    """Group the rows that lead to the same first version. The expression `link` gives the ID of the previous one."""
    linked = _rows(model).annotate(previous=link).filter(previous__isnull=False)
    groups: _Groups = {}
    for pk, previous in linked.order_by("pk").values_list("pk", "previous"):
        groups[pk] = groups.setdefault(previous, [previous])
        groups[pk].append(pk)
    return {pk: groups.get(pk, [pk]) for pk in pks}


def _group_decisions(pks: Iterable[int]) -> _Groups:
    return _group_by_link("Decision", Case(When(kind="correction", then="concerns"), default="replaces"), pks)


def _group_snapshots(pks: Iterable[int]) -> _Groups:
    """Group snapshots by edition. A working copy can be removed on its own, because no board relies on it."""
    groups = _group_by_key("Pin", F("edition"), pks)
    pins = _rows("Pin")
    for pk in pins.filter(pins.model.WORKING_COPY, pk__in=pks).values_list("pk", flat=True):
        del groups[pk]
    return groups


@unredacted()
def _group_conditions(pks: Iterable[int]) -> _Groups:
    """Group the conditions that stand for each other in the versions of a decision."""
    conditions = _rows("Condition")
    decisions = _group_decisions(conditions.filter(pk__in=pks).values_list("decision", flat=True))
    by_decision: dict[int, list[_Condition]] = {pk: [] for group in decisions.values() for pk in group}
    for decision, *values in conditions.filter(decision__in=by_decision).values_list("decision", *_Condition._fields):
        by_decision[decision].append(_Condition(*values))

    groups: _Groups = {}
    for decision, versions in decisions.items():
        siblings = by_decision[decision]
        for condition in siblings:
            groups[condition.pk] = []
            for version in set(versions) - {decision}:
                groups[condition.pk] += _match_condition(condition, siblings, by_decision[version])
    return groups


def _match_condition(condition: _Condition, siblings: list[_Condition], candidates: list[_Condition]) -> list[int]:
    """Return the IDs of the candidates that may be this condition. A correction can reword and renumber them."""
    sibling_texts = {sibling.text for sibling in siblings}
    unchanged = [candidate for candidate in candidates if candidate.text == condition.text]
    reworded = [candidate for candidate in candidates if candidate.text not in sibling_texts]
    matches = unchanged or reworded
    if len(siblings) == len(candidates):
        matches = [candidate for candidate in matches if candidate.number == condition.number] or matches
    return [match.pk for match in matches]


def _rows(name: str) -> Any:
    return apps.get_model("governance", name)._base_manager.order_by()


_FIRST_IN_PLAN = Coalesce("original", "id")
_FINDERS: dict[str, Callable[[list[int]], _Groups]] = {
    "decision": _group_decisions,
    "condition": _group_conditions,
    "pin": _group_snapshots,
    "paper": partial(_group_by_link, "Paper", F("replaces")),
    "covernote": partial(_group_by_key, "CoverNote", F("edition")),
    "priorapproval": partial(_group_by_key, "PriorApproval", F("document")),
    "keptfile": partial(_group_by_key, "KeptFile", F("prior_approvals__document")),
    "minutes": partial(_group_by_key, "Minutes", F("meeting")),
    "priority": partial(_group_by_key, "Priority", _FIRST_IN_PLAN),
    "planaction": partial(_group_by_key, "PlanAction", _FIRST_IN_PLAN),
    "milestone": partial(_group_by_key, "Milestone", _FIRST_IN_PLAN),
}
