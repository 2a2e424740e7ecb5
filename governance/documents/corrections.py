"""List the corrections to an approved text, including those that the ledger holds as decisions."""

from dataclasses import dataclass
from datetime import date

from django.db.models import prefetch_related_objects

from governance.core.ledger.corrections import format_note
from governance.documents import text_diff
from governance.models import Edition, Pin, TextCorrection
from governance.states import GRANTING


@dataclass(frozen=True, slots=True)
class Correction:
    """An accepted correction."""

    on: date
    before: Pin
    after: Pin

    @property
    def difference(self) -> text_diff.Difference:
        return text_diff.between(self.before, self.after)


def list_corrections(adopted: Pin | None) -> list[Correction]:
    """Return the corrections that lead from the approved text to an edition's adopted snapshot, oldest first."""
    if adopted is None or adopted.amends_id is None:
        return []
    corrected_on = _get_corrected_on(adopted)
    if corrected_on is None or adopted.amends is None:
        return []
    return [*list_corrections(adopted.amends), Correction(corrected_on, adopted.amends, adopted)]


def _get_corrected_on(pin: Pin) -> date | None:
    if pin.amended_under_id is None and hasattr(pin, "correction"):
        return pin.correction.checked_on
    # A register asks about the same snapshot for each of the edition's decisions.
    prefetch_related_objects([pin], "decisions")
    decisions = [decision for decision in pin.decisions.all() if decision.outcome in GRANTING]
    if any(decision.submission_id for decision in decisions):
        return None  # A later board approved the corrected text.
    return next(
        (decision.decided_on for decision in decisions if decision.is_text_correction and decision.is_settled), None
    )


def get_approved_version(adopted: Pin) -> Pin:
    """Return the text as it was approved, before any correction."""
    corrections = list_corrections(adopted)
    return corrections[0].before if corrections else adopted


def describe_corrections(adopted: Pin | None) -> str:
    """Return the note for a copy of the text, or "" if it has not been corrected."""
    corrections = list_corrections(adopted)
    if not corrections:
        return ""
    return f"{format_note(corrections[-1].on)}, after approval."


def find_open(edition: Edition) -> TextCorrection | None:
    """Return the correction that is waiting to be checked, or was returned to the lead officer."""
    return TextCorrection.objects.filter(pin__edition=edition, state__in=TextCorrection.OPEN).last()
