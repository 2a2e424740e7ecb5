"""Queries behind the API's endpoints. Filters are combined with AND, as the standard requires.

The matching IDs are read once, so that counts and pages are consistent. Each page then takes a fixed number of
queries.
"""

from collections.abc import Iterable, Sequence
from functools import partial
from typing import Any
from uuid import UUID

from django.db.models import Q

from localoffer.listings.loading import load_with_content
from localoffer.models import Organization, Service, ServiceAtLocation
from localoffer.models.services.listing import get_organization_masking_prefetches
from localoffer.oruk.last_modified import changed_since, format_utc, last_changes
from localoffer.oruk.parameters import Parameters
from localoffer.oruk.responses import ResultSet
from localoffer.oruk.selectors import (
    at_times,
    has_every_word,
    matching_only_masked_text,
    matching_text,
    of_organization,
    organizations,
    organizations_matching_only_masked_text,
    organizations_matching_text,
    places,
    places_at_times,
    places_within,
    schedules,
    serving,
    with_terms,
    without_organization,
)
from localoffer.oruk.serializers import (
    ServiceSerializer,
    placeholder_organization,
    public_parents,
    serialize_organization,
    suspended_stub,
)
from localoffer.taxonomy.identifiers import Taxonomies

Values = dict[str, Any]


def services(params: Parameters) -> ResultSet:
    queryset = Service.objects.published().filter(_listing_filter(params))
    if params.day or params.start_time or params.end_time:
        queryset = queryset.filter(at_times(schedules(params)))
    if params.near and params.near.metres is not None:
        nearby = ServiceAtLocation.objects.filter(pk__in=places_within(params.near.postcode, params.near.metres))
        queryset = queryset.filter(pk__in=nearby.values("service"))
    elif params.near:
        queryset = queryset.filter(serving(params.near.postcode))
    keys = sorted({*queryset.values_list("pk", flat=True), *_suspended_ids(params)})
    return ResultSet(keys, _minimal if params.minimal else partial(_services, full=params.full is not False))


def _services(keys: Sequence[UUID], *, full: bool) -> list[Values]:
    listings = load_with_content(Service.objects.filter(pk__in=keys))  # in key order, as `keys` are
    serializer = ServiceSerializer(listings)
    serialize = serializer.service if full else serializer.summary
    return [
        suspended_stub(listing, serializer.changes) if listing.suspended_on else serialize(listing)
        for listing in listings
    ]


def service(key: UUID) -> Values | None:
    """Return a listing in full, an inactive stub if it is suspended, or None if it is not public."""
    if published := load_with_content(Service.objects.published().filter(pk=key)):
        return ServiceSerializer(published).service(published[0])
    if suspended := Service.objects.taken_down().filter(pk=key).with_secrets().prefetch_related("places").first():
        return suspended_stub(suspended, last_changes([suspended]))
    return None


def _suspended_ids(params: Parameters) -> Iterable[UUID]:
    """Return the IDs of listings suspended since `modified_after`, so that clients can drop them.

    Other filters are ignored, because a match would reveal the listing's content.
    """
    if not params.modified_after:
        return ()
    return Service.objects.taken_down().filter(changed_since(params.modified_after)).values_list("pk", flat=True)


def service_at_locations(params: Parameters) -> ResultSet:
    queryset = places().filter(service__in=Service.objects.published().filter(_listing_filter(params)).values("pk"))
    if params.day or params.start_time or params.end_time:
        queryset = queryset.filter(places_at_times(schedules(params)))
    if params.near and params.near.metres is not None:
        queryset = queryset.filter(pk__in=places_within(params.near.postcode, params.near.metres))
    elif params.near:
        queryset = queryset.filter(service__in=Service.objects.filter(serving(params.near.postcode)).values("pk"))
    keys = list(queryset.order_by("pk").values_list("pk", flat=True))
    return ResultSet(keys, partial(_at_locations, full=bool(params.full)))


def service_at_location(key: UUID) -> Values | None:
    keys = places().filter(oruk_id=key).order_by("pk").values_list("pk", flat=True)[:1]
    return next(iter(_at_locations(list(keys), full=True)), None)


def organization_list(params: Parameters) -> ResultSet:
    """List organisations with public listings, and placeholders for listings that have no organisation."""
    queryset = organizations()
    placeholders = without_organization()
    if params.search:
        queryset = queryset.filter(organizations_matching_text(params.search))
        for word in params.search.split():
            placeholders = placeholders.filter(name__icontains=word)
        queryset = queryset.exclude(pk__in=organizations_matching_only_masked_text(params.search))
        placeholders = placeholders.exclude(pk__in=matching_only_masked_text(params.search))
    if params.modified_after:
        changed = Service.objects.published().filter(changed_since(params.modified_after))
        queryset = queryset.filter(pk__in=changed.exclude(organization=None).values("organization"))
        placeholders = placeholders.filter(pk__in=changed.values("pk"))
    keys = sorted({*queryset.values_list("pk", flat=True), *placeholders.values_list("pk", flat=True)})
    return ResultSet(keys, partial(_organizations, services=bool(params.full), full=params.full_service))


