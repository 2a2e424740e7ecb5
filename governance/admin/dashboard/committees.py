"""Tasks about a body's terms of reference and its clerk."""

from collections.abc import Iterator
from datetime import date

from django.db.models import Exists, OuterRef
from django.utils.formats import date_format

from governance import permissions
from governance.admin.dashboard.tasks import LOOK_AHEAD, LOOK_BACK, Task, TaskSource
from governance.models import (
    Body,
    Terms,
)


def terms_tasks(bodies: list[Body], on: date) -> TaskSource:
    """Find terms of reference that end with no successor, which leaves the quorum and call-in rules undefined."""
    successors = Terms.objects.filter(body=OuterRef("body"), valid_from__gt=OuterRef("valid_from"))
    ending = Terms.objects.filter(
        ~Exists(successors), body__in=bodies, valid_to__range=(on - LOOK_BACK, on + LOOK_AHEAD)
    )

    def build() -> Iterator[Task]:
        last_days = dict(ending.values_list("body", "valid_to"))
        for body in bodies:
            if last_day := last_days.get(body.pk):
                ends = f"{'ended' if last_day < on else 'end'} on {date_format(last_day, 'j F Y')}"
                yield Task(last_day, f"Add new terms of reference for the {body}: the latest {ends}", "Add terms", body)

    return TaskSource(ending, build)


def missing_clerk_tasks(on: date) -> TaskSource:
    """Find bodies whose clerk has left or cannot sign in. Any other clerk may appoint a replacement."""
    bodies = permissions.bodies_without_clerk(on)

    def build() -> Iterator[Task]:
        for body in bodies:
            yield Task(on, f"Appoint a clerk of the {body}: it has no clerk who can sign in", "Appoint", body)

    return TaskSource(bodies, build)
