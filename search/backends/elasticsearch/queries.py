"""Translate a search request into cluster queries for matching, counting and scoring.

The rules mirror the embedded backend's (`embedded.evaluation`, `matching` and `boosts`).
"""

import json
import math
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from datetime import date, timedelta
from functools import cached_property
from itertools import pairwise
from typing import Any

from elasticsearch_dsl import Q
from elasticsearch_dsl.query import Bool, Exists, FunctionScore, MatchAll, MatchNone, MatchPhrase, Query, Range, Term

from search.backends.elasticsearch.mapping import ZERO
from search.backends.embedded.boosts import (
    GENERAL_CODES,
    INDEPENDENT_FACETS,
    INFERRED_WEIGHT,
    PREFERENCE_WEIGHT,
    UNKNOWN_PENALTY,
    WEAK_PENALTY,
    mismatch_penalty,
)
from search.backends.embedded.matching import OPTIONAL_WEIGHT
from search.backends.embedded.ordering import NO_WORDS_PENALTY, SOME_WORDS_PENALTY
from search.backends.next_occurrence import list_period_codes, windows
from search.documents import (
    CONJUNCTIVE_FACETS,
    FACETS,
    LATER_PHASES,
    MAINSTREAM,
    PERIOD,
    SCHEDULE_FACETS,
    SCHOOL,
    SCHOOL_PHASE,
    SITE_KINDS,
    half_hours,
    slots,
)
from search.lib import analysis
from search.query import (
    BACKFILL_THRESHOLD,
    AccessNeed,
    Concept,
    Near,
    Preference,
    SearchRequest,
    Variant,
    literal_concepts,
    oldest_at,
)
from search.ranking import FRESH_DAYS, OVERDUE_DAYS, SOON_DAYS, weights
from search.semantic import embeddings
from signpost import settable_clock
from signpost.geo import EARTH_RADIUS_MILES

TEXT = "text"
NAMED = "named"
# Query names, for matching all the words and for matching a soft filter, whose position follows.
FULL = "full"
FIT = "fit "

# Haversine distance to the nearest venue. The built-in decay function uses only the first venue.
_DISTANCE_DECAY_SCRIPT = """
double nearest = Double.POSITIVE_INFINITY;
for (def place : doc['at']) {
    double north = Math.toRadians(place.lat - params.latitude), east = Math.toRadians(place.lon - params.longitude);
    double across = Math.pow(Math.sin(north / 2), 2) + Math.cos(Math.toRadians(params.latitude))
        * Math.cos(Math.toRadians(place.lat)) * Math.pow(Math.sin(east / 2), 2);
    nearest = Math.min(nearest, 2 * params.radius * Math.asin(Math.sqrt(Math.min(1, across))));
}
return 1 / (1 + nearest / params.miles_that_halve);
"""


_SIMILARITY_SCRIPT = """
String about = doc['meaning'].value;
double nearness = 0;
for (int at = 0; at < params.asked.length; at++) { nearness += (about.charAt(at) - params.zero) * params.asked[at]; }
return Math.max(nearness, 0);
"""


def and_(*queries: Query) -> Query:
    """Match all the queries, or everything if there are none."""
    return Bool(filter=list(queries)) if queries else MatchAll()


def or_(*queries: Query) -> Query:
    """Match any of the queries, or nothing if there are none."""
    return Bool(should=list(queries), minimum_should_match=1) if queries else MatchNone()


def not_(query: Query) -> Query:
    return Bool(must_not=[query])


def any_of(facet: str, codes: Iterable[str]) -> Query:
    return Q("terms", **{f"codes.{facet}": list(codes)})


def query_key(query: Query) -> str:
    """Return a canonical string for a query, used to look up its count."""
    return json.dumps(query.to_dict(), sort_keys=True)


def unique_queries(queries: Iterable[Query]) -> list[Query]:
    return list({query_key(query): query for query in queries}.values())


@dataclass(frozen=True, slots=True)
class Counts:
    """The match count of each counted query, and the total number of documents."""

    everything: int = 0
    numbers: Mapping[str, int] = field(default_factory=dict)

    def __getitem__(self, query: Query) -> int:
        return self.numbers[query_key(query)]


