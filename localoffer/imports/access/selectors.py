"""Find the venues and listings that are waiting in Check access and booking."""

from typing import NamedTuple
from uuid import UUID

from django.db.models import Q

from localoffer.imports.access.evidence import Evidence, gather_evidence, get_current_places
from localoffer.imports.access.joining_evidence import gather_joining
from localoffer.models import Location, Service, SourceRecord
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


def match_unchecked_places_to_go() -> Q:
    """Match the places to go that are in the queue for the first time. Finding the rest means reading all their text."""
    places = get_current_places().filter(location__access_read__isnull=True)
    return Q(is_place_to_go=True, pk__in=places.order_by().values("service"))


def match_unchecked_joining() -> Q:
    """Match the listings with a question about booking, spaces or referral."""
    return Q(pk__in=list(_get_waiting_listings()))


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
    for key, name in _get_waiting_listings().items():
        if key not in asked_at_venue:
            positions.append(_get_listing_position(key, name))
    return sorted(positions)


@cache_until_changed
def _get_waiting_listings() -> dict[UUID, str]:
    """Return the names of the listings by key."""
    joining = gather_joining(Service.objects.all())
    return {key: listing.name for key, listing in joining.items() if listing.is_waiting}


def _find_position(key: UUID) -> _Position:
    if venue := gather_evidence(Location.objects.filter(pk=key)).get(key):
        return _get_venue_position(key, venue)
    return _get_listing_position(key, Service.objects.get(pk=key).name)


def _get_venue_position(key: UUID, venue: Evidence) -> _Position:
    return _Position(is_listing=False, is_other=not venue.has_place_to_go, name=venue.name.casefold(), pk=key)


def _get_listing_position(key: UUID, name: str) -> _Position:
    return _Position(is_listing=True, is_other=True, name=name.casefold(), pk=key)
