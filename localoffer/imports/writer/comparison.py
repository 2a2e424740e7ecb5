"""Compare incoming listings with the stored ones, field by field."""

from collections.abc import Iterable
from dataclasses import replace
from datetime import date
from typing import Any
from uuid import UUID

from django.db import models

from localoffer.imports.formats.base import derive_uuid
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import VISIBLE_TO, Listing, PlaceRow, Values
from localoffer.imports.writer.change_set import EDITED_LOCALLY, ChangeSet, ComparisonResult
from localoffer.imports.writer.nameless_contacts import split_numbers, sync_numbers
from localoffer.imports.writer.stated_price import StatedPrice
from localoffer.imports.writer.stored_rows import LOCATION_FIELDS, PARTS, PLACE_PARTS, group_by
from localoffer.imports.writer.suggestions import compare_suggestions, get_suggested_term_ids
from localoffer.imports.writer.time_answers import TimeAnswers
from localoffer.lib.tokens import digest
from localoffer.listings.diff import Difference, field_label, format_value
from localoffer.listings.edits.undo_log import Created, Removed
from localoffer.models import (
    AccessFact,
    Confirmation,
    Location,
    Organization,
    OrganizationIdentifier,
    School,
    SchoolPhase,
    SchoolType,
    Service,
    ServiceAtLocation,
    ServiceTerm,
    Status,
    Way,
)
from localoffer.models.services.choices import PUBLIC_STATUSES
from localoffer.models.services.school import NEED_TERMS

CHECKED = ("checked_on", "checked_by", "checked_role")
CONFIDENTIAL_ADDRESS_GUARD = "The venue’s address is confidential"
OWN_LISTING_GUARD = "You had this listing before the school was imported"


