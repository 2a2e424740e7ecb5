"""The models and fields that an import writes, and their stored rows, which a batch loads in a few queries."""

from collections import defaultdict
from collections.abc import Iterable
from typing import Any
from uuid import UUID

from django.db import models

from localoffer.imports.types import Listing
from localoffer.listings.provenance import WHOLE, get_manually_edited_fields
from localoffer.models import (
    AccessFact,
    Confirmation,
    Contact,
    CostOption,
    Flag,
    Language,
    Location,
    Organization,
    OrganizationIdentifier,
    Phone,
    Schedule,
    School,
    Service,
    ServiceAnswer,
    ServiceArea,
    ServiceAtLocation,
    ServiceTerm,
    Way,
)

PARTS: dict[str, type[models.Model]] = {
    "schedules": Schedule,
    "cost_options": CostOption,
    "contacts": Contact,
    "phones": Phone,
    "languages": Language,
    "service_areas": ServiceArea,
    "answers": ServiceAnswer,
}
PLACE_PARTS = ("schedules", "cost_options", "contacts", "phones")
# The name of the foreign key by which a child row belongs to each model.
PARENT_FIELDS: dict[type[models.Model], str] = {
    Service: "service",
    ServiceAtLocation: "service_at_location",
    Organization: "organization",
    Location: "location",
}
LOCATION_FIELDS = (
    "name", "description", "location_type", "latitude", "longitude", "external_identifier", "external_identifier_type",
    "address_id", "attention", "address_1", "city", "region", "state_province", "postal_code", "country", "extra",
)  # fmt: skip
# Written in this order, since the later ones point to the earlier ones.
WRITE_ORDER: tuple[type[models.Model], ...] = (
    Organization,
    OrganizationIdentifier,
    Location,
    AccessFact,
    Service,
    School,
    ServiceTerm,
    ServiceAtLocation,
    *PARTS.values(),
)


class StoredRows:
    """The stored rows for `listings`, and which of their fields a person last edited or confirmed.

    With `lock`, which needs a transaction, the listings are selected for update."""

    def __init__(self, listings: list[Listing], *, lock: bool) -> None:
        services = Service.objects.select_for_update() if lock else Service.objects.all()
        self.services = services.in_bulk([listing.id for listing in listings])
        places = [place for listing in listings for place in listing.places or ()]
        organisations = {listing.organisation.id for listing in listings if listing.organisation}
        organisations |= {listing.organisation_id for listing in listings if listing.organisation_id}
        self.organisations = Organization.objects.in_bulk(list(organisations))
        self.locations = Location.objects.in_bulk(list({place.location_id for place in places}))
        service_ids = list(self.services)
        school_ids = [listing.id for listing in listings if listing.school]
        schools = School.objects.filter(service_id__in=school_ids) if school_ids else ()
        self.schools = {school.service_id: school for school in schools}
        self.term_links = _load_groups(ServiceTerm.objects.all(), "service_id", service_ids)
        self.venues = _load_groups(ServiceAtLocation.objects.select_related("location"), "service_id", service_ids)
        self.left_secret_places = self._find_formerly_confidential(
            [key for key in service_ids if key not in self.venues]
        )
        place_ids = [place.pk for places in self.venues.values() for place in places]
        self.children = {
            name: _load_groups(model._default_manager.all(), "service_id", service_ids) for name, model in PARTS.items()
        }
        self.venue_children = {
            name: _load_groups(PARTS[name]._default_manager.all(), "service_at_location_id", place_ids)
            for name in PLACE_PARTS
        }

        self._load_local_edits(service_ids, place_ids)
        self.with_checked_dates = self._find_with_checked_dates(service_ids)

    @staticmethod
    def _find_with_checked_dates(service_ids: list[UUID]) -> set[UUID]:
        if not service_ids:
            return set()
        dismissed = Flag.objects.filter(service__in=service_ids, reason=Flag.Reason.DATES).exclude(settled_on=None)
        return set(dismissed.values_list("service", flat=True))

    def _load_local_edits(self, service_ids: list[UUID], place_ids: list[int]) -> None:
        """Load the fields, and the sets of child rows, that a person edited last."""
        rows: tuple[tuple[type[models.Model], list[Any]], ...] = (
            (Service, service_ids),
            (Organization, list(self.organisations)),
            (Location, list(self.locations)),
            (ServiceAtLocation, place_ids),
        )
        self.edited_fields: dict[type[models.Model], dict[Any, set[str]]] = {
            model: get_manually_edited_fields(model, "id", keys) if keys else {} for model, keys in rows
        }
        owned: list[tuple[type[models.Model], str, list[Any]]] = [
            (OrganizationIdentifier, "organization_id", list(self.organisations)),
            (AccessFact, "location_id", list(self.locations)),
        ]
        of_listings: tuple[type[models.Model], ...] = (*PARTS.values(), ServiceTerm, ServiceAtLocation)
        owned += [(model, "service_id", service_ids) for model in of_listings]
        owned += [(PARTS[name], "service_at_location_id", place_ids) for name in PLACE_PARTS]
        self.edited_children = {
            (model, owner): get_manually_edited_fields(model, owner, keys, whole=True) if keys else {}
            for model, owner, keys in owned
        }
        self._load_confirmed(place_ids)

    @staticmethod
    def _find_formerly_confidential(service_ids: list[UUID]) -> set[UUID]:
        """Return the listings, from those with no venue, that had a confidential address or whose organisation did.

        The source's next address may be the same one written differently.
        """
        if not service_ids:
            return set()
        vacated = Location.objects.secret().filter(services=None)
        condition = models.Q(left_places__in=vacated) | models.Q(organization__locations__in=vacated)
        return set(Service.objects.filter(condition, pk__in=service_ids).values_list("pk", flat=True))

    def _load_confirmed(self, place_ids: list[int]) -> None:
        """Treat confirmed venues and access facts as locally edited."""
        if not self.locations and not place_ids:
            return
        confirmations = Confirmation.objects.exclude(way=Way.IMPORT)
        facts = confirmations.filter(access_fact__location__in=list(self.locations))
        for key in facts.values_list("access_fact__location_id", flat=True):
            self.edited_children[AccessFact, "location_id"].setdefault(key, set()).add(WHOLE)
        places = confirmations.filter(place__in=place_ids).values_list("place_id", "place__location_id")
        for place, location in places:
            self.edited_fields[Location].setdefault(location, set()).update(LOCATION_FIELDS)
            for name in PLACE_PARTS:
                self.edited_children[PARTS[name], "service_at_location_id"].setdefault(place, set()).add(WHOLE)


def _load_groups(rows: models.QuerySet[Any], owner: str, keys: list[Any]) -> dict[Any, list[Any]]:
    """Group the rows whose `owner` field is in `keys`. Django would compile the query even with no keys."""
    return group_by(rows.filter(**{f"{owner}__in": keys}) if keys else (), owner)


def group_by(rows: Iterable[Any], key: str) -> dict[Any, list[Any]]:
    groups: dict[Any, list[Any]] = defaultdict(list)
    for row in rows:
        groups[getattr(row, key)].append(row)
    return groups
