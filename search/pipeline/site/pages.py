"""Add the site's other pages to a search, and keep them from displacing listings and guides."""

from dataclasses import replace

from search.backends import embedded_engine
from search.documents import PAGE_KINDS, STRATEGY, TOPIC
from search.lexicon import thesaurus
from search.lib import analysis
from search.query import Hit, SearchRequest, SearchResult

# The first places are for listings and guides, unless the query names a page.
RESERVED_PLACES = 3


def include_pages(request: SearchRequest) -> SearchRequest:
    """Return the request with the pages that are about its query. A search without words has none."""
    concepts = thesaurus.concepts(request.corrected_question) if request.corrected_question else ()
    return replace(request, page_ids=embedded_engine().find_pages(request, concepts)) if concepts else request


def place_pages(result: SearchResult, request: SearchRequest) -> SearchResult:
    """Put the pages that the query names first, and any others below the best listings and guides."""
    if not request.page_ids or request.sort != "best" or result.page > 1:
        return result
    words = set(analysis.query_terms(request.corrected_question))
    others = [hit for hit in result.hits if hit.kind not in PAGE_KINDS]
    others.sort(key=lambda hit: hit.id not in request.page_ids or hit.only_fills)  # A school that is named leads.
    is_contested = not request.with_decisions and any(words <= _title_words(hit) for hit in others)
    named = [] if is_contested else [hit for hit in result.hits if hit.kind in PAGE_KINDS and _is_named(hit, words)]
    reserved = others[:RESERVED_PLACES] if any(hit.fits_all for hit in others) else []
    leading = [*sorted(named, key=lambda hit: hit.kind != STRATEGY), *reserved]
    return replace(result, hits=(*leading, *(hit for hit in result.hits if hit not in leading)))


def _is_named(hit: Hit, words: set[str]) -> bool:
    """A topic page only leads to listings and guides, so part of its title is not enough."""
    return words == _title_words(hit) if hit.kind == TOPIC else words <= {*_title_words(hit), analysis.stem(hit.kind)}


def _title_words(hit: Hit) -> set[str]:
    return set(analysis.query_terms(hit.title))
