"""Match promoted results to search documents. The index holds only public ones, so it decides what is shown."""

from governance.models import Edition
from localoffer.models import GuidePage, PromotedResult
from localoffer.models.services.merge import get_current_listing_id
from search import registry
from search.documents import PAGE, STRATEGY
from search.indexing import outbox
from search.models import lines
from search.pipeline.pins import find_open_hit, normalize_search
from search.query import Hit, SearchRequest
from signpost.caching.lookups import cache_until_changed


def register() -> None:
    registry.register_promotions(_find_document_id)


def find_public_result(promotion: PromotedResult) -> Hit | None:
    """Return the result that a search without filters would show."""
    outbox.drain_if_needed()
    return find_open_hit(_get_document_id(promotion), SearchRequest())


@cache_until_changed
def get_promotions_by_search() -> dict[str, PromotedResult]:
    """Return the promoted result for each normalised search."""
    promotions = {}
    for promotion in PromotedResult.objects.all():
        for search in lines(promotion.searches):
            promotions[normalize_search(search)] = promotion
    return promotions


def _find_document_id(search: str) -> str | None:
    promotion = get_promotions_by_search().get(search)
    return _get_document_id(promotion) if promotion else None


def _get_document_id(promotion: PromotedResult) -> str:
    if promotion.listing_id:
        return str(get_current_listing_id(promotion.listing_id))
    return _get_page_document_id(promotion.page_id)


@cache_until_changed
def _get_page_document_id(page_id: int | None) -> str:
    if guide := GuidePage.objects.in_english().filter(pk=page_id).first():
        return str(guide.slug)
    if edition := Edition.objects.filter(page=page_id).first():
        return f"{STRATEGY}:{edition.document_id}"
    return f"{PAGE}:{page_id}"
