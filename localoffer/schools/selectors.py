"""Find public schools by age, phase, type, need and distance."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from datetime import date
from math import inf
from uuid import UUID

from django.db.models import Q

from localoffer.listings.cards import build_card
from localoffer.listings.loading import load_with_parts
from localoffer.models import SchoolType, Service
from localoffer.models.services.choices import NO_DIAGNOSIS
from localoffer.models.services.listing import ServiceQuerySet
from localoffer.models.services.school import NEED_TERMS, PHASE_AGES
from localoffer.privacy.masking import masked
from localoffer.schools.filters import SchoolFilters
from search import registry
from search.documents import Point
from search.lib import dates
from signpost.caching.lookups import cache_until_changed
from signpost.geo import miles_between


@dataclass(frozen=True, slots=True)
class SchoolResult:
    """`needs` has codes of the need vocabulary. `districts` has the postcode district of each venue that can be located."""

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
    return {need for school in _load_schools(dates.today()) for need in school.needs}


def find_schools(filters: SchoolFilters) -> Matches:
    """Return the matching schools, nearest first if there is a place, and otherwise by name."""
    near, radius = filters.search.request.near, filters.search.request.miles
    candidates = _filter_by_age_and_type(filters)
    ids = set(candidates.values_list("pk", flat=True))
    with_need = _find_with_need(candidates, filters) if filters.needs else ids
    schools = [school for school in _load_schools(dates.today()) if school.id in ids]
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
    in_phase = Q()
    for phase in filters.phases:
        youngest, oldest = PHASE_AGES[phase]
        in_phase |= Q(school__phase=phase) | Q(minimum_age__lte=oldest, maximum_age__gte=youngest)
    schools = _get_public_schools().filter(in_phase)
    if (age := filters.search.request.age) is not None:
        schools = schools.for_age(age)
    return schools.filter(school__type__in=filters.types) if filters.types else schools


def _find_with_need(schools: ServiceQuerySet, filters: SchoolFilters) -> set[UUID]:
    """Match the listing's needs. If a base was asked for, leave out those that the register gives to other needs."""
    ids = set(schools.about("need", filters.needs).values_list("pk", flat=True))
    if SchoolType.MAINSTREAM_WITH_BASE not in filters.types:
        return ids
    terms = (term for term in registry.vocabulary("need") if {term.code, term.parent} & {*filters.needs})
    wanted = {code for term in terms for code in (term.code, *term.formerly)}
    bases = schools.filter(school__type=SchoolType.MAINSTREAM_WITH_BASE).values_list("pk", "school__needs")
    return ids - {pk for pk, needs in bases if needs and wanted.isdisjoint(map(NEED_TERMS.get, needs))}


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
        card=build_card(service, on=today),
        districts={point: venue.outcode for venue in venues if (point := venue.get_distance_point())},
        district=venues[0].outcode if venues else "",
    )
