"""Answer a question about what the council is doing with the closest priority of its plans."""

from search.backends import embedded_engine
from search.lexicon import thesaurus
from search.parser.recognisers.governance import find_plan_subject
from search.pipeline.urgent_results import put_first
from search.query import SearchRequest, SearchResult


def lead_with_priority(result: SearchResult, request: SearchRequest) -> SearchResult:
    """Put the priority first, unless the user has selected a filter or another order."""
    if not request.with_decisions or request.sort != "best" or request.filters or request.demands:
        return result
    subject = find_plan_subject(request.corrected_question)
    if not subject:
        return result
    about_subject = SearchRequest(concepts=thesaurus.concepts(subject), meant=subject)
    return put_first(embedded_engine().find_priority(about_subject), result)
