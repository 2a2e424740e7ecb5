"""The index mapping: tokens from search.lib.analysis, stable codes, numbers and the serialised result card.

Each text is repeated in `text` according to its weight, so that one field scores like the embedded backend's four.
Phrases do not match across texts.
"""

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
from search.backends.embedded.boosts import SCHEDULE_FACETS
from search.documents import FACETS, HIDDEN_FACETS, TRANSLATION, SearchDocument
from search.lib import analysis
from search.ranking import weights
from search.semantic import embeddings
from signpost import settable_clock

# Increment this when the fields below change. Tokenisation is versioned separately.
SCHEMA = 15
MAX_SORT_LENGTH = 500
# The code point for 0 in an encoded embedding. No code point near it has a special meaning.
ZERO = 0x180
# The pagination limit, in documents.
MAX_RESULT_WINDOW = 10_000

_whitespace = analyzer("whitespace")


class IndexedListing(Document):
    id = Keyword()
    source = Keyword()
    fingerprint = Keyword(index=False)
    changed = Long()
    text = Text(analyzer=_whitespace, similarity="saturating")
    named = Text(analyzer=_whitespace, norms=False)
    name = Text(analyzer=_whitespace, norms=False, index_prefixes={"min_chars": 2, "max_chars": 8})
    words_said = Keyword()
    words_named = Keyword()
    codes = Object(dynamic=False, properties={facet: Keyword() for facet in (*FACETS, *HIDDEN_FACETS)})
    told = Object(dynamic=False, properties={facet: Keyword() for facet in (*FACETS, *HIDDEN_FACETS)})
    amounts = Object(dynamic=False, properties={facet: Integer() for facet in sorted(SCHEDULE_FACETS)})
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
            # A million documents fit in one shard, which gives exact counts and can be replicated to each node.
            "number_of_shards": 1,
            "auto_expand_replicas": "0-2",
            "max_result_window": MAX_RESULT_WINDOW,
        }

    class Meta:
        dynamic = MetaField("false")
        source = MetaField(excludes=["text", "named", "name"])


def mapping(similarity: str) -> dict[str, Any]:
    """Return the settings and mappings for a new index that scores text with the named similarity."""
    definition = IndexedListing._index.to_dict()
    return definition | {"settings": definition["settings"] | {"similarity": {"saturating": {"type": similarity}}}}


def key(document_id: str) -> str:
    """Return the cluster's `_id` for a document. Our IDs are hashed because they can exceed its length limit."""
    return hashlib.sha256(document_id.encode()).hexdigest()


def serialize_document(source: str, document: SearchDocument) -> dict[str, Any]:
    """Return a document's index fields. Raises an exception if it cannot be serialised."""
    row = storage.as_row(source, document)
    words = [analysis.plain(text) for text in storage.texts(document)]
    tokens = [" ".join(map(analysis.stem, text)) for text in words]
    title, other_names, terms, body = words
    is_english = document.kind != TRANSLATION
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
        "words_said": sorted({*title, *terms, *body}) if is_english else [],
        "words_named": sorted(set(other_names)) if is_english else [],
        "codes": codes,
        "told": json.loads(row["told"]),
        "amounts": {facet: len(codes.get(facet, ())) for facet in SCHEDULE_FACETS},
        "minimum_age": document.minimum_age,
        "maximum_age": document.maximum_age,
        "at": []
        if document.reaches_anywhere
        else [{"lat": place.point.latitude, "lon": place.point.longitude} for place in document.places if place.point],
        "anywhere": document.reaches_anywhere,
        "days": sorted({_local_day(moment) for moment in json.loads(row["occurrences"])}),
        "moments": moments,
        "sessions": [
            {"gte": start, "lt": start + 60 * duration} for start, duration in zip(moments, minutes, strict=True)
        ],
        "closed": document.closed,
        "confirmed": document.confirmed_on.toordinal() if document.confirmed_on else None,
        "alike": json.loads(row["alike"]),
        "meaning": encode_embedding(embeddings.embed_document(document)),
        "title": document.title[:MAX_SORT_LENGTH],
        "title_length": len(document.title),
        "sort_title": row["sort_title"][:MAX_SORT_LENGTH],
        "shown": json.dumps({name: row[name] for name in (*hits.SINGLE, *hits.MANY)}),
    }


def encode_embedding(kept: bytes) -> str:
    """Encode an embedding as one character per dimension, which scripts can read on every cluster."""
    return "".join(chr(ZERO + number) for number in embeddings.as_rows([kept])[0].tolist())


def decode_embeddings(letters: Iterable[str]) -> embeddings.QuantizedVectors:
    """Decode embeddings into a matrix with one row each."""
    numbers = np.frombuffer("".join(letters).encode("utf-16-le"), "<u2").astype(np.int16) - ZERO
    return numbers.astype(np.int8).reshape(-1, embeddings.width())


def _local_day(moment: str) -> int:
    return datetime.fromisoformat(moment).astimezone(settable_clock.LONDON).toordinal()
