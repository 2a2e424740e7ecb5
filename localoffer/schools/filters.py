"""Parse the schools finder's query string. Parsing never fails: unusable values are reported as problems."""

from dataclasses import dataclass
from urllib.parse import urlencode

from django.http import QueryDict
from django.urls import reverse

from localoffer.models import SchoolPhase, SchoolType
from localoffer.models.services.school import PHASE_AGES
from localoffer.search.query_string import QueryString, select_parameters
from search.pipeline.parameters import SearchParameters, read_parameters

# These work as they do in search.
SEARCH_PARAMETERS = ("near", "miles", "age", "need")


class FinderQueryString(QueryString):
    __slots__ = ()

    @property
    def href(self) -> str:
        return f"{reverse('localoffer:schools')}?{urlencode(self.parameters)}#results"


@dataclass(frozen=True, slots=True)
class SchoolFilters:
    """`search` has the place, distance and age. `query_string` has only the parameters that could be used."""

    search: SearchParameters
    needs: tuple[str, ...]
    types: tuple[SchoolType, ...]
    phases: tuple[SchoolPhase, ...]
    problems: tuple[str, ...]
    query_string: QueryString


def parse_filters(parameters: QueryDict) -> SchoolFilters:
    search = read_parameters(select_parameters(parameters, SEARCH_PARAMETERS))
    types = tuple(code for code in SchoolType if code in parameters.getlist("type"))
    phases = tuple(code for code in PHASE_AGES if code in parameters.getlist("phase"))
    problems = [problem.text for problem in search.problems]
    query_string: QueryString = FinderQueryString(search.parameters)
    # Search also takes age ranges and negated needs.
    for other in search.demanded:
        problems.append(f"You cannot filter schools by “{other.name}”, so we left it out.")
        query_string = query_string.without(other.filter, other.value)
    for name, codes in (("type", types), ("phase", phases)):
        if unknown := set(parameters.getlist(name)) - {"", *codes}:
            problems.append(f"We do not know the {name} “{min(unknown)[:40]}”, so we left it out.")
        for code in codes:
            query_string = query_string.with_value(name, code)
    return SchoolFilters(search, search.request.filters.get("need", ()), types, phases, tuple(problems), query_string)
