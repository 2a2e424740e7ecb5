"""The sections of an import's preview and report."""

from collections import Counter
from collections.abc import Callable
from typing import NamedTuple

from django.template.defaultfilters import pluralize

from localoffer.models import Choice, ImportPlan, Outcome, RowKind
from localoffer.models.imports import PlanRowQuerySet


class Section(NamedTuple):
    label: str
    select: Callable[[PlanRowQuerySet], PlanRowQuerySet]
    hint: str = ""


SECTIONS = {
    "all": Section("All", lambda rows: rows),
    "add": Section("To add", lambda rows: rows.filter(kind=RowKind.ADD, duplicates=[])),
    "duplicates": Section("Possible duplicates", lambda rows: rows.probable_duplicates()),
    "change": Section("To update", lambda rows: rows.filter(kind=RowKind.CHANGE, is_guarded=False)),
    "guarded": Section("Conflicts with local edits", lambda rows: rows.filter(kind=RowKind.CHANGE).guarded()),
    "gone": Section("Removed from source", lambda rows: rows.filter(kind=RowKind.GONE)),
    "refused": Section("Errors", lambda rows: rows.filter(kind=RowKind.REFUSED)),
}
SCHOOL_SECTIONS = {
    "add": Section("New", SECTIONS["add"].select),
    "duplicates": Section(
        "May already be listed",
        SECTIONS["duplicates"].select,
        "Link a school to your listing to put that listing in the schools finder. Nothing you wrote is overwritten.",
    ),
    "converted": Section(
        "Converted",
        lambda rows: rows.conversions(),
        "These schools have a new unique reference number (URN), usually because they became academies. Each keeps "
        "its listing, its web address and anything that you or the school added.",
    ),
    "gone": Section("Closed", SECTIONS["gone"].select, "The Department for Education lists these schools as closed."),
    "change": Section("Changed", lambda rows: SECTIONS["change"].select(rows).exclude(pk__in=rows.conversions())),
    "guarded": Section(
        "Changed, with local edits",
        lambda rows: SECTIONS["guarded"].select(rows).exclude(pk__in=rows.conversions()),
        "Details that someone checked or edited here are kept unless you select them.",
    ),
    "refused": SECTIONS["refused"],
}
BULK_CHANGE_SECTIONS = SECTIONS | {
    "change": Section("Changes", SECTIONS["change"].select),
    "guarded": Section(
        "Needs your approval", SECTIONS["guarded"].select, "Only the edits that are ticked are applied."
    ),
}
# For each kind of row: its noun, and what applying it does to a listing.
ROW_WORDING: dict[str, tuple[str, str]] = {
    RowKind.ADD: ("new listing", "added"),
    RowKind.CHANGE: ("update", "updated"),
    RowKind.GONE: ("removal", "marked as removed from the source"),
    RowKind.REFUSED: ("row", ""),
}


def get_sections(plan: ImportPlan) -> dict[str, Section]:
    if plan.is_bulk_change:
        return BULK_CHANGE_SECTIONS
    return SCHOOL_SECTIONS if plan.is_for_schools else SECTIONS


def describe_outcomes(plan: ImportPlan) -> list[str]:
    """Return lines such as "8 listings added" and "1 update skipped"."""
    counts: Counter[tuple[str, str]] = Counter()
    for kind, outcome, choice in sorted(plan.rows.exclude(outcome="").values_list("kind", "outcome", "choice")):
        noun, verb = ROW_WORDING[kind]
        if outcome != Outcome.DONE:
            counts[noun, Outcome(outcome).label.lower()] += 1
        elif choice == Choice.SAME:
            counts["existing listing", "linked"] += 1
        elif kind == RowKind.GONE and (choice == Choice.HIDE or plan.is_for_schools):
            counts["listing", "hidden"] += 1
        else:
            counts["listing", verb] += 1
    return [f"{count:,} {noun}{pluralize(count)} {verb}" for (noun, verb), count in counts.items()]


def summarize_schools(plan: ImportPlan) -> str:
    """Return the counts for a schools import, such as "2 new, 1 changed, 0 converted, 1 closed, 90 unchanged"."""
    listed = plan.rows.probable_duplicates().count()
    converted = plan.rows.conversions().count()
    counts = [
        f"{plan.added - listed} new",
        f"{listed} matching an existing listing" if listed else "",
        f"{plan.changed - converted} changed",
        f"{converted} converted",
        f"{plan.gone} closed",
        f"{plan.unchanged} unchanged",
        f"{plan.refused} with errors" if plan.refused else "",
    ]
    return ", ".join(filter(None, counts))
