"""Query relaxation: count the results that removing a filter or word would give."""

from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass
from itertools import combinations, islice
from urllib.parse import urlencode

from django.http import QueryDict

from search import registry
from search.backends import engine
from search.lib.analysis import plain
from search.lib.formatting import age_label
from search.pipeline.parameters import SearchParameters, read_parameters
from search.pipeline.run import include_pages
from search.pipeline.sessions import require_same_session, require_same_venue
from search.query import BACKFILL_THRESHOLD, Preference, SearchResult

Parameters = tuple[tuple[str, str], ...]
MAX_RELAXATIONS = 8
# Try fewer relaxations when there are already enough results.
MAX_WITH_ENOUGH_RESULTS = 3


@dataclass(frozen=True, slots=True)
class Relaxation:
    """A search without one or two constraints: their filters (comma-separated), labels, result count and URL
    parameters.
    """

    without: str
    names: tuple[str, ...]
    total: int
    parameters: Parameters


@dataclass(frozen=True, slots=True)
class _Constraint:
    """A removable constraint, with a function that removes it from URL parameters."""

    filter: str
    name: str
    left_out: Callable[[Parameters], Parameters]


def relaxations(asked: SearchParameters, result: SearchResult) -> tuple[Relaxation, ...]:
    """Return the relaxations that find more results, best first.

    If there are few results and no single removal helps, try pairs. Each costs a search, so only page 1 has them.
    """
    if result.page > 1:
        return ()
    parts = list(_parts(asked))
    if not result.total:
        parts += _words(asked)
    if result.total >= BACKFILL_THRESHOLD:
        return _better(asked, [(part,) for part in parts[:MAX_WITH_ENOUGH_RESULTS]], result.total)
    alone = _better(asked, [(part,) for part in parts], result.total)
    return alone or _better(asked, combinations(parts, 2), result.total)


def _better(
    asked: SearchParameters, candidates: Iterable[tuple[_Constraint, ...]], total: int
) -> tuple[Relaxation, ...]:
    """Return those of the first candidates that find more than `total`, counted in one batch."""
    tried = list(islice(candidates, MAX_RELAXATIONS))
    if not tried:
        return ()
    queries = [_without(parts, asked.parameters) for parts in tried]
    requests = (read_parameters(QueryDict(urlencode(query)), count_only=True).request for query in queries)
    totals = engine().totals([require_same_venue(require_same_session(include_pages(request))) for request in requests])
    improved = (
        Relaxation(",".join(part.filter for part in parts), tuple(part.name for part in parts), number, query)
        for parts, number, query in zip(tried, totals, queries, strict=True)
        if number > total
    )
    return tuple(sorted(improved, key=lambda relaxation: -relaxation.total))


def _without(parts: Iterable[_Constraint], parameters: Parameters) -> Parameters:
    for part in parts:
        parameters = part.left_out(parameters)
    return parameters


def _parts(asked: SearchParameters) -> Iterator[_Constraint]:
    """Yield the removable filters, parsed ones first."""
    # Remove alternatives together, since dropping one of "Saturday or Sunday" finds less.
    by_preference: dict[Preference, dict[str, str]] = {}
    for part in asked.understood:
        if part.preference:
            by_preference.setdefault(part.preference, {})[part.key] = part.name
    for preference, names in by_preference.items():
        yield _Constraint(preference.filter, " or ".join(names.values()), _switching_off(names))
    request = asked.request
    if request.ages:
        yield _Constraint("age", " or ".join(map(age_label, request.ages)), _dropping("age"))
    if request.near and request.miles is not None:
        yield _Constraint("miles", f"Within {request.miles:g} miles", _dropping("miles"))
    for demand in asked.demanded:
        yield _Constraint(demand.filter, demand.name, _dropping(demand.filter, demand.value))
    for facet, codes in request.filters.items():
        names = {term.code: term.name for term in registry.vocabulary(facet)}
        for code in codes:
            yield _Constraint(facet, names.get(code, code), _dropping(facet, code))


def _words(asked: SearchParameters) -> Iterator[_Constraint]:
    """Yield each search term as a removable constraint."""
    typed = (asked.corrected.text if asked.corrected else asked.query).split()
    for word in dict.fromkeys(asked.request.words.split()):
        left = " ".join(other for other in typed if plain(other) != [word])
        if left:
            yield _Constraint("words", word, _replacing_query(left))


def _replacing_query(text: str) -> Callable[[Parameters], Parameters]:
    return lambda parameters: tuple((name, text if name == "q" else value) for name, value in parameters)


def _switching_off(keys: Collection[str]) -> Callable[[Parameters], Parameters]:
    return lambda parameters: (*parameters, *(("without", key) for key in keys))


def _dropping(name: str, value: str | None = None) -> Callable[[Parameters], Parameters]:
    return lambda parameters: tuple(
        pair for pair in parameters if pair[0] != name or (value is not None and pair[1] != value)
    )
