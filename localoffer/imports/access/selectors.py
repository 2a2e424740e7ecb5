"""Find the venues that are waiting in Check access."""

from typing import NamedTuple
from uuid import UUID

from django.db.models import Q

from localoffer.imports.access.evidence import Evidence, gather_evidence, get_current_places
from localoffer.models import Location
from signpost.caching.lookups import cache_until_changed


class _Position(NamedTuple):
    """Sorts places to go first."""

    is_other: bool
    name: str
    pk: UUID


def count_waiting_venues(source: str | None = None) -> int:
    waiting = {position.pk for position in _list_waiting()}
    if source is not None:
        places = get_current_places().filter(service__sources__source=source)
        waiting.intersection_update(places.values_list("location", flat=True))
    return len(waiting)


def match_unchecked_places_to_go() -> Q:
    """Match the places to go that are in the queue for the first time. Finding the rest means reading all their text."""
    places = get_current_places().filter(location__access_read__isnull=True)
    return Q(is_place_to_go=True, pk__in=places.order_by().values("service"))


def find_next_venue(after: UUID | None = None) -> UUID | None:
    waiting = _list_waiting()
    if after is not None:
        current = _get_position(after, gather_evidence(Location.objects.filter(pk=after))[after])
        waiting = [position for position in waiting if position > current]
    return waiting[0].pk if waiting else None


@cache_until_changed
def _list_waiting() -> list[_Position]:
    evidence = gather_evidence(Location.objects.filter(pk__in=get_current_places().values("location")))
    return sorted(_get_position(key, venue) for key, venue in evidence.items() if venue.is_waiting)


def _get_position(key: UUID, venue: Evidence) -> _Position:
    return _Position(not venue.has_place_to_go, venue.name.casefold(), key)
