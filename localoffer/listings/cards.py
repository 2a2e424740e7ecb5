"""The text of a listing's card, which the search index stores. `localoffer.cards` arranges it.

It is written for a reading age of 9 to 11.
"""

import re
from collections.abc import Callable, Collection, Iterable, Mapping
from datetime import date

from django.template.defaultfilters import pluralize
from django.utils.text import capfirst, get_text_list

from localoffer.lib.formatting import format_price
from localoffer.lib.values.prices import get_remark
from localoffer.listings.facets import (
    FULL_PRICE,
    SESSION_KINDS,
    VenueAccess,
    classify_prices,
    get_access_by_venue,
    get_current_prices,
    get_price_words,
    get_schedules,
)
from localoffer.listings.pictures import choose_picture
from localoffer.listings.presenters.schools import present_school
from localoffer.listings.presenters.text import opening_sentences
from localoffer.listings.presenters.venue_names import describe_venue
from localoffer.listings.presenters.waits import present_wait
from localoffer.listings.presenters.wording import (
    choose_wording,
    describe_ages,
    get_booking,
    needs_no_reassurance,
    needs_referral,
)
from localoffer.models import (
    AccessFact,
    Answer,
    CostOption,
    Delivery,
    Diagnosis,
    Kind,
    LocationType,
    Payer,
    Phone,
    Plan,
    Schedule,
    Service,
    ServiceAtLocation,
)
from localoffer.models.services.availability import Availability
from localoffer.schedules.calendar_dates import OUT_OF_DATE, is_out_of_date
from localoffer.schedules.closures import describe_imminent_closures, serialize_closures
from localoffer.schedules.day_runs import join_day_runs
from localoffer.schedules.descriptions import describe_pattern, describe_season, future_start, is_upcoming, one_off_day
from localoffer.schedules.details import get_details, join_costs, list_costs
from localoffer.schedules.occurrences import last_day
from localoffer.schedules.session_notes import get_unsure_words
from localoffer.schedules.timetable import get_cancellations
from search import geography
from search.areas.current import area
from search.documents import PARTLY_PREFIX
from signpost.dates import format_date, format_hours, format_weekday_day_month

MAX_WRITTEN_DAYS_LENGTH = 80
MAX_SUMMARY_LENGTH = 220
PATTERNS_SHOWN = 2
_LONGEST_PRICE = 60
PRICE_PERIOD = re.compile(r"(?:an?|per) (?:hour|day|week|month|term|year)\b")
DIAGNOSES = {
    Diagnosis.NOT_NEEDED: "No diagnosis needed",
    Diagnosis.WAITING_IS_ENOUGH: "Open to people waiting for a diagnosis",
    Diagnosis.NEEDED: "Diagnosis needed",
}

# For an in-person service whose location is unknown.
DISTANCE_UNKNOWN = "Distance not known"
FLAGGED_WARNING = "These details may be out of date. Call first"
SCHOOL_DATES = "School dates may differ. Call first"
LAST_DAY = "Last day: "
# The values of the "must_wait" field.
FULL = "full"
_WAITING_LIST = "waiting_list"


