"""What the cluster keeps of a document: tokens of search.lib.analysis as they are, stable codes, numbers, and the card of
the results page as one text. Each text stands in `text` as often as it weighs, so that one field is scored as the
embedded engine scores four together; nothing is found across two of them."""

import hashlib
import json
import time
from collections.abc import Iterable
from datetime import datetime
from typing import Any

import numpy as np
from elasticsearch_dsl import (
    Boolean,
    Document,
    Double,
    GeoPoint,
    Integer,
    Keyword,
    Long,
    LongRange,
    MetaField,
    Object,
    Text,
    analyzer,
)

from search.backends.embedded import hits, storage
from search.backends.embedded.boosts import TOLD_BY_WHEN
from search.documents import ASKED_ALONE, FACETS, SearchDocument
from search.lib import analysis, dates
from search.ranking import weights
from search.semantic import embeddings

# Raise this when the fields below change; the tokens have a number of their own.
SCHEMA = 7
LONGEST_SORTED = 500
# The letter that stands for 0 in what a document is about: of those below and above it none means anything else.
ZERO = 0x180
# As far as a family may turn the pages, in documents.
DEEPEST = 10_000

_as_it_is = analyzer("whitespace")
# BM25 as SQLite has it, but for the rarity of the word, which comes with the question: clusters count it each in
# their own way, and not every one leaves the same constant factor in. A phrase is scored once a word.
_SATURATING = """
double often = doc.freq;
double length = (double) doc.length * field.docCount / field.sumTotalTermFreq;
return query.boost * often * 2.2 / (often + 1.2 * (0.25 + 0.75 * length));
"""


class IndexedListing(Document):
    """The fields of the index."""

    id = Keyword()
    source = Keyword()
    fingerprint = Keyword(index=False)
    changed = Long()
    text = Text(analyzer=_as_it_is, similarity="saturating")
    named = Text(analyzer=_as_it_is, norms=False)
    name = Text(analyzer=_as_it_is, norms=False, index_prefixes={"min_chars": 2, "max_chars": 8})
    words_said = Keyword()
    words_named = Keyword()
    codes = Object(dynamic=False, properties={facet: Keyword() for facet in (*FACETS, *ASKED_ALONE)})
    told = Object(dynamic=False, properties={facet: Keyword() for facet in (*FACETS, *ASKED_ALONE)})
    amounts = Object(dynamic=False, properties={facet: Integer() for facet in sorted(TOLD_BY_WHEN)})
    minimum_age = Double()
    maximum_age = Double()
    at = GeoPoint()
    anywhere = Boolean()
    days = Integer()
    moments = Long()
    sessions = LongRange()
    closed = Boolean()
    confirmed = Integer()
    alike = Long()
    meaning = Keyword(index=False)
    title = Keyword()
    title_length = Integer()
    sort_title = Keyword()
    shown = Keyword(index=False, doc_values=False)

    class Index:
        settings = {
            # A directory of a million documents is small: one shard counts exactly, and every node may hold a copy.
            "number_of_shards": 1,
            "auto_expand_replicas": "0-2",
            "max_result_window": DEEPEST,
            "similarity": {"saturating": {"type": "scripted", "script": {"source": _SATURATING}}},
        }

    class Meta:
        dynamic = MetaField("false")
        source = MetaField(excludes=["text", "named", "name"])


def mapping() -> dict[str, Any]:
    """The index' settings and mappings, as it is made with."""
    return IndexedListing._index.to_dict()


def key(document_id: str) -> str:
    """What the cluster calls a document: its own names may not be as long as ours."""
    return hashlib.sha256(document_id.encode()).hexdigest()


def fields_of(source: str, document: SearchDocument) -> dict[str, Any]:
    """A document as the cluster keeps it. Raises when it cannot be kept."""
    row = storage.as_row(source, document)
    written = [analysis.plain(text) for text in storage.texts(document)]
    tokens = [" ".join(map(analysis.stem, text)) for text in written]
    title, other_names, terms, body = written
    codes = json.loads(row["codes"])
    moments = [int(datetime.fromisoformat(moment).timestamp()) for moment in json.loads(row["occurrences"])]
    minutes = json.loads(row["minutes"])
    return {
        "id": document.id,
        "source": source,
        "fingerprint": row["fingerprint"],
        "changed": time.time_ns(),
        "text": [text for text, weight in zip(tokens, weights().texts, strict=True) for _ in range(round(weight))],
        "named": tokens[:3],
        "name": " ".join(title),
        "words_said": sorted({*title, *terms, *body}),
        "words_named": sorted(set(other_names)),
        "codes": codes,
        "told": json.loads(row["told"]),
        "amounts": {facet: len(codes.get(facet, ())) for facet in TOLD_BY_WHEN},
        "minimum_age": document.minimum_age,
        "maximum_age": document.maximum_age,
        "at": []
        if document.reaches_anywhere
        else [{"lat": place.point.latitude, "lon": place.point.longitude} for place in document.places],
        "anywhere": document.reaches_anywhere,
        "days": sorted({_local_day(moment) for moment in json.loads(row["occurrences"])}),
        "moments": moments,
        "sessions": [{"gte": start, "lt": start + 60 * its} for start, its in zip(moments, minutes, strict=True)],
        "closed": document.closed,
        "confirmed": document.confirmed_on.toordinal() if document.confirmed_on else None,
        "alike": json.loads(row["alike"]),
        "meaning": in_letters(embeddings.of_document(document)),
        "title": document.title[:LONGEST_SORTED],
        "title_length": len(document.title),
        "sort_title": row["sort_title"][:LONGEST_SORTED],
        "shown": json.dumps({name: row[name] for name in (*hits.SINGLE, *hits.MANY)}),
    }


def in_letters(kept: bytes) -> str:
    """What a document is about, a letter for each number: scripts read letters on every cluster alike."""
    return "".join(chr(ZERO + number) for number in embeddings.as_rows([kept])[0].tolist())


def from_letters(letters: Iterable[str]) -> embeddings.Kept:
    """What documents are about, one row each."""
    numbers = np.frombuffer("".join(letters).encode("utf-16-le"), "<u2").astype(np.int16) - ZERO
    return numbers.astype(np.int8).reshape(-1, embeddings.width())


def _local_day(moment: str) -> int:
    return datetime.fromisoformat(moment).astimezone(dates.LONDON).toordinal()
