"""Answers a request: with the site's engine, an index that is up to date, and crisis contacts first."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from search.backends import engine
from search.crisis import detection as crisis_detection
from search.indexing import daily_refresh, outbox
from search.pipeline import urgent_results
from search.pipeline.exact_title import named_first
from search.query import Hit, SearchRequest, SearchResult

# So many pages are gone through at most where all that fits is asked for.
MOST_PAGES = 25
STOOD_IN = "Part of our search is not working. What you see may be a little out of date. We are putting it right."


@dataclass(frozen=True, slots=True)
class Answer:
    """What a results page shows. `urgent` stands above all of it, unaltered."""

    request: SearchRequest
    result: SearchResult
    urgent: crisis_detection.Urgent | None = None
    is_incomplete: bool = False  # the index was lost, and is being filled again
    support_ids: frozenset[str] = frozenset()  # the support services that lead the results under the urgent panel

    @property
    def notices(self) -> tuple[str, ...]:
        """What whoever reads the results has to know of them."""
        return (STOOD_IN,) if self.result.stood_in or self.is_incomplete else ()


def answer(request: SearchRequest) -> Answer:
    """The answer to `request`, after whatever an earlier failure left unindexed."""
    outbox.drain_if_needed()
    urgent = (
        crisis_detection.help_now() if request.in_danger else crisis_detection.urgent(request.question or request.words)
    )
    if urgent:
        request = urgent_results.restrict_request(request)
    result = engine().search(request)
    if not result.total and request.sort != "best":
        # There is nothing to put in that order; of what comes close, the closest stands first.
        result = engine().search(replace(request, sort="best"))
    support = urgent_results.find_support(request) if urgent else ()
    result = urgent_results.put_first(support, named_first(result, request))
    return Answer(request, result, urgent, daily_refresh.is_filling_the_index(), frozenset(hit.id for hit in support))


def all_that_fits(first: Answer) -> Iterator[Hit]:
    """What fits the whole of a request, of which `first` answered the first page: best first, page after page, without what
    only comes close."""
    result = first.result
    while True:
        whole = [hit for hit in result.hits if hit.fits_all]
        yield from whole
        # On the first page what comes close may stand before what fits, which goes on below.
        if result.page >= min(result.pages, MOST_PAGES) or (result.page > 1 and not whole):
            return
        result = engine().search(replace(first.request, page=result.page + 1))
