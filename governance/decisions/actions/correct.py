"""Correct the record of a decision, without waiting for a later meeting.

An unconfirmed entry is replaced. A settled one gets a correction with the same item, which is
confirmed as the original was.
"""

from dataclasses import fields, replace
from datetime import date
from typing import Any

from django.db.models import Q

from governance.core.ledger import chain, corrections
from governance.core.permissions import validate_clerk
from governance.decisions import mandates, selectors, sign_off
from governance.decisions.actions import base as decision_base
from governance.decisions.actions import confirm, delegated, external, meeting_dates, publish, record
from governance.exceptions import raise_if_errors
from governance.meetings.actions import private_session
from governance.models import AgendaItem, Basis, Condition, Decision, Override, Person, PlannedDecision
from governance.models.decisions.decision import OUTSIDE_A_MEETING
from governance.rules import (
    approval_routes,
    effective_dates,
    exempt_information,
    resolutions,
    separation_of_duties,
    voting,
)
from governance.rules.types import OPEN, Formalities, Mandate, NewCondition, Privacy, Resolution, Votes, model_fields
from governance.states import GRANTING, ConditionState, Outcome
from signpost.errors import ErrorDetail

# The facts about how a decision was taken, which a correction repeats.
_KEPT_FIELDS = (
    *("body", "agenda_item", "submission", "pin", "title", "source"),
    *("basis", "authorised_by", "authority", "decided_by", "quorum", "counted", "shortfalls"),
)
_IS_TEXT_CORRECTION = ErrorDetail("Correct the text from the document’s page.", code="concerns_other_decision")


def correct_decision(
    *,
    decision: Decision,
    reason: str,
    by: Person,
    title: str = "",
    published_on: date | None = None,
    mandate: Mandate | None = None,
    privacy: Privacy | None = None,
    **changes: Any,
) -> Decision:
    """Record what should have been entered, and return the new entry.

    `changes` are fields of `Resolution`, such as `outcome`, `wording` and `conditions`. The others keep their values.
    `title` and `published_on` are for a decision taken from a body's own record. `title`, `mandate` and `privacy` are
    for an unconfirmed decision between meetings. The outcome `ENTERED_BY_MISTAKE` needs no other change, and
    publishes `reason`.
    """
    with chain.write_transaction():
        decision = Decision.records.select_for_update().get(pk=decision.pk)
        raise_if_errors(validate_correct_decision(decision=decision, by=by) + corrections.validate_reason(reason))
        if changes.get("outcome") == Outcome.ENTERED_BY_MISTAKE:
            if is_replaceable(decision):
                return delegated.void_decision(replaces=decision, reason=reason, by=by)
            changes = _describe_mistake(decision, reason) | changes
        if decision.is_text_correction:
            raise_if_errors([_IS_TEXT_CORRECTION])
        resolution = replace(get_resolution(decision), correction_reason=reason.strip(), **changes)
        if decision.is_settled:
            correction = _record_correction(decision, resolution, replaces=None, title=title, by=by)
            if published_on and correction.is_external:
                publish.correct_publication_date(correction=correction, published_on=published_on, by=by)
            return correction
        if decision.is_direct_correction and decision.concerns:
            return _record_correction(decision.concerns, resolution, replaces=decision, by=by)
        if item := decision.agenda_item:
            return record.record_decision(agenda_item=item, resolution=resolution, replaces=decision, by=by)
        return delegated.decide_outside_a_meeting(
            body=decision.body,
            submission=decision.submission,
            replaces=decision,
            mandate=mandate or get_mandate(get_unvoided(decision)),
            resolution=resolution,
            title=title or decision.title,
            privacy=privacy or get_privacy(decision),
            by=by,
        )


