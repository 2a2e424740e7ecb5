"""Load the stored rows that a batch is compared with, in a few queries."""

from collections import defaultdict
from collections.abc import Iterable
from typing import Any
from uuid import UUID

from django.db import models

from localoffer.imports.types import Listing
from localoffer.imports.writer.tables import LOCATION_FIELDS, PARTS, PLACE_PARTS
from localoffer.listings.provenance import WHOLE, by_a_person
from localoffer.models import (
    AccessFact,
    Confirmation,
    Location,
    Organization,
    OrganizationIdentifier,
    Service,
    ServiceAtLocation,
    ServiceTerm,
    Way,
)


class StoredRows:
    """The stored rows for the listings in `news`, and which of their fields a person last edited or confirmed.

    With `lock`, which needs a transaction, the listings are selected for update."""

    def __init__(self, news: list[Listing], *, lock: bool) -> None:
        services = Service.objects.select_for_update() if lock else Service.objects.all()
        self.services = services.in_bulk([each.id for each in news])
        places = [place for each in news for place in each.places or ()]
        organisations = {each.organisation.id for each in news if each.organisation}
        organisations |= {each.organisation_id for each in news if each.organisation_id}
        self.organisations = Organization.objects.in_bulk(list(organisations))
        self.locations = Location.objects.in_bulk(list({place.location_id for place in places}))
        held = list(self.services)
        self.held_terms = group_by(ServiceTerm.objects.filter(service_id__in=held), "service_id")
        self.held_places = group_by(
            ServiceAtLocation.objects.filter(service_id__in=held).select_related("location"), "service_id"
        )
        self.left_secret_places = self._who_left_secret_places([key for key in held if key not in self.held_places])
        place_ids = [place.pk for places in self.held_places.values() for place in places]
        self.held_parts = {name: group_by(model._default_manager.filter(service_id__in=held), "service_id") for name, model in PARTS.items()}  # fmt: skip
        self.held_place_parts = {
            name: group_by(
                PARTS[name]._default_manager.filter(service_at_location_id__in=place_ids), "service_at_location_id"
            )
            for name in PLACE_PARTS
        }

        self._load_hands(held, place_ids)

    def _load_hands(self, held: list[UUID], place_ids: list[int]) -> None:
        """What a person wrote here, by field; of parts, whether a person was the last to change them."""
        rows: tuple[tuple[type[models.Model], list[Any]], ...] = (
            (Service, held),
            (Organization, list(self.organisations)),
            (Location, list(self.locations)),
            (ServiceAtLocation, place_ids),
        )
        self.hands: dict[type[models.Model], dict[Any, set[str]]] = {
            model: by_a_person(model, "id", keys) if keys else {} for model, keys in rows
        }
        owned: list[tuple[type[models.Model], str, list[Any]]] = [
            (OrganizationIdentifier, "organization_id", list(self.organisations)),
            (AccessFact, "location_id", list(self.locations)),
        ]
        of_listings: tuple[type[models.Model], ...] = (*PARTS.values(), ServiceTerm, ServiceAtLocation)
        owned += [(model, "service_id", held) for model in of_listings]
        owned += [(PARTS[name], "service_at_location_id", place_ids) for name in PLACE_PARTS]
        self.hands_on_parts = {
            (model, owner): by_a_person(model, owner, keys, whole=True) if keys else {} for model, owner, keys in owned
        }
        self._load_confirmed(place_ids)

    @staticmethod
    def _who_left_secret_places(without: list[UUID]) -> set[UUID]:
        """Those of the listings `without` a place that had one whose address is kept secret, themselves or their
        organisation: what a source names next may be the same, written in another way."""
        if not without:
            return set()
        left = Location.objects.secret().filter(services=None)
        theirs = models.Q(left_places__in=left) | models.Q(organization__locations__in=left)
        return set(Service.objects.filter(theirs, pk__in=without).values_list("pk", flat=True))

    def _load_confirmed(self, place_ids: list[int]) -> None:
        """What somebody confirmed of places and of points of access is a person's as if they had written it."""
        said = Confirmation.objects.exclude(way=Way.IMPORT)
        facts = said.filter(access_fact__location__in=list(self.locations))
        for key in facts.values_list("access_fact__location_id", flat=True):
            self.hands_on_parts[AccessFact, "location_id"].setdefault(key, set()).add(WHOLE)
        places = said.filter(place__in=place_ids).values_list("place_id", "place__location_id")
        for place, location in places:
            self.hands[Location].setdefault(location, set()).update(LOCATION_FIELDS)
            for name in PLACE_PARTS:
                self.hands_on_parts[PARTS[name], "service_at_location_id"].setdefault(place, set()).add(WHOLE)


def group_by(rows: Iterable[Any], key: str) -> dict[Any, list[Any]]:
    found: dict[Any, list[Any]] = defaultdict(list)
    for row in rows:
        found[getattr(row, key)].append(row)
    return found
