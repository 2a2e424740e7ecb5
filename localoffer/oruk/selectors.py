"""Querysets and filters for the API. A non-public record never appears in a list, by ID or nested in another record."""

import re
from collections.abc import Collection, Iterable
from math import cos, radians
from typing import Any
from uuid import UUID

from django.db.models import F, Q, QuerySet
from django.db.models.functions import Coalesce

from localoffer.listings.link_lists import build_links
from localoffer.listings.loading import BATCH_SIZE, load_with_secrets
from localoffer.models import LocationType, Organization, Reach, Schedule, Service, ServiceAtLocation, ServiceTerm
from localoffer.models.services.listing import ServiceQuerySet, get_organization_masking_prefetches
from localoffer.oruk.parameters import Parameters
from localoffer.privacy.masking import get_text_masker, masked_organization
from localoffer.schedules.occurrences import DAYS
from search.areas.current import area
from search.documents import Point
from search.models import Postcode
from signpost.geo import METRES_PER_MILE, miles_between
from signpost.transactions import batched

METRES_PER_DEGREE = 111_000.0
OUTCODE = re.compile(r"[0-9][A-Z]{2}$")


def organizations() -> QuerySet[Organization]:
    """Return organisations that have a public listing."""
    return Organization.objects.filter(
        pk__in=Service.objects.published().exclude(organization=None).values("organization")
    )


def without_organization() -> ServiceQuerySet:
    """Return public listings with no organisation. The API gives each a placeholder organisation."""
    return Service.objects.published().filter(organization__isnull=True)


def places() -> QuerySet[ServiceAtLocation]:
    """Return the venues of public listings."""
    return ServiceAtLocation.objects.filter(service__in=Service.objects.published())


# Filters


def matching_text(text: str) -> Q:
    """Match listings with every word of `text` in their name, alternative name, description or organisation name."""
    condition = Q()
    for word in text.split():
        condition &= (
            Q(name__icontains=word)
            | Q(alternate_name__icontains=word)
            | Q(description__icontains=word)
            | Q(organization__name__icontains=word)
        )
    return condition


def matching_only_masked_text(text: str) -> list[UUID]:
    """Return the listings that match `text` only through masked text. Finding one by its street would reveal the
    street.
    """
    matches = Service.objects.published().needing_masking().filter(matching_text(text))
    return [
        listing.pk
        for keys in batched(matches.values_list("pk", flat=True), BATCH_SIZE)
        for listing in load_with_secrets(Service.objects.filter(pk__in=keys))
        if not has_every_word(get_text_masker(listing)(_searchable_text(listing)), text)
    ]


def organizations_matching_text(text: str) -> Q:
    return Q(*(Q(name__icontains=word) | Q(description__icontains=word) for word in text.split()))


def organizations_matching_only_masked_text(text: str) -> list[UUID]:
    """Like `matching_only_masked_text()`, for organisations."""
    secret = Service.objects.needing_masking().exclude(organization=None).values("organization")
    matches = organizations().filter(organizations_matching_text(text), pk__in=secret)
    shown = map(masked_organization, matches.prefetch_related(*get_organization_masking_prefetches()))
    return [record.pk for record in shown if not has_every_word(f"{record.name} {record.description}", text)]


def _searchable_text(service: Service) -> str:
    organization = service.organization.name if service.organization else ""
    return " ".join((service.name, service.alternate_name, service.description, organization))


def has_every_word(content: str, text: str) -> bool:
    return all(word in content.casefold() for word in text.casefold().split())


def published_names(keys: Collection[UUID]) -> dict[UUID, tuple[str, str]]:
    """Return the masked name and URL of each public listing in `keys`."""
    links = build_links(Service.objects.published().filter(pk__in=keys).values_list("pk", "name", "slug", named=True))
    return {key: (link.name, link.href) for key, link in links.items()}


def with_terms(terms: Collection[int]) -> Q:
    return Q(pk__in=ServiceTerm.objects.filter(term__in=terms).values("service"))


def of_organization(key: UUID) -> Q:
    return Q(organization=key) | Q(pk=key, organization__isnull=True)


def schedules(params: Parameters) -> QuerySet[Schedule]:
    """Return schedules that fall on the requested day, and within the requested times."""
    queryset = Schedule.objects.exclude(is_unsure=True, time_check__has_key="is_extra")
    if day := params.day:
        anchor = Coalesce("dtstart", "valid_from")
        queryset = queryset.annotate(anchor=anchor)
        by_anchor = Q(byday="", anchor__iso_week_day=DAYS.index(day) + 1)
        queryset = queryset.filter(
            Q(byday__icontains=day) | by_anchor & (Q(freq="WEEKLY") | Q(freq="", valid_from=F("valid_to")))
        )
    if starts := params.start_time:
        queryset = queryset.filter(opens_at__gte=starts)
    if ends := params.end_time:
        # 08:00 the next morning is not before 17:00.
        queryset = queryset.filter(closes_at__lte=ends).exclude(closes_at__lte=F("opens_at"))
    return queryset


def at_times(times: QuerySet[Schedule]) -> Q:
    """Match listings that have one of these schedules, on the listing or at a venue."""
    return Q(pk__in=times.exclude(service=None).values("service")) | Q(
        pk__in=times.exclude(service_at_location=None).values("service_at_location__service")
    )


def places_at_times(times: QuerySet[Schedule]) -> Q:
    """Match venues that have one of these schedules, or whose listing does."""
    return Q(pk__in=times.exclude(service_at_location=None).values("service_at_location")) | Q(
        service__in=times.exclude(service=None).values("service")
    )


def places_within(postcode: Postcode, metres: float) -> list[int]:
    """Return the IDs of public venues within `metres` of `postcode`. Confidential addresses never match."""
    centre = Point(postcode.latitude, postcode.longitude)
    height = metres / METRES_PER_DEGREE
    width = height / max(cos(radians(centre.latitude)), 0.01)
    rows: Iterable[Any] = (  # the range filters exclude null coordinates
        places()
        .filter(
            location__mask_exact_address=False,
            location__latitude__range=(centre.latitude - height, centre.latitude + height),
            location__longitude__range=(centre.longitude - width, centre.longitude + width),
        )
        .exclude(location__location_type=LocationType.VIRTUAL)
        .values_list("pk", "location__latitude", "location__longitude")
    )
    miles = metres / METRES_PER_MILE
    return [pk for pk, latitude, longitude in rows if miles_between(centre, Point(latitude, longitude)) <= miles]


def serving(postcode: Postcode) -> Q:
    """Match listings that serve a postcode.

    These have no service area, are national, or name the postcode district or (if the postcode is in it) the
    council's area.
    """
    outcode = OUTCODE.sub("", postcode.code)
    named = Q(service_areas__name__iregex=rf"(^|[^a-z0-9]){outcode}([^a-z0-9]|$)")
    if area().name and postcode.council in ("", *area().codes):
        named |= Q(service_areas__name__icontains=area().name)
    listings = Service.objects.filter(Q(service_areas__isnull=True) | Q(reach=Reach.NATIONAL) | named)
    return Q(pk__in=listings.values("pk"))
