"""The listings spreadsheet's columns for a venue's address and access. `venues` checks and saves them together."""

from typing import Any

from django.core.exceptions import ValidationError

from localoffer.listings.access.features import MOST_CAUTIOUS_FIRST
from localoffer.listings.edits.columns import Column, choose
from localoffer.models import AccessFact, Answer, Location, Service, Term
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
