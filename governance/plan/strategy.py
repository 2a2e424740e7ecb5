"""Find the strategy that a plan delivers, and the sections that its priorities can be matched to."""

import hashlib
from dataclasses import dataclass
from datetime import date

from governance.documents.extracts import find_extracts
from governance.documents.selectors import get_document_overview
from governance.files.snapshot_html import with_contents
from governance.ledger import visibility
from governance.ledger.serializers import subject_of
from governance.models import Document
from governance.models.redaction.reader import as_the_public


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
    return [each for each in strategies if subject_of(each) not in hidden]


def find_public_strategy(document_id: int | None, on: date | None = None) -> PublicStrategy | None:
    """Return the strategy as the public reads it, or None if it has no public edition in force."""
    if document_id is None:
        return None
    with as_the_public():
        document = Document.objects.filter(pk=document_id).first()
        if document is None or document.is_withheld:
            return None
        overview = get_document_overview(document, on)
    if overview.in_force is None:
        return None
    titles = _list_titles(overview.text.html) if overview.text else []
    return PublicStrategy(document, {section_key(title): title for title in titles})


def _list_titles(markup: str) -> list[str]:
    if priorities := find_extracts(markup).priorities:
        return [each.title for each in priorities]
    _, headings = with_contents(markup)
    return [each.text for each in headings if each.text.strip()]
