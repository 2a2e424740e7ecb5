"""Disposing of what was kept as long as it must be: an officer looks a batch through and puts it forward, a second one
agrees, and each row is erased. What is needed longer is held, with the reason. Nothing is disposed of by itself. How long
each class of record is kept is entered and changed here too."""

from collections.abc import Sequence
from datetime import date

from django.db.models import Model, QuerySet
from django.utils import timezone

from governance.data_protection.actions import erase
from governance.data_protection.retention import CLASSES, TO_BE_CONFIRMED
from governance.exceptions import ActionError, raise_if_errors
from governance.ledger import chain
from governance.ledger.actors import Actor
from governance.ledger.serializers import subject_of
from governance.models import Erasure, ErasureRequest, LegalHold, Person, RetentionRule
from signpost.errors import ErrorDetail


def enter_rules(*, by: Actor) -> None:
    """The rules that are not there yet; what the council changed stays. Can be run again."""
    with chain.write_transaction():
        entered = set(RetentionRule.objects.values_list("record_class", flat=True))
        for each in CLASSES:
            if each.code not in entered:
                rule = RetentionRule(
                    record_class=each.code, name=each.name, months=each.months, authority=TO_BE_CONFIRMED
                )
                chain.save_with_entry(rule, action="retention.entered", by=by)


def change_rule(
    *, retention_rule: RetentionRule, months: int | None, authority: str, reason: str, by: Person
) -> RetentionRule:
    """A class of record is kept another time than before; `months` of None: for good."""
    with chain.write_transaction():
        rule = RetentionRule.objects.select_for_update().get(pk=retention_rule.pk)
        raise_if_errors(
            refusals_to_change_rule(retention_rule=rule, months=months, authority=authority, reason=reason, by=by)
        )
        rule.months, rule.authority = months, authority
        return chain.save_with_entry(rule, action="retention.changed", by=by, why=reason)


def refusals_to_change_rule(
    *,
    retention_rule: RetentionRule,
    by: Person,
    months: int | None = None,
    authority: str | None = None,
    reason: str | None = None,
) -> list[str]:
    """Why the class is kept as long as before."""
    reasons = erase.lacks(by)
    if months is not None and any(each.code == retention_rule.record_class and each.months is None for each in CLASSES):
        reasons.append(
            ErrorDetail(
                f"{retention_rule} are kept permanently. Leave the number of months blank.", code="permanent_record"
            )
        )
    if months is not None and months < 1:
        reasons.append(
            ErrorDetail("Enter at least 1 month, or leave it blank to keep them permanently.", code="months_invalid")
        )
    if authority is not None and not authority.strip():
        reasons.append(
            ErrorDetail(
                "Enter the law, retention schedule or council decision that sets this period.",
                code="authority_required",
            )
        )
    if reason is not None and not reason.strip():
        reasons.append(ErrorDetail("Enter the reason for the change.", code="reason_required"))
    return reasons


def put_forward(*, rows: Sequence[Model], reason: str, by: Person) -> list[ErasureRequest]:
    """Asks for the disposal of each of the rows; of all or none. Raises ActionError with what stands in the way of any."""
    with chain.write_transaction():
        raise_if_errors(refusals(rows=rows, reason=reason, by=by))
        basis = ErasureRequest.Basis.RETENTION
        return [erase.ask_erasure(subject=row, basis=basis, reason=reason, by=by) for row in rows]


def refusals(*, rows: Sequence[Model], by: Person, reason: str | None = None) -> list[str]:
    """Why the batch cannot be put forward."""
    if not rows:
        return [ErrorDetail("Choose the records to dispose of.", code="nothing_selected")]
    reasons: dict[str, None] = {}
    for row in rows:
        for why in erase.refusals(subject=row, basis=ErasureRequest.Basis.RETENTION, reason=reason, by=by):
            reasons[why if len(rows) == 1 else f"{row}: {why}"] = None
    return list(reasons)


def dispose(*, requests: Sequence[ErasureRequest], by: Person) -> list[Erasure]:
    """The second officer agrees to a batch: each is erased in a transaction of its own. Raises ActionError with what was
    not, and why; the others are done."""
    receipts, refused = [], []
    for request in requests:
        try:
            receipts += erase.agree_erasure(request=request, by=by)
        except ActionError as why:
            refused += [f"{request.subject}: {reason}" for reason in why.reasons]
    raise_if_errors(refused)
    return receipts


def hold(*, subject: Model, reason: str, by: Person, until: date | None = None) -> LegalHold:
    """Keeps a row longer than its time: it is neither disposed of nor erased before somebody lifts the hold. On the day
    `until`, the officers are asked whether it is still needed."""
    with chain.write_transaction():
        raise_if_errors(refusals_to_hold(subject=subject, reason=reason, until=until, by=by))
        placed = LegalHold(
            subject=subject_of(subject), reason=reason, until=until, placed_by=by, placed_at=timezone.now()
        )
        return chain.save_with_entry(placed, action="hold.placed", by=by)


def refusals_to_hold(*, subject: Model, by: Person, reason: str | None = None, until: date | None = None) -> list[str]:
    """Why it is not held."""
    reasons = erase.lacks(by)
    if LegalHold.objects.filter(subject=subject_of(subject), lifted_at=None).exists():
        reasons.append(ErrorDetail("This record is already under a legal hold.", code="already_held"))
    if reason is not None and not reason.strip():
        reasons.append(ErrorDetail("Enter the reason for the legal hold.", code="reason_required"))
    return reasons + _refusals_of_day(until)


def to_look_at(officer: Person, on: date) -> QuerySet[LegalHold]:
    """The holds whose day has come, for this officer to lift or to leave in place."""
    due = LegalHold.objects.filter(lifted_at=None, until__lte=on).order_by("until")
    return due.none() if erase.lacks(officer) else due


def keep_hold(*, placed: LegalHold, why: str, by: Person, until: date | None = None) -> LegalHold:
    """It is still needed, and looked at again on another day, or on none."""
    with chain.write_transaction():
        placed = LegalHold.objects.select_for_update().get(pk=placed.pk)
        raise_if_errors(refusals_to_lift(placed=placed, why=why, by=by) + _refusals_of_day(until))
        placed.until = until
        return chain.save_with_entry(placed, action="hold.kept", by=by, why=why)


def _refusals_of_day(until: date | None) -> list[str]:
    return (
        [ErrorDetail("The review date must be in the future.", code="review_date_past")]
        if until and until <= timezone.localdate()
        else []
    )


def lift_hold(*, placed: LegalHold, why: str, by: Person) -> LegalHold:
    """It is no longer kept longer than its time."""
    with chain.write_transaction():
        placed = LegalHold.objects.select_for_update().get(pk=placed.pk)
        raise_if_errors(refusals_to_lift(placed=placed, why=why, by=by))
        placed.lifted_at = timezone.now()
        return chain.save_with_entry(placed, action="hold.lifted", by=by, why=why)


def refusals_to_lift(*, placed: LegalHold, by: Person, why: str | None = None) -> list[str]:
    """Why the hold stays as it is."""
    reasons = erase.lacks(by)
    if placed.lifted_at:
        reasons.append(ErrorDetail("This legal hold has already been lifted.", code="hold_already_lifted"))
    if why is not None and not why.strip():
        reasons.append("Say why.")
    return reasons
