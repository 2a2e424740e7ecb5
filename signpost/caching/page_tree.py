"""An outline of Wagtail's page tree, read in one query, for routing, menus and links."""

from collections.abc import Iterator
from functools import lru_cache
from typing import Any, NamedTuple

from django.conf import settings
from django.contrib.contenttypes.models import ContentType
from django.db.models import CharField, Q, QuerySet
from django.db.models.functions import Cast
from wagtail.models import Locale, Page, PageViewRestriction, Site, get_page_models
from wagtail.models.sites import SiteRootPath
from wagtail.query import PageQuerySet

from signpost.caching.lookups import cache_until_changed


class PageNode(NamedTuple):
    """The columns of a page, live or not, that place it in the site."""

    pk: int
    path: str
    url_path: str
    slug: str
    title: str
    live: bool
    show_in_menus: bool
    content_type_id: int
    locale_id: int
    alias_of_id: int | None
    translation_id: str

    @property
    def specific_class(self) -> Any:
        return ContentType.objects.get_for_id(self.content_type_id).model_class() or Page

    def get_url(self, current_site: Site | None = None) -> str:
        """Return the URL of a page whose type does not override Wagtail's URLs."""
        return _build_urls(self.url_path, tuple(Site.get_site_root_paths()), current_site)[0]

    def get_path(self) -> str:
        """Return the URL without a host name, even if there are several sites."""
        return _build_urls(self.url_path, tuple(Site.get_site_root_paths()), None)[1]


@lru_cache(maxsize=2048)
def _build_urls(url_path: str, root_paths: tuple[SiteRootPath, ...], current_site: Site | None) -> tuple[str, str]:
    """Return a page's URL and its path. They depend only on the arguments, so they outlast changes to other pages."""
    page = Page(id=0, url_path=url_path)
    parts = page.get_url_parts()
    return page.get_url(current_site=current_site) or "", parts[2] or "" if parts else ""


class PageTree:
    """Every page, in tree order."""

    def __init__(self, nodes: list[PageNode]) -> None:
        self.nodes = nodes
        self.by_pk = {node.pk: node for node in nodes}
        self.by_url_path = {node.url_path: node for node in nodes}
        self.by_path = {node.path: node for node in nodes}

    def get_translations(self, node: PageNode) -> list[PageNode]:
        """Return the page in every locale, including its own."""
        return [other for other in self.nodes if other.translation_id == node.translation_id]

    def get_public(self, *types: type[Page]) -> list[PageNode]:
        """Return the live English pages of exactly these types that have no privacy setting."""
        type_ids = {ContentType.objects.get_for_model(page_type).pk for page_type in types}
        language_codes = get_language_codes()
        return [
            node
            for node in self.nodes
            if node.content_type_id in type_ids
            and node.live
            and language_codes[node.locale_id] == settings.LANGUAGE_CODE
            and not self.is_restricted(node)
        ]

    def is_restricted(self, node: PageNode) -> bool:
        """Return whether a privacy setting applies. As in Wagtail, an alias has those of its source."""
        restricted = get_restricted_page_ids()
        return bool(restricted) and any(
            self.get_source(ancestor).pk in restricted for ancestor in self.get_lineage(node.path)
        )

    def get_lineage(self, path: str) -> Iterator[PageNode]:
        """Return the pages from the root to the one with this tree path."""
        steps = (path[:length] for length in range(Page.steplen, len(path) + 1, Page.steplen))
        return (self.by_path[step] for step in steps if step in self.by_path)

    def get_source(self, node: PageNode) -> PageNode:
        """Return the page that an alias mirrors, or else the page itself."""
        return self.get_source(self.by_pk[node.alias_of_id]) if node.alias_of_id else node


@cache_until_changed
def get_page_tree() -> PageTree:
    ContentType.objects.get_for_models(*get_page_models())  # one query now, instead of one for each type later
    # The key is only compared, and parsing it as a UUID would take longer than the query.
    pages = Page.objects.annotate(translation_id=Cast("translation_key", CharField())).order_by("path")
    return PageTree([PageNode(*row) for row in pages.values_list(*PageNode._fields)])


@cache_until_changed
def get_restricted_page_ids() -> frozenset[int]:
    """Return the pages that have a privacy setting of their own."""
    return frozenset(PageViewRestriction.objects.values_list("page_id", flat=True))


@cache_until_changed
def get_language_codes() -> dict[int, str]:
    """Return the language code of each locale, by ID."""
    return dict(Locale.objects.values_list("pk", "language_code"))


def filter_public(pages: PageQuerySet) -> PageQuerySet:
    """Keep the pages that are live and have no privacy setting."""
    return pages.live().exclude(private_pages_q())


def private_pages_q() -> Q:
    """Match the pages that a privacy setting applies to. Unlike Wagtail's `private_q`, this includes aliases."""
    return sharing_privacy_q(Page.objects.filter(view_restrictions__isnull=False))


def sharing_privacy_q(pages: QuerySet[Page]) -> Q:
    """Match `pages`, their aliases and all that is below them. Not cached, because indexing needs the latest data."""
    condition = Q(pk__in=[])
    while paths := dict(pages.values_list("pk", "path")):
        for path in paths.values():
            condition |= Q(path__startswith=path)
        pages = Page.objects.filter(alias_of__in=list(paths))
    return condition


class CachedPrivacyMixin:
    """Saves the two queries with which Wagtail finds that a page has no privacy settings."""

    pk: Any

    def get_view_restrictions(self) -> Any:
        tree = get_page_tree()
        node = tree.by_pk.get(self.pk)
        if node and not tree.is_restricted(node):
            return PageViewRestriction.objects.none()
        return Page.get_view_restrictions(self)
