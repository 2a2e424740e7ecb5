"""Search facet codes for a listing. A missing facet means "unknown", never "no"."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import date, time, timedelta
from decimal import Decimal

from localoffer.lib.values.prices import FREE_FOR_ALL, states_price
from localoffer.models import (
    Answer,
    Carer,
    CostOption,
    Diagnosis,
    Frequency,
    Kind,
    Payer,
    Plan,
    Schedule,
    Season,
    Service,
    ServiceAtLocation,
    Term,
)
from localoffer.models.services.choices import NO_DIAGNOSIS, WITHOUT_DIAGNOSIS
from localoffer.schedules.calendar_dates import split_dates
from localoffer.schedules.descriptions import is_upcoming
from localoffer.schedules.occurrences import LONGEST_EVENT, SchoolCalendar, rule_days, weekdays
from localoffer.schedules.openings import with_implied_days
from localoffer.schedules.yearly_limits import get_yearly_limits
from search.documents import DAY_PARTS, DAYS, PERIOD, half_hours, slots

FULL_PRICE = ("", Payer.CHILD, Payer.FAMILY)
FREE_CODES = frozenset({"free", "under_5", "under_10"})
SESSION_KINDS = (Kind.ACTIVITY, Kind.EVENT, Kind.SUPPORT_GROUP)
_STARTS_SOON = timedelta(weeks=4)


@dataclass(frozen=True, slots=True)
class VenueAccess:
    """A venue's access codes by answer, with those of the parent terms."""

    yes: frozenset[str] = frozenset()
    partly: frozenset[str] = frozenset()
    no: frozenset[str] = frozenset()

    @classmethod
    def from_answers(cls, answers: Collection[tuple[Term, str]], categories: Iterable[Term]) -> "VenueAccess":
        """`answers` pairs each feature with an `Answer`. `categories` are the access terms on the listing itself."""
        yes = {feature for feature, answer in answers if answer == Answer.YES}
        partly = {feature for feature, answer in answers if answer == Answer.PARTLY}
        no = {feature for feature, answer in answers if answer == Answer.NO}
        # An import can give one feature two answers.
        only_yes = {*yes, *categories} - partly - no
        return cls(_get_term_codes(only_yes), _get_term_codes(partly), _get_term_codes(no))

    @classmethod
    def shared_by(cls, venues: Collection["VenueAccess"]) -> "VenueAccess":
        """Return the answers that all the venues give."""
        if not venues:
            return cls()
        return cls(
            yes=frozenset.intersection(*(venue.yes for venue in venues)),
            partly=frozenset.intersection(*(venue.partly for venue in venues)),
            no=frozenset.intersection(*(venue.no for venue in venues)),
        )

    def meets(self, code: str) -> bool | None:
        """Return whether the venue has this facility, or None if that is unknown or only partly true."""
        if code in self.yes:
            return True
        if code in self.no:
            return False
        return None


def get_facet_codes(service: Service, *, on: date, calendar: SchoolCalendar) -> dict[str, frozenset[str]]:
    """Return the codes of `service` (fetched `with_parts`) by facet, including query-only facets with no filter."""
    running = [schedule for schedule in get_schedules(service) if is_upcoming(schedule, on)]
    in_season = [schedule for schedule in running if not _is_out_of_season(schedule, on)]
    facets: dict[str, set[str]] = {
        "need": {NO_DIAGNOSIS} if service.diagnosis in WITHOUT_DIAGNOSIS else set(),
        "topic": set(),
        "kind": {service.kind},
        "day": get_weekdays(map(with_implied_days, in_season) if service.is_place_to_go else in_season),
        "time": get_day_parts(running),
        "slot": get_slots(in_season),
        "hour": set(half_hours(get_time_ranges(running))),
        "rhythm": get_frequencies(running),
        "season": get_seasons(running, calendar),
        PERIOD: set() if service.is_closed else _get_period_codes(running, on),
        "cost": get_cost_codes(service, on),
        "referral": set(service.referral),
        "diagnosis": {service.diagnosis} - {Diagnosis.NOT_ASKED},
        "delivery": set(service.delivery),
        "carer": {service.carer} - {Carer.NOT_ASKED},
        "plan": {service.plan} - {Plan.NOT_ASKED},
        "language": {language.code for language in service.languages.all() if language.code},
    }  # fmt: skip
    for link in service.terms.all():
        facets.setdefault(link.term.vocabulary.code, set()).update(link.term.codes)
    if venues := get_access_by_venue(service, on).values():
        facets["access"] = {code for venue in venues for code in venue.yes}
        facets["access_partly"] = {code for venue in venues for code in venue.partly}
        facets["access_no"] = {code for venue in venues for code in venue.no}
    return {facet: frozenset(map(str, values)) for facet, values in facets.items() if values}


