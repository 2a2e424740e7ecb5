"""Cache the vocabulary of a cluster index."""

import time
from collections.abc import Iterator
from threading import Lock
from typing import Any

from elasticsearch import Elasticsearch
from elasticsearch_dsl import Search

from search.backends.base import Lexicon

LEXICON_PAGE_SIZE = 10_000
# How long to cache the lexicon, which changes with every document.
LEXICON_CACHE_SECONDS = 1.0


class LexiconCache:
    """An index's vocabulary, reloaded when the index changes."""

    def __init__(self, client: Elasticsearch, alias: str) -> None:
        self.client = client
        self.alias = alias
        self._lock = Lock()
        self._read_at = 0.0
        self._version: tuple[Any, ...] = ()
        self._text_words: set[str] = set()
        self._other_name_words: set[str] = set()
        self._lexicon = Lexicon(frozenset(), frozenset())

    def expire(self) -> None:
        self._read_at = 0.0

    def now(self) -> Lexicon:
        with self._lock:
            if self._version and time.monotonic() - self._read_at < LEXICON_CACHE_SECONDS:
                return self._lexicon
            version = self._fetch_version()
            if version != self._version:
                self._read()
                self._version = version
                if (
                    self._text_words | self._other_name_words
                ) != self._lexicon.words or self._lexicon.only_named != self._other_name_words - self._text_words:
                    self._lexicon = Lexicon(
                        frozenset(self._text_words | self._other_name_words),
                        frozenset(self._other_name_words - self._text_words),
                    )
            self._read_at = time.monotonic()
            return self._lexicon

    def version(self) -> tuple[Any, ...]:
        """Return the version of the index that the vocabulary was read from."""
        self.now()
        return self._version

    def _fetch_version(self) -> tuple[Any, ...]:
        search = Search(using=self.client, index=self.alias).extra(size=0, track_total_hits=True)
        search.aggs.metric("changed", "max", field="changed")
        search.aggs.bucket("indices", "terms", field="_index")
        response = search.execute().to_dict()
        indices = tuple(bucket["key"] for bucket in response["aggregations"]["indices"]["buckets"])
        return indices, response["aggregations"]["changed"]["value"], response["hits"]["total"]["value"]

    def _read(self) -> None:
        self._text_words = set(self._all("words_said"))
        self._other_name_words = set(self._all("words_named"))

    def _all(self, name: str) -> Iterator[str]:
        after: dict[str, Any] = {}
        while True:
            search = Search(using=self.client, index=self.alias).extra(size=0)
            sources = [{"word": {"terms": {"field": name}}}]
            search.aggs.bucket("words", "composite", size=LEXICON_PAGE_SIZE, sources=sources, **after)
            response = search.execute().to_dict()["aggregations"]["words"]
            yield from (bucket["key"]["word"] for bucket in response["buckets"])
            if "after_key" not in response:
                return
            after = {"after": response["after_key"]}