def build_card(service: Service, *, on: date) -> Mapping[str, str]:
    """Return the card text for a listing (fetched `with_parts`), omitting unknown values."""
    picture = choose_picture(service)
    wait = present_wait(service, on)
    fields = {
        "opening": opening_sentences(service.description),
        "photo": picture.photo,
        "drawing": picture.drawing,
        "cost": format_cost(service, on),
        "ages": describe_ages(service),
        "when": format_times(get_schedules(service), on),
        "not_on": format_cancellations(service, on),
        "closures": serialize_closures(get_cancellations(service, on)),
        "waiting": summarise(wait.for_card),
        "wait_note": "" if wait.note in wait.for_card else summarise(wait.note),
        "must_wait": _classify_wait(wait.availability),
        "booking": get_booking(service),
        "alert": service.alert,
        "referral": "Referral needed" if needs_referral(service) else "",
        "diagnosis": _format_diagnosis(service),
        "plan": Plan.NEEDED.label if service.plan == Plan.NEEDED else "",
        "doubt": FLAGGED_WARNING if service.flagged_on else "",
        "old_dates": OUT_OF_DATE if any(is_out_of_date(row, on) for row in get_schedules(service)) else "",
        "outside": format_outside_area(service),
        "remote": _format_remote_delivery(service),
        "places": format_venue_count(service),
        "organisation": service.organization.name if service.organization else "",
        "contact": format_contact(service, service.places.all()),
    }
    venues = list(service.places.all())
    if len(venues) == 1:
        fields["where"] = describe_venue(venues[0].location, service.name)
    fields |= _write_access(service, venues, on)
    if service.is_place_to_go:
        fields["is_place"] = "yes"
        fields["written_hours"] = format_written_hours(get_schedules(service), on)
    elif service.kind == Kind.SERVICE and choose_wording(service).has_sessions:
        fields["runs_sessions"] = "yes"
    if school := present_school(service):
        fields |= {"school_type": school.type_name, "specialism": school.specialism}
        fields["right_to_request"] = school.right_to_request
    return {name: str(text) for name, text in fields.items() if text}


def _classify_wait(availability: Availability) -> str:
    if availability.is_full:
        return FULL
    return _WAITING_LIST if availability.has_waiting_list else ""


def _write_access(service: Service, venues: Collection[ServiceAtLocation], on: date) -> dict[str, str]:
    """Return the card fields for the access answers that all these venues share. `read_access()` parses them."""
    by_venue = get_access_by_venue(service, on)
    shared = VenueAccess.shared_by([by_venue[venue] for venue in venues])
    return {f"access_{answer}": " ".join(sorted(getattr(shared, answer))) for answer in ("yes", "partly", "no")}


def read_access(fields: Mapping[str, str]) -> VenueAccess:
    """Return the access answers in a card's fields."""
    return VenueAccess(
        yes=frozenset(fields.get("access_yes", "").split()),
        partly=frozenset(fields.get("access_partly", "").split()),
        no=frozenset(fields.get("access_no", "").split()),
    )


def format_written_hours(schedules: Iterable[Schedule], on: date) -> str:
    """Return opening times as they were written, for a place whose times give no dates."""
    current = [schedule for schedule in schedules if is_upcoming(schedule, on)]
    return summarise("; ".join(schedule.description for schedule in current if schedule.description))


def _format_remote_delivery(service: Service) -> str:
    """Return text such as "Online or by phone" if the listing says so. A missing address is not enough."""
    if set(service.delivery) - {Delivery.IN_PERSON}:
        return get_text_list([str(label) for code, label in Delivery.choices if code in service.delivery]).capitalize()
    types = {place.location.location_type for place in service.places.all()}
    return str(LocationType.VIRTUAL.label) if types == {LocationType.VIRTUAL} else ""


def _format_diagnosis(service: Service) -> str:
    if service.diagnosis == Diagnosis.NOT_NEEDED and (service.is_place_to_go or needs_no_reassurance(service)):
        return ""
    return DIAGNOSES.get(Diagnosis(service.diagnosis), "")


def build_venue_card(service: Service, places: list[ServiceAtLocation], *, on: date) -> Mapping[str, str]:
    """Return the fields that override the card for one of several venues. An empty value hides the field."""
    fields = {
        "where": describe_venue(places[0].location, service.name),
        "when": format_times(get_schedules(service, places), on),
        "not_on": format_cancellations(service, on, places),
        "closures": serialize_closures(get_cancellations(service, on, places=places)),
        "contact": format_contact(service, places),
        **build_access_caveats(places),
        **_write_access(service, places, on),
    }
    if service.is_place_to_go:
        fields["written_hours"] = format_written_hours(get_schedules(service, places), on)
        fields["venue_ids"] = " ".join(str(place.pk) for place in places)
    return fields


