"""Find the strategy that a plan delivers, and the sections that its priorities can be matched to."""

import hashlib
from collections import Counter
from collections.abc import Collection
from dataclasses import dataclass
from datetime import date

from django.db.models import prefetch_related_objects

from governance.core.files.snapshot_html import with_contents
from governance.core.ledger import visibility
from governance.core.ledger.serializers import subject_of
from governance.documents.priorities import list_priorities
from governance.documents.selectors import load_overviews
from governance.models import Document, Pin, Priority
from governance.models.hiding.reader import as_the_public


@dataclass(frozen=True, slots=True)
class PublicStrategy:
    """A strategy in force. `sections` has the titles of its priorities, or else its headings, by `section_key`."""

    document: Document
    sections: dict[str, str]


def section_key(title: str) -> str:
    """Identify a section in every edition that keeps its title. A hash leaves no copy of the title to redact."""
    words = " ".join(title.casefold().split())
    return hashlib.sha256(words.encode()).hexdigest()


def list_strategies() -> list[Document]:
    """Return the strategies that a plan can deliver. They may be drafts, but not exempt or redacted."""
    hidden = visibility.grounds()
    strategies = Document.objects.filter(kind=Document.Kind.STRATEGY)
    return [strategy for strategy in strategies if subject_of(strategy) not in hidden]


def find_public_strategy(document_id: int | None, on: date | None = None) -> PublicStrategy | None:
    """Return the strategy as the public reads it, or None if it has no public edition in force."""
    return next(iter(list_public_strategies([document_id], on)), None) if document_id else None


def list_public_strategies(document_ids: Collection[int], on: date | None = None) -> list[PublicStrategy]:
    """Return those of the strategies that have a public edition in force."""
    with as_the_public():
        documents = Document.objects.filter(pk__in=document_ids).prefetch_related("editions")
        overviews = load_overviews([document for document in documents if not document.is_withheld], on)
    prefetch_related_objects([overview.text for overview in overviews if overview.text], "stored_priorities")
    strategies = []
    for overview in overviews:
        if overview.in_force is not None:
            titles = _list_titles(overview.text) if overview.text else []
            strategies.append(PublicStrategy(overview.document, {section_key(title): title for title in titles}))
    return strategies


def choose_public_titles(priorities: Collection[Priority], strategy: PublicStrategy | None) -> dict[int, str]:
    """Return the title that families read for each of a plan's priorities, by pk: the strategy's, where it is matched.

    Priorities that share a section keep their own titles, so that they can be told apart.
    """
    sections = strategy.sections if strategy else {}
    matches = Counter(priority.strategy_section for priority in priorities)
    titles = {priority.pk: priority.title for priority in priorities}
    for priority in priorities:
        if priority.strategy_section in sections and matches[priority.strategy_section] == 1:
            titles[priority.pk] = sections[priority.strategy_section]
    return titles


def _list_titles(pin: Pin) -> list[str]:
    if priorities := list_priorities(pin):
        return [priority.title for priority in priorities]
    _, headings = with_contents(pin.html)
    return [heading.text for heading in headings if heading.text.strip()]
