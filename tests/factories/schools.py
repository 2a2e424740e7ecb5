"""Schools for tests."""

from itertools import count
from typing import Any

from localoffer.models import Kind, Location, School, SchoolType, Service, ServiceAtLocation, ServiceTerm, Term
from localoffer.models.services.school import NEED_TERMS

_urns = count(800_001)


def make_school(
    name: str = "Oak Primary School", *, ages: tuple[int, int] = (4, 11), postcode: str = "CV1 5RR", **facts: Any
) -> Service:
    """Create a school's listing, with its venue and need terms. `facts` are fields of `School`."""
    service = Service.objects.create(name=name, kind=Kind.SETTING, minimum_age=ages[0], maximum_age=ages[1])
    defaults = {"urn": next(_urns), "authority": "331", "type": SchoolType.MAINSTREAM, "phase": "primary"}
    school = School.objects.create(service=service, **defaults | facts)
    location = Location.objects.create(name=name, postal_code=postcode)
    ServiceAtLocation.objects.create(service=service, location=location)
    for term in Term.objects.of("need").filter(code__in=[NEED_TERMS.get(need) for need in school.needs]):
        ServiceTerm.objects.create(service=service, term=term)
    return service
