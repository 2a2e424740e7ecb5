"""Accept or return a condition's changes, as the chair or officer to whom the body left it.

Confirmation checks a clerk's record of someone else's decision. This record is first-hand, so it applies at once.
"""

from django.utils import timezone

from governance.core.ledger import chain
from governance.decisions import mandates
from governance.decisions.actions import amend, confirm, delegated
from governance.decisions.actions import base as decision_base
from governance.decisions.conditions import delegates, text_changes
from governance.decisions.conditions.actions import discharge
from governance.documents import amendments
from governance.documents.actions import snapshots
from governance.exceptions import raise_if_errors
from governance.models import Condition, Decision, Person, Pin, Terms
from governance.rules.types import Mandate, Resolution, model_fields
from governance.states import Outcome
from signpost.errors import ErrorDetail


def review_changes(*, condition: Condition, version: Pin, is_met: bool, by: Person, comment: str = "") -> Decision:
    """Decide on `version`, which must be the last one sent. Returning it, or accepting no change, needs a `comment`."""
    with chain.write_transaction():
        condition = Condition.objects.select_for_update().get(pk=condition.pk)
        version = Pin.objects.get(pk=version.pk)
        comment = comment.strip()
        raise_if_errors(validate_review(condition=condition, by=by))
        raise_if_errors(_validate_answer(condition, version, is_met, comment))
        original = condition.decision
        resolution = _build_resolution(condition, version, is_met, comment)
        mandate = Mandate(basis=discharge.get_basis(condition), decided_by=by, authorised_by=original)
        raise_if_errors(
            mandates.validate_mandate(original.body, mandate, on=resolution.decided_on, text=version, concerns=original)
            + decision_base.validate_resolution(body=original.body, resolution=resolution)
        )
        condition.evidence = resolution.reasons
        condition.evidence_file = None
        decision = Decision(
            body=original.body,
            pin=resolution.amended,
            title=f"Condition {condition.number}: {original.title}"[:255],
            quorum=decision_base.build_empty_quorum(delegated.NO_QUORUM),
            **model_fields(mandate),
        )
        decision_base.save_decision(decision=decision, resolution=resolution, by=by)
        delegated.list_for_noting(decision=decision, by=by)
        confirm.save_confirmation(decision=decision, manner=Terms.Confirming.CHAIR, by=by)
        return decision


def validate_review(*, condition: Condition, by: Person) -> list[str]:
    is_waiting = condition.discharge_id is None and condition in text_changes.list_open(condition.decision)
    if not is_waiting or text_changes.get_sent_version(condition) is None:
        return [ErrorDetail("No changes are waiting to be checked under this condition.", code="no_changes_sent")]
    errors = discharge.validate_discharger(condition, None, by, timezone.localdate())
    return errors or delegates.validate_can_act(by, condition)


def _validate_answer(condition: Condition, version: Pin, is_met: bool, comment: str) -> list[str]:
    if version != condition.sent_version:
        message = "The lead officer has sent a newer version. Read it, then answer again."
        return [ErrorDetail(message, code="newer_version_sent")]
    if not is_met:
        return [] if comment else [ErrorDetail("Enter what still needs to change.", code="evidence_required")]
    errors = snapshots.validate_integrity(version) + discharge.validate_changed_text(condition, version, comment)
    # One version can meet several conditions, so an earlier sign-off may already have accepted it.
    if version != amendments.get_latest_decided_version(condition.decision):
        errors += amend.validate_amended_snapshot(decision=condition.decision, amended=version)
    return errors


def _build_resolution(condition: Condition, version: Pin, is_met: bool, comment: str) -> Resolution:
    original = condition.decision
    is_unchanged = is_met and text_changes.is_unchanged(original, version)
    keeps_approved_text = is_unchanged and amendments.get_latest_decided_version(original) == original.pin
    finding = "met" if is_met else "not met"
    return Resolution(
        outcome=Outcome.APPROVED if is_met else Outcome.REJECTED,
        wording=f"That condition {condition.number} is {finding}.",
        decided_on=timezone.localdate(),
        reasons=comment or "The changes to the text meet the condition.",
        alternatives=discharge.NO_ALTERNATIVES,
        kind=Decision.Kind.DISCHARGE,
        concerns=original,
        condition=condition,
        amended=version if is_met and not keeps_approved_text else None,
        unchanged_reason=comment if is_unchanged else "",
    )