class Comparison:
    """Compare incoming listings with the stored ones and add the differences to `changes`.

    Call `compare()` for each listing, then `compare_shared()` once."""

    def __init__(self, changes: ChangeSet, *, source: str, terms: Terms) -> None:
        self.stored = changes.stored
        self.changes = changes
        self.source = source
        self.terms = terms
        self.digests = changes.digests
        self.identifiers: dict[UUID, tuple[list[Values], ComparisonResult]] = {}
        self.facts: dict[UUID, tuple[list[Values], ComparisonResult]] = {}

    def compare(self, result: ComparisonResult) -> None:
        """Queue the changes that the source has made to one listing since the last import."""
        self.changes.current = result
        listing = result.listing
        digests = self.digests[result.listing.source_id]
        service = self.stored.services.get(listing.id)
        result.is_new = service is None
        if service is None:
            service = Service(id=listing.id)
        before = result.previous_digests or {}
        result.confirmed = _describe_local_confirmation(service, before)
        if service.pk in self.stored.schools and service.pk != derive_uuid(self.source, "service", listing.source_id):
            result.confirmed = result.confirmed or OWN_LISTING_GUARD
        changed = {name for name, digest in digests.items() if before.get(name) != digest}
        dropped = before.keys() - digests.keys()
        remaining = StatedPrice(service, self.changes).compare(changed | dropped)
        changed = remaining - dropped
        dropped &= remaining

        values = {name: listing.values[name] for name in changed if name in listing.values}
        values |= {name: _default(Service, name) for name in dropped if name in _names(Service)}
        values |= self._organisation(listing, changed, dropped)
        values |= _keep_as_draft(result, service)
        if result.confirmed and _is_before(listing.values.get("checked_on"), service.checked_on):
            # The local confirmation is newer than the source's, or the source has withdrawn its own.
            values = {name: value for name, value in values.items() if name not in CHECKED}
        if "organization_id" in values:
            self._assign_organisation(service, values.pop("organization_id"))
        if not result.is_new:
            self._apply_visibility(result, service, changed | dropped)
        was_checked_on = service.checked_on
        self.changes.assign(service, values)
        if service.checked_on and _is_before(was_checked_on, service.checked_on):
            self._confirm(service, service.checked_on)
        if "organisation" in changed | dropped:
            self._store_unresolved_ids(service, "organization_id", self._unknown_organisation(listing))
        self._parts(listing, service, changed | dropped)
        if result.is_new or service.source == self.source:
            compare_suggestions(service, changed, self.changes, self.terms)
        self._retry_unresolved(listing, digests)
        self.changes.set_values(service, {"source": self.source, "source_id": listing.source_id}, if_written=True)
        if result.is_new:
            self.changes.new[Service].append(service)
            result.journal.append(Created(service))

    def _apply_visibility(self, result: ComparisonResult, service: Service, changed: set[str]) -> None:
        """Hide what the source has just hidden, regardless of local edits or an editor's import choices."""
        listing = result.listing
        is_hidden = listing.values.get("status") == Status.INACTIVE
        if is_hidden and "status" in changed and service.status in PUBLIC_STATUSES:
            label = str(Status.INACTIVE.label)
            result.differences.append(Difference("status", "Status", service.get_status_display(), label, ""))
            self.changes.set_values(service, {"status": Status.INACTIVE.value})
            result.is_unpublished = True
        elif VISIBLE_TO in changed and not is_hidden:
            before = (result.previous_digests or {}).get(VISIBLE_TO)
            old = format_value(before and date.fromisoformat(before))
            new = format_value(listing.visible_to)
            result.differences.append(Difference(VISIBLE_TO, "Public until", old, new, ""))
            result.is_written = True
        if listing.hidden_contacts and "parts.contacts" in changed:
            hidden = {(row["name"], row["email"], row["phone"]) for row in listing.hidden_contacts}
            hidden -= {(row["name"], row["email"], row["phone"]) for row in listing.parts["contacts"]}
            contacts = self.stored.children["contacts"].get(listing.id, [])
            for contact in [row for row in contacts if (row.name, row.email, row.phone) in hidden]:
                contacts.remove(contact)
                self.changes.remove(contact)
            phones = self.stored.children["phones"].get(listing.id, [])
            for phone in [row for row in phones if row.is_from_contact and ("", "", row.number) in hidden]:
                phones.remove(phone)
                self.changes.remove(phone)

    def _confirm(self, service: Service, on: date) -> None:
        """Record the confirmation that the source reports."""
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
            self.changes.current.journal.append(Created(confirmation))

    def _parts(self, listing: Listing, service: Service, changed: set[str]) -> None:
        """Sync the child rows that changed in the source."""
        answers = TimeAnswers(listing, self.stored)
        numbers, parts = split_numbers(answers.apply(listing.parts))
        if "parts.contacts" in changed or (numbers and "parts.phones" in changed):
            sync_numbers(service, numbers, self.changes)
        for name, model in PARTS.items():
            if f"parts.{name}" in changed:
                stored_rows = self.stored.children[name].get(listing.id, [])
                if name == "phones":
                    stored_rows = [phone for phone in stored_rows if not phone.is_from_contact]
                self.changes.sync(model, service, stored_rows, parts.get(name, []), under=f"parts.{name}")
        if "terms" in changed:
            self._terms(listing, service)
        if listing.school and "school" in changed:
            _compare_school(service, listing.school, self.changes, self.terms)
        if "places" in changed and listing.school and self.stored.venues.get(service.pk):
            self._school_address(listing.places or [])
        elif "places" in changed:
            places = [replace(at, parts=answers.apply(at.parts, at.location_id)) for at in listing.places or ()]
            self._places(service, places)

    def _terms(self, listing: Listing, service: Service) -> None:
        """Sync the source's own terms, leaving suggested topics in place."""
        stated = [self.terms.ids[code] for code in listing.terms or ()]
        suggested = get_suggested_term_ids(self.digests[listing.source_id], self.terms).difference(stated)
        links = [link for link in self.stored.term_links.get(listing.id, []) if link.term_id not in suggested]
        wanted = [{"term_id": term_id} for term_id in stated]
        self.changes.sync(ServiceTerm, service, links, wanted, under="terms")

    def _school_address(self, places: list[PlaceRow]) -> None:
        """Update the address that came from the register. Other venues, directions and times are local additions."""
        for place in places:
            if location := self.stored.locations.get(place.location_id):
                under = f"places.{location.pk}.location."
                self.changes.assign(location, place.location or {}, under=under, about="Venue: ")

    def _organisation(self, listing: Listing, changed: set[str], dropped: set[str]) -> Values:
        """Create or update the listing's organisation, and return the foreign key value to set."""
        if "organisation" in dropped:
            return {"organization_id": None}
        if "organisation" not in changed:
            return {}
        row = listing.organisation
        if row is None:
            if listing.organisation_id in self.stored.organisations:
                return {"organization_id": listing.organisation_id}
            return {}
        existing = self.stored.organisations.get(row.id)
        if existing is None:
            self.stored.organisations[row.id] = existing = Organization(id=row.id, source=self.source, **row.values)
            self.changes.create(existing)
        else:
            self.changes.assign(existing, row.values, under="organisation.", about="Organisation: ")
        self.identifiers[row.id] = (row.identifiers, self.changes.current)
        return {"organization_id": row.id}

    def _assign_organisation(self, service: Service, wanted: UUID | None) -> None:
        """Change the listing's organisation, showing the difference by name."""
        if service._state.adding or service.organization_id == wanted:
            self.changes.set_values(service, {"organization_id": wanted})
            return
        incoming = self.stored.organisations.get(wanted) if wanted else None
        old = format_value(service.organization and service.organization.name)
        new = format_value(incoming and incoming.name)
        guard = self.changes.get_guard(service, "organization_id")
        if self.changes.should_apply("organisation", "Organisation", old, new, guard):
            self.changes.set_values(service, {"organization_id": wanted})

    def _unknown_organisation(self, listing: Listing) -> str | None:
        """Return the organisation's ID if it is referenced but has not been imported yet."""
        named = None if listing.organisation else listing.organisation_id
        return str(named) if named and named not in self.stored.organisations else None

    def _unknown_places(self, places: Iterable[PlaceRow]) -> list[str]:
        """Return the IDs of locations that are referenced but have not been imported yet."""
        return list(
            dict.fromkeys(str(place.location_id) for place in places if place.location_id not in self.stored.locations)
        )

    def _store_unresolved_ids(self, service: Service, name: str, ids: str | list[str] | None) -> None:
        """Store unresolved IDs in the listing's `extra`."""
        extra = {key: value for key, value in service.extra.items() if key != name}
        self.changes.set_values(service, {"extra": extra | {name: ids} if ids else extra})

    def _retry_unresolved(self, listing: Listing, digests: dict[str, str]) -> None:
        """Drop the digests of unresolved references, so that the next import compares them again."""
        if self._unknown_organisation(listing):
            digests.pop("organisation", None)
        if self._unknown_places(listing.places or ()):
            digests.pop("places", None)

    def _places(self, service: Service, places: list[PlaceRow]) -> None:
        """Sync the listing's venues, skipping locations that have not been imported yet."""
        wanted: list[tuple[PlaceRow, Values]] = []
        for place in places:
            if place.location is not None:
                self._location(place)
            if place.location_id in self.stored.locations:
                wanted.append((place, {"oruk_id": place.id, "location_id": place.location_id} | place.values))
        self._store_unresolved_ids(service, "location_ids", self._unknown_places(places))
        stored_places = group_by(self.stored.venues.get(service.id, []), "oruk_id")
        named = {place.id for place, _ in wanted}
        was_confidential = service.id in self.stored.left_secret_places or any(
            at.location.mask_exact_address for at in self.stored.venues.get(service.id, []) if at.oruk_id not in named
        )
        for place, values in wanted:
            existing = stored_places[place.id].pop(0) if stored_places[place.id] else None
            under = f"places.{place.location_id}."
            location = self.stored.locations[place.location_id]
            about = str(location)
            if existing is None:
                existing = ServiceAtLocation(service=service, **values)
                guard = self._protect_replacement(location) if was_confidential else ""
                if not self.changes.should_apply_children(
                    ServiceAtLocation, service, f"{under}place", "Venue", "", about, guard=guard
                ):
                    continue
                self.changes.create(existing, on=service)
            else:
                self._move(existing, location, under=under)
                del values["location_id"]
                self.changes.assign(existing, values, under=under, about=f"At {about}: ")
            for name in PLACE_PARTS:
                parts = self.stored.venue_children[name].get(existing.pk, []) if existing.pk else []
                incoming = place.parts.get(name, [])
                self.changes.sync(PARTS[name], existing, parts, incoming, under=f"{under}{name}", about=f"At {about}: ")
        for place in (place for places in stored_places.values() for place in places):
            about = str(place.location)
            edits = (self.stored.edited_children[PARTS[name], "service_at_location_id"] for name in PLACE_PARTS)
            guard = EDITED_LOCALLY if any(edited.get(place.pk) for edited in edits) else ""
            key = f"places.{place.location_id}.place"
            if self.changes.should_apply_children(ServiceAtLocation, service, key, "Venue", about, "", guard):
                # Its child rows are deleted with it.
                gone = (part for name in PLACE_PARTS for part in self.stored.venue_children[name].get(place.pk, []))
                self.changes.current.journal += [Removed(part) for part in gone]
                self.changes.remove(place)

    def _move(self, at: ServiceAtLocation, location: Location, *, under: str) -> None:
        """Move a venue to another location, showing the difference by name."""
        if at.location_id == location.pk:
            return
        guard = self.changes.get_guard(at, "location_id")
        if at.location.mask_exact_address:
            guard = self._protect_replacement(location) or guard
        if self.changes.should_apply(f"{under}location_id", "Venue", str(at.location), str(location), guard):
            self.changes.set_values(at, {"location_id": location.pk})

    @staticmethod
    def _protect_replacement(location: Location) -> str:
        """Protect a location that replaces a confidential one, since it may be the same address written differently.

        A new location is made confidential. For an existing public one, return the reason it needs approval.
        """
        if location._state.adding:
            location.mask_exact_address = True
        return "" if location.mask_exact_address else CONFIDENTIAL_ADDRESS_GUARD

    def _location(self, place: PlaceRow) -> None:
        values = dict(place.location or {})
        location = self.stored.locations.get(place.location_id)
        if place.accessibility is not None:
            facts = [self._with_term(fact) for fact in place.accessibility]
            self.facts[place.location_id] = (facts, self.changes.current)
        if location is None:
            location = Location(id=place.location_id, source=self.source, **values)
            self.stored.locations[place.location_id] = location
            self.changes.create(location)
            return
        if location.source == self.source:
            values = {name: _default(Location, name) for name in LOCATION_FIELDS} | values
        if location.mask_exact_address:
            # Only an editor can make a confidential address public.
            values.pop("mask_exact_address", None)
        self.changes.assign(location, values, under=f"places.{place.location_id}.location.", about=f"{location}: ")

    def _with_term(self, fact: Values) -> Values:
        """Replace an access fact's point code with its term ID."""
        rest = {name: value for name, value in fact.items() if name != "point"}
        return rest | {"point_id": self.terms.ids.get(("access", fact["point"]))}

    def compare_shared(self) -> None:
        """Sync the child rows of organisations and locations, which several listings may share."""
        stored_rows = group_by(
            OrganizationIdentifier.objects.filter(organization_id__in=list(self.identifiers)), "organization_id"
        )
        for key, (rows, result) in self.identifiers.items():
            self.changes.current = result
            parent = self.stored.organisations[key]
            stored = stored_rows.get(key, [])
            self.changes.sync(
                OrganizationIdentifier, parent, stored, rows, under="organisation.identifiers", about="Organisation: "
            )
        stored_rows = group_by(AccessFact.objects.filter(location_id__in=list(self.facts)), "location_id")
        for key, (rows, result) in self.facts.items():
            self.changes.current = result
            location = self.stored.locations[key]
            under = f"places.{key}.accessibility"
            if self.changes.sync(
                AccessFact, location, stored_rows.get(key, []), rows, under=under, about=f"{location}: "
            ):
                self.changes.touched_places.add(key)


