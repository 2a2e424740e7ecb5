"""Read a search's results across several pages."""

from collections.abc import Iterator
from dataclasses import replace

from search.backends import local_engine
from search.query import Hit, SearchRequest

# Each page costs a search.
MAX_PAGES = 10


def iter_hits(request: SearchRequest, max_pages: int = MAX_PAGES) -> Iterator[Hit]:
    """Yield the hits that count towards the total, from the first `max_pages` pages."""
    for page in range(1, max_pages + 1):
        result = local_engine().search(replace(request, page=page))
        yield from (hit for hit in result.hits if not hit.only_fills)
        if page >= result.pages:
            return
