"""Read the cluster's hits, and put them in the same final order as the embedded backend does."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Any

import numpy as np

from search.backends.elasticsearch.mapping import (
    decode_embeddings,
)
from search.backends.elasticsearch.queries import (
    multiplier,
)
from search.backends.embedded.ordering import PARTIAL_TIER, RERANK_DEPTH
from search.query import SearchRequest
from search.ranking import weights
from search.semantic import embeddings


@dataclass(frozen=True, slots=True)
class Candidate:
    """A matching document and its sort keys."""

    id: str
    fingerprint: str
    matched: frozenset[str]  # The names of the queries that it matches.
    order: tuple[Any, ...]  # The sort key.
    score: float
    score_at: int | None  # The position of the negated score in `order`.
    alike: frozenset[int] = frozenset()
    about: str = ""  # The embedding, encoded as characters.
    is_duplicate: bool = False
    left: float = 1.0  # The product of the document's boosts and penalties.
    nearness: float = 0.0  # Cosine similarity to the query.

    def scored(self, score: float) -> "Candidate":
        if self.score_at is None:
            return self
        order = (*self.order[: self.score_at], -score, *self.order[self.score_at + 1 :])
        return replace(self, order=order, score=score)


def parse_candidates(response: dict[str, Any], tier: int, *, score_at: int | None) -> list[Candidate]:
    """Return a response's candidates in order, with near-duplicates demoted."""
    candidates = []
    for hit in response["hits"]["hits"]:
        order: list[Any] = [tier, *hit["sort"]]
        score = 0.0
        if score_at is not None:
            score = float(order[score_at])
            order[score_at] = -score
        if score_at == 4:
            order[3] = float(order[3])  # A document with no location has the string "Infinity".
        fields = hit.get("fields", {})
        [embedding] = fields.get("meaning", [""])
        alike = frozenset(fields.get("alike", ()))
        [document_id] = fields["id"]
        [fingerprint] = fields["fingerprint"]
        matched = hit.get("matched_queries", ())
        candidates.append(
            Candidate(
                document_id, fingerprint, frozenset(matched), tuple(order), score, score_at, alike, embedding,
                left=multiplier(matched),
            )
        )  # fmt: skip
    seen: set[int] = set()
    first = []
    for candidate in candidates[:RERANK_DEPTH]:
        is_duplicate = not seen.isdisjoint(candidate.alike)
        first.append(
            replace(candidate.scored(weights().twin * candidate.score), is_duplicate=True)
            if is_duplicate
            else candidate
        )
        seen |= candidate.alike
    return [*sort_candidates(first), *candidates[RERANK_DEPTH:]]


def rerank(query_vector: embeddings.Vector, candidates: list[Candidate], request: SearchRequest) -> list[Candidate]:
    """Rerank the top candidates by combined lexical and semantic score."""
    first = candidates[:RERANK_DEPTH]
    rest = candidates[RERANK_DEPTH:]
    multipliers = np.array([candidate.left * (weights().twin if candidate.is_duplicate else 1) for candidate in first])
    if request.near:
        miles = np.array(
            [float(candidate.order[-1]) for candidate in first]
        )  # No location gives the string "Infinity".
        multipliers /= 1 + np.where(np.isinf(miles), 0, miles) / weights().miles_that_halve
    similarities = embeddings.cosine_similarity(query_vector, decode_embeddings(candidate.about for candidate in first))
    scores = embeddings.hybrid_score(np.array([candidate.score for candidate in first]), multipliers, similarities)
    rescored = [
        replace(candidate.scored(score), nearness=similarity)
        for candidate, score, similarity in zip(first, scores.tolist(), similarities.tolist(), strict=True)
    ]
    return [*demote_off_topic(rescored, request), *rest]


def demote_off_topic(candidates: list[Candidate], request: SearchRequest) -> list[Candidate]:
    """Sort the candidates, moving those that match the words but not the meaning to the partial-match tier."""
    off_topic = embeddings.off_topic(np.array([candidate.nearness for candidate in candidates]))
    return sort_candidates(
        replace(candidate, order=(PARTIAL_TIER, *candidate.order[1:]))
        if is_off_topic and candidate.id not in request.page_ids
        else candidate
        for candidate, is_off_topic in zip(candidates, off_topic, strict=True)
    )


def sort_candidates(candidates: Iterable[Candidate]) -> list[Candidate]:
    return sorted(candidates, key=lambda candidate: candidate.order)


def interleave(placed: list[Candidate], anywhere: list[Candidate]) -> list[Candidate]:
    """Alternate the nearest results with those available anywhere. Closed listings come last."""
    keyed = []
    for group, candidates in enumerate((placed, anywhere)):
        at = {0: 0, 1: 0}
        for candidate in candidates:
            closed = int(candidate.order[1])
            keyed.append(((closed, at[closed], group), candidate))
            at[closed] += 1
    return [candidate for _, candidate in sorted(keyed, key=lambda pair: pair[0])]
