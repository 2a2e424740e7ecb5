"""Amend the actions of an approved plan, and correct its wording. Its snapshot never changes."""

from datetime import date
from typing import Any, TypeVar

from django.utils import timezone

from governance.core.ledger import chain, corrections
from governance.core.ledger.actors import Actor
from governance.documents import approval_status
from governance.exceptions import ActionError, raise_if_errors
from governance.models import Decision, Milestone, PlanAction, PlanAmendment, Priority
from governance.models.delivery.due_dates import Due
from governance.plan import selectors, validators
from governance.plan.actions import content
from governance.plan.permissions import validate_plan_amender
from governance.states import EditionState
from signpost.errors import ErrorDetail

Kind = PlanAmendment.Kind
Correctable = Priority | PlanAction | Milestone
_Item = TypeVar("_Item", Priority, PlanAction, Milestone)

CORRECTABLE_FIELDS: dict[type[Correctable], tuple[str, ...]] = {
    Priority: ("title", "description", "origin"),
    PlanAction: ("title", "description", *PlanAction.list_text_details(), "owner_title"),
    Milestone: ("title",),
}
MEANING_NOT_CONFIRMED = ErrorDetail(
    "Confirm that the meaning is unchanged. A change of meaning needs a revised plan.", code="meaning_not_confirmed"
)


def add_action(
    *,
    priority: Priority,
    reason: str,
    by: Actor,
    decision: Decision | None = None,
    dated: date | None = None,
    **values: Any,
) -> PlanAmendment:
    """Add an action, with the `values` that `content.add_action` takes. A revised edition in progress gains it too."""
    content.require_editable(PlanAction, values)
    with chain.write_transaction():
        priority = Priority.objects.get(pk=priority.pk, is_removed=False)
        values |= {"number": content.next_action_number(priority), "in_snapshot": False}
        action = PlanAction(priority=priority, **values)
        raise_if_errors(validate_plan_amender(year=priority.year, by=by) or content.validate_values(action))
        chain.save_with_entry(action, action="planaction.created", by=by)
        for later in priority.versions().filter(pk__gt=priority.pk, is_removed=False):
            copy = PlanAction(priority=later, original=action, **values)
            chain.save_with_entry(copy, action="planaction.created", by=by)
        return _amend(action, Kind.ADDED, reason, by, decision, dated)


def reschedule_action(
    *,
    action: PlanAction,
    due_on: date,
    reason: str,
    by: Actor,
    due_period: str = "",
    decision: Decision | None = None,
    dated: date | None = None,
) -> PlanAmendment:
    return _amend(action, Kind.RESCHEDULED, reason, by, decision, dated, Due(due_on, due_period))


def withdraw_action(*, action: PlanAction, reason: str, by: Actor, decision: Decision | None = None) -> PlanAmendment:
    """Stop work on an action. It stays on the public plan, marked as withdrawn."""
    return _amend(action, Kind.WITHDRAWN, reason, by, decision, None)


def reinstate_action(*, action: PlanAction, reason: str, by: Actor, decision: Decision | None = None) -> PlanAmendment:
    """Bring a withdrawn action back, with its progress. The withdrawal stays on the record."""
    return _amend(action, Kind.REINSTATED, reason, by, decision, None)


def correct_item(*, item: _Item, is_meaning_unchanged: bool, reason: str, by: Actor, **values: str) -> _Item:
    """Correct a typo in any of the `CORRECTABLE_FIELDS` of a priority, action or milestone."""
    model = type(item)
    if unknown := values.keys() - set(CORRECTABLE_FIELDS[model]):
        raise ValueError(f"These fields cannot be corrected: {', '.join(sorted(unknown))}")
    with chain.write_transaction():
        item = model.objects.get(pk=item.pk, is_removed=False)
        raise_if_errors(validate_correction(item=item, by=by))
        if not is_meaning_unchanged:
            raise ActionError([MEANING_NOT_CONFIRMED])
        before = {name: getattr(item, name) for name in values}
        changed = corrections.apply_values(item, values)
        raise_if_errors(validators.validate_fields(item))
        was_public = approval_status.is_public(content.year_of(item).edition)
        corrections.save_correction(item, reason=reason, was_public=was_public, by=by)
        _correct_draft_revision(item, {name: before[name] for name in changed}, reason, by)
        return item


def validate_correction(*, item: Correctable, by: Actor) -> list[str]:
    return validate_plan_amender(year=content.year_of(item), by=by)


def _correct_draft_revision(item: Correctable, mistakes: dict[str, str], reason: str, by: Actor) -> None:
    """Stop a draft revised edition from bringing the typo back. Wording that it has changed is left alone."""
    revised = selectors.pending_revision(content.year_of(item))
    if revised is None or revised.edition.state != EditionState.DRAFTING:
        return
    for copy in item.versions():
        if content.year_of(copy) != revised:
            continue
        names = [name for name, text in mistakes.items() if not corrections.is_different(getattr(copy, name), text)]
        for name in names:
            setattr(copy, name, getattr(item, name))
        if names:
            chain.save_with_entry(copy, action=f"{copy._meta.model_name}.changed", by=by, why=reason.strip())


def validate_amendment(*, action: PlanAction, kind: str, by: Actor) -> list[str]:
    if errors := validate_plan_amender(year=action.priority.year, by=by):
        return errors
    is_withdrawn = selectors.is_withdrawn(action)
    if kind == Kind.REINSTATED:
        return [] if is_withdrawn else [ErrorDetail("This action is not withdrawn.", code="action_not_withdrawn")]
    return [ErrorDetail("This action has been withdrawn.", code="action_withdrawn")] if is_withdrawn else []


def _amend(
    action: PlanAction,
    kind: str,
    reason: str,
    by: Actor,
    decision: Decision | None,
    dated: date | None,
    due: Due | None = None,
) -> PlanAmendment:
    with chain.write_transaction():
        action = selectors.actions().get(pk=action.pk)
        raise_if_errors(validate_amendment(action=action, kind=kind, by=by))
        year = action.priority.year
        previous = selectors.action_progress(action).due
        amendment = PlanAmendment(
            action=action,
            kind=kind,
            dated=dated or timezone.localdate(),
            reason=reason.strip(),
            decision=decision,
            previous_due_on=previous.due_on,
            previous_due_period=previous.due_period,
            **(due or previous)._asdict(),
        )
        errors = validators.validate_fields(amendment) + validators.validate_update_date(amendment.dated, year)
        if due == previous:
            errors.append(ErrorDetail("That is when the action is already due.", code="due_date_unchanged"))
        elif due:
            errors += validators.validate_due_date(due.due_on, year)
        raise_if_errors(errors)
        return chain.save_with_entry(amendment, action="planamendment.created", by=by)
