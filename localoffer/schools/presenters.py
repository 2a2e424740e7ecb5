"""The schools finder's cards, its choices, and the links that remove a filter."""

from collections.abc import Iterator
from typing import Any

from localoffer.cards.card import ListingCard
from localoffer.cards.listings import Subject, present_listing
from localoffer.cards.text import DISTANCE_UNKNOWN
from localoffer.listings.presenters.schools import TYPE_DESCRIPTIONS
from localoffer.models import Kind, SchoolType
from localoffer.models.services.school import NEED_TERMS, PHASE_AGES
from localoffer.schools.filters import SchoolFilters
from localoffer.schools.selectors import SchoolResult, get_recorded_needs
from localoffer.search.filter_form import Chip, iter_chips
from search import registry
from search.lib.formatting import miles


def present_school_card(school: SchoolResult, filters: SchoolFilters) -> ListingCard:
    fields = {**school.card, "where": school.district}
    subject = Subject(str(school.id), school.name, school.url, Kind.SETTING, "", fields, school.is_closed)
    distance = ""
    if filters.search.request.near:
        distance = miles(school.miles) or DISTANCE_UNKNOWN
    return present_listing(subject, distance=distance)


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
    }


def get_needs_outside_register(filters: SchoolFilters) -> list[str]:
    """Return the names of the chosen needs that GIAS has no category for, such as ADHD."""
    terms = registry.vocabulary("need")
    imported = (term for term in terms if not {term.code, *term.formerly}.isdisjoint(NEED_TERMS.values()))
    covered = {code for term in imported for code in (term.code, term.parent)}
    return [term.name for term in terms if term.code in filters.needs and term.code not in covered]


def iter_removal_links(filters: SchoolFilters) -> Iterator[Chip]:
    query_string = filters.query_string
    for name, codes in (("type", filters.types), ("phase", filters.phases)):
        for code in codes:
            yield Chip(name, str(code.label), query_string.without(name, code))
    yield from iter_chips(filters.search, query_string, ["need"])
