"""Parse the page's query string. Parsing never fails: unusable values are reported as problems."""

from dataclasses import dataclass
from urllib.parse import urlencode

from django.http import QueryDict

from localoffer.places_to_go.links import get_places_url
from localoffer.search.query_string import QueryString, select_parameters
from search.pipeline.parameters import SearchParameters, read_parameters

# These work as they do in search.
PARAMETERS = ("near", "miles", "age", "access", "cost")


class _PlacesQueryString(QueryString):
    __slots__ = ()

    @property
    def href(self) -> str:
        return get_places_url(urlencode(self.parameters))


@dataclass(frozen=True, slots=True)
class PlaceFilters:
    """`query_string` has only the parameters that could be used."""

    search: SearchParameters
    problems: tuple[str, ...]
    query_string: QueryString


def parse_place_filters(parameters: QueryDict) -> PlaceFilters:
    search = read_parameters(select_parameters(parameters, PARAMETERS))
    problems = [problem.text for problem in search.problems]
    query_string: QueryString = _PlacesQueryString(search.parameters)
    # Search also takes age ranges and negated filters.
    for other in search.demanded:
        problems.append(f"You cannot filter places by “{other.name}”, so we left it out.")
        query_string = query_string.without(other.filter, other.value)
    return PlaceFilters(search, tuple(problems), query_string)
