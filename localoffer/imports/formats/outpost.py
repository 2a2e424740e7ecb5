"""Map Outpost's JSON, as served by Buckinghamshire's directory. See `outpost_csv` for its CSV export."""

from typing import Any
from uuid import UUID, uuid5

from localoffer.imports.formats import outpost_records as records
from localoffer.imports.formats.base import Mapper, derive_uuid, drop_empty, read_ages
from localoffer.imports.formats.oruk.places import access_point
from localoffer.imports.formats.oruk.records import select_answers
from localoffer.imports.formats.outpost_visibility import VISIBILITY_FIELDS, read_date, read_visibility
from localoffer.imports.formats.record import Record
from localoffer.imports.formats.recurrence import Rule, apply_rule, as_text
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Listing, OrganisationRow, PlaceRow, Values
from localoffer.lib.contacts import is_personal_name
from localoffer.models import Answer, Frequency, Referral, Season

# Fields that Outpost has and Open Referral UK does not.
OWN_FIELDS = frozenset(
    {"organisation", "send_needs", "target_directories", "local_offer", "needs_referral", "distance_away"}
)
FREQUENCIES = {"day": "DAILY", "week": "WEEKLY", "month": "MONTHLY", "year": "YEARLY"}


def is_outpost_service(value: dict[str, Any]) -> bool:
    has_visibility = "organization" not in value and not VISIBILITY_FIELDS.isdisjoint(value)
    return has_visibility or not OWN_FIELDS.isdisjoint(value)


def listing(value: dict[str, Any], *, terms: Terms, source: str) -> Listing:
    """Map one service. Raises InvalidRowError."""
    service = records.Service.read(value)
    return _Mapper(derive_uuid(source, "service", service.id), terms, source).listing(service)