@dataclass(frozen=True, slots=True)
class Fit:
    """Queries for the documents that match a soft filter (`fits`) and those with no data for it (`silent`).

    `told` selects the matches that are only inferred from the listing's text. `exempt` documents pass without a boost.
    """

    preference: Preference
    fits: Query
    silent: Query
    told: Query | None = None
    exempt: Query | None = None

    @property
    def passing(self) -> Query:
        return self.fits if self.exempt is None else or_(self.fits, self.exempt)

    def also(self, those: Query) -> "Fit":
        """Return a copy that also matches `those`."""
        return replace(self, fits=or_(self.fits, those), told=self.told and and_(self.told, not_(those)))

    def without(self, those: Query) -> "Fit":
        """Return a copy that does not match `those`."""
        return replace(self, fits=and_(self.fits, not_(those)), told=self.told and and_(self.told, not_(those)))

    def as_filter(self) -> Query:
        """Return the matches based on explicit data only."""
        return and_(self.fits, not_(self.told)) if self.told else self.fits

    @property
    def exclusive_match(self) -> Query | None:
        """For day, time and season filters, the documents that run only at the requested times."""
        facet = self.preference.filter
        if facet not in SCHEDULE_FACETS or self.preference.refused:
            return None
        return and_(self.fits, not_(Range(**{f"amounts.{facet}": {"gt": len(self.preference.codes)}})))


