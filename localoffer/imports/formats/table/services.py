"""Convert the mapped rows of a table to Open Referral UK services, with one listing for a row per session."""

import re
from collections.abc import Iterator
from itertools import filterfalse
from typing import Any
from uuid import NAMESPACE_URL, uuid5

from django.core.exceptions import ValidationError

from localoffer.imports.formats.base import join_lines
from localoffer.imports.formats.oruk.records import DETAILS_KEY, SOURCE_ID_KEY
from localoffer.imports.formats.table import cells
from localoffer.imports.formats.table.access import build_facts, find_own_statements
from localoffer.imports.formats.table.columns import PLAIN_FIELDS, SESSION
from localoffer.imports.formats.table.dates import is_short_run
from localoffer.imports.formats.table.entry import AGES, PLACE, Entry
from localoffer.imports.formats.table.schedules import read_schedules
from localoffer.imports.formats.table.status import select_by_status
from localoffer.imports.formats.table.venues import Address
from localoffer.imports.formats.unsure import is_offer
from localoffer.imports.term_mapping import key
from localoffer.imports.types import OLD_URLS_KEY, PLACE_KEY
from localoffer.imports.values.access import Statement
from localoffer.imports.values.answers import CHARGES_APPLY
from localoffer.lib.values.prices import parse_price
from localoffer.listing_fields import nest_by_api_path
from localoffer.listings.provenance import NOTES_HEADING
from localoffer.models import Booking, Kind
from localoffer.models.services.choices import PLACE_TO_GO, TYPE_CHOICES
from localoffer.schedules.session_notes import build_age_values
from localoffer.taxonomy.sorts import is_place_category

LISTS = re.compile(r"\s*[;|]\s*|\s*,\s*|\n+")
BOOKING_VARIES = "You need to book for some sessions. Ask before you go."


class TableRow(dict[str, Any]):
    """A table's row as a service. `row` is its spreadsheet row number, and `has_key` is whether it has its own ID."""

    row = 0
    has_key = False


def build_services(entries: list[Entry], source: str) -> Iterator[TableRow]:
    """Yield one service for rows with the same key. A row that adds no session is yielded alone, as a duplicate."""
    # A row that is left out still had a page in the old directory.
    old_urls = [url for entry in entries for url in entry.old_urls if _is_same_service(entries[0], entry)]
    status, entries = select_by_status(entries)
    sessions = entries[:1]
    others = []
    seen = {entries[0].values((*SESSION, *PLACE, *AGES))} if entries[1:] else set()
    for entry in entries[1:]:
        session = entry.values((*SESSION, *PLACE, *AGES))
        if session not in seen and any(entry.values(SESSION)) and _is_same_service(entries[0], entry):
            seen.add(session)
            sessions.append(entry)
        else:
            others.append(entry)
    service = _build_service(sessions, source, status.value)
    if old_urls:
        service[OLD_URLS_KEY] = list(dict.fromkeys(old_urls))
    yield service
    for entry in others:
        yield _build_service([entry], source, status.value)


def derive_id(entry: Entry, source: str) -> str:
    """A row with no ID is identified by its name and postcode."""
    row_key = entry.fields.get("id") or "/".join(filter(None, map(entry.fields.get, ("name", "postcode")))) or entry.row
    return entry.earlier_id or str(uuid5(NAMESPACE_URL, f"{source}/{row_key}"))


def _is_same_service(first: Entry, other: Entry) -> bool:
    pairs = zip(first.values(("name", "organisation")), other.values(("name", "organisation")), strict=True)
    return all(one == two or not (one and two) for one, two in pairs)


def _distinct(entries: list[Entry], code: str) -> list[str]:
    return list(dict.fromkeys(entry.fields[code] for entry in entries if code in entry.fields))


