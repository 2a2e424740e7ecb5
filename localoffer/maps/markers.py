"""Turn listings into map markers, one for each public venue."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from uuid import UUID

from localoffer.listings.loading import load_text_maskers
from localoffer.models import Location, Service, ServiceAtLocation
from localoffer.models.locations import LocationType, locate_postcode
from search.areas.directory import POSTCODE
from search.documents import Point
from search.query import Near
from signpost.caching.lookups import cache_each_until_changed
from signpost.geo import miles_between


@dataclass(frozen=True, slots=True)
class Marker:
    """A venue, and the title and URL of each listing there."""

    latitude: float
    longitude: float
    name: str
    address: str
    listings: list[dict[str, str]] = field(default_factory=list)


@dataclass(frozen=True, slots=True)
class PublicVenue:
    location_id: UUID
    point: Point
    name: str
    address: str


@dataclass(frozen=True, slots=True)
class MappedListing:
    """A listing with its text masked. `location_ids` includes the venues that a map cannot show."""

    pk: UUID
    name: str
    url: str
    reach: str
    location_ids: set[UUID]
    venues: list[PublicVenue]


def load_listings(ids: Iterable[UUID]) -> list[MappedListing]:
    """Return the public listings among `ids`, by name."""
    return sorted(_load_listings(ids).values(), key=lambda listing: (listing.name, listing.pk))


@cache_each_until_changed
def _load_listings(ids: list[UUID]) -> dict[UUID, MappedListing]:
    services = Service.objects.published().only("name", "slug", "reach").order_by().in_bulk(ids)
    maskers = load_text_maskers(services)
    locations = defaultdict(list)
    for place in ServiceAtLocation.objects.filter(service__in=services).select_related("location"):
        locations[place.service_id].append(place.location)
    return {
        key: MappedListing(
            pk=key,
            name=maskers[key](service.name),
            url=service.get_absolute_url(),
            reach=service.reach,
            location_ids={location.pk for location in locations[key]},
            venues=list(_iter_public_venues(locations[key], maskers[key])),
        )
        for key, service in services.items()
    }


def build_markers(
    listings: Iterable[MappedListing],
    *,
    near: Near | None = None,
    miles: float | None = None,
    venues: Mapping[UUID, Collection[UUID]] | None = None,
    notes: Mapping[UUID, str] | None = None,
) -> list[Marker]:
    """Return a marker for each venue, even if several share a point.

    `near` and `miles` leave out venues beyond a radius. `venues` limits each listing, by ID, to these locations.
    `notes` has text to follow each listing's name.
    """
    markers: dict[tuple[Point, str, str], Marker] = {}
    for listing in listings:
        note = f" ({notes[listing.pk]})" if notes else ""
        link = {"title": listing.name + note, "url": listing.url}
        for venue in listing.venues:
            point = venue.point
            if venues is not None and venue.location_id not in venues[listing.pk]:
                continue
            if near and miles is not None and miles_between(near.point, point) > miles:
                continue
            new = Marker(point.latitude, point.longitude, venue.name, venue.address)
            marker = markers.setdefault((point, venue.name, venue.address), new)
            if link not in marker.listings:
                marker.listings.append(link)
    return list(markers.values())


def _iter_public_venues(locations: Iterable[Location], mask: Callable[[str], str]) -> Iterator[PublicVenue]:
    """Yield the venues that have coordinates or a full postcode. A confidential venue is never shown, even roughly."""
    for location in locations:
        if location.mask_exact_address or location.location_type == LocationType.VIRTUAL:
            continue
        if point := location.public_point or _locate_full_postcode(mask(location.postal_code)):
            yield PublicVenue(location.pk, point, mask(location.public_name), mask(", ".join(location.public_address)))


def _locate_full_postcode(postcode: str) -> Point | None:
    return locate_postcode(postcode) if POSTCODE.fullmatch(postcode.replace(" ", "").upper()) else None
