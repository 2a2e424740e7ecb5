"""The Places to go page."""

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe
from wagtail.views import serve

from localoffer.places_to_go.filters import parse_place_filters
from localoffer.places_to_go.links import is_path_taken
from localoffer.places_to_go.presenters import list_chips, list_day_choices, present_place
from localoffer.places_to_go.selectors import find_places, get_places
from localoffer.search.carried import CARRIED, get_carried
from localoffer.search.filter_form import build_filter_form
from search.lib.request_cache import request_cache_scope
from search.query import PAGE_SIZE
from signpost import settable_clock


@require_safe
@request_cache_scope()
def places_to_go(request: HttpRequest) -> HttpResponse:
    asks_for_list = any(name in request.GET for name in (*CARRIED, "day", "page"))
    if is_path_taken() and not asks_for_list:
        response: HttpResponse = serve(request, request.path_info)
        return response

    filters = parse_place_filters(request.GET)
    query = filters.search.request
    matches = find_places(query, filters.days)
    results = Paginator(matches, PAGE_SIZE).get_page(request.GET.get("page"))
    context = {
        "is_empty": not get_places(),
        "filters": filters,
        "results": results,
        "total": sum(not match.is_unsure for match in matches),
        "open_today": sum(match.is_open_today for match in matches),
        "cards": [present_place(match, query) for match in results],
        "form": build_filter_form(filters.search),
        "days": list_day_choices(filters, settable_clock.today()),
        "chosen": list_chips(filters, settable_clock.today()),
        "carried": get_carried(filters.search),
    }
    return render(request, "localoffer/places_to_go/index.html", context)
