"""Find the agenda items at which a body signs off its conditions."""

from django.db.models import Q, QuerySet
from django.utils import timezone

from governance.decisions import selectors as decision_selectors
from governance.models import AgendaItem, Body, Condition
from governance.states import TO_COME, MeetingState


def needs_meeting(condition: Condition) -> bool:
    return condition.discharging == Condition.Discharging.BODY and not condition.is_external


def can_be_recorded(condition: Condition) -> bool:
    """Return false if only a meeting can say whether it is met, and none that could has begun."""
    if not needs_meeting(condition):
        return True
    return get_candidates(condition).filter(meeting__starts_at__lte=timezone.now()).exists()


def get_waiting(body: Body) -> QuerySet[Condition]:
    """Return the open conditions that only a meeting of `body` can sign off."""
    waiting = decision_selectors.open_conditions().filter(
        decision__body=body,
        decision__confirmation__isnull=False,
        discharging=Condition.Discharging.BODY,
        discharge=None,
    )
    return waiting.select_related("decision__current")


def get_candidates(condition: Condition) -> QuerySet[AgendaItem]:
    """Return the undecided items that could record the sign-off, including those that name no condition."""
    decision = condition.decision
    items = AgendaItem.objects.listed().filter(meeting__body=decision.body_id, submission=None, decisions=None)
    if decision.decided_on:
        items = items.filter(meeting__starts_at__date__gte=decision.decided_on)
    is_standing = Q(purpose=AgendaItem.Purpose.STANDING) | Q(minutes_of__isnull=False)
    # As a subquery, this is nested too deeply for SQLite.
    is_taken = Q(condition__in=list(get_waiting(decision.body)))
    return items.filter(Q(condition=condition) | ~(is_standing | is_taken)).select_related("meeting__body")


def find_item(condition: Condition) -> AgendaItem | None:
    """Return the condition's latest undecided item, unless its meeting did not go ahead."""
    return get_items([condition]).get(condition.pk)


def get_items(conditions: list[Condition]) -> dict[int | None, AgendaItem]:
    """Return `find_item()` by condition ID, for those that have one."""
    items = AgendaItem.objects.listed().filter(
        condition__in=conditions, decisions=None, meeting__state__in={*TO_COME, MeetingState.HELD}
    )
    return {item.condition_id: item for item in items.select_related("meeting").order_by("meeting__starts_at")}
