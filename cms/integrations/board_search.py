"""Index each board's public page, which lists its meetings and members.

Only its names are indexed, because they are never redacted.
"""

from collections.abc import Collection
from typing import Any

from django.db.models.signals import post_save
from django.urls import reverse

from governance.models import Body
from search import registry
from search.documents import BOARD, SearchDocument
from search.indexing import outbox


def register() -> None:
    registry.register_source(registry.build_row_source(BOARD, build_documents))
    post_save.connect(_on_save, sender=Body)


def build_documents(pks: Collection[int] | None) -> list[SearchDocument]:
    bodies = Body.objects.all()
    if pks is not None:
        bodies = bodies.filter(pk__in=pks)
    return [_build_document(body) for body in bodies]


def _build_document(body: Body) -> SearchDocument:
    return SearchDocument(
        id=f"{BOARD}:{body.pk}",
        kind=BOARD,
        url=reverse("governance:body", kwargs={"slug": body.slug}),
        title=body.name,
        summary="Its next and past meetings, with their papers, and its members.",
        other_names="\n".join(former["name"] for former in body.former_names),
        terms="Next meeting\nLast meeting\nDates and times\nAgenda\nPapers\nMinutes\nMembers\nChair\nAttend",
        reach="city",
    )


def _on_save(instance: Body, **kwargs: Any) -> None:
    outbox.enqueue_rows(BOARD, [instance.pk])
