"""The lead officer's task when a JSNA or self-evaluation that a plan cites has been replaced."""

from collections.abc import Iterator
from datetime import date

from django.urls import reverse

from governance.admin.dashboard.base import Task, TaskSource
from governance.evidence import replacements
from governance.models import Body


def citation_tasks(bodies: list[Body], on: date) -> TaskSource:
    def build() -> Iterator[Task]:
        editions = [each.edition for each in replacements.list_replacements(bodies, on) if each.new]
        if editions:
            yield Task(
                on,
                "Move citations to the new evidence",
                "Move citations",
                editions[0],
                reverse("evidence_admin:move"),
                context="; ".join(edition.title for edition in dict.fromkeys(editions)),
            )

    return TaskSource(replacements.get_outdated_citations(bodies), build)
