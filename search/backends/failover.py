"""Failover from the cluster to this machine's embedded index.

The cluster ranks the results. Cards, counts, spelling and suggestions come from the embedded index, which holds the
same documents and needs no round trip.

Failed reads fall back to the embedded index, and the result is flagged. Failed writes raise ClusterUnavailableError,
so that the outbox retries them.
"""

import logging
import threading
import time
from collections.abc import Callable, Hashable, Iterable, Iterator, Sequence
from dataclasses import replace
from typing import TYPE_CHECKING, TypeVar

from search.backends.base import Engine, IndexedDocument, Lexicon, Title
from search.backends.embedded.backend import EmbeddedEngine
from search.documents import SearchDocument
from search.exceptions import ClusterUnavailableError, DocumentsRejectedError
from search.query import SearchRequest, SearchResult

if TYPE_CHECKING:
    from search.backends.elasticsearch.backend import ClusterEngine

# How long to skip a failed cluster, so that every request does not wait for a timeout.
RETRY_AFTER_SECONDS = 10.0

logger = logging.getLogger(__name__)
Result = TypeVar("Result")


class FailoverEngine:
    """An `Engine` that searches `cluster` while it responds, and `embedded` otherwise."""

    def __init__(self, cluster: "ClusterEngine", embedded: EmbeddedEngine) -> None:
        self.cluster = cluster
        self.embedded = embedded
        self._lock = threading.Lock()
        self._retry_at = 0.0

    @property
    def is_failed_over(self) -> bool:
        """Whether the cluster failed recently and is being skipped."""
        return time.monotonic() < self._retry_at

    @property
    def is_embedded_filled(self) -> bool:
        """Whether the embedded index is complete. It is not on a new machine, or after its file was lost."""
        return bool(self.embedded.renewed_on())

    def search(self, request: SearchRequest) -> SearchResult:
        return self._with_fallback(
            lambda: self.cluster.search(request, self.embedded),
            lambda: replace(self.embedded.search(request), stood_in=self.is_failed_over),
        )

    def totals(self, requests: Sequence[SearchRequest]) -> list[int]:
        return self._read_locally(lambda index: index.totals(requests))

    def version(self) -> Hashable:
        return self._read_locally(lambda index: index.version())

    def lexicon(self) -> Lexicon:
        return self._read_locally(lambda index: index.lexicon())

    def frequencies(self, tokens: Iterable[str]) -> dict[str, int]:
        tokens = list(tokens)
        return self._read_locally(lambda index: index.frequencies(tokens))

    def titles(self, words: Sequence[str], limit: int) -> list[Title]:
        return self._read_locally(lambda index: index.titles(words, limit))

    # Writes go to the cluster only. search.indexing.actions keeps both indexes up to date.

    def put(self, source: str, documents: Iterable[SearchDocument]) -> None:
        self._without_fallback(lambda: self.cluster.put(source, documents))

    def remove(self, source: str, ids: Iterable[str]) -> None:
        self._without_fallback(lambda: self.cluster.remove(source, ids))

    def replace_all(self, documents: Iterable[tuple[str, SearchDocument]]) -> int:
        return self._without_fallback(lambda: self.cluster.replace_all(documents))

    def held(self) -> Iterator[IndexedDocument]:
        return iter(self._without_fallback(lambda: list(self.cluster.held())))

    def find_errors(self) -> list[str]:
        return self._without_fallback(self.cluster.find_errors)

    def _read_locally(self, read: Callable[[Engine], Result]) -> Result:
        if self.is_embedded_filled:
            return read(self.embedded)
        return self._with_fallback(lambda: read(self.cluster), lambda: read(self.embedded))

    def _with_fallback(self, primary: Callable[[], Result], fallback: Callable[[], Result]) -> Result:
        if not self._can_try_cluster():
            return fallback()
        try:
            result = primary()
        except ClusterUnavailableError as error:
            self._record_failure(error)
            return fallback()
        self._retry_at = 0.0
        return result

    def _without_fallback(self, operation: Callable[[], Result]) -> Result:
        if not self._can_try_cluster():
            raise ClusterUnavailableError("skipped after a recent failure")
        try:
            result = operation()
        except ClusterUnavailableError as error:
            self._record_failure(error)
            raise
        except DocumentsRejectedError:
            self._retry_at = 0.0
            raise
        self._retry_at = 0.0
        return result

    def _can_try_cluster(self) -> bool:
        """Return whether to try the cluster. After a failure, only one caller at a time retries it."""
        with self._lock:
            if self.is_failed_over:
                return False
            if self._retry_at:
                self._retry_at = time.monotonic() + RETRY_AFTER_SECONDS
            return True

    def _record_failure(self, error: ClusterUnavailableError) -> None:
        if not error.is_about_the_question:
            self._retry_at = time.monotonic() + RETRY_AFTER_SECONDS
        logger.error("Search cluster request failed (%s). Using the local index.", error)
