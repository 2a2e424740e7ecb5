"""Show the filters that were read from a query in the filter form, and read that form when it is sent back.

A filter from a query is softer than one from the form: it allows partial matches. So a field that the family has not
touched must not become a parameter, and one that they have cleared must not come back from the query.
"""

from collections import defaultdict

from django.http import QueryDict

from localoffer.search.query_string import select_parameters
from search import registry
from search.documents import CONJUNCTIVE_FACETS, FACETS
from search.parser import Part
from search.pipeline.ages import format_ages
from search.pipeline.parameters import SearchParameters, read_parameters

# The hidden field of a filter form that shows something from the query.
PREFILLED = ("prefilled", "1")


def get_understood_values(asked: SearchParameters) -> dict[str, list[str]]:
    """Return the text or the ticked codes that the query gives each field of the form."""
    values: dict[str, list[str]] = defaultdict(list)
    for part in filter(_has_field, asked.understood):
        if part.filter in FACETS:
            values[part.filter] += _list_codes(part)
        elif part.filter != "age":
            values[part.filter] = [part.value]
    if ages := _format_ages(asked):
        values["age"] = [ages]
    return dict(values)


def read_prefilled_form(parameters: QueryDict) -> QueryDict:
    """Drop the fields that only repeat the query. A field that was changed replaces the query's filters."""
    if PREFILLED[0] not in parameters:
        return parameters
    fitted = parameters.copy()
    del fitted[PREFILLED[0]]
    query = read_parameters(select_parameters(fitted, ("q", "literal", "without")), count_only=True)
    changed = set()
    for name, understood in get_understood_values(query).items():
        if set(fitted.getlist(name)) == set(understood):
            del fitted[name]
        else:
            changed.add(name)
    for part in read_parameters(fitted, count_only=True).understood:
        if part.filter in changed and _has_field(part):
            fitted.appendlist("without", part.key)
    return fitted


def _has_field(part: Part) -> bool:
    if part.filter in FACETS:
        return bool(_list_codes(part))
    return part.filter in ("near", "miles", "age")


def _list_codes(part: Part) -> list[str]:
    """Return the checkboxes to tick. "Not Sundays" has none, nor has a need that any of several facilities meets."""
    preference = part.preference
    if preference is None or preference.refused:
        return []
    if part.filter in CONJUNCTIVE_FACETS and len(preference.codes) > 1:
        return []
    known = {term.code for term in registry.vocabulary(part.filter)}
    return [code for code in (part.value, *part.also) if code in known]


def _format_ages(asked: SearchParameters) -> str:
    """Return text for the age box, which takes several exact ages or one range, such as "13-18"."""
    exact = []
    ranges = []
    for part in asked.understood:
        if part.preference is None or part.preference.ages is None:
            continue
        lowest, highest = part.preference.ages
        if lowest == highest:
            exact.append(lowest)
        else:
            ranges.append(part.value)
    if exact:
        return format_ages((*asked.request.ages, *exact))
    return ranges[0] if len(ranges) == 1 and not asked.age else ""
