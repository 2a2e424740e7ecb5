"""Load listings with their related rows. The results are for reading only."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from uuid import UUID

from localoffer.listings.facets import VenueAccess
from localoffer.models import Service, ServiceAtLocation, ServiceTerm, Term
from localoffer.models.services.availability import AVAILABILITY_COLUMNS
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.privacy.masking import get_text_masker, share_organization_secrets
from signpost.caching.lookups import cache_each_until_changed, cache_until_changed
from signpost.transactions import batched

BATCH_SIZE = 200
SUMMARY_FIELDS = (
    "slug", "name", "kind", "organization", "email", "fees", "carer", "minimum_age", "maximum_age", "maximum_age_with_plan",
    *AVAILABILITY_COLUMNS, "flagged_on", "status", "description", "plan", "diagnosis", "referral",
    "alternate_name", "booking", "also_called", "is_about_danger", "is_place_to_go", "photo", "drawing", "reach",
)  # fmt: skip


def load_with_parts(services: ServiceQuerySet) -> list[Service]:
    """Return `services.with_parts()`, in primary key order."""
    return _load(services.with_parts())


def load_with_content(services: ServiceQuerySet) -> list[Service]:
    """Return `services.with_content()`, in primary key order."""
    return _load(services.with_content())


def load_in_batches(services: ServiceQuerySet, keys: Iterable[UUID]) -> Iterator[Service]:
    """Yield those of `services` that are in `keys`, in that order, loaded as by `load_with_parts()`."""
    for batch in batched(keys, BATCH_SIZE):
        listings = {listing.pk: listing for listing in load_with_parts(services.filter(pk__in=batch))}
        yield from (listings[key] for key in batch if key in listings)


def load_with_secrets(services: ServiceQuerySet) -> list[Service]:
    """Return `services.with_secrets()` with only `SUMMARY_FIELDS`, in primary key order."""
    return _load(services.only(*SUMMARY_FIELDS, "organization__name").with_secrets())


def load_venue_access(services: ServiceQuerySet) -> dict[tuple[UUID, UUID], VenueAccess]:
    """Return the access answers by the IDs of a listing and its venue, without building a model for each answer."""
    venues = ServiceAtLocation.objects.filter(service__in=services).order_by()
    fact_columns = ("location__accessibility__point", "location__accessibility__answer")
    facts = list(venues.values_list("service", "location", *fact_columns))
    links = ServiceTerm.objects.filter(service__in=services, term__vocabulary__code="access")
    tags = list(links.values_list("service", "term"))
    terms = _get_access_terms()
    categories = defaultdict(list)
    for service_id, term_id in tags:
        if term_id in terms:
            categories[service_id].append(terms[term_id])
    answers: dict[tuple[UUID, UUID], list[tuple[Term, str]]] = {}
    for service_id, location_id, term_id, answer in facts:
        at_venue = answers.setdefault((service_id, location_id), [])
        if term_id in terms:
            at_venue.append((terms[term_id], answer))
    return {key: VenueAccess.from_answers(given, categories[key[0]]) for key, given in answers.items()}


@cache_until_changed
def _get_access_terms() -> dict[int, Term]:
    return Term.everything.of("access").select_related("parent__parent").in_bulk()


@cache_each_until_changed
def load_text_maskers(keys: list[UUID]) -> dict[UUID, Callable[[str], str]]:
    """Return a function that masks each listing's text, by ID. Few have anything to mask, and only those are loaded."""
    maskers: dict[UUID, Callable[[str], str]] = dict.fromkeys(keys, lambda text: text)
    for service in load_with_secrets(Service.objects.needing_masking().filter(pk__in=keys)):
        maskers[service.pk] = get_text_masker(service)
    return maskers


def _load(services: ServiceQuerySet) -> list[Service]:
    listings = list(services.order_by("pk"))
    share_organization_secrets(listings)
    return listings
