"""Filter sessions by age, need, cost, facilities and distance."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from uuid import UUID

from localoffer.listings.facets import VenueAccess
from localoffer.listings.loading import load_venue_access
from localoffer.listings.presenters.prices import SessionPrices
from localoffer.listings.selectors import get_open_activities
from localoffer.models import Kind, Location, Reach, Service
from localoffer.models.services.choices import NO_DIAGNOSIS
from localoffer.schedules.details import includes_age
from localoffer.schedules.slots import AgeFit, Slot, UnknownFacts, limit_to_locations
from localoffer.taxonomy.all_needs import find_general_listings
from search import registry
from search.query import Near
from signpost.caching.lookups import cache_until_changed
from signpost.geo import miles_between

_ADULT_AGE = 18
# An import keeps age groups that set no limit as text.
_ALL_AGES = re.compile(
    r"^Ages: (?:all ages$|(?=.*\bchildren\b)(?=.*\bteenagers\b)(?=.*\badults\b))", re.IGNORECASE | re.MULTILINE
)


@dataclass(frozen=True, slots=True)
class SessionFilters:
    """Filters for sessions. `filters` maps "need", "cost" and "access" to facet codes, as in a search request."""

    near: Near | None = None
    miles: float | None = None
    ages: tuple[float, ...] = ()  # a session has to suit at least one child
    filters: Mapping[str, tuple[str, ...]] = field(default_factory=dict)
    with_groups: bool = False  # include support groups, most of which are for parents


NO_FILTERS = SessionFilters()


def filter_slots(slots: Iterable[Slot], narrowed: SessionFilters, *, on: date) -> list[Slot]:
    """Return the slots that no filter rules out. Each names, in `unknown`, the facts that we cannot confirm."""
    if narrowed.ages:
        slots = _limit_to_ages(slots, narrowed.ages)
    if needs := narrowed.filters.get("need"):
        slots = _limit_to_needs(slots, needs)
    if costs := narrowed.filters.get("cost"):
        slots = _limit_to_costs(slots, costs, on)
    if codes := narrowed.filters.get("access"):
        slots = _limit_to_access(slots, codes)
    if narrowed.near:
        slots = _add_distances(slots, narrowed.near, narrowed.miles)
    return list(slots)


@cache_until_changed
def _get_activity_ages() -> dict[UUID, Service]:
    fields = ("minimum_age", "maximum_age", "maximum_age_with_plan", "eligibility_description")
    return get_open_activities(with_groups=True).only(*fields).in_bulk()


def _limit_to_ages(slots: Iterable[Slot], ages: Sequence[float]) -> Iterator[Slot]:
    listings = _get_activity_ages()
    for slot in slots:
        if slot.service_id not in listings:
            continue
        listing = listings[slot.service_id]
        limits = slot.details.get_age_limits(listing.minimum_age, listing.widest_age)
        if suited := tuple(age for age in ages if includes_age(limits, age)):
            yield slot._replace(suited_ages=suited, age_fit=_get_age_fit(*limits, listing.eligibility_description))
        elif slot.kind == Kind.SUPPORT_GROUP and limits == (_ADULT_AGE, None):  # the parent's age, not the child's
            yield slot


def _get_age_fit(lowest: float | None, highest: float | None, eligibility: str) -> AgeFit:
    if lowest or highest is not None:
        return AgeFit.IN_RANGE
    return AgeFit.ALL_AGES if lowest == 0 or _ALL_AGES.search(eligibility) else AgeFit.UNKNOWN


def _limit_to_needs(slots: Iterable[Slot], needs: Sequence[str]) -> Iterator[Slot]:
    """Yield the sessions for any of these needs, and those that are open to every disabled child."""
    tagged = set(get_open_activities(with_groups=True).about("need", needs).values_list("pk", flat=True))
    # A club for all needs may still ask for a diagnosis.
    general = {} if set(needs) == {NO_DIAGNOSIS} else _get_general_activities()
    for slot in slots:
        named = general.get(slot.service_id, frozenset())
        if slot.service_id in tagged or named.intersection(needs):
            yield slot
        elif slot.service_id in general and not named:
            yield slot._replace(is_general=True)


@cache_until_changed
def _get_general_activities() -> dict[UUID, frozenset[str]]:
    return find_general_listings(get_open_activities(with_groups=True))


def _limit_to_access(slots: Iterable[Slot], codes: Sequence[str]) -> Iterator[Slot]:
    """Yield each session at its venues that have every facility, or else at those that may have."""
    names = {term.code: term.name for term in registry.vocabulary("access")}
    venues = _get_access_by_venue()
    for slot in slots:
        if slot.is_online:
            continue
        if not slot.locations:
            yield _mark_unknown(slot, *(names[code] for code in codes))
            continue

        unconfirmed: dict[UUID, UnknownFacts] = {}
        for location in slot.locations:
            access = venues.get((slot.service_id, location.pk), VenueAccess())
            answers = {code: access.meets(code) for code in codes}
            if False not in answers.values():
                unconfirmed[location.pk] = tuple(
                    (names[code], "partly" if code in access.partly else "unknown")
                    for code in codes
                    if answers[code] is None
                )
        if not unconfirmed:
            continue

        fewest = min(unconfirmed.values(), key=len)
        best = [pk for pk, unknown in unconfirmed.items() if unknown == fewest]
        yield from limit_to_locations([slot._replace(unknown=slot.unknown + fewest)], best)


@cache_until_changed
def _get_access_by_venue() -> dict[tuple[UUID, UUID], VenueAccess]:
    return load_venue_access(get_open_activities(with_groups=True))


@cache_until_changed
def _load_priced_activities() -> dict[UUID, Service]:
    """Return open activities by ID, with their prices. Their text is not masked."""
    activities = get_open_activities(with_groups=True).with_prices()
    return {service.pk: service for service in activities}


def _limit_to_costs(slots: Iterable[Slot], costs: Sequence[str], on: date) -> Iterator[Slot]:
    listings = {pk: SessionPrices(service, on) for pk, service in _load_priced_activities().items()}
    for slot in slots:
        if slot.service_id not in listings:
            continue
        prices = listings[slot.service_id]
        if prices.get_codes(slot.details, slot.day_code).intersection(costs):
            yield slot
        elif not prices.format(slot.details, slot.day_code):
            yield _mark_unknown(slot, "Price")


def _add_distances(slots: Iterable[Slot], near: Near, radius: float | None) -> Iterator[Slot]:
    """Yield the slots within the radius. As in search, distances apply only to venue-based listings."""
    distances: dict[tuple[Location, ...], float | None] = {}
    for slot in slots:
        if slot.reach != Reach.PLACE or slot.is_online:
            yield slot
            continue
        if slot.locations not in distances:
            points = filter(None, (location.get_distance_point() for location in slot.locations))
            distances[slot.locations] = min((miles_between(near.point, point) for point in points), default=None)
        miles = distances[slot.locations]
        if radius is None:
            yield slot._replace(miles=miles)
        elif miles is None:
            yield _mark_unknown(slot, "Distance")
        elif miles <= radius:
            yield slot._replace(miles=miles)


def _mark_unknown(slot: Slot, *names: str) -> Slot:
    facts: UnknownFacts = tuple((name, "unknown") for name in names)
    return slot._replace(unknown=slot.unknown + facts)
