"""Load listings and their related rows in one query. The results are for reading only."""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping
from copy import copy
from functools import cache
from typing import Any
from uuid import UUID

from django.db.models import Model, QuerySet
from modelcluster.queryset import FakeQuerySet

from localoffer.lib.combined_query import CombinedQuery, subquery
from localoffer.models import (
    AccessFact,
    Confirmation,
    Contact,
    CostOption,
    Location,
    Organization,
    OrganizationIdentifier,
    Phone,
    Schedule,
    Service,
    ServiceAtLocation,
    Term,
)
from localoffer.models.services.availability import AVAILABILITY_COLUMNS
from localoffer.privacy.masking import collect_organization_secrets
from signpost.caching.lookups import cache_until_changed
from signpost.transactions import batched

Rows = Mapping[str, list[Any]]

BATCH_SIZE = 200
WANTED = subquery("wanted")
# The same organisations' listings that have confidential data, which the wanted listings' text could reveal.
CONFIDENTIAL = subquery("confidential")
WANTED_OR_CONFIDENTIAL = subquery("wanted_or_confidential")
SUMMARY_FIELDS = (
    "slug", "name", "kind", "organization", "email", "fees", "carer", "minimum_age", "maximum_age", "maximum_age_with_plan",
    *AVAILABILITY_COLUMNS, "flagged_on", "status", "description", "plan", "diagnosis", "referral",
    "alternate_name", "booking", "also_called", "is_about_danger", "is_place_to_go", "photo", "drawing", "reach",
)  # fmt: skip
PAGE_RELATIONS = ("terms", "schedules", "answers", "languages", "service_areas")


def load_with_parts(services: QuerySet[Service]) -> list[Service]:
    """Return the equivalent of `services.with_parts()`, in primary key order."""
    rows = _get_page_query().fetch(wanted=services.order_by().values("pk"))
    return _link_parts(rows, _get_terms())


def load_in_batches(services: QuerySet[Service], keys: Iterable[UUID]) -> Iterator[Service]:
    """Yield those of `services` that are in `keys`, in that order, loaded as by `load_with_parts()`.

    Terms are read afresh, because a listing may have been queued after this request first read them.
    """
    for batch in batched(keys, BATCH_SIZE):
        wanted = services.filter(pk__in=batch).order_by().values("pk")
        rows = _get_page_query().fetch(wanted=wanted)
        term_ids = {link.term_id for link in rows["terms"]}
        term_ids |= {fact.point_id for fact in rows["access"] if fact.point_id}
        terms = _load_terms(term_ids)
        listings = {listing.pk: listing for listing in _link_parts(rows, terms)}
        for listing in listings.values():
            if listing.organization:
                collect_organization_secrets(listing.organization)  # once, for all the copies
                # Masking changes the organisation in place, which must not affect the rest of the batch.
                listing.organization = copy(listing.organization)
        yield from (listings[key] for key in batch if key in listings)


def _link_parts(rows: Rows, terms: Mapping[int, Term]) -> list[Service]:
    """Link the rows of `_get_page_query()` to each other, and return the wanted listings."""
    listings = _link_summaries(rows)
    for name in PAGE_RELATIONS:
        _set_children(listings, name, rows[name], "service_id")
    for name in ("schedules", "phones"):
        _set_children(rows["places"], name, rows[f"place_{name}"], "service_at_location_id")
    _set_children(rows["organizations"], "identifiers", rows["identifiers"], "organization_id")
    _set_children(rows["locations"], "accessibility", rows["access"], "location_id")
    sources = sorted(rows["sources"], key=lambda source: source.first_seen)
    _set_prefetched(listings, "sources", _group(sources, "service_id"))
    schools = {school.service_id: school for school in rows["school"]}
    for listing in listings:
        Service.school.related.set_cached_value(listing, schools.get(listing.pk))
    _set_confirmations(rows["places"], rows["place_confirmations"], "place_id")
    _set_confirmations(rows["access"], rows["access_confirmations"], "access_fact_id")
    _link_terms(rows, terms)
    return listings


