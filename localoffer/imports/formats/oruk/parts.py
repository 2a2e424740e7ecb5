"""Map the schedules, costs, contacts and phones of a service or venue."""

from collections.abc import Iterable
from uuid import UUID, uuid5

from localoffer.imports.formats.base import Mapper
from localoffer.imports.formats.oruk import records
from localoffer.imports.formats.recurrence import apply_rule
from localoffer.imports.formats.stated_dates import OTHER_CELLS
from localoffer.imports.formats.unsure import SOURCE_WORDS, mark_offer, mark_unsure
from localoffer.imports.formats.warnings import ImportWarnings
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Values
from localoffer.lib.contacts import is_personal_name
from localoffer.models import Season
from localoffer.oruk.send_text import (
    describe_schedule,
    strip_generated_text,
)
from localoffer.schedules.session_notes import extract_details, read_cost
from localoffer.schedules.yearly_limits import YearlyLimits
from signpost.phones.recogniser import normalize_numbers


class PartsMapper(Mapper):
    def part_id(self, part: records.Part) -> UUID:
        """Return the ID of a child row. One that is not a UUID may be unique only within its list."""
        if isinstance(part.id, UUID):
            return part.id
        return uuid5(self.id, f"{part.path.rpartition('[')[0]}/{part.id}" if part.id else part.path)

    def part(self, part: records.Part, *names: str) -> Values:
        """Return a child row's ID and the fields that need no mapping, and store its unpublished fields."""
        self.store_extra(part)
        return {"oruk_id": self.part_id(part)} | part.pick(*names)

    def parts(self, owner: records.WithSchedules) -> dict[str, list[Values]]:
        """Map the schedules, costs, contacts and phones of a service or service_at_location."""
        parts: dict[str, list[Values]] = {}
        if "schedules" in owner.sent:
            parts["schedules"] = [self.schedule(schedule) for schedule in owner.schedules]
        if "cost_options" in owner.sent:
            parts["cost_options"] = [self.cost(cost) for cost in owner.cost_options]
        return parts | self.contact_parts(owner)

    def contact_parts(self, owner: records.WithContacts) -> dict[str, list[Values]]:
        """Map the contacts and phones of a service, service_at_location or location."""
        parts: dict[str, list[Values]] = {}
        phones = self.phones(owner.phones)
        own = {number for phone in phones for number in normalize_numbers(phone["number"])}
        if "contacts" in owner.sent:
            parts["contacts"] = [row for contact in owner.contacts for row in self.contact(contact, phones, own)]
        if "phones" in owner.sent or phones:
            parts["phones"] = phones
        return parts

    def schedule(self, schedule: records.Schedule) -> Values:
        send = schedule.send
        season = send.season or Season.ALL_YEAR.value
        limits = YearlyLimits(send.months, bool(send.skips_bank_holidays))
        values: Values = {
            "oruk_id": self.part_id(schedule),
            **schedule.pick("valid_from", "valid_to", "dtstart", "opens_at", "closes_at"),
            "season": season,
            "except_dates": send.cancelled,
            **limits._asdict(),
            **schedule.pick("description", "schedule_link", "attending_type"),
            "notes": strip_generated_text(schedule.notes, describe_schedule(season, send.cancelled, limits)),
        }
        values = apply_rule(schedule, values)
        if check := schedule.time_check:
            schedule.leave(SOURCE_WORDS)
            with ImportWarnings():  # discarded, because the reason covers them
                guesses = [self.schedule(guess) for guess in check.guesses]
            values = mark_unsure(values, check.words, guesses, check.reason)
            if check.is_extra:
                values = mark_offer(values)
        elif schedule.source_words:
            values["time_check"] = {"words": schedule.source_words}
        if schedule.other_cells:
            values[OTHER_CELLS] = {cell.heading: cell.text for cell in schedule.other_cells}
        self.store_extra(send, schedule)
        return _add_details(schedule, values)

    def cost(self, cost: records.Cost) -> Values:
        if cost.currency.upper() not in ("", "GBP"):
            cost.keep("currency")
        self.store_extra(cost.send)
        values = self.part(cost, "option", "amount", "amount_description", "valid_from", "valid_to")
        return values | {"payer": cost.send.payer}

    def contact(self, contact: records.Contact, phones: list[Values], listing_numbers: set[str]) -> list[Values]:
        """Map one contact.

        A named person and their numbers stay private until their consent is recorded. Numbers in `listing_numbers`, which the
        listing also gives, are not treated as personal. A team contact keeps its first number if that is a plain
        voice line, and its other numbers are appended to `phones`.
        """
        own = self.phones(contact.phones)
        title = contact.prefer("title", "department")
        name = contact.name
        stated = contact.phone
        values = self.part(contact, "name", "email") | {"title": title, "phone": ""}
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

    def phones(self, phones: list[records.Phone]) -> list[Values]:
        """Map the phones that have a number."""
        rows = [self.part(phone, "number", "extension", "type", "description") for phone in phones]
        return [row for row in rows if row["number"]]


def map_sessions(sessions: Iterable[Values], listing_id: UUID) -> list[Values]:
    """Map sessions from `read_when()` to the fields of `Schedule`."""
    mapper = PartsMapper(listing_id, Terms(), source="")
    return [mapper.schedule(records.Schedule.read(session)) for session in sessions]


def _with_extension(phone: Values) -> str:
    number = phone["number"]
    extension = phone["extension"]
    return f"{number} ext. {extension}" if extension else number


def _add_details(record: records.Schedule, schedule: Values) -> Values:
    """Add a session's details from a table's columns, or else from its text."""
    extracted = extract_details(schedule)
    columns = record.details
    if not columns:
        return extracted
    values = extracted | schedule  # the text stays whole, because a column may overrule it
    if columns.ages:
        values |= columns.ages.pick("minimum_age", "maximum_age", "age_description")
    if cost := columns.cost:
        values |= read_cost(cost)
    if columns.is_online:
        values["is_online"] = True
    return values
