"""Serialise records as Open Referral UK 3.0 objects. Fields outside the standard go in `send`.

Empty values are omitted rather than null, and missing required fields get the closest accurate text. A confidential
address shows only its town and postcode district.
"""

from collections.abc import Collection, Mapping
from datetime import date, datetime, time
from decimal import Decimal
from typing import Any
from uuid import UUID, uuid5

from localoffer.lib.values.prices import states_price
from localoffer.listing_fields import API_FIELDS, nest_by_api_path
from localoffer.listings.facets import get_schedules
from localoffer.listings.presenters.waits import WaitText
from localoffer.models import (
    AccessFact,
    Contact,
    CostOption,
    Location,
    Organization,
    Phone,
    Schedule,
    Service,
    ServiceAtLocation,
    Status,
)
from localoffer.oruk.last_modified import format_utc, last_changes
from localoffer.oruk.selectors import organizations
from localoffer.oruk.send_text import append_generated_text, describe_access, describe_schedule
from localoffer.privacy.masking import get_text_masker, masked, masked_organization
from localoffer.schedules.calendar_dates import split_dates
from localoffer.schedules.details import join_costs, list_costs
from localoffer.schedules.session_notes import get_full_texts
from localoffer.schedules.yearly_limits import YearlyLimits
from localoffer.taxonomy.identifiers import EXPORTED, serialize_term, term_id

Values = dict[str, Any]
Part = Service | ServiceAtLocation
COUNTRY = "GB"


class ServiceSerializer:
    """Serialise a page of listings, loading their shared data in bulk."""

    def __init__(self, services: Collection[Service], *, with_last_modified: bool = True) -> None:
        self.changes = last_changes(services) if with_last_modified else {}
        for service in services:
            masked(service)
        parents = {service.organization.parent_organization_id for service in services if service.organization}
        self.parents = public_parents(parents)

    def service(self, service: Service) -> Values:
        """Return a listing with all its nested objects."""
        lists = serialize_parts(service) | {
            "languages": [
                {"id": item.oruk_id, "service_id": service.pk, "code": item.code, "name": item.name}
                for item in service.languages.all()
            ],
            "service_areas": [
                {
                    "id": item.oruk_id,
                    "service_id": service.pk,
                    "name": item.name,
                    "extent": item.extent,
                    "extent_type": item.extent_type,
                    "uri": item.uri,
                }
                for item in service.service_areas.all()
            ],
            "attributes": serialize_attributes(service),
            "service_at_locations": [at_location(item) for item in service.places.all()],
        }
        return self.summary(service) | _to_json(lists)

    def summary(self, service: Service) -> Values:
        """Return a listing without its lists (the standard's one-to-one fields)."""
        changed = self.changes.get(service.pk)
        organization = self.organization_of(service)
        values = nest_by_api_path({field.name: getattr(service, field.name) for field in API_FIELDS})
        availability = service.availability
        values["send"]["waiting"] |= {"open": availability.is_open, "weeks": availability.weeks}
        values["fees"] = get_fees(service)
        values["wait_time"] = WaitText(availability).for_feed
        values["send"] |= {
            "answers": [{"question": answer.question, "answer": answer.answer} for answer in service.answers.all()],
            "checked": {"on": service.checked_on, "by": service.checked_by, "role": service.checked_role},
        }
        return _to_json(
            {
                "id": service.pk,
                "organization_id": organization["id"],
                **values,
                **serialize_assurance(service),
                "last_modified": format_utc(changed) if changed else None,
                "organization": organization,
            }
        )

    def organization_of(self, service: Service) -> Values:
        if service.organization is None:
            return placeholder_organization(service)
        return serialize_organization(service.organization, self.parents)

    def at_location(self, at: ServiceAtLocation, service: Service, *, full: bool) -> Values:
        """Return a service_at_location with its service nested."""
        listing = self.service(service) if full else self.summary(service)
        listing.pop("service_at_locations", None)
        return _to_json(at_location(at)) | {"service": listing}


def suspended_stub(service: Service, changes: Mapping[UUID, datetime]) -> Values:
    """Return the stub that tells clients to drop a suspended listing, without the reason. Load it `with_secrets()`."""
    changed = changes.get(service.pk)
    return _to_json(
        {
            "id": service.pk,
            "name": get_text_masker(service)(service.name),
            "status": Status.INACTIVE,
            "last_modified": format_utc(changed) if changed else None,
        }
    )


