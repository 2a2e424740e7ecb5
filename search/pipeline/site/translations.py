"""Lead the results with the pages that are written in the query's language."""

from dataclasses import replace

from search.backends import embedded_engine
from search.documents import TRANSLATION
from search.lib import analysis
from search.lib.language_codes import ENGLISH
from search.query import SearchRequest, SearchResult, any_of

MAX_PAGES = 3
MIN_WORD_LENGTH = 3


def lead_with_translations(result: SearchResult, request: SearchRequest) -> SearchResult:
    """Add the best pages that have a typed word or a translated term, unless the user has chosen filters."""
    if request.language == ENGLISH or request.filters:
        return result
    index = embedded_engine()
    page_ids = index.find_translations(request.language)
    texts = (*request.full_text.split()[: analysis.MAX_QUERY_WORDS], *request.corrected_question.split(","))
    names = [text for text in texts if len(text) >= MIN_WORD_LENGTH and analysis.plain(text)]
    if not (page_ids and names):
        return result
    found = index.search(SearchRequest(concepts=(any_of(names),), filters={"kind": (TRANSLATION,)}, page_ids=page_ids))
    pages = found.hits[:MAX_PAGES]
    return replace(
        result, total=result.total + len(pages), hits=(*pages, *result.hits) if result.page == 1 else result.hits
    )
