"""Find the documents that match a request, and count their facets."""

import json
import sqlite3
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import reduce
from operator import or_

import numpy as np

from search.backends.embedded import schools
from search.backends.embedded.boosts import (
    Fit,
    all_fitting,
    falling_short,
    match_preferences,
    some_fitting,
)
from search.backends.embedded.columns import Bits, Columns, count, packed, row_bits
from search.backends.embedded.matching import ConceptMatcher, having_all
from search.documents import CONJUNCTIVE_FACETS, FACETS, SITE_KINDS
from search.lib import analysis
from search.lib.request_cache import cache_per_request
from search.query import (
    BACKFILL_THRESHOLD,
    FacetCount,
    Near,
    Preference,
    SearchRequest,
    literal_concepts,
)
from search.semantic import embeddings

_ROWS = "SELECT row FROM document WHERE id IN (SELECT value FROM json_each(?))"
# One page evaluates the same words several times, and a matcher keeps the scores that it has worked out.
_get_matcher = cache_per_request(ConceptMatcher)


@dataclass(frozen=True, slots=True)
class Matches:
    """The documents that match a request, before ordering."""

    results: Bits
    fill: Bits  # Partial matches, shown below too few results.
    full: Bits  # Documents with all the words.
    whole: Bits  # Top-tier documents: about all the words, and matching every soft filter.
    unexempted: Bits  # Documents that need no exemption from a soft filter. The others rank with partial matches.
    fits: list[Fit]
    matcher: ConceptMatcher  # Scores the text.
    meant: embeddings.Vector | None  # The query embedding, if semantic ranking applies.
    others: Bits  # Documents that pass the filters but are neither results nor partial matches.
    facets: Mapping[str, tuple[FacetCount, ...]]
    decisions_beside: Bits
    pages: Bits  # The site's other pages, which were chosen for being about the query.


class Evaluation:
    """The sets of documents that pass each part of a request."""

    def __init__(self, db: sqlite3.Connection, columns: Columns, request: SearchRequest) -> None:
        self.filters = {facet: chosen for facet, chosen in request.filters.items() if chosen}
        self.with_decisions = request.with_decisions or "decision" in self.filters.get("kind", ())
        self.scope = columns.alive if self.with_decisions else columns.alive & ~columns.decisions
        self.pages = _with_ids(db, columns, request.page_ids) if request.page_ids else columns.nobody
        unwanted = columns.having("kind", SITE_KINDS, all_of_them=False) | schools.find_unwanted(columns, request)
        self.scope = self.scope & (self.pages | ~unwanted)

        def fits_to(preferences: Sequence[Preference]) -> list[Fit]:
            return match_preferences(
                columns,
                preferences,
                said=lambda text: _named_with(columns, text),
                named=lambda concept: ConceptMatcher(db, columns, [concept]).with_all(naming=True),
                within=lambda miles: _within(columns, request.near, miles),
            )

        excluded = request.excluded | request.without_session
        self.excluded = _with_ids(db, columns, excluded) if excluded else columns.nobody
        self.limits = _all_of(self.scope & ~self.excluded, _limits(columns, request))
        if request.cutoff and request.cutoff.relevant is not None:
            self.limits = self.limits & _with_ids(db, columns, request.cutoff.relevant)
        gaps = {need: _with_ids(db, columns, ids) for need, ids in request.access_gaps.items()}
        for code in self.filters.get("access", ()):
            self.limits = self.limits & ~gaps.get((code,), columns.nobody)
        if request.demands:
            self.limits = self.limits & all_fitting(columns, [fit.as_filter() for fit in fits_to(request.demands)])
        self.having = {
            facet: columns.having(facet, chosen, all_of_them=facet in CONJUNCTIVE_FACETS)
            for facet, chosen in self.filters.items()
        }
        self.fitting = _all_of(self.limits, self.having.values())
        concepts = request.concepts or literal_concepts(request.words)
        self.matcher = _get_matcher(
            db,
            columns,
            concepts,
            tuple(analysis.query_terms(request.hints)),
            request.asides,
            request.themes,
            request.verbatim,
        )
        # A document that contains the query verbatim matches, however the query was parsed.
        self.fits = [fit.also(self.matcher.saying_it | self.pages) for fit in fits_to(request.preferences)]
        for at, fit in enumerate(self.fits):
            if ids := request.session_gaps.get(fit.preference):
                self.fits[at] = replace(fit.without(_with_ids(db, columns, ids)), silent=fit.silent)
        for at, fit in enumerate(self.fits):
            if fit.preference.is_access_need:
                need = fit.preference.codes
                self.fits[at] = fit.without(falling_short(columns, need) | gaps.get(need, columns.nobody))
            elif exemption := request.get_exemption(fit.preference):
                self.fits[at] = replace(fit, exempt=columns.having(*exemption, all_of_them=False))
        self.unexempted = _all_of(columns.alive, (fit.fits for fit in self.fits if fit.exempt is not None))
        self.wanted = all_fitting(columns, self.fits)
        has_every_word = self.matcher.with_all()
        self.full = has_every_word | self.pages
        # Independent of the filters, so that removing a filter never reduces the results.
        self.base = (
            self.full if (has_every_word & self.scope).any() else self.matcher.with_some(naming=True) | self.pages
        )
        self.results = self.base & self.fitting & self.wanted


