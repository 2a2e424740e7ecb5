"""Find public schools by age, phase, type, need and distance."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date
from functools import reduce
from math import inf
from operator import or_
from uuid import UUID

from localoffer.cards.text import build_card_text
from localoffer.listings.cards import describe_venue
from localoffer.listings.loading import load_with_parts
from localoffer.models import SchoolType, Service
from localoffer.models.services.choices import NO_DIAGNOSIS
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.privacy.masking import masked
from localoffer.schools.filters import SchoolFilters
from localoffer.search.schools import get_base_needs, get_phases
from search.documents import Point
from signpost import settable_clock
from signpost.caching.lookups import cache_until_changed
from signpost.geo import miles_between


@dataclass(frozen=True, slots=True)
class SchoolResult:
    """`needs` has codes of the need vocabulary. `districts` describes each venue that can be located."""

    id: UUID
    urn: int
    name: str
    url: str
    type: str
    needs: tuple[str, ...]
    places: int | None
    is_closed: bool
    card: Mapping[str, str]
    districts: Mapping[Point, str]
    district: str
    phases: frozenset[str]
    base_needs: frozenset[str]
    miles: float | None = None


@dataclass(frozen=True, slots=True)
class Matches:
    """The results, and how many other schools were left out only because a fact is not recorded."""

    schools: list[SchoolResult]
    without_needs: int
    without_location: int


@cache_until_changed
def has_schools() -> bool:
    return _get_public_schools().exists()


def get_recorded_needs() -> set[str]:
    return {need for school in _load_schools(settable_clock.today()) for need in school.needs}


def find_schools(filters: SchoolFilters) -> Matches:
    """Return the matching schools, nearest first if there is a place, and otherwise by name."""
    near = filters.search.request.near
    radius = filters.search.request.miles
    candidates = _filter_by_age_and_type(filters)
    ids = set(candidates.values_list("pk", flat=True))
    schools = [school for school in _load_schools(settable_clock.today()) if school.id in ids]
    if filters.phases:
        schools = [school for school in schools if school.phases.intersection(filters.phases)]
    with_need = _find_with_need(candidates, schools, filters) if filters.needs else ids
    without_location = 0
    if near:
        schools = [_add_distance(school, near.point) for school in schools]
        schools.sort(key=lambda school: inf if school.miles is None else school.miles)
        if radius is not None:
            without_location = sum(school.miles is None and school.id in with_need for school in schools)
            schools = [school for school in schools if school.miles is not None and school.miles <= radius]
    return Matches(
        schools=[school for school in schools if school.id in with_need],
        without_needs=sum(not school.needs and school.id not in with_need for school in schools),
        without_location=without_location,
    )


def _get_public_schools() -> ServiceQuerySet:
    return Service.objects.published().filter(school__isnull=False)


def _filter_by_age_and_type(filters: SchoolFilters) -> ServiceQuerySet:
    schools = _get_public_schools()
    if ages := filters.search.request.ages:
        schools = reduce(or_, (schools.for_age(age) for age in ages))
    return schools.filter(school__type__in=filters.types) if filters.types else schools


def _find_with_need(candidates: ServiceQuerySet, schools: list[SchoolResult], filters: SchoolFilters) -> set[UUID]:
    """Match the listing's needs. If a base was asked for, leave out those that the register gives to other needs."""
    ids = set(candidates.about("need", filters.needs).values_list("pk", flat=True))
    if SchoolType.MAINSTREAM_WITH_BASE not in filters.types:
        return ids
    for school in schools:
        if school.type == SchoolType.MAINSTREAM_WITH_BASE and school.base_needs.isdisjoint(filters.needs):
            ids.discard(school.id)
    return ids


def _add_distance(school: SchoolResult, origin: Point) -> SchoolResult:
    if not school.districts:
        return school
    miles, district = min((miles_between(origin, point), name) for point, name in school.districts.items())
    return replace(school, miles=miles, district=district)


@cache_until_changed
def _load_schools(today: date) -> list[SchoolResult]:
    schools = (_build_result(masked(service), today) for service in load_with_parts(_get_public_schools()))
    return sorted(schools, key=lambda school: school.name.casefold())


def _build_result(service: Service, today: date) -> SchoolResult:
    needs = {link.term.code for link in service.terms.all() if link.term.vocabulary.code == "need"}
    venues = [place.location for place in service.places.all()]
    return SchoolResult(
        id=service.pk,
        urn=service.school.urn,
        name=service.name,
        url=service.get_absolute_url(),
        type=service.school.type,
        needs=tuple(sorted(needs - {NO_DIAGNOSIS})),
        places=service.school.specialist_places,
        is_closed=service.is_closed,
        card=build_card_text(service, on=today),
        districts={
            point: describe_venue(venue, service.name) for venue in venues if (point := venue.get_distance_point())
        },
        district=describe_venue(venues[0], service.name) if venues else "",
        phases=get_phases(service),
        base_needs=get_base_needs(service),
    )
