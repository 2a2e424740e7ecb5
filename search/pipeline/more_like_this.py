"""Find similar listings."""

from collections.abc import Collection, Mapping

from search.backends import engine
from search.lib import analysis
from search.query import Hit, Near, Preference, SearchRequest
from search.semantic import long_query_topics

MAX_RESULTS = 5


def find_similar(
    title: str,
    *,
    codes: Mapping[str, Collection[str]],
    filters: Mapping[str, tuple[str, ...]],
    near: Near | None = None,
    without: str = "",
) -> tuple[Hit, ...]:
    """Return the most similar open documents that pass `filters`, excluding the ID `without`.

    A document must share at least one of `codes` (facet -> alternatives). Ranking uses the shared codes, lexical and
    semantic similarity to `title`, and distance from `near`.
    """
    preferences = tuple(Preference(facet, tuple(chosen)) for facet, chosen in codes.items() if chosen)
    # A longer text would run the sentence model, which is slow and is meant for queries that name no topic.
    opening = " ".join(analysis.plain(title)[: long_query_topics.MIN_WORDS - 1])
    request = SearchRequest(hints=title, meant=opening, preferences=preferences, filters=filters, near=near)
    hits = engine().search(request).hits
    return tuple(hit for hit in hits if hit.id != without and not hit.closed and (hit.fits or not preferences))[
        :MAX_RESULTS
    ]