def public_parents(keys: Collection[UUID | None]) -> set[UUID]:
    """Return the `keys` of organisations that the API exposes."""
    if not any(keys):
        return set()
    return set(organizations().filter(pk__in=[key for key in keys if key]).values_list("pk", flat=True))


def serialize_organization(record: Organization, parents: Collection[UUID]) -> Values:
    """Serialise an organisation fetched with `get_organization_masking_prefetches()`."""
    record = masked_organization(record)
    return _to_json(
        {
            "id": record.pk,
            "name": record.name,
            "description": record.description or record.name,
            "email": record.email,
            "website": record.website,
            "uri": record.uri,
            "logo": record.logo,
            "parent_organization_id": record.parent_organization_id
            if record.parent_organization_id in parents
            else None,
            "organization_identifiers": [
                {
                    "id": identifier.oruk_id,
                    "organization_id": record.pk,
                    "identifier_scheme": identifier.identifier_scheme,
                    "identifier_type": identifier.identifier_type or identifier.identifier_scheme or "other",
                    "identifier": identifier.identifier,
                }
                for identifier in record.identifiers.all()
            ],
        }
    )


def placeholder_organization(service: Service) -> Values:
    """Return an organisation with the listing's own name and ID, for a listing that has none."""
    name = get_text_masker(service)(service.name)
    return _to_json({"id": service.pk, "name": name, "description": name})


def serialize_assurance(service: Service) -> Values:
    """Return the latest confirmation date and, if that came from a source, its assurer's email.

    The email may be personal, so it is included only if it is already the listing's or organisation's public email.
    Staff and provider emails are never published.
    """
    if service.assured_date is None or (service.checked_on and service.checked_on > service.assured_date):
        return {"assured_date": service.checked_on}
    public_emails = {service.email, service.organization.email if service.organization else ""}
    by = {"assurer_email": service.assurer_email} if service.assurer_email in public_emails else {}
    return {"assured_date": service.assured_date, **by}


def serialize_attributes(service: Service) -> list[Values]:
    results = []
    for link in service.terms.all():
        vocabulary = link.term.vocabulary.code
        if vocabulary in EXPORTED:
            key = term_id(vocabulary, link.term.code)
            results.append(
                {
                    "id": uuid5(service.pk, str(key)),
                    "link_id": service.pk,
                    "link_type": "service",
                    "taxonomy_term_id": key,
                    "taxonomy_term": serialize_term(link.term),
                }
            )
    return results


def serialize_parts(of: Part) -> Values:
    """Serialise the schedules, costs, contacts and phones of a listing or venue."""
    owner = {"service_id": of.pk} if isinstance(of, Service) else {"service_at_location_id": of.oruk_id}
    contacts = list(of.contacts.all())
    contacts += [Contact(oruk_id=item.oruk_id, phone=item.number) for item in of.phones.all() if item.is_from_contact]
    prices = [] if _find_stated_price(of) else of.cost_options.all()  # `get_fees()` gives a stated price
    return {
        "schedules": [
            owner | serialize_schedule(item) for item in split_dates(of.schedules.all()) if not item.is_offer
        ],
        "cost_options": [owner | serialize_cost_option(item) for item in prices],
        "contacts": [owner | serialize_contact(item) for item in contacts],
        "phones": [owner | serialize_phone(item) for item in of.phones.all()],
    }


def serialize_schedule(schedule: Schedule) -> Values:
    texts = get_full_texts(schedule)
    limits = YearlyLimits(schedule.months, schedule.skips_bank_holidays)
    generated = describe_schedule(schedule.season, schedule.except_dates or (), limits)
    stated_limits = {name: value for name, value in limits._asdict().items() if value}
    return {
        "id": schedule.oruk_id,
        "valid_from": schedule.valid_from,
        "valid_to": schedule.valid_to,
        "dtstart": schedule.dtstart,
        "freq": schedule.freq,
        "interval": schedule.interval,
        "byday": schedule.byday,
        "bymonthday": schedule.bymonthday,
        "opens_at": schedule.opens_at,
        "closes_at": schedule.closes_at,
        "description": texts["description"],
        "schedule_link": schedule.schedule_link,
        "attending_type": texts["attending_type"],
        "notes": append_generated_text(schedule.notes, generated),
        "send": {"season": schedule.season, "except": schedule.except_dates, **stated_limits},
    }


def get_fees(service: Service) -> str:
    """Publish a price that was given as text in `fees`, where it came from."""
    price = _find_stated_price(service)
    text = price.text if price else _describe_session_costs(service)
    return "\n".join(filter(None, (text, service.fees)))


