"""What a body has still to take and what it asked others to do: what its next agenda is drafted from."""

from collections import Counter
from dataclasses import dataclass
from datetime import date

from django.db.models import F, Q, QuerySet
from django.utils import timezone

from governance.models import Access, AgendaItem, Body, Meeting, MeetingAction, WorkItem
from governance.states import CALLED_OFF, Outcome

# How many meetings back something counts as taken time and again.
_AS_MANY_BEFORE = 6


def planned_for(meeting: Meeting) -> QuerySet[WorkItem]:
    """What a meeting to come should take besides the open actions: what is planned for it, or wanted before the next one."""
    after = _next_day(meeting)
    in_time = Q(wanted_by=None) | Q(wanted_by__lt=after) if after else Q()
    return planned(meeting.body).filter(Q(meeting=meeting) | Q(meeting=None) & in_time)


@dataclass(frozen=True, slots=True)
class TakenBefore:
    """Items that may go on an agenda again as they stood: `usual` are those that the body takes time and again, such as
    apologies, or all of them where it has met once."""

    items: list[AgendaItem]
    usual: list[AgendaItem]


def taken_before(meeting: Meeting) -> TakenBefore:
    """What the body took at its last meeting, and at several before: open, about no edition, and neither put off nor on this
    agenda already. A meeting about an edition alone is none to begin from."""
    last = meeting.body.meetings.filter(starts_at__lt=meeting.starts_at).exclude(state__in=CALLED_OFF)
    found = list(
        AgendaItem.objects.listed()
        .filter(meeting__in=last.order_by("-starts_at").values("pk")[:_AS_MANY_BEFORE])
        .filter(submission=None, edition=None, access=Access.OPEN)
        .exclude(decisions__outcome=Outcome.DEFERRED)
        .exclude(title__in=meeting.agenda.values("title"))
        .order_by("meeting__starts_at", "number")
    )
    times = Counter(each.title for each in found)
    latest = {each.title: each for each in found if times[each.title] > 1 or each.meeting_id == found[-1].meeting_id}
    items = sorted(latest.values(), key=lambda each: each.number)
    met_once = len({each.meeting_id for each in found}) == 1
    return TakenBefore(items, [each for each in items if met_once or times[each.title] > 1])


def planned(body: Body) -> QuerySet[WorkItem]:
    """What is not on an agenda yet, the soonest first."""
    found = body.work_programme.filter(state=WorkItem.State.PLANNED)
    return found.select_related("meeting", "arose_from__meeting__body").order_by(
        F("wanted_by").asc(nulls_last=True), "pk"
    )


def open_actions(body: Body) -> QuerySet[MeetingAction]:
    """What was asked for and no meeting has closed, the longest overdue first."""
    found = body.actions.filter(state=MeetingAction.State.OPEN)
    return found.select_related("owner", "agenda_item__meeting").order_by(F("due_on").asc(nulls_last=True), "pk")


def brought_forward(meeting: Meeting) -> QuerySet[MeetingAction]:
    """What was still open from earlier meetings when this one began: what it closed is among them, what it asked for
    itself is not."""
    asked_before = Q(agenda_item=None) | Q(agenda_item__meeting__starts_at__lt=meeting.starts_at)
    left_open = Q(state=MeetingAction.State.OPEN) | Q(closed_at_meeting__starts_at__gte=meeting.starts_at)
    return MeetingAction.objects.public().filter(asked_before, left_open, body=meeting.body_id)


def left_to_do(meeting: Meeting) -> QuerySet[MeetingAction]:
    """What a meeting asked for, whatever became of it, and what was still open when it began."""
    asked_here = MeetingAction.objects.public().filter(agenda_item__meeting=meeting, body=meeting.body_id)
    return brought_forward(meeting) | asked_here


def overdue(body: Body, on: date | None = None) -> QuerySet[MeetingAction]:
    """Of these, whose day has passed: not what was recommended and is answered, and only waits to be closed."""
    return open_actions(body).filter(due_on__lt=on or timezone.localdate(), answered_on=None)


def _next_day(meeting: Meeting) -> date | None:
    """The day of the meeting after this one; what is wanted before belongs on this agenda."""
    after = meeting.body.meetings.filter(starts_at__gt=meeting.starts_at).order_by("starts_at").first()
    return timezone.localdate(after.starts_at) if after else None
