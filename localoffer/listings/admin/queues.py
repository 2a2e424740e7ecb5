"""The queues of questions that editors answer one at a time, and what their screens share."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.views.generic import TemplateView
from wagtail.admin import messages

from localoffer.listings.access.selectors import count_waiting_venues, find_next_venue
from localoffer.schedules.unsure import count_unsure_listings, find_next_session
from localoffer.ui.views import BaseAdminView
from signpost.screens.action_view import Crumb

INDEX_TITLE = "Check times and access"


@dataclass(frozen=True, slots=True)
class Queue:
    """`count` takes an optional source's name. `find_next` returns the key of the question after the one given."""

    title: str
    icon: str
    noun: str
    summary: str
    permission: str
    start_url_name: str
    question_url_name: str
    count: Callable[..., int]
    find_next: Callable[..., Any]
    plural: str = "listings"

    def get_question_url(self, key: Any) -> str:
        return reverse(self.question_url_name, args=[key])

    def get_next_url(self, after: Any = None, **filters: Any) -> str:
        """Return the URL of the next question. The last one leads to the index, which counts any that were skipped."""
        if key := self.find_next(after, **filters):
            return self.get_question_url(key)
        return reverse("check_times:index")

    def start(self, request: HttpRequest, **filters: Any) -> HttpResponse:
        return redirect(self.get_next_url(**filters))


TIMES = Queue(
    title="Check times",
    icon="time",
    noun="listing",
    summary="times to check. Those sessions are not in What’s on yet.",
    permission="localoffer.change_service",
    start_url_name="check_times:start",
    question_url_name="check_times:question",
    count=count_unsure_listings,
    find_next=find_next_session,
)
ACCESS = Queue(
    title="Check access and booking",
    icon="site",
    noun="venue or listing",
    summary="access or booking to check. Families see no suggestion until you confirm it.",
    permission="localoffer.change_location",
    start_url_name="check_times:start_access",
    question_url_name="check_times:access",
    count=count_waiting_venues,
    find_next=find_next_venue,
    plural="venues or listings",
)
QUEUES = (TIMES, ACCESS)


class QuestionView(BaseAdminView, TemplateView):
    """One question, whose key is the URL's `pk`."""

    queue: Queue

    def get_page_title(self) -> str:
        return self.queue.title

    def get_header_icon(self) -> str:
        return self.queue.icon

    def get_crumbs(self) -> list[Crumb]:
        return [(INDEX_TITLE, reverse("check_times:index"))]

    def get_next_url(self) -> str:
        return self.queue.get_next_url(self.kwargs["pk"])

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(waiting=self.queue.count(), skip_url=self.get_next_url(), **kwargs)

    def report_saved(self, message: str, *, key: Any, edit_url: str, noun: str = "listing") -> None:
        buttons = [
            messages.button(self.queue.get_question_url(key), "Change answer"),
            messages.button(edit_url, f"Edit {noun}"),
        ]
        messages.success(self.request, message, buttons=buttons)
