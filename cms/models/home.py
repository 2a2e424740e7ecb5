"""The home page."""

import json
from typing import Any

from django.conf import settings
from django.core.serializers.json import DjangoJSONEncoder
from django.db import models
from django.http import Http404, HttpRequest
from wagtail.admin.panels import FieldPanel, PageChooserPanel
from wagtail.models import Page
from wagtail.url_routing import RouteResult

from localoffer.cards.sessions import present_dated_session
from localoffer.schedules.school_calendar import school_calendar
from localoffer.topics.availability import get_search_hint
from localoffer.whats_on.selectors import get_week_highlights
from search.lib.request_cache import request_cache_scope
from signpost import settable_clock
from signpost.blocks import ContentField
from signpost.caching.lookups import cache_until_changed
from signpost.caching.page_tree import get_page_tree
from signpost.pages.base import BasePage

MAX_HIGHLIGHTS = 4
_MAX_TOPICS = 6
DEFAULT_HINT = "For example: swimming on Saturdays, help with sleep, how to ask for an EHC plan"


class HomePage(BasePage):
    """The home page. Search and browse links are fixed; editors add their own content below them."""

    template = "cms/home.html"
    max_count = 1
    parent_page_types = ["wagtailcore.Page"]
    is_searchable = False
    is_always_linked = True

    heading = models.CharField(
        max_length=120, default="Help for children and young people with special educational needs or disabilities"
    )
    example = models.CharField("search hint", max_length=160, default=DEFAULT_HINT)
    start_page = models.ForeignKey(
        Page,
        verbose_name="“Start here” page",
        null=True,
        blank=True,
        on_delete=models.SET_NULL,
        related_name="+",
        help_text="For families who are new to SEND. Until you choose a public page, they are invited to contact you.",
    )
    body = ContentField(blank=True, help_text="Shown at the end of the page.")

    content_panels = [
        *Page.content_panels,
        FieldPanel("heading"),
        FieldPanel(
            "example", help_text="Until you change this, the page shows only examples that your site can answer."
        ),
        PageChooserPanel("start_page", ["cms.StandardPage", "localoffer.GuidePage", "localoffer.TopicPage"]),
        FieldPanel("body"),
    ]

    class Meta:
        verbose_name = "home page"

    def route(self, request: HttpRequest, path_components: list[str]) -> RouteResult:
        """Look for an English page first, then for a translation under a language prefix such as /pl/."""
        try:
            return super().route(request, path_components)
        except Http404:
            code = path_components[0] if path_components else ""
            if code not in settings.TRANSLATION_LANGUAGES:
                raise
            translated_home = self.get_translations().filter(locale__language_code=code).first()
            if translated_home is None:
                raise
            return Page.route(translated_home, request, path_components[1:])

    @request_cache_scope()
    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        context: dict[str, Any] = super().get_context(request, *args, **kwargs)
        highlights = get_week_highlights(settable_clock.now(), school_calendar(), limit=MAX_HIGHLIGHTS)
        return context | {
            "hint": get_search_hint() if self.example == DEFAULT_HINT else self.example,
            "start_url": self._get_start_url(),
            "max_topics": _MAX_TOPICS,
            "this_week": [present_dated_session(session) for session in highlights],
            "body": self._get_body_html(),
        }

    def _get_start_url(self) -> str:
        tree = get_page_tree()
        page = tree.by_pk.get(self.start_page_id)
        return page.get_path() if page and page.live and not tree.is_restricted(page) else ""

    def _get_body_html(self) -> str:
        """Live blocks depend on the date and the search index, so a body that has one is not cached."""
        blocks = list(self.body.get_prep_value())
        if any(block["type"] in settings.LIVE_BLOCKS for block in blocks):
            return str(self.body)
        return _render_body(json.dumps(blocks, cls=DjangoJSONEncoder))


@cache_until_changed
def _render_body(blocks_json: str) -> str:
    """Keyed on the content, so a preview shows its draft."""
    return str(HomePage._meta.get_field("body").to_python(blocks_json))
