"""Open Graph and schema.org data for the page being rendered. It never includes a query or a private URL."""

from dataclasses import dataclass
from typing import Any
from urllib.parse import urljoin

from django.conf import settings
from django.http import HttpRequest
from django.utils.encoding import escape_uri_path
from jinja2 import pass_context
from jinja2.runtime import Context
from markupsafe import Markup
from wagtail.images.models import AbstractImage
from wagtail.images.shortcuts import get_rendition_or_not_found
from wagtail.models import Page

from cms.models import SiteSettings
from governance.documents.pages import GovernedPage
from signpost.pages.base import BasePage, get_option, get_summary

DEFAULT_DESCRIPTION = (
    "Support, services and things to do for children and young people with special educational needs and disabilities."
)
# JPEG, because not every app that shows a preview reads WebP.
PREVIEW_RENDITION = "max-1200x1200|format-jpeg"


@dataclass(frozen=True, slots=True)
class PageMetadata:
    """`path` is empty for a page whose URL must not be repeated. `url` is also empty if there is a query string."""

    title: str
    description: str = DEFAULT_DESCRIPTION
    path: str = ""
    url: str = ""
    image: str = ""
    type: str = "website"
    schema: dict[str, Any] | None = None


@pass_context
def page_metadata(context: Context, site: SiteSettings, title: Markup, head: Markup) -> PageMetadata:
    """Describe the page from its rendered `title` and `head` blocks."""
    request = context.get("request")
    page = context.get("page")
    page = page if isinstance(page, Page) else None
    image = urljoin(settings.SITE_URL, site.header_logo.url) if site.header_logo else ""
    if request is None or 'content="noindex"' in head or not _has_public_path(request, page):
        return PageMetadata(site.site_name, image=image)
    path = escape_uri_path(request.path)
    has_fixed_title = page is not None or "listing" in context
    if not has_fixed_title and (request.GET or request.method == "POST"):
        return PageMetadata(site.site_name, path=path, image=image)  # the title may repeat what the visitor typed
    name = Markup(title).striptags()  # noqa: S704 (only converted to plain text)
    url = settings.SITE_URL + path
    description = _describe(page) or next(iter(getattr(context.get("listing"), "description", ())), DEFAULT_DESCRIPTION)
    if picture := _find_picture(page, context.get("listing")):
        image = urljoin(settings.SITE_URL, get_rendition_or_not_found(picture, PREVIEW_RENDITION).url)
    if isinstance(page, BasePage) and page.is_article:
        article: dict[str, Any] = {"@type": "Article", "headline": name, "description": description, "url": url}
        article["publisher"] = _council(site)
        if page.last_published_at:
            article["dateModified"] = page.last_published_at.date().isoformat()
        return PageMetadata(name, description, path, url, image, "article", _with_context(article))
    website = {"@type": "WebSite", "name": site.site_name, "url": url, "publisher": _council(site)}
    return PageMetadata(name, description, path, url, image, schema=_with_context(website) if path == "/" else None)


def _has_public_path(request: HttpRequest, page: Page | None) -> bool:
    """Return False for previews, links with a token, and paths that match no page (which may be a mistyped token)."""
    match = request.resolver_match
    if match is None or getattr(request, "is_preview", False) or "token" in match.kwargs:
        return False
    return page is not None or match.url_name != "wagtail_serve"


def _describe(page: Page | None) -> str:
    if page is None or isinstance(page, GovernedPage):  # a governed page's fields may hold unapproved text
        return ""
    return str(page.search_description or get_summary(page))


def _find_picture(page: Page | None, listing: object) -> AbstractImage | None:
    if field := get_option(type(page), "picture_field"):
        return getattr(page, field)
    return getattr(listing, "photo", None)


def _council(site: SiteSettings) -> dict[str, str]:
    details = {"name": site.council_name, "telephone": site.contact_phone, "email": site.contact_email}
    return {"@type": "GovernmentOrganization"} | {key: value for key, value in details.items() if value}


def _with_context(item: dict[str, Any]) -> dict[str, Any]:
    return {"@context": "https://schema.org"} | item
