"""Choose the documents to show beside a few results: the top of the ranking, and any close behind it.

A near miss lacks some of the words or a parsed filter. It is often the best answer, since a parent who cannot carry
her child upstairs does not type "adaptations".
"""

from dataclasses import replace
from typing import NamedTuple

import numpy as np
from numpy.typing import NDArray

from search.backends.embedded.columns import Bits, count, row_bits, rows_of, unpacked
from search.backends.embedded.cutoff import (
    BODY_SHARE,
    CONFIDENT_SIMILARITY,
    MIN_SCORE_SHARE,
    MIN_SIMILARITY,
    SOME_WORDS_SHARE,
    SOME_WORDS_SIMILARITY,
    Assessment,
)
from search.backends.embedded.evaluation import find_matches
from search.backends.embedded.ordering import get_first_page, score_rows
from search.documents import SCHOOL
from search.query import BACKFILL_THRESHOLD, MAX_NEAR_MISSES, MAX_TOPIC_CONCEPTS

TOP_PLACES = 3
# The shares of the best score that any document needs in a top place, and a related one needs below them.
LEADER_SCORE_SHARE = 0.3
STRONG_SCORE_SHARE = 0.5
# With no results, a related document in a top place needs only this share.
MIN_SCORE_SHARE_WITHOUT_RESULTS = 0.12
# Someone who asks for a club may be glad of a one-off event, but not of a clinic.
INTERCHANGEABLE_KINDS = ("activity", "event")


class NearMisses(NamedTuple):
    """The rows to show, best first. `Cutoff` explains the other fields."""

    rows: NDArray[np.int64]
    is_guess: bool = False
    is_tentative: bool = False


def find_near_misses(assessment: Assessment) -> NearMisses:
    evaluation = assessment.evaluation
    results = evaluation.results & assessment.relevant
    has_results = bool(results.any())
    if count(results) >= BACKFILL_THRESHOLD:
        return NearMisses(rows_of(assessment.columns.nobody))

    # Selected filters apply last, so that ticking one never brings up weaker documents.
    rows = _choose_rows(assessment, has_results=has_results)
    rows = rows[unpacked(evaluation.fitting & ~results)[rows]][:MAX_NEAR_MISSES]
    if has_results or not len(rows):
        return NearMisses(rows)

    shown = row_bits(rows, assessment.columns.size)
    if assessment.similarity is not None and not (shown & _find_confident(assessment)).any():
        return NearMisses(_find_guesses(assessment), is_guess=True)
    answers = assessment.on_topic & assessment.find_similar(0, CONFIDENT_SIMILARITY)
    answers |= assessment.relevant | assessment.find_similar(0, SOME_WORDS_SIMILARITY)
    if (shown & answers).any():
        return NearMisses(rows)
    return NearMisses(rows[:TOP_PLACES], is_tentative=True)


def _find_guesses(assessment: Assessment) -> NDArray[np.int64]:
    """Return the top of the full ranking. When nothing is close, similarity cannot tell which to leave out."""
    request = replace(assessment.request, sort="best")
    matches = find_matches(assessment.db, assessment.columns, request)
    page, _ = get_first_page(assessment.db, assessment.columns, request, matches, rows_of(matches.results), None)
    rows = page[:TOP_PLACES]
    return rows[unpacked(_find_allowed(assessment) & ~assessment.accidental)[rows]]


