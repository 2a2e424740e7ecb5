"""A backend for Elasticsearch or OpenSearch, for directories that outgrow one machine.

The cluster matches and scores. Final ordering happens here, so both backends paginate, backfill and demote alike.
A search makes two round trips: one for the counts that its queries depend on, and one for the ranked matches.
"""

import json
import time
from collections.abc import Iterable, Iterator, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import date, datetime
from itertools import chain
from typing import Any

from elasticsearch import BadRequestError, Elasticsearch, NotFoundError
from elasticsearch.helpers import streaming_bulk
from elasticsearch_dsl import A, MultiSearch, Q, Search
from elasticsearch_dsl.query import Bool, MatchAll, Query, Term

from search.backends.base import IndexedDocument, Lexicon, Title
from search.backends.elasticsearch.candidates import (
    Candidate,
    demote_off_topic,
    interleave,
    parse_candidates,
    rerank,
    sort_candidates,
)
from search.backends.elasticsearch.client import WRITE_TIMEOUT_SECONDS, translate_errors
from search.backends.elasticsearch.lexicon import LexiconCache
from search.backends.elasticsearch.mapping import (
    MAX_RESULT_WINDOW,
    SCHEMA,
    key,
    mapping,
    serialize_document,
)
from search.backends.elasticsearch.queries import (
    FIT,
    FULL,
    Counts,
    RequestQueries,
    and_,
    not_,
    query_key,
    semantic_query,
    unique_queries,
)
from search.backends.embedded import hits as embedded_hits
from search.backends.embedded import storage
from search.backends.embedded.backend import EmbeddedEngine
from search.backends.embedded.ordering import MENTION_TIER, PARTIAL_TIER, RERANK_DEPTH
from search.backends.next_occurrence import OccurrenceFilter, occurrence_filter
from search.documents import FACETS, SITE_KINDS, SearchDocument
from search.exceptions import ClusterUnavailableError, DocumentsRejectedError
from search.query import (
    BACKFILL_THRESHOLD,
    MAX_RELATED_DECISIONS,
    PAGE_SIZE,
    FacetCount,
    Hit,
    Near,
    SearchRequest,
    SearchResult,  # fmt: skip
)
from search.semantic import embeddings
from signpost import settable_clock

MAX_FACET_CODES = 1000
BATCH_SIZE = 500
# How often a rebuild retries a batch that an overloaded cluster turns away. Other writes wait in the outbox instead.
REBUILD_RETRIES = 3


