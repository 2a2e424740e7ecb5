"""Browse links by topic, need, age and kind, and guides grouped by topic.

Each link is a filtered search. The home page uses the need and age links too.
"""

from collections.abc import Hashable, Iterable
from dataclasses import dataclass
from functools import lru_cache

from localoffer.listings.related import GUIDE_KINDS
from localoffer.models import GuidePage
from localoffer.search.query_string import QueryString
from search import registry
from search.backends import engine
from search.lib.request_cache import request_cache_scope
from search.pipeline.more_like_this import find_related
from search.query import Hit, SearchRequest
from signpost.caching.lookups import cache_until_changed

AGES = (("0 to 4", "0-4"), ("5 to 10", "5-10"), ("11 to 15", "11-15"), ("16 to 25", "16-25"))
# The most common needs.
COMMON_NEEDS = (
    "autism",
    "adhd",
    "learning-disability",
    "speech-language-and-communication",
    "social-emotional-and-mental-health",
    "no-diagnosis-needed",
)
# The most common queries, phrased as the guides phrase them.
COMMON_QUERIES = (
    "help at school without a plan SEN support",
    "ask for an EHC needs assessment",
    "claim disability living allowance DLA",
    "short breaks respite",
    "waiting for an autism or ADHD assessment",
)


@dataclass(frozen=True, slots=True)
class BrowseLink:
    """A link to a filtered search, with its result count and child links."""

    text: str
    href: str
    count: int | None = None
    parts: tuple["BrowseLink", ...] = ()


@dataclass(frozen=True, slots=True)
class BrowseLinks:
    """The links on the Local Offer's landing page."""

    topics: tuple[BrowseLink, ...]
    needs: tuple[BrowseLink, ...]
    ages: tuple[BrowseLink, ...]
    kinds: tuple[BrowseLink, ...]


@dataclass(frozen=True, slots=True)
class GuideGroup:
    """The guides about one topic, by title."""

    topic: str
    guides: tuple[GuidePage, ...]


@request_cache_scope()
def get_browse_links() -> BrowseLinks:
    """Return the landing page's links. Topics and needs always appear; kinds appear only if they have results."""
    counts = {
        facet: {item.value: item.count for item in values}
        for facet, values in engine().search(SearchRequest()).facets.items()
    }
    return BrowseLinks(
        topics=_build_links("topic", counts.get("topic", {})),
        needs=_build_links("need", counts.get("need", {})),
        ages=get_age_links(),
        kinds=tuple(entry for entry in _build_links("kind", counts.get("kind", {})) if entry.count),
    )


def get_age_links() -> tuple[BrowseLink, ...]:
    return tuple(BrowseLink(text, QueryString((("age", age),)).href) for text, age in AGES)


@cache_until_changed
def get_common_need_links() -> tuple[BrowseLink, ...]:
    """Return links to the most common needs, then a link to all needs."""
    names = {term.code: term.name for term in registry.vocabulary("need")}
    needs = (BrowseLink(names[code], QueryString((("need", code),)).href) for code in COMMON_NEEDS if code in names)
    return (*needs, BrowseLink("All needs", QueryString().href))


def get_common_guides() -> tuple[Hit, ...]:
    """Return the best guide for each of `COMMON_QUERIES`."""
    return _get_common_guides(engine().version())


@lru_cache(maxsize=1)
def _get_common_guides(version: Hashable) -> tuple[Hit, ...]:
    """Cached per index version, because the results are the same for everyone."""
    results = [find_related(SearchRequest(query), kinds=GUIDE_KINDS)[:1] for query in COMMON_QUERIES]
    return tuple({hit.id: hit for hits in results for hit in hits}.values())


@cache_until_changed
def get_need_area_links() -> tuple[BrowseLink, ...]:
    """Return links to the broad areas of need, each with its needs as children."""
    return tuple(entry for entry in _build_links("need", {}) if entry.parts)


def group_guides_by_topic(guides: Iterable[GuidePage]) -> tuple[GuideGroup, ...]:
    """Group guides under each of their topics, A to Z, with untagged guides last. Prefetch their terms first."""
    by_topic: dict[str, list[GuidePage]] = {}
    for guide in guides:
        for topic in [term.public_name for term in guide.topics()] or [""]:
            by_topic.setdefault(topic, []).append(guide)
    ordered = sorted(by_topic.items(), key=lambda item: (not item[0], item[0].lower()))
    return tuple(
        GuideGroup(topic or "Other guides", tuple(sorted(members, key=lambda guide: guide.title.lower())))
        for topic, members in ordered
    )


def _build_links(facet: str, counts: dict[str, int]) -> tuple[BrowseLink, ...]:
    terms = registry.vocabulary(facet)

    def entry(term: registry.Term) -> BrowseLink:
        parts = tuple(entry(part) for part in terms if part.parent == term.code)
        return BrowseLink(term.name, QueryString(((facet, term.code),)).href, counts.get(term.code, 0), parts)

    return tuple(entry(term) for term in terms if not term.parent)
