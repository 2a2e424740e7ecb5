"""Score and sort the matching documents, and choose the first page."""

import sqlite3

import numpy as np
from numpy.typing import NDArray

from search.backends.embedded.boosts import (
    preference_boosts,
    preference_penalties,
)
from search.backends.embedded.columns import Columns, rows_of, unpacked
from search.backends.embedded.evaluation import Evaluation, Matches
from search.backends.next_occurrence import occurrence_filter
from search.query import (
    BACKFILL_THRESHOLD,
    PAGE_SIZE,
    Intent,
    SearchRequest,
)
from search.ranking import weights
from search.semantic import embeddings
from signpost import settable_clock

# Score multiplier for a partial match that has only some of the words.
SOME_WORDS_PENALTY = 0.8
# Score multiplier for one that has none, when the words name a topic.
NO_WORDS_PENALTY = 0.4
# The number of top results that are checked for near-duplicates and reranked semantically.
RERANK_DEPTH = 200
# The tiers below the best matches: body-only mentions, then partial matches. Closed listings are one tier lower.
MENTION_TIER = 2
PARTIAL_TIER = 4
# A match for only a filter never outranks the thing that was named.
NO_WORDS_TIER = 6


def get_first_page(
    db: sqlite3.Connection,
    columns: Columns,
    request: SearchRequest,
    matches: Matches,
    rows: NDArray[np.int64],
    miles: NDArray[np.float64] | None,
) -> tuple[NDArray[np.int64], int]:
    """Return the first page and the number of partial matches inserted into it.

    A partial match can outrank a weak result. If there are few of both, semantic matches follow.
    """
    if request.cutoff and matches.fill.any() and len(rows) < BACKFILL_THRESHOLD:  # They all fit on the page.
        shown = order_rows(db, columns, request, matches, rows_of(matches.results | matches.fill), miles)
        return shown, len(shown) - len(rows)
    first = order_rows(db, columns, request, matches, rows, miles, PAGE_SIZE)[:PAGE_SIZE]
    filling = order_rows(db, columns, request, matches, rows_of(matches.fill), miles, PAGE_SIZE)
    if not len(filling) and (matches.meant is None or request.cutoff or len(first) >= BACKFILL_THRESHOLD):
        return first, 0
    room = PAGE_SIZE if len(rows) >= BACKFILL_THRESHOLD else PAGE_SIZE - len(first)
    merged = np.concatenate([first, filling[:room]])
    shown = order_rows(db, columns, request, matches, merged, miles)[:PAGE_SIZE] if len(filling) else first
    if matches.meant is not None and len(shown) < BACKFILL_THRESHOLD:
        near_in_meaning = _semantic_matches(db, columns, matches.meant, rows_of(matches.others))
        shown = np.concatenate([shown, near_in_meaning[: BACKFILL_THRESHOLD - len(shown)]])
    return shown, int((~np.isin(shown, first)).sum())


def _semantic_matches(
    db: sqlite3.Connection, columns: Columns, query_vector: embeddings.Vector, rows: NDArray[np.int64]
) -> NDArray[np.int64]:
    """Return the `rows` that are similar to the query vector, open listings first."""
    similarity = embeddings.cosine_similarity(query_vector, columns.meanings)[rows]
    near = similarity >= embeddings.MIN_SIMILARITY
    rows = rows[near]
    similarity = similarity[near]
    return rows[np.lexsort((columns.alphabetical(db)[rows], -similarity, columns.closed[rows]))]


def order_rows(
    db: sqlite3.Connection,
    columns: Columns,
    request: SearchRequest,
    matches: Matches,
    rows: NDArray[np.int64],
    miles: NDArray[np.float64] | None,
    limit: int | None = None,
) -> NDArray[np.int64]:
    """Sort `rows`, returning at least the first `limit`.

    Full matches come first, and open listings before closed ones. Ties are broken by title, then ID.

    - "best": by text score with distance decay, where services available anywhere count as zero miles. The top
      results are then reranked semantically. With a location and no words, the nearest results alternate with the
      best of those available anywhere.
    - "soonest": by next occurrence (`backends.next_occurrence`), with undated listings last.
    - "near": by distance, followed by the best of those available anywhere.
    """
    if not len(rows):
        return rows
    alphabetical = columns.alphabetical(db)[rows]
    closed = columns.closed[rows]
    tier = _tiers(request, matches, rows) + closed
    if request.sort == "az" or not (request.sort == "soonest" or matches.matcher or matches.fits or miles is not None):
        return rows[np.lexsort((alphabetical, tier))]
    if request.sort == "soonest":
        return rows[_top_k(tier, columns.seconds_until_next(occurrence_filter(request))[rows], alphabetical, limit)]

    score, multiplier = _score(columns, request, matches, rows, alphabetical)
    if miles is not None:
        anywhere = columns.anywhere[rows]
        far = np.where(anywhere, 0, miles[rows])
        sort_key = np.where(anywhere, -score, far)
        if request.sort == "near":
            return rows[np.lexsort((alphabetical, sort_key, anywhere, tier))]
        if not (matches.matcher or matches.fits):
            place = _ranks_in_group(tier, sort_key, alphabetical, anywhere)
            return rows[np.lexsort((alphabetical, anywhere, place, tier))]
        closeness = 1 / (1 + far / weights().miles_that_halve)
        score = score * closeness
        multiplier = multiplier * closeness
    if matches.meant is None:
        return rows[_top_k(tier, -score, alphabetical, limit)]
    at = _top_k(tier, -score, alphabetical, limit and max(limit, RERANK_DEPTH))
    first = at[:RERANK_DEPTH]
    rest = at[RERANK_DEPTH:]
    # Similarity never lowers a score, so the remaining rows cannot overtake these.
    similarity = embeddings.cosine_similarity(matches.meant, columns.meanings[rows[first]])
    score = embeddings.hybrid_score(score[first], multiplier[first], similarity)
    is_off_topic = embeddings.off_topic(similarity) & ~unpacked(matches.pages)[rows[first]]
    tier = np.where(is_off_topic, np.maximum(tier[first], PARTIAL_TIER + closed[first]), tier[first])
    return rows[np.concatenate([first[np.lexsort((alphabetical[first], -score, tier))], rest])]


