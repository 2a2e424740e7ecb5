"""Promote exact title matches, whatever the words parse as: "Time for You" is a name."""

from dataclasses import replace

from search.lib import analysis
from search.query import BACKFILL_THRESHOLD, SearchRequest, SearchResult


def promote_title_matches(result: SearchResult, request: SearchRequest) -> SearchResult:
    """Move exact title matches to the top of the page.

    With few results, a title that contains the query also counts, unless that is one word in several titles.
    Closed listings are not promoted, and only the "best" sort is affected.
    """
    name = _padded(request.question)
    if request.sort != "best" or not name.strip():
        return result
    titles = {hit.id: _padded(hit.title) for hit in result.hits if hit.fits_all and not hit.closed}
    named = {hit_id for hit_id, title in titles.items() if title == name}
    within = {hit_id for hit_id, title in titles.items() if name in title}
    is_distinctive = len(within) == 1 or len(name.split()) > 1
    if not named and is_distinctive and result.total < BACKFILL_THRESHOLD:
        named = within
    return replace(result, hits=tuple(sorted(result.hits, key=lambda hit: hit.id not in named)))


def _padded(text: str) -> str:
    """Return the normalised words with a space at each end, for whole-word matching."""
    return f" {' '.join(analysis.plain(text))} "