def _is_out_of_season(schedule: Schedule, on: date) -> bool:
    """Return whether a repeating session neither runs at this time of year nor starts soon.

    Its weekday would promise a session that a family cannot go to for months. A search for its dates still finds it.
    """
    if schedule.is_one_off or schedule.season == Season.SCHOOL_HOLIDAYS:
        return False
    soon = on + _STARTS_SOON
    if schedule.valid_from and schedule.valid_from > soon:
        return True
    months = get_yearly_limits(schedule).months
    return bool(months) and on.month not in months and soon.month not in months


def get_access_by_venue(service: Service, on: date) -> dict[ServiceAtLocation, VenueAccess]:
    """Return the access at each venue of a listing fetched `with_parts`.

    An access category on the listing itself applies wherever the venue has not answered otherwise. If an activity
    has sessions at only some of its venues, the others meet no need.
    """
    venues = service.places.all()
    in_use = [venue for venue in venues if _has_sessions(venue, on)]
    if not in_use or service.kind not in SESSION_KINDS or _has_sessions(service, on):
        in_use = list(venues)
    categories = [link.term for link in service.terms.all() if link.term.vocabulary.code == "access"]
    access = dict.fromkeys(venues, VenueAccess())
    for venue in in_use:
        answers = [(fact.point, fact.answer) for fact in venue.location.accessibility.all() if fact.point]
        access[venue] = VenueAccess.from_answers(answers, categories)
    return access


def _has_sessions(owner: Service | ServiceAtLocation, on: date) -> bool:
    return any(is_upcoming(schedule, on) for schedule in owner.schedules.all())


def _get_term_codes(terms: Iterable[Term]) -> frozenset[str]:
    return frozenset(code for term in terms for code in term.codes)


def get_schedules(service: Service, places: Iterable[ServiceAtLocation] | None = None) -> list[Schedule]:
    """Return the listing's schedules, plus those of all its venues or only of `places`."""
    venues = service.places.all() if places is None else places
    at_venues = (schedule for place in venues for schedule in place.schedules.all())
    return split_dates([*service.schedules.all(), *at_venues])


def get_weekdays(running: Iterable[Schedule]) -> set[str]:
    """Return weekday codes. A one-off session counts for the day it falls on."""
    numbers: set[int] = set()
    for schedule in running:
        if schedule.is_one_off and schedule.valid_from:
            numbers.add(schedule.valid_from.weekday())
        elif byday := weekdays(schedule.byday):
            numbers |= byday
        elif schedule.freq == "WEEKLY" and (anchor := schedule.dtstart or schedule.valid_from):
            numbers.add(anchor.weekday())
    return {DAYS[day] for day in numbers}


def get_day_parts(running: Iterable[Schedule]) -> set[str]:
    """Return every part of the day that a session overlaps."""
    return {
        name
        for opens, closes in get_time_ranges(running)
        for name, (start, end) in DAY_PARTS.items()
        if opens < end and (start <= opens or closes > start)
    }


def get_slots(running: Iterable[Schedule]) -> set[str]:
    """Return a code for each day and part of the day that one session covers."""
    return {code for schedule in running for code in slots(get_weekdays([schedule]), get_day_parts([schedule]))}


def get_time_codes(timetable: Iterable[Schedule], *, on: date, calendar: SchoolCalendar) -> frozenset[str]:
    """Return the day, time, slot, hour and season codes of one venue's timetable."""
    running = [schedule for schedule in timetable if is_upcoming(schedule, on)]
    codes = get_weekdays(running) | get_day_parts(running) | get_slots(running) | get_seasons(running, calendar)
    hours = half_hours(get_time_ranges(running))
    return frozenset(map(str, (*codes, *hours)))


