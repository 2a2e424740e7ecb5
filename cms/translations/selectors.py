"""Find a page's translations, and the translations and easy read versions of a governed document."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.conf import settings
from django.http import HttpRequest
from django.utils.translation import get_language_info
from wagtail.models import Page
from wagtail.query import PageQuerySet

from cms.models import StandardPage
from governance.ledger import visibility
from governance.models import Document
from localoffer.models import GuidePage
from signpost.caching.page_tree import get_language_codes, get_page_tree

TRANSLATABLE_TYPES = (StandardPage, GuidePage)


@dataclass(frozen=True, slots=True)
class Language:
    code: str
    name: str
    own_name: str
    direction: str


@dataclass(frozen=True, slots=True)
class Version:
    """A public page and the language that it is written in."""

    page: Page
    language: Language
    url: str
    full_url: str


def is_english(page: Page) -> bool:
    return get_language_codes()[page.locale_id] == settings.LANGUAGE_CODE


def can_translate(page: Page) -> bool:
    return issubclass(page.specific_class or Page, TRANSLATABLE_TYPES) and is_english(page)


def language_of(page: Page) -> Language:
    info = get_language_info("en" if is_english(page) else get_language_codes()[page.locale_id])
    return Language(info["code"], info["name"], info["name_local"], "rtl" if info["bidi"] else "ltr")


def translation_language(page: object) -> Language | None:
    """Return the language of a translated page, or None for anything else that a template calls `page`."""
    if isinstance(page, TRANSLATABLE_TYPES) and page.locale_id and not is_english(page):
        return language_of(page)
    return None


def language_versions(page: object, request: HttpRequest | None) -> list[Version]:
    """Return the page in each published language, English first, or nothing if there is no other language."""
    if not isinstance(page, TRANSLATABLE_TYPES):
        return []
    tree = get_page_tree()
    translations = tree.get_translations(tree.by_pk[page.pk]) if page.pk in tree.by_pk else []
    others = [
        Page(id=node.pk, url_path=node.url_path, locale_id=node.locale_id)
        for node in translations
        if node.pk != page.pk and node.live and not node.alias_of_id and not tree.is_restricted(node)
    ]
    versions = _versions([page, *others], request) if others else []
    return sorted(versions, key=lambda version: (version.language.code != "en", version.language.name))


def document_versions(document: Document, request: HttpRequest | None) -> list[Version]:
    return _versions(_public(StandardPage.objects.filter(version_of=document)), request)


def is_public_document(document: Document) -> bool:
    return visibility.public_documents().filter(pk=document.pk).exists()


def public_translations() -> PageQuerySet:
    pages = _public(Page.objects.type(*TRANSLATABLE_TYPES).exclude(locale__language_code=settings.LANGUAGE_CODE))
    return Page.objects.filter(pk__in=[page.pk for page in pages]).order_by("path").specific(defer=True)


def _public(pages: PageQuerySet) -> list[Page]:
    """Unlike `PageQuerySet.public`, this also applies the privacy settings of a parent that is an alias."""
    published = pages.live().filter(alias_of=None)
    return [page for page in published if not page.get_view_restrictions().exists()]


def _versions(pages: Iterable[Page], request: HttpRequest | None) -> list[Version]:
    return [Version(page, language_of(page), page.get_url(request), page.get_full_url(request)) for page in pages]
