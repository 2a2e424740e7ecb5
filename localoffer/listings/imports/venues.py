"""Work out which venue a row of the listings spreadsheet describes, and save the row's changes to it."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any
from uuid import UUID

from django.core.exceptions import ValidationError

from localoffer.imports.formats.table.confidential import suggests_confidential
from localoffer.imports.formats.table.venues import Address, venue_key
from localoffer.lib import clusters
from localoffer.listings.edits.columns import Column
from localoffer.listings.edits.writer import EditWriter
from localoffer.listings.imports.venue_columns import (
    ADDRESS_FIELDS,
    AccessColumn,
    AddressColumn,
    VenueColumn,
    get_venue,
)
from localoffer.models import AccessFact, Answer, Location, Service, ServiceAtLocation


@dataclass(frozen=True, slots=True)
class VenueEdit:
    """A row's edited venue cells. `venue` may be unsaved, and `is_added` if the listing does not have it yet."""

    venue: Location
    values: Mapping[VenueColumn, Any]
    is_added: bool


class Venues:
    """The venues that rows describe. Rows about the same venue get the same instance."""

    def __init__(self, services: Iterable[Service] = ()) -> None:
        self._loaded = {place.location_id: place.location for service in services for place in service.places.all()}
        self._new: dict[tuple[str, ...], Location] = {}

    @cached_property
    def _stored_ids(self) -> dict[tuple[str, ...], UUID]:
        rows = Location.objects.order_by("pk").values_list("pk", *ADDRESS_FIELDS)
        return {venue_key(Address(*address)): pk for pk, *address in rows}

    @cached_property
    def _confidential_keys(self) -> set[tuple[str, str]]:
        rows = Location.objects.secret().values_list(*ADDRESS_FIELDS)
        return {key for row in rows for key in _get_building_keys(Address(*row))}

    def find_edit(self, service: Service, values: Mapping[Column, Any]) -> VenueEdit | None:
        """Return the edit in a row's parsed cells, if any is about the venue. Raises ValidationError."""
        cells = {column: value for column, value in values.items() if isinstance(column, VenueColumn)}
        if not cells:
            return None
        typed = {column.field: value for column, value in cells.items() if isinstance(column, AddressColumn)}
        venue = get_venue(service)
        if venue is None:
            address = Address(*(typed.get(name, "") for name in ADDRESS_FIELDS))
            _check_may_be_public(service, values, address)
            venue = self._find_or_build(address)
            return VenueEdit(venue, _check_answers(venue, cells), is_added=True)
        if typed:
            self._check_correction(venue, typed)
        return VenueEdit(venue, cells, is_added=False)

    def _check_correction(self, venue: Location, typed: Mapping[str, str]) -> None:
        """Refuse what looks like a move, which would give the new address the old venue's access and listings."""
        replaced = [name for name, text in typed.items() if getattr(venue, name) not in ("", text)]
        address = Address(*(typed.get(name, getattr(venue, name)) for name in ADDRESS_FIELDS))
        if len(replaced) > 1 or not any(address):
            raise ValidationError("To move a listing or remove its venue, open the listing.", code="different_venue")
        self._check_not_confidential(address)

    def _check_not_confidential(self, address: Address) -> None:
        if _get_building_keys(address) & self._confidential_keys:
            message = "A confidential venue has this address. Open the listing to choose its venue."
            raise ValidationError(message, code="confidential")

    def _find_or_build(self, address: Address) -> Location:
        if not any(address):
            raise ValidationError("Enter the venue before its access features.", code="no_venue")
        self._check_not_confidential(address)
        if not address.postcode:
            raise ValidationError("Enter the venue’s postcode.", code="no_postcode")
        key = venue_key(address)
        if pk := self._stored_ids.get(key):
            if pk not in self._loaded:
                self._loaded[pk] = Location.objects.prefetch_related("accessibility").get(pk=pk)
            return self._loaded[pk]
        return self._new.setdefault(key, Location(**dict(zip(ADDRESS_FIELDS, address, strict=True))))


def _get_building_keys(address: Address) -> set[tuple[str, str]]:
    name, street, _, postcode = venue_key(address)
    return {(text, postcode) for text in (name, street) if text}


def _check_may_be_public(service: Service, values: Mapping[Column, Any], address: Address) -> None:
    """Refuse a venue for a listing that has had a confidential one, or that reads like a refuge or a home."""
    edited = {column.key: value for column, value in values.items()}
    name = edited.get("name", service.name)
    description = edited.get("description", service.description)
    former = [venue for venue in service.left_places.all() if venue.mask_exact_address]
    if service.organization:
        former += service.organization.secret_locations
    if former or suggests_confidential(name=name, description=description, place=address.place):
        message = "This listing’s address may be confidential. Open the listing to add its venue."
        raise ValidationError(message, code="confidential")


def _check_answers(venue: Location, cells: Mapping[VenueColumn, Any]) -> dict[VenueColumn, Any]:
    """Return the access cells for a venue that a listing joins. Its editor has not seen the venue's answers."""
    answers: dict[VenueColumn, Any] = {}
    for column, value in cells.items():
        if isinstance(column, AccessColumn):
            stored = column.read_venue(venue)
            if stored not in ("", column.format(value)):
                message = f"{column.heading}: this venue is already listed, with the answer {stored}."
                raise ValidationError(message, code="venue_conflict")
            answers[column] = value
    return answers


def save_edit(edit: VenueEdit, service: Service, writer: EditWriter) -> None:
    venue = edit.venue
    if venue._state.adding and venue not in writer.created.get(Location, ()):
        writer.create(service, venue)
    if edit.is_added:
        writer.create(service, ServiceAtLocation(service=service, location=venue))
    for column, value in edit.values.items():
        if column.read_venue(venue) == column.format(value):
            continue  # An earlier row has made the same change.
        if isinstance(column, AddressColumn):
            _save_address(column.field, value, venue, service, writer)
        elif isinstance(column, AccessColumn):
            _save_answer(column, value, venue, service, writer)


def _save_address(name: str, text: str, venue: Location, service: Service, writer: EditWriter) -> None:
    if name == "postal_code" and venue.postal_code:
        # The old coordinates would send families to the wrong place.
        writer.change(service, venue, "latitude", None)
        writer.change(service, venue, "longitude", None)
    writer.change(service, venue, name, text)


def _save_answer(column: AccessColumn, answer: Answer, venue: Location, service: Service, writer: EditWriter) -> None:
    facts = column.get_facts(venue)
    for fact in facts:
        writer.change(service, fact, "answer", answer.value)
        writer.change(service, fact, "checked_on", None)
    if not facts:
        fact = AccessFact(location=venue, point=column.feature, answer=answer.value)
        clusters.parts(venue, "accessibility").append(fact)
        writer.create(service, fact)


def find_affected_listings(journals: Iterable[list[Any]]) -> set[UUID]:
    """Return every listing at a venue whose address or access these undo logs change."""
    keys: dict[str, list[Any]] = {"location": [], "accessfact": []}
    for journal in journals:
        for operation, model, key, *_ in journal:
            if model in keys and operation != "removed":
                keys[model].append(key)
    if not any(keys.values()):
        return set()
    venues = {
        *keys["location"],
        *AccessFact.history.filter(id__in=keys["accessfact"]).values_list("location_id", flat=True),
    }
    return set(ServiceAtLocation.objects.filter(location__in=venues).values_list("service_id", flat=True))
