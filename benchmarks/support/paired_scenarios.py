"""The requests and edits of the paired benchmark. They must also work with an earlier release's code."""

from contextlib import suppress

from django.urls import NoReverseMatch, reverse

from benchmarks.support import page_scenarios
from benchmarks.support.page_scenarios import Page, edit_listing, record_decision, record_progress
from benchmarks.support.wsgi_requests import time_request
from cms.models import StrategyPage
from cms.wsgi import application
from governance.models import Meeting
from governance.states import MeetingState

# The row's name, the URL name and the edit.
LISTS = (
    ("places to go", "localoffer:places-to-go", edit_listing),
    ("schools", "localoffer:schools", edit_listing),
    ("all listings", "localoffer:search", edit_listing),
    ("decisions", "governance:decisions", record_decision),
    ("meetings", "governance:meetings", record_decision),
    ("strategies", "governance:documents", record_decision),
    ("measures", "governance:indicators", record_progress),
)


def list_pages() -> list[tuple[str, str, str]]:
    """Return each page's name and URL, and the name of its edit."""
    pages = page_scenarios.list_pages()
    for name, url_name, change in LISTS:
        with suppress(NoReverseMatch):  # the release has no such page
            pages.append(Page(name, reverse(url_name), change))
    meeting = Meeting.objects.filter(state=MeetingState.HELD).latest("pk")
    pages.append(Page("meeting", reverse("governance:meeting", args=[meeting.pk]), record_decision))
    strategy = StrategyPage.objects.live().earliest("pk")
    pages.append(Page("strategy", strategy.get_url_parts()[2], record_progress))
    return [(page.name, page.url, f"{page.change.__module__}:{page.change.__name__}") for page in pages]


def list_searches(is_long: bool) -> list[str]:
    return page_scenarios.list_searches(is_long=is_long)


def time_page(url: str) -> float:
    return time_request(application, url)
