"""The filter fields and chips that search, What's on and Places to go share."""

from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass

from django.http import QueryDict

from localoffer.listings.presenters.badges import MAIN_ACCESS
from localoffer.models.locations import INDOORS
from localoffer.search.changes import DISTANCES, within
from localoffer.search.query_string import QueryString, select_parameters
from search import registry
from search.documents import CONJUNCTIVE_FACETS, FACETS
from search.parser import Part
from search.pipeline.ages import format_age, format_ages
from search.pipeline.parameters import SearchParameters, read_parameters

SHARED_FACETS = ("cost", "access")
# The hidden field of a filter form that shows something from the query.
PREFILLED = ("prefilled", "1")
# The number of results for each code, by facet.
Counts = Mapping[str, Mapping[str, int]]


@dataclass(frozen=True, slots=True)
class Choice:
    """A facet value. It is shown as a checkbox."""

    text: str
    code: str
    count: int | None
    selected: bool
    is_child: bool = False  # a child of the preceding choice


@dataclass(frozen=True, slots=True)
class Facet:
    """A facet and its choices. `is_open` means that it starts expanded."""

    name: str
    title: str
    choices: tuple[Choice, ...]
    is_open: bool


@dataclass(frozen=True, slots=True)
class FilterForm:
    """The shared fields. `near` and `age` are as typed here or in the query. `errors` says which are wrong."""

    near: str
    miles: str
    age: str
    errors: Mapping[str, str]
    distances: tuple[tuple[str, str], ...]
    cost: Facet
    facilities: Facet
    more_facilities: Facet
    indoors: Facet

    @property
    def facets(self) -> tuple[Facet, ...]:
        return self.cost, self.facilities, self.more_facilities, self.indoors


@dataclass(frozen=True, slots=True)
class Chip:
    """A filter in use, shown as a link that removes it. `remaining` is the page's query string without it."""

    parameter: str
    text: str
    remaining: QueryString

    @property
    def href(self) -> str:
        return self.remaining.href


def build_filter_form(asked: SearchParameters, counts: Counts | None = None) -> FilterForm:
    """Return the fields for place, age, cost and facilities.

    The costs and main facilities are always offered. With `counts`, another facility needs a result or to be ticked.
    """
    request = asked.request
    understood = get_understood_values(asked)
    costs = _list_choices("cost", _get_ticked("cost", asked), counts)
    access = _list_choices("access", _get_ticked("access", asked), counts)
    main = tuple(choice for choice in access if choice.code in MAIN_ACCESS)
    indoors = tuple(choice for choice in access if choice.code == INDOORS)
    others = tuple(choice for choice in access if choice not in main + indoors and _is_offered(choice))
    [near] = understood.get("near", [asked.near])
    [age] = understood.get("age", [asked.age])
    miles = request.miles or request.radius
    return FilterForm(
        near=near,
        miles="" if miles is None else f"{miles:g}",
        age=age,
        errors=_get_field_errors(asked),
        distances=_list_distances(miles),
        cost=Facet("cost", "Cost", costs, is_open=True),
        facilities=Facet("access", "Facilities you need", main, is_open=True),
        more_facilities=Facet("access", "More facilities", others, is_open=_has_selection(others)),
        indoors=Facet("access", "Indoors", indoors, is_open=True),
    )


def build_facet(name: str, title: str, asked: SearchParameters, counts: Counts | None = None) -> Facet:
    """Return one of a page's own facets, folded unless it is in use."""
    choices = _list_choices(name, _get_ticked(name, asked), counts)
    offered = tuple(filter(_is_offered, choices))
    return Facet(name, title, offered, is_open=_has_selection(offered))


def iter_chips(asked: SearchParameters, query_string: QueryString, own_facets: Collection[str] = ()) -> Iterator[Chip]:
    """Yield a chip for each shared filter in use, in the form's order, and then for those of `own_facets`."""
    request = asked.request
    if request.near and asked.near:
        anywhere = query_string.without("near").without("miles").without("sort", "near")
        yield Chip("near", f"Near {request.near.label}", anywhere)
    if request.near and request.miles is not None:
        yield Chip("miles", within(request.miles).capitalize(), query_string.without("miles"))
    for age in request.ages:
        remaining = query_string.without("age")
        if others := [other for other in request.ages if other != age]:
            remaining = remaining.with_value("age", format_ages(others))
        yield Chip("age", f"Age {format_age(age)}", remaining)
    for facet in (*SHARED_FACETS, *own_facets):
        if chosen := request.filters.get(facet):
            names = {term.code: term.name for term in registry.vocabulary(facet)}
            for code in chosen:
                yield Chip(facet, names.get(code) or name_code(code), query_string.without(facet, code))


def name_code(code: str) -> str:
    """Return a readable form of a code that has no term."""
    return code.replace("_", " ").replace("-", " ").capitalize()


def _get_ticked(facet: str, asked: SearchParameters) -> tuple[str, ...]:
    return (*asked.request.filters.get(facet, ()), *get_understood_values(asked).get(facet, ()))


def _get_field_errors(asked: SearchParameters) -> dict[str, str]:
    """Return the first error for each of the postcode and age fields that the family filled in.

    A problem with a place that was named in the query is not an error in the empty postcode field.
    """
    typed = {"near": asked.near, "age": asked.age}
    return {problem.parameter: problem.text for problem in reversed(asked.problems) if typed.get(problem.parameter)}


def _list_distances(chosen: float | None) -> tuple[tuple[str, str], ...]:
    """Return each option's value and text, including an unusual distance that is in use."""
    distances = sorted(filter(None, {*DISTANCES, chosen}))
    return (("", "Any distance"), *((f"{miles:g}", within(miles).capitalize()) for miles in distances))


def _list_choices(facet: str, chosen: Collection[str], counts: Counts | None) -> tuple[Choice, ...]:
    """Return the facet's terms in their order, then any other codes that are counted or chosen."""
    terms = {term.code: term for term in registry.vocabulary(facet)}
    counted = counts.get(facet, {}) if counts else {}
    choices = []
    for code in dict.fromkeys((*terms, *counted, *chosen)):
        term = terms.get(code)
        choice = Choice(
            text=term.name if term else name_code(code),
            code=code,
            count=None if counts is None else counted.get(code, 0),
            selected=code in chosen,
            is_child=bool(term and term.parent),
        )
        choices.append(choice)
    return tuple(choices)


def _is_offered(choice: Choice) -> bool:
    return choice.selected or choice.count != 0


def _has_selection(choices: Collection[Choice]) -> bool:
    return any(choice.selected for choice in choices)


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
    """Drop the fields that only repeat the query. A field that was changed replaces the query's filters.

    A filter in a query allows partial matches and one in the form does not, so an untouched field must not be kept.
    """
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