def _choose_rows(assessment: Assessment, *, has_results: bool) -> NDArray[np.int64]:
    """Return the leaders of the ranking whatever they are, and the suitable documents that follow them."""
    evaluation = assessment.evaluation
    related = _find_related(assessment, has_results=has_results)
    candidates = related | evaluation.matcher.with_some() | assessment.on_topic
    candidates &= evaluation.scope & ~evaluation.excluded & ~assessment.accidental & _find_allowed(assessment)
    rows = rows_of(candidates)
    if not len(rows):
        return rows

    scores = score_rows(assessment.db, assessment.columns, assessment.request, evaluation, rows, assessment.similarity)
    order = np.argsort(-scores, kind="stable")
    rows = rows[order]
    scores = scores[order]

    is_leader = (np.arange(len(rows)) < TOP_PLACES) & (scores >= LEADER_SCORE_SHARE * scores[0])
    is_leader[1:] &= ~assessment.columns.closed[rows[1:]]
    of_the_kind = _find_of_the_kind(assessment)
    if assessment.request.wants_leisure:
        is_leader[1:] &= unpacked(of_the_kind)[rows[1:]]

    is_on_subject = unpacked(of_the_kind & _find_on_subject(assessment, has_results=has_results))[rows]

    suitable = assessment.right_age & ~(assessment.off_topic | assessment.unavailable)
    is_related = unpacked(of_the_kind & related & (suitable | assessment.relevant))[rows]
    best = scores[unpacked(related)[rows]].max(initial=0)
    top_share = MIN_SCORE_SHARE if has_results else MIN_SCORE_SHARE_WITHOUT_RESULTS
    is_top = np.cumsum(is_related) <= TOP_PLACES
    shares = np.where(is_top | unpacked(assessment.relevant)[rows], top_share, STRONG_SCORE_SHARE)
    is_close = is_related & (scores >= shares * best)
    return rows[is_leader | is_on_subject | is_close]


def _find_confident(assessment: Assessment) -> Bits:
    return assessment.relevant | assessment.on_topic | assessment.find_similar(0, CONFIDENT_SIMILARITY)


def _find_related(assessment: Assessment, *, has_results: bool) -> Bits:
    """Return the documents whose meaning is close enough to the query's. A name needs a closer one than a story."""
    evaluation = assessment.evaluation
    matcher = evaluation.matcher
    related = assessment.find_similar(0, MIN_SIMILARITY).copy()
    related |= evaluation.full & assessment.find_similar(BODY_SHARE)
    if has_results:
        related &= _find_confident(assessment)
    if assessment.is_a_name:
        if assessment.relevant.any():
            related &= matcher.with_some(naming=True) | assessment.find_similar(BODY_SHARE, CONFIDENT_SIMILARITY)
        for fit in evaluation.fits:
            if fit.preference.filter == "topic":
                very_similar = assessment.find_similar(SOME_WORDS_SHARE, SOME_WORDS_SIMILARITY)
                related &= fit.fits | matcher.with_some() | assessment.on_topic | very_similar
    related |= assessment.relevant
    return related


def _find_on_subject(assessment: Assessment, *, has_results: bool) -> Bits:
    """Return the documents that are near misses whatever they score, such as the same sport on another day."""
    request = assessment.request
    matcher = assessment.evaluation.matcher
    found = assessment.columns.nobody
    if assessment.similarity is None:
        found = matcher.with_some(naming=True)
    elif assessment.is_a_name and "or" in request.question.lower().split():  # "drama or dance"
        found = matcher.with_some(naming=True) & assessment.find_similar(0, MIN_SIMILARITY)
    if matcher.number and (request.names_a_topic or not has_results):
        found = found | assessment.relevant
    return found & assessment.right_age if has_results else found


def _find_allowed(assessment: Assessment) -> Bits:
    """Return the documents that the query does not rule out, by name or by asking only for schools."""
    allowed = assessment.columns.alive
    for fit in assessment.evaluation.fits:
        if fit.preference.refused and fit.preference.concepts:
            allowed = allowed & fit.fits
        elif fit.preference.filter == SCHOOL:
            allowed = allowed & assessment.columns.having("kind", ("setting", "guide"), all_of_them=False)
    return allowed


def _find_of_the_kind(assessment: Assessment) -> Bits:
    """Return the documents of the type that the query asks for."""
    columns = assessment.columns
    matcher = assessment.evaluation.matcher
    allowed = columns.alive
    # With many other words, the type is part of a story: "he gags on lumps and nursery are worried".
    if matcher.number > MAX_TOPIC_CONCEPTS:
        return allowed
    for fit in assessment.evaluation.fits:
        preference = fit.preference
        if preference.filter != "kind" or preference.weak or preference.refused:
            continue
        # A feed without types calls everything a service.
        others = fit.silent & matcher.named_directly() if matcher.number else columns.nobody
        if not set(INTERCHANGEABLE_KINDS).isdisjoint(preference.codes):
            others = others | columns.having("kind", INTERCHANGEABLE_KINDS, all_of_them=False)
        allowed = allowed & (fit.fits | others)
    return allowed
