"""Find the results that a query names, whatever its words parse as: "Time for You" is a name."""

from collections.abc import Sequence
from dataclasses import replace

from search.backends import embedded_engine, local_engine
from search.documents import BOARD, NAMES, STRATEGY, STUB, TRANSLATION
from search.lib import analysis
from search.lib.language_codes import ENGLISH
from search.query import BACKFILL_THRESHOLD, Cutoff, Hit, SearchRequest, SearchResult


def find_exact_titles(result: SearchResult, request: SearchRequest) -> list[Hit]:
    """Return the open results, apart from stubs, whose title or one of whose `NAMES` is the query.

    A query about the council's plans names each strategy that has all its words in one name, in any order.
    Failing that, it names the boards that it finds.
    With few results, a title that contains the query also counts, unless that is one word in several titles.
    A query in another language names the pages that it finds in that language, which have no English to score.
    """
    name = _normalise(request.corrected_question or request.question)
    if request.sort != "best" or not name.strip():
        return []
    matches = [hit for hit in (*result.hits, *_find_later_pages(result, request)) if hit.fits_all and not hit.closed]
    if request.language != ENGLISH:
        return [hit for hit in matches if hit.kind == TRANSLATION]
    named = [hit for hit in matches if name in _list_names(hit)]
    if request.with_decisions and not named:
        named = [hit for hit in matches if hit.kind == STRATEGY and _is_named_by_words(hit, name)]
    if not named:
        named = [hit for hit in matches if hit.kind == BOARD]
    if stubs := named and embedded_engine().find_having("focus", (STUB,), [hit.id for hit in named]):
        return [hit for hit in named if hit.id not in stubs]
    if named or result.total >= BACKFILL_THRESHOLD:
        return named
    return _find_within_titles(name, matches) or _find_subject(request, matches)


def _find_within_titles(name: str, matches: Sequence[Hit]) -> list[Hit]:
    within = [hit for hit in matches if name in _normalise(hit.title)]
    return within if len(within) == 1 or len(name.split()) > 1 else []


def _find_subject(request: SearchRequest, matches: Sequence[Hit]) -> list[Hit]:
    """Return the results named by a query's keywords, so that adding "for my son" to a name does not lose it."""
    if len(request.words.split()) < 2:
        return []
    return _find_within_titles(_normalise(request.words), matches)


def _list_names(hit: Hit) -> list[str]:
    return [_normalise(name) for name in (hit.title, *hit.card.get(NAMES, "").splitlines())]


def _is_named_by_words(hit: Hit, query: str) -> bool:
    words = set(query.split()).difference(analysis.stop_words())
    return bool(words) and any(words <= set(name.split()) for name in _list_names(hit))


def _find_later_pages(result: SearchResult, request: SearchRequest) -> tuple[Hit, ...]:
    """Return the site's own pages that rank below this page of results."""
    ids = request.page_ids - {hit.id for hit in result.hits}
    if not ids or result.pages == 1:
        return ()
    return local_engine().search(replace(request, cutoff=Cutoff.only(ids), page=1)).hits


def _normalise(text: str) -> str:
    """Return the words with a space at each end, for whole-word matching."""
    return f" {' '.join(analysis.plain(text))} "
