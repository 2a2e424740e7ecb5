"""Index the strategies and plans in force, their priorities, and open consultations, as the public reads them.

The daily refresh picks up the dates on which an edition takes effect or ends, and a consultation opens or closes.
"""

from collections.abc import Collection
from typing import Any

from bs4 import BeautifulSoup
from django.db.models import Model, Q, QuerySet
from django.db.models.signals import post_save
from django.utils import timezone

from governance.approvals.prior_approvals import selectors as prior_approvals
from governance.core.ledger import visibility
from governance.documents.approval_status import BEGUN
from governance.documents.selectors import get_document_overview
from governance.models import (
    Consultation,
    Decision,
    Document,
    Edition,
    Erasure,
    Pin,
    PlanAction,
    PlanAmendment,
    PlanYear,
    Priority,
    Withholding,
)
from governance.models.hiding import reader
from governance.plan import selectors as plans
from governance.plan.progress import PriorityProgress
from governance.plan.strategy import choose_public_titles, find_public_strategy
from governance.signals import record_changed
from localoffer.listings.presenters.text import opening_sentences
from search import registry
from search.documents import CONSULTATION, MAIN_PLAN, NAMES, PRIORITY, STRATEGY, SearchDocument
from search.indexing import outbox
from signpost.dates import format_date


def register() -> None:
    registry.register_source(registry.build_row_source(STRATEGY, build_strategy_documents))
    registry.register_source(registry.build_row_source(CONSULTATION, build_consultation_documents))
    registry.register_source(registry.build_row_source(PRIORITY, build_priority_documents))
    record_changed.connect(_on_record_changed)
    post_save.connect(_on_consultation_save, sender=Consultation)
    post_save.connect(_on_document_save, sender=Document)
    for plan_model in (Priority, PlanAction, PlanAmendment):
        post_save.connect(_on_plan_save, sender=plan_model)
    for model in (Withholding, Erasure):
        post_save.connect(_on_redaction, sender=model)


def build_strategy_documents(pks: Collection[int] | None) -> list[SearchDocument]:
    adopted = Edition.objects.filter(state__in=BEGUN)
    if pks is not None:
        adopted = adopted.filter(document__in=pks)
    document_ids = set(adopted.values_list("document", flat=True))
    if not document_ids:
        return []
    with reader.unredacted(), reader.as_the_public(reader.Redactor()):
        overviews = map(get_document_overview, visibility.public_documents().filter(pk__in=document_ids))
        return [
            _build_strategy(overview.document, overview.in_force, overview.text)
            for overview in overviews
            if overview.in_force and not (overview.document.is_withheld or overview.in_force.is_withheld)
        ]


def _build_strategy(document: Document, edition: Edition, pin: Pin | None) -> SearchDocument:
    text = BeautifulSoup(pin.html, "html.parser").get_text(" ") if pin else ""
    prior = prior_approvals.find_with_public_file(edition)
    if prior:
        text = prior_approvals.read_text(prior)
    version_title = pin.title if pin else edition.title
    return SearchDocument(
        id=f"{STRATEGY}:{document.pk}",
        kind=STRATEGY,
        url=document.get_absolute_url(),
        title=document.title,
        summary=f"{document.summary} {edition.age_notice(timezone.localdate())}".strip(),
        other_names=version_title,
        terms=document.get_kind_display(),
        body=f"{document.summary}\n{text}",
        reach="city",
        card={NAMES: version_title},
    )


def build_priority_documents(pks: Collection[int] | None) -> list[SearchDocument]:
    """Return the priorities of the approved, public plans that are running, or else of the latest one."""
    today = timezone.localdate()
    with reader.unredacted(), reader.as_the_public(reader.Redactor()):
        years = plans.current_years(today)
        documents = []
        for year in years:
            if year.edition.is_withheld or year.edition.document.is_withheld:
                continue
            plan = plans.priorities_with_progress(year, today)
            strategy = find_public_strategy(year.edition.document.delivers_id, today)
            titles = choose_public_titles([progress.priority for progress in plan], strategy)
            documents += [
                _build_priority(year, progress, titles[progress.priority.pk], is_main=year == years[0])
                for progress in plan
                if (pks is None or progress.priority.pk in pks) and not progress.priority.is_withheld
            ]
        return documents


