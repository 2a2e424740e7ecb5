"""Find the site's pages and downloads by following links as a visitor and as each role."""

import json
import re
from collections import Counter, deque
from collections.abc import Iterator
from functools import cache
from http import HTTPStatus
from urllib.parse import parse_qsl, urldefrag, urljoin, urlsplit

import lxml.html
from django.apps import apps
from django.urls import Resolver404, URLResolver, get_resolver, resolve, reverse
from wagtail.models import Page as WagtailPage

from benchmarks.support.costs import Page
from benchmarks.support.measuring import PROVIDER, VISITOR, VISITOR_WITH_LIST, open_page
from benchmarks.support.wsgi_requests import HOST
from cms.launch.demo.accounts import ACCOUNTS
from governance.core.ledger import checkpoints
from governance.models import Edition
from governance.states import EditionState
from localoffer.models import Comment, GuideOwnership, ReviewLink, Service
from localoffer.reviews.tokens import get_path, make_token

ROLES = (VISITOR, PROVIDER, *(account.email.partition("@")[0] for account in ACCOUNTS))
# A record's buttons depend on its state, so the roles with most buttons open several records with each view.
# The other roles open only their own tasks, and the views that nobody has opened yet.
VISITS = {VISITOR: 3, "editor": 2, "lead": 4, "clerk": 4}
PROVIDER_HOME = "/local-offer/providers/"
# People reach these by typing.
SEARCHES = (
    "/local-offer/search/?q=swimming+on+saturday",
    "/admin/find/?q=short+breaks",
)
SUBJECT_ACCESS_SEARCH = "/admin/governance/subject-access/?name=Hartnell"
# These parameters choose what a view does. Others only filter or sort it.
MODE_PARAMETERS = ("as", "export", "format", "literal", "tab", "view")
# Some staff routes take the name of a screen or a format.
SCREEN_NAME = re.compile(r"[a-z_-]+")
# The ends of the names of Wagtail's twin of each list, which draws only the table, and of its deliberate error.
SKIPPED_VIEWS = ("_results", "wagtailadmin_error_test")
# Each of these is timed for every role that opens it.
PERSONAL_VIEWS = ("wagtailadmin_home", "localoffer:providers")
LINKS = "//a/@href | //link[@rel='alternate']/@href | //form[@method='get']/@action | //@data-url"


class Crawl:
    """Keeps the largest response of each view, which is likely to be the most work."""

    def __init__(self) -> None:
        self.largest: dict[tuple[str, str], tuple[int, Page]] = {}
        self.visits: Counter[tuple[str, str]] = Counter()
        self.opened: set[str] = set()
        self.downloads: set[str] = set()
        self.tasks: set[tuple[str, str]] = set()
        self.reached_routes: set[str] = set()
        self.errors: list[str] = []

    def follow_links(self, role: str, urls: list[str]) -> None:
        waiting = deque(urls)
        seen = set(urls)
        while waiting:
            url = waiting.popleft()
            view = name_view(url)
            if not view or not self._should_visit(view, role, url):
                continue
            self.visits[role, view] += 1
            new_links = [link for link in self._visit(view, role, url) if link not in seen]
            seen.update(new_links)
            waiting.extend(dict.fromkeys(new_links))

    def _should_visit(self, view: str, role: str, url: str) -> bool:
        if not _is_for(role, url) or view in self.downloads or self.visits[role, view] >= VISITS.get(role, 1):
            return False
        if view not in self.opened or view in PERSONAL_VIEWS:
            return True
        return role in VISITS or (role, url) in self.tasks

    def _visit(self, view: str, role: str, url: str) -> list[str]:
        """Open a URL, and return the links that it leads to."""
        response = open_page(role, url)
        if response.status >= HTTPStatus.INTERNAL_SERVER_ERROR:
            self.errors.append(f"{Page(view, role, url)}: status {response.status}")
        if "Location" in response.headers:
            return _keep_on_site(url, [response.headers["Location"]])
        if response.status != HTTPStatus.OK:
            return []
        content = response.body
        is_download = not response.headers.get("Content-Type", "").startswith("text/html")
        key = (view, role if view in PERSONAL_VIEWS else "")
        if key not in self.largest or len(content) > self.largest[key][0]:
            self.largest[key] = (len(content), Page(view, role, url, is_download))
        self.reached_routes.add(resolve(urlsplit(url).path).route)
        self.opened.add(view)
        if is_download:
            self.downloads.add(view)
            return []
        links = _keep_on_site(url, _read_links(content))
        if view in PERSONAL_VIEWS:
            # A task's link has a record's number, and a menu's does not.
            self.tasks.update((role, link) for link in links if re.search(r"\d", link))
        return links