def validate_correct_decision(*, decision: Decision, by: Person) -> list[str]:
    if errors := validate_clerk(body=decision.body, by=by):
        return errors
    if decision.basis == Basis.IMPORTED:
        return [ErrorDetail("An imported decision is corrected against its source.", code="imported_decision")]
    if decision.is_text_correction and not decision.is_settled:
        return delegated.validate_void(replaces=decision, by=by)
    if get_unvoided(decision).original.is_text_correction:
        return [_IS_TEXT_CORRECTION]
    if decision.is_settled:
        errors = _validate_not_redacted(decision) + _validate_recorder(decision, by)
        return errors + _validate_still_correctable(decision)
    if decision.is_direct_correction:
        errors = _validate_not_redacted(decision) + _validate_recorder(decision, by)
        return errors + decision_base.validate_replacement(decision, by=by)
    if decision.agenda_item:
        return record.validate_decision(agenda_item=decision.agenda_item, by=by, replaces=decision)
    return delegated.validate_rerecord(replaces=decision, by=by)


def summarise_item_and_decision(
    *, agenda_item: AgendaItem, public_summary: str, by: Person, exclusion_resolution: str = ""
) -> AgendaItem:
    """Store a private item's public summary, and add it to a decision that was recorded while the item was public."""
    with chain.write_transaction():
        item = private_session.summarise_item(
            agenda_item=agenda_item, public_summary=public_summary, exclusion_resolution=exclusion_resolution, by=by
        )
        if decision := find_decision_to_summarise(item, by):
            raise_if_errors(_validate_not_redacted(decision))
            reason = "A public summary was added, because the item was made private."
            correct_decision(decision=decision, public_wording=public_summary, reason=reason, by=by)
        return item


def find_decision_to_summarise(item: AgendaItem, by: Person) -> Decision | None:
    """Return the item's unconfirmed decision if it lacks a public summary that `by` can add."""
    decision = item.decisions.unconfirmed().first()
    if decision is None or not sign_off.lacks_public_summary(decision):
        return None
    # Replacing a queried record would tell the chair that their query had been dealt with.
    if decision.queries.filter(replied_at=None).exists():
        return None
    return None if decision_base.validate_replacement(decision, by=by) else decision


def get_resolution(decision: Decision) -> Resolution:
    """Return the content of a decision as recorded. For an entry that voids another, return the other's."""
    decision = get_unvoided(decision)
    planned = PlannedDecision.objects.filter(decision__in=decision.correction_chain).first()
    is_amended = decision.submission is not None and decision.pin_id != decision.submission.pin_id
    values = _read_fields(Resolution, decision)
    values["votes"] = Votes(**_read_fields(Votes, decision))
    values["formalities"] = replace(Formalities(**_read_fields(Formalities, decision)), planned=planned)
    values["conditions"] = [_copy_condition(condition) for condition in decision.conditions.all()]
    if decision.kind == Decision.Kind.RESOLUTION and decision.submission:
        # Saving finds the called-in decision that it reconsiders.
        values["concerns"] = None
        values["amended"] = decision.pin if is_amended else None
    return Resolution(**values)


def list_outcomes(decision: Decision) -> list[Outcome]:
    """Return the outcomes to which the decision can be corrected."""
    original = decision.original
    recorded = Outcome(decision.outcome)
    if original.kind == Decision.Kind.DISCHARGE and original.outcome in GRANTING:
        return list(dict.fromkeys([recorded, Outcome.REJECTED]))
    if original.is_settled and original.kind != Decision.Kind.RESOLUTION:
        return [recorded]
    # Attendance can still change while a decision is unconfirmed, so recording it checks the quorum again.
    quorum_met = original.quorum.get("met") if original.is_settled else None
    outcomes = approval_routes.list_outcomes(original.submission, quorum_met=quorum_met)
    if original.kind == Decision.Kind.RESOLUTION and original.basis in OUTSIDE_A_MEETING:
        outcomes.append(Outcome.ENTERED_BY_MISTAKE)
    return outcomes


def find_unconfirmed_correction(decision: Decision) -> Decision | None:
    return decision.later.unconfirmed().filter(kind=Decision.Kind.CORRECTION).first()


def is_replaceable(decision: Decision) -> bool:
    """Return whether a correction takes the entry's place, so that any of its details can still change."""
    return not (decision.is_settled or decision.is_direct_correction)


