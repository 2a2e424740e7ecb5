"""Tasks about erasure, disposal and legal holds."""

from collections.abc import Iterator
from datetime import date

from django.utils import timezone

from governance.admin.dashboard.tasks import Task, TaskSource
from governance.data_protection import erasure_scope
from governance.data_protection.actions import dispose, erase
from governance.models import (
    ErasureRequest,
    Person,
)


def erasure_tasks(person: Person) -> TaskSource:
    """Find disposal and erasure requests that need a second officer's approval."""
    requests = erase.pending_requests_for(person)

    def build() -> Iterator[Task]:
        batch = requests.filter(basis=ErasureRequest.Basis.RETENTION)
        if first := batch.first():
            sentence = f"Review records proposed for disposal: {batch.count()}"
            yield Task(timezone.localdate(first.asked_at), sentence, "Review", first)
        for request in requests.exclude(basis=ErasureRequest.Basis.RETENTION):
            sentence = f"Review an erasure request: {_subject_label(request.subject)}"
            yield Task(timezone.localdate(request.asked_at), sentence, "Review", request)

    return TaskSource(requests, build)


def legal_hold_tasks(person: Person, on: date) -> TaskSource:
    """Find legal holds that are due for review."""
    holds = dispose.holds_due_for_review(person, on)

    def build() -> Iterator[Task]:
        for hold in holds:
            sentence = f"Review a legal hold: {_subject_label(hold.subject)} ({hold.reason})"
            yield Task(hold.until or on, sentence, "Review", hold)

    return TaskSource(holds, build)


def _subject_label(subject: str) -> str:
    """Return the display name of the row that a ledger subject refers to."""
    return str(erasure_scope.row_of(subject) or subject)
