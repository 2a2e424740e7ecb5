"""A request as queries of the cluster: which documents answer, what has to be counted before that is known, and what
each is worth. The rules are those of the embedded engine (`embedded.backend._find`, `matching`, `boosts`), said in queries."""

import json
import math
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from itertools import pairwise
from typing import Any

from elasticsearch_dsl import Q
from elasticsearch_dsl.query import Bool, Exists, FunctionScore, MatchAll, MatchNone, MatchPhrase, Query, Range, Term

from search.backends.elasticsearch.mapping import ZERO
from search.backends.embedded.backend import NO_WORDS, SOME_WORDS
from search.backends.embedded.boosts import (
    FITTING,
    GENERAL_CODES,
    SAYS_NOTHING_OF_OTHERS,
    SILENT,
    TOLD,
    TOLD_BY_WHEN,
    WEAK,
    contrary,
)
from search.backends.embedded.matching import HINT
from search.backends.next_occurrence import windows
from search.documents import FACETS, FACETS_THAT_ADD_UP, half_hours, slots
from search.lib import analysis, dates
from search.query import FILL_BELOW, Concept, Near, Preference, SearchRequest, Way, bare
from search.ranking import FRESH_DAYS, OVERDUE_DAYS, SOON_DAYS, weights
from search.semantic import embeddings
from signpost.geo import EARTH_RADIUS_MILES

TEXT, NAMED = "text", "named"

# The nearest of the places, by the haversine formula: what a cluster has built in looks at the first place alone.
_LESS_THE_FARTHER = """
double nearest = Double.POSITIVE_INFINITY;
for (def place : doc['at']) {
    double north = Math.toRadians(place.lat - params.latitude), east = Math.toRadians(place.lon - params.longitude);
    double across = Math.pow(Math.sin(north / 2), 2) + Math.cos(Math.toRadians(params.latitude))
        * Math.cos(Math.toRadians(place.lat)) * Math.pow(Math.sin(east / 2), 2);
    nearest = Math.min(nearest, 2 * params.radius * Math.asin(Math.sqrt(Math.min(1, across))));
}
return 1 / (1 + nearest / params.miles_that_halve);
"""


_NEARNESS = """
String about = doc['meaning'].value;
double nearness = 0;
for (int at = 0; at < params.asked.length; at++) { nearness += (about.charAt(at) - params.zero) * params.asked[at]; }
return Math.max(nearness, 0);
"""


def every(*queries: Query) -> Query:
    """What matches all of them; everything when there are none."""
    return Bool(filter=list(queries)) if queries else MatchAll()


def some(*queries: Query) -> Query:
    """What matches at least one of them; nothing when there are none."""
    return Bool(should=list(queries), minimum_should_match=1) if queries else MatchNone()


def but(query: Query) -> Query:
    """What does not match it."""
    return Bool(must_not=[query])


def any_of(facet: str, codes: Iterable[str]) -> Query:
    return Q("terms", **{f"codes.{facet}": list(codes)})


def named_as(query: Query) -> str:
    """The same for the same query: the name under which it is counted."""
    return json.dumps(query.to_dict(), sort_keys=True)


def unlike(queries: Iterable[Query]) -> list[Query]:
    """Each of them once."""
    return list({named_as(query): query for query in queries}.values())


@dataclass(frozen=True, slots=True)
class Counted:
    """How many documents match each query that was counted, and how many there are."""

    everything: int = 0
    numbers: Mapping[str, int] = field(default_factory=dict)

    def __getitem__(self, query: Query) -> int:
        return self.numbers[named_as(query)]


@dataclass(frozen=True, slots=True)
class Fit:
    """What fits one preference, and of what it is not known; of what fits, `told` does by its own sentences alone."""

    preference: Preference
    fits: Query
    silent: Query
    told: Query | None = None

    def also(self, those: Query) -> "Fit":
        """The same, which `those` fit too."""
        return replace(self, fits=some(self.fits, those), told=self.told and every(self.told, but(those)))

    def as_filter(self) -> Query:
        """What fits by what somebody set."""
        return every(self.fits, but(self.told)) if self.told else self.fits

    @property
    def made_for_it(self) -> Query | None:
        """Of times, what has no others."""
        facet = self.preference.filter
        if facet not in TOLD_BY_WHEN or self.preference.refused:
            return None
        return every(self.fits, but(Range(**{f"amounts.{facet}": {"gt": len(self.preference.codes)}})))