def _describe_mistake(decision: Decision, reason: str) -> dict[str, Any]:
    """Return the changes that leave a decision saying only that it was entered by mistake, and why."""
    is_private = exempt_information.was_taken_in_private(decision)
    return {
        "wording": delegated.VOID_WORDING,
        "public_wording": delegated.VOID_WORDING if is_private else "",
        "reasons": reason.strip(),
        "conditions": [],
        "delegates": "",
        "delegates_until": None,
        "effective_on": None,
    }


def _copy_condition(condition: Condition) -> NewCondition:
    met = condition if condition.state == ConditionState.MET else None
    return NewCondition(rewords=met, **_read_fields(NewCondition, condition))


def _read_fields(value_type: Any, row: Any) -> dict[str, Any]:
    return {field.name: getattr(row, field.name) for field in fields(value_type) if hasattr(row, field.name)}


def get_unvoided(decision: Decision) -> Decision:
    return decision.replaces if decision.is_mistake and decision.replaces else decision


def get_mandate(decision: Decision) -> Mandate:
    return Mandate(clause=decision.authority, **_read_fields(Mandate, decision))


def get_privacy(decision: Decision) -> Privacy:
    return Privacy(**_read_fields(Privacy, decision)) if decision.is_kept_private else OPEN


def _record_correction(
    wrong: Decision, resolution: Resolution, *, replaces: Decision | None, by: Person, title: str = ""
) -> Decision:
    resolution = replace(resolution, kind=Decision.Kind.CORRECTION, concerns=wrong)
    raise_if_errors(_validate_content(wrong, resolution))
    kept = {name: getattr(wrong, name) for name in _KEPT_FIELDS}
    correction = Decision(replaces=replaces, **kept, **model_fields(get_privacy(wrong)))
    planned = resolution.formalities.planned
    if planned and planned.decision in wrong.correction_chain:
        # The forward plan keeps its link, which leads to the correction once that is confirmed.
        resolution = replace(resolution, formalities=replace(resolution.formalities, planned=None))
    if not wrong.is_external:
        return decision_base.save_decision(decision=correction, resolution=resolution, by=by)
    keeps_text_condition = any(condition.changes_text for condition in resolution.conditions)
    if resolution.outcome in GRANTING and not keeps_text_condition:
        raise_if_errors(confirm.validate_plan_can_be_released(wrong))
    correction.title = title or wrong.title
    return external.save_and_apply(decision=correction, resolution=resolution, by=by)


def _validate_recorder(decision: Decision, by: Person) -> list[str]:
    if decision.is_external:
        return external.validate_independent(by, decision.pin)
    errors = separation_of_duties.validate_duty(
        by, duty=Override.Duty.RECORD, pin=decision.pin, item=decision.agenda_item
    )
    if decision.decided_by_id == by.pk:
        message = "You took this decision, so another officer must correct it."
        errors.append(ErrorDetail(message, code="recorder_is_decision_maker"))
    return errors


def _validate_still_correctable(decision: Decision) -> list[str]:
    if decision.is_mistake or not Decision.records.still_valid().contains(decision):
        message = "This record has since been corrected, rescinded, voided or referred back."
        return [ErrorDetail(message, code="earlier_decision_superseded")]
    if find_unconfirmed_correction(decision):
        message = "A correction is awaiting confirmation. Open that correction to change it."
        return [ErrorDetail(message, code="correction_pending")]
    if _is_too_far_from_private_decision(decision):
        message = "This relates to a decision taken in private. Correct it in private at a later meeting."
        return [ErrorDetail(message, code="exempt_decision_in_public_item")]
    return []


def _is_too_far_from_private_decision(decision: Decision) -> bool:
    """Return whether a correction would inherit its privacy from further back than `CONCERNS_PREFIXES` looks."""
    nearest = filter(None, (decision, decision.concerns))
    is_covered = any(exempt_information.was_taken_in_private(neighbour) for neighbour in nearest)
    return exempt_information.is_private_decision(decision) and not is_covered