def one_organization(key: UUID) -> Values | None:
    """Return an organisation with its public listings."""
    return next(iter(_organizations([key], services=True, full=True)), None)


def taxonomies(params: Parameters) -> ResultSet:
    found = [taxonomy for taxonomy in Taxonomies.read().taxonomies if _matches_search(taxonomy, params.search)]
    return ResultSet(found, list)


def taxonomy_terms(params: Parameters) -> ResultSet:
    found = [
        term
        for term in Taxonomies.read().terms
        if _matches_search(term, params.search)
        and (not params.taxonomy_id or term["taxonomy_id"] == str(params.taxonomy_id))
        and (not params.parent_id or term.get("parent_id") == str(params.parent_id))
        and not (params.top_only and "parent_id" in term)
    ]
    return ResultSet(found, list)


def _matches_search(values: Values, search: str) -> bool:
    return has_every_word(f"{values['name']} {values['description']}", search)


def _listing_filter(params: Parameters) -> Q:
    condition = matching_text(params.search)
    if params.search:
        condition &= ~Q(pk__in=matching_only_masked_text(params.search))
    if params.taxonomy_term_id or params.taxonomy_id:
        taxonomy_index = Taxonomies.read()
        if params.taxonomy_term_id:
            term = taxonomy_index.keys.get(params.taxonomy_term_id)
            condition &= with_terms([term] if term else [])
        if params.taxonomy_id:
            condition &= with_terms(taxonomy_index.keys_of(params.taxonomy_id))
    if params.organization_id:
        condition &= of_organization(params.organization_id)
    if params.minimum_age is not None:
        condition &= Q(minimum_age__gte=params.minimum_age)
    if params.maximum_age is not None:
        condition &= Q(maximum_age__lte=params.maximum_age)
    if params.modified_after:
        condition &= changed_since(params.modified_after)
    return condition


def _minimal(keys: Sequence[UUID]) -> list[Values]:
    """Return IDs and modification times. The standard's prose calls the field `modified_date` and its schema
    `last_modified`.
    """
    changes = last_changes(Service.objects.filter(pk__in=keys).only("pk", "organization").prefetch_related("places"))
    moments = {key: format_utc(moment) for key, moment in changes.items()}
    return [
        {"id": str(key)} | ({"modified_date": moments[key], "last_modified": moments[key]} if key in moments else {})
        for key in keys
    ]


def _at_locations(keys: Sequence[int], *, full: bool) -> list[Values]:
    venues = ServiceAtLocation.objects.filter(pk__in=keys)
    listings = load_with_content(Service.objects.filter(pk__in=venues.values("service")))
    serializer = ServiceSerializer(listings)
    at = {item.pk: (item, listing) for listing in listings for item in listing.places.all()}
    return [serializer.at_location(*at[key], full=full) for key in keys if key in at]


def _organizations(keys: Sequence[UUID], *, services: bool, full: bool) -> list[Values]:
    by_id: dict[UUID, Organization] = {
        item.pk: item
        for item in organizations()
        .filter(pk__in=keys)
        .prefetch_related("identifiers", *get_organization_masking_prefetches())
    }
    placeholders = {item.pk: item for item in without_organization().with_secrets().filter(pk__in=keys)}
    parents = public_parents({item.parent_organization_id for item in by_id.values()})
    serialized = [
        serialize_organization(by_id[key], parents) if key in by_id else placeholder_organization(placeholders[key])
        for key in keys
        if key in by_id or key in placeholders
    ]
    return _with_services(serialized, keys, full=full) if services or full else serialized


def _with_services(serialized: list[Values], keys: Sequence[UUID], *, full: bool) -> list[Values]:
    condition = Q(organization__in=keys) | Q(organization__isnull=True, pk__in=keys)
    listings = load_with_content(Service.objects.published().filter(condition))
    serializer = ServiceSerializer(listings)
    by_organization: dict[str, list[Values]] = {}
    for listing in listings:
        data = serializer.service(listing) if full else serializer.summary(listing)
        data.pop("organization")
        by_organization.setdefault(data["organization_id"], []).append(data)
    return [data | {"services": by_organization.get(data["id"], [])} for data in serialized]