def _build_service(entries: list[Entry], source: str, status: str) -> TableRow:
    first = entries[0]
    own_id = first.fields.get("id")
    name = next(iter(_distinct(entries, "name")), first.default_name)
    service = TableRow({"id": derive_id(first, source), "name": name, "status": status})
    service.row = first.row
    service.has_key = bool(own_id)
    service[SOURCE_ID_KEY] = own_id
    service |= nest_by_api_path({field.name: _read_plain(entries, code) for code, field in PLAIN_FIELDS.items()})
    service["fees"] = _read_fees(entries) or None
    service |= cells.read_contacts(entries, url=_single(entries, "url", "Website"))
    notes = [*cells.read_email_notes(entries)]
    if _does_booking_vary(entries):
        notes.append(BOOKING_VARIES)
    if notes:
        service["application_process"] = join_lines((service["application_process"], *notes))
    ages = [cells.read_ages(entry) for entry in entries]
    _add_ages(service, ages)
    _add_sessions(service, entries, ages, source)
    if any(map(cells.is_online, entries)):
        delivery = ["in_person", "online"] if "service_at_locations" in service else ["online"]
        service.setdefault("send", {})["delivery"] = delivery
    if _has_only_short_runs(service) and not _distinct(entries, "kind"):
        # Only an event leaves search once its dates have passed.
        service.setdefault("send", {})["kind"] = "event"
    for organisation in _distinct(entries, "organisation")[:1]:
        organisation_id = uuid5(NAMESPACE_URL, f"{source}/organisation/{key(organisation)}")
        service["organization"] = {"id": str(organisation_id), "name": organisation}
    kinds = _distinct(entries, "kind")
    if kinds and _is_place_to_go(kinds[0]):
        service[PLACE_KEY] = True
    place_types = filterfalse(_is_place_to_go, filter(is_place_category, kinds))
    if terms := [*_split_list(entries, "terms"), *place_types]:
        service["attributes"] = [{"taxonomy_term": {"name": term}} for term in terms]
    if languages := _split_list(entries, "languages"):
        service["languages"] = [{"name": language} for language in languages]
    for entry in reversed(entries):
        service |= entry.rest
    service |= _join_notes(entries)
    return service


def _is_place_to_go(kind: str) -> bool:
    return key(kind) == key(PLACE_TO_GO)


def _join_notes(entries: list[Entry]) -> dict[str, str]:
    """Return the notes of all a listing's rows, since any of them may say that a session is full."""
    notes: dict[str, list[str]] = {}
    for entry in entries:
        for heading in filter(NOTES_HEADING.search, entry.rest):
            notes.setdefault(heading, []).append(entry.rest[heading])
    return {heading: "\n".join(dict.fromkeys(texts)) for heading, texts in notes.items()}


def _has_only_short_runs(service: TableRow) -> bool:
    owners = (service, *service.get("service_at_locations", ()))
    schedules = [schedule for owner in owners for schedule in owner.get("schedules", ()) if not is_offer(schedule)]
    return bool(schedules) and all(map(is_short_run, schedules))


def _read_fees(entries: list[Entry]) -> str:
    """Join the rows' prices as alternatives. On a line of its own, “Free” would make the whole listing free."""
    costs = list(dict.fromkeys(filter(None, map(cells.read_cost, entries))))
    are_prices = all(cost.startswith(("£", CHARGES_APPLY)) or parse_price(cost) is not None for cost in costs)
    return (" or " if are_prices else "\n").join(costs)


def _does_booking_vary(entries: list[Entry]) -> bool:
    """Return whether one session has an answer about booking that another may not share."""
    answers = _distinct(entries, "booking")
    has_own_instructions = any("application" in entry.fields and "booking" not in entry.fields for entry in entries)
    return len(answers) > 1 or (answers == [Booking.TURN_UP.label] and has_own_instructions)


def _read_plain(entries: list[Entry], code: str) -> Any:
    """Return a plain field's value. Long text is joined from all the rows."""
    field = PLAIN_FIELDS[code]
    if field.type == "long_text":
        return "\n".join(_distinct(entries, code)) or None
    if code == "booking" and _does_booking_vary(entries):
        return None
    text = _single(entries, code, field.label)
    if code == "kind" and text and _is_place_to_go(text):
        return Kind.ACTIVITY.value
    if code == "kind" and text and is_place_category(text):
        return None  # a type such as "Days out" is read as a category
    try:
        return text and cells.parse_value(text, field)
    except (KeyError, ValueError, ValidationError):
        choices = dict(TYPE_CHOICES) if code == "kind" else field.choices
        advice = f". Use one of: {', '.join(choices.values())}" if field.type == "choice" else ""
        entries[0].warn(field.label, f"“{str(text)[:40]}” could not be read, so it is not published{advice}")
        return None


def _single(entries: list[Entry], code: str, label: str) -> str | None:
    """Return the first value of a field that a listing has only once, and warn about any other."""
    value = next(iter(_distinct(entries, code)), None)
    for entry in entries[1:]:
        if entry.fields.get(code, value) != value:
            entry.warn(label, f"“{entry.fields[code][:40]}” was not used, because an earlier row has another")
    return value


def _split_list(entries: list[Entry], code: str) -> list[str]:
    return list(dict.fromkeys(name for cell in _distinct(entries, code) for name in LISTS.split(cell) if name))