def build_access_caveats(places: Iterable[ServiceAtLocation]) -> dict[str, str]:
    """Return a card field for each access need that these venues partly meet. The listing must be masked."""
    caveats: dict[str, list[str]] = {}
    facts = (fact for place in places for fact in place.location.accessibility.all())
    for fact in facts:
        if not fact.point or fact.answer != Answer.PARTLY:
            continue
        for code in fact.point.codes:
            caveats.setdefault(PARTLY_PREFIX + code, []).append(_format_caveat(fact))
    return {name: " ".join(dict.fromkeys(texts)) for name, texts in caveats.items()}


def _format_caveat(fact: AccessFact) -> str:
    assert fact.point is not None
    need = "Partly step-free" if fact.point.code == "step_free" else f"{fact.point.public_name} (partly)"
    note = " ".join(f"{fact.description} {fact.details}".split())
    return f"{need}: {note}" if note else need


def summarise(text: str) -> str:
    """Truncate text for the index, at a sentence if possible. Cards show `opening_sentences()`, which never cuts one."""
    text = " ".join(text.split())
    if len(text) <= MAX_SUMMARY_LENGTH:
        return text
    start = text[:MAX_SUMMARY_LENGTH]
    end = max(start.rfind(mark) for mark in (". ", "! ", "? "))
    if end > MAX_SUMMARY_LENGTH // 3:
        return start[: end + 1]
    whole_words = start.rsplit(" ", 1)[0]
    return whole_words.rstrip(",;:") + " …"


def format_cost(service: Service, on: date) -> str:
    """Return what a family would pay: the listing's price, or its sessions' if any has its own."""
    usual = summarise_prices(service, get_current_prices(service, on))
    own_costs = list_session_costs(service, on)
    if not any(own_costs):
        return usual
    text = join_costs(cost or usual for cost in own_costs)
    return text if len(text) <= _LONGEST_PRICE else "Check each session’s price"


def list_session_costs(service: Service, on: date) -> list[str]:
    return list_costs(schedule for schedule in get_schedules(service) if is_upcoming(schedule, on))


def summarise_prices(service: Service, current: list[CostOption]) -> str:
    """Return "Free", "£6", "£2 to £9", "Free or £48 a day", the provider's own text if short, or ""."""
    if "free" in classify_prices(service, current):
        return "Free"
    prices = [price for price in current if price.payer != Payer.CARER]
    full_prices = [price for price in prices if price.payer in FULL_PRICE and price.amount is not None]
    prices = full_prices or prices
    amounts = sorted({price.amount for price in prices if price.amount})
    if not amounts:
        words = get_price_words(service, current)
        return words if len(words) <= _LONGEST_PRICE else ""
    text = format_price(amounts[0])
    if len(amounts) > 1:
        text += f" to {format_price(amounts[-1])}"
    matches = [PRICE_PERIOD.match(price.amount_description) for price in prices if price.amount]
    periods = {f" {match[0]}" if match else "" for match in matches}
    if len(periods) == 1:
        text += periods.pop()
    if len(prices) == 1 and prices[0].stated_as and get_remark(prices[0].amount_description):
        text = prices[0].text if len(prices[0].text) <= _LONGEST_PRICE else text
    # A free option at a club is usually a taster session. Elsewhere it is a funded place.
    if service.kind not in SESSION_KINDS and any(price.amount == 0 and price.payer in FULL_PRICE for price in prices):
        return f"Free or {text}"
    return text


