"""Who types what a thing is called wants that thing, whatever else its words mean: "Time for You" is no wish for time."""

from dataclasses import replace

from search.lib import analysis
from search.query import FILL_BELOW, SearchRequest, SearchResult


def named_first(result: SearchResult, request: SearchRequest) -> SearchResult:
    """`result` with what the question names at the top of its page: what has it for a title, or else, among few results, the only
    one that has it in its title. What is closed stays below, and any order but the best match stays as it is."""
    name = _spelt(request.question)
    if request.sort != "best" or not name.strip():
        return result
    titles = {hit.id: _spelt(hit.title) for hit in result.hits if hit.fits_all and not hit.closed}
    named = {each for each, title in titles.items() if title == name}
    within = {each for each, title in titles.items() if name in title}
    if not named and len(within) == 1 and result.total < FILL_BELOW:
        named = within
    return replace(result, hits=tuple(sorted(result.hits, key=lambda hit: hit.id not in named)))


def _spelt(text: str) -> str:
    """Its folded words, each between spaces."""
    return f" {' '.join(analysis.plain(text))} "
