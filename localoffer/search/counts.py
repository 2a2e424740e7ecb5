"""Count a search's real matches, and tell them from passing mentions and unrelated partial matches.

The engine's `total` counts every document that has the words anywhere, such as a bus service that stops at the
swimming pool. The results page counts only those that are about the words.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from functools import lru_cache
from itertools import dropwhile

from search.lib import analysis
from search.pipeline.filters import WORDS
from search.pipeline.pages import iter_hits, iter_pages
from search.pipeline.run import SearchResponse
from search.pipeline.sessions import require_access_at_venue
from search.query import Hit, Preference, SearchRequest

# Pages of body-only matches whose summaries are read. Any later ones count as passing mentions.
MAX_MENTION_PAGES = 5
# The most partial matches to show that have none of the words but a similar meaning.
MAX_SIMILAR = 5


@dataclass(frozen=True, slots=True)
class Matches:
    """The number of real matches and of passing mentions, and the IDs of the mentions on the current page."""

    count: int
    mention_count: int = 0
    mention_ids: frozenset[str] = frozenset()


@dataclass(frozen=True, slots=True)
class WiderRadius:
    """The smallest wider radius that has real matches at a venue, and how many it has."""

    miles: int
    count: int


def count_matches(answer: SearchResponse) -> Matches:
    """Split the total into real matches and passing mentions."""
    request, result = answer.request, answer.result
    hits = [hit for hit in result.hits if hit.id not in answer.support_ids]
    if any(not (hit.only_fills or hit.matched_all_words) for hit in hits):
        return Matches(0)  # No document has all the words, so the total counts those that have some.
    if answer.urgent or not result.total:
        return Matches(result.total)
    mention_count, mention_ids = _find_mentions(request)
    # Mentions are counted in the local index, which can have an edit before the cluster does.
    mention_count = min(mention_count, result.total)
    if result.pages == 1:
        # A full match ranks below a partial one when it has the words in another sense.
        mention_ids |= {hit.id for hit in dropwhile(lambda hit: hit.fits_all, hits) if hit.fits_all}
        mention_count = len(mention_ids)
    if not request.names_a_topic:
        return Matches(result.total - mention_count)
    return Matches(result.total - mention_count, mention_count, frozenset(mention_ids))


def find_wider_radius(answer: SearchResponse, matches: Matches, distances: Sequence[int]) -> WiderRadius | None:
    """Return the first of `distances` with a real match, if the search's own radius has none at a venue."""
    request, radius = answer.request, answer.request.radius
    if radius is None or answer.urgent or answer.result.page > 1:
        return None
    if _venue_distances(answer.result.hits, matches.mention_ids):
        return None
    anywhere = replace(
        request,
        miles=max(distances),
        preferences=tuple(item for item in request.preferences if item.within is None),
        excluded=frozenset(),
        sort="near",
    )
    anywhere = require_access_at_venue(anywhere)
    found = _venue_distances(iter_hits(anywhere, MAX_MENTION_PAGES), _find_mentions(anywhere)[1])
    if not found or min(found) <= radius:
        return None
    miles = next((miles for miles in distances if miles >= min(found)), None)
    return WiderRadius(miles, sum(distance <= miles for distance in found)) if miles else None


def find_filler(answer: SearchResponse, *, has_real_matches: bool) -> frozenset[str]:
    """Return the IDs of the partial matches to hide, because they show none of the words of a short query.

    With nothing better to offer, the first few stay if they were chosen for their meaning: "no friends" finds youth
    clubs.
    """
    request = answer.request
    if not request.names_a_topic or answer.urgent:
        return frozenset()
    hits = answer.result.hits
    unrelated = [
        hit.id for hit in hits if hit.only_fills and not (hit.matched_all_words or _shows_a_word(hit, request))
    ]
    has_better = has_real_matches or any(hit.matched_all_words and _shows_a_word(hit, request) for hit in hits)
    has_meaning = bool(request.meant or request.themes)
    return frozenset(unrelated[MAX_SIMILAR if has_meaning and not has_better else 0 :])


def _find_mentions(request: SearchRequest) -> tuple[int, set[str]]:
    """Return the number and IDs of results with none of the words in their title, other names, terms or opening.

    A long query describes a problem instead of naming a topic, so it has no passing mentions.
    """
    if not request.names_a_topic:
        return 0, set()
    unnamed = Preference(WORDS, words=request.words, concepts=request.concepts, refused=True)
    body_only = replace(request, demands=(*request.demands, unnamed), sort="az")
    pages = list(iter_pages(body_only, MAX_MENTION_PAGES))
    hits = [hit for page in pages for hit in page.hits if not hit.only_fills]
    mention_ids = {hit.id for hit in hits if not _shows_a_word(hit, request)}
    return pages[0].total - len(hits) + len(mention_ids), mention_ids


def _shows_a_word(hit: Hit, request: SearchRequest) -> bool:
    """Return whether the title or opening sentence has one of the query's terms, or a close synonym."""
    written = _opening_tokens(hit.title, hit.summary)
    variants = (variant for concept in request.concepts for variant in concept.ways if not variant.is_loose)
    return any(written.issuperset(variant.tokens) for variant in variants)


@lru_cache(maxsize=1024)
def _opening_tokens(title: str, summary: str) -> frozenset[str]:
    return frozenset(analysis.tokens(f"{title} {summary.partition('. ')[0]}"))


def _venue_distances(hits: Iterable[Hit], mention_ids: Iterable[str]) -> list[float]:
    """Return the distances of the real matches that have a venue."""
    skipped = set(mention_ids)
    return [
        hit.distance_miles for hit in hits if hit.fits_all and hit.id not in skipped and hit.distance_miles is not None
    ]
