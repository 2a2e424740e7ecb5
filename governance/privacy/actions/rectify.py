"""Add public rectification notes (UK GDPR, articles 5(1)(d) and 16).

The decision or minutes stay unchanged, and the note gives the correct facts. If the minutes themselves are wrong,
the body corrects them instead.
"""

from datetime import date

from django.utils import timezone

from governance.core import permissions
from governance.core.ledger import chain
from governance.exceptions import raise_if_errors
from governance.models import Decision, Meeting, Person, Rectification
from governance.rules import double_submit
from governance.signals import record_changed
from signpost.errors import ErrorDetail


def add_note(*, about: Decision | Meeting, note: str, asked_on: date, by: Person) -> Rectification:
    """Add a rectification note to a decision or meeting."""
    with chain.write_transaction():
        raise_if_errors(validate_note(about=about, note=note, asked_on=asked_on, by=by))
        target: dict[str, Decision | Meeting] = {str(about._meta.model_name): about}
        rectification = Rectification(
            body=about.body, note=note, asked_on=asked_on, noted_at=timezone.now(), noted_by=by, **target
        )
        raise_if_errors(double_submit.validate_not_duplicate(rectification))
        chain.save_with_entry(rectification, action="rectification.noted", by=by)
        if isinstance(about, Decision):
            record_changed.send(sender=Decision, pk=about.pk)
        return rectification


def validate_note(
    *, about: Decision | Meeting, by: Person, note: str | None = None, asked_on: date | None = None
) -> list[str]:
    errors = permissions.validate_officer(by)
    if isinstance(about, Decision) and Decision.records.filter(replaces=about).exists():
        message = "This decision has been corrected. Add the note to the new record."
        errors.append(ErrorDetail(message, code="decision_re_recorded"))
    if note is not None and not note.strip():
        errors.append(
            ErrorDetail("Enter what is wrong and what is correct. The note will be public.", code="note_required")
        )
    if asked_on and asked_on > timezone.localdate():
        errors.append(ErrorDetail("The date of the request cannot be in the future.", code="date_in_future"))
    return errors
