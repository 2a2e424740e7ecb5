"""Publish, return or discard submitted updates. The ledger records each step against their subject."""

from collections.abc import Collection, Iterable

from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.core.ledger.serializers import subject_of
from governance.exceptions import raise_if_errors
from governance.indicators.actions import save_figure
from governance.models import Indicator, LedgerEntry, PlanYear, Risk, SubmittedUpdate
from governance.plan import validators
from governance.plan.actions import progress
from governance.plan.permissions import has_active_account, validate_plan_lead
from governance.plan.risks.actions import apply_update
from governance.plan.rounds import emails, selectors
from governance.plan.rounds.actions.rounds import get_or_create_link
from governance.plan.rounds.items import Item, State, load_figures
from signpost.errors import ErrorDetail

_DIRECT_CHANGES = ("risk.changed", "indicator.reading_added", "indicator.reading_changed", "indicator.imported")


def publish_updates(*, year: PlanYear, update_ids: Collection[int], by: Actor) -> int:
    """Publish these updates as they were sent, and return how many.

    An update is skipped if it has changed since it was read, or if it would replace something newer.
    """
    with chain.write_transaction():
        raise_if_errors(validate_plan_lead(year=year, by=by))
        published = 0
        waiting = selectors.list_waiting(year)
        overtaken = find_overtaken(waiting)
        for item in waiting:
            if item.pending and item.pending.pk in update_ids and item.pending.pk not in overtaken:
                publish_item(item=item, update=item.pending, by=by)
                published += 1
        return published


def find_overtaken(items: Iterable[Item]) -> set[int]:
    """Return the IDs of the waiting updates whose risk or figures someone has changed since they were sent."""
    updates = {subject_of(item.subject): item.pending.pk for item in items if item.pending and not item.progress}
    entries = LedgerEntry.objects.filter(subject__in=updates, action__in=("update.submitted", *_DIRECT_CHANGES))
    last_actions = dict(entries.order_by("seq").values_list("subject", "action"))
    return {updates[subject] for subject, action in last_actions.items() if action in _DIRECT_CHANGES}


def publish_item(*, item: Item, update: SubmittedUpdate, by: Actor) -> None:
    """Publish an update in place of the round's earlier one. The caller holds the write lock and has checked `by`."""
    if isinstance(item.subject, Indicator):
        for period, value in load_figures(update).items():
            save_figure(indicator=item.subject, period=period, value=value, by=by, entered_on=update.dated)
    elif isinstance(item.subject, Risk):
        apply_update(risk=item.subject, update=update, by=by)
    else:
        if item.published and item.published.published_as:
            progress.remove_update(update=item.published.published_as, by=by)
        keys = update.completed_milestones
        milestones = item.progress.milestones if item.progress else []
        update.published_as = progress.add_update(
            action=item.subject,
            status=update.status,
            text=update.text,
            # A tracker may have been imported before its plan began.
            dated=max(update.dated, validators.get_earliest_update_date(item.year)),
            completed_milestones=None
            if keys is None
            else [milestone for milestone in milestones if milestone.key in keys],
            round=item.round,
            by=by,
        )
    update.state = State.PUBLISHED
    update.save()


def return_update(*, update: SubmittedUpdate, reason: str, by: Actor) -> None:
    """Ask the current owner, by email, to change an update."""
    with chain.write_transaction():
        update = SubmittedUpdate.objects.get(pk=update.pk)
        raise_if_errors(validate_return(update=update, by=by))
        update.state = State.RETURNED
        update.return_reason = reason
        update.save()
        item = selectors.get_item_of(update)
        chain.append_row(item.subject, action="update.returned", by=by)
        assert item.owner is not None  # checked by the validation above
        link = get_or_create_link(item.round, item.owner) if item.round else None
        emails.send_returned(item.owner, item, link, reason, by)


def discard_update(*, update: SubmittedUpdate, by: Actor) -> None:
    with chain.write_transaction():
        update = SubmittedUpdate.objects.get(pk=update.pk)
        raise_if_errors(validate_review(update=update, by=by))
        update.state = State.DISCARDED
        update.save()
        chain.append_row(selectors.get_item_of(update).subject, action="update.discarded", by=by)


def set_review(*, year: PlanYear, review_updates: bool, by: Actor) -> None:
    """Choose whether signed-in owners' updates are reviewed. The boards do not approve this setting."""
    with chain.write_transaction():
        raise_if_errors(validate_plan_lead(year=year, by=by))
        for version in year.versions().exclude(review_updates=review_updates):
            version.review_updates = review_updates
            chain.save_with_entry(version, action="planyear.changed", by=by)


def validate_review(*, update: SubmittedUpdate, by: Actor) -> list[str]:
    if errors := validate_plan_lead(year=update.year, by=by):
        return errors
    if update.state != State.WAITING:
        message = f"This update has been {update.state} since you read it. Check the updates to review."
        return [ErrorDetail(message, code="not_waiting")]
    return []


def validate_return(*, update: SubmittedUpdate, by: Actor) -> list[str]:
    return validate_review(update=update, by=by) or validate_owner_can_reply(selectors.get_item_of(update))


def validate_owner_can_reply(item: Item) -> list[str]:
    owner = item.owner
    if owner and owner.is_deactivated:
        message = "The owner’s account is deactivated. Edit or discard the update instead."
        return [ErrorDetail(message, code="owner_cannot_reply")]
    if owner and owner.contact_email and (item.round or (item.progress and has_active_account(owner))):
        return []
    message = "The owner has no email address, or no link or account to reply with. Edit or discard the update instead."
    return [ErrorDetail(message, code="owner_cannot_reply")]
