"""Find the priorities to offer. They will be published where they are copied to, so none is private or redacted."""

from collections.abc import Iterator
from dataclasses import astuple, dataclass
from typing import Any

from django.db.models import Q

from governance.core.ledger import visibility
from governance.core.ledger.canonical_json import digest
from governance.core.ledger.serializers import subject_of
from governance.core.permissions import PERMISSION
from governance.core.redaction.permissions import restricted_pages
from governance.documents import approval_status
from governance.documents.priorities import Priority, list_priorities
from governance.documents.routes import workshop_for
from governance.models import Document, Edition, PlanYear
from governance.models.hiding.columns import WITHHELD
from governance.models.hiding.reader import as_the_public, public_redactor
from governance.plan import selectors as plans
from governance.states import EditionState
from signpost.database.erasure import ERASED

_CURRENT = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE, EditionState.ADOPTED, EditionState.IN_FORCE)


@dataclass(frozen=True, slots=True)
class Offer:
    """The priorities of an edition's text, or of its workshop."""

    edition: Edition
    priorities: list[Priority]
    is_from_workshop: bool = False

    @property
    def source(self) -> str:
        if self.is_from_workshop:
            return f"the workshop for “{self.edition}”"
        return f"“{self.edition}”"

    @property
    def titles(self) -> list[str]:
        return [priority.title for priority in self.priorities]

    @property
    def key(self) -> str:
        """Changes with the wording, so that nobody adds priorities that they did not see."""
        words = [list(astuple(priority)) for priority in self.priorities]
        return digest({"edition": self.edition.pk, "priorities": words})


def list_offers(edition: Edition, *, with_drafts: bool = True) -> list[Offer]:
    """Return each different list in the edition, and in the plans of a strategy or the strategies of a plan.

    Other editions count only once they are public, if `with_drafts` is off or `edition` is no longer a draft itself.
    """
    with_drafts = with_drafts and edition.state == EditionState.DRAFTING
    offers: dict[tuple[str, ...], Offer] = {}
    with as_the_public():
        for source in _list_sources(edition):
            if source != edition and not (with_drafts or approval_status.is_public(source)):
                continue
            for offer in _iter_offers(source):
                if offer.priorities and not _has_hidden_words(offer):
                    offers.setdefault(tuple(offer.titles), offer)
    return list(offers.values())


def list_draft_offers(edition: Edition, user: Any) -> list[Offer]:
    """Return the offers for a page's editor, who may have no access to other drafts."""
    return list_offers(edition, with_drafts=user.has_perm(PERMISSION))


def _list_sources(edition: Edition) -> list[Edition]:
    """Return the edition itself, then the newest first."""
    document = edition.document
    related = Q(pk__in=[])
    if document.kind == Document.Kind.STRATEGY:
        is_unlinked_plan = Q(document__kind=Document.Kind.ACTION_PLAN, document__delivers=None)
        related = Q(document__delivers=document) | is_unlinked_plan
    elif document.delivers_id:
        related = Q(document=document.delivers_id)
    elif document.kind == Document.Kind.ACTION_PLAN:
        related = Q(document__kind=Document.Kind.STRATEGY)
    editions = Edition.objects.filter(related | Q(pk=edition.pk), state__in=_CURRENT)
    editions = editions.exclude(pk__in=visibility.private_editions()).select_related("document").order_by("-pk")
    hidden = visibility.grounds()
    sources = []
    for source in editions:
        is_hidden = subject_of(source) in hidden or subject_of(source.document) in hidden
        if not is_hidden and not source.has_ended():
            sources.append(source)
    return sorted(sources, key=lambda source: source != edition)


def _iter_offers(edition: Edition) -> Iterator[Offer]:
    yield Offer(edition, _read_text(edition))
    if workshop := workshop_for(edition):
        yield Offer(edition, [Priority(title) for title in workshop.priority_list], is_from_workshop=True)


def _read_text(edition: Edition) -> list[Priority]:
    pin = approval_status.public_pin(edition)
    if pin is None and edition.page_id in restricted_pages():
        return []
    if year := PlanYear.objects.filter(edition=edition).first():
        return [Priority(priority.title, priority.description) for priority in plans.priorities(year)]
    if pin:
        return list_priorities(pin)
    return list_draft_priorities(edition)


def list_draft_priorities(edition: Edition) -> list[Priority]:
    """Return the titled items of the priorities blocks in the latest draft, unredacted."""
    if edition.page is None:
        return []
    page = edition.page.specific.get_latest_revision_as_object()
    blocks = [block for stream in page.pinned_streams() for block in stream if block.block_type == "priorities"]
    items = [item for block in blocks for item in block.value]
    return [Priority(item["title"], item["text"] or "") for item in items if item["title"]]


def _has_hidden_words(offer: Offer) -> bool:
    """Return whether it has a notice in place of some words, or repeats words that are redacted elsewhere."""
    text = "\n".join(f"{priority.title}\n{priority.text}" for priority in offer.priorities)
    shown = public_redactor().redact_file_text(offer.edition, text)
    return any(notice in shown.lower() for notice in (WITHHELD, ERASED, "erased on"))
