"""Actions for retention rules, disposal and legal holds.

One officer reviews and proposes a batch of expired rows, and a second approves their erasure. Nothing is disposed of
automatically.
"""

from collections.abc import Sequence
from datetime import date

from django.db.models import Model, QuerySet
from django.utils import timezone

from governance.coproduction.consultations.actions.comments import withdraw_comment
from governance.core import permissions
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.core.ledger.serializers import subject_of
from governance.exceptions import ActionError, raise_if_errors
from governance.models import ConsultationComment, Erasure, ErasureRequest, LegalHold, Person, RetentionRule
from governance.privacy.actions import erase
from governance.privacy.retention import CLASSES, TO_BE_CONFIRMED
from signpost.errors import ErrorDetail, error_codes


def create_default_rules(*, by: Actor) -> None:
    """Create any missing default retention rules, leaving existing ones unchanged."""
    with chain.write_transaction():
        existing = set(RetentionRule.objects.values_list("record_class", flat=True))
        for record_class in CLASSES:
            if record_class.code not in existing:
                rule = RetentionRule(
                    record_class=record_class.code,
                    name=record_class.name,
                    months=record_class.months,
                    authority=TO_BE_CONFIRMED,
                )
                chain.save_with_entry(rule, action="retention.entered", by=by)


def change_rule(
    *, retention_rule: RetentionRule, months: int | None, authority: str, reason: str, by: Person
) -> RetentionRule:
    """Change a retention period. `months=None` means permanently."""
    with chain.write_transaction():
        rule = RetentionRule.objects.select_for_update().get(pk=retention_rule.pk)
        raise_if_errors(
            validate_rule_change(retention_rule=rule, months=months, authority=authority, reason=reason, by=by)
        )
        rule.months = months
        rule.authority = authority
        return chain.save_with_entry(rule, action="retention.changed", by=by, why=reason)


def validate_rule_change(
    *,
    retention_rule: RetentionRule,
    by: Person,
    months: int | None = None,
    authority: str | None = None,
    reason: str | None = None,
) -> list[str]:
    errors = permissions.validate_officer(by)
    if months is not None and any(
        record_class.code == retention_rule.record_class and record_class.months is None for record_class in CLASSES
    ):
        message = f"{retention_rule} are kept permanently. Leave the number of months blank."
        errors.append(ErrorDetail(message, code="permanent_record"))
    if months is not None and months < 1:
        errors.append(
            ErrorDetail("Enter at least 1 month, or leave it blank to keep them permanently.", code="months_invalid")
        )
    if authority is not None and not authority.strip():
        message = "Enter the law, retention schedule or council decision that sets this period."
        errors.append(ErrorDetail(message, code="authority_required"))
    if reason is not None and not reason.strip():
        errors.append(ErrorDetail("Enter the reason for the change.", code="reason_required"))
    return errors


def request_disposal(*, rows: Sequence[Model], reason: str, by: Person) -> list[ErasureRequest]:
    """Request disposal of all the rows, or raise ActionError and request none."""
    with chain.write_transaction():
        raise_if_errors(validate_disposal_batch(rows=rows, reason=reason, by=by))
        basis = ErasureRequest.Basis.RETENTION
        return [erase.request_erasure(subject=row, basis=basis, reason=reason, by=by) for row in rows]


def validate_disposal_batch(*, rows: Sequence[Model], by: Person, reason: str | None = None) -> list[str]:
    if not rows:
        return [ErrorDetail("Choose the records to dispose of.", code="nothing_selected")]
    errors: dict[str, None] = {}
    for row in rows:
        for error in erase.validate_erasure_request(
            subject=row, basis=ErasureRequest.Basis.RETENTION, reason=reason, by=by
        ):
            errors[error if len(rows) == 1 else _with_prefix(str(row), error)] = None
    return list(errors)


def dispose(*, requests: Sequence[ErasureRequest], by: Person) -> list[Erasure]:
    """Approve a batch of requests, each in its own transaction.

    If any fail, raise ActionError listing them. The others are still erased.
    """
    receipts = []
    errors: list[str] = []
    for request in requests:
        try:
            receipts += erase.approve_erasure(request=request, by=by)
        except ActionError as error:
            errors += [_with_prefix(request.subject, reason) for reason in error.reasons]
    raise_if_errors(errors)
    return receipts


def _with_prefix(prefix: str, error: str) -> ErrorDetail:
    return ErrorDetail(f"{prefix}: {error}", code=error_codes([error])[0])


def place_hold(*, subject: Model, reason: str, by: Person, until: date | None = None) -> LegalHold:
    """Place a legal hold, which blocks disposal and erasure until it is lifted. `until` is its review date."""
    with chain.write_transaction():
        raise_if_errors(validate_hold(subject=subject, reason=reason, until=until, by=by))
        placed = LegalHold(
            subject=subject_of(subject), reason=reason, until=until, placed_by=by, placed_at=timezone.now()
        )
        return chain.save_with_entry(placed, action="hold.placed", by=by)


def validate_hold(*, subject: Model, by: Person, reason: str | None = None, until: date | None = None) -> list[str]:
    errors = permissions.validate_officer(by)
    if LegalHold.objects.filter(subject=subject_of(subject), lifted_at=None).exists():
        errors.append(ErrorDetail("This record is already under a legal hold.", code="already_held"))
    if reason is not None and not reason.strip():
        errors.append(ErrorDetail("Enter the reason for the legal hold.", code="reason_required"))
    return errors + _validate_review_date(until)


def holds_due_for_review(officer: Person, on: date) -> QuerySet[LegalHold]:
    """Return the legal holds that are due for this officer to review."""
    due = LegalHold.objects.filter(lifted_at=None, until__lte=on).order_by("until")
    return due.none() if permissions.validate_officer(officer) else due


def extend_hold(*, placed: LegalHold, reason: str, by: Person, until: date | None = None) -> LegalHold:
    """Continue a legal hold, with a new review date or none."""
    with chain.write_transaction():
        placed = LegalHold.objects.select_for_update().get(pk=placed.pk)
        raise_if_errors(validate_hold_change(placed=placed, reason=reason, by=by) + _validate_review_date(until))
        placed.until = until
        return chain.save_with_entry(placed, action="hold.kept", by=by, why=reason)


def _validate_review_date(until: date | None) -> list[str]:
    return (
        [ErrorDetail("The review date must be in the future.", code="review_date_past")]
        if until and until <= timezone.localdate()
        else []
    )


def lift_hold(*, placed: LegalHold, reason: str, by: Person) -> LegalHold:
    with chain.write_transaction():
        placed = LegalHold.objects.select_for_update().get(pk=placed.pk)
        raise_if_errors(validate_hold_change(placed=placed, reason=reason, by=by))
        placed.lifted_at = timezone.now()
        chain.save_with_entry(placed, action="hold.lifted", by=by, why=reason)
        # A hold postpones the deletion of withdrawn comments.
        for comment in ConsultationComment.objects.filter(status=ConsultationComment.Status.WITHDRAWN).exclude(text=""):
            withdraw_comment(comment=comment)
        return placed


def validate_hold_change(*, placed: LegalHold, by: Person, reason: str | None = None) -> list[str]:
    errors = permissions.validate_officer(by)
    if placed.lifted_at:
        errors.append(ErrorDetail("This legal hold has already been lifted.", code="hold_already_lifted"))
    if reason is not None and not reason.strip():
        errors.append(ErrorDetail("Enter a reason.", code="reason_required"))
    return errors