class RequestQueries:
    """The cluster queries for one request."""

    def __init__(self, request: SearchRequest) -> None:
        self.request = request
        self.filters = {facet: chosen for facet, chosen in request.filters.items() if chosen}
        self.with_decisions = request.with_decisions or "decision" in self.filters.get("kind", ())
        decisions = any_of("kind", ["decision"])
        pages = Q("terms", id=sorted(request.page_ids))
        unwanted = any_of("kind", SITE_KINDS if self.with_decisions else (*SITE_KINDS, "decision"))
        if not request.wants_mainstream_schools:
            phases = any_of(SCHOOL_PHASE, LATER_PHASES) if request.wants_nurseries else MatchAll()
            unwanted = or_(unwanted, and_(any_of(SCHOOL, [MAINSTREAM]), phases))
        self.scope = or_(pages, not_(unwanted))
        demanded = (_fit(demand, request.near).as_filter() for demand in request.demands)
        self.limits = and_(self.scope, *_limits(request), *demanded)
        self.having = {
            facet: and_(*(any_of(facet, [code]) for code in chosen))
            if facet in CONJUNCTIVE_FACETS
            else any_of(facet, chosen)
            for facet, chosen in self.filters.items()
        }
        self.fitting = and_(self.limits, *self.having.values())
        # A document that contains the query verbatim matches, however the query was parsed.
        self.saying_it = _match_variant(request.verbatim, TEXT) if request.verbatim else MatchNone()
        self.fits = [
            _fit(preference, request.near).also(or_(self.saying_it, pages)) for preference in request.preferences
        ]
        self.fits = [
            fit.without(_falling_short(fit.preference.codes, request)) if fit.preference.is_access_need else fit
            for fit in self.fits
        ]
        for at, fit in enumerate(self.fits):
            if ids := request.session_gaps.get(fit.preference):
                self.fits[at] = fit.without(Q("terms", id=sorted(ids)))
        for at, fit in enumerate(self.fits):
            if exemption := request.get_exemption(fit.preference):
                self.fits[at] = replace(fit, exempt=any_of(*exemption))
        self.unexempted = [fit.fits for fit in self.fits if fit.exempt is not None]
        self.wanted = _all_fitting(self.fits)
        self.concepts = request.concepts or literal_concepts(request.words)
        self.hints = analysis.query_terms(request.hints)
        self.has_every_word = and_(*map(_match_concept_strictly, self.concepts))
        self.full = or_(self.has_every_word, pages)
        self.some = or_(*(_match_concept(concept, TEXT) for concept in self.concepts))
        self.naming_some = or_(pages, *(_match_concept(concept, NAMED) for concept in self.concepts))
        self.naming_all = and_(*(_match_concept(concept, NAMED) for concept in self.concepts))
        self.asides = (*request.asides, *([Concept((request.verbatim,))] if request.verbatim else []))
        named = (or_(self.naming_all, self.saying_it, pages),) if self.concepts and request.puts_mentions_last else ()
        self.whole = and_(self.full, self.wanted, *named, *self.unexempted)
        has_no_decisions_beside = not self.concepts or self.with_decisions or "kind" in self.filters
        self.decisions_beside = None if has_no_decisions_beside else and_(self.naming_all, decisions)

    @property
    def is_scored(self) -> bool:
        return bool(self.concepts or self.hints or self.asides or self.fits)

    @cached_property
    def named_parts(self) -> dict[str, Any]:
        """A filter that passes every document, but makes each hit name the words and soft filters it matches."""
        parts = {FULL: self.full} | {f"{FIT}{at}": fit.passing for at, fit in enumerate(self.fits)}
        named = [Bool(filter=[query], _name=name) for name, query in parts.items()]
        return Bool(filter=[MatchAll()], should=named, minimum_should_match=0).to_dict()

    # Matching

    def to_count(self) -> list[Query]:
        """Return the queries whose counts are needed for matching and for IDF."""
        queries = self.to_count_results() if self.concepts or self.request.meant else []
        if self.request.may_be_filled and not self.request.cutoff:
            queries.append(and_(self.whole, self.fitting))
            if self.request.meant:
                queries.append(self._full_or_partial)
        for fit in self.fits:
            queries += filter(None, (fit.fits, fit.exclusive_match))
        queries += [_token(token, TEXT) for token in self.hints]
        for concept in (*self.concepts, *self.asides, *self.request.themes):
            queries.append(_match_concept(concept, TEXT))
            for variant in concept.ways:
                queries += [_match_variant(variant, TEXT), *(_token(token, TEXT) for token in variant.tokens)]
        return unique_queries(queries)

    def to_count_results(self) -> list[Query]:
        """Return the candidate queries for `results`, and those needed to choose between them."""
        having_all = and_(self.full, self.fitting, self.wanted)
        if len(self.concepts) < 2:
            return [having_all]
        return [having_all, and_(self.naming_some, self.fitting, self.wanted), and_(self.has_every_word, self.scope)]

    def base(self, counts: Counts) -> Query:
        """Match all the concepts or, if no document has them all, any one in the title, other names or terms."""
        return (
            self.full if len(self.concepts) < 2 or counts[and_(self.has_every_word, self.scope)] else self.naming_some
        )

    def results(self, counts: Counts) -> Query:
        return and_(self.base(counts), self.fitting, self.wanted)

    def fill(self, counts: Counts) -> Query | None:
        """Return the query for the partial matches shown below too few results, or None."""
        if cutoff := self.request.cutoff:
            near_misses = and_(Q("terms", id=sorted(cutoff.near_misses)), not_(self.results(counts)))
            return near_misses if cutoff.near_misses and self.request.sort == "best" else None
        if not self.request.may_be_filled:
            return None
        results = self.results(counts)
        if counts[and_(self.whole, self.fitting)] >= BACKFILL_THRESHOLD:
            return None
        return and_(self._partial, self.scope, self.fitting, not_(results))

    def count_with_fill(self, counts: Counts) -> int:
        """Return the number of results and partial matches together, for a request that has `meant`."""
        return counts[self._full_or_partial if self.fill(counts) else self.results(counts)]

    @cached_property
    def _partial(self) -> Query:
        fitting_something = [fit.fits for fit in self.fits if not fit.preference.weak]
        having_a_theme = [_match_concept(theme, TEXT) for theme in self.request.themes]
        partly = [any_of("access_partly", fit.preference.codes) for fit in self.fits if fit.preference.is_access_need]
        return or_(self.some, *fitting_something, *partly, *having_a_theme)

    @property
    def _full_or_partial(self) -> Query:
        return and_(or_(and_(self.full, self.wanted), self._partial), self.fitting)

    def others(self, counts: Counts) -> Query:
        """Match documents that pass the filters but are neither results nor partial matches."""
        found = [query for query in (self.results(counts), self.fill(counts)) if query]
        return and_(self.scope, self.fitting, *map(not_, found))

    def among(self, counts: Counts) -> dict[str, Query]:
        """Return, for each facet, the query over which its codes are counted."""
        results = self.results(counts)
        left = self._remaining_fits()
        among = {}
        for facet in FACETS:
            among[facet] = results
            if facet in self.having and facet not in CONJUNCTIVE_FACETS:
                others = [query for other, query in self.having.items() if other != facet]
                among[facet] = and_(self.base(counts), self.limits, self.wanted, *others)
            elif facet in left:
                among[facet] = and_(self.base(counts), self.fitting, _all_fitting(left[facet]))
        return among

    def _remaining_fits(self) -> dict[str, list[Fit]]:
        """For each facet that overrides a soft filter when chosen, return the soft filters that remain."""
        left = {
            facet: [fit for fit in self.fits if not fit.preference.is_overridden_by_facet(facet)]
            for facet in FACETS
            if facet not in self.having or facet in CONJUNCTIVE_FACETS
        }
        return {facet: fits for facet, fits in left.items() if len(fits) < len(self.fits)}

    # Scoring

    def scored(self, among: Query, counts: Counts, *, near: Near | None) -> Query:
        """Score `among` by text and soft filters, with a decay by distance from `near`."""
        parts = [*self._words(counts), *(_boost(fit, counts) for fit in self.fits)]
        query = Bool(filter=[among], should=parts, minimum_should_match=0)
        query = _multiplied(query, _named_functions("keeping", self._penalties()))
        if themes := [_scored(theme, counts, theme.weight) for theme in self.request.themes]:
            query = Bool(must=[query], should=themes)
        return _multiplied(
            query, [*_named_functions("standing", _static_boosts()), *([_distance_decay(near)] if near else [])]
        )

    def _words(self, counts: Counts) -> list[Query]:
        asides = [(concept, OPTIONAL_WEIGHT) for concept in self.asides]
        hints = [_scored_token(counts, token, OPTIONAL_WEIGHT) for token in self.hints]
        concepts = [(concept, concept.weight) for concept in self.concepts]
        return [*hints, *(_scored(concept, counts, factor) for concept, factor in (*concepts, *asides))]

    def _penalties(self) -> list[dict[str, Any]]:
        """Return the score multipliers for unmatched soft filters and missing words."""
        functions = []
        for fit in self.fits:
            if fit.preference.weak:
                functions.append(_times(WEAK_PENALTY, not_(fit.fits)))
            else:
                functions.append(_times(UNKNOWN_PENALTY, and_(not_(fit.fits), fit.silent)))
                functions.append(_times(mismatch_penalty(fit.preference), and_(not_(fit.fits), not_(fit.silent))))
        if self.fits and self.concepts:
            functions.append(_times(SOME_WORDS_PENALTY, not_(self.full)))
        if self.fits and self.request.names_a_topic:
            functions.append(_times(NO_WORDS_PENALTY, not_(self.some)))
        return functions


