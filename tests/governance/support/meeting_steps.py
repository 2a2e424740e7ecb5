"""Check that a meeting's page and the home page say the same about what happens next."""

from collections.abc import Callable

from bs4 import BeautifulSoup
from django.utils import timezone

from governance.admin.next_steps.meetings import list_steps
from governance.admin.record_urls import get_detail_url
from governance.models import Meeting, Person


def assert_pages_agree(meeting: Meeting, person: Person, get_html: Callable[[str], str]) -> None:
    """Compare the pages as `person` sees them. `get_html` fetches a path with their account."""
    steps = list_steps(meeting)
    page = BeautifulSoup(get_html(get_detail_url(meeting)), "html.parser")
    assert [title.text for title in page.select("[data-step-title]")] == [step.title for step in steps]

    home = BeautifulSoup(get_html("/admin/"), "html.parser")
    tasks = [(task.a["href"], task.text) for task in home.select(".home-tasks li") if task.a]
    on_home = [step for step in steps if any(url == step.url and step.title in text for url, text in tasks)]
    assert on_home == [step for step in steps if step.is_task_for(person, timezone.localdate())]

    own = [step for step in steps if person.pk in step.people]
    for link in page.select("a[data-next-step]"):
        assert link["href"] == own[0].url