class Asked:
    """A request's queries."""

    def __init__(self, request: SearchRequest) -> None:
        self.request = request
        self.filters = {facet: chosen for facet, chosen in request.filters.items() if chosen}
        self.with_decisions = request.with_decisions or "decision" in self.filters.get("kind", ())
        decisions = any_of("kind", ["decision"])
        self.scope = every() if self.with_decisions else but(decisions)
        demanded = (_fit(demand, request.near).as_filter() for demand in request.demands)
        self.limits = every(self.scope, *_limits(request), *demanded)
        self.having = {
            facet: every(*(any_of(facet, [code]) for code in chosen))
            if facet in FACETS_THAT_ADD_UP
            else any_of(facet, chosen)
            for facet, chosen in self.filters.items()
        }
        self.fitting = every(self.limits, *self.having.values())
        # What says the very question is what was meant, whatever was understood of it.
        self.saying_it = _saying(request.verbatim, TEXT) if request.verbatim else MatchNone()
        self.fits = [_fit(preference, request.near).also(self.saying_it) for preference in request.preferences]
        self.wanted = _all_fitting(self.fits)
        self.concepts = request.concepts or bare(request.words)
        self.hints = analysis.asked(request.hints)
        self.full = every(*map(_surely_having, self.concepts))
        self.some = some(*(_having(concept, TEXT) for concept in self.concepts))
        self.naming_some = some(*(_having(concept, NAMED) for concept in self.concepts))
        self.naming_all = every(*(_having(concept, NAMED) for concept in self.concepts))
        self.asides = (*request.asides, *([Concept((request.verbatim,))] if request.verbatim else []))
        named = (some(self.naming_all, self.saying_it),) if self.concepts and request.puts_mentions_last else ()
        self.whole = every(self.full, self.wanted, *named)
        has_no_decisions_beside = not self.concepts or self.with_decisions or "kind" in self.filters
        self.decisions_beside = None if has_no_decisions_beside else every(self.naming_all, decisions)

    @property
    def is_scored(self) -> bool:
        return bool(self.concepts or self.hints or self.asides or self.fits)

    # Which documents

    def to_count(self) -> list[Query]:
        """All whose number decides what answers, or says how rare something is."""
        queries = self.to_count_results() if self.concepts else []
        if self.request.may_be_filled:
            queries.append(every(self.whole, self.fitting))
        for fit in self.fits:
            queries += filter(None, (fit.fits, fit.made_for_it))
        queries += [_token(token, TEXT) for token in self.hints]
        for concept in (*self.concepts, *self.asides, *self.request.themes):
            queries.append(_having(concept, TEXT))
            for way in concept.ways:
                queries += [_saying(way, TEXT), *(_token(token, TEXT) for token in way.tokens)]
        return unlike(queries)

    def to_count_results(self) -> list[Query]:
        """What `results` may be, and what it needs counted to say which."""
        having_all = every(self.full, self.fitting, self.wanted)
        if len(self.concepts) < 2:
            return [having_all]
        return [having_all, every(self.naming_some, self.fitting, self.wanted), every(self.full, self.scope)]

    def base(self, counted: Counted) -> Query:
        """Those with all the words, or where nothing has them all, those that are about one."""
        return self.full if len(self.concepts) < 2 or counted[every(self.full, self.scope)] else self.naming_some

    def results(self, counted: Counted) -> Query:
        return every(self.base(counted), self.fitting, self.wanted)

    def fill(self, counted: Counted) -> Query | None:
        """What goes on below the results for lack of better."""
        if not self.request.may_be_filled:
            return None
        results = self.results(counted)
        if counted[every(self.whole, self.fitting)] >= FILL_BELOW:
            return None
        fitting_something = [fit.fits for fit in self.fits if not fit.preference.weak]
        having_a_theme = [_having(theme, TEXT) for theme in self.request.themes]
        return every(some(self.some, *fitting_something, *having_a_theme), self.scope, self.fitting, but(results))

    def others(self, counted: Counted) -> Query:
        """What passes the filters, and neither answers nor fills."""
        found = [query for query in (self.results(counted), self.fill(counted)) if query]
        return every(self.scope, self.fitting, *map(but, found))

    def among(self, counted: Counted) -> dict[str, Query]:
        """By facet, the documents that its codes are counted in."""
        results, left = self.results(counted), self._left()
        among = {}
        for facet in FACETS:
            among[facet] = results
            if facet in self.having and facet not in FACETS_THAT_ADD_UP:
                others = [query for other, query in self.having.items() if other != facet]
                among[facet] = every(self.base(counted), self.limits, self.wanted, *others)
            elif facet in left:
                among[facet] = every(self.base(counted), self.fitting, _all_fitting(left[facet]))
        return among

    def _left(self) -> dict[str, list[Fit]]:
        """By facet, the preferences that choosing one of its codes leaves, where it settles any."""
        left = {
            facet: [fit for fit in self.fits if not fit.preference.gives_way_to(facet)]
            for facet in FACETS
            if facet not in self.having or facet in FACETS_THAT_ADD_UP
        }
        return {facet: fits for facet, fits in left.items() if len(fits) < len(self.fits)}

    # What they are worth

    def scored(self, among: Query, counted: Counted, *, near: Near | None) -> Query:
        """`among`, each scored by its words and by what it fits, less the farther from `near`."""
        parts = [*self._words(counted), *(_evidence(fit, counted) for fit in self.fits)]
        query = Bool(filter=[among], should=parts, minimum_should_match=0)
        query = _multiplied(query, _telling("keeping", self._keeping()))
        if themes := [_scored(theme, counted, theme.weight) for theme in self.request.themes]:
            query = Bool(must=[query], should=themes)
        return _multiplied(query, [*_telling("standing", _standing()), *([_less_the_farther(near)] if near else [])])

    def _words(self, counted: Counted) -> list[Query]:
        asides = [(concept, HINT) for concept in self.asides]
        hints = [_token(token, TEXT, HINT * _rarity_of_words(counted, token)) for token in self.hints]
        concepts = [(concept, concept.weight) for concept in self.concepts]
        return [*hints, *(_scored(concept, counted, factor) for concept, factor in (*concepts, *asides))]

    def _keeping(self) -> list[dict[str, Any]]:
        """What is left of the worth of what lacks something."""
        functions = []
        for fit in self.fits:
            if fit.preference.weak:
                functions.append(_times(WEAK, but(fit.fits)))
            else:
                functions.append(_times(SILENT, every(but(fit.fits), fit.silent)))
                functions.append(_times(contrary(fit.preference), every(but(fit.fits), but(fit.silent))))
        if self.fits and self.concepts:
            functions.append(_times(SOME_WORDS, but(self.full)))
        if self.fits and self.request.names_a_thing:
            functions.append(_times(NO_WORDS, but(self.some)))
        return functions


