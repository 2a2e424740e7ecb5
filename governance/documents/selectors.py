"""What the public sees of documents and their editions, read from the record alone."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date

from django.utils import timezone

from governance.documents import approval_status
from governance.documents.amendments import ENDED
from governance.ledger import chain, visibility
from governance.models import Decision, Document, Edition, Pin
from governance.states import EditionState


@dataclass(frozen=True, slots=True)
class Shelf:
    """One document with its editions, as they stand on a day."""

    document: Document
    in_force: Edition | None
    # The text of the edition in force, where one is held.
    text: Pin | None
    on_its_route: tuple[Edition, ...]
    before: tuple[Edition, ...]
    on: date
    # By edition, what anyone may read of it.
    readings: Mapping[int, approval_status.Reading]

    @property
    def earlier(self) -> list[Edition]:
        """The editions that were in force before and can still be seen."""
        return [edition for edition in self.before if self.readings[edition.pk].is_public]

    @property
    def is_past_its_end(self) -> bool:
        return self.in_force is not None and self.in_force.is_past_its_end(self.on)


@dataclass(frozen=True, slots=True)
class PublicEdition:
    """One public edition: its text if one is held, what stands over it, and the decisions behind it."""

    edition: Edition
    pin: Pin | None
    in_force: Edition | None
    decisions: tuple[Decision, ...]
    on: date
    # When the next edition took its place, where that is known.
    until: date | None = None

    @property
    def is_in_force(self) -> bool:
        return self.in_force == self.edition

    @property
    def is_past_its_end(self) -> bool:
        return self.edition.is_past_its_end(self.on)

    @property
    def standing(self) -> str:
        """How the edition stands, in a sentence."""
        return self.edition.standing_on(self.on)


def documents(on: date | None = None) -> list[Shelf]:
    """Every document of which there is something to show, in the order of their titles."""
    shelves = [shelf(document, on) for document in Document.objects.prefetch_related("editions").order_by("title")]
    return [each for each in shelves if each.in_force or each.on_its_route or each.before]


def shelf(document: Document, on: date | None = None) -> Shelf:
    on = on or timezone.localdate()
    private = set(visibility.editions().filter(document=document).values_list("pk", flat=True))
    known = [edition for edition in document.editions.all() if edition.pk not in private]
    editions = sorted(known, key=lambda edition: edition.pk, reverse=True)
    for edition in editions:
        edition.document = document
    with chain.read_together(editions):
        begun = [edition for edition in editions if approval_status.has_begun(edition, on)]
        readings = approval_status.readings(editions, on)
    found = reading_in_force(begun, readings, on)
    in_force = found.edition if found else None
    return Shelf(
        document=document,
        in_force=in_force,
        text=found.pin if found else None,
        on_its_route=tuple(edition for edition in editions if is_on_its_route(edition, on)),
        before=tuple(edition for edition in begun if edition != in_force),
        on=on,
        readings=readings,
    )


def reading_in_force(
    begun: Iterable[Edition], readings: Mapping[int, approval_status.Reading], on: date
) -> approval_status.Reading | None:
    """Of the editions that have begun, the one in force, as anyone may read it: an adopted edition replaces its predecessor on
    its day, whether or not the nightly job has noted it yet."""
    standing = [edition for edition in begun if edition.state not in ENDED or _was_superseded_after(edition, on)]
    newest_first = sorted(
        standing,
        key=lambda edition: (edition.state == EditionState.ADOPTED, edition.effective_on or date.min, edition.pk),
        reverse=True,
    )
    found = (readings[edition.pk] for edition in newest_first)
    return next((reading for reading in found if reading.is_public), None)


def _was_superseded_after(edition: Edition, on: date) -> bool:
    """Whether the edition, superseded by now, still stood on a day in the past."""
    if edition.state == EditionState.LAPSED:
        return False
    later = edition.document.editions.filter(state__in=approval_status.BEGUN, effective_on__gt=on)
    return on < timezone.localdate() and later.exists()


def is_on_its_route(edition: Edition, on: date) -> bool:
    """Before its bodies, or adopted and waiting for its day."""
    waits = edition.state == EditionState.ADOPTED and not approval_status.has_begun(edition, on)
    return waits or edition.state == EditionState.IN_GOVERNANCE


def public_edition(edition: Edition, on: date | None = None) -> PublicEdition | None:
    """The edition as the public reads it; None when nothing of it may be seen."""
    on = on or timezone.localdate()
    if not approval_status.is_public(edition, on):
        return None
    decisions = Decision.objects.open().standing().with_fate().filter(submission__passage__edition=edition)
    around = shelf(edition.document, on)
    began = [each.effective_on for each in (around.in_force, *around.before) if each and each.effective_on]
    return PublicEdition(
        edition=edition,
        pin=approval_status.public_pin(edition, on),
        in_force=around.in_force,
        decisions=tuple(decisions.select_related("body", "confirmation").order_by("decided_on", "pk")),
        on=on,
        until=min((day for day in began if edition.effective_on and day > edition.effective_on), default=None),
    )


def assumption(edition: Edition) -> str:
    """What is only assumed about the edition's route, when no paper says it."""
    latest = edition.latest_passage
    return latest.assumption if latest else ""
