"""Map a service's venues, with their addresses, accessibility and closures.

A closure is an Open Referral UK 1.0 holiday schedule, which closes a service or changes its hours.
"""

from dataclasses import dataclass
from datetime import date, time, timedelta
from uuid import UUID, uuid5

from localoffer.imports.formats.base import derive_uuid, drop_empty, join_lines
from localoffer.imports.formats.oruk import records
from localoffer.imports.formats.oruk.parts import PartsMapper
from localoffer.imports.formats.oruk.records import Holiday
from localoffer.imports.formats.recurrence import as_text, days_between, describe_hours, describe_period
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Listing, PlaceRow, Values
from localoffer.imports.values.access import parse_feature
from localoffer.models import Answer, Season
from localoffer.models.taxonomy import FORMER_NAMES
from localoffer.oruk.send_text import (
    describe_access,
    strip_generated_text,
)

# A longer closure is not listed date by date.
LONGEST_CLOSURE = timedelta(days=3 * 366)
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
            closure = _read_closure(item)
            self.store_extra(item)
            if closure is None:
                continue
            # The service's own sessions go on at its other venues.
            owners: list[Listing | PlaceRow] = [place] if place and len(places) > 1 else [result, *places]
            shown = [
                _apply_closure(closure, schedules) for owner in owners if (schedules := owner.parts.get("schedules"))
            ]
            if not shown or not all(shown):
                note = _closure_as_schedule(closure, owners[0].id)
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


@dataclass(frozen=True, slots=True)
class Closure:
    """A period without the usual sessions. If it has `opens_at`, they run at that time instead."""

    first: date | None
    last: date | None
    opens_at: time | None = None
    closes_at: time | None = None

    @property
    def period(self) -> tuple[date, date] | None:
        """The first and last days, or None if the dates between them cannot be listed."""
        if self.first and self.last and timedelta(0) <= self.last - self.first <= LONGEST_CLOSURE:
            return self.first, self.last
        return None

    def __str__(self) -> str:
        state = f"Open {describe_hours(self.opens_at, self.closes_at)}" if self.opens_at else "Closed"
        return f"{state} {describe_period(self.first, self.last) or 'on some holidays'}."


def _read_closure(holiday: Holiday) -> Closure | None:
    """Return the closure or change of hours in a holiday schedule, or None if it has neither."""
    opens = holiday.prefer("opens_at", "open_at")
    first = holiday.start_date
    last = holiday.end_date
    if holiday.closed or (holiday.closed is None and not opens and (first or last)):
        return Closure(first, last)
    return Closure(first, last, opens, holiday.closes_at) if opens else None


def _apply_closure(closure: Closure, schedules: list[Values]) -> bool:
    """Cancel or move the sessions during `closure`, in place. Returns False if it must also be stated as text."""
    if closure.period is None:
        if closure.first or closure.last:
            schedules[:] = [as_text(item) if _may_overlap(closure, item) else item for item in schedules]
        return False
    is_shown = bool(schedules)
    for schedule in list(schedules):
        days = days_between(schedule, *closure.period) if schedule["opens_at"] else []
        if not days:
            is_shown = is_shown and not closure.opens_at and bool(schedule["opens_at"]) and schedule["interval"] == 1
            continue
        if closure.opens_at:
            if (closure.opens_at, closure.closes_at) == (schedule["opens_at"], schedule["closes_at"]):
                continue
            schedules.append(
                schedule
                | {
                    "oruk_id": uuid5(schedule["oruk_id"], str(closure)),
                    "dtstart": days[0],
                    "valid_from": days[0],
                    "valid_to": days[-1],
                    "opens_at": closure.opens_at,
                    "closes_at": closure.closes_at,
                    "description": "",
                }
            )
        schedule["except_dates"] = sorted({*schedule["except_dates"], *(day.isoformat() for day in days)})
    return is_shown


def _closure_as_schedule(closure: Closure, owner: UUID) -> Values:
    """Return a schedule that only describes `closure`. It has no end date, which would mark the listing as ended."""
    return {
        "oruk_id": uuid5(owner, str(closure)),
        **dict.fromkeys(("valid_from", "valid_to", "dtstart", "opens_at", "closes_at")),
        **dict.fromkeys(("freq", "byday", "bymonthday", "schedule_link", "attending_type", "notes"), ""),
        "interval": 1,
        "season": Season.ALL_YEAR.value,
        "except_dates": [],
        "description": str(closure),
    }


def _may_overlap(closure: Closure, schedule: Values) -> bool:
    first, last = sorted((closure.first or date.min, closure.last or date.max))
    return bool((schedule["valid_from"] or date.min) <= last and first <= (schedule["valid_to"] or date.max))