def _describe_session_costs(service: Service) -> str:
    """Return “£3 or £4” for a listing whose only prices are its sessions' different ones."""
    owners: list[Part] = [service, *service.places.all()]
    has_own_price = any(owner.cost_options.all() for owner in owners)
    if has_own_price or states_price(service.fees):
        return ""
    costs = list_costs(get_schedules(service))
    return join_costs(costs) if len(costs) > 1 else ""


def _find_stated_price(of: Service | ServiceAtLocation) -> CostOption | None:
    match list(of.cost_options.all()):
        case [price] if price.stated_as and price.is_unqualified:
            return price
    return None


def serialize_cost_option(option: CostOption) -> Values:
    return {
        "id": option.oruk_id,
        "option": option.option,
        "amount": option.amount,
        "amount_description": option.amount_description,
        "valid_from": option.valid_from,
        "valid_to": option.valid_to,
        "send": {"for": option.payer},
    }


def serialize_contact(contact: Contact) -> Values:
    number = [{"id": uuid5(contact.oruk_id, "phone"), "number": contact.phone}] if contact.phone else []
    return {
        "id": contact.oruk_id,
        "name": contact.name,
        "title": contact.title,
        "email": contact.email,
        "phones": number,
    }


def serialize_phone(phone: Phone) -> Values:
    return {
        "id": phone.oruk_id,
        "number": phone.number,
        "extension": phone.extension,
        "type": phone.type,
        "description": phone.description,
    }


def at_location(at: ServiceAtLocation) -> Values:
    return {
        "id": at.oruk_id,
        "service_id": at.service_id,
        "location_id": at.location.public_id,
        "description": at.description,
        "location": serialize_location(at.location),
        **serialize_parts(at),
    }


def serialize_location(place: Location) -> Values:
    secret = place.mask_exact_address
    point = place.public_point
    return {
        "id": place.public_id,
        "location_type": place.location_type,
        "name": place.public_name,
        "description": place.public_description,
        "latitude": point and point.latitude,
        "longitude": point and point.longitude,
        "external_identifier": None if secret else place.external_identifier,
        "external_identifier_type": None if secret else place.external_identifier_type,
        "addresses": serialize_addresses(place),
        "accessibility": [serialize_access_fact(fact, place) for fact in place.accessibility.all()],
        "send": {"mask_exact_address": secret or None},
    }


def serialize_addresses(place: Location) -> list[Values]:
    """Return a list of the location's one address, or an empty list."""
    if not place.public_address:
        return []
    secret = place.mask_exact_address
    # An ID from another feed could be used to look the address up there.
    key = None if secret else place.address_id
    return [
        {
            "id": key or uuid5(place.public_id, "address"),
            "location_id": place.public_id,
            "attention": "" if secret else place.attention,
            "region": "" if secret else place.region,
            "address_type": place.location_type,
            "country": place.country or COUNTRY,
            # The standard requires these, even when empty.
            "city": Required(place.city),
            "address_1": Required("" if secret else place.address_1),
            "state_province": Required("" if secret else place.state_province),
            "postal_code": Required(place.outcode if secret else place.postal_code),
        }
    ]


def serialize_access_fact(fact: AccessFact, place: Location) -> Values:
    code, name = (fact.point.code, fact.point.public_name) if fact.point else ("", "")
    return {
        "id": fact.oruk_id,
        "location_id": place.public_id,
        "description": fact.description,
        "details": append_generated_text(fact.details, describe_access(name, fact.answer)),
        "url": fact.url,
        "send": {"point": code, "answer": fact.answer, "checked_on": fact.checked_on},
    }


class Required(str):
    """A string that is output even when empty."""


def _to_json(values: Values) -> Values:
    """Convert `values` to JSON types, omitting empty values at every depth."""
    converted = {key: _convert(value) for key, value in values.items()}
    return {key: value for key, value in converted.items() if value or value == 0 or isinstance(value, Required)}


def _convert(value: Any) -> Any:
    match value:
        case str() | None:  # by far the most common
            return value
        case dict():
            return _to_json(value)
        case list() | tuple():
            return [_convert(inner) for inner in value]
        case time():
            return value.strftime("%H:%M")
        case date():
            return value.isoformat()
        case UUID():
            return str(value)
        case Decimal() | float():
            number = float(value)
            return int(number) if number.is_integer() else number
    return value
