"""Find one example of each kind of page in the demo, from the URL patterns, the page types and the sidebars."""

from collections import Counter
from dataclasses import dataclass
from http import HTTPStatus
from urllib.parse import urlsplit

from bs4 import BeautifulSoup
from django.conf import settings
from django.contrib.admindocs.views import simplify_regex
from django.contrib.auth import get_user_model
from django.test import Client
from django.urls import get_resolver, resolve, reverse
from wagtail.models import Page

from benchmarks.survey.links import list_routes, list_unlinked_urls
from cms.launch.demo.accounts import ACCOUNTS
from cms.launch.demo.localoffer import providers as demo_providers
from cms.models import StandardPage
from localoffer.models import Provider
from localoffer.providers import auth as provider_auth
from tests.browser.support.urls import PUBLIC
from tests.cms.admin.support import read_links
from tests.crawler import crawl

# A record's links depend on its state, so more than one of each kind is opened.
VISITS = 2
MORE_VISITS = {"governance:decision": 30, "governance:meeting": 20, "governance:printed": 6}
# These URL arguments choose what a page is. The others choose a record.
KIND_ARGUMENTS = ("kind", "document", "page")
NOT_PUBLIC_PAGES = ("/admin/", "/api/", "/documents/", "/health/", "/media/", "/_util/")


@dataclass(frozen=True)
class Example:
    kind: str
    url: str
    session: str


def list_public_routes() -> dict[str, str]:
    """Return the view's name for each path pattern that may be a public page."""
    routes = {simplify_regex(route): name for route, name in list_routes(get_resolver())}
    return {path: name for path, name in routes.items() if _may_be_public_page(path)}


def find_public_pages() -> list[Example]:
    """Return the pages of a visitor, then those that only a signed-in provider or officer has."""
    pages = Page.objects.live().filter(depth__gt=1).specific(defer=True)
    # Standard pages have little in common, so each is a kind of its own.
    page_types = {page.url: page.url if type(page) is StandardPage else type(page).__name__ for page in pages}
    fixed_urls = [path for path in list_public_routes() if "<" not in path and "(" not in path]
    # The crawl starts from the end, so it prefers a search with results to an empty form.
    start = [*page_types, *fixed_urls, *list_unlinked_urls(), *PUBLIC]

    provider = _crawl(_sign_in_as_provider(), start, page_types, within=reverse("localoffer:providers"))
    officer = _crawl(_sign_in(ACCOUNTS[0].email), start, page_types, within="/account/")
    visitor = _crawl(Client(), start, page_types, within="/")
    # A provider's home page is the sign-in form until they sign in.
    provider["localoffer:providers signed-in"] = provider["localoffer:providers"]
    return list((provider | officer | visitor).values())


def _crawl(client: Client, start: list[str], page_types: dict[str, str], *, within: str) -> dict[str, Example]:
    """Return the longest page seen of each kind, which has the most to go wrong."""
    session = _get_session(client)
    visits: Counter[str] = Counter()

    def should_visit(url: str) -> bool:
        if not url.startswith(within) or not _may_be_public_page(urlsplit(url).path):
            return False
        kind = _get_kind(url, page_types)
        visits[kind] += 1
        view = kind.split()[0]
        return visits[kind] <= MORE_VISITS.get(view, VISITS)

    lengths = {}
    for url, response, html, _ in crawl(client, start, should_visit):
        if html and response.status_code == HTTPStatus.OK:
            lengths[url] = len(html)
    shortest_first = sorted(lengths, key=lengths.__getitem__)
    examples = [Example(_get_kind(url, page_types), url, session) for url in shortest_first]
    return {example.kind: example for example in examples}


def _get_kind(url: str, page_types: dict[str, str]) -> str:
    """Return the page's type, or its view's name followed by the arguments that choose what it shows."""
    path = urlsplit(url).path
    match = resolve(path)
    if match.view_name == "wagtail_serve":
        return f"wagtail_serve {page_types.get(path, path)}"
    choices = [match.kwargs[name] for name in KIND_ARGUMENTS if name in match.kwargs]
    return " ".join([match.view_name, *choices])


def _may_be_public_page(path: str) -> bool:
    return path.endswith("/") and not path.startswith(NOT_PUBLIC_PAGES)


def find_admin_screens() -> list[Example]:
    """Return each role's home page, and once each, the screens that a sidebar or a home page links to."""
    examples = {}
    for account in ACCOUNTS:
        client = _sign_in(account.email)
        session = _get_session(client)
        examples[account.email] = Example("wagtailadmin_home", "/admin/", session)
        for url in filter(_is_admin_screen, read_links(client).values()):
            examples.setdefault(url, Example(_get_kind(url, {}), url, session))
        for url in filter(_is_admin_screen, _read_home_links(client)):
            kind = _get_kind(url, {})
            if all(example.kind != kind for example in examples.values()):
                examples[url] = Example(kind, url, session)
    return list(examples.values())


def _read_home_links(client: Client) -> list[str]:
    home = BeautifulSoup(client.get("/admin/").content, "lxml")
    return [link["href"] for link in home.select(".home-panel a[href]")]


def _is_admin_screen(url: str) -> bool:
    return url.startswith("/admin/") and urlsplit(url).path.endswith("/")


def _sign_in(email: str) -> Client:
    client = Client()
    client.force_login(get_user_model().objects.get(email=email))
    return client


def _sign_in_as_provider() -> Client:
    client = Client()
    session = client.session
    session[provider_auth.SESSION_KEY] = Provider.objects.get(email=demo_providers.EMAIL).pk
    session.save()
    return client


def _get_session(client: Client) -> str:
    cookie = client.cookies.get(settings.SESSION_COOKIE_NAME)
    return cookie.value if cookie else ""
