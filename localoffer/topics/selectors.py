"""Read the public guides and listings of the topic pages and the section for young people, and the links to them."""

from dataclasses import dataclass
from datetime import date, timedelta
from urllib.parse import urlencode
from uuid import UUID

from django.db.models.functions import Coalesce
from django.http import QueryDict
from wagtail.models import Page

from localoffer.listings.loading import load_with_secrets
from localoffer.listings.presenters.text import opening_sentences
from localoffer.listings.presenters.wording import describe_ages
from localoffer.listings.related import GUIDE_KINDS, INFORMATION_KINDS, get_service_kinds
from localoffer.models import (
    GlossaryPage,
    GuideIndexPage,
    GuidePage,
    Service,
    TopicIndexPage,
    TopicPage,
    YoungPeoplePage,
    YoungPeopleTopicPage,
)
from localoffer.models.browse.illustrations import TERM_ILLUSTRATIONS
from localoffer.models.services.merge import get_current_listing_id
from localoffer.privacy.masking import get_text_masker
from localoffer.search.query_string import QueryString
from localoffer.taxonomy.listed_pages import get_listed_pages
from localoffer.topics.availability import ACTIVITIES_TOPIC, get_used_topics, has_guides, has_listings
from search import registry
from search.lib.request_cache import request_cache_scope
from search.pipeline.browsing.ages import OLDEST
from search.pipeline.parameters import read_parameters
from search.pipeline.run import SearchResponse, execute_search
from search.query import Hit
from signpost import settable_clock
from signpost.caching.dependencies import depend_on_result
from signpost.caching.lookups import cache_until_changed
from signpost.caching.page_tree import get_page_tree

MAX_OTHER_GUIDES = 6
MAX_OTHER_SERVICES = 6
MAX_NEW_SERVICES = 5
NEW_FOR = timedelta(days=30)
SECTIONS = {
    "topics": TopicIndexPage,
    "guides": GuideIndexPage,
    "young_people": YoungPeoplePage,
    "glossary": GlossaryPage,
}
AGES = "16-25"
# A listing that also takes children below secondary age is usually written to their parents.
YOUNGEST = 11
PARENTS_TOPIC = "parents-carers-and-siblings"
MAX_SERVICES = 3


@dataclass(frozen=True, slots=True)
class Entry:
    """A link with a short description."""

    title: str
    url: str
    summary: str
    illustration: str = ""
    note: str = ""


@dataclass(frozen=True, slots=True)
class TopicContent:
    """The lists on a topic page. `search_url` leads to every match, and is empty if there is none."""

    key_guides: list[Entry]
    key_services: list[Entry]
    other_guides: list[Entry]
    other_services: list[Entry]
    new_services: list[Entry]
    search_url: str


def list_ancestors(page: Page) -> list[Entry]:
    """Return links to the live pages between the home page and this one."""
    ancestors = list(get_page_tree().get_lineage(page.path[: -Page.steplen]))
    return [Entry(node.title, node.get_path(), "") for node in ancestors[2:] if node.live]


def get_topic_pages(page_type: type[TopicPage] = TopicPage) -> list[Entry]:
    """Return links to the public topic pages of exactly this type, in the editors' order.

    The activities page is left out until its topic has a listing.
    """
    hides_activities = page_type is TopicPage and ACTIVITIES_TOPIC not in get_used_topics()
    return _load_topic_pages(page_type, hides_activities)


@cache_until_changed
def _load_topic_pages(page_type: type[TopicPage], hides_activities: bool) -> list[Entry]:
    shown = TopicPage.objects.order_by()
    if hides_activities:
        shown = shown.exclude(topic__code=ACTIVITIES_TOPIC)
    rows = shown.values_list("pk", "summary", "illustration", Coalesce("topic__code", "need__code"))
    details = {pk: (summary, chosen or TERM_ILLUSTRATIONS.get(code, "")) for pk, summary, chosen, code in rows}
    pages = get_page_tree().get_public(page_type)
    return [Entry(page.title, page.get_path(), *details[page.pk]) for page in pages if page.pk in details]


@cache_until_changed
def get_category_links() -> list[Entry]:
    """Return a search link for each top-level topic category."""
    return [
        Entry(term.name, QueryString((("topic", term.code),)).href, "", TERM_ILLUSTRATIONS.get(term.code, ""))
        for term in registry.vocabulary("topic")
        if not term.parent
    ]


def get_category_tiles() -> list[Entry]:
    """Return the category links that find something, except those that a topic page replaces."""
    codes = get_used_topics() - _get_topics_with_pages()
    urls = {QueryString((("topic", code),)).href for code in codes}
    return [link for link in get_category_links() if link.url in urls]


@cache_until_changed
def _get_topics_with_pages() -> frozenset[str]:
    """Return the codes of the topics that a public page covers in full."""
    page_ids = [page.pk for page in get_page_tree().get_public(TopicPage)]
    pages = TopicPage.objects.filter(pk__in=page_ids, need=None, search_words="").exclude(topic=None)
    return frozenset(pages.values_list(Coalesce("topic__merged_into__code", "topic__code"), flat=True))


@cache_until_changed
def get_filled_sections() -> dict[str, Entry]:
    """Return the section links, without those to an index that has nothing to list."""
    sections = dict(get_section_links())
    if not has_guides():
        sections.pop("guides", None)
        if not (has_listings() or get_page_tree().get_public(TopicPage)):
            sections.pop("topics", None)
    return sections


@cache_until_changed
def get_section_links() -> dict[str, Entry]:
    """Return links to those of the `SECTIONS` that are public."""
    return {
        name: Entry(page.title, page.get_path(), "")
        for name, page_type in SECTIONS.items()
        for page in get_page_tree().get_public(page_type)[:1]
    }