def _build_priority(year: PlanYear, progress: PriorityProgress, title: str, *, is_main: bool) -> SearchDocument:
    priority = progress.priority
    name = f"{year} (ended)" if year.edition.has_ended() else str(year)
    actions = (
        f"{action_progress.action.title}\n{action_progress.action.description}" for action_progress in progress.actions
    )
    return SearchDocument(
        id=f"{PRIORITY}:{priority.pk}",
        kind=PRIORITY,
        url=priority.get_absolute_url(),
        title=title,
        other_names="" if title == priority.title else priority.title,
        summary=f"{name}, priority {priority.number}. {opening_sentences(priority.description)}".strip(),
        terms="Council plan priority",
        body="\n".join((priority.description, priority.origin, *actions)),
        codes={"focus": frozenset({MAIN_PLAN})} if is_main else {},
        reach="city",
    )


def build_consultation_documents(pks: Collection[int] | None) -> list[SearchDocument]:
    """The draft under consultation is left out, because no board has approved it."""
    with reader.unredacted(), reader.as_the_public(reader.Redactor()):
        consultations = Consultation.objects.public()
        if pks is not None:
            consultations = consultations.filter(pk__in=pks)
        return [
            SearchDocument(
                id=f"{CONSULTATION}:{consultation.pk}",
                kind=CONSULTATION,
                url=consultation.get_absolute_url(),
                title=consultation.title,
                summary=f"Have your say by {format_date(consultation.closes_on)}. {opening_sentences(consultation.introduction)}",
                terms="Open public consultation\nHave your say\nSurvey",
                body=consultation.introduction,
                reach="city",
            )
            for consultation in consultations
            if consultation.is_open and not consultation.is_withheld
        ]


def _on_record_changed(sender: type[Model], pk: int, **kwargs: Any) -> None:
    if sender is Edition:
        _queue(Edition.objects.filter(pk=pk))
    elif sender is Decision:
        _queue(Edition.objects.filter(passages__submissions__decisions=pk))


def _on_consultation_save(instance: Consultation, **kwargs: Any) -> None:
    outbox.enqueue_rows(CONSULTATION, [instance.pk])


def _on_document_save(instance: Document, **kwargs: Any) -> None:
    """Queue every plan's priorities, because a plan that becomes the main one displaces another."""
    if instance.kind == Document.Kind.ACTION_PLAN:
        approved = Priority.objects.filter(year__edition__state__in=BEGUN)
        outbox.enqueue_rows(PRIORITY, approved.values_list("pk", flat=True))


def _on_plan_save(instance: Priority | PlanAction | PlanAmendment, **kwargs: Any) -> None:
    """Follow corrections and amendments, which change an approved plan without a new edition."""
    if isinstance(instance, PlanAmendment):
        instance = instance.action
    pk = instance.priority_id if isinstance(instance, PlanAction) else instance.pk
    approved = Priority.objects.filter(pk=pk, year__edition__state__in=BEGUN)
    outbox.enqueue_rows(PRIORITY, approved.values_list("pk", flat=True))


def _on_redaction(**kwargs: Any) -> None:
    """Queue everything, because any snapshot may repeat the text."""
    _queue(Edition.objects.all())


def _queue(editions: QuerySet[Edition]) -> None:
    rows = list(editions.values_list("document", "consultations"))
    outbox.enqueue_rows(STRATEGY, (document for document, _ in rows))
    outbox.enqueue_rows(CONSULTATION, (consultation for _, consultation in rows if consultation))
    documents = {document for document, _ in rows}
    # A priority takes its title from the strategy that its plan delivers.
    priorities = Priority.objects.filter(
        Q(year__edition__document__in=documents) | Q(year__edition__document__delivers__in=documents)
    )
    outbox.enqueue_rows(PRIORITY, priorities.values_list("pk", flat=True))