def score_rows(
    db: sqlite3.Connection,
    columns: Columns,
    request: SearchRequest,
    evaluation: Evaluation,
    rows: NDArray[np.int64],
    similarity: NDArray[np.float64] | None,
) -> NDArray[np.float64]:
    """Return each row's score, ignoring distance. `similarity` is every document's similarity to the query."""
    score, multiplier = _score(columns, request, evaluation, rows, columns.alphabetical(db)[rows])
    return score if similarity is None else embeddings.hybrid_score(score, multiplier, similarity[rows])


def _tiers(request: SearchRequest, matches: Matches, rows: NDArray[np.int64]) -> NDArray[np.int64]:
    below = np.where(unpacked(matches.results & matches.full & matches.unexempted)[rows], MENTION_TIER, PARTIAL_TIER)
    if request.names_a_topic and request.intent == Intent.ATTEND:
        below = np.where(unpacked(matches.matcher.with_some() | matches.results)[rows], below, NO_WORDS_TIER)
    return np.where(unpacked(matches.whole)[rows], 0, below)


def _score(
    columns: Columns,
    request: SearchRequest,
    matches: Matches | Evaluation,
    rows: NDArray[np.int64],
    tie: NDArray[np.int64],
) -> tuple[NDArray[np.float64], NDArray[np.float64]]:
    """Return each row's score before distance decay, and the product of its boosts and penalties."""
    matcher = matches.matcher
    static_boost = columns.standing(settable_clock.today())[rows]
    score = matcher.scores(rows)
    multiplier = static_boost
    if matches.fits:
        score += preference_boosts(columns, matches.fits, rows)
        multiplier = (
            static_boost
            * preference_penalties(matches.fits, rows)
            * np.where(unpacked(matches.full)[rows], 1, SOME_WORDS_PENALTY)
        )
        if request.names_a_topic:
            multiplier = multiplier * np.where(unpacked(matcher.with_some())[rows], 1, NO_WORDS_PENALTY)
    score *= multiplier
    if matcher.themes:
        score += matcher.theme_scores(rows) * static_boost
    is_duplicate = columns.alike.later(rows, score, tie)
    score[is_duplicate] *= weights().twin
    multiplier[is_duplicate] *= weights().twin
    return score, multiplier


def _top_k(
    tier: NDArray[np.int64], key: NDArray[np.float64], tie: NDArray[np.int64], limit: int | None
) -> NDArray[np.intp]:
    """Return positions sorted by tier, key and tie. With a small `limit`, sort only the top candidates."""
    if limit is None or limit * 4 > len(tier):
        return np.lexsort((tie, key, tier))
    # Rounding preserves order, so no row of the page exceeds this threshold.
    combined = tier * 1e9 + key
    candidates = np.flatnonzero(combined <= np.partition(combined, limit - 1)[limit - 1])
    return candidates[np.lexsort((tie[candidates], key[candidates], tier[candidates]))]


def _ranks_in_group(
    tier: NDArray[np.int64], key: NDArray[np.float64], tie: NDArray[np.int64], group: NDArray[np.bool_]
) -> NDArray[np.int64]:
    """Return each row's rank within its tier and group (available anywhere or not)."""
    order = np.lexsort((tie, key, group, tier))
    starts = np.flatnonzero(np.diff(tier[order] * 2 + group[order], prepend=-1))
    ranks = np.arange(len(order)) - np.repeat(starts, np.diff(starts, append=len(order)))
    result = np.empty(len(order), np.int64)
    result[order] = ranks
    return result
