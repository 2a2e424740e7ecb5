"""Summarise a new listing for the import preview."""

from collections.abc import Iterator
from datetime import date

from localoffer.imports.types import Listing, PlaceRow, Values
from localoffer.imports.writer.stated_price import get_stated_price
from localoffer.lib.formatting import format_age_range
from localoffer.listing_fields import FIELDS
from localoffer.listings.cards import format_times
from localoffer.listings.diff import field_label, format_rows, format_value
from localoffer.models import CostOption, Schedule, School, Status
from localoffer.models.locations import get_postcode_error
from localoffer.schedules.session_notes import get_full_description

SHOWN_FIELDS = [field for field in FIELDS if field.columns or field.name in ("url", "email")]
SCHOOL_FIELDS = ("urn", "establishment_type", "base", "needs", "specialist_places")
MAX_LENGTH = 300


def summarize_listing(listing: Listing, *, today: date) -> Iterator[tuple[str, str]]:
    """Yield (label, text) for each non-empty field."""
    values = listing.values
    places = listing.places or []
    status = Status(values.get("status", Status.ACTIVE))
    stated_price = get_stated_price(listing)
    fields = _summarize_school(listing.school or {}) | {
        "Status": "" if status == Status.ACTIVE else str(status.label),
        "Organisation": listing.organisation.values["name"] if listing.organisation else "",
        "Ages": format_age_range(
            values.get("minimum_age"), values.get("maximum_age"), values.get("maximum_age_with_plan")
        ),
        "Location": "\n".join(filter(None, map(_format_place, places))),
        "Times": _format_times([Schedule(**row) for row in listing.get_all_parts("schedules")], today),
        "Prices": stated_price or format_rows(CostOption, listing.get_all_parts("cost_options")),
        "Help with costs": "" if stated_price else values.get("fees", ""),
        "Contacts": "\n".join(map(_contact, [*listing.get_all_parts("contacts"), *listing.get_all_parts("phones")])),
    }
    fields |= {field.label: format_value(values.get(field.name), field.model_field) for field in SHOWN_FIELDS}
    for name, text in fields.items():
        if text:
            yield name, text if len(text) <= MAX_LENGTH else f"{text[:MAX_LENGTH]} …"


def _summarize_school(facts: Values) -> dict[str, str]:
    fields = (field for field in School._meta.concrete_fields if field.name in SCHOOL_FIELDS)
    return {field_label(School, field.name): format_value(facts.get(field.name), field) for field in fields}


def _format_place(place: PlaceRow) -> str:
    where = place.location or {}
    postcode = where.get("postal_code") or ""
    address = ", ".join(filter(None, (where.get("name"), where.get("address_1"), where.get("city"), postcode)))
    secret = "Confidential" if where.get("mask_exact_address") else ""
    return ". ".join(filter(None, (address, secret, get_postcode_error(postcode))))


def _format_times(timetable: list[Schedule], today: date) -> str:
    times = format_times(timetable, today)
    notes = (
        line for schedule in timetable for line in get_full_description(schedule).splitlines() if line not in times
    )
    return "\n".join(filter(None, (times, *notes)))


def _contact(row: Values) -> str:
    return ", ".join(filter(None, (row.get(name) for name in ("name", "title", "phone", "number", "email"))))