def _multiplied(query: Query, functions: list[dict[str, Any]]) -> Query:
    """The query with its score multiplied by each function."""
    return FunctionScore(query=query, functions=functions, score_mode="multiply", boost_mode="multiply")


def _limits(request: SearchRequest) -> list[Query]:
    """What age and distance leave."""
    limits = [] if request.age is None else [_aged(request.age, request.age)]
    return limits if request.miles is None else [*limits, _within(request.near, request.miles)]


def _within(near: Near | None, miles: float) -> Query:
    """What is so near; without a place, everything. What reaches a family anywhere is never hidden by one."""
    if near is None:
        return every()
    point = {"lat": near.point.latitude, "lon": near.point.longitude}
    return some(Term(anywhere=True), Q("geo_distance", distance=f"{miles}mi", at=point))


def _aged(lowest: float, highest: float) -> Query:
    """For somebody between these two; an unknown bound is open."""
    return but(some(Range(minimum_age={"gt": highest}), Range(maximum_age={"lt": lowest})))


def _fit(preference: Preference, near: Near | None) -> Fit:
    if preference.ages:
        return Fit(preference, _aged(*preference.ages), MatchNone())
    if preference.within is not None:
        return Fit(preference, _within(near, preference.within), MatchNone())
    if preference.concepts:
        return Fit(preference, but(some(*(_having(concept, NAMED) for concept in preference.concepts))), MatchNone())
    facet = f"codes.{preference.filter}"
    silent = but(Exists(field=facet))
    if preference.refused:
        return Fit(preference, some(silent, _another_than(facet, preference.codes)), MatchNone())
    does = _having_a_code(preference)
    if asked := analysis.asked(preference.words):
        does = some(does, every(*(_token(token, NAMED) for token in asked)))
    if general := GENERAL_CODES.get(preference.filter):
        silent = some(silent, any_of(preference.filter, general))
    if preference.filter in SAYS_NOTHING_OF_OTHERS:
        silent = every()
    told = Q("terms", **{f"told.{preference.filter}": list(preference.codes)})
    return Fit(preference, some(does, told), silent, every(told, but(does)))


