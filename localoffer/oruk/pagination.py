"""Paginate results in the standard's envelope, or stream them as NDJSON."""

import json
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from itertools import count
from typing import Any

from localoffer.oruk.parameters import Parameters

Values = dict[str, Any]
STREAM_BATCH_SIZE = 100  # items held in memory while streaming


@dataclass(frozen=True, slots=True)
class ResultSet:
    """Lazy results: a total, and a function that returns the items between two offsets."""

    total: int
    between: Callable[[int, int], Sequence[Values]]


def from_sequence(values: Sequence[Values]) -> ResultSet:
    return ResultSet(len(values), lambda first, end: values[first:end])


def paginate(listed: ResultSet, parameters: Parameters) -> Values:
    """Return the requested page. A page past the end is empty but has correct totals."""
    everything = parameters.minimal and not parameters.is_paged
    per_page = max(listed.total, 1) if everything else parameters.per_page
    pages = max(-(-listed.total // per_page), 1)
    first = (parameters.page - 1) * per_page
    contents = list(listed.between(first, first + per_page)) if first < listed.total else []
    return {
        "total_items": listed.total,
        "total_pages": pages,
        "page_number": parameters.page,
        "size": len(contents),
        "first_page": parameters.page == 1,
        "last_page": parameters.page >= pages,
        "empty": not contents,
        "contents": contents,
    }


def stream_ndjson(listed: ResultSet) -> Iterator[str]:
    for first in count(0, STREAM_BATCH_SIZE):
        if first >= listed.total:
            return
        for value in listed.between(first, first + STREAM_BATCH_SIZE):
            yield json.dumps(value, ensure_ascii=False) + "\n"