def find_matches(db: sqlite3.Connection, columns: Columns, request: SearchRequest) -> Matches:
    """Return the matching documents and their facet counts."""
    evaluation = Evaluation(db, columns, request)
    matcher = evaluation.matcher
    fits = evaluation.fits
    results = evaluation.results
    fill = columns.nobody
    # Body-only mentions do not count as enough results to suppress partial matches.
    whole = (
        evaluation.full
        & evaluation.wanted
        & (matcher.about_all() | evaluation.pages if request.puts_mentions_last else evaluation.full)
    )
    whole &= evaluation.unexempted
    if request.cutoff:
        whole &= results
        if request.sort == "best":
            fill = _with_ids(db, columns, request.cutoff.near_misses) & evaluation.scope & ~results
    elif request.may_be_filled and count(results & whole) < BACKFILL_THRESHOLD:
        # A document with none of the words may still be relevant if it matches a soft filter.
        fill = matcher.with_some() | some_fitting(columns, fits) | matcher.with_a_theme()
        fill = fill & evaluation.scope & evaluation.fitting & ~results
    decisions = evaluation.full & columns.alive & columns.decisions
    if not matcher.number or evaluation.with_decisions or "kind" in evaluation.filters:
        decisions = columns.nobody
    elif decisions.any():
        decisions &= matcher.with_all(naming=True)
    is_ranked = request.sort == "best" and (matcher or fits)
    query_vector = embeddings.embed_query(request.meant) if request.meant and is_ranked else None
    others = columns.nobody if request.cutoff else evaluation.fitting & evaluation.scope & ~(results | fill)
    return Matches(
        results,
        fill,
        evaluation.full,
        whole,
        evaluation.unexempted,
        fits,
        matcher,
        query_vector,
        others,
        _facets(columns, evaluation),
        decisions,
        evaluation.pages,
    )


def _facets(columns: Columns, evaluation: Evaluation) -> dict[str, tuple[FacetCount, ...]]:
    """Count each facet among the results, ignoring any filter that choosing one of its codes would replace."""
    counts = columns.counts(evaluation.results)
    for facet in {*evaluation.having, *(fit.preference.filter for fit in evaluation.fits)} - CONJUNCTIVE_FACETS:
        remaining = [fit for fit in evaluation.fits if not fit.preference.is_overridden_by_facet(facet)]
        if facet in evaluation.having:
            other_choices = (bits for other, bits in evaluation.having.items() if other != facet)
            among = _all_of(evaluation.base & evaluation.limits & evaluation.wanted, other_choices)
        elif facet in FACETS and len(remaining) < len(evaluation.fits):
            among = evaluation.base & evaluation.fitting & all_fitting(columns, remaining)
        else:
            continue
        counts |= columns.counts(among, facets=[facet])
    return {facet: counts[facet] for facet in FACETS if counts.get(facet)}


def _limits(columns: Columns, request: SearchRequest) -> Iterator[Bits]:
    """Yield the age and distance filters."""
    if request.ages:
        yield reduce(or_, (columns.aged(age, age) for age in request.ages))
    if request.miles is not None:
        yield _within(columns, request.near, request.miles)


def _within(columns: Columns, near: Near | None, miles: float) -> Bits:
    """Return the documents within a radius, or all if there is no location. Services available anywhere always
    match.
    """
    if near is None:
        return columns.alive
    return packed(columns.anywhere | (columns.distances(near.point) <= miles))


def _with_ids(db: sqlite3.Connection, columns: Columns, ids: Collection[str]) -> Bits:
    return _look_up_ids(db, columns, frozenset(ids))  # the cache needs a hashable key


@cache_per_request
def _look_up_ids(db: sqlite3.Connection, columns: Columns, ids: frozenset[str]) -> Bits:
    rows = [row for (row,) in db.execute(_ROWS, (json.dumps(list(ids)),))]
    return row_bits(np.array(rows, np.int64), columns.size)


def _named_with(columns: Columns, text: str) -> Bits:
    """Return the documents with all the words of `text` in their title, other names or terms."""
    tokens = analysis.query_terms(text)
    if not tokens:
        return columns.nobody
    return having_all(columns, tokens, naming=True)


def _all_of(start: Bits, others: Iterable[Bits]) -> Bits:
    for bits in others:
        start = start & bits
    return start
