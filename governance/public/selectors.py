"""Find the edition in force and the decisions in the public register."""

from dataclasses import dataclass
from datetime import date
from functools import cache

from governance.documents import approval_status
from governance.documents import selectors as document_selectors
from governance.models import (
    Decision,
    Document,
    Edition,
    Pin,
)
from governance.models.decisions.decision import DecisionQuerySet


@dataclass(frozen=True, slots=True)
class InForce:
    """The edition in force on a date. `pin` is None if its text is not held."""

    edition: Edition
    pin: Pin | None

    @property
    def text_is_held(self) -> bool:
        return self.pin is not None


def edition_in_force(document: Document, on: date) -> InForce | None:
    """Return the edition of `document` in force on the date, if any."""
    edition = document_selectors.get_document_overview(document, on).in_force
    return InForce(edition, approval_status.public_pin(edition, on)) if edition else None


def decisions_register() -> DecisionQuerySet:
    """Return every public decision, latest first."""
    return _build_register().all()


@cache
def _build_register() -> DecisionQuerySet:
    """Return a queryset to copy. It is built once, because building it takes longer than running it."""
    related = ("body", "pin", "submission__passage__edition__document", "confirmation")
    return (
        Decision.objects.open()
        .latest_versions()
        .exclude_text_corrections()
        .by_original_date()
        .with_later_status()
        .select_related(*related)
    )
