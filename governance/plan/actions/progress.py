"""Changes that need no approval: progress updates, completed milestones, and actions' owners and listings."""

from collections.abc import Collection, Iterable
from datetime import date, timedelta

from django.db.models import Q
from django.utils import timezone

from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.core.permissions import validate_partnership_officer
from governance.documents import approval_status
from governance.exceptions import raise_if_errors
from governance.models import Milestone, Outturn, Person, PlanAction, ProgressUpdate, ReportingRound
from governance.plan import selectors, validators
from governance.plan.permissions import validate_progress_reporter
from signpost.errors import ErrorDetail


def add_update(
    *,
    action: PlanAction,
    status: str,
    text: str,
    by: Actor,
    dated: date | None = None,
    completed_milestones: Collection[Milestone] | None = None,
    round: ReportingRound | None = None,
) -> ProgressUpdate:
    """Publish progress without review, dated today by default.

    `completed_milestones`, if given, lists all of the action's milestones that are now complete. Any other is reopened.
    """
    with chain.write_transaction():
        action = _reload(action)
        update = ProgressUpdate(
            action=action, round=round, dated=dated or timezone.localdate(), status=status, text=text.strip()
        )
        raise_if_errors(
            validate_update(action=action, by=by)
            or validators.validate_round_open(ReportingRound.objects.get(pk=round.pk) if round else None)
            or validators.validate_fields(update)
            or validators.validate_update_date(update.dated, action.priority.year)
        )
        if completed_milestones is not None:
            for milestone in action.milestones.filter(is_removed=False):
                is_complete = milestone in completed_milestones
                if is_complete != (milestone.completed_on is not None):
                    event = "milestone.completed" if is_complete else "milestone.reopened"
                    _change_versions(milestone, event, by, completed_on=update.dated if is_complete else None)
        return chain.save_with_entry(update, action="progressupdate.created", by=by)


def remove_update(*, update: ProgressUpdate, by: Actor) -> ProgressUpdate:
    """Remove an update that was made in error. It stays in the audit trail."""
    with chain.write_transaction():
        update = ProgressUpdate.objects.get(pk=update.pk)
        raise_if_errors(validate_removal(update=update, by=by))
        update.is_removed = True
        return chain.save_with_entry(update, action="progressupdate.removed", by=by)


def validate_removal(*, update: ProgressUpdate, by: Actor) -> list[str]:
    if errors := validate_progress_reporter(action=update.action, by=by):
        return errors
    if any(update.pk <= closed.last_update_id for closed in selectors.closed_rounds(update.action.priority.year)):
        message = "This update is part of a closed round. Add a new one, or ask the monitoring officer to redact it."
        return [ErrorDetail(message, code="round_closed")]
    if Outturn.objects.filter(year__in=update.action.priority.year.versions(), last_update_id__gte=update.pk).exists():
        message = (
            "This update is part of the plan’s outturn. Add a new one, or ask the monitoring officer to redact it."
        )
        return [ErrorDetail(message, code="in_outturn")]
    return []


def validate_update(*, action: PlanAction, by: Actor) -> list[str]:
    if errors := validate_progress_reporter(action=action, by=by):
        return errors
    if action.is_removed:
        return [ErrorDetail("This action has been removed from the plan.", code="action_removed")]
    if action.priority.year.edition.state not in approval_status.BEGUN:
        return [ErrorDetail("Progress can be recorded once the plan has been approved.", code="plan_not_approved")]
    if selectors.is_withdrawn(action):
        return [ErrorDetail("This action has been withdrawn from the plan.", code="action_withdrawn")]
    return []


def assign_owner(*, action: PlanAction, owner: Person | None, by: Actor) -> PlanAction:
    """Change who reports on an action. The boards approve the responsible post, not the person."""
    with chain.write_transaction():
        raise_if_errors(validate_partnership_officer(by))
        _change_versions(action, "planaction.reassigned", by, owner=owner, reminded_on=None)
        return _reload(action)


def link_listings(*, action: PlanAction, listing_ids: Iterable[str], by: Actor) -> PlanAction:
    """Replace the Local Offer listings that the action is shown to have produced."""
    with chain.write_transaction():
        raise_if_errors(validate_partnership_officer(by))
        _change_versions(action, "planaction.listings_linked", by, listing_ids=list(dict.fromkeys(listing_ids)))
        return _reload(action)


def _change_versions(row: PlanAction | Milestone, event: str, by: Actor, **values: object) -> None:
    """Change every edition's copy of the row, so that a revision being drafted does not undo the change."""
    for version in row.versions():
        for name, value in values.items():
            setattr(version, name, value)
        chain.save_with_entry(version, action=event, by=by)


def _reload(action: PlanAction) -> PlanAction:
    return PlanAction.objects.select_related("priority__year__edition").get(pk=action.pk)


def assign_owners(*, assignments: Iterable[tuple[Person, Iterable[PlanAction]]], by: Actor) -> None:
    """Make each person the owner of their actions. An unsaved person is added, with a name and email address only.

    Only a clerk can otherwise add people. One who is added here has no account, post or seat, so gains no other access.
    """
    with chain.write_transaction():
        raise_if_errors(validate_partnership_officer(by))
        for person, actions in assignments:
            owner = person if person.pk else _find_or_add(person.name, person.email, by)
            for action in actions:
                if action.owner_id != owner.pk:
                    assign_owner(action=action, owner=owner, by=by)


def _find_or_add(name: str, email: str, by: Actor) -> Person:
    known = list(Person.objects.filter(Q(email__iexact=email) | Q(user__email__iexact=email))) if email else []
    for person in known:
        if person.name.casefold() == name.casefold():
            return person
    if known:
        message = f"{email} is the email address of {known[0]}. Use that name, or another address."
        raise_if_errors([ErrorDetail(message, code="email_taken")])
    person = Person(name=name, email=email)
    raise_if_errors(validators.validate_fields(person))
    return chain.save_with_entry(person, action="person.entered", by=by)


REMINDER_INTERVAL = timedelta(days=7)


def record_reminder(*, action: PlanAction, by: Actor) -> None:
    today = timezone.localdate()
    with chain.write_transaction():
        action = PlanAction.objects.get(pk=action.pk)
        if not validate_reminder(action=action, on=today):
            action.reminded_on = today
            chain.save_with_entry(action, action="planaction.reminded", by=by)


def validate_reminder(*, action: PlanAction, on: date) -> list[str]:
    if not (action.owner and action.owner.contact_email):
        return [ErrorDetail("The owner cannot be emailed.", code="no_active_account")]
    if action.reminded_on and on - action.reminded_on < REMINDER_INTERVAL:
        return [ErrorDetail("The owner was reminded in the last 7 days.", code="recently_reminded")]
    return []
