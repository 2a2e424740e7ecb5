"""Map a service's venues, with their addresses, accessibility and closures."""

from uuid import UUID, uuid5

from localoffer.imports.formats.base import derive_uuid, drop_empty, join_lines
from localoffer.imports.formats.closures import apply_closure, closure_as_schedule, read_closure
from localoffer.imports.formats.oruk import records
from localoffer.imports.formats.oruk.parts import PartsMapper
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Listing, PlaceRow, Values
from localoffer.imports.values.access import parse_feature
from localoffer.models import Answer
from localoffer.models.taxonomy import FORMER_NAMES
from localoffer.oruk.send_text import (
    describe_access,
    strip_generated_text,
)

_STREET_LINES = ("address_1", "address_2", "address_3", "address_4")


class PlacesMapper(PartsMapper):
    def __init__(self, key: UUID, terms: Terms, source: str) -> None:
        super().__init__(key, terms, source)
        self.place_ids: dict[UUID | str | None, PlaceRow] = {}
        self.place_holidays: list[tuple[records.Holiday, PlaceRow | None]] = []

    def shared_id(self, key: UUID | str | None, kind: str) -> UUID | None:
        """Return the ID of a record that several services can refer to."""
        return derive_uuid(self.source, kind, key) if isinstance(key, str) else key

    def apply_closures(self, service: records.Service, result: Listing) -> None:
        """Apply the holiday schedules of the service and its venues to the sessions that they cover."""
        places = result.places or []
        entries = [(item, self.place_ids.get(item.service_at_location_id)) for item in service.holiday_schedules]
        for item, place in (*entries, *self.place_holidays):
            closure = read_closure(item)
            self.store_extra(item)
            if closure is None:
                continue
            # The service's own sessions go on at its other venues.
            owners: list[Listing | PlaceRow] = [place] if place and len(places) > 1 else [result, *places]
            shown = [
                apply_closure(closure, schedules) for owner in owners if (schedules := owner.parts.get("schedules"))
            ]
            if not shown or not all(shown):
                note = closure_as_schedule(closure, owners[0].id)
                schedules = owners[0].parts.setdefault("schedules", [])
                if note not in schedules:
                    schedules.append(note)
            if closure.period is None:
                item.warn(
                    "end_date", "the period is incomplete or too long, so the times are shown as text, without dates"
                )

    def places(self, links: list[records.ServiceAtLocation]) -> list[PlaceRow]:
        places = []
        for link in links:
            if link.location.sent or link.location_id:
                places.append(self.place(link))
            else:
                link.leave("description", "schedules", "holiday_schedules", "cost_options", "contacts", "phones")
            self.store_extra(link)
        return places

    def place(self, link: records.ServiceAtLocation) -> PlaceRow:
        location = link.location
        location_id = self.shared_id(location.id or link.location_id, "location") or uuid5(self.id, location.path)
        place = PlaceRow(self.part_id(link), location_id, link.pick("description"), parts=self.parts(link))
        if location.sent:
            place.location = self.location(location)
            if not place.is_secret:
                _add_venue_parts(place, self.contact_parts(location))
        if "accessibility" in location.sent:
            place.accessibility = [self.access_fact(fact) for fact in location.accessibility]
        if link.id is not None:
            self.place_ids[link.id] = place
        self.place_holidays += [(holiday, place) for holiday in link.holiday_schedules]
        return place

    def location(self, location: records.Location) -> Values:
        values = location.pick("name", "latitude", "longitude", "external_identifier", "external_identifier_type")
        values["description"] = join_lines((location.description, location.transportation, location.url))
        values["mask_exact_address"] = location.mask_exact_address or location.send.mask_exact_address
        values = drop_empty(values | self.address(location.addresses))
        is_somewhere = not values.keys().isdisjoint(("address_1", "city", "postal_code", "name", "latitude"))
        values["location_type"] = location.location_type or ("physical" if is_somewhere else "virtual")
        point = (location.latitude, location.longitude)
        if point.count(None) == 1 or point == (0, 0):
            # A single coordinate, or 0, 0 from a location that was never geocoded, is not usable.
            location.keep("latitude")
            location.keep("longitude")
            values["latitude"] = values["longitude"] = None
        if location.mask_exact_address:
            location.send.leave("mask_exact_address")
        if values.get("mask_exact_address"):
            # A confidential venue's own phone number could be used to find it.
            location.leave("contacts", "phones")
        self.store_extra(location.send)
        return drop_empty(values | {"extra": location.extra()})

    def address(self, addresses: list[records.Address]) -> Values:
        """Map the first address, preferring a physical one. Any others go in `extra`."""
        if not addresses:
            return {}
        first, *others = sorted(addresses, key=lambda address: address.address_type != "physical")
        street = ", ".join(dict.fromkeys(filter(None, first.pick(*_STREET_LINES).values())))
        if len(street) > 255:
            street = first.address_1
            for name in _STREET_LINES[1:]:
                first.keep(name)
        self.store_extra(first)
        for other in others:
            self.extra[other.path] = other.sent
        values = first.pick("attention", "city", "region", "state_province", "postal_code", "country")
        return values | {"address_id": self.shared_id(first.id, "address"), "address_1": street}

    def access_fact(self, fact: records.Accessibility) -> Values:
        send = fact.send
        description = fact.description or fact.accessibility
        point = send.point if ("access", send.point) in self.terms.ids else access_point(send.point, self.terms)[0]
        implied_answer = None
        if point is None:  # an access point that another council added
            send.keep("point")
            point, implied_answer = access_point(description, self.terms)
        answer = send.answer or implied_answer or Answer.NOT_ASKED.value
        names = [known.get(("access", point or ""), "") for known in (self.terms.public_names, FORMER_NAMES)]
        self.store_extra(send)
        return self.part(fact, "url") | {
            "point": point or "",
            "answer": answer,
            "description": description,
            "details": strip_generated_text(fact.details, *(describe_access(name, answer) for name in names)),
            "checked_on": send.checked_on,
        }


def access_point(label: str, terms: Terms) -> tuple[str | None, str | None]:
    """Return the (access point code, answer) for a short label.

    Sentences are not interpreted, because a wrong "step-free" does harm.
    """
    term = terms.find(label, ("access",))
    if term and term[0] == "access":
        return term[1], Answer.YES.value
    statement = parse_feature(label.strip(" ."))
    if terms.has_mapping(label) or ("access", statement.point) not in terms.ids:
        return None, None
    return statement.point, statement.answer


def _add_venue_parts(place: PlaceRow, parts: dict[str, list[Values]]) -> None:
    """Add a location's contacts and phones to one listing's venue. They get new IDs, as listings share locations."""
    for name, rows in parts.items():
        own = place.parts.setdefault(name, [])
        known = [row | {"oruk_id": None} for row in own]
        own += [
            row | {"oruk_id": uuid5(place.id, str(row["oruk_id"]))}
            for row in rows
            if row | {"oruk_id": None} not in known
        ]