class _Mapper(Mapper):
    def listing(self, service: records.Service) -> Listing:
        status, visible_to = read_visibility(service)
        values = self.values(service) | {"status": status.value}
        terms, unmapped = self.vocabulary_terms(service)
        result = Listing(
            id=self.id,
            source_id=service.id,
            values=values,
            organisation=self.organisation(service),
            places=[self.place(location) for location in service.locations] if "locations" in service.sent else None,
            parts=self.parts(service),
            terms=terms,
            categories=self.categories,
            visible_to=visible_to,
            hidden_contacts=[self.contact(contact) for contact in service.contacts if contact.visible is False],
        )
        if unmapped:
            values["unmapped_terms"] = unmapped
        self.store_extra(service.local_offer)
        values |= self.extra_values(service)
        return result

    def part_id(self, part: Record) -> UUID:
        return uuid5(self.id, part.path)

    def values(self, service: records.Service) -> Values:
        values = service.pick("name", "description", "url", "email")
        values |= read_ages(service, "min_age", "max_age")
        values["source_modified_at"] = service.updated_at
        if service.free:
            values["fees"] = "Free"
        if service.needs_referral is not None:
            values["referral"] = [Referral.ANY_PROFESSIONAL.value if service.needs_referral else Referral.SELF.value]
        return drop_empty(values)

    def organisation(self, service: records.Service) -> OrganisationRow | None:
        organisation = service.organisation
        if organisation is None:
            return None
        key = organisation.id
        if not organisation.name:
            # An unnamed organisation cannot be created, so store only its ID.
            self.extra["organisation"] = {"id": key} if isinstance(key, int | str) else {}
            return None
        values = organisation.pick("name", "description", "email")
        values |= {"website": organisation.url, "extra": organisation.extra()}
        organisation_id = derive_uuid(self.source, "organisation", organisation.name if key is None else key)
        return OrganisationRow(organisation_id, drop_empty(values))

    def vocabulary_terms(self, service: records.Service) -> tuple[list[tuple[str, str]], list[Values]]:
        matched: dict[tuple[str, str], None] = {}
        unmapped: list[Values] = []
        lists = (
            (service.taxonomies, "Outpost categories", ("topic", "need")),
            (service.send_needs, "Outpost needs", ("need", "topic")),
            (service.suitabilities, "Outpost suitabilities", ("need", "topic")),
        )
        for categories, vocabulary, vocabularies in lists:
            for category in categories:
                name = category.name or category.label
                if not name:
                    continue
                self.categories.append(name)
                code = self.terms.find(name, vocabularies)
                if code:
                    matched[code] = None
                elif not self.terms.has_mapping(name):
                    unmapped.append({"vocabulary": vocabulary, "name": name})
        return list(matched), unmapped

    def parts(self, service: records.Service) -> dict[str, list[Values]]:
        offer = service.local_offer
        answers = select_answers(offer.survey_answers)
        if offer.description:
            question = "How do you support children and young people with SEND?"
            answers.insert(0, {"question": question, "answer": offer.description})
        contacts = [
            self.contact(contact)
            for contact in service.contacts
            if contact.visible is not False and (contact.name or contact.title or contact.email or contact.phone)
        ]
        self.store_extra(*service.contacts, *service.cost_options)
        return {
            "schedules": [self.schedule(schedule) for schedule in service.regular_schedules],
            "cost_options": [self.cost(cost) for cost in service.cost_options],
            "contacts": contacts,
            "answers": answers,
        }

    def schedule(self, row: records.Schedule) -> Values:
        """Map opening times (a weekday alone), a one-off event (`dtstart` without `freq`) or a repeating event."""
        weekday = records.DAYS.get(row.weekday, "")
        rule = {name: row.sent.get(name) for name in records.RULE_FIELDS}
        unreadable = []
        days = dict.fromkeys(("dtstart", "until"))
        for name in days:
            try:
                days[name] = read_date(getattr(row, name))
            except ValueError:
                unreadable.append(name)
        first, until = days.values()
        freq = row.freq
        rule |= {"freq": FREQUENCIES.get(freq.casefold(), freq), "until": until and until.isoformat()}
        repeats = any(row.has(name) for name in ("freq", "byday", "bymonthday", "until", "count"))
        if not (first or rule["byday"] or rule["bymonthday"]):
            if str(rule["freq"]).upper() == Frequency.MONTHLY:
                unreadable = unreadable or ["freq"]  # nothing says which week of the month
            rule["byday"] = weekday
        if not (first or freq or rule["bymonthday"]) and str(rule["byday"])[:1].isalpha():
            rule["freq"] = Frequency.WEEKLY.value
        values: Values = {
            "oruk_id": self.part_id(row),
            "dtstart": first,
            "valid_from": first,
            "valid_to": None if repeats else first,
            "opens_at": row.opens_at,
            "closes_at": row.closes_at,
            "season": Season.ALL_YEAR.value,
            "description": "",
        }
        values = apply_rule(Rule.read(rule, row.path), values)
        if unreadable:
            row.keep(unreadable[0], "does not give a date, so the schedule is shown as text")
            values = as_text(values | {"freq": "", "interval": 1})
        self.store_extra(row)
        return values

    def cost(self, cost: records.Cost) -> Values:
        return {"oruk_id": self.part_id(cost), **cost.pick("option", "amount"), "amount_description": cost.cost_type}

    def contact(self, contact: records.Contact) -> Values:
        values: Values = {"oruk_id": self.part_id(contact)} | contact.pick("name", "title", "email", "phone")
        if is_personal_name(contact.name):
            values["is_personal"] = True  # being visible in Outpost is not evidence of consent
        return values

    def place(self, location: records.Location) -> PlaceRow:
        values = location.pick("name", "address_1", "city", "state_province", "postal_code", "country")
        values["location_type"] = "physical"
        # Treat a hidden location as confidential.
        values["mask_exact_address"] = location.mask_exact_address or location.visible is False
        values |= _read_point(location.geometry)
        values["extra"] = location.extra()
        location_id = uuid5(self.id, f"{location.path}.location")
        if isinstance(location.id, int | str):
            location_id = derive_uuid(self.source, "location", location.id)
        facts = [self.access_fact(fact) for fact in location.accessibilities]
        return PlaceRow(self.part_id(location), location_id, location=drop_empty(values), accessibility=facts)

    def access_fact(self, fact: records.Label) -> Values:
        label = fact.name or fact.label
        point, answer = access_point(label, self.terms)
        return {
            "oruk_id": self.part_id(fact),
            "point": point or "",
            "answer": answer or Answer.NOT_ASKED.value,
            "description": label,
        }


def _read_point(geometry: records.Geometry) -> Values:
    """Return the coordinates. Outpost sends 0, 0 for a location that was never geocoded."""
    named = dict(zip(("longitude", "latitude"), geometry.coordinates, strict=False))
    point = records.Point.read(named, geometry.at("coordinates"))
    pair = (point.longitude, point.latitude)
    if pair.count(None) == 1:
        geometry.warn("coordinates", "needs both a longitude and a latitude, so it was not used")
    return {} if None in pair or pair == (0, 0) else point.pick("latitude", "longitude")
