"""Hide addresses that a source marks as confidential, regardless of local edits or an editor's import choices."""

from collections.abc import Collection
from typing import Any
from uuid import UUID

from localoffer.imports.types import PlaceRow
from localoffer.lib import clusters
from localoffer.models import Location, LocationType, Service, ServiceAtLocation
from localoffer.models.locations import format_postcode, outcode_of
from localoffer.providers import editable_fields

ADDRESS_HIDDEN_MESSAGE = "The address is now confidential, as it is in the source."
LISTING_HIDDEN_MESSAGE = "The listing is now unpublished, because it is not public in the source."


def hide_confidential_addresses(
    service: Service, source_places: Collection[PlaceRow], *, by: Any, reason: str
) -> set[UUID]:
    """Hide the addresses of `service` that are confidential in the source's venues, `source_places`.

    `service` must be loaded with its parts. A venue is hidden for the whole organisation, but a hall shared with another
    organisation stays public for the other listings. Returns the IDs of the listings to reindex.
    """
    places = [at for at in clusters.parts(service, "places") if at.location.location_type != LocationType.VIRTUAL]
    secret = _match_confidential([at.location for at in places], source_places)
    is_changed = False
    for at in places:
        if at.location.mask_exact_address:
            continue
        if at.location in secret or _moved_from_secret(at, source_places):
            _hide(service, at, by=by, reason=reason)
            is_changed = True
    at_them = Service.objects.filter(places__location__in=[at.location_id for at in places])
    return set(at_them.values_list("pk", flat=True)) if is_changed else set()


def _hide(service: Service, at: ServiceAtLocation, *, by: Any, reason: str) -> None:
    at_venue = Service.objects.filter(places__location=at.location_id)
    if service.organization_id and not at_venue.exclude(organization=service.organization_id).exists():
        at.location.mask_exact_address = True
        at.location.save_as(by, reason)
        return
    key = f"place-{at.pk}"
    hidden = editable_fields.read(service, key) | {"secret": True}
    editable_fields.save_values(service, {key: hidden}, by=by, reason=reason)


def _match_confidential(locations: Collection[Location], source_places: Collection[PlaceRow]) -> list[Location]:
    """Return the `locations` that the source marks as confidential.

    A confidential venue may have no exact match, because it was corrected locally or the source gives only a
    postcode district, or nothing. It then matches any unmatched location in that district, or the only unmatched one
    if a district is missing.
    """
    same = {place.pk: _find_matches(place, source_places) for place in locations}
    unknown = [place for place in locations if not same[place.pk]]
    matched_ids = {row.id for rows in same.values() for row in rows}
    districts = {outcode_of(_postcode(row)) for row in source_places if row.is_secret and row.id not in matched_ids}
    return [
        place
        for place in locations
        if any(row.is_secret for row in same[place.pk])
        or (place in unknown and place.outcode in districts - {""})
        or (unknown == [place] and districts and "" in {place.outcode, *districts})
    ]


def _moved_from_secret(at: ServiceAtLocation, source_places: Collection[PlaceRow]) -> bool:
    """Return whether `at` moved from a confidential address to one the source does not know.

    A provider who works from home and moves house is still at home.
    """
    hidden = [row.location_id for row in source_places if row.is_secret]
    return not _find_matches(at.location, source_places) and at.history.filter(location__in=hidden).exists()


def _find_matches(location: Location, source_places: Collection[PlaceRow]) -> list[PlaceRow]:
    """Return the source's venues that match `location` by ID, or else by postcode."""
    postcode = format_postcode(location.postal_code)
    by_id = [row for row in source_places if row.location_id == location.pk]
    return by_id or [row for row in source_places if postcode and _postcode(row) == postcode]


def _postcode(place: PlaceRow) -> str:
    return format_postcode((place.location or {}).get("postal_code") or "")
