"""The editors' screens and tasks for calendars."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from django.urls import URLPattern, path, reverse
from wagtail.admin.ui.tables import Column

from localoffer.calendars import actions
from localoffer.calendars.forms import FeedForm
from localoffer.calendars.presenters import get_feeds, list_dates, list_facts
from localoffer.models import CalendarFeed
from localoffer.ui.home_tasks import build_task, cache_tasks, describe_count
from localoffer.ui.views import ListingActionView, WorkListViewSet, WorkTitleColumn
from signpost.home.tasks import Group, TaskRow
from signpost.screens.action_view import ActionView, Crumb

FOLLOW = "Follow a calendar"


class FollowView(ListingActionView):
    form_class = FeedForm
    template_name = "localoffer/admin/calendars/follow.html"
    page_title = FOLLOW
    header_icon = "calendar"
    button = "Preview dates"
    success_message = ""

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"service": self.object}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(feeds=get_feeds(self.object), **kwargs)

    def run(self, **values: Any) -> CalendarFeed:
        return actions.add_feed(**values)

    def get_success_url(self) -> str:
        return reverse("calendars:review", args=[self.result.pk])


class FeedActionView(ActionView):
    model = CalendarFeed
    subject = "feed"
    header_icon = "calendar"

    def get_crumbs(self) -> list[Crumb]:
        return [("Calendars", reverse("calendars:index"))]


class ReviewView(FeedActionView):
    template_name = "localoffer/admin/calendars/review.html"
    page_title = "{object}"
    action = staticmethod(actions.approve_feed)
    success_message = "The dates are published, and will be updated every night."

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(facts=list_facts(self.object), dates=list_dates(self.object), **kwargs)


class RemoveView(FeedActionView):
    page_title = "Remove calendar"
    intro = "The session will show the days and times that were typed in, so check them. We will tell the provider."
    action = staticmethod(actions.remove_feed)
    success_message = "Calendar removed."


class CalendarViewSet(WorkListViewSet):
    model = CalendarFeed
    icon = "calendar"
    list_select_related = ["session__service", "session__service_at_location__service"]
    list_display = [
        WorkTitleColumn("service", label="Listing", url_name="calendars:review"),
        Column("status", label="Status"),
    ]

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("", self.index_view, name="index"),
            path("results/", self.index_results_view, name="index_results"),
            path("<int:pk>/", self.construct_view(ReviewView), name="review"),
            path("<int:pk>/remove/", self.construct_view(RemoveView), name="remove"),
        ]


@cache_tasks
def find_tasks(today: date) -> Iterator[TaskRow]:
    url = reverse("calendars:index")
    if count := CalendarFeed.objects.filter(approved_on=None).count():
        context = describe_count(count, "calendar", "awaiting approval")
        yield build_task(Group.DUE_SOON, "Approve providers’ calendars", context, "View calendars", url)
    if count := CalendarFeed.objects.exclude(problem="").count():
        context = describe_count(count, "calendar", "not updating")
        yield build_task(Group.DUE_SOON, "Ask providers to fix their calendars", context, "View calendars", url)
