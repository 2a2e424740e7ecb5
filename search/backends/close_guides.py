"""Find the guides that are close to a query, whatever it was taken to ask for."""

import sqlite3

import numpy as np
from numpy.typing import NDArray

from search.backends.embedded.columns import Bits, Columns, rows_of, unpacked
from search.backends.embedded.cutoff import CONFIDENT_SIMILARITY, MIN_SCORE_SHARE
from search.backends.embedded.evaluation import Evaluation
from search.backends.embedded.matching import ConceptMatcher
from search.backends.embedded.ordering import score_rows
from search.documents import GUIDE_KINDS
from search.query import SearchRequest, literal_concepts
from search.semantic import embeddings

_MAX_GUIDES = 2
# A guide needs this similarity, unless it scores more than every other document and nobody is in danger.
_CLOSE_SIMILARITY = 0.4


def match_guides(columns: Columns) -> Bits:
    return columns.alive & columns.having("kind", GUIDE_KINDS, all_of_them=False)


def match_close_guides(
    db: sqlite3.Connection, columns: Columns, request: SearchRequest, *, is_emergency: bool, mentioning: str
) -> NDArray[np.int64]:
    """Return the rows of the best guides, if they are similar to the query and score well among all documents."""
    no_rows = rows_of(columns.nobody)
    vector = embeddings.embed_query(request.meant)
    if vector is None:
        return no_rows
    similarity = embeddings.cosine_similarity(vector, columns.meanings)
    guides = match_guides(columns)
    if mentioning:
        guides &= ConceptMatcher(db, columns, literal_concepts(mentioning)).with_all()
    needed = _CLOSE_SIMILARITY if is_emergency else CONFIDENT_SIMILARITY
    candidates = rows_of(guides)
    candidates = candidates[similarity[candidates] >= needed]
    if not len(candidates):
        return no_rows

    evaluation = Evaluation(db, columns, request)
    candidates = candidates[unpacked(evaluation.wanted)[candidates]]
    rows = rows_of(evaluation.scope & ~evaluation.pages)
    scores = np.zeros(columns.size)
    scores[rows] = score_rows(db, columns, request, evaluation, rows, similarity)
    best = candidates[np.argsort(-scores[candidates], kind="stable")][:_MAX_GUIDES]
    is_first = scores[best] == scores.max()
    is_close = (similarity[best] >= _CLOSE_SIMILARITY) & (scores[best] >= MIN_SCORE_SHARE * scores.max())
    close: NDArray[np.int64] = best[is_first | is_close]
    return close
