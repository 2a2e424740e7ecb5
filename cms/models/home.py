"""The home page and its five main navigation links, which use the search page's public parameters."""

import json
from dataclasses import dataclass
from typing import Any
from urllib.parse import urlencode

from django.conf import settings
from django.core.serializers.json import DjangoJSONEncoder
from django.db import models
from django.http import Http404, HttpRequest
from django.urls import reverse
from wagtail.admin.panels import FieldPanel
from wagtail.models import Page
from wagtail.url_routing import RouteResult

from localoffer.feedback.selectors import get_latest_change
from localoffer.listings.sessions import count_listings_this_week, get_weekend_sessions, group_by_day
from localoffer.schedules.school_calendar import school_calendar
from localoffer.search.browse import get_age_links, get_common_need_links, get_need_area_links
from localoffer.topics.selectors import get_featured_guides, get_topic_pages
from search.lib import dates
from search.lib.request_cache import request_cache_scope
from signpost.blocks import ContentField
from signpost.caching.lookups import cache_until_changed
from signpost.caching.page_tree import CachedPrivacyMixin

SEARCH = "/local-offer/search/"


@dataclass(frozen=True, slots=True)
class NavigationLink:
    """A home page link with a one-line description."""

    text: str
    href: str
    description: str = ""
    count: int | None = None


def _search_url(**filters: str | tuple[str, ...]) -> str:
    return f"{SEARCH}?{urlencode(filters, doseq=True)}"


THINGS_TO_DO = "Clubs, sport, music, days out and holiday activities"
FIXED_LINKS = (
    NavigationLink(
        "Help and advice",
        _search_url(kind=("service", "support_group", "helpline")),
        "Health, therapies, short breaks and people to talk to",
    ),
    NavigationLink(
        "Money, rights and how things work",
        _search_url(topic=("money-and-benefits", "your-rights-and-disagreements", "travel-and-transport")),
        "EHC plans, benefits, travel and what to do if you disagree",
    ),
    NavigationLink(
        "Schools, colleges and childcare",
        _search_url(topic=("schools-and-colleges", "early-years-and-childcare", "alternative-provision")),
        "Nurseries, schools, colleges and alternative provision",
    ),
    NavigationLink(
        "For young people",
        "/local-offer/young-people/",
        "College, work, your own home and having your say",
    ),
)


def get_navigation_links(things_this_week: int) -> tuple[NavigationLink, ...]:
    """Return the five main links. If nothing is on this week, the first leads to all things to do."""
    first = (
        NavigationLink("Things to do this week", reverse("localoffer:whats-on"), THINGS_TO_DO, things_this_week)
        if things_this_week
        else NavigationLink("Things to do", _search_url(topic="things-to-do"), THINGS_TO_DO)
    )
    return (first, *FIXED_LINKS)


MAX_WEEKEND_SESSIONS = 6


class HomePage(CachedPrivacyMixin, Page):
    """The home page. Search and browse links are fixed; editors add their own content below them."""

    template = "cms/home.html"
    max_count = 1
    parent_page_types = ["wagtailcore.Page"]

    heading = models.CharField(
        max_length=120, default="Help for children and young people with special educational needs or disabilities"
    )
    example = models.CharField(
        "search hint",
        max_length=160,
        default="For example: swimming on Saturdays, help with sleep, how to ask for an EHC plan",
    )
    body = ContentField(blank=True, help_text="Shown below the links to browse by age and need.")

    content_panels = [*Page.content_panels, FieldPanel("heading"), FieldPanel("example"), FieldPanel("body")]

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
        """Add the main links, topics, guides, this weekend's sessions and the latest "You said, we did"."""
        context: dict[str, Any] = super().get_context(request, *args, **kwargs)
        now, calendar = dates.now(), school_calendar()
        this_weekend = get_weekend_sessions(now, calendar, limit=MAX_WEEKEND_SESSIONS)
        return context | {
            "ways_on": get_navigation_links(things_this_week=count_listings_this_week(now, calendar)),
            "ages": get_age_links(),
            "needs": get_common_need_links(),
            "areas": get_need_area_links(),
            "weekend": this_weekend,
            "public_holidays": [day.on for day in group_by_day(this_weekend) if day.is_public_holiday],
            "last_change": get_latest_change(),
            "topics": get_topic_pages(),
            "guides": get_featured_guides(),
            "body": self._get_body_html(),
        }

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
