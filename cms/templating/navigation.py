"""The header menu and the footer links."""

from contextlib import suppress
from dataclasses import dataclass, replace
from datetime import date
from typing import Any

from django.core.exceptions import DisallowedHost
from django.db import DatabaseError
from django.http import HttpRequest
from django.utils import timezone
from wagtail.models import Page, Site

from cms.models import FooterSettings
from cms.models.footer import default_links
from cms.news.selectors import find_index
from governance.documents.pages import GovernedPage
from governance.overview.public import has_content
from localoffer.listings.selectors import has_waiting_times
from localoffer.listings.sessions import has_sessions
from localoffer.places_to_go.links import get_places_url
from localoffer.places_to_go.selectors import has_places
from localoffer.topics.selectors import get_filled_sections
from signpost import settable_clock
from signpost.caching.dependencies import depend_on_result
from signpost.caching.lookups import cache_until_changed
from signpost.caching.page_tree import PageNode, PageTree, get_page_tree, get_restricted_page_ids
from signpost.caching.sites import find_site, get_sites
from signpost.pages.base import get_option
from signpost.reserved_urls import is_reserved


@dataclass(frozen=True, slots=True)
class Link:
    """A link. In the header it is also highlighted on the paths that start with one of `also_active_on`.

    With `takes_filters`, the header adds the family's postcode and other carried filters to it.
    """

    text: str
    href: str
    also_active_on: tuple[str, ...] = ()
    takes_filters: bool = False

    def is_active(self, path: str) -> bool:
        return path.startswith((self.href, *self.also_active_on))


LOCAL_OFFER = Link("Local Offer", "/local-offer/")
WHATS_ON = Link("What’s on", "/local-offer/whats-on/", takes_filters=True)
WAITING_TIMES = Link("Waiting times", "/local-offer/waiting-times/")
URGENT_HELP = Link("Get urgent help", "/help-now/")
STRATEGIES = Link(
    "Strategies and decisions",
    "/strategies/",
    ("/plan/", "/have-your-say/", "/decisions/", "/bodies/", "/meetings/", "/forward-plan/", "/scrutiny/"),
)
HAVE_YOUR_SAY = Link("Have your say", "/have-your-say/")
GOVERNANCE_SECTIONS = {
    "plan": Link("Our plan", "/plan/"),
    "documents": Link("Strategies", STRATEGIES.href),
    "decisions": Link("Decisions", "/decisions/"),
    "bodies": Link("Boards and meetings", "/bodies/"),
}


@dataclass(frozen=True, slots=True)
class _Menus:
    header: list[Link]
    offer_sections: list[Link]
    work_sections: list[Link]
    small_print: list[Link]


def header_links(request: HttpRequest | None) -> list[Link]:
    """Return the main sections that have content, then other public pages with "Show in menus", then urgent help."""
    return list(_get_menus(request).header)


def footer_sections(request: HttpRequest | None) -> dict[str, list[Link]]:
    """Return the footer's fixed links, by heading."""
    menus = _get_menus(request)
    return {"Find help": list(menus.offer_sections), "Our work": list(menus.work_sections)}


def footer_links(request: HttpRequest | None) -> list[Link]:
    """Return the links that editors chose."""
    return list(_get_menus(request).small_print)


def _get_menus(request: HttpRequest | None) -> _Menus:
    """Fall back to the main sections without a request or a database, because error pages have menus too."""
    with suppress(DatabaseError, DisallowedHost):
        if site := find_site(request):
            return _load_menus(site.pk, settable_clock.today(), timezone.localdate())
    return _Menus(
        header=[LOCAL_OFFER, WHATS_ON, STRATEGIES, URGENT_HELP],
        offer_sections=[URGENT_HELP],
        work_sections=[HAVE_YOUR_SAY],
        small_print=[Link(child["value"]["text"], child["value"]["url"]) for child in default_links()],
    )


@depend_on_result
@cache_until_changed
def _load_menus(site_id: int, *today: date) -> _Menus:
    """The dates are only the cache key. There are two, because governance ignores the TODAY setting."""
    site = get_sites()[site_id]
    offer = {name: Link(entry.title, entry.url) for name, entry in get_filled_sections().items()}
    if has_waiting_times():
        offer["waiting_times"] = WAITING_TIMES
    governance = [link for section, link in GOVERNANCE_SECTIONS.items() if has_content(section)]
    return _Menus(
        header=_build_header(site, offer.get("young_people"), has_governance=bool(governance)),
        offer_sections=[*offer.values(), URGENT_HELP],
        work_sections=[*_get_news_links(), HAVE_YOUR_SAY, *governance],
        small_print=_get_footer_links(site),
    )


def _build_header(site: Site, young_people: Link | None, *, has_governance: bool) -> list[Link]:
    pages = _get_menu_pages(site)
    sections = []
    if LOCAL_OFFER.href in pages:
        sections.append(replace(pages[LOCAL_OFFER.href], takes_filters=True))
        sections += _get_leisure_links()
        if young_people:
            sections.append(young_people)
    if STRATEGIES.href in pages and has_governance:
        sections.append(STRATEGIES)
    fixed = {link.href for link in (*sections, STRATEGIES, URGENT_HELP)}
    return [*sections, *(link for link in pages.values() if link.href not in fixed), URGENT_HELP]


def _get_leisure_links() -> list[Link]:
    links = []
    if has_sessions():
        links.append(WHATS_ON)
    if has_places():
        links.append(Link("Places to go", get_places_url(), takes_filters=True))
    return links


@cache_until_changed
def _get_menu_pages(site: Site) -> dict[str, Link]:
    tree = get_page_tree()
    restricted = get_restricted_page_ids()
    home = tree.by_pk[site.root_page_id]
    links = []
    nested = []
    for node in tree.nodes:
        if not (node.live and node.show_in_menus and node.path.startswith(home.path)):
            continue
        href = f"/{node.slug}/"
        parent_path = node.path[: -Page.steplen]
        if node == home or tree.get_source(node).pk in restricted:
            continue
        if parent_path == home.path:
            if href in (LOCAL_OFFER.href, STRATEGIES.href) or not is_reserved(href):
                links.append(Link(node.title, href))
        elif _belongs_in_header(tree, node):
            nested.append(Link(node.title, node.get_url(site)))
    links += nested
    return {link.href: link for link in links}


def _belongs_in_header(tree: PageTree, nested: PageNode) -> bool:
    parent = tree.by_path[nested.path[: -Page.steplen]]
    is_listed_by_parent = get_option(parent.specific_class, "lists_children")
    return not (is_listed_by_parent or issubclass(nested.specific_class, GovernedPage) or tree.is_restricted(nested))


def _get_news_links() -> list[Link]:
    index = find_index()
    return [Link(index.title, index.get_path())] if index else []


@cache_until_changed
def _get_footer_links(site: Site) -> list[Link]:
    tree = get_page_tree()
    links = []
    for child in _get_footer_blocks():
        value = child["value"]
        if child["type"] == "url":
            links.append(Link(value["text"], value["url"]))
        elif (page := tree.by_pk.get(value["page"])) and page.live and not tree.is_restricted(page):
            links.append(Link(value.get("text") or page.title, page.get_url(site)))
    return links


@cache_until_changed
def _get_footer_blocks() -> list[dict[str, Any]]:
    footer = FooterSettings.objects.first()
    return list(footer.links.raw_data) if footer else default_links()
