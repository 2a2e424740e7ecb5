"""Answers a request: with the site's engine, an index that is up to date, and crisis contacts first."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from . import crisis, outbox, renewing
from .engines import engine
from .naming import named_first
from .request import Hit, SearchRequest, SearchResult

# So many pages are gone through at most where all that fits is asked for.
MOST_PAGES = 25
STOOD_IN = "Part of our search is not working. What you see may be a little out of date. We are putting it right."


@dataclass(frozen=True, slots=True)
class Answer:
    """What a results page shows. `urgent` stands above all of it, unaltered."""

    request: SearchRequest
    result: SearchResult
    urgent: crisis.Urgent | None = None
    is_incomplete: bool = False  # the index was lost, and is being filled again

    @property
    def notices(self) -> tuple[str, ...]:
        """What whoever reads the results has to know of them."""
        return (STOOD_IN,) if self.result.stood_in or self.is_incomplete else ()


def answer(request: SearchRequest) -> Answer:
    """The answer to `request`, after whatever an earlier failure left unindexed."""
    outbox.drain_if_needed()
    urgent = crisis.help_now() if request.in_danger else crisis.urgent(request.question or request.words)
    result = engine().search(request)
    if not result.total and request.sort != "best":
        # There is nothing to put in that order; of what comes close, the closest stands first.
        result = engine().search(replace(request, sort="best"))
    return Answer(request, named_first(result, request), urgent, renewing.is_filling_the_index())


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
