"""Which codes of search's facets a listing carries. A code that is not known is left out: a missing
facet means "not known", never "no"."""

import re
from collections.abc import Iterable, Iterator
from datetime import date, time

from localoffer.models import (
    Answer,
    Carer,
    CostOption,
    Diagnosis,
    Frequency,
    Payer,
    Plan,
    Schedule,
    Season,
    Service,
    ServiceAtLocation,
)
from localoffer.models.services import NO_DIAGNOSIS, WITHOUT_DIAGNOSIS
from localoffer.schedules.descriptions import is_to_come
from localoffer.schedules.occurrences import SchoolCalendar, weekdays
from search.documents import DAY_PARTS, DAYS, half_hours, slots

# "Free", "It is free for families"; not "Free for under-5s", which is only somebody's price.
FREE = re.compile(
    r"^\W*(?:(?:it|this|the service|everything|coming) is )?free(?: of charge| for families| for everyone| to use)?\W*(?:$|[.!;:\n])",
    re.IGNORECASE,
)
FULL_PRICE = ("", Payer.CHILD, Payer.FAMILY)
# A "partly" counts: the family reads in the provider's words how far it goes. "No" and "not asked" do not.
GRANTED = (Answer.YES, Answer.PARTLY)


def codes(service: Service, *, on: date, calendar: SchoolCalendar) -> dict[str, frozenset[str]]:
    """The codes of `service` (fetched `with_parts`) for every facet where it has any; and of what a question may
    ask though no filter does (`ASKED_ALONE`)."""
    running = [each for each in schedules(service) if is_to_come(each, on)]
    found: dict[str, set[str]] = {
        "need": {NO_DIAGNOSIS} if service.diagnosis in WITHOUT_DIAGNOSIS else set(),
        "topic": set(),
        "kind": {service.kind},
        "day": days(running),
        "time": day_parts(running),
        "slot": {code for each in running for code in slots(days([each]), day_parts([each]))},
        "hour": set(half_hours(hours(running))),
        "rhythm": rhythms(running),
        "season": seasons(running, calendar),
        "cost": costs(service, on),
        "access": {code for place in service.places.all() for fact in place.location.accessibility.all() if fact.point and fact.answer in GRANTED for code in fact.point.codes},
        "referral": set(service.referral),
        "diagnosis": {service.diagnosis} - {Diagnosis.NOT_ASKED},
        "delivery": set(service.delivery),
        "carer": {service.carer} - {Carer.NOT_ASKED},
        "plan": {service.plan} - {Plan.NOT_ASKED},
        "language": {language.code for language in service.languages.all() if language.code},
    }  # fmt: skip
    for link in service.terms.all():
        found.setdefault(link.term.vocabulary.code, set()).update(link.term.codes)
    return {facet: frozenset(map(str, values)) for facet, values in found.items() if values}


def schedules(service: Service, places: Iterable[ServiceAtLocation] | None = None) -> list[Schedule]:
    """All its times, at every place or only at those of `places`."""
    at = service.places.all() if places is None else places
    return [*service.schedules.all(), *(each for place in at for each in place.schedules.all())]


def days(running: Iterable[Schedule]) -> set[str]:
    """Days of the week; a one-off has the day it falls on."""
    found: set[int] = set()
    for schedule in running:
        if schedule.is_one_off and schedule.valid_from:
            found.add(schedule.valid_from.weekday())
        elif wanted := weekdays(schedule.byday):
            found |= wanted
        elif schedule.freq == "WEEKLY" and (anchor := schedule.dtstart or schedule.valid_from):
            found.add(anchor.weekday())
    return {DAYS[day] for day in found}


def day_parts(running: Iterable[Schedule]) -> set[str]:
    """Every part of the day that a session reaches into."""
    return {
        name
        for opens, closes in hours(running)
        for name, (start, end) in DAY_PARTS.items()
        if opens < end and (start <= opens or closes > start)
    }


def hours(running: Iterable[Schedule]) -> Iterator[tuple[time, time]]:
    """From when to when each is on, on the day it starts; no longer than its start where nobody said when it ends."""
    for schedule in running:
        if (opens := schedule.opens_at) is not None:
            closes = schedule.closes_at or opens
            yield opens, time.max if closes < opens else closes


def rhythms(running: Iterable[Schedule]) -> set[str]:
    """How often it is on, where that is every other week or every month."""
    named = {(Frequency.WEEKLY.value, 2): "fortnightly", (Frequency.MONTHLY.value, 1): "monthly"}
    return {named[each.freq, each.interval] for each in running if (each.freq, each.interval) in named}


def seasons(running: Iterable[Schedule], calendar: SchoolCalendar) -> set[str]:
    """Term time and school holidays; what is on all year is on in both."""
    found: set[str] = set()
    for schedule in running:
        if schedule.is_one_off and schedule.valid_from:
            in_term = calendar.is_term_time(schedule.valid_from)
            if in_term is not None:
                found.add(Season.TERM_TIME if in_term else Season.SCHOOL_HOLIDAYS)
        elif schedule.season == Season.ALL_YEAR:
            found |= {Season.TERM_TIME, Season.SCHOOL_HOLIDAYS}
        else:
            found.add(schedule.season)
    return found


def prices(service: Service, on: date) -> list[CostOption]:
    """Today's prices, at every place."""
    options = [
        *service.cost_options.all(),
        *(each for place in service.places.all() for each in place.cost_options.all()),
    ]
    return [each for each in options if (each.valid_to is None or each.valid_to >= on) and (each.valid_from is None or each.valid_from <= on)]  # fmt: skip


def costs(service: Service, on: date) -> set[str]:
    """Free when nobody's own price is more than nothing; under 5 or 10 pounds by the lowest price that is."""
    found: set[str] = set()
    now = prices(service, on)
    priced = [each for each in now if each.amount is not None]
    own = [each for each in priced if each.payer in FULL_PRICE] or [
        each for each in priced if each.payer == Payer.SIBLING
    ]
    amounts = [each.amount for each in own]
    if not any(amounts) and (amounts or FREE.match(service.fees)):
        found |= {"free", "under_5", "under_10"}
    elif amounts:
        lowest = min(amount for amount in amounts if amount)
        found |= {code for code, limit in (("under_5", 5), ("under_10", 10)) if lowest < limit}
    if service.carer == Carer.FREE or any(each.payer == Payer.CARER and each.amount == 0 for each in now):
        found.add("carer_free")
    return found