def _keep_as_draft(result: ComparisonResult, service: Service) -> Values:
    """Return the status that stops an import from publishing a withheld listing."""
    is_unpublished = result.is_new or service.status == Status.INACTIVE
    return {"status": Status.INACTIVE.value} if result.listing.is_withheld and is_unpublished else {}


def _describe_local_confirmation(service: Service, digests: dict[str, str]) -> str:
    """Describe the listing's confirmation, or return an empty string if it has none or it came from this source."""
    if service.checked_on is None or digests.get("checked_on") == digest(service.checked_on):
        return ""
    by = f" by {service.get_checked_by_display()}" if service.checked_by else ""
    return f"Details confirmed{by} on {format_value(service.checked_on)}"


def _is_before(one: date | None, other: date | None) -> bool:
    """Compare two dates, treating None as the earliest."""
    return (one or date.min) < (other or date.min)


def _default(model: type[models.Model], name: str) -> Any:
    field = model._meta.get_field(name)
    assert isinstance(field, models.Field)
    return field.get_default()


def _names(model: type[models.Model]) -> set[str]:
    return {field.name for field in model._meta.concrete_fields}


def _compare_school(service: Service, facts: Values, changes: ChangeSet, terms: Terms) -> None:
    """Queue the changes. Nobody edits these facts locally, so they never conflict. Skipped ones are offered again."""
    school = changes.stored.schools.get(service.pk)
    if facts["type"] == SchoolType.MAINSTREAM and facts.get("base", school and school.base):
        facts = facts | {"type": SchoolType.MAINSTREAM_WITH_BASE.value}
    before = _get_term_ids(school, terms) if school else set()
    if school is None:
        school = School(service=service, **facts)
        changes.create(school, on=service)
    for field in School._meta.concrete_fields:
        name = field.name
        if name in facts and facts[name] != getattr(school, name):
            old = format_value(getattr(school, name), field)
            new = format_value(facts[name], field)
            if changes.should_apply(f"school.{name}", field_label(School, name), old, new, ""):
                changes.set_values(school, {name: facts[name]})
            else:
                changes.current.pending.add("school")
    after = _get_term_ids(school, terms)
    links = {link.term_id: link for link in changes.stored.term_links.get(service.pk, ())}
    for term in sorted(after - before - links.keys()):
        changes.create(ServiceTerm(service=service, term_id=term), on=service)
    for term in (before - after) & links.keys():
        changes.remove(links[term])


def _get_term_ids(school: School, terms: Terms) -> set[int]:
    topics = ["alternative-provision" if school.type == SchoolType.ALTERNATIVE_PROVISION else "schools-and-colleges"]
    if school.phase == SchoolPhase.NURSERY:
        topics.append("early-years-and-childcare")
    found = [terms.find(code, ("topic",)) for code in topics]
    found += [terms.find(NEED_TERMS[need], ("need",)) for need in school.needs if need in NEED_TERMS]
    return {terms.ids[term] for term in found if term}
