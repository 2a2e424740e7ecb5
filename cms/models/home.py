"""The first page: one question, help in danger, five ways on, what is on this weekend, and what changed after a comment."""

from typing import Any

from django.db import models
from django.http import HttpRequest
from wagtail.admin.panels import FieldPanel
from wagtail.models import Page

from cms.ways_on import ways_on
from localoffer.calendars import school_calendar
from localoffer.front import ages, areas_of_need, first_needs
from localoffer.said_and_done import last_change
from localoffer.whats_on import by_day, each_once, week, weekend
from search import clock, crisis
from search.once import while_answering

SHOWN_OF_A_WEEKEND = 6


class HomePage(Page):
    """The site's first page. Its parts are fixed, so that families find them where they were."""

    template = "cms/home.html"
    max_count = 1
    parent_page_types = ["wagtailcore.Page"]

    heading = models.CharField(
        max_length=120, default="Help for children and young people with special educational needs or disabilities"
    )
    example = models.CharField(
        "example under the search box",
        max_length=160,
        default="For example: swimming near CV6, help with sleep, how to ask for an EHC plan",
    )

    content_panels = [*Page.content_panels, FieldPanel("heading"), FieldPanel("example")]

    class Meta:
        verbose_name = "home page"

    @while_answering()
    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        """The page with its ways on, what is on, what changed last after a comment, and whom to call in danger."""
        context: dict[str, Any] = super().get_context(request, *args, **kwargs)
        now, calendar = clock.now(), school_calendar()
        days = week(now, calendar)
        this_week = (session for day in days for session in day.sessions)
        this_weekend = weekend(days, now.date())[:SHOWN_OF_A_WEEKEND]
        return context | {
            "ways_on": ways_on(things_this_week=len(tuple(each_once(this_week)))),
            "ages": ages(),
            "needs": first_needs(),
            "areas": areas_of_need(),
            "weekend": this_weekend,
            "public_holidays": [day.on for day in by_day(this_weekend) if day.is_public_holiday],
            "last_change": last_change(),
            "crisis_contacts": crisis.contacts(),
        }