def get_time_ranges(running: Iterable[Schedule]) -> Iterator[tuple[time, time]]:
    """Yield (start, end) times, cut off at midnight. A missing end time defaults to the start."""
    for schedule in running:
        opens = schedule.opens_at
        closes = schedule.closes_at
        if opens is None:
            continue
        if closes is None:
            yield opens, opens
        elif closes <= opens:
            yield opens, time.max
        else:
            yield opens, closes


def get_frequencies(running: Iterable[Schedule]) -> set[str]:
    """Return "fortnightly" and "monthly" where they apply."""
    codes = {(Frequency.WEEKLY.value, 2): "fortnightly", (Frequency.MONTHLY.value, 1): "monthly"}
    rules = {(schedule.freq, schedule.interval) for schedule in running}
    return {codes[rule] for rule in rules if rule in codes}


def get_seasons(running: Iterable[Schedule], calendar: SchoolCalendar) -> set[str]:
    """Return season codes. An all-year schedule counts as both term time and school holidays."""
    codes: set[str] = set()
    for schedule in running:
        if schedule.is_one_off and schedule.valid_from:
            in_term = calendar.is_term_time(schedule.valid_from)
            if in_term is not None:
                codes.add(Season.TERM_TIME if in_term else Season.SCHOOL_HOLIDAYS)
        elif schedule.season == Season.ALL_YEAR:
            codes |= {Season.TERM_TIME, Season.SCHOOL_HOLIDAYS}
        else:
            codes.add(schedule.season)
    return codes


def _get_period_codes(running: Iterable[Schedule], on: date) -> set[str]:
    """Return the remaining dates of short runs with no start time, so that each is found in the right holiday."""
    days: set[date] = set()
    for schedule in running:
        first = schedule.valid_from
        last = schedule.valid_to
        if schedule.opens_at is None and first and last and last - first <= LONGEST_EVENT:
            days.update(rule_days(schedule, max(first, on), last))
    return {day.isoformat() for day in days}


def get_current_prices(service: Service, on: date) -> list[CostOption]:
    """Return the prices to show on a date, at all venues."""
    owners: list[Service | ServiceAtLocation] = [service, *service.places.all()]
    return [price for owner in owners for price in select_current_prices(owner.cost_options.all(), on)]


def select_current_prices(prices: Iterable[CostOption], on: date) -> list[CostOption]:
    """Return the prices that are valid on a date, or future ones if none has started yet."""
    unexpired = [price for price in prices if price.valid_to is None or price.valid_to >= on]
    started = [price for price in unexpired if price.valid_from is None or price.valid_from <= on]
    return started or unexpired


def get_price_bands(amount: Decimal) -> set[str]:
    return {code for code, limit in (("under_5", 5), ("under_10", 10)) if amount < limit}


def get_cost_codes(service: Service, on: date) -> set[str]:
    return classify_prices(service, get_current_prices(service, on))


def get_price_words(service: Service, current: list[CostOption]) -> str:
    """Return a price for everyone that has words but no amount, or else the listing's note about costs."""
    for price in current:
        is_in_words = price.amount is None and (price.stated_as or states_price(price.amount_description))
        if is_in_words and price.is_unqualified:
            return price.amount_description
    return service.fees


def classify_prices(service: Service, current: list[CostOption]) -> set[str]:
    """Return cost codes: "free" if no full price is above zero, otherwise bands by the lowest non-zero price."""
    codes: set[str] = set()
    priced = [price for price in current if price.amount is not None]
    full_prices = [price for price in priced if price.payer in FULL_PRICE]
    sibling_prices = [price for price in priced if price.payer == Payer.SIBLING]
    amounts = [price.amount for price in full_prices or sibling_prices]
    if not any(amounts) and (amounts or FREE_FOR_ALL.match(get_price_words(service, current))):
        codes |= FREE_CODES
    elif amounts:
        lowest = min(amount for amount in amounts if amount)
        codes |= get_price_bands(lowest)
    has_free_carer_price = any(price.payer == Payer.CARER and price.amount == 0 for price in current)
    if service.carer == Carer.FREE or has_free_carer_price:
        codes.add("carer_free")
    return codes
