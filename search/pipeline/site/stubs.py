"""Keep a page of a sentence or two below a full guide. It scores well only because it says little else."""

from dataclasses import replace

from search.documents import ADVICE_KINDS, PAGE
from search.query import Hit, SearchRequest, SearchResult

# The card field that marks a stub.
STUB = "stub"
_MIN_WORDS = 30


def is_stub(text: str) -> bool:
    return len(text.split()) < _MIN_WORDS


def place_stubs(result: SearchResult, request: SearchRequest) -> SearchResult:
    """Move any stubs that lead the best full guide to just after it."""
    if request.sort != "best":
        return result
    for place, hit in enumerate(result.hits, start=1):
        if _is_full_guide(hit):
            leading = sorted(result.hits[:place], key=lambda leading_hit: STUB in leading_hit.card)
            return replace(result, hits=(*leading, *result.hits[place:]))
    return result


def _is_full_guide(hit: Hit) -> bool:
    """Another advice page does not count, or a stub could follow that and still lead the guide."""
    is_page = hit.id.startswith(f"{PAGE}:")
    return hit.kind in ADVICE_KINDS and not is_page and not hit.only_fills