class ClusterEngine:
    """An `Engine` for the cluster index called `name`. Cluster failures raise ClusterUnavailableError.

    A write raises DocumentsRejectedError, after indexing the rest, if the cluster rejects some of its documents.
    """

    def __init__(self, client: Elasticsearch, name: str) -> None:
        self.client = client
        # Each schema version has its own index, so old and new web processes can run side by side.
        self.alias = f"{name}-{storage.SCHEMA}.{SCHEMA}"
        self._lexicon = LexiconCache(client, self.alias)

    # Searching

    def search(self, request: SearchRequest, replica: EmbeddedEngine | None = None) -> SearchResult:
        """Run a search. Fetching the cards takes a third round trip, unless `replica` has the same versions."""
        with translate_errors():
            queries = RequestQueries(request)
            counts = self._count(queries.to_count())
            matches = self._find(queries, counts)
            fill = []
            inserted = 0
            first = matches.results[:PAGE_SIZE]
            if matches.fill:
                room = PAGE_SIZE if matches.total >= BACKFILL_THRESHOLD else PAGE_SIZE - len(first)
                fill = demote_off_topic([*first, *matches.fill[:room]], request)[:PAGE_SIZE]
                inserted = len({candidate.id for candidate in fill} - {candidate.id for candidate in first})
            first = fill or first
            if len(first) < BACKFILL_THRESHOLD:
                more = matches.similar[: BACKFILL_THRESHOLD - len(first)]
                first = [*first, *more]
                inserted = inserted + len(more)
            pages = max(1, min(-(-(matches.total + inserted) // PAGE_SIZE), MAX_RESULT_WINDOW // PAGE_SIZE))
            page = min(max(1, request.page), pages)
            on_page = first
            if page > 1:
                # Partial matches inserted on the first page shift the later pages.
                on_first = {candidate.id for candidate in first}
                rest = [candidate for candidate in matches.results if candidate.id not in on_first]
                on_page = rest[(page - 2) * PAGE_SIZE : (page - 1) * PAGE_SIZE]
            decisions = matches.decisions[:MAX_RELATED_DECISIONS]
            filling = {candidate.id for candidate in on_page} - {candidate.id for candidate in matches.results}
            cards = self._cards([*on_page, *decisions], replica)
        hits = {
            candidate.id: _hit(queries, candidate, cards[candidate.id], only_fills=candidate.id in filling)
            for candidate in (*on_page, *decisions)
            if candidate.id in cards
        }
        return SearchResult(
            total=matches.total,
            page=page,
            pages=pages,
            hits=tuple(hits[candidate.id] for candidate in on_page if candidate.id in hits),
            facets=matches.facets,
            decisions=tuple(hits[candidate.id] for candidate in decisions if candidate.id in hits),
        )

    def totals(self, requests: Sequence[SearchRequest]) -> list[int]:
        query_sets = [RequestQueries(request) for request in requests]
        with translate_errors():
            counts = self._count(
                unique_queries(query for queries in query_sets for query in queries.to_count_results())
            )
        return [counts[queries.results(counts)] for queries in query_sets]

    def _count(self, queries: Sequence[Query]) -> Counts:
        if not queries:
            return Counts()
        search = self._search().extra(size=0, track_total_hits=True)
        search.aggs.bucket("counted", "filters", filters={str(at): query for at, query in enumerate(queries)})
        response = search.execute().to_dict()
        buckets = response["aggregations"]["counted"]["buckets"]
        numbers = {query_key(query): buckets[str(at)]["doc_count"] for at, query in enumerate(queries)}
        return Counts(response["hits"]["total"]["value"], numbers)

    def _find(self, queries: RequestQueries, counted: Counts) -> "_Matches":
        """Fetch the results, partial and semantic matches, decisions and facets in one round trip."""
        request = queries.request
        results = queries.results(counted)
        fill = queries.fill(counted)
        has_tiers = bool(queries.concepts) and (request.puts_mentions_last or queries.base(counted) is not queries.full)
        is_plain = request.sort in ("az", "soonest") or not (queries.is_scored or request.near)
        by_distance = not is_plain and bool(request.near) and (request.sort == "near" or not queries.is_scored)
        is_interleaved = by_distance and request.sort != "near"
        score_position = 4 if by_distance else 2
        score_at = None if is_plain else score_position
        below = MENTION_TIER if queries.base(counted) is queries.full else PARTIAL_TIER
        tiers = (
            [(0, and_(results, queries.whole)), (below, and_(results, not_(queries.whole)))]
            if has_tiers
            else [(0, results)]
        )
        if queries.unexempted:
            tiers = [(tier, and_(query, *queries.unexempted)) for tier, query in tiers]
            tiers.append((PARTIAL_TIER, and_(results, not_(and_(*queries.unexempted)))))
        if is_interleaved:
            tiers = [(at, and_(results, Term(anywhere=at == 1))) for at in (0, 1)]
        limit = min(max(request.page * PAGE_SIZE, RERANK_DEPTH), MAX_RESULT_WINDOW)
        tier_searches = [self._sorted_search(queries, counted, query, limit, plain=is_plain) for _, query in tiers]
        tier_searches += [self._sorted_search(queries, counted, fill, RERANK_DEPTH, plain=is_plain)] if fill else []
        if queries.decisions_beside:
            tier_searches.append(
                self._search(
                    queries.scored(queries.decisions_beside, counted, near=None), RERANK_DEPTH, _RELEVANCE_SORT
                )
            )
        query_vector = embeddings.embed_query(request.meant) if request.sort == "best" and score_at == 2 else None
        similar = None
        if query_vector is not None and not request.cutoff and queries.count_with_fill(counted) < BACKFILL_THRESHOLD:
            similar = semantic_query(queries.others(counted), query_vector)
            tier_searches.append(self._search(similar, BACKFILL_THRESHOLD, _RELEVANCE_SORT))
        tier_searches = [search.extra(post_filter=queries.named_parts) for search in tier_searches]
        searches = MultiSearch(using=self.client)
        for search in (self._facets(queries.among(counted)), *tier_searches):
            searches = searches.add(search)
        responses = [response.to_dict() for response in searches.execute()]
        counts, *responses = responses
        ordered = [
            parse_candidates(response, tier, score_at=score_at)
            for (tier, _), response in zip(tiers, responses, strict=False)
        ]
        rest = responses[len(tiers) :]
        filling = parse_candidates(rest.pop(0), PARTIAL_TIER, score_at=score_at) if fill else []
        merged = interleave(*ordered) if is_interleaved else sort_candidates(chain(*ordered))
        if query_vector is not None:
            merged, filling = (rerank(query_vector, line, request) for line in (merged, filling))
        return _Matches(
            total=sum(response["hits"]["total"]["value"] for response in responses[: len(tiers)]),
            results=merged,
            fill=filling,
            decisions=parse_candidates(rest.pop(0), 0, score_at=2) if queries.decisions_beside else [],
            similar=parse_candidates(rest.pop(0), PARTIAL_TIER, score_at=2) if similar else [],
            facets=_facet_counts(counts),
        )

    def _sorted_search(
        self, queries: RequestQueries, counts: Counts, query: Query, size: int, *, plain: bool
    ) -> Search:
        """Build a search for the first `size` matches in the requested order."""
        request = queries.request
        if plain:
            soonest = [_next_occurrence_sort(occurrence_filter(request))] if request.sort == "soonest" else []
            return self._search(and_(query), size, ["closed", *soonest, "sort_title", "id"])
        near = request.near
        if near and (request.sort == "near" or not queries.is_scored):
            order = ["closed", "anywhere", _distance_sort(near), "_score", "sort_title", "id"]
            return self._search(queries.scored(query, counts, near=None), size, order)
        # The distance does not affect this sort. It is returned for `rerank`.
        told = [_distance_sort(near)] if near else []
        return self._search(queries.scored(query, counts, near=near), size, [*_RELEVANCE_SORT, *told])

    def _facets(self, among: dict[str, Query]) -> Search:
        search = self._search().extra(size=0, track_total_hits=False)
        queries = {query_key(query): query for query in among.values()}
        names = {name: str(at) for at, name in enumerate(queries)}
        buckets = {name: search.aggs.bucket(names[name], "filter", filter=query) for name, query in queries.items()}
        for facet, query in among.items():
            buckets[query_key(query)].bucket(facet, A("terms", field=f"codes.{facet}", size=MAX_FACET_CODES))
        return search

    def _cards(self, candidates: Sequence[Candidate], replica: EmbeddedEngine | None) -> dict[str, embedded_hits.Card]:
        """Return the candidates' cards by ID, omitting any that have just been deleted."""
        cards = replica.cards({candidate.id: candidate.fingerprint for candidate in candidates}) if replica else {}
        if keys := [key(candidate.id) for candidate in candidates if candidate.id not in cards]:
            search = self._search(Q("ids", values=keys)).source(["id", "shown"]).extra(size=len(keys))
            for raw_hit in search.execute().to_dict()["hits"]["hits"]:
                cards[raw_hit["_source"]["id"]] = json.loads(raw_hit["_source"]["shown"])
        return cards

    def _search(self, query: Query | None = None, size: int = 0, order: Sequence[Any] | None = None) -> Search:
        search = Search(using=self.client, index=self.alias).query(query or MatchAll())
        if not size:
            return search
        return (
            search.sort(*order or ())
            .source(False)
            .extra(size=size, track_total_hits=True, docvalue_fields=["id", "fingerprint", "alike", "meaning"])
        )

    # Indexing

    def put(self, source: str, documents: Iterable[SearchDocument]) -> None:
        # Serialise first, so that an invalid document leaves the index unchanged.
        actions = [_action(source, document) for document in documents]
        if not actions:
            return
        with translate_errors():
            try:
                rejected = self._send(actions, self.alias)
            except _MissingIndexError:
                self._create_index()
                rejected = self._send(actions, self.alias)
        self._lexicon.expire()
        if rejected:
            raise DocumentsRejectedError(rejected, len(actions) - len(rejected))

    def remove(self, source: str, ids: Iterable[str]) -> None:
        keys = [key(document_id) for document_id in ids]
        for start in range(0, len(keys), BATCH_SIZE):
            query = Bool(filter=[Q("ids", values=keys[start : start + BATCH_SIZE]), Term(source=source)])
            search = self._search(query).source(False).extra(size=BATCH_SIZE).params(ignore_unavailable=True)
            with translate_errors():
                raw_hits = search.execute().to_dict()["hits"]["hits"]
                self._send([{"_op_type": "delete", "_id": raw_hit["_id"]} for raw_hit in raw_hits], self.alias)
            self._lexicon.expire()

    def replace_all(self, documents: Iterable[tuple[str, SearchDocument]]) -> int:
        with self.rebuilding() as take:
            indexed = sum(1 for _ in take(documents)) - len(take.rejected)
            if take.rejected and not indexed:
                raise ClusterUnavailableError("every document was rejected")
        if take.rejected:
            raise DocumentsRejectedError(take.rejected, indexed)
        return indexed

    @contextmanager
    def rebuilding(self) -> Iterator["_BulkLoader"]:
        """Build a new index and swap it in on exit. Searches use the old index meanwhile, and keep it on failure."""
        new = f"{self.alias}-{time.time_ns()}"
        with translate_errors():
            self._create(new)
        try:
            yield _BulkLoader(self, new)
            with translate_errors():
                self._write_client.indices.refresh(index=new)
                old = [name for name in self._indices() if name != new]
        except BaseException:
            with suppress(ClusterUnavailableError), translate_errors():
                self._write_client.indices.delete(index=new)
            raise
        self._swap(new, old)
        self._lexicon.expire()

    def _swap(self, new: str, old: Iterable[str]) -> None:
        """Point the alias at `new` and delete `old`, atomically.

        A request that seems to fail may have been applied, or may still be, so `new` is never deleted here. If it
        stays unused, the next rebuild deletes it.
        """
        actions: list[dict[str, Any]] = [{"add": {"index": new, "alias": self.alias, "is_write_index": True}}]
        actions += [{"remove_index": {"index": name}} for name in old]
        try:
            with translate_errors():
                self._write_client.indices.update_aliases(actions=actions)
        except ClusterUnavailableError:
            with translate_errors():
                indexes = self._write_client.indices.get(index=new).body
            if self.alias not in indexes.get(new, {}).get("aliases", ()):
                raise

    def held(self) -> Iterator[IndexedDocument]:
        after: list[Any] = []
        while True:
            search = self._search(MatchAll(), 1000, ["source", "id"]).source(["id", "source", "fingerprint"])
            with translate_errors():
                try:
                    raw_hits = (
                        (search.extra(search_after=after) if after else search).execute().to_dict()["hits"]["hits"]
                    )
                except NotFoundError:
                    return
            if not raw_hits:
                return
            for raw_hit in raw_hits:
                stored = raw_hit["_source"]
                yield IndexedDocument(stored["id"], stored["source"], stored["fingerprint"])
            after = raw_hits[-1]["sort"]

    def find_errors(self) -> list[str]:
        with translate_errors():
            self._search().extra(size=0).execute()
        # The cluster repairs its own shards, and a failed one raises above.
        return []

    def version(self) -> tuple[Any, ...]:
        with translate_errors():
            return self._lexicon.version()

    def lexicon(self) -> Lexicon:
        with translate_errors():
            return self._lexicon.now()

    def frequencies(self, tokens: Iterable[str]) -> dict[str, int]:
        unique_tokens = sorted(set(tokens))
        with translate_errors():
            counts = self._count([Term(text=token) for token in unique_tokens])
        numbers = {token: counts[Term(text=token)] for token in unique_tokens}
        return {token: number for token, number in numbers.items() if number}

    def titles(self, words: Sequence[str], limit: int) -> list[Title]:
        *whole, prefix = words
        query = Bool(
            filter=[*(Term(name=word) for word in whole), Q("prefix", name=prefix), Term(closed=False)],
            must_not=[Q("terms", **{"codes.kind": ["decision", *SITE_KINDS]})],
            should=[Q("constant_score", filter=~Term(**{"codes.kind": "setting"}))],  # Schools come last.
            minimum_should_match=0,
        )
        with translate_errors():
            search = self._search(query, limit, ["_score", "title_length", "title", "id"]).source(["shown"])
            raw_hits = search.execute().to_dict()["hits"]["hits"]
        cards = [json.loads(raw_hit["_source"]["shown"]) for raw_hit in raw_hits]
        return [Title(card["title"], card["kind"], card["url"]) for card in cards]

    @property
    def _write_client(self) -> Elasticsearch:
        return self.client.options(request_timeout=WRITE_TIMEOUT_SECONDS)

    def _send(self, actions: Sequence[dict[str, Any]], index: str) -> dict[tuple[str, str], str]:
        """Send bulk actions to the live alias or a new index. Return the reason for each rejected (source, id)."""
        is_live = index == self.alias
        documents = {action["_id"]: action.get("_source") for action in actions}
        rejected = {}
        for _, response in streaming_bulk(
            self._write_client, actions, index=index, chunk_size=BATCH_SIZE, raise_on_error=False, yield_ok=False,
            max_retries=0 if is_live else REBUILD_RETRIES, refresh=is_live, require_alias=is_live,
        ):  # fmt: skip
            [(operation, details)] = response.items()
            status = details.get("status")
            if status == 400 and (document := documents[details["_id"]]):
                # The error's own reason is left out, because it quotes the document.
                reason = f"rejected by the search cluster: {details['error']['type']}"
                rejected[document["source"], document["id"]] = reason
            elif status != 404:
                raise ClusterUnavailableError(f"bulk write failed, status {status}")
            elif operation != "delete":
                raise _MissingIndexError("the index does not exist")
        return rejected

    def _create_index(self) -> None:
        # Another process may have just created it. Any other problem surfaces on the retry.
        with suppress(BadRequestError):
            self._create(f"{self.alias}-first", aliases={self.alias: {"is_write_index": True}})

    def _create(self, index: str, **options: Any) -> None:
        # SQLite's BM25 includes a factor of k1 + 1. OpenSearch 3 calls that form LegacyBM25, a name the others reject.
        try:
            self._write_client.indices.create(index=index, **mapping("LegacyBM25"), **options)
        except BadRequestError:
            self._write_client.indices.create(index=index, **mapping("BM25"), **options)

    def _indices(self) -> list[str]:
        """Return this alias's indexes, including any left by an interrupted rebuild."""
        return sorted(self._write_client.indices.get(index=f"{self.alias}-*", ignore_unavailable=True).body)


class _MissingIndexError(ClusterUnavailableError):
    """The index has not been created yet."""


class _BulkLoader:
    """Loads documents into an index that is being built."""

    def __init__(self, engine: ClusterEngine, index: str) -> None:
        self.engine = engine
        self.index = index
        self.rejected: dict[tuple[str, str], str] = {}

    def __call__(self, documents: Iterable[tuple[str, SearchDocument]]) -> Iterator[tuple[str, SearchDocument]]:
        """Yield each document after sending it."""
        batch: list[tuple[str, SearchDocument]] = []
        for pair in documents:
            batch.append(pair)
            if len(batch) == BATCH_SIZE:
                yield from self._send_batch(batch)
                batch = []
        yield from self._send_batch(batch)

    def _send_batch(self, batch: list[tuple[str, SearchDocument]]) -> list[tuple[str, SearchDocument]]:
        actions = [_action(source, document) for source, document in batch]
        with translate_errors():
            self.rejected |= self.engine._send(actions, self.index)
        return batch


@dataclass(frozen=True, slots=True)
class _Matches:
    """The results and partial matches for a request, in order, up to the requested page."""

    total: int
    results: list[Candidate]
    fill: list[Candidate]
    decisions: list[Candidate]
    similar: list[Candidate]  # The best semantic matches among the other documents, if the page may need them.
    facets: dict[str, tuple[FacetCount, ...]]


# Mirrors `Columns.seconds_until_next`.
_NEXT_OCCURRENCE_SCRIPT = """
double atAnyTime = Double.MAX_VALUE;
ZoneId zone = ZoneId.of(params.zone);
for (long moment : doc['moments']) {
  if (moment < params.since) { continue; }
  ZonedDateTime local = Instant.ofEpochSecond(moment).atZone(zone);
  if (!params.days.isEmpty() && !params.days.contains(local.getDayOfWeek().getValue())) { continue; }
  if (params.hours.isEmpty()) { return moment; }
  if (params.hours.contains(local.getHour()) && moment <= params.until) { return moment; }
  atAnyTime = Math.min(atAnyTime, moment);
}
return atAnyTime;
"""
_RELEVANCE_SORT = ["closed", "_score", "sort_title", "id"]


def _next_occurrence_sort(window: OccurrenceFilter) -> dict[str, Any]:
    params = {
        "since": window.since.timestamp(),
        "until": datetime.combine(window.last or date.max, datetime.max.time(), settable_clock.LONDON).timestamp(),
        "days": [day + 1 for day in sorted(window.weekdays)],
        "hours": window.hours,
        "zone": str(settable_clock.LONDON),
    }
    return {"_script": {"type": "number", "script": {"source": _NEXT_OCCURRENCE_SCRIPT, "params": params}}}


def _distance_sort(near: Near) -> dict[str, Any]:
    at = {"lat": near.point.latitude, "lon": near.point.longitude}
    return {"_geo_distance": {"at": at, "order": "asc", "unit": "mi", "mode": "min"}}


def _action(source: str, document: SearchDocument) -> dict[str, Any]:
    return {"_id": key(document.id), "_source": serialize_document(source, document)}


def _facet_counts(response: dict[str, Any]) -> dict[str, tuple[FacetCount, ...]]:
    counted = {}
    for among in response["aggregations"].values():
        for facet in FACETS:
            if buckets := among.get(facet, {}).get("buckets"):
                counts = sorted((-bucket["doc_count"], bucket["key"]) for bucket in buckets)
                counted[facet] = tuple(FacetCount(code, -number) for number, code in counts)
    return {facet: counted[facet] for facet in FACETS if facet in counted}


def _hit(queries: RequestQueries, candidate: Candidate, card: embedded_hits.Card, *, only_fills: bool) -> Hit:
    return embedded_hits.build_hit(
        candidate.id,
        [card[name] for name in embedded_hits.SINGLE],
        [json.loads(card[name]) for name in embedded_hits.MANY],
        request=queries.request,
        window=occurrence_filter(queries.request),
        has_all_words=FULL in candidate.matched,
        only_fills=only_fills,
        verdict=embedded_hits.split_preferences(
            queries.request.preferences, [f"{FIT}{at}" in candidate.matched for at in range(len(queries.fits))]
        ),
    )
