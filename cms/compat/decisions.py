"""Adapters for approval routes, decisions, minutes and the table of transitions."""

from dataclasses import dataclass
from datetime import date

from django.db.models import Exists, F, OuterRef, Q

from governance.approvals.selectors import default_route, workshop_for
from governance.decisions.sign_off import Confirmers
from governance.documents import approval_status
from governance.documents.selectors import get_document_overview
from governance.ledger import visibility
from governance.management.state_events import Event
from governance.meetings.actions.minutes import corrected_after
from governance.models import Attendance, Decision, Document, Edition, Interest, Passage, Person, Pin
from governance.models.decisions.decision import DecisionQuerySet
from governance.rules.approval_routes import Stage, stages
from governance.states import EditionState


def with_fate(self: DecisionQuerySet) -> DecisionQuerySet:
    """Annotate the later status under its old name too, so that a query can filter on `fate`."""
    return self.with_later_status().annotate(fate=F("later_status"))


class Transition(Event):
    """An event whose first argument is called `number`."""

    def __init__(self, number: str, happens: str, owner: str, writes: str, asks: str, evidence: str) -> None:
        super().__init__(number, happens, owner, writes, asks, evidence)


def awaits_workshop(edition: Edition) -> bool:
    """Return whether a draft is at the workshop stage of its route."""
    if edition.state != EditionState.DRAFTING:
        return False
    workshop = workshop_for(edition)
    return not workshop.is_completed if workshop else default_route(edition) is not None


def find_confirmers(decision: Decision) -> set[Person]:
    return Confirmers([decision]).find(decision)


def next_stage(passage: Passage, number: int) -> Stage | None:
    """Return the stage after `number`, or None after the last."""
    return next((candidate for candidate in stages(passage) if candidate.number == number + 1), None)


def later_change_exists() -> Q:
    """Return an expression that is true of the minutes for which `describe_stale_draft()` may name a change."""
    meeting = OuterRef("meeting")
    written_at = OuterRef("written_at")
    return Q(
        Exists(Decision.objects.exclude_replaced().filter(agenda_item__meeting=meeting, recorded_at__gt=written_at))
        | Exists(visibility.minutes_revealing_private_items().filter(id=OuterRef("pk"), written_at=written_at))
        | Exists(corrected_after(meeting, written_at))
        | Exists(Attendance.history.filter(meeting=meeting, history_date__gt=written_at))
        | Exists(Interest.history.filter(agenda_item__meeting=meeting, history_date__gt=written_at))
    )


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
    edition = get_document_overview(document, on).in_force
    return InForce(edition, approval_status.public_pin(edition, on)) if edition else None
