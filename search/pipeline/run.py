"""Run a search: update the index, detect a crisis and query the backend."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from search.backends import engine, find_cutoff
from search.crisis.contact_choice import Contact
from search.crisis.panel import Urgent
from search.indexing import daily_refresh, outbox
from search.pipeline import urgent_results
from search.pipeline.advice import find_advice, lead_with_guide
from search.pipeline.browsing import rank_for_browsing
from search.pipeline.browsing.leisure import find_ended, find_non_leisure, lead_with_activity, lead_with_attendable
from search.pipeline.browsing.specialists import lead_with_need, rank_for_need
from search.pipeline.definitions import find_definition
from search.pipeline.exact_title import promote_title_matches
from search.pipeline.guesses.close_guides import find_close_guides, find_unsafe_guides, offer_guides
from search.pipeline.guesses.unlisted import ask_for_nearest, find_unlisted, keep_as_suggestions
from search.pipeline.promotions import add_promoted
from search.pipeline.sessions import recount_facets, require_same_session, require_same_venue
from search.pipeline.site.pages import include_pages, place_best_file, place_old_news, place_pages
from search.pipeline.site.priorities import lead_with_priority
from search.pipeline.site.stubs import place_stubs
from search.pipeline.site.translations import lead_with_translations
from search.pipeline.unknown_facts import mark_unknown_facts
from search.query import Advice, Definition, Hit, SearchRequest, SearchResult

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
    unlisted: tuple[str, ...] = ()  # the names of the activities that were asked for, if no listing mentions any

    @property
    def is_emergency(self) -> bool:
        return self.urgent is not None and self.urgent.is_emergency

    @property
    def notices(self) -> tuple[str, ...]:
        """Warnings to show with the results."""
        return (DEGRADED_NOTICE,) if self.result.stood_in or self.is_incomplete else ()


def execute_search(request: SearchRequest, *, relevant_only: bool = False) -> SearchResponse:
    """Apply the latest edits to the local index, then run the search.

    `relevant_only` leaves out passing mentions, from the total and facets too, and all but a few partial matches.
    """
    outbox.drain_if_needed()
    assessment = urgent_results.assess_request(request)
    support = urgent_results.find_first_results(request, assessment)
    request = urgent_results.make_request_safe(request, assessment)
    unlisted = find_unlisted(request, assessment) if relevant_only else []
    if unlisted:
        request = ask_for_nearest(request, unlisted)
    elif not assessment.is_clear_emergency:
        request = include_pages(request)
    selected = request
    request = rank_for_browsing(require_same_venue(require_same_session(request)))
    is_led_by_support = assessment.is_clear_emergency or (support and assessment.is_about_bullying)
    advice = find_advice(request) if relevant_only and not is_led_by_support else Advice()
    # Loneliness is often a detail of another problem, or of a search for a club. If not, clubs are part of its answer.
    if advice.guide_ids - {hit.id for hit in support} or (request.names_a_type and not is_led_by_support):
        support = ()
    elif support:
        advice = Advice()
    request = replace(request, excluded=request.excluded | advice.place_ids | find_ended(request))
    guide_ids: frozenset[str] = frozenset()
    if relevant_only and request.question:
        guide_ids = find_close_guides(request, assessment) - request.excluded
        unwanted = find_non_leisure(request) | find_unsafe_guides(assessment, guide_ids)
        request = replace(request, excluded=request.excluded | unwanted)
        request = replace(request, cutoff=find_cutoff(request))
    request, need_leaders = rank_for_need(request)
    # With no results to sort, show partial matches by relevance.
    keeps_sort = request.sort == "best" or engine().totals([request])[0]
    result = engine().search(request if keeps_sort else replace(request, sort="best"))
    result = recount_facets(result, replace(selected, excluded=request.excluded, cutoff=request.cutoff))
    result = lead_with_guide(result, request, advice)
    result = lead_with_activity(result, request)
    result = promote_title_matches(result, request)
    if not assessment.is_clear_emergency:
        result = lead_with_attendable(result, request)
    result = place_pages(result, request)
    result = lead_with_priority(result, request)
    result = lead_with_need(result, need_leaders)
    result = place_best_file(result, request)
    result = lead_with_translations(result, request)
    # For an unknown danger with no support service, the closest matches are the only local help that we can offer.
    if assessment.is_clear_emergency and (assessment.dangers or support):
        result = urgent_results.remove_filler(result, request.cutoff)
    result = offer_guides(result, request, guide_ids)
    result = place_stubs(result, request)
    result = place_old_news(result)
    support = add_promoted(support, selected)
    result = urgent_results.put_first(support, result)
    if unlisted:
        result = keep_as_suggestions(result)
    if relevant_only:
        result = mark_unknown_facts(result)
    return SearchResponse(
        request,
        result,
        assessment.urgent,
        daily_refresh.is_filling_the_index(),
        frozenset(hit.id for hit in support),
        assessment.helpline,
        None if assessment.is_clear_emergency and assessment.dangers else find_definition(request),
        tuple(activity.name for activity in unlisted),
    )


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
