"""Queries for the public pages of documents and editions. They never read Wagtail pages."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import date

from django.utils import timezone

from governance.core.ledger import chain, visibility
from governance.documents import approval_status
from governance.documents.amendments import ENDED
from governance.models import CLOSED, Decision, Document, Edition, Passage, Pin, Submission
from governance.models.decisions.decision import DecisionQuerySet
from governance.states import GRANTING, EditionState, Outcome
from signpost.caching.lookups import cache_until_changed


@dataclass(frozen=True, slots=True)
class DocumentOverview:
    """A document and its editions on a given date."""

    document: Document
    in_force: Edition | None
    # The snapshot of the edition in force, if it has one.
    text: Pin | None
    on_its_route: tuple[Edition, ...]
    before: tuple[Edition, ...]
    on: date
    # Keyed by edition ID.
    readings: Mapping[int, approval_status.PublicAccess]

    @property
    def earlier(self) -> list[Edition]:
        """The previous editions that are still public."""
        return [edition for edition in self.before if self.readings[edition.pk].is_public]


@dataclass(frozen=True, slots=True)
class PublicEdition:
    """A public edition with its snapshot, its decisions and the document's edition in force."""

    edition: Edition
    pin: Pin | None
    in_force: Edition | None
    decisions: tuple[Decision, ...]
    on: date
    # The date it was superseded, if known.
    until: date | None = None

    @property
    def is_in_force(self) -> bool:
        return self.in_force == self.edition

    @property
    def standing(self) -> str:
        """The edition's status as a sentence."""
        return self.edition.standing_on(self.on)

    @property
    def approval(self) -> str:
        """A sentence for each board's last word on the text, such as “Approved by the Cabinet, 4 June 2026.”"""
        latest = {}
        for decision in self.decisions:
            is_resolution = decision.original.kind == Decision.Kind.RESOLUTION and not decision.is_text_correction
            if is_resolution and decision.is_settled and decision.outcome in GRANTING and not decision.taken_back:
                latest[decision.body_id] = decision
        return " ".join(_describe_approval(decision) for decision in latest.values())


def _describe_approval(decision: Decision) -> str:
    when = f", {decision.date_text}" if decision.date_text else ""
    return f"{decision.get_outcome_display()} by the {decision.body_name}{when}."


def documents(on: date | None = None) -> list[DocumentOverview]:
    """Return an overview of each document that has something to show, ordered by title."""
    every_document = list(Document.objects.prefetch_related("editions").order_by("title"))
    referred_back = {draft.document_id for draft in list_referred_back(every_document)}
    return [
        overview
        for overview in load_overviews(every_document, on)
        if overview.in_force or overview.on_its_route or overview.before or overview.document.pk in referred_back
    ]


def list_referred_back(documents: Iterable[Document]) -> list[Edition]:
    """Return the documents' drafts that a board has referred back in public."""
    editions = [edition for document in documents for edition in document.editions.all()]
    drafts = [edition for edition in editions if edition.state == EditionState.DRAFTING]
    if not drafts:
        return []
    referred = set(get_referrals(*drafts).open().values_list("submission__passage__edition", flat=True))
    return [draft for draft in drafts if draft.pk in referred]


def get_referrals(*editions: Edition) -> DecisionQuerySet:
    """Return the decisions that ended the drafts' latest approval rounds by referring them back."""
    drafts = [edition for edition in editions if edition.state == EditionState.DRAFTING]
    latest = {passage.edition_id: passage for passage in Passage.objects.filter(edition__in=drafts).order_by("number")}
    ended = [passage for passage in latest.values() if passage.ended_at]
    if not ended:
        return Decision.records.none()
    return Decision.records.still_valid().filter(submission__passage__in=ended, outcome=Outcome.REFERRED_BACK)


@cache_until_changed
def _load_private_edition_ids() -> frozenset[int]:
    return frozenset(visibility.private_editions().values_list("pk", flat=True))


def get_document_overview(document: Document, on: date | None = None) -> DocumentOverview:
    return load_overviews([document], on)[0]


