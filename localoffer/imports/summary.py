"""What a source says of a listing that is new here, as we understood it, for the editor who takes it in."""

from collections.abc import Iterator
from datetime import date
from itertools import chain

from localoffer.imports.diff import field_label, format_rows, format_value
from localoffer.imports.types import Listing, PlaceRow, Values
from localoffer.lib.formatting import ages
from localoffer.listings.cards import format_times
from localoffer.models import CostOption, Schedule, Service
from localoffer.models.locations import wrong_with

FIELDS = (
    "description", "eligibility_description", "fees", "application_process", "wait_time", "url", "email",
)  # fmt: skip
LONGEST = 300


def summary(listing: Listing, *, today: date) -> Iterator[tuple[str, str]]:
    """The name and the words of each thing that is said."""
    values, places = listing.values, listing.places or []
    said = {
        "Organisation": listing.organisation.values["name"] if listing.organisation else "",
        "Ages": ages(values.get("minimum_age"), values.get("maximum_age"), values.get("maximum_age_with_plan")),
        "Location": "\n".join(filter(None, map(_where, places))),
        "Times": _when([Schedule(**each) for each in _parts(listing, "schedules")], today),
        "Prices": format_rows(CostOption, _parts(listing, "cost_options")),
        "Contacts": "\n".join(map(_contact, [*_parts(listing, "contacts"), *_parts(listing, "phones")])),
    }
    said |= {field_label(Service, field): format_value(values.get(field)) for field in FIELDS}
    for name, text in said.items():
        if text:
            yield name, text if len(text) <= LONGEST else f"{text[:LONGEST]} …"


def _parts(listing: Listing, name: str) -> list[Values]:
    """Those of the listing, and of it at each of its places."""
    owners = (listing, *(listing.places or ()))
    return list(chain.from_iterable(owner.parts.get(name, ()) for owner in owners))


def _where(place: PlaceRow) -> str:
    where = place.location or {}
    postcode = where.get("postal_code") or ""
    address = ", ".join(filter(None, (where.get("name"), where.get("address_1"), where.get("city"), postcode)))
    secret = "Confidential" if where.get("mask_exact_address") else ""
    return ". ".join(filter(None, (address, secret, wrong_with(postcode))))


def _when(timetable: list[Schedule], today: date) -> str:
    """The days as families will read them, and what is said in words."""
    return "\n".join(filter(None, (format_times(timetable, today), *(each.description for each in timetable))))


def _contact(row: Values) -> str:
    return ", ".join(filter(None, (row.get(each) for each in ("name", "title", "phone", "number", "email"))))
