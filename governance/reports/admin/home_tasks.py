"""The clerk's task to attach a briefing note."""

from collections.abc import Iterator

from django.urls import reverse

from governance.reports.selectors import list_notes_with_clerk
from governance.ui.home_tasks import Officer, Task


def get_tasks(officer: Officer) -> Iterator[Task]:
    """Find the briefing notes that are waiting for a clerk to attach them."""
    if not officer.clerked:
        return
    for note in list_notes_with_clerk(officer.clerked):
        url = reverse("governance_reports:detail", args=[note.pk])
        context = f"{note.title}, for the {note.body}"
        yield Task(
            note.sent_on or officer.on, "Attach a briefing note to an agenda", "Open note", note, url, context=context
        )