def _validate_not_redacted(decision: Decision) -> list[str]:
    if not selectors.is_redacted(decision):
        return []
    message = "Part of this record is withheld or erased. A correction would publish that text again."
    return [ErrorDetail(message, code="partly_redacted")]


def _validate_content(wrong: Decision, resolution: Resolution) -> list[str]:
    errors = resolutions.validate_wording(resolution)
    if resolution.outcome not in list_outcomes(wrong):
        errors.append(resolutions.outcome_not_allowed_error(wrong.body, resolution.outcome))
    if resolution.outcome != wrong.outcome and effective_dates.is_suspended(wrong):
        message = "This decision has been called in, so its outcome cannot change until the call-in is resolved."
        errors.append(ErrorDetail(message, code="decision_called_in"))
    if exempt_information.was_taken_in_private(wrong) and not resolution.public_wording.strip():
        errors.append(ErrorDetail("Enter a public summary of the resolution.", code="public_wording_required"))
    errors += resolutions.validate_dates(resolution) or _validate_new_date(wrong, resolution.decided_on)
    errors += resolutions.validate_postponement(wrong, resolution.effective_on)
    errors += resolutions.validate_delegation(resolution)
    errors += resolutions.validate_conditions(resolution)
    errors += decision_base.validate_text_conditions(wrong.submission, resolution)
    errors += record.validate_edition_can_follow(resolution)
    if wrong.is_external or resolution.outcome == Outcome.ENTERED_BY_MISTAKE:
        return errors
    return errors + resolutions.validate_formalities(wrong.body, resolution) + _validate_votes(wrong, resolution)


def _validate_new_date(wrong: Decision, day: date) -> list[str]:
    if day == wrong.decided_on:
        return []
    if wrong.agenda_item_id:
        return [ErrorDetail("To change the date, correct the meeting.", code="not_meeting_date")]
    original = wrong.original
    errors = meeting_dates.validate_decision_date(original, day) + _validate_date_order(wrong, day)
    if wrong.is_external:
        return errors + external.validate_sign_off_date(wrong.pin, day)
    # The delegating resolution may have been corrected since, which says nothing against the new date.
    unrelated = _validate_mandate_on(original, effective_dates.day_of(original))
    return errors + [error for error in _validate_mandate_on(original, day) if error not in unrelated]


def _validate_mandate_on(decision: Decision, day: date) -> list[str]:
    mandate = get_mandate(decision)
    return mandates.validate_mandate(decision.body, mandate, on=day, text=decision.pin, concerns=decision.concerns)


def _validate_date_order(wrong: Decision, day: date) -> list[str]:
    """Keep the decision after the one that it refers to, and before any that rely on it."""
    earlier = wrong.original.concerns
    if earlier and earlier.original.decided_on and day < earlier.original.decided_on:
        message = f"The date cannot be before the decision that this refers to, on {earlier.date_text}."
        return [ErrorDetail(message, code="before_earlier_decision")]
    versions = wrong.correction_chain
    dependent = (
        Decision.records.exclude_replaced()
        .exclude_voided()
        .filter(Q(concerns__in=versions) | Q(authorised_by__in=versions))
    )
    if later := dependent.exclude(kind=Decision.Kind.CORRECTION).filter(current__decided_on__lt=day).last():
        message = f"The date cannot be after a decision that relies on this one, on {later.date_text}."
        return [ErrorDetail(message, code="after_later_decision")]
    return []


def _validate_votes(wrong: Decision, resolution: Resolution) -> list[str]:
    votes = resolution.votes
    if wrong.agenda_item:
        return voting.validate_votes(item=wrong.agenda_item, votes=votes, outcome=resolution.outcome)
    if wrong.basis == Basis.WRITTEN_PROCEDURE:
        return voting.validate_written_votes(
            body=wrong.body, votes=votes, outcome=resolution.outcome, on=resolution.decided_on
        )
    return []
