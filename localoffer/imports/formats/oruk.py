"""Map Open Referral UK 3.0 services, including HSDS 3.0 fields and Signpost's `send` extension."""

from collections.abc import Iterable
from dataclasses import replace
from decimal import Decimal
from typing import Any
from uuid import UUID, uuid5

from localoffer.imports.formats.base import Mapper, derive_uuid
from localoffer.imports.formats.closures import apply_closure, closure_as_schedule, read_closure
from localoffer.imports.formats.recurrence import read_rule
from localoffer.imports.formats.row import InvalidRowError, Row
from localoffer.imports.term_mapping import Terms, vocabularies_for
from localoffer.imports.types import Listing, OrganisationRow, PlaceRow, Values
from localoffer.lib.contacts import is_personal_name
from localoffer.lib.formatting import format_waiting
from localoffer.lib.phone_numbers import normalize_numbers
from localoffer.lib.tokens import opaque_id
from localoffer.listing_fields import API_FIELDS
from localoffer.models import Answer, CheckedBy, LocationType, Payer, Season
from localoffer.models.taxonomy import FORMER_NAMES
from localoffer.oruk.send_text import (
    describe_access,
    describe_release_1_waiting,
    describe_schedule,
    strip_generated_text,
)

# Fields found only on organisations, taxonomies and terms.
NON_SERVICE_FIELDS = ("website", "organization_identifiers", "parent_organization_id", "services", "taxonomy", "term_uri", "version")  # fmt: skip
SOURCE_ID_KEY = "id at the source"  # set by `table.services`
# Accessibility labels that mean "partly", with their access point code.
PARTLY = {"partial wheelchair access": "step_free", "partially wheelchair accessible": "step_free"}


def listing(value: dict[str, Any], *, terms: Terms, source: str) -> Listing:
    """Map one service. Raises InvalidRowError."""
    row = Row(_as_service(value))
    stated = row.identifier("id")
    if stated is None:
        raise InvalidRowError("id", "is missing", code="required")
    if "status" not in row and any(name in row for name in NON_SERVICE_FIELDS):
        raise InvalidRowError(
            "status", "is missing: this looks like an organisation or a term, not a service", code="not_a_service"
        )
    row.keep(SOURCE_ID_KEY, reason="")
    key = stated if isinstance(stated, UUID) else derive_uuid(source, "service", stated)
    if SOURCE_ID_KEY in value and not value[SOURCE_ID_KEY]:
        # For a CSV row with no ID, `key` is derived from the name and postcode, which may be confidential.
        opaque_key = opaque_id(key, of="listing-of-a-table")
        return replace(_Mapper(row, opaque_key, terms, source).listing(), source_id=str(key))
    result = _Mapper(row, key, terms, source).listing()
    result.source_id = str(stated)[:255]
    return result


def _as_service(value: dict[str, Any]) -> dict[str, Any]:
    """Convert a service_at_location object to a service with that one location."""
    service = value.get("service")
    if not isinstance(service, dict) or "name" in value:
        return value
    place = {name: inner for name, inner in value.items() if name != "service"}
    return {**service, "service_at_locations": [place]}


