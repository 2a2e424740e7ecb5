"""A listing's cost, times, venue and contact in a few words, for its card and wherever else there is little room."""

import re
from collections.abc import Callable, Collection, Iterable
from datetime import date

from django.utils.text import capfirst

from localoffer.lib.formatting import format_price
from localoffer.lib.values.prices import get_remark
from localoffer.listings.facets import (
    FULL_PRICE,
    SESSION_KINDS,
    classify_prices,
    get_current_prices,
    get_price_words,
    get_schedules,
)
from localoffer.models import (
    CostOption,
    Location,
    LocationType,
    Payer,
    Phone,
    Schedule,
    Service,
    ServiceAtLocation,
)
from localoffer.schedules.descriptions import (
    describe_pattern,
    describe_season,
    future_start,
    is_upcoming,
    join_day_runs,
    one_off_day,
)
from localoffer.schedules.details import get_details, join_costs, list_costs
from localoffer.schedules.occurrences import last_day
from localoffer.schedules.session_notes import get_unsure_words
from search import geography
from search.areas.addresses import read_street
from search.areas.current import area
from signpost.dates import format_date, format_hours, format_weekday_day_month

MAX_WRITTEN_DAYS_LENGTH = 80
MAX_SUMMARY_LENGTH = 220
PATTERNS_SHOWN = 2
_LONGEST_PRICE = 60
PRICE_PERIOD = re.compile(r"(?:an?|per) (?:hour|day|week|month|term|year)\b")

FLAGGED_WARNING = "These details may be out of date. Call first"
SCHOOL_DATES = "School dates may differ. Call first"
LAST_DAY = "Last day: "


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


def describe_venue(location: Location, listing_name: str) -> str:
    """Return the venue and its neighbourhood or town, such as "Moat House, Wood End".

    A name that repeats the listing's is left out. With neither, return the street, or else the postcode district.
    A confidential venue has only its district.
    """
    if location.location_type == LocationType.VIRTUAL:
        return ""
    if location.mask_exact_address or location.location_type == LocationType.POSTAL:
        return location.label

    # Some sources give the whole address as the name.
    name = location.name.partition(",")[0].strip()
    if name.casefold() in listing_name.casefold():
        name = ""
    neighbourhood = location.neighbourhood
    if name.casefold() == neighbourhood.casefold():
        name = ""
    known = ", ".join(filter(None, (name, neighbourhood)))
    return known or read_street(location.address_1) or location.label
