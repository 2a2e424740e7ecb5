"""Find the result that an editor has put first for a search."""

from search import registry
from search.backends import local_engine
from search.lib import analysis
from search.pipeline.sessions import require_same_session, require_same_venue
from search.query import Cutoff, Hit, SearchRequest


def normalize_search(text: str) -> str:
    """Remove capitals, punctuation and word endings."""
    return " ".join(analysis.tokens(text))


def add_promoted(support: tuple[Hit, ...], request: SearchRequest) -> tuple[Hit, ...]:
    """Return the results to list first: `support`, which is urgent help, and then any promoted result."""
    if request.sort != "best" or not request.question:
        return support
    document_id = _find_promoted_id(request)
    if document_id is None or any(hit.id == document_id for hit in support):
        return support
    promoted = find_open_hit(document_id, request)
    return (*support, promoted) if promoted else support


def find_open_hit(document_id: str, request: SearchRequest) -> Hit | None:
    """Return the document if it is indexed, is not closed and passes the request's hard filters."""
    ids = frozenset({document_id})
    lookup = SearchRequest(
        near=request.near,
        miles=request.miles,
        age=request.age,
        other_ages=request.other_ages,
        filters=request.filters,
        demands=request.demands,
        page_ids=ids,
        cutoff=Cutoff.only(ids),
    )
    result = local_engine().search(require_same_venue(require_same_session(lookup)))
    return next((hit for hit in result.hits if not hit.closed), None)


def _find_promoted_id(request: SearchRequest) -> str | None:
    as_typed = registry.find_promoted_id(normalize_search(request.question))
    return as_typed or registry.find_promoted_id(normalize_search(request.corrected_question))
