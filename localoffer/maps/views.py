"""The data behind "Show on a map". Each view takes the same parameters as the page that it belongs to."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import asdict
from itertools import islice
from uuid import UUID

from django.conf import settings
from django.http import HttpRequest, JsonResponse
from django.shortcuts import get_object_or_404
from django.template.defaultfilters import pluralize
from django.views.decorators.http import require_safe

from localoffer.listings.sessions import find_slots
from localoffer.maps.markers import MappedListing, Marker, build_markers, load_listings
from localoffer.models import Location, Reach, Service
from localoffer.places_to_go.filters import parse_place_filters
from localoffer.places_to_go.selectors import find_venues
from localoffer.schedules.school_calendar import school_breaks, school_calendar
from localoffer.schools.filters import parse_filters
from localoffer.schools.selectors import find_schools
from localoffer.whats_on.filters import parse_selection
from search.lib.request_cache import request_cache_scope
from search.pipeline.parameters import drop_stale_parameters, read_parameters
from search.pipeline.run import MAX_PAGES, execute_search, iter_full_matches
from search.query import PAGE_SIZE, AccessNeed
from signpost import settable_clock

MAX_LISTINGS = MAX_PAGES * PAGE_SIZE


@require_safe
@request_cache_scope()
def search_map(request: HttpRequest) -> JsonResponse:
    parameters = drop_stale_parameters(request.GET).copy()
    parameters.pop("page", None)
    query = read_parameters(parameters).request
    response = execute_search(query, relevant_only=True)
    hits = list(iter_full_matches(response))
    services = load_listings(_parse_listing_ids(hit.id for hit in hits))
    # A helpline's head office is not somewhere to visit.
    markers = build_markers(
        (service for service in services if service.reach == Reach.PLACE),
        near=query.near,
        miles=query.radius,
        venues=_find_accessible_venues(services, query.access_needs) if query.access_needs else None,
    )
    return map_response(markers, considered=len(hits), is_limited=response.result.total > MAX_LISTINGS)


@require_safe
@request_cache_scope()
def whats_on_map(request: HttpRequest) -> JsonResponse:
    parsed = parse_selection(request.GET, today=settable_clock.today(), breaks=school_breaks())
    span = parsed.span
    filters = parsed.narrowed
    venues: defaultdict[UUID, set[UUID]] = defaultdict(set)
    for slot in find_slots(
        span.first, span.last, now=settable_clock.now(), calendar=school_calendar(), with_places=False, narrowed=filters
    ):
        venues[slot.service_id].update(location.pk for location in slot.locations)
    services = load_listings(islice(venues, MAX_LISTINGS))
    markers = build_markers(services, near=filters.near, miles=filters.miles, venues=venues)
    return map_response(markers, considered=len(services), is_limited=len(venues) > MAX_LISTINGS)


@require_safe
@request_cache_scope()
def places_to_go_map(request: HttpRequest) -> JsonResponse:
    filters = parse_place_filters(request.GET)
    matches = find_venues(filters.search.request, filters.days)
    places = [match.place for match in matches if not match.is_unsure]
    venues: dict[UUID, set[UUID]] = {place.summary.pk: set() for place in places}
    for place in places:
        if place.location_id:
            venues[place.summary.pk].add(place.location_id)
    services = load_listings(islice(venues, MAX_LISTINGS))
    markers = build_markers(services, venues=venues)
    return map_response(markers, considered=len(services), is_limited=len(venues) > MAX_LISTINGS)


@require_safe
@request_cache_scope()
def schools_map(request: HttpRequest) -> JsonResponse:
    filters = parse_filters(request.GET)
    schools = find_schools(filters).schools
    query = filters.search.request
    services = load_listings(school.id for school in schools[:MAX_LISTINGS])
    markers = build_markers(services, near=query.near, miles=query.miles)
    # "3 places" would read as vacancies.
    return map_response(markers, considered=len(services), is_limited=len(schools) > MAX_LISTINGS, noun="location")


@require_safe
@request_cache_scope()
def service_map(request: HttpRequest, slug: str) -> JsonResponse:
    service = get_object_or_404(Service.objects.published().only("pk"), slug=slug)
    return map_response(build_markers(load_listings([service.pk])), considered=1)


def _find_accessible_venues(services: Iterable[MappedListing], needs: Iterable[AccessNeed]) -> dict[UUID, set[UUID]]:
    """Return each listing's venues that meet the needs. A listing that matches by its text alone keeps them all."""
    accessible = set(Location.objects.meeting_access_needs(needs).values_list("pk", flat=True))
    return {service.pk: (service.location_ids & accessible) or service.location_ids for service in services}


def _parse_listing_ids(document_ids: Iterable[str]) -> list[UUID]:
    ids = []
    for document_id in document_ids:
        try:
            ids.append(UUID(document_id))
        except ValueError:
            continue  # a guide or a decision
    return ids


def map_response(
    markers: Sequence[Marker], *, considered: int, is_limited: bool = False, noun: str = "place"
) -> JsonResponse:
    shown = len({listing["url"] for marker in markers for listing in marker.listings})
    summary = [f"The map shows {len(markers)} {noun}{pluralize(len(markers))}."]
    if not markers:
        summary = [f"There are no {noun}s to show on a map."]
    elif missing := considered - shown:
        summary.append(f"{missing} {pluralize(missing, 'result has,results have')} no address that we can show.")
    if is_limited:
        summary.append(f"Only the first {MAX_LISTINGS} results are included. Use the filters to see others.")
    return JsonResponse(
        {
            "tiles": {"url": settings.MAP_TILE_URL, "attribution": settings.MAP_ATTRIBUTION},
            "summary": " ".join(summary),
            "markers": [asdict(marker) for marker in markers],
        },
        headers={"Cache-Control": "no-store"},
    )
