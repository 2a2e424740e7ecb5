"""What a source keeps secret is secret here at once, whoever confirmed or wrote what stands here, and whatever an editor takes
or leaves of the rest."""

from collections.abc import Collection
from typing import Any
from uuid import UUID

from localoffer.imports.types import PlaceRow
from localoffer.lib import clusters
from localoffer.models import Location, LocationType, Service, ServiceAtLocation
from localoffer.models.locations import outcode_of, written_postcode
from localoffer.providers import editable_fields

HIDDEN = "The address is now confidential, as it is in the source."


def keep_secret(service: Service, theirs: Collection[PlaceRow], *, by: Any, reason: str) -> set[UUID]:
    """Hides the addresses of `service` (with its parts) that its source keeps secret among `theirs`, as its provider would: a
    hall that another organisation uses stays what it is for them. Returns the listings of which families read something
    else now."""
    places = [at for at in clusters.parts(service, "places") if at.location.location_type != LocationType.VIRTUAL]
    secret = _kept_secret([at.location for at in places], theirs)
    hidden = {}
    for at in places:
        if at.location in secret or _moved_from_secret(at, theirs):
            key = f"place-{at.pk}"
            value = editable_fields.read(service, key)
            if value and not value["secret"]:
                hidden[key] = value | {"secret": True}
    editable_fields.keep(service, hidden, by=by, reason=reason)
    at_them = Service.objects.filter(places__location__in=[at.location_id for at in places])
    return set(at_them.values_list("pk", flat=True)) if hidden else set()


def _kept_secret(ours: Collection[Location], theirs: Collection[PlaceRow]) -> list[Location]:
    """Those of `ours` that the source keeps secret. A secret place that is none of ours may have been corrected here, or its
    source tells the district alone, or nothing: it is whichever of ours the source does not know in the same district, or
    the only such one where no district is told."""
    same = {place.pk: _same(place, theirs) for place in ours}
    unknown = [place for place in ours if not same[place.pk]]
    found = {row.id for rows in same.values() for row in rows}
    districts = {outcode_of(_postcode(row)) for row in theirs if row.is_secret and row.id not in found}
    return [
        place
        for place in ours
        if any(row.is_secret for row in same[place.pk])
        or (place in unknown and place.outcode in districts - {""})
        or (unknown == [place] and districts and "" in {place.outcode, *districts})
    ]


def _moved_from_secret(at: ServiceAtLocation, theirs: Collection[PlaceRow]) -> bool:
    """Whether `at` once stood where the source has a secret place, and stands now where the source knows none: who works at
    home and moves house is at home there too."""
    hidden = [row.location_id for row in theirs if row.is_secret]
    return not _same(at.location, theirs) and at.history.filter(location__in=hidden).exists()


def _same(ours: Location, theirs: Collection[PlaceRow]) -> list[PlaceRow]:
    """What the source says of `ours`: by its id, else by its postcode."""
    postcode = written_postcode(ours.postal_code)
    by_id = [row for row in theirs if row.location_id == ours.pk]
    return by_id or [row for row in theirs if postcode and _postcode(row) == postcode]


def _postcode(place: PlaceRow) -> str:
    return written_postcode((place.location or {}).get("postal_code") or "")
