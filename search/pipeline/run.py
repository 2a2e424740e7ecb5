"""Run a search: retrieve and rank the results, then pin urgent support, a promoted result, an exact title and places.

The order comes from the backend and `data/ranking.csv`. Correct a miss with a synonym or a training example.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace

from search.backends import embedded_engine, engine, find_cutoff
from search.crisis.assessment import assess
from search.crisis.contact_choice import Contact
from search.crisis.panel import Urgent
from search.documents import HAPPENING
from search.indexing import daily_refresh, outbox
from search.lexicon import thesaurus
from search.pipeline.browsing import rank_for_browsing
from search.pipeline.pins import (
    add_promoted,
    find_definition,
    find_exact_titles,
    find_leading_places,
    find_support,
    find_unsafe_guides,
)
from search.pipeline.sessions import find_ended, recount_facets, require_same_session, require_same_venue
from search.pipeline.unknown_facts import mark_unknown_facts
from search.pipeline.unlisted import find_unlisted_word, keep_as_suggestions
from search.query import Definition, Hit, SearchRequest, SearchResult

# The page limit for `iter_full_matches`.
MAX_PAGES = 25
DEGRADED_NOTICE = "Part of our search is not working, so these results may be a little out of date."


@dataclass(frozen=True, slots=True)
class SearchResponse:
    """The contents of a results page. `urgent` is shown above everything else."""

    request: SearchRequest
    result: SearchResult
    urgent: Urgent | None = None
    is_incomplete: bool = False  # The index was lost and is being refilled.
    support_ids: frozenset[str] = frozenset()  # the support services and promoted result, which come first
    helpline: Contact | None = None  # one quiet line, for bullying or loneliness without danger
    definition: Definition | None = None
    unlisted: str = ""  # the search's main word, if no listing mentions it

    @property
    def is_emergency(self) -> bool:
        return self.urgent is not None and self.urgent.is_emergency

    @property
    def is_clear_emergency(self) -> bool:
        return self.urgent is not None and self.urgent.is_emergency and not self.urgent.is_only_a_vote

    @property
    def notices(self) -> tuple[str, ...]:
        """Warnings to show with the results."""
        return (DEGRADED_NOTICE,) if self.result.stood_in or self.is_incomplete else ()


def execute_search(request: SearchRequest, *, relevant_only: bool = False) -> SearchResponse:
    """Apply the latest edits to the local index, then run the search.

    `relevant_only` leaves out passing mentions, from the total and facets too, and all but a few partial matches.
    """
    outbox.drain_if_needed()
    assessment = assess(
        request.full_text, corrected=request.corrected_question, language=request.language, in_danger=request.in_danger
    )
    selected = include_pages(request)
    request = rank_for_browsing(require_same_venue(require_same_session(selected)))
    request = replace(request, excluded=request.excluded | find_ended(request) | find_unsafe_guides(assessment))
    if relevant_only and request.question:
        request = replace(request, cutoff=find_cutoff(request))

    # With no results to sort, show partial matches by relevance.
    keeps_sort = request.sort == "best" or engine().totals([request])[0]
    result = engine().search(request if keeps_sort else replace(request, sort="best"))
    result = recount_facets(result, replace(selected, excluded=request.excluded, cutoff=request.cutoff))

    pinned = add_promoted(find_support(request, assessment), selected)
    if assessment.is_emergency:  # An editor may have promoted a club for one of the words.
        pinned = tuple(hit for hit in pinned if hit.kind not in HAPPENING)
    leaders = [*find_exact_titles(result, request), *find_leading_places(request)]
    result = _put_first(pinned, leaders, result)

    unlisted = ""
    if relevant_only and not (pinned or assessment.urgent):
        unlisted = find_unlisted_word(request, result)
    if unlisted:
        result = keep_as_suggestions(result)
    if relevant_only:
        result = mark_unknown_facts(result)
    return SearchResponse(
        request=request,
        result=result,
        urgent=assessment.urgent,
        is_incomplete=daily_refresh.is_filling_the_index(),
        support_ids=frozenset(hit.id for hit in pinned),
        helpline=assessment.helpline,
        definition=find_definition(request),
        unlisted=unlisted,
    )


def _put_first(pinned: Sequence[Hit], leaders: Sequence[Hit], result: SearchResult) -> SearchResult:
    """Return the page with `pinned` and `leaders` at the top of page 1, and left out of later pages.

    Page 1 grows to make room, so no result is lost, and the total and the number of pages do not change. A pinned
    result that the search did not find is not counted.
    """
    found = {hit.id: hit for hit in (*leaders, *result.hits)}
    first = {
        hit.id: found.get(hit.id, hit._replace(matched_all_words=False, only_fills=True)) for hit in (*pinned, *leaders)
    }
    rest = tuple(hit for hit in result.hits if hit.id not in first)
    if result.page > 1:
        return replace(result, hits=rest or result.hits)  # Repeat one rather than show an empty last page.
    return replace(result, hits=(*first.values(), *rest))


def iter_full_matches(first: SearchResponse) -> Iterator[Hit]:
    """Yield the full matches from every page, starting with the response `first`. Partial matches are skipped."""
    result = first.result
    while True:
        whole = [hit for hit in result.hits if not hit.only_fills and (hit.fits_all or first.request.cutoff)]
        yield from whole
        # On page 1, partial matches may push full matches onto the next page.
        if result.page >= min(result.pages, MAX_PAGES) or (result.page > 1 and not whole):
            return
        result = engine().search(replace(first.request, page=result.page + 1))


def include_pages(request: SearchRequest) -> SearchRequest:
    """Return the request with the site's other pages that are about its query. A search without words has none."""
    concepts = thesaurus.concepts(request.corrected_question) if request.corrected_question else ()
    if not concepts:
        return request
    page_ids = embedded_engine().find_pages(request, concepts, thesaurus.concepts(request.plan_subject))
    return replace(request, page_ids=page_ids)
