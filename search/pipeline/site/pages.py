"""Add the site's other pages to a search, and keep them from displacing listings and guides."""

from collections.abc import Sequence
from dataclasses import replace

from search.backends import embedded_engine, engine
from search.documents import FILE, OLD_NEWS, PAGE_KINDS, STRATEGY, TOPIC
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


def place_old_news(result: SearchResult) -> SearchResult:
    """Put old news last. It is a result only if no listing or guide has all the words."""
    return replace(result, hits=tuple(sorted(result.hits, key=lambda hit: hit.kind == OLD_NEWS)))


def place_best_file(result: SearchResult, request: SearchRequest) -> SearchResult:
    """Give the best file at least the last reserved place. A long file scores poorly, even if it alone has the phrase."""
    has_files = any(page_id.startswith(f"{FILE}:") for page_id in request.page_ids)
    if not has_files or request.sort != "best" or request.filters.get("kind"):
        return result
    candidates = result.hits
    if result.pages > 1:
        only_files = replace(request, filters={**request.filters, "kind": (FILE,)}, page=1)
        candidates = engine().search(only_files).hits
    best = next((hit for hit in candidates if hit.kind == FILE and not hit.only_fills), None)
    if best is None:
        return result
    hits = [hit for hit in result.hits if hit.id != best.id]
    if result.page == 1:
        hits.insert(_choose_place(best, result.hits), best)
    # Repeat the file rather than show an empty last page.
    return replace(result, hits=tuple(hits) or result.hits)


def _choose_place(file: Hit, hits: Sequence[Hit]) -> int:
    """Keep the file's own place if that is higher, and put it above any partial match."""
    last_place = RESERVED_PLACES - 1
    for place, hit in enumerate(hits[:last_place]):
        if hit.id == file.id or hit.only_fills:
            return place
    return last_place


def _is_named(hit: Hit, words: set[str]) -> bool:
    """A topic page or a file is less use than a listing or guide, so part of its title is not enough."""
    if hit.kind in (TOPIC, FILE):
        return words == _title_words(hit)
    return words <= {*_title_words(hit), analysis.stem(hit.kind)}


def _title_words(hit: Hit) -> set[str]:
    return set(analysis.query_terms(hit.title))