def _multiplied(query: Query, functions: list[dict[str, Any]]) -> Query:
    """Multiply the query's score by each function."""
    return FunctionScore(query=query, functions=functions, score_mode="multiply", boost_mode="multiply")


def _limits(request: SearchRequest) -> list[Query]:
    """Return the age and distance filters, and the excluded documents."""
    limits = [or_(*(_aged(age, age) for age in request.ages))] if request.ages else []
    gaps = (request.access_gaps.get((code,), ()) for code in request.filters.get("access", ()))
    if excluded := request.excluded.union(request.without_session, *gaps):
        limits.append(not_(Q("terms", id=sorted(excluded))))
    if request.cutoff and request.cutoff.relevant is not None:
        limits.append(Q("terms", id=sorted(request.cutoff.relevant)))
    return limits if request.miles is None else [*limits, _within(request.near, request.miles)]


def _within(near: Near | None, miles: float) -> Query:
    """Match within a radius, or everything if there is no location. Services available anywhere always match."""
    if near is None:
        return and_()
    point = {"lat": near.point.latitude, "lon": near.point.longitude}
    return or_(Term(anywhere=True), Q("geo_distance", distance=f"{miles}mi", at=point))


def _aged(lowest: float, highest: float) -> Query:
    """Match age ranges that overlap this one. A missing bound is open. Mirrors `Columns.aged`."""
    too_old = and_(Range(maximum_age={"lt": lowest}), not_(Term(maximum_age=int(lowest))))
    return not_(or_(Range(minimum_age={"gt": oldest_at(highest)}), too_old))


def _fit(preference: Preference, near: Near | None) -> Fit:
    if preference.ages:
        return Fit(preference, _aged(*preference.ages), MatchNone())
    if preference.within is not None:
        return Fit(preference, _within(near, preference.within), MatchNone())
    if preference.concepts:
        return Fit(
            preference, not_(or_(*(_match_concept(concept, NAMED) for concept in preference.concepts))), MatchNone()
        )
    facet = f"codes.{preference.filter}"
    unknown = not_(Exists(field=facet))
    if preference.refused:
        return Fit(preference, or_(unknown, _has_other_code(facet, preference.codes)), MatchNone())
    matches = _having_a_code(preference)
    if tokens := analysis.query_terms(preference.words):
        matches = or_(matches, and_(*(_token(token, NAMED) for token in tokens)))
    if general := GENERAL_CODES.get(preference.filter):
        unknown = or_(unknown, any_of(preference.filter, general))
    if preference.filter in INDEPENDENT_FACETS:
        unknown = and_()
    inferred = Q("terms", **{f"told.{preference.filter}": list(preference.codes)})
    return Fit(preference, or_(matches, inferred), unknown, and_(inferred, not_(matches)))


