"""The schools finder and its JSON."""

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from localoffer.schools.filters import parse_filters
from localoffer.schools.presenters import (
    build_choices,
    get_needs_outside_register,
    iter_removal_links,
    present_school_card,
)
from localoffer.schools.selectors import find_schools
from localoffer.search.filter_form import build_filter_form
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
        "cards": [present_school_card(school, filters) for school in results],
        "choices": build_choices(filters),
        "needs_outside_register": get_needs_outside_register(filters),
        "chosen": list(iter_removal_links(filters)),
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
