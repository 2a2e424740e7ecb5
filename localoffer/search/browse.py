"""Browse links by topic, need and age, and guides grouped by topic."""

from dataclasses import dataclass

from localoffer.models import AgePage, GuidePage
from localoffer.search.query_string import QueryString
from localoffer.taxonomy.listed_pages import get_listed_pages
from search import registry
from search.backends import engine
from search.lib.request_cache import request_cache_scope
from search.query import SearchRequest
from signpost.caching.lookups import cache_until_changed
from signpost.caching.page_tree import get_page_tree

_OTHER_GUIDES = "Other guides"
_OTHER_PAGES = "Other pages"


@dataclass(frozen=True, slots=True)
class BrowseLink:
    """A link to a filtered search, with its result count and child links."""

    text: str
    href: str
    count: int | None = None
    parts: tuple["BrowseLink", ...] = ()
    illustration: str = ""


@dataclass(frozen=True, slots=True)
class GuideGroup:
    """The guides about one topic, by title."""

    topic: str
    guides: tuple[BrowseLink, ...]


@request_cache_scope()
def get_links_by_facet() -> dict[str, tuple[BrowseLink, ...]]:
    """Return a link to every topic and need, by facet."""
    counts = {
        facet: {item.value: item.count for item in values}
        for facet, values in engine().search(SearchRequest()).facets.items()
    }
    return {facet: _build_links(facet, counts.get(facet, {})) for facet in ("topic", "need")}


@cache_until_changed
def get_age_links() -> tuple[BrowseLink, ...]:
    """Return links to the public age pages, youngest first."""
    paths = {page.pk: page.get_path() for page in get_page_tree().get_public(AgePage)}
    rows = AgePage.objects.filter(pk__in=paths).order_by("min_age", "max_age")
    return tuple(
        BrowseLink(f"{youngest} to {oldest}", paths[pk], illustration=illustration)
        for pk, youngest, oldest, illustration in rows.values_list("pk", "min_age", "max_age", "illustration")
    )


@cache_until_changed
def group_guides_by_topic(index_path: str) -> tuple[GuideGroup, ...]:
    """Group an index page's public guides and the listed pages under their topics, A to Z, with untagged ones last."""
    guides = GuidePage.objects.filter(path__startswith=index_path).live().public().defer("body").order_by("title")
    by_topic: dict[str, list[BrowseLink]] = {}
    for guide in guides.prefetch_related("terms__term__vocabulary"):
        for topic in [term.public_name for term in guide.topics()] or [_OTHER_GUIDES]:
            by_topic.setdefault(topic, []).append(BrowseLink(guide.title, guide.address))
    for page in get_listed_pages():
        topic = page.topic.public_name if page.topic else _OTHER_PAGES
        by_topic.setdefault(topic, []).append(BrowseLink(page.title, page.address))
    topics = sorted(by_topic, key=lambda topic: (topic in (_OTHER_GUIDES, _OTHER_PAGES), topic.lower()))
    return tuple(
        GuideGroup(topic, tuple(sorted(by_topic[topic], key=lambda link: link.text.lower()))) for topic in topics
    )


def _build_links(facet: str, counts: dict[str, int]) -> tuple[BrowseLink, ...]:
    terms = registry.vocabulary(facet)

    def entry(term: registry.Term) -> BrowseLink:
        parts = tuple(entry(part) for part in terms if part.parent == term.code)
        return BrowseLink(term.name, QueryString(((facet, term.code),)).href, counts.get(term.code, 0), parts)

    return tuple(entry(term) for term in terms if not term.parent)