def _falling_short(need: AccessNeed, request: SearchRequest) -> Query:
    """Match documents whose matching venue does not meet an access need, whatever their text says."""
    limited = or_(any_of("access_partly", need), and_(*(any_of("access_no", [code]) for code in need)))
    return or_(and_(limited, not_(any_of("access", need))), Q("terms", id=sorted(request.access_gaps.get(need, ()))))


def _having_a_code(preference: Preference) -> Query:
    """Match documents that have one of the preference's codes and run at the requested time."""
    matches = any_of(preference.filter, preference.codes)
    if preference.hours:
        matches = and_(matches, _matches_or_unknown("hour", half_hours(preference.hours)))
    if preference.on_days:
        on_others = not_(any_of("day", preference.on_days))
        matches = and_(
            matches, or_(on_others, _matches_or_unknown("slot", slots(preference.on_days, preference.codes)))
        )
    if preference.dates:
        dated = (
            _starting_within(preference.dates)
            if preference.filter == "time"
            else or_(Exists(field="days"), Term(closed=True))
        )
        during: list[Query] = [Range(sessions={"gte": opens, "lt": closes}) for opens, closes in windows(preference)]
        if preference.filter == "season":
            dated = or_(dated, Exists(field=f"codes.{PERIOD}"))
            during.append(any_of(PERIOD, list_period_codes(preference)))
        matches = or_(and_(matches, not_(dated)), *during)
    return matches


def _matches_or_unknown(facet: str, codes: Iterable[str]) -> Query:
    return or_(not_(Exists(field=f"codes.{facet}")), any_of(facet, codes))


def _starting_within(spans: Iterable[tuple[date, date]]) -> Query:
    return or_(*(Range(days={"gte": first.toordinal(), "lte": last.toordinal()}) for first, last in spans))


def _has_other_code(facet: str, codes: Iterable[str]) -> Query:
    """Match documents with any code other than these, using the ranges before, between and after them."""
    ends = [None, *sorted(codes), None]
    gaps = [
        {name: end for name, end in (("gt", after), ("lt", before)) if end is not None}
        for after, before in pairwise(ends)
    ]
    return or_(*(Range(**{facet: gap}) if gap else Exists(field=facet) for gap in gaps))


def _all_fitting(fits: Iterable[Fit]) -> Query:
    return and_(*(fit.passing for fit in fits if not fit.preference.weak))


def _token(token: str, where: str, boost: float = 1.0) -> Query:
    return Term(**{where: {"value": token, "boost": boost}})


def _match_variant(variant: Variant, field_name: str) -> Query:
    if variant.apart or len(variant.tokens) == 1:
        return and_(*(_token(token, field_name) for token in variant.tokens))
    return MatchPhrase(**{field_name: {"query": " ".join(variant.tokens)}})


def _match_concept(concept: Concept, field_name: str) -> Query:
    return or_(*(_match_variant(variant, field_name) for variant in concept.ways))


def _match_concept_strictly(concept: Concept) -> Query:
    return or_(*(_match_variant(variant, NAMED if variant.is_loose else TEXT) for variant in concept.ways))


def _scored(concept: Concept, counts: Counts, factor: float) -> Query:
    """Score a concept by its best variant. Synonyms take the concept's IDF, or the rarest would always win."""
    variants = []
    for variant in concept.ways:
        idf = _variant_idf(counts, variant)
        weight = 1 if variant is concept.ways[0] else variant.weight * _concept_idf(counts, concept) / idf
        variants.append(_scored_variant(counts, variant, factor * weight))
    return Q("dis_max", queries=variants) if len(variants) > 1 else variants[0]


def _scored_variant(counts: Counts, variant: Variant, weight: float) -> Query:
    if variant.apart or len(variant.tokens) == 1:
        return Bool(must=[_scored_token(counts, token, weight) for token in variant.tokens])
    boost = weight * _variant_idf(counts, variant) / _cluster_idf(counts, variant.tokens)
    return MatchPhrase(**{TEXT: {"query": " ".join(variant.tokens), "boost": boost}})


