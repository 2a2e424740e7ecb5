"""The list of a language's pages."""

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render
from django.views.decorators.http import require_safe

from cms.translations.selectors import pages_by_language


@require_safe
def language_pages(request: HttpRequest, code: str) -> HttpResponse:
    for language, pages in pages_by_language().items():
        if language.code == code:
            return render(request, "cms/language_pages.html", {"language": language, "pages": pages})
    raise Http404