class _Mapper(Mapper):
    def __init__(self, row: Row, key: UUID, terms: Terms, source: str) -> None:
        super().__init__(row, key, terms)
        self.source = source
        self.place_ids: dict[UUID | str | None, PlaceRow] = {}
        self.place_holidays: list[tuple[Row, PlaceRow | None]] = []

    def listing(self) -> Listing:
        row = self.row
        send = row.object("send") or Row({}, "send")
        values = _strip_generated_wait(self.values(send))
        terms, unmapped = self.vocabulary_terms()
        organisation = self.organisation()
        result = Listing(
            id=self.id,
            source_id=str(self.id),
            values=values,
            organisation=organisation,
            organisation_id=self.shared_id(row, "organization_id", "organisation"),
            places=self.places() if "service_at_locations" in row.value else None,
            parts=self.parts(row),
            terms=terms,
        )
        self.apply_closures(result)
        for name, fields in (("languages", self.languages), ("service_areas", self.areas)):
            if name in row.value:
                result.parts[name] = fields(row)
        if "answers" in send.value:
            result.parts["answers"] = self.answers(send)
        if unmapped is not None:
            values["unmapped_terms"] = unmapped
        self.store_extra(send)
        values |= self.extra_values()
        return result

    def part_id(self, row: Row) -> UUID:
        """Return the ID of a child row. One that is not a UUID may be unique only within its list."""
        key = row.identifier("id")
        if isinstance(key, UUID):
            return key
        return uuid5(self.id, f"{row.path.rpartition('[')[0]}/{key}" if key else row.path)

    def shared_id(self, row: Row, field: str, kind: str) -> UUID | None:
        """Return the ID of a record that several services can refer to."""
        key = row.identifier(field)
        return derive_uuid(self.source, kind, key) if isinstance(key, str) else key

    def values(self, send: Row) -> Values:
        row = self.row
        name = row.name()
        checked = send.object("checked") or Row({}, "send.checked")
        values = self.plain_values(send) | {
            "name": name,
            "assured_date": row.day("assured_date"),
            "assurer_email": row.email("assurer_email"),
            "source_modified_at": row.moment("last_modified"),
            "checked_on": checked.day("on"),
            "checked_by": checked.choice("by", CheckedBy),
            "checked_role": checked.text("role", 200),
        }
        values["minimum_age"], values["maximum_age"] = row.ages("minimum_age", "maximum_age")
        values["fees"] = _join_lines((row.text("fees_description"), values["fees"]))
        values["application_process"] = _join_lines((values["application_process"], self.required_documents()))
        self.store_extra(checked)
        return _drop_empty(values)

    def plain_values(self, send: Row) -> Values:
        """Read the fields in `listing_fields`, from the service, `send` or a group in `send`."""
        values: Values = {}
        groups: dict[str, Row] = {}
        for field in API_FIELDS:
            match field.api_path:
                case [key]:
                    values[field.name] = self.row.field(key, field)
                case ["send", key]:
                    values[field.name] = send.field(key, field)
                case ["send", group, key]:
                    groups[group] = groups.get(group) or send.object(group) or Row({}, send.at(group))
                    values[field.name] = groups[group].field(key, field)
        for row in groups.values():
            self.store_extra(row)
        return values

    def required_documents(self) -> str:
        documents = []
        for item in self.row.objects("required_documents"):
            documents.append(" ".join(filter(None, (item.text("document"), item.url("uri")))))
            item.raw("id")
            self.store_child_extra(item)
        return f"Documents you need: {'; '.join(filter(None, documents))}" if any(documents) else ""

    def organisation(self) -> OrganisationRow | None:
        row = self.row.object("organization")
        if row is None or not row.value:
            return None
        identifiers = []
        for item in row.objects("organization_identifiers"):
            number, kind = item.text("identifier", 255), item.text("identifier_type", 100)
            if number:
                identifiers.append(
                    {
                        "oruk_id": self.part_id(item),
                        "identifier_scheme": item.text("identifier_scheme", 100) or "",
                        "identifier_type": kind or "",
                        "identifier": number,
                    }
                )
        key = self.shared_id(row, "id", "organisation")
        values = _drop_empty(
            {
                "name": row.text("name", 255),
                "description": row.text("description"),
                "email": row.email("email"),
                "website": row.url("website") or row.url("url"),
                "uri": row.url("uri"),
                "logo": row.url("logo"),
                "parent_organization_id": self.shared_id(row, "parent_organization_id", "organisation"),
            }
        )
        if "name" not in values:
            self.row.keep("organization")
            return None
        if extra := row.extra():
            values["extra"] = extra
        return OrganisationRow(key or uuid5(self.id, "organization"), values, identifiers)

    def vocabulary_terms(self) -> tuple[list[tuple[str, str]] | None, list[Values] | None]:
        """Return (matched terms, unmapped terms), or (None, None) if the row has no `attributes`."""
        if "attributes" not in self.row.value:
            return None, None
        matched: dict[tuple[str, str], None] = {}
        unmapped: list[Values] = []
        for attribute in self.row.objects("attributes"):
            attribute.raw("id"), attribute.raw("link_id")
            attribute.raw("link_type"), attribute.raw("link_entity"), attribute.raw("value")
            term_id = self.shared_id(attribute, "taxonomy_term_id", "term")
            term = attribute.object("taxonomy_term")
            if term is None:
                if term_id:
                    unmapped.append({"id": str(term_id)})
                continue
            name = term.text("name", 255) or term.text("term", 255)
            taxonomy = term.text("taxonomy", 255) or term.text("vocabulary", 255) or ""
            key = self.shared_id(term, "id", "term") or term_id
            code = self.terms.find(name, vocabularies_for(taxonomy)) if name else None
            if code:
                matched[code] = None
            elif (name and not self.terms.has_mapping(name)) or (key and not name):
                unmapped.append(_drop_empty({"vocabulary": taxonomy, "name": name, "id": str(key) if key else None}))
        return list(matched), unmapped

    def parts(self, row: Row) -> dict[str, list[Values]]:
        """Map the schedules, costs, contacts and phones of a service or service_at_location."""
        parts: dict[str, list[Values]] = {}
        if "schedules" in row.value:
            parts["schedules"] = [self.schedule(item) for item in row.objects("schedules")]
        if "cost_options" in row.value:
            parts["cost_options"] = [self.cost(item) for item in row.objects("cost_options")]
        return parts | self.contact_parts(row)

    def contact_parts(self, row: Row) -> dict[str, list[Values]]:
        """Map the contacts and phones of a service, service_at_location or location."""
        parts: dict[str, list[Values]] = {}
        phones = [phone for phone in (self.phone(item) for item in row.objects("phones")) if phone]
        own = {number for phone in phones for number in normalize_numbers(phone["number"])}
        contacts: list[Values] = []
        if "contacts" in row.value:
            for item in row.objects("contacts"):
                contacts += self.contact(item, phones, own)
            parts["contacts"] = contacts
        if "phones" in row.value or phones:
            parts["phones"] = phones
        return parts

    def schedule(self, row: Row) -> Values:
        send = row.object("send") or Row({}, row.at("send"))
        season, cancelled = send.choice("season", Season) or Season.ALL_YEAR.value, send.days("except")
        values = {
            "oruk_id": self.part_id(row),
            "valid_from": row.day("valid_from"),
            "valid_to": row.day("valid_to"),
            "dtstart": row.day("dtstart"),
            "opens_at": row.clock("opens_at"),
            "closes_at": row.clock("closes_at"),
            "season": season,
            "except_dates": cancelled,
            "description": row.text("description") or "",
            "schedule_link": row.url("schedule_link") or "",
            "attending_type": row.text("attending_type", 255) or "",
            "notes": strip_generated_text(row.text("notes") or "", describe_schedule(season, cancelled)),
        }
        values = read_rule(row, values)
        self.store_extra(send)
        self.store_child_extra(row)
        return values

    def apply_closures(self, result: Listing) -> None:
        """Apply the holiday schedules of the service and its venues to the sessions that they cover."""
        places = result.places or []
        entries = [
            (item, self.place_ids.get(item.identifier("service_at_location_id")))
            for item in self.row.objects("holiday_schedules")
        ]
        for item, place in (*entries, *self.place_holidays):
            closure = read_closure(item)
            item.raw("id")
            self.store_child_extra(item)
            if closure is None:
                continue
            # The service's own sessions go on at its other venues.
            owners: list[Listing | PlaceRow] = [place] if place and len(places) > 1 else [result, *places]
            shown = [
                apply_closure(closure, schedules) for owner in owners if (schedules := owner.parts.get("schedules"))
            ]
            if not shown or not all(shown):
                note, schedules = (
                    closure_as_schedule(closure, owners[0].id),
                    owners[0].parts.setdefault("schedules", []),
                )
                if note not in schedules:
                    schedules.append(note)
            if closure.period is None:
                item.warn(
                    "end_date", "the period is incomplete or too long, so the times are shown as text, without dates"
                )

    def cost(self, row: Row) -> Values:
        send = row.object("send") or Row({}, row.at("send"))
        amount = row.number("amount", 0, 10_000_000)
        currency = row.text("currency", 10)
        if currency and currency.upper() != "GBP":
            row.keep("currency")
        values = {
            "oruk_id": self.part_id(row),
            "option": row.text("option", 255) or "",
            "amount": None if amount is None else Decimal(str(amount)).quantize(Decimal("0.01")),
            "amount_description": row.text("amount_description", 255) or "",
            "payer": send.choice("for", Payer) or "",
            "valid_from": row.day("valid_from"),
            "valid_to": row.day("valid_to"),
        }
        self.store_extra(send)
        self.store_child_extra(row)
        return values

    def contact(self, row: Row, phones: list[Values], listing_numbers: set[str]) -> list[Values]:
        """Map one contact.

        A named person and their numbers stay private until their consent is recorded. Numbers in `listing_numbers`, which the
        listing also gives, are not treated as personal. A team contact keeps its first number if that is a plain
        voice line, and its other numbers are appended to `phones`.
        """
        own = [phone for phone in (self.phone(item) for item in row.objects("phones")) if phone]
        title = row.text("title", 255) or row.text("department", 255) or ""
        name = row.text("name", 255) or ""
        values = {
            "oruk_id": self.part_id(row),
            "name": name,
            "title": title,
            "email": row.email("email") or "",
            "phone": "",
        }
        stated = row.phone("phone") or ""
        self.store_child_extra(row)
        if not is_personal_name(name):
            first = own.pop(0) if own and not own[0]["extension"] and own[0]["type"] in ("", "voice") else None
            phones += [phone | {"description": phone["description"] or title or name} for phone in own]
            team_contact = values | {"phone": first["number"] if first else stated}
            return [team_contact] if any(team_contact[item] for item in ("name", "title", "email", "phone")) else []
        personal_phones = [phone for phone in own if not normalize_numbers(phone["number"]) <= listing_numbers]
        if not own and stated and not normalize_numbers(stated) <= listing_numbers:
            personal_phones = [{"number": stated, "extension": ""}]
        person = values | {"is_personal": True}
        more = [
            person | {"oruk_id": phone["oruk_id"], "email": "", "phone": _with_extension(phone)}
            for phone in personal_phones[1:]
        ]
        return [person | {"phone": _with_extension(personal_phones[0]) if personal_phones else ""}, *more]

    def phone(self, row: Row) -> Values:
        """Map a phone, or return an empty dict if it has no number."""
        number = row.phone("number")
        extension = row.raw("extension")
        values = {
            "oruk_id": self.part_id(row),
            "number": number,
            "extension": str(extension)[:20] if isinstance(extension, str | int) and extension is not True else "",
            "type": row.text("type", 30) or "",
            "description": row.text("description", 255) or "",
        }
        self.store_child_extra(row)
        return values if number else {}

    def store_child_extra(self, row: Row) -> None:
        for link in (
            "service_id",
            "service_at_location_id",
            "location_id",
            "organization_id",
            "contact_id",
            "phone_id",
        ):
            row.raw(link)
        self.store_extra(row)

    def languages(self, row: Row) -> list[Values]:
        languages = []
        for item in row.objects("languages"):
            values = {
                "oruk_id": self.part_id(item),
                "code": (item.text("code", 20) or item.text("language", 20) or "").lower(),
                "name": item.text("name", 100) or "",
            }
            self.store_child_extra(item)
            if values["code"] or values["name"]:
                languages.append(values)
        return languages

    def areas(self, row: Row) -> list[Values]:
        areas = []
        for item in row.objects("service_areas"):
            other = item.text("service_area")
            values = {
                "oruk_id": self.part_id(item),
                "name": item.text("name") or other or "",
                "extent": item.text("extent") or "",
                "extent_type": item.text("extent_type", 100) or "",
                "uri": item.url("uri") or "",
            }
            self.store_child_extra(item)
            areas.append(values)
        return areas

    def answers(self, send: Row) -> list[Values]:
        answers = []
        for item in send.objects("answers"):
            question, answer = item.text("question"), item.text("answer")
            self.store_extra(item)
            if question and answer:
                answers.append({"question": question, "answer": answer})
        return answers

    def places(self) -> list[PlaceRow]:
        places = []
        for row in self.row.objects("service_at_locations"):
            location = row.object("location")
            named, key_here = self.shared_id(row, "location_id", "location"), self.part_id(row)
            venue_parts: dict[str, list[Values]] = {}
            if location is not None and location.value:
                key = self.shared_id(location, "id", "location") or named or uuid5(self.id, location.path)
                values, facts, venue_parts = self.location(location)
            elif named:
                key, values, facts = named, None, None
            else:
                row.keep("location")
                self.store_child_extra(row)
                continue
            place = PlaceRow(
                id=key_here,
                location_id=key,
                values={"description": row.text("description") or ""},
                location=values,
                accessibility=facts,
                parts=self.parts(row),
            )
            _add_venue_parts(place, venue_parts)
            if (stated := row.identifier("id")) is not None:
                self.place_ids[stated] = place
            self.place_holidays += [(item, place) for item in row.objects("holiday_schedules")]
            self.store_child_extra(row)
            places.append(place)
        return places

    def location(self, row: Row) -> tuple[Values, list[Values] | None, dict[str, list[Values]]]:
        """Return a location's values, its access facts, and its contacts and phones."""
        send = row.object("send") or Row({}, row.at("send"))
        values: Values = {
            "name": row.text("name", 255),
            "description": _join_lines((row.text("description"), row.text("transportation"), row.url("url"))),
            "latitude": row.degrees("latitude", 90),
            "longitude": row.degrees("longitude", 180),
            "external_identifier": row.text("external_identifier", 255),
            "external_identifier_type": row.text("external_identifier_type", 100),
            "mask_exact_address": row.boolean("mask_exact_address") or send.boolean("mask_exact_address"),
        } | self.address(row)
        kind = row.choice("location_type", LocationType)
        if kind is None:
            somewhere = ("address_1", "city", "postal_code", "name", "latitude")
            kind = "physical" if any(values.get(name) is not None for name in somewhere) else "virtual"
        values["location_type"] = kind
        if (values["latitude"] is None) != (values["longitude"] is None) or (
            values["latitude"],
            values["longitude"],
        ) == (0, 0):
            # A single coordinate, or 0, 0 from a location that was never geocoded, is not usable.
            row.keep("latitude")
            row.keep("longitude")
            values["latitude"] = values["longitude"] = None
        facts = None
        if "accessibility" in row.value:
            facts = [self.access_fact(item) for item in row.objects("accessibility")]
        self.store_extra(send)
        row.raw("organization_id")
        # A confidential venue's own phone number could be used to find it.
        parts = {} if values["mask_exact_address"] else self.contact_parts(row)
        if extra := row.extra():
            values["extra"] = extra
        return _drop_empty(values), facts, parts

    def address(self, row: Row) -> Values:
        """Map the first address, preferring a physical one. Any others go in `extra`."""
        addresses = row.objects("addresses")
        kinds = {id(item): item.choice("address_type", LocationType) for item in addresses}
        addresses.sort(key=lambda item: kinds[id(item)] != "physical")
        if not addresses:
            return {}
        first = addresses[0]
        street = ", ".join(dict.fromkeys(filter(None, (first.text(f"address_{line}", 255) for line in (1, 2, 3, 4)))))
        if len(street) > 255:
            street = first.text("address_1", 255) or ""
            for line in (2, 3, 4):
                first.keep(f"address_{line}")
        values = {
            "address_id": self.shared_id(first, "id", "address"),
            "attention": first.text("attention", 255),
            "address_1": street or None,
            "city": first.text("city", 255),
            "region": first.text("region", 255),
            "state_province": first.text("state_province", 255),
            "postal_code": first.text("postal_code", 20),
            "country": first.text("country", 100),
        }
        self.store_child_extra(first)
        for other in addresses[1:]:
            self.extra[other.path] = other.value
        return values

    def access_fact(self, row: Row) -> Values:
        send = row.object("send") or Row({}, row.at("send"))
        other = row.text("accessibility")
        description = row.text("description") or other or ""
        point_code = send.text("point") or ""
        point = point_code if ("access", point_code) in self.terms.ids else access_point(point_code, self.terms)[0]
        answer = send.choice("answer", Answer)
        if point is None:  # an access point that another council added
            send.keep("point")
            point, implied_answer = access_point(description, self.terms)
            answer = answer or implied_answer
        names = [known.get(("access", point or ""), "") for known in (self.terms.public_names, FORMER_NAMES)]
        values = {
            "oruk_id": self.part_id(row),
            "point": point or "",
            "answer": answer or Answer.NOT_ASKED.value,
            "description": description,
            "details": strip_generated_text(
                row.text("details") or "", *(describe_access(name, answer or Answer.NOT_ASKED) for name in names)
            ),
            "url": row.url("url") or "",
            "checked_on": send.day("checked_on"),
        }
        self.store_extra(send)
        self.store_child_extra(row)
        return values


def access_point(label: str, terms: Terms) -> tuple[str | None, str | None]:
    """Return the (access point code, answer) for a short label.

    Sentences are not interpreted, because a wrong "step-free" does harm.
    """
    if point := PARTLY.get(label.casefold().strip(" .")):
        return point, Answer.PARTLY.value
    term = terms.find(label, ("access",))
    return (term[1], Answer.YES.value) if term and term[0] == "access" else (None, None)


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


def _join_lines(texts: Iterable[str | None]) -> str:
    return "\n".join(dict.fromkeys(filter(None, texts)))


def _with_extension(phone: Values) -> str:
    number, extension = phone["number"], phone["extension"]
    return f"{number} ext. {extension}" if extension else number


def _strip_generated_wait(values: Values) -> Values:
    """Remove the text that a Signpost feed generates from `send.waiting` from `wait_time`."""
    waiting = [values.get(f"waiting_{name}") for name in ("open", "weeks", "as_of")]
    own = strip_generated_text(
        values.pop("wait_time", ""), format_waiting(*waiting), describe_release_1_waiting(*waiting)
    )
    return values | ({"wait_time": own} if own else {})


def _drop_empty(values: Values) -> Values:
    return {name: value for name, value in values.items() if value not in (None, "", [])}
