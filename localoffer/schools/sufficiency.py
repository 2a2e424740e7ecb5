"""Count a council's specialist places and the pupils in them. A missing figure is unknown, never 0."""

from collections.abc import Sequence
from dataclasses import dataclass

from django.db.models import TextChoices

from localoffer.models import School, SchoolNeed, SchoolType, Service
from localoffer.models.imports import SCHOOLS_SOURCE


class Provision(TextChoices):
    """The codes of the bases are those of `SchoolBase`."""

    SPECIAL = "special", "State-funded special schools"
    INDEPENDENT = "independent", "Independent special schools"
    RESOURCED_PROVISION = "resourced_provision", "Resourced provision"
    SEN_UNIT = "sen_unit", "SEN units"
    BOTH = "both", "Resourced provision with an SEN unit"
    ALTERNATIVE_PROVISION = "alternative_provision", "Alternative provision"
    COLLEGE = "college", "Specialist colleges"


@dataclass(frozen=True, slots=True)
class Totals:
    """`places` covers every school that gives them. `compared_places` and `pupils` cover only those that give both."""

    label: str
    schools: int
    without_places: int
    places: int | None
    compared_schools: int
    compared_places: int | None
    pupils: int | None

    @property
    def percent_full(self) -> int | None:
        return (
            round(100 * self.pupils / self.compared_places)
            if self.compared_places and self.pupils is not None
            else None
        )


def classify_provision(school: School) -> Provision | None:
    """Return the one type of specialist provision that a school counts under, if any."""
    if school.type == SchoolType.SPECIAL:
        return Provision.INDEPENDENT if school.is_independent else Provision.SPECIAL
    if school.type == SchoolType.ALTERNATIVE_PROVISION:
        return Provision.ALTERNATIVE_PROVISION
    if school.is_specialist_college:
        return Provision.COLLEGE
    return Provision(school.base) if school.base else None


def list_specialist_schools(authority: str) -> list[School]:
    """Return the council's open schools with specialist provision. Only the register says that a school has closed."""
    schools = School.objects.filter(authority=authority).exclude(service__in=Service.objects.gone_from(SCHOOLS_SOURCE))
    return list(filter(classify_provision, schools.select_related("service").order_by("service__name")))


def add_up(schools: Sequence[School], label: str = "Total") -> Totals:
    known = [
        (school.specialist_places, school.specialist_pupils)
        for school in schools
        if school.specialist_places is not None
    ]
    compared = [(places, pupils) for places, pupils in known if pupils is not None]
    return Totals(
        label=label,
        schools=len(schools),
        without_places=len(schools) - len(known),
        places=sum(places for places, _ in known) if known else None,
        compared_schools=len(compared),
        compared_places=sum(places for places, _ in compared) if compared else None,
        pupils=sum(pupils for _, pupils in compared) if compared else None,
    )


def add_up_by_provision(schools: Sequence[School]) -> list[Totals]:
    return [
        add_up(group, str(provision.label))
        for provision in Provision
        if (group := [school for school in schools if classify_provision(school) == provision])
    ]


def count_by_need(schools: Sequence[School]) -> dict[str, tuple[int, int]]:
    """Return the number of schools for each need, and how many of those are mainstream schools with a base."""
    groups = {str(need.label): [school for school in schools if need in school.needs] for need in SchoolNeed}
    groups["No needs recorded"] = [school for school in schools if not school.needs]
    return {
        need: (len(group), sum(school.type == SchoolType.MAINSTREAM_WITH_BASE for school in group))
        for need, group in groups.items()
    }
