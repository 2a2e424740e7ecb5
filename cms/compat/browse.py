"""Adapters for the links on release 2's home and landing pages."""

from dataclasses import dataclass, replace
from urllib.parse import urlencode

from django.urls import reverse

from localoffer.listings.related import GUIDE_KINDS
from localoffer.models import GuidePage, KeyGuide
from localoffer.search.browse import BrowseLink, get_age_links, get_links_by_facet
from localoffer.search.query_string import QueryString
from localoffer.topics.selectors import Entry
from search import registry
from search.backends import local_engine
from search.pipeline.more_like_this import MAX_RESULTS
from search.query import Hit, SearchRequest
from signpost.caching.lookups import cache_until_changed
from signpost.caching.page_tree import get_page_tree

MAX_FEATURED_GUIDES = 6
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
SEARCH = "/local-offer/search/"


@dataclass(frozen=True, slots=True)
class NavigationLink:
    """A home page link with a one-line description."""

    text: str
    href: str
    description: str = ""
    count: int | None = None


def _search_url(**filters: str | tuple[str, ...]) -> str:
    return f"{SEARCH}?{urlencode(filters, doseq=True)}"


THINGS_TO_DO = "Clubs, sport, music, days out and holiday activities"
FIXED_LINKS = (
    NavigationLink(
        "Help and advice",
        _search_url(kind=("service", "support_group", "helpline")),
        "Health, therapies, short breaks and people to talk to",
    ),
    NavigationLink(
        "Money, rights and how things work",
        _search_url(topic=("money-and-benefits", "your-rights-and-disagreements", "travel-and-transport")),
        "EHC plans, benefits, travel and what to do if you disagree",
    ),
    NavigationLink(
        "Schools, colleges and childcare",
        _search_url(topic=("schools-and-colleges", "early-years-and-childcare", "alternative-provision")),
        "Nurseries, schools, colleges and alternative provision",
    ),
    NavigationLink(
        "For young people",
        "/local-offer/young-people/",
        "College, work, your own home and having your say",
    ),
)


def get_navigation_links(things_this_week: int) -> tuple[NavigationLink, ...]:
    """Return the five main links. If nothing is on this week, the first leads to all things to do."""
    first = (
        NavigationLink("Things to do this week", reverse("localoffer:whats-on"), THINGS_TO_DO, things_this_week)
        if things_this_week
        else NavigationLink("Things to do", _search_url(topic="things-to-do"), THINGS_TO_DO)
    )
    return (first, *FIXED_LINKS)


@cache_until_changed
def get_common_need_links() -> tuple[BrowseLink, ...]:
    """Return links to the most common needs, then a link to all needs."""
    names = {term.code: term.name for term in registry.vocabulary("need")}
    needs = (BrowseLink(names[code], QueryString((("need", code),)).href) for code in COMMON_NEEDS if code in names)
    return (*needs, BrowseLink("All needs", QueryString().href))


@dataclass(eq=False)
class BrowseLinks(dict[str, tuple[BrowseLink, ...]]):
    """Release 2's attributes, on release 3's dictionary by facet."""

    topics: tuple[BrowseLink, ...]
    needs: tuple[BrowseLink, ...]
    ages: tuple[BrowseLink, ...]
    kinds: tuple[BrowseLink, ...]

    def __post_init__(self) -> None:
        self.update(topic=self.topics, need=self.needs)


def get_browse_links() -> BrowseLinks:
    links = get_links_by_facet(("topic", "need", "kind"))
    kinds = tuple(link for link in links["kind"] if link.count)
    return BrowseLinks(links["topic"], links["need"], get_age_links(), kinds)


def get_need_area_links() -> tuple[BrowseLink, ...]:
    return tuple(link for link in get_links_by_facet()["need"] if link.parts)


def get_common_guides() -> tuple[Hit, ...]:
    guides = {}
    for query in COMMON_QUERIES:
        for hit in find_related(SearchRequest(query), kinds=GUIDE_KINDS)[:1]:
            guides[hit.id] = hit
    return tuple(guides.values())


def get_featured_guides() -> list[Entry]:
    """Return the first key guide of each published topic, then other guides by title if there is room."""
    leading = set(KeyGuide.objects.filter(sort_order=0, page__live=True).values_list("guide_id", flat=True))
    summaries = dict(GuidePage.objects.values_list("pk", "summary"))
    guides = sorted(get_page_tree().get_public(GuidePage), key=lambda guide: (guide.pk not in leading, guide.title))
    return [Entry(guide.title, guide.get_path(), summaries[guide.pk]) for guide in guides[:MAX_FEATURED_GUIDES]]


def find_related(request: SearchRequest, *, kinds: tuple[str, ...]) -> tuple[Hit, ...]:
    """Return the best documents of `kinds` for the request's words and soft filters, ignoring its hard filters.

    Returns nothing if the request has neither words nor soft filters.
    """
    if not (request.words or request.preferences):
        return ()
    related_request = replace(
        request,
        filters={"kind": kinds},
        near=None,
        miles=None,
        age=None,
        other_ages=(),
        demands=(),
        sort="best",
        page=1,
    )
    hits = local_engine().search(related_request).hits
    return tuple(hit for hit in hits if hit.fits or request.words)[:MAX_RESULTS]
