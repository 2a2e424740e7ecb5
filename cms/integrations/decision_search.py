"""Index the boards and their decisions for search.

Decisions appear for queries that match their text or ask about plans, boards or decisions, but not in the results for
families looking for help.
"""

from collections.abc import Collection, Iterator
from typing import Any

from django.db.models import Model
from django.db.models.signals import post_save
from django.urls import reverse
from django.utils.html import strip_tags

from governance.decisions.public import decision_list
from governance.decisions.public import presenters as decision_presenters
from governance.models import Body, Decision, Edition, Minutes
from governance.models.decisions.decision import DecisionQuerySet
from governance.models.hiding import reader
from governance.signals import record_changed
from search import registry
from search.documents import BOARD, SearchDocument
from search.indexing import outbox

SOURCE = "decision"


def register() -> None:
    """Register both as search sources, and queue each change for reindexing in the same transaction."""
    registry.register_source(registry.build_row_source(SOURCE, build_public_documents))
    registry.register_source(registry.build_row_source(BOARD, _build_board_documents))
    post_save.connect(_on_board_saved, sender=Body)
    record_changed.connect(_on_record_changed)
    post_save.connect(_on_minutes_saved, sender=Minutes)


def _on_minutes_saved(instance: Minutes, **kwargs: Any) -> None:
    """Queue the meeting's unconfirmed decisions, which published minutes make public."""
    if instance.is_unpublished:
        return
    decisions = Decision.records.unconfirmed().filter(agenda_item__meeting=instance.meeting_id)
    outbox.enqueue_rows(SOURCE, decisions.values_list("pk", flat=True))


def _on_record_changed(sender: type[Model], pk: int, **kwargs: Any) -> None:
    """Queue a changed decision, or the decisions about a changed edition, for reindexing."""
    if sender is Decision:
        outbox.enqueue_rows(SOURCE, [pk])
    elif sender is Edition:
        decisions = Decision.records.filter(submission__passage__edition=pk)
        outbox.enqueue_rows(SOURCE, decisions.values_list("pk", flat=True))


def build_public_documents(pks: Collection[int] | None) -> Iterator[SearchDocument]:
    decisions = decision_list.public_decisions().exclude_voided()
    return build_documents(decisions if pks is None else decisions.filter(pk__in=pks))


def build_documents(decisions: DecisionQuerySet) -> Iterator[SearchDocument]:
    reading = reader.Redactor()
    for decision in decisions:
        with reader.as_the_public(reading):
            search_document = build_document(reader.redacted(decision, reading))
        yield search_document


def build_document(decision: Decision) -> SearchDocument:
    edition = decision.submission.passage.edition if decision.submission else None
    return SearchDocument(
        id=f"{SOURCE}:{decision.pk}",
        kind="decision",
        url=decision.get_absolute_url(),
        title=decision_presenters.format_heading(decision, decision.conditions.count()),
        summary=decision.wording,
        other_names=edition.document.title if edition else "",
        terms=decision.body.name,
        body=" ".join([decision.reasons, strip_tags(decision.pin.html) if decision.pin else ""]),
        reach="city",
        card={"when": _describe_date(decision)},
    )


def _describe_date(decision: Decision) -> str:
    """Return the date and status, so that a draft or withdrawn decision is not mistaken for a final one."""
    status = decision.taken_back or ("" if decision.is_settled else "draft, not yet confirmed")
    return ", ".join(filter(None, (decision.date_text, status)))


def _build_board_documents(pks: Collection[int] | None) -> list[SearchDocument]:
    """Only a board's names are indexed, because they are never redacted."""
    bodies = Body.objects.all()
    if pks is not None:
        bodies = bodies.filter(pk__in=pks)
    return [_build_board_document(body) for body in bodies]


def _build_board_document(body: Body) -> SearchDocument:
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


def _on_board_saved(instance: Body, **kwargs: Any) -> None:
    outbox.enqueue_rows(BOARD, [instance.pk])
