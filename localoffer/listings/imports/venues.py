"""The listings spreadsheet's columns for a venue's address and access.

A row's cells are checked and saved together, because between them they say which venue it describes.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any
from uuid import UUID

from django.core.exceptions import ValidationError

from localoffer.imports.formats.table.confidential import suggests_confidential
from localoffer.imports.formats.table.venues import Address, venue_key
from localoffer.lib import clusters
from localoffer.listings.access.features import MOST_CAUTIOUS_FIRST
from localoffer.listings.edits.columns import Column, choose
from localoffer.listings.edits.writer import EditWriter
from localoffer.models import AccessFact, Answer, Location, Service, ServiceAtLocation, Term
from localoffer.models.locations import FULL_POSTCODE, format_postcode, get_postcode_error, outcode_of

SEVERAL = "(several venues)"
CONFIDENTIAL = "(confidential)"
_ADDRESS_HEADINGS = {"name": "Venue", "address_1": "Street address", "city": "Town", "postal_code": "Postcode"}
ADDRESS_FIELDS = tuple(_ADDRESS_HEADINGS)
_ANSWERS_BY_NAME = {"yes": Answer.YES, "y": Answer.YES, "partly": Answer.PARTLY, "no": Answer.NO, "n": Answer.NO}


class VenueColumn(Column):
    """A value of the listing's venue, if it has no more than one."""

    def read(self, service: Service) -> str:
        if len(service.places.all()) > 1:
            return SEVERAL
        venue = get_venue(service)
        return self.read_venue(venue) if venue else ""

    def read_venue(self, venue: Location) -> str:
        raise NotImplementedError

    def parse(self, text: str, service: Service) -> Any:
        if len(service.places.all()) > 1:
            raise ValidationError("This listing has several venues. Open it to change them.", code="several_venues")
        return self.parse_cell(text, get_venue(service))

    def parse_cell(self, text: str, venue: Location | None) -> Any:
        raise NotImplementedError


class AddressColumn(VenueColumn):
    def __init__(self, field: str) -> None:
        super().__init__(f"venue.{field}", _ADDRESS_HEADINGS[field])
        self.field = field

    def read_venue(self, venue: Location) -> str:
        return CONFIDENTIAL if venue.mask_exact_address else getattr(venue, self.field)

    def parse_cell(self, text: str, venue: Location | None) -> str:
        if text in (SEVERAL, CONFIDENTIAL):
            raise ValidationError(f"“{text}” belongs to another row. Enter the address.", code="placeholder")
        if venue and venue.mask_exact_address:
            raise ValidationError("This address is confidential. Open the venue to change it.", code="confidential")
        text = " ".join(text.split())
        if text and self.field == "postal_code":
            text = _parse_postcode(text)
        field: Any = Location._meta.get_field(self.field)
        field.run_validators(text)
        return text


class AccessColumn(VenueColumn):
    advice = "Yes, Partly or No. Leave it blank if you do not know"

    def __init__(self, feature: Term) -> None:
        super().__init__(f"venue.access.{feature.code}", f"Access: {feature.name}")
        self.feature = feature

    def get_facts(self, venue: Location) -> list[AccessFact]:
        return [fact for fact in venue.accessibility.all() if fact.point_id == self.feature.pk]

    def read_venue(self, venue: Location) -> str:
        given = {fact.answer for fact in self.get_facts(venue)}
        return next((self.format(answer) for answer in MOST_CAUTIOUS_FIRST if answer in given), "")

    def format(self, value: Answer) -> str:
        return "" if value == Answer.NOT_ASKED else str(value.label)

    def parse_cell(self, text: str, venue: Location | None) -> Answer:
        if not text:
            return Answer.NOT_ASKED
        answer: Answer = choose(text, _ANSWERS_BY_NAME, "Use Yes, Partly or No.")
        return answer


def get_venue_columns() -> list[VenueColumn]:
    return [*map(AddressColumn, ADDRESS_FIELDS), *map(AccessColumn, Term.objects.of("access"))]


def get_venue(service: Service) -> Location | None:
    return next((place.location for place in service.places.all()), None)


def _parse_postcode(text: str) -> str:
    postcode = format_postcode(text)
    if not FULL_POSTCODE.fullmatch(postcode.replace(" ", "")) or not outcode_of(postcode):
        raise ValidationError(f"“{text[:100]}” is not a full postcode.", code="invalid_postcode")
    if error := get_postcode_error(postcode):
        raise ValidationError(error, code="unknown_district")
    return postcode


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
