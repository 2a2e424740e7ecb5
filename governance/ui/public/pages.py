"""Render a public page's own content once, and put each reader's header, alerts and footer around it."""

from collections.abc import Callable
from copy import deepcopy
from dataclasses import dataclass
from datetime import date
from functools import wraps
from typing import Any, TypeAlias

from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.template.loader import get_template
from django.utils import timezone
from django.views.decorators.http import require_safe

from governance.ui.public import glossary
from governance.ui.public.cache import cache_as_public


@dataclass(frozen=True, slots=True)
class Content:
    """The HTML of a page's blocks, and the committee terms that it uses."""

    title: str
    page_id: str
    before_main: str
    main: str
    terms: list[tuple[str, str]]


ContentView: TypeAlias = Callable[..., Content | HttpResponse]


def render_content(template_name: str, context: dict[str, Any]) -> Content:
    """Render a template that extends governance/content.html."""
    template: Any = get_template(template_name)
    blocks = template.template.make_module(context)
    terms = glossary.list_terms(blocks.main_html)
    return Content(blocks.title_html, blocks.page_id_html, blocks.before_main_html, blocks.main_html, terms)


def public_page(*parameters: str) -> Callable[[ContentView], Callable[..., HttpResponse]]:
    """Make a view of a function that returns `Content` or a redirect, and cache that until it changes.

    The function is not given the request, so it cannot depend on who is reading. Its arguments come from the URL's
    path, and from the query string's `parameters`, which must be choices and never free text. It may read the date
    freely, and the time of day through `has_passed`.
    """

    def decorate(function: ContentView) -> Callable[..., HttpResponse]:
        @require_safe
        @wraps(function)
        def view(request: HttpRequest, **from_path: Any) -> HttpResponse:
            from_query = {name: request.GET[name] for name in parameters if name in request.GET}
            result = _load(function, timezone.localdate(), **from_path, **from_query)
            if isinstance(result, HttpResponse):
                return deepcopy(result)  # middleware adds this reader's cookies to it
            return render(request, "governance/page.html", {"cached_content": result})

        return view

    return decorate


@cache_as_public
def _load(function: ContentView, today: date, /, **arguments: Any) -> Content | HttpResponse:
    """All pages share this cache, and so its limit on memory. `today` is part of the key."""
    return function(**arguments)