@request_cache_scope()
def get_topic_content(page: TopicPage) -> TopicContent:
    guides = get_key_guides(page)
    services = get_key_services(page) or []
    filters = page.get_search_filters()
    if not filters:
        return TopicContent(guides, services, [], [], [], "")
    # Pages for one age group leave these out, because a new listing may be for any age.
    recent = _get_new_services(tuple(filters), settable_clock.today()) if type(page) is TopicPage else []
    new = [entry for entry in recent if entry not in services]
    guide_hits = _search(filters, GUIDE_KINDS)
    service_hits = _search(filters, get_service_kinds())
    pages = _list_pages(page)
    other_guides = _list_full_matches(guide_hits, without=guides + pages)[:MAX_OTHER_GUIDES]
    return TopicContent(
        guides,
        services,
        other_guides + pages,
        _list_full_matches(service_hits, without=services + new)[:MAX_OTHER_SERVICES],
        new,
        QueryString(tuple(filters)).href if guide_hits or service_hits else "",
    )


def _list_pages(page: TopicPage) -> list[Entry]:
    """Return all the topic's listed pages, unless this page is about only part of the topic."""
    match page.get_search_filters():
        case [("topic", code)]:
            return [
                Entry(listed.title, listed.address, "") for listed in get_listed_pages() if code in listed.topic_codes
            ]
    return []


def get_key_guides(page: TopicPage) -> list[Entry]:
    return get_public_guides(tuple(dict.fromkeys(link.guide_id for link in page.key_guides.all())))


@cache_until_changed
def get_public_guides(chosen: tuple[int, ...]) -> list[Entry]:
    public = GuidePage.objects.live().public().defer("body").in_bulk(chosen)
    return [Entry(guide.title, guide.address, guide.summary) for pk in chosen if (guide := public.get(pk))]


def get_key_services(page: TopicPage | GuidePage) -> list[Entry] | None:
    """Return the public listings among those that the editor chose, or None if the editor chose none."""
    chosen = tuple(link.service_id for link in page.key_services.all())
    return get_public_services(chosen) if chosen else None


@cache_until_changed
def _get_new_services(filters: tuple[tuple[str, str], ...], today: date) -> list[Entry]:
    """Return the listings that providers have just added, if the page filters only by category."""
    listings = Service.objects.published().filter(claims__is_new=True, claims__decided_on__gte=today - NEW_FOR)
    for facet, code in filters:
        listings = listings.about(facet, [code]) if facet in ("topic", "need") else listings.none()
    newest = listings.not_over(today).order_by("-claims__decided_on", "-claims__pk")
    return get_public_services(tuple(newest.values_list("pk", flat=True)[:MAX_NEW_SERVICES]))


@depend_on_result
@cache_until_changed
def get_public_services(chosen: tuple[UUID, ...]) -> list[Entry]:
    """Return links to the public listings, or to those that they were merged into."""
    ids = list(dict.fromkeys(map(get_current_listing_id, chosen)))
    public = {service.pk: service for service in load_with_secrets(Service.objects.published().filter(pk__in=ids))}
    entries = []
    for service in filter(None, map(public.get, ids)):
        mask = get_text_masker(service)
        ages = describe_ages(service)
        note = "Temporarily closed" if service.is_closed else ages
        entries.append(
            Entry(
                mask(service.name), service.get_absolute_url(), opening_sentences(mask(service.description)), note=note
            )
        )
    return entries


def search_page_filters(filters: list[tuple[str, str]], kinds: tuple[str, ...]) -> SearchResponse:
    query = read_parameters(QueryDict(urlencode([*filters, *(("kind", kind) for kind in kinds)])))
    return execute_search(query.request)


def _build_entry(hit: Hit) -> Entry:
    return Entry(hit.title, hit.url, hit.card.get("opening", hit.summary), note=hit.card.get("ages", ""))


def _search(filters: list[tuple[str, str]], kinds: tuple[str, ...]) -> list[Hit]:
    """Return the first page of results, in the search page's order."""
    return [hit for hit in search_page_filters(filters, kinds).result.hits if hit.kind in kinds]


def _list_full_matches(hits: list[Hit], *, without: list[Entry]) -> list[Entry]:
    shown = {entry.url for entry in without}
    return [_build_entry(hit) for hit in hits if hit.fits_all and not hit.closed and hit.url not in shown]


def get_young_people_topics() -> list[Entry]:
    return get_topic_pages(YoungPeopleTopicPage)


@request_cache_scope()
def get_young_people_services(page: YoungPeopleTopicPage) -> list[Entry]:
    """Return the editor's public services, or else the best matches that suit teenagers and young adults."""
    if chosen := get_key_services(page):
        return chosen
    if not (filters := page.get_search_filters()):
        return []
    hits = search_page_filters([*filters, ("age", AGES)], get_service_kinds()).result.hits
    matches = {hit.id: hit for hit in hits if hit.fits_all and not hit.closed and hit.kind not in INFORMATION_KINDS}
    listings = Service.objects.filter(pk__in=matches).exclude(terms__term__code=PARENTS_TOPIC).only("pk")
    # Advice on money and rights is seldom for teenagers alone.
    suitable = listings.filter(minimum_age__gte=YOUNGEST) or listings.filter(kind="service").exclude(
        maximum_age__lt=OLDEST
    )
    ids = {str(service.pk) for service in suitable}
    return [_build_entry(hit) for pk, hit in matches.items() if pk in ids][:MAX_SERVICES]
