"""Read the public guides and listings of a topic page, and the links to the browse pages."""

from dataclasses import dataclass
from urllib.parse import urlencode

from django.http import QueryDict

from localoffer.listings.cards import summarise
from localoffer.listings.related import GUIDE_KINDS, INFORMATION_KINDS
from localoffer.models import GlossaryPage, GuidePage, KeyGuide, Service, TopicIndexPage, TopicPage, YoungPeoplePage
from localoffer.privacy.masking import get_text_masker
from localoffer.search.query_string import QueryString
from search import registry
from search.lib.request_cache import request_cache_scope
from search.pipeline.parameters import read_parameters
from search.pipeline.run import execute_search
from signpost.caching.lookups import cache_until_changed
from signpost.caching.page_tree import get_page_tree

MAX_OTHER_GUIDES, MAX_OTHER_SERVICES = 6, 10
MAX_FEATURED_GUIDES = 6


@dataclass(frozen=True, slots=True)
class Entry:
    """A link with a short description."""

    title: str
    url: str
    summary: str


@dataclass(frozen=True, slots=True)
class TopicContent:
    """The lists on a topic page. `search_url` leads to every match, and is empty if the page sets no filter."""

    key_guides: list[Entry]
    key_services: list[Entry]
    other_guides: list[Entry]
    other_services: list[Entry]
    search_url: str


@cache_until_changed
def get_topic_pages() -> list[Entry]:
    """Return links to the public topic pages, in the editors' order."""
    summaries = _get_summaries(TopicPage)
    return [
        Entry(page.title, page.get_path(), summaries.get(page.pk, "")) for page in get_page_tree().get_public(TopicPage)
    ]


@cache_until_changed
def get_section_links() -> list[Entry]:
    """Return links to the page for young people, the topic index and the glossary, if they are public."""
    pages = get_page_tree().get_public(YoungPeoplePage, TopicIndexPage, GlossaryPage)
    return [Entry(page.title, page.get_path(), "") for page in pages]


@cache_until_changed
def get_featured_guides() -> list[Entry]:
    """Return the first key guide of each published topic, then other guides by title if there is room."""
    tree, summaries = get_page_tree(), _get_summaries(GuidePage)
    live = {page.pk for page in tree.nodes if page.live}
    leading = {guide_id for topic_id, guide_id in _get_first_key_guides() if topic_id in live}
    guides = sorted(tree.get_public(GuidePage), key=lambda guide: (guide.pk not in leading, guide.title))
    return [Entry(guide.title, guide.get_path(), summaries.get(guide.pk, "")) for guide in guides[:MAX_FEATURED_GUIDES]]


@cache_until_changed
def _get_summaries(page_type: type[TopicPage | GuidePage]) -> dict[int, str]:
    return dict(page_type.objects.order_by().values_list("pk", "summary"))


@cache_until_changed
def _get_first_key_guides() -> list[tuple[int, int]]:
    return list(KeyGuide.objects.filter(sort_order=0).values_list("page_id", "guide_id"))


@request_cache_scope()
def get_topic_content(page: TopicPage) -> TopicContent:
    guides, services = _get_key_guides(page), _get_key_services(page)
    filters = [(facet, term.current.code) for facet, term in (("topic", page.topic), ("need", page.need)) if term]
    if page.search_words:
        filters.append(("q", page.search_words))
    if not filters:
        return TopicContent(guides, services, [], [], "")
    service_kinds = tuple(term.code for term in registry.vocabulary("kind") if term.code not in INFORMATION_KINDS)
    return TopicContent(
        guides,
        services,
        _search(filters, GUIDE_KINDS, without=guides)[:MAX_OTHER_GUIDES],
        _search(filters, service_kinds, without=services)[:MAX_OTHER_SERVICES],
        QueryString(tuple(filters)).href,
    )


def _get_key_guides(page: TopicPage) -> list[Entry]:
    chosen = dict.fromkeys(link.guide_id for link in page.key_guides.all())
    public = GuidePage.objects.live().public().defer("body").in_bulk(chosen)
    return [Entry(guide.title, guide.address, guide.summary) for pk in chosen if (guide := public.get(pk))]


def _get_key_services(page: TopicPage) -> list[Entry]:
    chosen = dict.fromkeys(link.service_id for link in page.key_services.all())
    public = Service.objects.published().with_secrets().in_bulk(chosen)
    entries = []
    for service in filter(None, map(public.get, chosen)):
        mask = get_text_masker(service)
        entries.append(Entry(mask(service.name), service.get_absolute_url(), summarise(mask(service.description))))
    return entries


def _search(filters: list[tuple[str, str]], kinds: tuple[str, ...], *, without: list[Entry]) -> list[Entry]:
    """Return the first page of full matches, in the search page's order."""
    query = read_parameters(QueryDict(urlencode([*filters, *(("kind", kind) for kind in kinds)])))
    shown = {entry.url for entry in without}
    hits = execute_search(query.request).result.hits
    return [
        Entry(hit.title, hit.url, hit.summary)
        for hit in hits
        if hit.fits_all and hit.kind in kinds and not hit.closed and hit.url not in shown
    ]
