"""The schools finder and its JSON."""

from collections.abc import Iterator
from typing import Any

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from localoffer.cards.card import ListingCard
from localoffer.cards.listings import Subject, present_listing
from localoffer.cards.text import DISTANCE_UNKNOWN
from localoffer.listings.presenters.schools import TYPE_DESCRIPTIONS
from localoffer.models import Kind, SchoolType
from localoffer.models.services.school import NEED_TERMS, PHASE_AGES
from localoffer.schools.filters import SchoolFilters, parse_filters
from localoffer.schools.selectors import SchoolResult, find_schools, get_recorded_needs
from localoffer.search.filter_form import Chip, build_filter_form, iter_chips
from search import registry
from search.lib.formatting import miles
from search.lib.request_cache import request_cache_scope
from search.query import PAGE_SIZE

JSON_FIELDS = ("urn", "name", "type", "needs", "places", "url")


@require_safe
@request_cache_scope()
def schools(request: HttpRequest) -> HttpResponse:
    filters = parse_filters(request.GET)
    matches = find_schools(filters)
    results = Paginator(matches.schools, PAGE_SIZE).get_page(request.GET.get("page"))
    context = {
        "filters": filters,
        "matches": matches,
        "form": build_filter_form(filters.search),
        "results": results,
        "cards": [_present_school_card(school, filters) for school in results],
        "choices": _build_choices(filters),
        "needs_outside_register": _get_needs_outside_register(filters),
        "chosen": list(_iter_removal_links(filters)),
    }
    return render(request, "localoffer/schools/index.html", context)


@require_safe
@request_cache_scope()
def schools_json(request: HttpRequest) -> JsonResponse:
    """Return every match, without pages. `problems` is present only if a parameter could not be used."""
    filters = parse_filters(request.GET)
    results = [{name: getattr(school, name) for name in JSON_FIELDS} for school in find_schools(filters).schools]
    problems = {"problems": filters.problems} if filters.problems else {}
    body = {"total": len(results), "results": results, **problems}
    return JsonResponse(body, headers={"Access-Control-Allow-Origin": "*"})


def _present_school_card(school: SchoolResult, filters: SchoolFilters) -> ListingCard:
    fields = {**school.card, "where": school.district}
    subject = Subject(str(school.id), school.name, school.url, Kind.SETTING, "", fields, school.is_closed)
    distance = ""
    if filters.search.request.near:
        distance = miles(school.miles) or DISTANCE_UNKNOWN
    return present_listing(subject, distance=distance)


def _build_choices(filters: SchoolFilters) -> dict[str, list[dict[str, Any]]]:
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


def _get_needs_outside_register(filters: SchoolFilters) -> list[str]:
    """Return the names of the chosen needs that GIAS has no category for, such as ADHD."""
    terms = registry.vocabulary("need")
    imported = (term for term in terms if not {term.code, *term.formerly}.isdisjoint(NEED_TERMS.values()))
    covered = {code for term in imported for code in (term.code, term.parent)}
    return [term.name for term in terms if term.code in filters.needs and term.code not in covered]


def _iter_removal_links(filters: SchoolFilters) -> Iterator[Chip]:
    query_string = filters.query_string
    for name, codes in (("type", filters.types), ("phase", filters.phases)):
        for code in codes:
            yield Chip(name, str(code.label), query_string.without(name, code))
    yield from iter_chips(filters.search, query_string, ["need"])
