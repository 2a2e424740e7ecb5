"""The base class of public pages."""

from typing import Any, Self

from django.http import HttpRequest
from wagtail.fields import RichTextField, StreamField
from wagtail.models import Page, get_page_models

from signpost.caching.page_tree import CachedPrivacyMixin
from signpost.pages.approval import PageApprovalMixin
from signpost.pages.indexing import SkippableIndexingMixin
from signpost.reserved_urls import OrdinaryPageMixin


class BasePage(CachedPrivacyMixin, OrdinaryPageMixin, PageApprovalMixin, SkippableIndexingMixin, Page):
    """A page that follows the site's rules for approval, privacy, URLs and search.

    A page that boards approve is a `GovernedPage` instead, because the public reads its snapshot.
    """

    # The plain text field that introduces the page, in search results, link previews and downloads.
    summary_field = ""
    # The image field that link previews show instead of the site's logo.
    picture_field = ""
    # Whether the public search finds it.
    is_searchable = True
    # An article has a `summary_field` and a `body` of blocks. It can be downloaded, and imported from Word.
    is_article = False
    is_translatable = False
    # Whether the site's own menus or lists lead to it. If not, editors are told when nothing links to it.
    is_always_linked = False
    # Whether it links to its own children, which keeps them out of the header.
    lists_children = False

    class Meta:
        abstract = True

    @property
    def localized(self) -> Self:
        """Keep a link in the language that the editor chose. Wagtail would swap a translation for the English page."""
        page: Self = self if self.is_translatable else super().localized
        return page

    def get_sitemap_urls(self, request: HttpRequest | None = None) -> list[dict[str, Any]]:
        """Give only the date that the page shows. For an undated page, Wagtail would give its latest draft's."""
        return [entry | {"lastmod": self.last_published_at} for entry in super().get_sitemap_urls(request)]

    def get_search_kind(self) -> str:
        """Return its kind of search result, which is one of `search.documents.PAGE_KINDS`."""
        return "page"


def get_option(page_type: type | None, name: str) -> Any:
    """Return one of the attributes that `BasePage` declares. A type with another base has the default."""
    return getattr(page_type, name, getattr(BasePage, name))


def get_page_types(option: str) -> list[type[Page]]:
    """Return the page types for which one of `BasePage`'s attributes, such as "is_article", is true."""
    return [page_type for page_type in get_page_models() if get_option(page_type, option)]


def get_summary(page: Page) -> str:
    name = get_option(type(page), "summary_field")
    return getattr(page, name) if name else ""


def get_rich_fields(page: Page) -> list[StreamField | RichTextField]:
    """Return the page's fields of blocks or rich text."""
    return [field for field in page._meta.concrete_fields if isinstance(field, StreamField | RichTextField)]
