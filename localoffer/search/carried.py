"""The filters that a family takes from page to page. They travel only in URLs and forms, and are never stored."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import replace
from datetime import date
from urllib.parse import urlencode, urlsplit

from django.http import HttpRequest, QueryDict

from localoffer.lib.text import strip_control_characters
from localoffer.search.query_string import select_parameters
from search.documents import HAPPENING
from search.pipeline.ages import format_ages, read_ages
from search.pipeline.parameters import MAX_CHOICES, Problem, SearchParameters, read_parameters
from search.pipeline.run import execute_search
from search.query import Intent, Preference
from signpost.inputs.csrf import get_safe_referer

_OUTING_FILTERS = ("cost", "access")
CARRIED = ("near", "miles", "age", *_OUTING_FILTERS)
MAX_TEXT = 200
# A little longer than the longest holiday. Later dates are rarely confirmed.
MAX_DAYS = 92
DAYS_SEPARATOR = ".."
Parameters = tuple[tuple[str, str], ...]


def read_shared_filters(parameters: QueryDict, page_name: str, own_facets: Collection[str] = ()) -> SearchParameters:
    """Parse the carried filters and `own_facets` for a page that has no query, and no ranges or negated filters."""
    age_text = strip_control_characters(", ".join(parameters.getlist("age")))[:MAX_TEXT]
    ages, age_errors = read_ages(age_text)
    selected = select_parameters(parameters, (*CARRIED, *own_facets))
    selected["age"] = format_ages(ages)
    asked = read_parameters(selected)
    problems = [Problem("age", error) for error in age_errors]
    for other in asked.demanded:
        problems.append(Problem(other.filter, f"You cannot filter {page_name} by “{other.name}”, so we left it out."))
    request = replace(asked.request, demands=())
    return replace(asked, request=request, age=age_text, demanded=(), problems=(*problems, *asked.problems))


def get_carried(asked: SearchParameters) -> Parameters:
    """Return the usable filters to take to another page, whether they were chosen or typed in the query."""
    request = asked.request
    wanted = [preference for preference in request.preferences if not preference.refused and not preference.weak]
    carried = []
    if request.near:
        carried.append(("near", asked.near or request.near.label))
    if request.radius is not None:
        carried.append(("miles", f"{request.radius:g}"))
    if ages := dict.fromkeys((*request.ages, *_iter_exact_ages(wanted))):
        carried.append(("age", format_ages(ages)))
    for facet in _OUTING_FILTERS:
        # A need that any of several facilities would meet has no checkbox.
        typed = [
            preference.codes[0] for preference in wanted if preference.filter == facet and len(preference.codes) == 1
        ]
        carried += [(facet, code) for code in dict.fromkeys((*request.filters.get(facet, ()), *typed))]
    return tuple(carried)


def select_carried(request: HttpRequest | None) -> Parameters:
    """Return the place, age, cost and facility filters in the URL, unchecked, for a page that only passes them on."""
    return _select(request.GET if request else QueryDict())


def select_carried_here(request: HttpRequest) -> Parameters:
    """Return the filters in the URL, or else those of the page before. Never use this on a page that is cached."""
    previous = urlsplit(get_safe_referer(request, otherwise=""))
    return _select(request.GET) or _select(QueryDict(previous.query))


def _select(parameters: QueryDict) -> Parameters:
    pairs = [(name, value[:MAX_TEXT]) for name in CARRIED for value in parameters.getlist(name) if value]
    return tuple(pairs[:MAX_CHOICES])


def add_to_url(url: str, parameters: Parameters) -> str:
    if not parameters:
        return url
    separator = "&" if "?" in url else "?"
    return url + separator + urlencode(parameters)


def write_date_range(span: tuple[date, date] | None) -> Parameters:
    """Return the parameters that limit What's on to the days from the first to the last."""
    if span is None:
        return ()
    first, last = span
    return (("from", first.isoformat()), ("to", last.isoformat()))


def write_open_days(span: tuple[date, date] | None) -> Parameters:
    """Return the parameter that does the same for Places to go."""
    if span is None:
        return ()
    return (("day", DAYS_SEPARATOR.join(day.isoformat() for day in dict.fromkeys(span))),)


def carry_to_new_query(parameters: QueryDict) -> QueryDict:
    """Fit the carried filters to a query that differs from the previous one, which a search box sends as `about`.

    The place and ages follow, unless the new query has its own. Cost and facilities follow only into a search for
    things to do, because they would hide services and guides.
    """
    if "about" not in parameters or parameters["about"] == parameters.get("q", ""):
        return parameters
    fitted = parameters.copy()
    new = _read_query(parameters.get("q", ""))
    previous = _read_query(parameters.get("about", ""), without=parameters.getlist("without"))
    if _find_location(new):
        fitted.pop("near", None)
    elif not parameters.get("near") and (location := _find_location(previous)):
        fitted["near"] = location
    for name, value in get_carried(previous):
        if name in ("age", *_OUTING_FILTERS) and not parameters.get(name):
            fitted.appendlist(name, value)
    if any(preference.ages and not preference.weak for preference in new.request.preferences):
        fitted.pop("age", None)
    has_outing_filters = any(name in fitted for name in _OUTING_FILTERS)
    if has_outing_filters and not _is_for_things_to_do(parameters.get("q", "")):
        for name in _OUTING_FILTERS:
            fitted.pop(name, None)
    return fitted


def _is_for_things_to_do(query: str) -> bool:
    """Return whether the query asks for things to do or, like "zoo", has one as its first result."""
    request = read_parameters(QueryDict(urlencode({"q": query}))).request
    if request.intent == Intent.ADVICE:
        return False
    if request.wants_leisure:
        return True
    hits = execute_search(request, relevant_only=True).result.hits
    return bool(hits) and (hits[0].kind in HAPPENING or "is_place" in hits[0].card)


def _read_query(query: str, without: Collection[str] = ()) -> SearchParameters:
    parameters = QueryDict(urlencode({"q": query, "without": without}, doseq=True))
    return read_parameters(parameters, count_only=True)


def _find_location(asked: SearchParameters) -> str:
    """Return a postcode, or the place in "near Frome". A bare name may be part of a title: "Frome Tigers"."""
    for part in asked.understood:
        if not part.near:
            continue
        is_postcode = any(letter.isdigit() for letter in part.near.label)
        if is_postcode or part.text.casefold() != part.near.label.casefold():
            return part.near.label
    return ""


def _iter_exact_ages(preferences: Iterable[Preference]) -> Iterator[float]:
    for preference in preferences:
        if preference.ages and preference.ages[0] == preference.ages[1]:
            yield preference.ages[0]