def load_overviews(documents: Iterable[Document], on: date | None) -> list[DocumentOverview]:
    """Return the documents' overviews, sharing the queries."""
    on = on or timezone.localdate()
    private = _load_private_edition_ids()
    visible = {}
    for document in documents:
        editions = [edition for edition in document.editions.all() if edition.pk not in private]
        visible[document] = sorted(editions, key=lambda edition: edition.pk, reverse=True)
    every_edition = [edition for editions in visible.values() for edition in editions]
    with chain.prefetch_payloads(every_edition):
        readings = approval_status.get_public_access_by_edition(every_edition, on)
        return [_build_overview(document, editions, readings, on) for document, editions in visible.items()]


def _build_overview(
    document: Document, editions: list[Edition], readings: Mapping[int, approval_status.PublicAccess], on: date
) -> DocumentOverview:
    begun = [edition for edition in editions if approval_status.has_begun(edition, on)]
    current = find_in_force(begun, readings, on)
    in_force = current.edition if current else None
    return DocumentOverview(
        document=document,
        in_force=in_force,
        text=current.pin if current else None,
        on_its_route=tuple(edition for edition in editions if is_on_its_route(edition, on)),
        before=tuple(edition for edition in begun if edition != in_force),
        on=on,
        readings={edition.pk: readings[edition.pk] for edition in editions},
    )


def list_adopted_editions(document_id: int) -> list[Edition]:
    """Return the document's publicly known editions that have ever been adopted."""
    adopted = Edition.objects.filter(document=document_id, state__in=approval_status.BEGUN).select_related("document")
    if Submission.objects.filter(passage__edition__document=document_id, access__in=CLOSED).exists():
        adopted = adopted.exclude(pk__in=visibility.private_editions())
    return list(adopted)


def get_in_force(editions: Collection[Edition], on: date) -> approval_status.PublicAccess | None:
    """Return the `PublicAccess` of the edition in force, given the result of `list_adopted_editions`."""
    with chain.prefetch_payloads(editions):
        begun = [edition for edition in editions if approval_status.has_begun(edition, on)]
        return find_in_force(begun, approval_status.get_public_access_by_edition(begun, on), on)


def find_in_force(
    begun: Iterable[Edition], readings: Mapping[int, approval_status.PublicAccess], on: date
) -> approval_status.PublicAccess | None:
    """Return the `PublicAccess` of the edition in force.

    An adopted edition replaces its predecessor on its effective date, even if the nightly job has not run yet.
    """
    candidates = [edition for edition in begun if edition.state not in ENDED or _was_superseded_after(edition, on)]
    newest_first = sorted(
        candidates,
        key=lambda edition: (edition.state == EditionState.ADOPTED, edition.effective_on or date.min, edition.pk),
        reverse=True,
    )
    ordered = (readings[edition.pk] for edition in newest_first)
    return next((reading for reading in ordered if reading.is_public), None)


def _was_superseded_after(edition: Edition, on: date) -> bool:
    """Return whether a superseded edition was still in force on the past date `on`."""
    if edition.state == EditionState.LAPSED:
        return False
    later = edition.document.editions.filter(state__in=approval_status.BEGUN, effective_on__gt=on)
    return on < timezone.localdate() and later.exists()


def is_on_its_route(edition: Edition, on: date) -> bool:
    """Return whether the edition is awaiting approval, or is adopted but not yet in force."""
    waits = edition.state == EditionState.ADOPTED and not approval_status.has_begun(edition, on)
    return waits or edition.state == EditionState.IN_GOVERNANCE


def public_edition(
    edition: Edition, on: date | None = None, overview: DocumentOverview | None = None
) -> PublicEdition | None:
    """Return the edition's public details, or None if it is not public. Pass `overview` if it is already loaded."""
    on = on or timezone.localdate()
    if not approval_status.is_public(edition, on):
        return None
    decisions = Decision.records.open().latest_versions().filter(submission__passage__edition=edition)
    overview = overview or get_document_overview(edition.document, on)
    start_dates = [
        other.effective_on for other in (overview.in_force, *overview.before) if other and other.effective_on
    ]
    return PublicEdition(
        edition=edition,
        pin=approval_status.public_pin(edition, on),
        in_force=overview.in_force,
        decisions=tuple(decisions.select_related("body", "confirmation").order_by("current__original_date", "pk")),
        on=on,
        until=min((day for day in start_dates if edition.effective_on and day > edition.effective_on), default=None),
    )


def assumption(edition: Edition) -> str:
    """Return the note on any part of the approval route that is assumed rather than documented."""
    latest = edition.latest_passage
    return latest.assumption if latest else ""
