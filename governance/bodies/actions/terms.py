"""Record and correct a body's terms of reference, which set its authority and quorum."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from django.utils import timezone

from governance.bodies.actions.base import (
    filter_overlapping,
    has_confirmed_decisions,
    model_errors,
    validate_register_access,
)
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.exceptions import raise_if_errors
from governance.models import (
    Basis,
    Body,
    CallIn,
    Decision,
    Document,
    Person,
    Terms,
)
from governance.rules import effective_dates, quorum, terms_of_reference
from governance.states import CallInState
from signpost.errors import ErrorDetail


def agree_terms(
    *,
    body: Body,
    by: Actor,
    quorum_setting: Terms.Quorum = Terms.Quorum.NOT_RECORDED,
    quorum_rule: dict[str, Any] | None = None,
    **fields: Any,
) -> Terms:
    """Add terms of reference for a body. `fields` are the others of `Terms`, such as `legal_kind` and `valid_from`."""
    with chain.write_transaction():
        agreed = Terms(body=body, quorum=quorum_setting, quorum_rule=quorum_rule or {}, **fields)
        raise_if_errors(model_errors(agreed) + validate_register_access(by=by, body=body) + validate_terms(agreed))
        return chain.save_with_entry(agreed, action="terms.agreed", by=by)


def amend_terms(*, mistaken: Terms, agreed: Mapping[str, Any], by: Person) -> Terms:
    """Correct terms that were entered wrongly, for their whole period. `agreed` maps field names to new values."""
    with chain.write_transaction():
        row = Terms.objects.select_for_update().get(pk=mistaken.pk)
        raise_if_errors(validate_terms_amendment(mistaken=row, by=by))
        in_time = _timely_call_ins(row.body)
        starts = _get_external_starts(row.body)
        for name, value in agreed.items():
            setattr(row, name, value)
        raise_if_errors(model_errors(row) + validate_terms(row))
        chain.save_with_entry(row, action="terms.amended", by=by)
        if made_late := in_time - _timely_call_ins(row.body):
            message = (
                f"{made_late.pop().decision} was called in within the period set by these terms. Leave the call-in "
                "period unchanged, or end these terms and add new ones."
            )
            raise_if_errors([ErrorDetail(message, code="call_in_would_be_late")])
        if starts != _get_external_starts(row.body):
            message = (
                "A document was adopted under this call-in period. To change it, end these terms and add new ones."
            )
            raise_if_errors([ErrorDetail(message, code="terms_in_use")])
        return row


def change_publishing(*, terms: Terms, publishing: Terms.Publishing, by: Person) -> Terms:
    """Set when the decisions recorded from now on become public. Terms that are in use allow this change."""
    with chain.write_transaction():
        terms = Terms.objects.select_for_update().get(pk=terms.pk)
        raise_if_errors(validate_publishing_change(terms=terms, by=by))
        terms.publishing = publishing
        raise_if_errors(model_errors(terms))
        return chain.save_with_entry(terms, action="terms.publishing_changed", by=by)


def validate_publishing_change(*, terms: Terms, by: Person) -> list[str]:
    errors = validate_register_access(by=by, body=terms.body)
    if terms.body.is_recorded_elsewhere:
        message = "Another team keeps this board’s record, so its decisions are public as soon as you enter them."
        errors.append(ErrorDetail(message, code="recorded_elsewhere"))
    if terms.valid_to and terms.valid_to < timezone.localdate():
        errors.append(ErrorDetail("These terms of reference have ended. Change the current ones.", code="terms_ended"))
    return errors


def _get_external_starts(body: Body) -> dict[Decision, date | None]:
    """Map each decision from the body's own record that an edition's effective date rests on to its first day."""
    decisions = body.decisions.still_valid().filter(
        basis=Basis.EXTERNAL, submission__passage__edition__effective_on__isnull=False
    )
    return {decision: effective_dates.starts_on(decision) for decision in decisions}


def validate_terms_amendment(*, mistaken: Terms, by: Person) -> list[str]:
    """Return errors unless `by` is the clerk and no decision has been confirmed under the terms."""
    errors = validate_register_access(by=by, body=mistaken.body)
    if has_confirmed_decisions(mistaken):
        errors.append(
            ErrorDetail(
                "These terms of reference cannot be changed because decisions have been confirmed under them. End "
                "them and add new terms.",
                code="terms_in_use",
            )
        )
    return errors


def _timely_call_ins(body: Body) -> set[CallIn]:
    """Return the body's call-ins that were received within the call-in period."""
    call_ins = (
        CallIn.objects.filter(decision__body=body)
        .exclude(state=CallInState.REFUSED)
        .select_related("decision__current")
    )
    return {call_in for call_in in call_ins if effective_dates.was_received_in_time(call_in)}


def validate_terms(agreed: Terms) -> list[str]:
    """Check that the quorum is achievable, the powers suit the type of body, and no other terms overlap."""
    errors: list[str] = []
    if agreed.quorum == Terms.Quorum.RULE:
        # Terms often start long before they are entered, but seats only from the date of entry.
        today = timezone.localdate()
        latest = max(agreed.valid_from, min(agreed.valid_to or today, today))
        errors = quorum.validate_rule(agreed.quorum_rule) or quorum.validate_rule_achievable(
            agreed.quorum_rule, body=agreed.body, on=latest
        )
    powers = terms_of_reference.powers_of(agreed)
    kind = agreed.get_legal_kind_display().lower()
    if agreed.casting_vote and not powers.votes:
        errors.append(
            ErrorDetail(
                f"This type of board or committee ({kind}) does not vote, so it cannot have a casting vote.",
                code="casting_vote_not_applicable",
            )
        )
    if agreed.call_in_days and not powers.call_in:
        errors.append(
            ErrorDetail(
                f"Only executive decisions can be called in, and the type of this board or committee is {kind}. Leave the call-in "
                "period blank.",
                code="call_in_not_applicable",
            )
        )
    if agreed.call_in_until and not agreed.call_in_days:
        errors.append(
            ErrorDetail("Enter the number of call-in days as well as the deadline time.", code="call_in_days_required")
        )
    if agreed.edition and agreed.edition.document.kind != Document.Kind.TERMS:
        errors.append(
            ErrorDetail(
                f"“{agreed.edition}” is not a terms of reference document. Choose a version of the terms of reference.",
                code="not_terms_of_reference",
            )
        )
    if filter_overlapping(agreed.body.terms.exclude(pk=agreed.pk), agreed).exists():
        message = f"The {agreed.body} already has terms of reference for that period. End those first."
        errors.append(ErrorDetail(message, code="terms_overlap"))
    return errors