def _add_ages(service: TableRow, ages: list[cells.Ages]) -> None:
    """Set the range that covers every session. Ages that need their wording go in the eligibility description."""
    stated = [age for age in ages if age.is_stated]
    for name, limits, widest in (
        ("minimum_age", [age.limits.minimum for age in stated], min),
        ("maximum_age", [age.limits.maximum for age in stated], max),
    ):
        if limits and None not in limits:
            service[name] = widest(limit for limit in limits if limit is not None)
    if with_plan := [age.limits.maximum_with_plan for age in stated if age.limits.maximum_with_plan]:
        service.setdefault("send", {})["maximum_age_with_plan"] = max(with_plan)
    lines = (service["eligibility_description"], *dict.fromkeys(age.text for age in ages))
    service["eligibility_description"] = "\n".join(filter(None, lines)) or None


def _add_sessions(service: TableRow, entries: list[Entry], ages: list[cells.Ages], source: str) -> None:
    """Set the venues and schedules. With several venues, each has its own schedules."""
    has_venue = any(map(cells.has_venue, entries))
    places: dict[tuple[str, ...], dict[str, Any]] = {}
    online: set[tuple[str, ...]] = set()
    venue_access: dict[str, list[Statement]] = {}
    for entry, details in zip(entries, _read_session_details(entries, ages), strict=True):
        schedules = read_schedules(entry)
        # A later row may leave out the venue, or the parts of it that are the same.
        parts = entry.values(PLACE)
        known = (known for known in reversed(places) if all(a in ("", b) for a, b in zip(parts, known, strict=True)))
        place_key = next(known, parts)
        place = places.setdefault(place_key, {"schedules": []})
        if cells.is_online(entry):
            online.add(place_key)
        shared_values: dict[str, Any] = {}
        if has_venue and cells.is_online(entry):
            details["is_online"] = True
        elif place_key in online:
            shared_values["attending_type"] = "Online"
        if details:
            shared_values[DETAILS_KEY] = details
        place["schedules"] += [schedule | shared_values for schedule in filterfalse(is_offer, schedules)]
        place["schedules"] += [offer for offer in filter(is_offer, schedules) if offer not in place["schedules"]]
        if cells.has_venue(entry) and place_key not in online and "location" not in place:
            place["location"] = _build_location(entry, source)
            venue_access[place["location"]["id"]] = entry.venue_access or []
        _add_own_access(service, place, entry, venue_access)
        if "location" in place and entry.is_confidential:
            place["location"]["mask_exact_address"] = True
    venues = [place for place in places.values() if "location" in place]
    shared = [place for place in places.values() if "location" not in place or len(places) == 1]
    service["schedules"] = [schedule for place in shared for schedule in place.pop("schedules")]
    if venues:
        service["service_at_locations"] = venues


def _read_session_details(entries: list[Entry], ages: list[cells.Ages]) -> Iterator[dict[str, Any]]:
    """Yield each row's ages and cost, where the rows differ."""
    ages_differ = len({age for age in ages if age.is_stated}) > 1
    costs_differ = len(_distinct(entries, "fees")) > 1
    for entry, age in zip(entries, ages, strict=True):
        details: dict[str, Any] = {}
        if ages_differ and age.is_stated:
            details["ages"] = build_age_values(age.limits, age.text)
        if costs_differ and "fees" in entry.fields:
            details["cost"] = cells.format_cost(entry.fields["fees"])
        yield details


def _add_own_access(
    service: TableRow, place: dict[str, Any], entry: Entry, venue_access: dict[str, list[Statement]]
) -> None:
    """Add the accessibility that is true only of this listing, as text beside its venue or else in its description."""
    owner: dict[str, Any] = service
    shown = []
    if "location" in place:
        owner = place
        shown = venue_access[place["location"]["id"]]
    if own := find_own_statements(entry, shown):
        line = f"Accessibility: {'; '.join(own)}"
        description = owner.get("description") or ""
        if line not in description:
            owner["description"] = join_lines((description, line))


def _build_location(entry: Entry, source: str) -> dict[str, Any]:
    fields = cells.read_address(entry)
    venue_id = entry.venue_id or Address.from_entry(entry).derive_id(source)
    lines = (line.strip(" ,") for line in fields["address"].splitlines())
    address = {
        "address_1": ", ".join(filter(None, lines)),
        "city": fields["city"] or None,
        "postal_code": fields["postcode"],
        "address_type": "physical",
    }
    location: dict[str, Any] = {
        "id": str(venue_id),
        "name": None if fields["place"].casefold() in cells.NO_ADDRESS else fields["place"],
        "location_type": "physical",
        "addresses": [address],
        "mask_exact_address": False,
        **cells.read_point(entry),
    }
    if entry.venue_access is not None:
        location["accessibility"] = build_facts(entry.venue_access, location["id"])
    return location