def _set_confirmations(parents: Iterable[Model], confirmations: Iterable[Confirmation], key: str) -> None:
    latest_first = sorted(confirmations, key=lambda row: (row.on, row.pk), reverse=True)
    _set_prefetched(parents, "confirmations", _group(latest_first, key))


def _link_terms(rows: Rows, terms: Mapping[int, Term]) -> None:
    # A term that is newer than this request is left to load on demand.
    for link in rows["terms"]:
        link.term = terms.get(link.term_id) or link.term
    for fact in rows["access"]:
        fact.point = terms.get(fact.point_id) or fact.point


def load_with_prices(services: QuerySet[Service]) -> list[Service]:
    """Return the equivalent of `services.with_secrets()` with prices and `SUMMARY_FIELDS`, in primary key order."""
    return _link_summaries(_get_summary_query().fetch(wanted=services.order_by().values("pk")))


def load_with_pictures(services: QuerySet[Service]) -> list[Service]:
    """Return listings as `load_with_prices()` does, plus the terms that `choose_picture()` reads and venues' access."""
    rows = _get_picture_query().fetch(wanted=services.order_by().values("pk"))
    listings = _link_summaries(rows)
    _set_children(listings, "terms", rows["terms"], "service_id")
    _set_children(rows["locations"], "accessibility", rows["access"], "location_id")
    _link_terms(rows, _get_terms())
    return listings


@cache_until_changed
def _get_terms() -> dict[int, Term]:
    return _load_terms()


def _load_terms(ids: Collection[int] | None = None) -> dict[int, Term]:
    return Term.everything.select_related("vocabulary", "parent__parent").order_by().in_bulk(ids)


def _get_organization_ids() -> QuerySet[Service, Any]:
    return Service.objects.filter(pk__in=WANTED).values("organization")


def _get_subqueries() -> dict[str, QuerySet[Any, Any]]:
    keys = Service.objects.order_by().values("pk")
    confidential = Service.objects.with_own_confidential_data().filter(organization__in=_get_organization_ids())
    return {
        "confidential": confidential.order_by().values("pk"),
        "wanted_or_confidential": keys.filter(pk__in=WANTED).union(keys.filter(pk__in=CONFIDENTIAL)),
    }


def _get_summary_parts() -> dict[str, QuerySet[Any]]:
    places = ServiceAtLocation.objects.filter(service__in=WANTED_OR_CONFIDENTIAL)
    left = Service.left_places.through.objects.filter(service__in=WANTED_OR_CONFIDENTIAL)
    return {
        "services": Service.objects.filter(pk__in=WANTED).only(*SUMMARY_FIELDS),
        "confidential": Service.objects.filter(pk__in=CONFIDENTIAL).only(
            "organization", "email", "status", "suspended_on"
        ),
        "organizations": Organization.objects.filter(pk__in=_get_organization_ids()).only("name"),
        "secret_locations": Location.objects.secret().filter(organization__in=_get_organization_ids()),
        "places": places,
        "locations": Location.objects.filter(pk__in=places.values("location")),
        "left": left,
        "left_locations": Location.objects.filter(pk__in=left.values("location")),
        "contacts": Contact.objects.filter(service__in=WANTED_OR_CONFIDENTIAL),
        "place_contacts": Contact.objects.filter(service_at_location__in=places),
        "phones": Phone.objects.filter(service__in=WANTED_OR_CONFIDENTIAL),
        "cost_options": CostOption.objects.filter(service__in=WANTED),
        "place_cost_options": CostOption.objects.filter(service_at_location__in=places),
    }


@cache
def _get_summary_query() -> CombinedQuery:
    return CombinedQuery(_get_summary_parts(), _get_subqueries())


@cache
def _get_picture_query() -> CombinedQuery:
    links = _get_related_model(Service, "terms")._default_manager.filter(service__in=WANTED)
    places = ServiceAtLocation.objects.filter(service__in=WANTED)
    facts = AccessFact.objects.filter(location__in=places.values("location"))
    return CombinedQuery(_get_summary_parts() | {"terms": links, "access": facts}, _get_subqueries())


