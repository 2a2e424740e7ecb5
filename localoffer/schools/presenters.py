"""The schools finder's choices, and the links that remove a filter."""

from collections.abc import Iterator
from typing import Any

from localoffer.listings.presenters.schools import TYPE_DESCRIPTIONS
from localoffer.models import SchoolType
from localoffer.models.services.school import NEED_TERMS, PHASE_AGES
from localoffer.schools.filters import SchoolFilters
from localoffer.schools.selectors import get_recorded_needs
from localoffer.search.changes import DISTANCES
from localoffer.search.query_string import SearchLink
from search import registry
from search.lib.formatting import age_label, miles


def build_choices(filters: SchoolFilters) -> dict[str, list[dict[str, Any]]]:
    """Return each field's items for the Design System's macros. Only needs that some school has are offered."""
    needs = get_recorded_needs().union(filters.needs)
    return {
        "type": [
            {"value": code, "text": name, "hint": {"text": TYPE_DESCRIPTIONS[code]}, "checked": code in filters.types}
            for code, name in SchoolType.choices
        ],
        "phase": [{"value": code, "text": code.label, "selected": code in filters.phases} for code in PHASE_AGES],
        "need": [
            {"value": term.code, "text": term.name, "selected": term.code in filters.needs}
            for term in registry.vocabulary("need")
            if term.code in needs
        ],
        "miles": build_distance_choices(filters.search.request.miles),
    }


def build_distance_choices(radius: float | None) -> list[dict[str, Any]]:
    return [
        {"value": f"{distance:g}", "text": f"Within {miles(distance)}", "selected": distance == radius}
        for distance in sorted(filter(None, {*DISTANCES, radius}))
    ]


def get_needs_outside_register(filters: SchoolFilters) -> list[str]:
    """Return the names of the chosen needs that GIAS has no category for, such as ADHD."""
    terms = registry.vocabulary("need")
    imported = (term for term in terms if not {term.code, *term.formerly}.isdisjoint(NEED_TERMS.values()))
    covered = {code for term in imported for code in (term.code, term.parent)}
    return [term.name for term in terms if term.code in filters.needs and term.code not in covered]


def iter_removal_links(filters: SchoolFilters) -> Iterator[SearchLink]:
    request, query_string = filters.search.request, filters.query_string
    for name, codes in (("type", filters.types), ("phase", filters.phases)):
        for code in codes:
            yield SearchLink(str(code.label), query_string.without(name, code).href)
    if request.age is not None:
        yield SearchLink(age_label(request.age), query_string.without("age").href)
    for term in registry.vocabulary("need"):
        if term.code in filters.needs:
            yield SearchLink(term.name, query_string.without("need", term.code).href)
    if request.near and request.miles is not None:
        yield SearchLink(f"Within {miles(request.miles)}", query_string.without("miles").href)
