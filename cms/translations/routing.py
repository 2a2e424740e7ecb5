"""Serve translations under a language prefix, such as /pl/, and leave English URLs as they are.

Django's LocaleMiddleware is not used. It would read an English URL such as /it-support/ as Italian, and would
translate dates and form errors in the parts of a page that stay in English.
"""

from typing import Any

from django.conf import settings
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import LocalePrefixPattern, URLResolver
from django.utils.translation import get_language
from wagtail import urls as wagtail_urls
from wagtail.models import Page

from cms.translations.selectors import TRANSLATABLE_TYPES, is_english


class LanguagePrefixPattern(LocalePrefixPattern):
    """Adds the prefix when Wagtail builds a page's URL. `HomePage.route` reads it from a request."""

    @property
    def language_prefix(self) -> str:
        language = get_language() or ""
        for code in (language, language.partition("-")[0]):
            if code in settings.TRANSLATION_LANGUAGES:
                return f"{code}/"
        return ""

    def match(self, path: str) -> tuple[str, tuple[()], dict[str, Any]]:
        return path, (), {}


def page_urls() -> URLResolver:
    return URLResolver(LanguagePrefixPattern(), wagtail_urls.urlpatterns)


def redirect_untranslated(page: Page, request: HttpRequest, *args: Any) -> HttpResponse | None:
    """Redirect to the English page from an alias that exists only to be the parent of a translation."""
    if is_english(page):
        return None
    if isinstance(page, TRANSLATABLE_TYPES) and not page.alias_of_id:
        return None
    original = page.get_translations().live().filter(locale__language_code=settings.LANGUAGE_CODE).first()
    if original is None:
        raise Http404
    return redirect(original.get_url(request))