@cache
def _get_page_query() -> CombinedQuery:
    places = ServiceAtLocation.objects.filter(service__in=WANTED)
    facts = AccessFact.objects.filter(location__in=places.values("location"))
    parts: dict[str, QuerySet[Any]] = {
        name: _get_related_model(Service, name)._default_manager.filter(service__in=WANTED)
        for name in (*PAGE_RELATIONS, "sources", "school")
    }
    parts |= {
        "services": Service.objects.filter(pk__in=WANTED),
        "organizations": Organization.objects.filter(pk__in=_get_organization_ids()),
        "sources": parts["sources"].only("service", "source", "first_seen"),
        "identifiers": OrganizationIdentifier.objects.filter(organization__in=_get_organization_ids()),
        "place_schedules": Schedule.objects.filter(service_at_location__in=places),
        "place_phones": Phone.objects.filter(service_at_location__in=places),
        "place_confirmations": Confirmation.objects.filter(place__in=places),
        "access": facts,
        "access_confirmations": Confirmation.objects.filter(access_fact__in=facts),
    }
    return CombinedQuery(_get_summary_parts() | parts, _get_subqueries())


def _link_summaries(rows: Rows) -> list[Service]:
    """Link the rows of `_get_summary_parts()` to each other, and return the wanted listings."""
    services = [*rows["confidential"], *rows["services"]]
    places = rows["places"]
    locations = {location.pk: location for location in (*rows["left_locations"], *rows["locations"])}
    for place in places:
        place.location = locations[place.location_id]
    # Masking removes private contacts from a wanted listing's venues, but the other listings must still mask them.
    confidential_ids = {service.pk for service in rows["confidential"]}
    unmasked_places = [copy(place) for place in places if place.service_id in confidential_ids]
    _set_children(rows["confidential"], "places", unmasked_places, "service_id")
    _set_children(rows["services"], "places", places, "service_id")
    for name in ("contacts", "phones", "cost_options"):
        _set_children(services, name, rows[name], "service_id")
    for name in ("contacts", "cost_options"):
        _set_children([*unmasked_places, *places], name, rows[f"place_{name}"], "service_at_location_id")
    left = _group(rows["left"], "service_id")
    left_locations = {pk: [locations[link.location_id] for link in links] for pk, links in left.items()}
    _set_prefetched(services, "left_places", left_locations)

    organizations = {organization.pk: organization for organization in rows["organizations"]}
    secret_locations = _group(rows["secret_locations"], "organization_id")
    confidential = _group(rows["confidential"], "organization_id")
    for pk, organization in organizations.items():
        organization.secret_locations = secret_locations.get(pk, [])
        organization.services_with_secrets = confidential.get(pk, [])
    for service in rows["services"]:
        service.organization = organizations.get(service.organization_id)
    return rows["services"]


def _group(rows: Iterable[Any], key: str) -> dict[Any, list[Any]]:
    groups = defaultdict(list)
    for row in rows:
        groups[getattr(row, key)].append(row)
    return groups


def _set_children(parents: Iterable[Model], relation: str, rows: Iterable[Any], key: str) -> None:
    """Fill a `ParentalKey` relation in memory."""
    children = _group(rows, key)
    for parent in parents:
        setattr(parent, relation, children.get(parent.pk, ()))


def _set_prefetched(parents: Iterable[Model], relation: str, children: Mapping[Any, list[Any]]) -> None:
    """Fill any other relation in memory, as `prefetch_related()` does."""
    for parent in parents:
        model = _get_related_model(type(parent), relation)
        prefetched = vars(parent).setdefault("_prefetched_objects_cache", {})
        prefetched[relation] = FakeQuerySet(model, children.get(parent.pk, []))


def _get_related_model(model: type[Model], relation: str) -> Any:
    return model._meta.get_field(relation).related_model
