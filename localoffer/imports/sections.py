"""The sections of an import's preview and report."""

from collections.abc import Callable
from typing import NamedTuple

from localoffer.models import ImportPlan, RowKind
from localoffer.models.imports import PlanRowQuerySet


class Section(NamedTuple):
    label: str
    select: Callable[[PlanRowQuerySet], PlanRowQuerySet]
    hint: str = ""


SECTIONS = {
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
SCHOOL_ROW_LABELS: dict[str, str] = {
    RowKind.ADD: "New or linked",
    RowKind.CHANGE: "Changed or converted",
    RowKind.GONE: "Closed",
}


def get_sections(plan: ImportPlan) -> dict[str, Section]:
    return SCHOOL_SECTIONS if plan.is_for_schools else SECTIONS


def summarize_schools(plan: ImportPlan) -> str:
    """Return the counts for a schools import, such as "2 new, 1 changed, 0 converted, 1 closed, 90 unchanged"."""
    listed, converted = plan.rows.probable_duplicates().count(), plan.rows.conversions().count()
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
