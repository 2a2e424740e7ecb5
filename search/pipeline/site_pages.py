from dataclasses import replace

from search.backends import embedded_engine
from search.lexicon import thesaurus
from search.query import SearchRequest


def include_pages(request: SearchRequest) -> SearchRequest:
    """Return the request with the site's other pages that are about its query. A search without words has none."""
    concepts = thesaurus.concepts(request.corrected_question) if request.corrected_question else ()
    if not concepts:
        return request
    page_ids = embedded_engine().find_pages(request, concepts, thesaurus.concepts(request.plan_subject))
    return replace(request, page_ids=page_ids)
