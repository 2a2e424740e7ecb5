"""The interface that every search backend implements."""

from collections.abc import Hashable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Protocol

from search.documents import SearchDocument
from search.query import SearchRequest, SearchResult


@dataclass(frozen=True, slots=True)
class Lexicon:
    """A snapshot of the unstemmed words in the index.

    `only_named` holds words that occur only in other names, which include deliberate misspellings. Words from
    deleted documents may remain.
    """

    words: frozenset[str]
    only_named: frozenset[str]


@dataclass(frozen=True, slots=True)
class Title:
    """A title suggestion for autocomplete."""

    title: str
    kind: str
    url: str


@dataclass(frozen=True, slots=True)
class IndexedDocument:
    """A reference to an indexed document. `fingerprint` identifies its version."""

    id: str
    source: str
    fingerprint: str


class Engine(Protocol):
    """A search index. Writes are visible to the next search in any process."""

    def search(self, request: SearchRequest) -> SearchResult: ...

    def totals(self, requests: Sequence[SearchRequest]) -> list[int]:
        """Return the result count of each request, more cheaply than running each search."""

    def put(self, source: str, documents: Iterable[SearchDocument]) -> None:
        """Add or replace documents atomically."""

    def remove(self, source: str, ids: Iterable[str]) -> None:
        """Remove documents, ignoring unknown IDs."""

    def replace_all(self, documents: Iterable[tuple[str, SearchDocument]]) -> int:
        """Rebuild the index from (source, document) pairs without blocking searches. Return the count."""

    def held(self) -> Iterator[IndexedDocument]:
        """Yield every indexed document."""

    def version(self) -> Hashable:
        """Return a value that changes whenever the index does, for use in cache keys."""

    def lexicon(self) -> Lexicon:
        """Return the index's vocabulary. The same object is returned until words are added."""

    def frequencies(self, tokens: Iterable[str]) -> dict[str, int]:
        """Return the document frequency of each token, omitting tokens that do not occur."""

    def titles(self, words: Sequence[str], limit: int) -> list[Title]:
        """Return open documents whose title contains all the normalised words, shortest title first.

        The last word matches as a prefix. Only listings and guides are included.
        """

    def find_errors(self) -> list[str]:
        """Return a message for each integrity problem in the index."""
