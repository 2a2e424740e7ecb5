"""Reminders of what is overdue or falls due: what meetings asked for, and conditions. At most one a week for each, and
one a day however often the command runs; each stands in the ledger."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import F
from django.urls import reverse
from django.utils import timezone

from governance import emails, permissions
from governance.decisions import selectors as decision_selectors
from governance.ledger import chain
from governance.ledger.actors import Actor
from governance.ledger.serializers import instant, subject_of
from governance.models import Condition, LedgerEntry, MeetingAction, Person, Post
from governance.states import ConditionState
from signpost.dates import format_date
from signpost.errors import ErrorDetail

# How long nobody is reminded of the same thing again.
REST = timedelta(days=7)
CHASED = "condition.chased"


@dataclass(frozen=True, slots=True)
class Reminded:
    """How many were reminded, and how many have no account to write to."""

    actions: int
    conditions: int
    without_address: int

    def __str__(self) -> str:
        return (
            f"{self.actions} reminded of an action, {self.conditions} of a condition, "
            f"{self.without_address} without an account"
        )


def remind(*, by: Actor) -> Reminded:
    """Reminds each owner who has an account here."""
    today = timezone.localdate()
    actions = [_of_action(each, by) for each in _overdue(today) if not refusals(owed=each, on=today)]
    due = decision_selectors.conditions_due(within=timedelta(days=7), on=today)
    conditions = [_of_condition(each.condition, by) for each in due if not refusals(owed=each.condition, on=today)]
    return Reminded(actions.count(True), conditions.count(True), [*actions, *conditions].count(False))


def refusals(*, owed: MeetingAction | Condition, on: date) -> list[str]:
    """Why nobody is reminded of it now."""
    last = owed.chased_on if isinstance(owed, MeetingAction) else _last_reminder(owed)
    return (
        [ErrorDetail("The owner has been sent a reminder in the last 7 days.", code="recently_reminded")]
        if last and on - last < REST
        else []
    )


def _overdue(on: date) -> Iterator[MeetingAction]:
    found = MeetingAction.objects.filter(state=MeetingAction.State.OPEN, due_on__lt=on, answered_on=None)
    yield from found.select_related("owner__user", "body", "asked_of").order_by(F("due_on"), "pk")


def _of_action(action: MeetingAction, by: Actor) -> bool | None:
    """Whether who is to do it can be told; None when it was done while others were."""
    today, asked = timezone.localdate(), [action.owner] if action.owner else []
    if action.asked_of:
        asked = list(permissions.holders(post=Post.RESPONDER, body=action.asked_of, on=today))
    if not any(_can_be_told(each) for each in asked):
        return False
    with chain.writing():
        action = MeetingAction.objects.select_for_update().get(pk=action.pk)
        if action.state != MeetingAction.State.OPEN or action.answered_on:
            return None
        action.chased_on = today
        chain.keep(action, action="action.chased", by=by)
        where = emails.address(reverse("governance_admin:own-papers"))
        how = f"Please update its progress here, or contact the clerk:\n\n{where}"
        emails.tell(asked, f"Overdue action: {action.body}", f"{_day(action.due_on)}{how}")
    return True


def _of_condition(condition: Condition, by: Actor) -> bool | None:
    """The same of a condition."""
    if not _can_be_told(condition.owner):
        return False
    with chain.writing():
        condition = Condition.objects.select_for_update().get(pk=condition.pk)
        if condition.state != ConditionState.OPEN or condition.discharge_id:
            return None
        chain.keep(condition, action=CHASED, by=by)
        emails.tell(
            [condition.owner] if condition.owner else [],
            f"A condition assigned to you is due: {condition.decision.body}",
            f"{_day(condition.due_on)}Please send the clerk a progress update.",
        )
    return True


def _day(due_on: date | None) -> str:
    return f"The due date is {format_date(due_on)}. " if due_on else ""


def _can_be_told(owner: Person | None) -> bool:
    return bool(owner and owner.user and owner.user.is_active and owner.user.email)


def _last_reminder(condition: Condition) -> date | None:
    since = instant(timezone.now() - REST)
    found = LedgerEntry.objects.filter(subject=subject_of(condition), action=CHASED, at__gte=since)
    return timezone.localdate() if found.exists() else None
