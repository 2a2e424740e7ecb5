"""Compare incoming listings with the stored ones, field by field."""

from collections.abc import Iterable
from datetime import date
from typing import Any
from uuid import UUID

from django.db import models

from localoffer.imports.diff import format_value
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Listing, PlaceRow, Values, digest
from localoffer.imports.writer.change_set import ChangeSet
from localoffer.imports.writer.results import Found
from localoffer.imports.writer.stored_rows import StoredRows, group_by
from localoffer.imports.writer.tables import LOCATION_FIELDS, PARTS, PLACE_PARTS
from localoffer.imports.writer.undo_log import Made, Removed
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

CHECKED = ("checked_on", "checked_by", "checked_role")
GIVES_AWAY = "The venue’s address is confidential"


class Comparison:
    """Compare incoming listings with `stored` and add the differences to `changes`.

    Call `compare()` for each listing, then `settle_shared()` once."""

    def __init__(
        self, stored: StoredRows, changes: ChangeSet, *, source: str, terms: Terms, said: dict[str, dict[str, str]]
    ) -> None:
        self.stored = stored
        self.changes = changes
        self.source = source
        self.terms = terms
        self.said = said
        self.identifiers: dict[UUID, tuple[list[Values], Found]] = {}
        self.facts: dict[UUID, tuple[list[Values], Found]] = {}

    def compare(self, found: Found) -> None:
        """Find what must be written for one listing: what the source changed since last time."""
        self.changes.current, listing, said = found, found.listing, self.said[found.listing.source_id]
        service = self.stored.services.get(listing.id)
        found.is_new = service is None
        if service is None:
            service = Service(id=listing.id)
        before = found.was_said or {}
        found.confirmed = _confirmed_here(service, before)
        told = {name for name, digest in said.items() if before.get(name) != digest}
        untold = before.keys() - said.keys()

        values = {name: listing.values[name] for name in told if name in listing.values}
        values |= {name: _default(Service, name) for name in untold if name in _names(Service)}
        values |= self._organisation(listing, told, untold)
        if found.confirmed and _is_before(listing.values.get("checked_on"), service.checked_on):
            # Somebody here confirmed it later than the source did, or the source took back what it said.
            values = {name: value for name, value in values.items() if name not in CHECKED}
        if "organization_id" in values:
            self._assign_organisation(service, values.pop("organization_id"))
        was_checked_on = service.checked_on
        self.changes.assign(service, values)
        if service.checked_on and _is_before(was_checked_on, service.checked_on):
            self._confirm(service, service.checked_on)
        if "organisation" in told | untold:
            self._wait_for(service, "organization_id", self._unknown_organisation(listing))
        self._parts(listing, service, told | untold)
        self._unsay(listing, said)
        self.changes.put(service, {"source": self.source, "source_id": listing.source_id}, if_written=True)
        if found.is_new:
            self.changes.new[Service].append(service)
            found.journal.append(Made(service))

    def _confirm(self, service: Service, on: date) -> None:
        """Keep it as a fact of its own that the source says that somebody confirmed the listing."""
        confirmation = Confirmation(
            service=service,
            by=service.checked_by,
            role=service.checked_role,
            way=Way.IMPORT,
            on=on,
            source=self.source,
        )
        self.changes.confirmations.append(confirmation)
        if not service._state.adding:
            self.changes.current.journal.append(Made(confirmation))

    def _parts(self, listing: Listing, service: Service, changed: set[str]) -> None:
        """What hangs from the listing, as far as the source changed it."""
        for name, model in PARTS.items():
            if f"parts.{name}" in changed:
                held = self.stored.held_parts[name].get(listing.id, [])
                self.changes.sync(model, ("service", service), held, listing.parts.get(name, []), under=f"parts.{name}")
        if "terms" in changed:
            wanted = [{"term_id": self.terms.ids[code]} for code in listing.terms or ()]
            held = self.stored.held_terms.get(listing.id, [])
            self.changes.sync(ServiceTerm, ("service", service), held, wanted, under="terms", key="term_id")
        if "places" in changed:
            self._places(service, listing.places or [])

    def _organisation(self, listing: Listing, told: set[str], untold: set[str]) -> Values:
        """The key of the listing's organisation, which is made or brought up to date on the way."""
        if "organisation" in untold:
            return {"organization_id": None}
        if "organisation" not in told:
            return {}
        row = listing.organisation
        if row is None:
            if listing.organisation_id in self.stored.organisations:
                return {"organization_id": listing.organisation_id}
            return {}
        held = self.stored.organisations.get(row.id)
        if held is None:
            self.stored.organisations[row.id] = held = Organization(id=row.id, source=self.source, **row.values)
            self.changes.make(held)
        else:
            self.changes.assign(held, row.values, under="organisation.", about="Organisation: ")
        self.identifiers[row.id] = (row.identifiers, self.changes.current)
        return {"organization_id": row.id}

    def _assign_organisation(self, service: Service, wanted: UUID | None) -> None:
        """Point the listing to another organisation, which is shown by its name."""
        if service._state.adding or service.organization_id == wanted:
            self.changes.put(service, {"organization_id": wanted})
            return
        theirs = self.stored.organisations.get(wanted) if wanted else None
        ours = service.organization
        guard = self.changes.guard(service, "organization_id")
        if self.changes.may(
            "organisation", "Organisation", format_value(ours and ours.name), format_value(theirs and theirs.name), guard
        ):
            self.changes.put(service, {"organization_id": wanted})

    def _unknown_organisation(self, listing: Listing) -> str | None:
        """The id of an organisation that is only named and that nobody told us of yet."""
        named = None if listing.organisation else listing.organisation_id
        return str(named) if named and named not in self.stored.organisations else None

    def _unknown_places(self, places: Iterable[PlaceRow]) -> list[str]:
        """The ids of places that are only named and that nobody told us of yet."""
        return list(
            dict.fromkeys(str(place.location_id) for place in places if place.location_id not in self.stored.locations)
        )

    def _wait_for(self, service: Service, name: str, ids: str | list[str] | None) -> None:
        """Keep the ids of what is not known yet among what has no place here."""
        self.changes.put(
            service,
            {
                "extra": {key: value for key, value in service.extra.items() if key != name}
                | ({name: ids} if ids else {})
            },
        )

    def _unsay(self, listing: Listing, said: dict[str, str]) -> None:
        """What waits for something unknown is looked at again next time, though the source says the same."""
        if self._unknown_organisation(listing):
            said.pop("organisation", None)
        if self._unknown_places(listing.places or ()):
            said.pop("places", None)

    def _places(self, service: Service, places: list[PlaceRow]) -> None:
        """The listing's places. One that is only named waits until it is known here."""
        wanted: list[tuple[PlaceRow, Values]] = []
        for place in places:
            if place.location is not None:
                self._location(place)
            if place.location_id in self.stored.locations:
                wanted.append((place, {"oruk_id": place.id, "location_id": place.location_id} | place.values))
        self._wait_for(service, "location_ids", self._unknown_places(places))
        held = group_by(self.stored.held_places.get(service.id, []), "oruk_id")
        named = {place.id for place, _ in wanted}
        hides = service.id in self.stored.left_secret_places or any(
            at.location.mask_exact_address
            for at in self.stored.held_places.get(service.id, [])
            if at.oruk_id not in named
        )
        for place, values in wanted:
            existing = held[place.id].pop(0) if held[place.id] else None
            under = f"places.{place.location_id}."
            location = self.stored.locations[place.location_id]
            about = str(location)
            if existing is None:
                existing = ServiceAtLocation(service=service, **values)
                guard = self._keep_secret(location) if hides else ""
                if not self.changes.may_part(
                    ServiceAtLocation, "service_id", service, f"{under}place", "Venue", "", about, guard=guard
                ):
                    continue
                self.changes.make(existing, on=service)
            else:
                self._move(existing, location, under=under)
                del values["location_id"]
                self.changes.assign(existing, values, under=under, about=f"At {about}: ")
            for name in PLACE_PARTS:
                parts = self.stored.held_place_parts[name].get(existing.pk, []) if existing.pk else []
                at_place = ("service_at_location", existing)
                self.changes.sync(
                    PARTS[name],
                    at_place,
                    parts,
                    place.parts.get(name, []),
                    under=f"{under}{name}",
                    about=f"At {about}: ",
                )
        for place in (place for places in held.values() for place in places):
            about = str(place.location)
            if self.changes.may_part(
                ServiceAtLocation, "service_id", service, f"places.{place.location_id}.place", "Venue", about, ""
            ):
                # Its parts go with it.
                gone = (part for name in PLACE_PARTS for part in self.stored.held_place_parts[name].get(place.pk, []))
                self.changes.current.journal += [Removed(part) for part in gone]
                self.changes.remove(place)

    def _move(self, at: ServiceAtLocation, location: Location, *, under: str) -> None:
        """Take a listing to another place, which is shown by its name."""
        if at.location_id == location.pk:
            return
        guard = self.changes.guard(at, "location_id")
        if at.location.mask_exact_address:
            guard = self._keep_secret(location) or guard
        if self.changes.may(f"{under}location_id", "Venue", str(at.location), str(location), guard):
            self.changes.put(at, {"location_id": location.pk})

    @staticmethod
    def _keep_secret(location: Location) -> str:
        """What takes the place of a secret address, were it only written in another way, is secret too. Where it is known
        here already, and open: why an editor has to say that it may be told."""
        if location._state.adding:
            location.mask_exact_address = True
        return "" if location.mask_exact_address else GIVES_AWAY

    def _location(self, place: PlaceRow) -> None:
        values = dict(place.location or {})
        location = self.stored.locations.get(place.location_id)
        if place.accessibility is not None:
            self.facts[place.location_id] = (
                [self._with_term(fact) for fact in place.accessibility],
                self.changes.current,
            )
        if location is None:
            location = Location(id=place.location_id, source=self.source, **values)
            self.stored.locations[place.location_id] = location
            self.changes.make(location)
            return
        if location.source == self.source:
            values = {name: _default(Location, name) for name in LOCATION_FIELDS} | values
        if location.mask_exact_address:
            # Only an editor may give away an address that was secret.
            values.pop("mask_exact_address", None)
        self.changes.assign(location, values, under=f"places.{place.location_id}.location.", about=f"{location}: ")

    def _with_term(self, fact: Values) -> Values:
        """What is said of getting in, with the term that the code of its point stands for."""
        rest = {name: value for name, value in fact.items() if name != "point"}
        return rest | {"point_id": self.terms.ids.get(("access", fact["point"]))}

    def settle_shared(self) -> None:
        """What belongs to organisations and places, which several listings may share."""
        held = group_by(
            OrganizationIdentifier.objects.filter(organization_id__in=list(self.identifiers)), "organization_id"
        )
        for key, (rows, found) in self.identifiers.items():
            self.changes.current = found
            parent = ("organization", self.stored.organisations[key])
            self.changes.sync(
                OrganizationIdentifier,
                parent,
                held.get(key, []),
                rows,
                under="organisation.identifiers",
                about="Organisation: ",
            )
        held = group_by(AccessFact.objects.filter(location_id__in=list(self.facts)), "location_id")
        for key, (rows, found) in self.facts.items():
            self.changes.current = found
            location = self.stored.locations[key]
            under = f"places.{key}.accessibility"
            if self.changes.sync(
                AccessFact, ("location", location), held.get(key, []), rows, under=under, about=f"{location}: "
            ):
                self.changes.touched_places.add(key)


def _confirmed_here(service: Service, said: dict[str, str]) -> str:
    """Says who confirmed the listing, unless that is only what this source says itself."""
    if service.checked_on is None or said.get("checked_on") == digest(service.checked_on):
        return ""
    by = f" by {service.get_checked_by_display()}" if service.checked_by else ""
    return f"Details confirmed{by} on {format_value(service.checked_on)}"


def _is_before(one: date | None, other: date | None) -> bool:
    """Whether `one` is earlier than `other`; never is earlier than any day."""
    return (one or date.min) < (other or date.min)


def _default(model: type[models.Model], name: str) -> Any:
    field = model._meta.get_field(name)
    assert isinstance(field, models.Field)
    return field.get_default()


def _names(model: type[models.Model]) -> set[str]:
    return {field.name for field in model._meta.concrete_fields}