def find_pages() -> tuple[list[Page], list[str], list[str]]:
    """Return a page for each view, the routes that were not reached, and the server errors."""
    crawl = Crawl()
    routes = {route: name for route, name in list_routes(get_resolver()) if not name.endswith(SKIPPED_VIEWS)}
    start = ["/", "/admin/", PROVIDER_HOME, *SEARCHES, *_list_strategy_urls(), *list_unlinked_urls()]
    for role in ROLES:
        crawl.follow_links(role, start)
    crawl.follow_links("dpo", [SUBJECT_ACCESS_SEARCH])
    # Nothing links to some views, such as the API.
    for role in ROLES:
        unreached = [route for route in routes if route not in crawl.reached_routes]
        crawl.follow_links(role, [f"/{route}" for route in unreached if not re.search(r"[<(^$]", route)])
    pages = [page for _, page in crawl.largest.values()]
    for page in pages.copy():
        if page.view in ("localoffer:service", "localoffer:my-list"):
            pages.append(Page(page.view, VISITOR_WITH_LIST, page.url))
    return pages, [name for route, name in routes.items() if route not in crawl.reached_routes], crawl.errors


def list_unlinked_urls() -> list[str]:
    """Return the pages that people reach only from a message or a printed paper."""
    size, root = checkpoints.get_current_root()
    saved = Service.objects.published().order_by("slug")[:3]
    urls = [
        reverse("governance:checkpoint", args=[size, root.hex()]),
        reverse("localoffer:my-list", query={"ids": ",".join(str(listing.pk) for listing in saved)}),
        Comment.objects.earliest("pk").get_own_url(),
    ]
    for link in ReviewLink.objects.filter(used_at=None):
        urls.append(get_path(link))
        for ownership in GuideOwnership.objects.filter(owner=link.request.owner_id):
            urls.append(reverse("localoffer:check-guide", args=[make_token(link), ownership.guide_id]))
    for model in apps.get_models():
        if hasattr(model, "get_private_url"):
            urls += [row.get_private_url() for row in model.objects.order_by("pk")]
    return urls


def _list_strategy_urls() -> list[str]:
    """Return the strategy in force, so that it is the document whose page and PDF are timed."""
    strategy = Edition.objects.get(document__slug="strategy", state=EditionState.IN_FORCE)
    return [
        strategy.document.get_absolute_url(),
        reverse("governance:edition-download", args=["strategy", strategy.slug, "pdf"]),
        reverse("governance:edition-approval", args=["strategy", strategy.slug]),
    ]


def name_view(url: str) -> str:
    """Return a name that is the same for each record's link to one screen, or "" if the URL is not worth timing."""
    address = urlsplit(url)
    try:
        match = resolve(address.path)
    except Resolver404:
        return ""
    if match.view_name.endswith(SKIPPED_VIEWS):
        return ""
    parts = [match.view_name]
    if match.view_name == "wagtail_serve":
        parts.append(_get_page_types().get(address.path, "other"))
    elif match.view_name == "wagtailadmin_pages:edit":
        parts.append(WagtailPage.objects.get(pk=match.kwargs["page_id"]).specific_class.__name__)
    elif _is_staff_url(url) and match.namespace != "wagtailadmin_pages":
        values = [str(value) for name, value in match.kwargs.items() if name != "pk"]
        parts += filter(SCREEN_NAME.fullmatch, values)
    elif extension := re.search(r"\.[a-z]+$", address.path):
        parts.append(extension[0])
    parameters = dict(parse_qsl(address.query))
    parts += [f"{name}={parameters[name]}" for name in MODE_PARAMETERS if name in parameters]
    if "q" in parameters or "name" in parameters:
        parts.append("searched")
    return " ".join(parts)


def _is_for(role: str, url: str) -> bool:
    """Keep each role to its own part of the site, so that public pages are opened only once."""
    if role == PROVIDER:
        return url.startswith(PROVIDER_HOME)
    if role == VISITOR:
        return not _is_staff_url(url)
    return _is_staff_url(url)


def _is_staff_url(url: str) -> bool:
    return url.startswith("/admin/")


@cache
def _get_page_types() -> dict[str, str]:
    """Return the type of each live page, by its path."""
    pages = WagtailPage.objects.live().filter(depth__gt=1).specific(defer=True)
    return {page.get_url_parts()[2]: type(page).__name__ for page in pages}


def list_routes(resolver: URLResolver, prefix: str = "", namespace: str = "") -> Iterator[tuple[str, str]]:
    """Yield each route, as `resolve` gives it, and its name."""
    for entry in resolver.url_patterns:
        route = prefix + str(entry.pattern).removeprefix("^") if prefix else str(entry.pattern)
        if isinstance(entry, URLResolver):
            yield from list_routes(entry, route, f"{namespace}{entry.namespace}:" if entry.namespace else namespace)
        else:
            yield route, namespace + (entry.name or route)


def _read_links(content: bytes) -> list[str]:
    """Return a page's links, with those of the admin's sidebar, which a script draws."""
    if not content.strip():
        return []
    document = lxml.html.fromstring(content)
    sidebar = "".join(document.xpath("//script[@id='wagtail-sidebar-props']/text()"))
    return [*map(json.loads, re.findall(r'"url": ("[^"]+")', sidebar)), *document.xpath(LINKS)]


def _keep_on_site(page_url: str, links: list[str]) -> list[str]:
    site = f"http://{HOST}"
    urls = [urldefrag(urljoin(site + page_url, link)).url for link in links]
    return [url.removeprefix(site) for url in urls if url.startswith(f"{site}/")]
