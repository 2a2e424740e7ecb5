"""Tasks about erasure, disposal, takedowns and legal holds."""

from collections.abc import Iterator
from datetime import date, timedelta

from django.urls import reverse
from django.utils import timezone

from governance.core import permissions
from governance.meetings import papers
from governance.models import ErasureRequest, Paper, Person, Post
from governance.privacy.actions import dispose, erase
from governance.privacy.erasure import scope as erasure_scope
from governance.ui.home_tasks import Officer, Task
from signpost.home.tasks import Group

TAKEDOWN_LISTED_FOR = timedelta(days=14)


def get_tasks(officer: Officer) -> Iterator[Task]:
    if not officer.posts.isdisjoint(permissions.INFORMATION_POSTS):
        yield from erasure_tasks(officer.person)
        yield from legal_hold_tasks(officer.person, officer.on)
    if Post.MONITORING_OFFICER in officer.posts:
        yield from takedown_tasks(officer.on)


def erasure_tasks(person: Person) -> Iterator[Task]:
    """Find disposal and erasure requests that need a second officer's approval."""
    requests = erase.pending_requests_for(person)
    batch = requests.filter(basis=ErasureRequest.Basis.RETENTION)
    if first := batch.first():
        day = timezone.localdate(first.asked_at)
        title = "Review records proposed for disposal"
        context = f"{batch.count()} past the retention period"
        url = reverse("governance_admin:disposal")
        yield Task(day, title, "Review records", first, url, context, group=Group.HOUSEKEEPING)
    for request in requests.exclude(basis=ErasureRequest.Basis.RETENTION):
        title = "Review an erasure request"
        context = "Mentions of a name" if request.is_for_name else _subject_label(request.subject)
        day = timezone.localdate(request.asked_at)
        # The legal time limit began before the officer entered the request.
        # A name's request has nothing to read but its mentions.
        url = reverse("governance_admin:act", args=["erasure", request.pk, "approve"]) if request.is_for_name else ""
        yield Task(day, title, "Review request", request, url, context=context, group=Group.URGENT)


def legal_hold_tasks(person: Person, on: date) -> Iterator[Task]:
    """Find legal holds that are due for review."""
    for hold in dispose.holds_due_for_review(person, on):
        context = f"{_subject_label(hold.subject)} ({hold.reason})"
        yield Task(hold.until or on, "Review a legal hold", "Review hold", hold, context=context, is_deadline=True)


def takedown_tasks(on: date) -> Iterator[Task]:
    """Find the papers that clerks took down recently, in case the email did not arrive."""
    recent = papers.active_takedowns().filter(withheld_at__date__gte=on - TAKEDOWN_LISTED_FOR)
    takedowns = recent.exclude(withheld_by__in=permissions.monitoring_officers())
    for takedown in takedowns:
        paper = Paper.objects.get(pk=takedown.subject.partition(":")[2])
        url = reverse("governance_admin:record", args=["paper", paper.pk])
        day = timezone.localdate(takedown.withheld_at)
        title = "Review a paper that was taken down"
        context = f"Paper {paper.number}, {paper.meeting}"
        yield Task(day, title, "Review paper", paper.meeting, url, context=context)


def _subject_label(subject: str) -> str:
    """Return the display name of the row that a ledger subject refers to."""
    return str(erasure_scope.row_of(subject) or subject)
