"""Find one example of each kind of page in the demo, from the URL patterns, the page types and the sidebars."""

from collections import Counter
from http import HTTPStatus
from pathlib import PurePath
from urllib.parse import urlsplit

from django.apps import apps
from django.contrib.auth import get_user_model
from django.test import Client
from django.urls import get_resolver, resolve, reverse
from wagtail.models import Page

from cms.demo.accounts import ACCOUNTS
from localoffer.models import Comment, Provider
from localoffer.providers import auth as provider_auth
from tests.browser.support.urls import ERROR_PAGES, PUBLIC
from tests.cms.admin.support import read_links
from tests.cms.support.admin_urls import list_patterns
from tests.crawler import crawl

# A record's links depend on its state, so several of each kind are opened.
VISITS = 4
# These URL arguments choose what a page is. The others choose a record.
KIND_ARGUMENTS = ("kind", "document", "page")
NOT_PUBLIC_PAGES = ("/admin/", "/api/", "/documents/", "/health/", "/media/", "/_util/")


def find_public_pages(client: Client) -> dict[str, str]:
    """Return the URL of one page of each kind: the longest one seen, which has the most to go wrong."""
    page_types = {page.url: type(page).__name__ for page in Page.objects.live().filter(depth__gt=1).specific(defer=True)}
    visits: Counter[str] = Counter()

    def get_kind(url: str) -> str:
        path = urlsplit(url).path
        match = resolve(path)
        if match.view_name == "wagtail_serve":
            return page_types.get(path, path)
        choices = [match.kwargs[name] for name in KIND_ARGUMENTS if name in match.kwargs]
        return " ".join([match.view_name, *choices])

    def should_visit(url: str) -> bool:
        if not _may_be_public_page(urlsplit(url).path):
            return False
        kind = get_kind(url)
        visits[kind] += 1
        return visits[kind] <= VISITS

    # The crawl starts at the end, where the forms are already filled in.
    start = [*page_types, *_list_fixed_urls(), *_list_emailed_urls(), *PUBLIC]
    longest: dict[str, tuple[int, str]] = {}
    for url, response, html, _ in crawl(client, list(dict.fromkeys(start)), should_visit):
        if html and response.status_code == HTTPStatus.OK:
            kind = get_kind(url)
            longest[kind] = max(longest.get(kind, (0, "")), (len(html), url))
    return {kind: url for kind, (_, url) in longest.items()}


def _may_be_public_page(path: str) -> bool:
    is_download = not path.endswith("/") and PurePath(path).suffix
    return not is_download and not path.startswith(NOT_PUBLIC_PAGES)


def _list_fixed_urls() -> list[str]:
    return [reverse(name) for name, _, arguments in list_patterns(get_resolver(), "", ()) if not arguments and not _.pattern.regex.groups]


def _list_emailed_urls() -> list[str]:
    """Return the private pages of people who have no account."""
    models = [model for model in apps.get_models() if hasattr(model, "get_private_url")]
    urls = [row.get_private_url() for model in models for row in model.objects.order_by("-pk")[:VISITS]]
    return [*urls, Comment.objects.earliest("pk").get_own_url()]


def sign_in_as_provider() -> Client:
    client = Client()
    session = client.session
    session[provider_auth.SESSION_KEY] = Provider.objects.get(email="provider@example.org").pk
    session.save()
    return client


def find_sidebar_screens() -> dict[str, list[str]]:
    """Return the screens to open, by each demo account's email address. A screen is listed for only one of them."""
    screens = {}
    seen = set()
    for account in ACCOUNTS:
        client = Client()
        client.force_login(get_user_model().objects.get(email=account.email))
        urls = {url for url in read_links(client).values() if url.startswith("/admin/")}
        # Each role's home page is different.
        screens[account.email] = sorted(urls - seen | {"/admin/"})
        seen |= urls
    return screens
