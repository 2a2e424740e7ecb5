"""Find a page's translations, and the translations and easy read versions of a governed document."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.conf import settings
from django.db import DatabaseError
from django.http import HttpRequest
from django.urls import reverse
from django.utils.text import capfirst
from django.utils.translation import get_language_info
from wagtail.models import Page
from wagtail.query import PageQuerySet

from cms.models import StandardPage
from governance.models import Edition
from search.lib.language_codes import ENGLISH, from_locale
from signpost.caching.dependencies import depend_on_result
from signpost.caching.lookups import cache_until_changed
from signpost.caching.page_tree import PageNode, filter_public, get_language_codes, get_page_tree
from signpost.pages.base import BasePage, get_option, get_page_types


@dataclass(frozen=True, slots=True)
class Language:
    code: str
    name: str
    own_name: str
    direction: str

    @property
    def query_code(self) -> str:
        """The code that search gives to a query in this language."""
        return from_locale(self.code)


@dataclass(frozen=True, slots=True)
class Version:
    """A public page and the language that it is written in."""

    page: Page
    language: Language
    url: str
    full_url: str

    @property
    def label(self) -> str:
        """A short name for an edition's Easy Read or translation, such as “Easy Read” or “Polski”."""
        if self.language.code == ENGLISH:
            return "Easy Read" if self.page.is_easy_read else self.page.title
        name = capfirst(self.language.own_name)
        return f"{name} (Easy Read)" if self.page.is_easy_read else name


def is_english(page: Page) -> bool:
    return get_language_codes()[page.locale_id] == settings.LANGUAGE_CODE


def can_translate(page: Page) -> bool:
    return get_option(page.specific_class, "is_translatable") and is_english(page)


def language_of(page: Page) -> Language:
    return _get_language(ENGLISH if is_english(page) else get_language_codes()[page.locale_id])


def _get_language(code: str) -> Language:
    info = get_language_info(code)
    return Language(info["code"], info["name"], info["name_local"], "rtl" if info["bidi"] else "ltr")


def translation_language(page: object) -> Language | None:
    """Return the language of a translated page, or None for anything else that a template calls `page`."""
    if isinstance(page, BasePage) and page.is_translatable and page.locale_id and not is_english(page):
        return language_of(page)
    return None


def language_versions(page: object, request: HttpRequest | None) -> list[Version]:
    """Return the page in each published language, English first, or nothing if there is no other language."""
    if not (isinstance(page, BasePage) and page.is_translatable):
        return []
    tree = get_page_tree()
    translations = tree.get_translations(tree.by_pk[page.pk]) if page.pk in tree.by_pk else []
    others = [
        Page(id=node.pk, url_path=node.url_path, locale_id=node.locale_id)
        for node in translations
        if node.pk != page.pk and _is_published(node)
    ]
    versions = _versions([page, *others], request) if others else []
    return sorted(versions, key=lambda version: (version.language.code != "en", version.language.name))


@cache_until_changed
def pages_by_language() -> dict[Language, list[PageNode]]:
    """Return the public translations in each language that has any, with top-level pages first."""
    tree = get_page_tree()
    codes = get_language_codes()
    pages: dict[Language, list[PageNode]] = {}
    for node in sorted(tree.nodes, key=lambda node: len(node.path)):
        is_translation = codes[node.locale_id] != settings.LANGUAGE_CODE
        if is_translation and get_option(node.specific_class, "is_translatable") and _is_published(node):
            pages.setdefault(_get_language(codes[node.locale_id]), []).append(node)
    return dict(sorted(pages.items(), key=lambda item: item[0].name))


@depend_on_result
@cache_until_changed
def _list_languages() -> list[Language]:
    return list(pages_by_language())


def language_links(versions: Iterable[Version], path: str) -> list[tuple[Language, str]]:
    """Return each of the site's languages with its URL, which is empty for the language of the page at `path`."""
    try:
        languages = _list_languages()
    except DatabaseError:
        return []  # Error pages use the header too.
    if not languages:
        return []
    english = _get_language(ENGLISH)
    lists = {language: reverse("language_pages", args=[language.code]) for language in languages}
    current = next(
        (language for language in languages if path.startswith((lists[language], f"/{language.code}/"))), english
    )
    urls = {english: "/", **lists, **{version.language: version.url for version in versions}, current: ""}
    return list(urls.items())


def _is_published(node: PageNode) -> bool:
    return node.live and not node.alias_of_id and not get_page_tree().is_restricted(node)


def document_versions(edition: Edition | int, request: HttpRequest | None) -> list[Version]:
    """Return an edition's public Easy Reads, and then its translations."""
    pages = _public(StandardPage.objects.filter(edition=edition)).defer_streamfields()
    versions = _versions(pages, request)
    return sorted(versions, key=lambda version: (not version.page.is_easy_read, version.language.name))


def public_translations() -> PageQuerySet:
    translatable = Page.objects.type(*get_page_types("is_translatable"))
    pages = _public(translatable.exclude(locale__language_code=settings.LANGUAGE_CODE))
    return pages.order_by("path").specific(defer=True)


def _public(pages: PageQuerySet) -> PageQuerySet:
    return filter_public(pages.filter(alias_of=None))


def _versions(pages: Iterable[Page], request: HttpRequest | None) -> list[Version]:
    return [Version(page, language_of(page), page.get_url(request), page.get_full_url(request)) for page in pages]
