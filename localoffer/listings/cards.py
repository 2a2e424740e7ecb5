"""The words on a result's card: pure functions, short sentences, reading age 9 to 11."""

from collections.abc import Collection, Iterable, Mapping
from datetime import date

from localoffer.lib.formatting import ages, clock, pounds, waiting
from localoffer.listings.facets import costs, prices, schedules
from localoffer.models import Carer, Contact, Diagnosis, Location, Phone, Plan, Schedule, Service, ServiceAtLocation
from localoffer.schedules.descriptions import is_to_come, one_off_day, pattern, season
from localoffer.schedules.occurrences import last_day
from localoffer.schedules.timetable import cancelled
from search import geography
from search.areas.current import area
from signpost.dates import format_weekday_day_month

LONGEST_SUMMARY = 220
PATTERNS_SHOWN = 2
CANCELLED_SHOWN = 2
CARERS = {
    Carer.FREE: "A carer comes free",
    Carer.MUST_STAY: "A parent or carer stays",
    Carer.NOT_NEEDED: "No parent or carer needs to stay",
    Carer.PAYS: "A carer pays too",
}
DIAGNOSES = {
    Diagnosis.NOT_NEEDED: "You do not need a diagnosis",
    Diagnosis.WAITING_IS_ENOUGH: "You can come while you wait for a diagnosis",
    Diagnosis.NEEDED: "You need a diagnosis",
}

# Of what is given at a place, and we do not know where that is.
FAR = "Distance not known"
DOUBT = "Something here may be wrong now. Call first"
SCHOOL_DATES = "School dates may differ. Call first"


def card(service: Service, *, on: date) -> Mapping[str, str]:
    """Ready words for the card of a listing (fetched `with_parts`); what is not known is left out."""
    words = {
        "cost": cost(service, on),
        "ages": ages(service.minimum_age, service.maximum_age, service.maximum_age_with_plan),
        "when": when(schedules(service), on),
        "not_on": not_on(service, on),
        "waiting": waiting(service.waiting_open, service.waiting_weeks, service.waiting_as_of),
        "carer": CARERS.get(Carer(service.carer), ""),
        "diagnosis": DIAGNOSES.get(Diagnosis(service.diagnosis), ""),
        "plan": Plan.NEEDED.label if service.plan == Plan.NEEDED else "",
        "doubt": DOUBT if service.flagged_on else "",
        "confirmed_by": service.get_checked_by_display() if service.checked_on else "",
        "outside": outside(service),
        "places": places(service),
        "organisation": service.organization.name if service.organization else "",
        "contact": contact(service, service.places.all()),
    }
    return {name: str(text) for name, text in words.items() if text}


def card_at(service: Service, places: list[ServiceAtLocation], *, on: date) -> Mapping[str, str]:
    """The words that are others where the card names this one of several places; an empty one says nothing."""
    return {
        "when": when(schedules(service, places), on),
        "not_on": not_on(service, on, places),
        "contact": contact(service, places),
    }


def summary(text: str) -> str:
    """The beginning of a text: whole sentences as far as they fit, else whole words."""
    text = " ".join(text.split())
    if len(text) <= LONGEST_SUMMARY:
        return text
    start = text[:LONGEST_SUMMARY]
    end = max(start.rfind(mark) for mark in (". ", "! ", "? "))
    return start[: end + 1] if end > LONGEST_SUMMARY // 3 else start.rsplit(" ", 1)[0].rstrip(",;:") + " …"


def cost(service: Service, on: date) -> str:
    """`Free`, `£6`, `£2 to £9`, or a short text of the provider's; nothing if not known."""
    if "free" in costs(service, on):
        return "Free"
    amounts = sorted({each.amount for each in prices(service, on) if each.payer != "carer" and each.amount})
    if len(amounts) == 1:
        return pounds(amounts[0])
    if amounts:
        return f"{pounds(amounts[0])} to {pounds(amounts[-1])}"
    return service.fees if 0 < len(service.fees) <= 60 else ""


def when(timetable: Collection[Schedule], on: date) -> str:
    """`Every Saturday, 10am to midday, in term time`, for the first few patterns, and then single days: `Saturday 16 January,
    10am`; `Last day: 28 August 2026` where all are over."""
    if ended := last_day(timetable, on):
        return f"Last day: {ended:%-d %B %Y}"
    in_order = sorted(timetable, key=lambda each: one_off_day(each) or date.min)
    said = [_when(each) for each in in_order if is_to_come(each, on)]
    shown = list(dict.fromkeys(filter(None, said)))
    return "; ".join(shown[:PATTERNS_SHOWN]) + (" and other times" if len(shown) > PATTERNS_SHOWN else "")


def not_on(service: Service, on: date, places: Collection[ServiceAtLocation] | None = None) -> str:
    """`Saturday 3 January; Saturday 10 January and other days`: the next cancelled days, everywhere or at `places`."""
    days = [str(each) for each in cancelled(service, on, places=places)]
    return "; ".join(days[:CANCELLED_SHOWN]) + (" and other days" if len(days) > CANCELLED_SHOWN else "")


def _when(schedule: Schedule) -> str:
    once = one_off_day(schedule)
    days = format_weekday_day_month(once) if once else pattern(schedule)
    hours = " to ".join(clock(at) for at in (schedule.opens_at, schedule.closes_at) if at) if schedule.opens_at else ""
    if not days and (not hours or schedule.valid_from or schedule.dtstart):
        return ""  # days on end stand among the next dates
    said = ", ".join(filter(None, (days, hours, season(schedule))))
    return said[:1].upper() + said[1:]


def outside(service: Service) -> str:
    """Return "Outside" and the area's name if none of the listing's venues is in the area."""
    locations = [place.location for place in service.places.all()]
    known = [location for location in locations if location.outcode]
    own = area().districts
    if not own or not known or service.reach != "place" or any(location.outcode in own for location in known):
        return ""
    if not any(geography.has_district(location.outcode) for location in known):
        return ""  # a slip: nobody knows where it is
    return f"Outside {area().label}"


def places(service: Service) -> str:
    """`one of 2 places`, beside the name of the one that the card speaks of."""
    count = len(service.places.all())
    return f"one of {count} places" if count > 1 else ""


def contact(service: Service, places: Iterable[ServiceAtLocation]) -> str:
    """`Call 01632 960101`, `Text 07700 900123`, or `E-mail pool@example.org`; nothing if not known. What holds
    at one of `places` comes before what holds everywhere, and a number before an address."""
    parts: tuple[ServiceAtLocation | Service, ...] = (*places, service)
    numbers: list[Phone | Contact] = [
        *(each for part in parts for each in part.phones.all()),
        *(each for part in parts for each in part.contacts.all()),
    ]
    ways = [way for way in map(_way, numbers) if way]
    addresses = [each.email for part in parts for each in part.contacts.all() if each.email] + [service.email]
    return next(iter(ways + [f"E-mail {address}" for address in addresses if address]), "")


def _way(part: Phone | Contact) -> str:
    if isinstance(part, Contact):
        return f"Call {part.phone}" if part.phone else ""
    if part.type == "fax":
        return ""
    extension = f" (extension {part.extension})" if part.extension else ""
    return f"{'Text' if part.is_text else 'Call'} {part.number}{extension}"


def is_around(location: Location) -> bool:
    """Return whether a venue is in the area or next to it. On a site with no area, every venue counts."""
    return not area().codes or area().is_nearby(location.outcode)