def _having_a_code(preference: Preference) -> Query:
    """The documents that have one of its codes, and are on when it is wanted."""
    does = any_of(preference.filter, preference.codes)
    if preference.hours:
        does = every(does, _unless_known_not("hour", half_hours(preference.hours)))
    if preference.on_days:
        on_others = but(any_of("day", preference.on_days))
        does = every(does, some(on_others, _unless_known_not("slot", slots(preference.on_days, preference.codes))))
    if preference.dates:
        dated = (
            _starting_within(preference.dates)
            if preference.filter == "time"
            else some(Exists(field="days"), Term(closed=True))
        )
        during = [Range(sessions={"gte": opens, "lt": closes}) for opens, closes in windows(preference)]
        does = some(every(does, but(dated)), *during)
    return does


def _unless_known_not(facet: str, codes: Iterable[str]) -> Query:
    return some(but(Exists(field=f"codes.{facet}")), any_of(facet, codes))


def _starting_within(spans: Iterable[tuple[date, date]]) -> Query:
    return some(*(Range(days={"gte": first.toordinal(), "lte": last.toordinal()}) for first, last in spans))


def _another_than(facet: str, codes: Iterable[str]) -> Query:
    """Having a code besides these: one that stands before, between or after them."""
    ends = [None, *sorted(codes), None]
    gaps = [
        {name: end for name, end in (("gt", after), ("lt", before)) if end is not None}
        for after, before in pairwise(ends)
    ]
    return some(*(Range(**{facet: gap}) if gap else Exists(field=facet) for gap in gaps))


def _all_fitting(fits: Iterable[Fit]) -> Query:
    return every(*(fit.fits for fit in fits if not fit.preference.weak))


def _token(token: str, where: str, boost: float = 1.0) -> Query:
    return Term(**{where: {"value": token, "boost": boost}})


def _saying(way: Way, where: str) -> Query:
    if way.apart or len(way.tokens) == 1:
        return every(*(_token(token, where) for token in way.tokens))
    return MatchPhrase(**{where: {"query": " ".join(way.tokens)}})


def _having(concept: Concept, where: str) -> Query:
    return some(*(_saying(way, where) for way in concept.ways))


def _surely_having(concept: Concept) -> Query:
    return some(*(_saying(way, NAMED if way.is_loose else TEXT) for way in concept.ways))


def _scored(concept: Concept, counted: Counted, factor: float) -> Query:
    """The best way of saying it counts, every other way as if it were as rare as the concept: the rarest would win
    otherwise."""
    ways = []
    for way in concept.ways:
        rarity = _rarity_of_way(counted, way)
        worth = 1 if way is concept.ways[0] else way.weight * _rarity_of_concept(counted, concept) / rarity
        ways.append(_scored_way(counted, way, factor * worth))
    return Q("dis_max", queries=ways) if len(ways) > 1 else ways[0]


