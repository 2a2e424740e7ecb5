"""Tasks about conditions: changing the text, signing off and chasing."""

from collections.abc import Iterator
from datetime import date, timedelta

from django.db.models import Q, QuerySet
from django.utils import timezone

from governance.admin.dashboard.base import Task, TaskSource
from governance.admin.decisions.conditions import presenters
from governance.admin.record_urls import get_item_url
from governance.decisions import selectors as decision_selectors
from governance.decisions import text_changes
from governance.decisions.condition_items import selectors as condition_items
from governance.decisions.delegates import selectors as delegate_selectors
from governance.documents import amendments
from governance.models import Body, Condition, Edition, Person
from governance.states import ConditionState

# How far ahead of its due date a condition that does not hold up an edition becomes a task.
CONDITION_NOTICE = timedelta(days=7)
# How long a delegate has to answer for themselves before the clerk is asked to follow it up.
_DELEGATE_WAIT = timedelta(days=7)


def change_tasks(bodies: list[Body]) -> TaskSource:
    """Find approvals that are waiting for the lead officer's changes to the text."""
    candidates = _holding().filter(changes_text=True, decision__pin__edition__document__overseen_by__in=bodies)

    def build() -> Iterator[Task]:
        for edition in Edition.objects.filter(pk__in=candidates.values("decision__pin__edition")):
            decision = amendments.find_decision_awaiting_changes(edition)
            if decision is None:
                continue
            conditions, url = text_changes.list_open(decision), presenters.get_changes_url(decision)
            day = min(each.due_on or timezone.localdate() for each in conditions)
            if to_make := [each for each in conditions if presenters.needs_changes(each)]:
                context = (
                    f"Your changes to {edition} were not signed off. Revise them for the {decision.body}"
                    if any(each.evidence for each in to_make)
                    else f"The {decision.body} approved {edition} subject to changes"
                )
                yield Task(day, "Change the text", "Make the changes", decision, url, context=context, is_deadline=True)
            elif text_changes.has_unsent_changes(decision):
                context = f"{edition} has been edited since you sent it for sign-off"
                title = "Send your latest changes"
                yield Task(day, title, "Send for sign-off", decision, url, context=context, is_deadline=True)

    return TaskSource(candidates, build)


def review_tasks(chaired: list[Body], person: Person) -> TaskSource:
    """Find changes that `person` signs off, as chair or as the named officer."""
    is_signer = Q(discharging=Condition.Discharging.CHAIR, decision__body__in=chaired) | Q(
        discharging=Condition.Discharging.OFFICER, discharger=person
    )
    candidates = _holding().filter(is_signer, sent_version__isnull=False)

    def build() -> Iterator[Task]:
        for condition in amendments.get_open_text_conditions().filter(pk__in=candidates):
            sent = text_changes.get_sent_version(condition)
            if sent is None:
                continue
            day = timezone.localdate(sent.pinned_at)
            if condition.is_external:
                url = presenters.get_changes_url(condition.decision)
                context = f"Tell the clerk whether {sent.title} now meets condition {condition.number}"
                yield Task(day, "Check the changes", "Read the changes", condition, url, context=context)
            elif not delegate_selectors.validate_can_act(person, condition):
                url = delegate_selectors.get_url(condition)
                context = f"{sent.title}, condition {condition.number}"
                yield Task(day, "Accept or return changes", "Read the changes", condition, url, context=context)

    return TaskSource(candidates, build)


def clerk_tasks(bodies: list[Body], on: date) -> TaskSource:
    """Find conditions that are ready for sign-off and hold up an edition, or are overdue or due within a week."""
    is_due = Q(due_on__lte=on + CONDITION_NOTICE)
    candidates = Condition.objects.filter(
        is_due | Q(pk__in=_holding()), decision__body__in=bodies, state=ConditionState.OPEN, discharge=None
    )

    def build() -> Iterator[Task]:
        ids = set(candidates.values_list("pk", flat=True))
        for owed in decision_selectors.conditions(on=on):
            condition = owed.condition
            if condition.pk not in ids:
                continue
            about, day = f"{condition.text} ({condition.decision.title})", condition.due_on or on
            sent = text_changes.get_sent_version(condition)
            needs_chasing = day <= on + CONDITION_NOTICE
            is_ready = sent or not (condition.changes_text or needs_chasing)
            if is_ready and condition_items.needs_meeting(condition):
                yield from _build_meeting_tasks(condition, about, on)
            elif sent:
                url = presenters.get_changes_url(condition.decision)
                day = timezone.localdate(sent.pinned_at)
                is_late = owed.is_overdue or on >= day + _DELEGATE_WAIT
                if not is_late and not delegate_selectors.needs_clerk(condition):
                    continue
                title = "Get the changes signed off"
                context = f"Ready for {presenters.describe_signer(condition)}: {about}"
                yield Task(day, title, "Arrange sign-off", condition, url, context=context)
            elif needs_chasing:
                who = condition.owner_title or str(condition.owner or "no owner")
                verb = "is overdue" if owed.is_overdue else "falls due"
                context = f"{about}, owned by {who}"
                yield Task(day, f"A condition {verb}", "View condition", condition, context=context, is_deadline=True)
            elif not condition.changes_text:
                title = "Sign off a condition"
                context = f"An edition is waiting for: {about}"
                yield Task(
                    day, title, "Record sign-off", condition, presenters.get_discharge_url(condition), context=context
                )

    return TaskSource(candidates, build)


def _build_meeting_tasks(condition: Condition, context: str, on: date) -> Iterator[Task]:
    item = condition_items.find_item(condition)
    if item is None:
        url = presenters.get_listing_url(condition)
        yield Task(on, "Take a condition to the board", "Add to agenda", condition, url, context=context)
    elif item.meeting.starts_at <= timezone.now():
        yield Task(on, "Sign off a condition", "Record sign-off", condition, get_item_url(item), context=context)


def _holding() -> QuerySet[Condition]:
    """Return open conditions that may be holding up an edition and have no sign-off recorded."""
    return Condition.objects.filter(
        suspensive=True,
        state=ConditionState.OPEN,
        discharge=None,
        decision__submission__isnull=False,
        decision__submission__passage__ended_at=None,
    )
