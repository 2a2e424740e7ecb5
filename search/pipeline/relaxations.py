"""What would be found if a little less were asked for."""

from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass
from itertools import combinations, islice
from urllib.parse import urlencode

from django.http import QueryDict

from search import registry
from search.backends import engine
from search.lib.analysis import plain
from search.pipeline.parameters import Asked, read_parameters
from search.query import FILL_BELOW, Preference, SearchResult

Parameters = tuple[tuple[str, str], ...]
MOST_TRIED = 8
# Where enough was found, each page can still say what a wish more or less comes to, but need not wait for many searches.
TRIED_BESIDE = 3


@dataclass(frozen=True, slots=True)
class Relaxation:
    """A question that leaves out one thing, or two: the filters they are of (joined by a comma), what they are
    called, how many it finds, and the parameters of its address."""

    without: str
    names: tuple[str, ...]
    total: int
    parameters: Parameters


@dataclass(frozen=True, slots=True)
class _Part:
    """Something that can be left out of a question: its filter, its name, and how its address changes."""

    filter: str
    name: str
    left_out: Callable[[Parameters], Parameters]


def relaxations(asked: Asked, result: SearchResult) -> tuple[Relaxation, ...]:
    """What `asked` would find without one of its parts or filters, those that find most first, and only what finds
    more. Where less than a handful was found and no one part stands in the way alone, without two. On the first page of
    results alone: each of them is a search, and nobody who reads on needs them again."""
    if result.page > 1:
        return ()
    parts = list(_parts(asked))
    if not result.total:
        parts += _words(asked)
    if result.total >= FILL_BELOW:
        return _better(asked, [(part,) for part in parts[:TRIED_BESIDE]], result.total)
    alone = _better(asked, [(part,) for part in parts], result.total)
    return alone or _better(asked, combinations(parts, 2), result.total)


def _better(asked: Asked, ways: Iterable[tuple[_Part, ...]], total: int) -> tuple[Relaxation, ...]:
    """Those of the first few ways that find more than `total`. The engine is asked for all of them at once."""
    tried = list(islice(ways, MOST_TRIED))
    addresses = [_without(parts, asked.parameters) for parts in tried]
    totals = engine().totals([read_parameters(QueryDict(urlencode(address))).request for address in addresses])
    found = (
        Relaxation(",".join(part.filter for part in parts), tuple(part.name for part in parts), number, address)
        for parts, number, address in zip(tried, totals, addresses, strict=True)
        if number > total
    )
    return tuple(sorted(found, key=lambda each: -each.total))


def _without(parts: Iterable[_Part], parameters: Parameters) -> Parameters:
    for part in parts:
        parameters = part.left_out(parameters)
    return parameters


def _parts(asked: Asked) -> Iterator[_Part]:
    """All that can be left out, what was understood first."""
    # Of alternatives ("Saturday or Sunday") one less finds less.
    by_wish: dict[Preference, dict[str, str]] = {}
    for part in asked.understood:
        if part.preference:
            by_wish.setdefault(part.preference, {})[part.key] = part.name
    for wish, names in by_wish.items():
        yield _Part(wish.filter, " or ".join(names.values()), _switching_off(names))
    request = asked.request
    if request.age is not None:
        yield _Part("age", f"Age {request.age:g}", _dropping("age"))
    if request.near and request.miles is not None:
        yield _Part("miles", f"Within {request.miles:g} miles", _dropping("miles"))
    for demand in asked.demanded:
        yield _Part(demand.filter, demand.name, _dropping(demand.filter, demand.value))
    for facet, codes in request.filters.items():
        names = {term.code: term.name for term in registry.vocabulary(facet)}
        for code in codes:
            yield _Part(facet, names.get(code, code), _dropping(facet, code))


def _words(asked: Asked) -> Iterator[_Part]:
    """The words that are looked for, where nothing has all of them."""
    said = (asked.corrected.text if asked.corrected else asked.query).split()
    for word in dict.fromkeys(asked.request.words.split()):
        left = " ".join(each for each in said if plain(each) != [word])
        if left:
            yield _Part("words", word, _saying(left))


def _saying(text: str) -> Callable[[Parameters], Parameters]:
    return lambda parameters: tuple((name, text if name == "q" else value) for name, value in parameters)


def _switching_off(keys: Collection[str]) -> Callable[[Parameters], Parameters]:
    return lambda parameters: (*parameters, *(("without", key) for key in keys))


def _dropping(name: str, value: str | None = None) -> Callable[[Parameters], Parameters]:
    return lambda parameters: tuple(
        each for each in parameters if each[0] != name or (value is not None and each[1] != value)
    )