def _scored_way(counted: Counted, way: Way, worth: float) -> Query:
    if way.apart or len(way.tokens) == 1:
        return Bool(must=[_token(token, TEXT, worth * _rarity_of_words(counted, token)) for token in way.tokens])
    # The cluster scores a phrase once for each of its words.
    boost = worth * _rarity_of_way(counted, way) / len(way.tokens)
    return MatchPhrase(**{TEXT: {"query": " ".join(way.tokens), "boost": boost}})


def _rarity_of_concept(counted: Counted, concept: Concept) -> float:
    typed = concept.ways[0]
    if typed.apart and len(typed.tokens) > 1:
        return _rarity_of_way(counted, typed)
    return _rarity(counted, counted[_having(concept, TEXT)])


def _rarity_of_way(counted: Counted, way: Way) -> float:
    if way.apart:
        return sum(_rarity_of_words(counted, token) for token in way.tokens)
    return _rarity(counted, counted[_saying(way, TEXT)])


def _rarity_of_words(counted: Counted, token: str) -> float:
    return _rarity(counted, counted[_token(token, TEXT)])


def _rarity(counted: Counted, number: int) -> float:
    """The inverse document frequency as SQLite has it."""
    return max(math.log(max(counted.everything - number + 0.5, 0.5) / (number + 0.5)), 1e-6)


def _evidence(fit: Fit, counted: Counted) -> Query:
    def saying(query: Query) -> Query:
        number = counted[query]
        rarity = math.log1p(max(counted.everything - number + 0.5, 0.5) / (number + 0.5))
        return Q("constant_score", filter=query, boost=FITTING * rarity)

    made_for_it = fit.made_for_it
    evidence = Q("dis_max", queries=[saying(fit.fits), saying(made_for_it)]) if made_for_it else saying(fit.fits)
    return _multiplied(evidence, [_times(TOLD, fit.told)]) if fit.told else evidence


def near_in_meaning(among: Query, meant: embeddings.Direction) -> Query:
    """Those of `among` that are about what is `meant`, each scored by how near it is."""
    parameters = {"asked": (meant / embeddings.SCALE).tolist(), "zero": ZERO}
    function = {"script_score": {"script": {"source": _NEARNESS, "params": parameters}}}
    query = Bool(filter=[among])
    return FunctionScore(query=query, functions=[function], boost_mode="replace", min_score=embeddings.FAR)


def _standing() -> list[dict[str, Any]]:
    """What each is worth beside its words: more when it is on soon or was confirmed lately."""
    today = dates.today()
    day = today.toordinal()
    return [
        _times(weights().soon, _starting_within([(today, today + timedelta(days=SOON_DAYS))])),
        _times(weights().fresh, Range(confirmed={"gt": day - FRESH_DAYS})),
        _times(weights().overdue, Range(confirmed={"lte": day - OVERDUE_DAYS})),
    ]


def _less_the_farther(near: Near) -> dict[str, Any]:
    parameters = {
        "latitude": near.point.latitude,
        "longitude": near.point.longitude,
        "radius": EARTH_RADIUS_MILES,
        "miles_that_halve": weights().miles_that_halve,
    }
    script = {"source": _LESS_THE_FARTHER, "params": parameters}
    return {"filter": Exists(field="at").to_dict(), "script_score": {"script": script}}


def _times(weight: float, query: Query) -> dict[str, Any]:
    return {"filter": query.to_dict(), "weight": weight}


def _telling(which: str, functions: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """The functions, each of which a document it was applied to names, by its weight first (`left`)."""
    return [
        each | {"filter": {"bool": {"filter": [each["filter"]], "_name": f"{each['weight']} {which} {at}"}}}
        for at, each in enumerate(functions)
    ]


def left(named: Iterable[str]) -> float:
    """The share that the functions a document names leave of anything said for it."""
    return math.prod((float(name.partition(" ")[0]) for name in named), start=1.0)
