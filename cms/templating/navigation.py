"""The header menu and the footer links."""

from dataclasses import dataclass

from django.core.exceptions import DisallowedHost
from django.db import DatabaseError
from django.http import HttpRequest
from wagtail.models import Page, Site

from cms.models import FooterSettings, StandardPage
from cms.models.footer import default_links
from governance.documents.pages import GovernedPage
from signpost.reserved_urls import is_reserved


@dataclass(frozen=True, slots=True)
class Link:
    """A link. In the header it is also highlighted on the paths that start with one of `also_active_on`."""

    text: str
    href: str
    also_active_on: tuple[str, ...] = ()

    def is_active(self, path: str) -> bool:
        return path.startswith((self.href, *self.also_active_on))


LOCAL_OFFER = Link("Local Offer", "/local-offer/")
THINGS_TO_DO = Link("Things to do", "/local-offer/whats-on/")
GUIDES = Link("Guides", "/local-offer/guides/")
URGENT_HELP = Link("Get urgent help", "/help-now/")
STRATEGIES = Link("Strategies and decisions", "/strategies/", ("/decisions/", "/bodies/", "/meetings/"))
# These two sections are not Wagtail pages, so they have no "Show in menus" option.
PLAN = Link("Our plan", "/plan/")
HAVE_YOUR_SAY = Link("Have your say", "/have-your-say/")


def header_links(request: HttpRequest | None) -> list[Link]:
    """Return the main sections, then the other public pages that have "Show in menus" ticked, then urgent help.

    Falls back to the main sections without a request or a database, because error pages use the header too.
    """
    try:
        site = Site.find_for_request(request)
        pages = _menu_pages(site.root_page, request) if site else None
    except (DatabaseError, DisallowedHost):
        pages = None
    if pages is None:
        return [LOCAL_OFFER, THINGS_TO_DO, GUIDES, PLAN, STRATEGIES, HAVE_YOUR_SAY, URGENT_HELP]
    strategies = STRATEGIES if pages.pop(STRATEGIES.href, None) else None
    offer = [pages.pop(LOCAL_OFFER.href), THINGS_TO_DO, GUIDES] if LOCAL_OFFER.href in pages else []
    sections = [*offer, PLAN, *filter(None, [strategies]), HAVE_YOUR_SAY]
    fixed = {link.href for link in (*sections, URGENT_HELP)}
    return [*sections, *(link for link in pages.values() if link.href not in fixed), URGENT_HELP]


def _menu_pages(home: Page, request: HttpRequest | None) -> dict[str, Link]:
    ticked = Page.objects.descendant_of(home).live().in_menu().filter(view_restrictions=None).order_by("path")
    links, nested = [], []
    for pk, depth, slug, title in ticked.values_list("pk", "depth", "slug", "title"):
        href = f"/{slug}/"
        if depth > home.depth + 1:
            nested.append(pk)
        elif href in (LOCAL_OFFER.href, STRATEGIES.href) or not is_reserved(href):
            links.append(Link(title, href))
    if nested:
        # A standard page lists its own children, under "In this section".
        pages = ticked.filter(pk__in=nested).public().not_type(GovernedPage).specific(defer=True)
        sections = set(StandardPage.objects.filter(numchild__gt=0).values_list("path", flat=True))
        links += [
            Link(page.title, page.get_url(request)) for page in pages if page.path[: -Page.steplen] not in sections
        ]
    return {link.href: link for link in links}


def footer_links(request: HttpRequest | None) -> list[Link]:
    """Return the links that editors chose, or the default ones without a request or a database."""
    try:
        if request is not None and (footer := FooterSettings.objects.first()):
            links = []
            for child in footer.links:
                if child.block_type == "url":
                    links.append(Link(child.value["text"], child.value["url"]))
                elif (page := child.value["page"]) and page.live:
                    links.append(Link(child.value["text"] or page.title, page.get_url(request)))
            return links
    except (DatabaseError, DisallowedHost):
        pass
    return [Link(child["value"]["text"], child["value"]["url"]) for child in default_links()]