def _scored_token(counts: Counts, token: str, weight: float) -> Query:
    return _token(token, TEXT, weight * _token_idf(counts, token) / _cluster_idf(counts, [token]))


def _cluster_idf(counts: Counts, tokens: Iterable[str]) -> float:
    """Return the IDF that the cluster gives a term or phrase. Boosts divide by it, so that SQLite's takes its place.

    The cluster also counts replaced documents until it merges them away, so the two cancel exactly only after a rebuild.
    """
    return sum(_lucene_idf(counts, counts[_token(token, TEXT)]) for token in tokens)


def _lucene_idf(counts: Counts, number: int) -> float:
    return math.log1p(max(counts.everything - number + 0.5, 0.5) / (number + 0.5))


def _concept_idf(counts: Counts, concept: Concept) -> float:
    typed = concept.ways[0]
    if typed.apart and len(typed.tokens) > 1:
        return _variant_idf(counts, typed)
    return _idf(counts, counts[_match_concept(concept, TEXT)])


def _variant_idf(counts: Counts, variant: Variant) -> float:
    if variant.apart:
        return sum(_token_idf(counts, token) for token in variant.tokens)
    return _idf(counts, counts[_match_variant(variant, TEXT)])


def _token_idf(counts: Counts, token: str) -> float:
    return _idf(counts, counts[_token(token, TEXT)])


def _idf(counts: Counts, number: int) -> float:
    """Return the inverse document frequency, using SQLite's formula."""
    return max(math.log(max(counts.everything - number + 0.5, 0.5) / (number + 0.5)), 1e-6)


def _boost(fit: Fit, counts: Counts) -> Query:
    def constant_score(query: Query) -> Query:
        return Q("constant_score", filter=query, boost=PREFERENCE_WEIGHT * _lucene_idf(counts, counts[query]))

    exclusive = fit.exclusive_match
    boost = (
        Q("dis_max", queries=[constant_score(fit.fits), constant_score(exclusive)])
        if exclusive
        else constant_score(fit.fits)
    )
    return _multiplied(boost, [_times(INFERRED_WEIGHT, fit.told)]) if fit.told else boost


def semantic_query(among: Query, meant: embeddings.Vector) -> Query:
    """Match the documents in `among` that are similar to the query vector, scored by similarity."""
    parameters = {"asked": (meant / embeddings.SCALE).tolist(), "zero": ZERO}
    function = {"script_score": {"script": {"source": _SIMILARITY_SCRIPT, "params": parameters}}}
    query = Bool(filter=[among])
    return FunctionScore(query=query, functions=[function], boost_mode="replace", min_score=embeddings.MIN_SIMILARITY)


def _static_boosts() -> list[dict[str, Any]]:
    """Return the query-independent multipliers, from `data/ranking.csv`."""
    today = settable_clock.today()
    day = today.toordinal()
    return [
        _times(weights().soon, _starting_within([(today, today + timedelta(days=SOON_DAYS))])),
        _times(weights().fresh, Range(confirmed={"gt": day - FRESH_DAYS})),
        _times(weights().overdue, Range(confirmed={"lte": day - OVERDUE_DAYS})),
        *(_times(weight, any_of(facet, codes)) for facet, codes, weight in weights().by_code),
    ]


def _distance_decay(near: Near) -> dict[str, Any]:
    parameters = {
        "latitude": near.point.latitude,
        "longitude": near.point.longitude,
        "radius": EARTH_RADIUS_MILES,
        "miles_that_halve": weights().miles_that_halve,
    }
    script = {"source": _DISTANCE_DECAY_SCRIPT, "params": parameters}
    return {"filter": Exists(field="at"), "script_score": {"script": script}}


def _times(weight: float, query: Query) -> dict[str, Any]:
    return {"filter": query, "weight": weight}


def _named_functions(which: str, functions: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Name each function's filter after its weight, so `multiplier` can tell which applied to a hit."""
    return [
        function | {"filter": Bool(filter=[function["filter"]], _name=f"{function['weight']} {which} {at}")}
        for at, function in enumerate(functions)
    ]


def multiplier(named: Iterable[str]) -> float:
    """Return the product of the weights in a hit's matched query names."""
    functions = (name for name in named if not name.startswith((FULL, FIT)))
    return math.prod((float(name.partition(" ")[0]) for name in functions), start=1.0)
