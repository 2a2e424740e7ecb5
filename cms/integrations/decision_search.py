"""Decisions as search knows them. They are found by their words, and by people who ask about plans,
boards or decisions; families looking for help are not shown them among the results."""

from collections.abc import Collection, Iterator
from typing import Any

from django.db.models import Model
from django.utils.html import strip_tags

from cms.templating.filters import long_date
from governance.models import Decision, Edition
from governance.models.decisions import DecisionQuerySet
from governance.models.redaction import reader
from governance.public.presenters import decision as decision_presenters
from governance.public.presenters import decision_list
from governance.signals import record_changed
from search import registry
from search.documents import SearchDocument
from search.indexing import outbox

SOURCE = "decision"
PREFIX = "decision:"


def register() -> None:
    """Makes decisions findable, and every change of one known to search within its transaction."""
    registry.register_source(
        registry.DocumentSource(
            SOURCE,
            documents=lambda: documents(decision_list.public_decisions().made()),
            document=lambda id: next(documents_of([id]), None),
            documents_of=documents_of,
        )
    )
    record_changed.connect(on_record_changed)


def on_record_changed(sender: type[Model], pk: int, **kwargs: Any) -> None:
    """Queue a changed decision, or the decisions about a changed edition, for reindexing."""
    if sender is Decision:
        changed = [pk]
    elif sender is Edition:
        changed = list(Decision.objects.filter(submission__passage__edition=pk).values_list("pk", flat=True))
    else:
        return
    outbox.note(SOURCE, [f"{PREFIX}{each}" for each in changed])


def documents_of(ids: Collection[str]) -> Iterator[SearchDocument]:
    """The documents of these ids; an id of no public decision gives none, nor one that nobody made."""
    numbers = [id.removeprefix(PREFIX) for id in ids]
    found = decision_list.public_decisions().made()
    return documents(found.filter(pk__in=[each for each in numbers if each.isdigit()]))


def documents(decisions: DecisionQuerySet) -> Iterator[SearchDocument]:
    reading = reader.Reading()
    for decision in decisions:
        with reader.as_the_public(reading):
            found = document(reader.redacted(decision, reading))
        yield found


def document(decision: Decision) -> SearchDocument:
    edition = decision.submission.passage.edition if decision.submission else None
    return SearchDocument(
        id=f"{PREFIX}{decision.pk}",
        kind="decision",
        url=decision.get_absolute_url(),
        title=decision_presenters.read(decision).heading,
        summary=decision.wording,
        other_names=edition.document.title if edition else "",
        terms=decision.body.name,
        body=" ".join([decision.reasons, strip_tags(decision.pin.html) if decision.pin else ""]),
        reach="city",
        card={"when": _when(decision)},
    )


def _when(decision: Decision) -> str:
    """The day, and whether it holds: a draft, or what was taken back, must not be read as what the body decided."""
    standing = decision.taken_back or ("" if decision.is_settled else "draft, not yet confirmed")
    return ", ".join(filter(None, (long_date(decision.decided_on) or decision.date_stated, standing)))
