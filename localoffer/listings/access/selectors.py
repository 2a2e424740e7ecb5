"""Find the venues and listings that are waiting in Check access and booking."""

from typing import NamedTuple
from uuid import UUID

from localoffer.listings.access.evidence import Evidence, gather_evidence, get_current_places
from localoffer.listings.access.joining import gather_joining
from localoffer.models import Location, Service, SourceRecord
from localoffer.models.services.listing import ServiceQuerySet
from signpost.caching.lookups import cache_until_changed


class _Position(NamedTuple):
    """Sorts places to go first, then other venues, then listings."""

    is_listing: bool
    is_other: bool
    name: str
    pk: UUID


def count_waiting_venues(source: str | None = None) -> int:
    """Count the queue's screens: its venues, and the listings that are not asked about at one of them."""
    waiting = {position.pk for position in _list_waiting()}
    if source is not None:
        places = get_current_places().filter(service__sources__source=source)
        listings = SourceRecord.objects.filter(source=source).values_list("service", flat=True)
        waiting &= {*places.values_list("location", flat=True), *listings}
    return len(waiting)


def find_unchecked_listings(among: ServiceQuerySet) -> set[UUID]:
    """Return the listings with a question about joining, and the places to go that are queued for the first time.

    Finding the other venues' listings would mean reading much more text.
    """
    places = get_current_places().filter(location__access_read__isnull=True, service__is_place_to_go=True)
    unread = places.filter(service__in=among).values_list("service", flat=True)
    return {*unread, *_find_waiting_listings(among)}


def find_next_venue(after: UUID | None = None) -> UUID | None:
    """Return the key of the next venue or listing."""
    waiting = _list_waiting()
    if after is not None:
        current = _find_position(after)
        waiting = [position for position in waiting if position > current]
    return waiting[0].pk if waiting else None


@cache_until_changed
def _list_waiting() -> list[_Position]:
    evidence = gather_evidence(Location.objects.filter(pk__in=get_current_places().values("location")))
    venues = {key: venue for key, venue in evidence.items() if venue.is_waiting}
    places = get_current_places().values_list("service", "location")
    asked_at_venue = {listing for listing, venue in places if venue in venues}
    positions = [_get_venue_position(key, venue) for key, venue in venues.items()]
    for key, name in _find_waiting_listings(Service.objects.all()).items():
        if key not in asked_at_venue:
            positions.append(_get_listing_position(key, name))
    return sorted(positions)


def _find_waiting_listings(among: ServiceQuerySet) -> dict[UUID, str]:
    """Return the names of the listings by key."""
    return {key: listing.name for key, listing in gather_joining(among).items() if listing.is_waiting}


def _find_position(key: UUID) -> _Position:
    if venue := gather_evidence(Location.objects.filter(pk=key)).get(key):
        return _get_venue_position(key, venue)
    return _get_listing_position(key, Service.objects.get(pk=key).name)


def _get_venue_position(key: UUID, venue: Evidence) -> _Position:
    return _Position(is_listing=False, is_other=not venue.has_place_to_go, name=venue.name.casefold(), pk=key)


def _get_listing_position(key: UUID, name: str) -> _Position:
    return _Position(is_listing=True, is_other=True, name=name.casefold(), pk=key)
