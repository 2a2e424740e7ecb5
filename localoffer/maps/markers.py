"""Turn listings into map markers, one for each public venue."""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from uuid import UUID

from localoffer.models import Location, Service
from localoffer.models.locations import LocationType, locate_postcode
from localoffer.privacy.masking import get_text_masker
from search.areas.directory import POSTCODE
from search.documents import Point
from search.query import Near
from signpost.geo import miles_between


@dataclass(frozen=True, slots=True)
class Marker:
    """A venue, and the title and URL of each listing there."""

    latitude: float
    longitude: float
    name: str
    address: str
    listings: list[dict[str, str]] = field(default_factory=list)


def build_markers(
    services: Iterable[Service],
    *,
    near: Near | None = None,
    miles: float | None = None,
    venues: Mapping[UUID, Collection[UUID]] | None = None,
    notes: Mapping[UUID, str] | None = None,
) -> list[Marker]:
    """Return a marker for each venue, even if several share a point. `services` must be loaded `with_secrets()`.

    `near` and `miles` leave out venues beyond a radius. `venues` limits each service, by ID, to these locations.
    `notes` has text to follow each service's name.
    """
    markers: dict[tuple[Point, str, str], Marker] = {}
    for service in services:
        mask = get_text_masker(service)
        note = f" ({notes[service.pk]})" if notes else ""
        listing = {"title": mask(service.name) + note, "url": service.get_absolute_url()}
        for location, point in _iter_public_venues(service, mask):
            if venues is not None and location.pk not in venues[service.pk]:
                continue
            if near and miles is not None and miles_between(near.point, point) > miles:
                continue
            name = mask(location.public_name)
            address = mask(", ".join(location.public_address))
            marker = markers.setdefault((point, name, address), Marker(point.latitude, point.longitude, name, address))
            if listing not in marker.listings:
                marker.listings.append(listing)
    return list(markers.values())


def _iter_public_venues(service: Service, mask: Callable[[str], str]) -> Iterator[tuple[Location, Point]]:
    """Yield the venues that have coordinates or a full postcode. A confidential venue is never shown, even roughly."""
    for place in service.places.all():
        location = place.location
        if location.mask_exact_address or location.location_type == LocationType.VIRTUAL:
            continue
        if point := location.public_point or _locate_full_postcode(mask(location.postal_code)):
            yield location, point


def _locate_full_postcode(postcode: str) -> Point | None:
    return locate_postcode(postcode) if POSTCODE.fullmatch(postcode.replace(" ", "").upper()) else None