def format_times(timetable: Collection[Schedule], on: date) -> str:
    """Describe the first few schedules, recurring ones first: "Every Saturday, 10am to midday, in term time".

    If all have ended, return "Last day: 28 August 2026".
    """
    if ended := last_day(timetable, on):
        return LAST_DAY + format_date(ended)
    in_order = sorted(timetable, key=lambda schedule: one_off_day(schedule) or date.min)
    upcoming = join_day_runs(schedule for schedule in in_order if is_upcoming(schedule, on))
    labels = [_format_schedule(schedule, on) for schedule in upcoming]
    shown = list(dict.fromkeys(filter(None, labels)))
    text = "; ".join(shown[:PATTERNS_SHOWN])
    if len(shown) > PATTERNS_SHOWN:
        text += " and other times"
    return text


def format_cancellations(service: Service, on: date, places: Collection[ServiceAtLocation] | None = None) -> str:
    """Describe the cancelled dates that are soon, at all venues or at `places`."""
    return describe_imminent_closures(get_cancellations(service, on, places=places), on)


def _format_schedule(schedule: Schedule, on: date) -> str:
    if words := get_unsure_words(schedule):
        return capfirst(summarise(words).rstrip("."))
    once = one_off_day(schedule)
    days = format_weekday_day_month(once) if once else describe_pattern(schedule)
    hours = format_hours(schedule.opens_at, schedule.closes_at) if schedule.opens_at else ""
    if not (days or hours) and schedule.valid_from and schedule.valid_to:
        period = f"from {format_date(schedule.valid_from)} to {format_date(schedule.valid_to)}"
        return capfirst(", ".join(filter(None, (_get_written_days(schedule), period))))
    if not days and (not hours or schedule.valid_from or schedule.dtstart):
        return ""  # a run of consecutive days is shown under the next dates
    text = ", ".join(filter(None, (days or _get_written_days(schedule), hours, describe_season(schedule))))
    if not once and (start := future_start(schedule, on)):
        text += f", from {format_date(start)}"
        if schedule.valid_to:
            text += f" to {format_date(schedule.valid_to)}"
    return capfirst(text)


def _get_written_days(schedule: Schedule) -> str:
    """Return the first line of the description, where an import keeps the days that it could not read."""
    line = get_details(schedule).remove_repeats(schedule.description).partition("\n")[0].strip()
    return line if len(line) <= MAX_WRITTEN_DAYS_LENGTH else ""


def format_outside_area(service: Service) -> str:
    """Return "Outside" and the area's name if none of the listing's venues is in the area."""
    locations = [place.location for place in service.places.all()]
    known = [location for location in locations if location.outcode]
    own = area().districts
    if not own or not known or service.reach != "place" or any(location.outcode in own for location in known):
        return ""
    if not any(geography.has_district(location.outcode) for location in known):
        return ""  # an unknown district is probably a typo
    return f"Outside {area().label}"


def format_venue_count(service: Service) -> str:
    """Return the text shown beside the venue name when there are several venues."""
    others = len(service.places.all()) - 1
    return f"and {others} other venue{pluralize(others)}" if others > 0 else ""


def format_contact(service: Service, places: Iterable[ServiceAtLocation], mask: Callable[[str], str] = str) -> str:
    """Return one public contact line, such as "Call 01632 960101", or "". Prefer venue contacts, and phone to email.

    If the listing is not masked, pass its `mask`, and any line that it would change is passed over.
    """
    parts: tuple[ServiceAtLocation | Service, ...] = (*places, service)
    phones = [phone for part in parts for phone in part.phones.all() if phone.type != "fax"]
    contacts = [contact for part in parts for contact in part.contacts.all() if contact.is_public]
    lines = [_format_phone(phone) for phone in phones if phone.number]
    lines += [f"Call {contact.phone}" for contact in contacts if contact.phone]
    emails = [contact.email for contact in contacts] + [service.email]
    lines += [f"Email {email}" for email in emails if email]
    return next((line for line in lines if mask(line) == line), "")


def _format_phone(phone: Phone) -> str:
    extension = f" (extension {phone.extension})" if phone.extension else ""
    return f"{'Text' if phone.is_text else 'Call'} {phone.number}{extension}"
