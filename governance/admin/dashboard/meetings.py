"""Tasks about meetings, their minutes and the actions agreed at them."""

from collections.abc import Iterator
from datetime import date, timedelta
from itertools import groupby

from django.db.models import Exists, F, OuterRef, Q, Subquery
from django.urls import reverse
from django.utils import timezone

from governance.admin.dashboard.base import LOOK_AHEAD, LOOK_BACK, Task, TaskSource
from governance.admin.meetings.steps import Step, get_step_url
from governance.decisions.actions import correct, record
from governance.meetings import papers as meeting_papers
from governance.meetings import work_programme
from governance.meetings.actions import minutes as minutes_actions
from governance.meetings.actions import papers, schedule, unfinished_business
from governance.models import (
    CLOSED,
    AgendaItem,
    Basis,
    Body,
    Decision,
    Meeting,
    Minutes,
    Paper,
    Person,
)
from governance.rules import exempt_information
from governance.states import HAS_MET, MeetingState, SubmissionState
from signpost.home.tasks import Group

# Time allowed for writing the minutes before they become a task.
MINUTES_GRACE_PERIOD = timedelta(days=7)
# Time allowed for another team to publish its minutes.
THEIR_MINUTES_WITHIN = timedelta(days=28)


def meeting_tasks(bodies: list[Body]) -> TaskSource:
    """Find meetings that need preparing, or marking as held."""
    now = timezone.now()
    upcoming = Meeting.objects.filter(
        body__in=bodies, state__in=schedule.TO_COME, starts_at__range=(now - LOOK_BACK, now + LOOK_AHEAD)
    )

    def build() -> Iterator[Task]:
        for meeting in (
            upcoming.annotate(has_unpublished=papers.unpublished_exists()).select_related("body").order_by("starts_at")
        ):
            day = timezone.localdate(meeting.starts_at)
            if meeting.starts_at <= now:
                yield Task(day, "Record whether this meeting was held", "Open meeting", meeting, context=str(meeting))
            elif meeting.state == MeetingState.SCHEDULED and meeting.agenda.exists():
                day = meeting_papers.notice(meeting).due_on
                title = "Publish the papers"
                yield Task(day, title, "Publish papers", meeting, context=str(meeting), is_deadline=True)
            elif meeting.state == MeetingState.PUBLISHED and meeting.has_unpublished:
                title = "Publish the supplementary papers"
                yield Task(day, title, "Publish papers", meeting, context=str(meeting), is_deadline=True)
            elif meeting_papers.list_withheld(meeting):
                title = "Replace a withheld paper"
                yield Task(day, title, "Replace paper", meeting, context=str(meeting), is_deadline=True)
            elif meeting.state == MeetingState.SCHEDULED:
                day = meeting_papers.notice(meeting).due_on
                yield Task(day, "Prepare the agenda", "Prepare agenda", meeting, context=str(meeting), is_deadline=True)

    return TaskSource(upcoming, build)


def tabled_paper_tasks(bodies: list[Body]) -> TaskSource:
    """Find meetings with tabled papers that are not published yet."""
    published = Meeting.objects.filter(body__in=bodies, state__in=HAS_MET, papers_published_at__isnull=False)
    recent = published.filter(papers__in=Paper.objects.unpublished(), starts_at__gte=timezone.now() - LOOK_BACK)

    def build() -> Iterator[Task]:
        for meeting in recent.distinct().select_related("body").order_by("starts_at"):
            if papers.has_unpublished(meeting):
                day = timezone.localdate(meeting.starts_at)
                url = get_step_url(meeting, Step.AGENDA)
                yield Task(day, "Publish the tabled papers", "Publish papers", meeting, url, context=str(meeting))

    return TaskSource(recent, build)


def called_off_meeting_tasks(bodies: list[Body]) -> TaskSource:
    """Find meetings that were called off and whose items have not been moved to another agenda."""
    called_off = Meeting.objects.filter(body__in=bodies, state__in=schedule.CALLED_OFF, continued_as=None)
    recent = called_off.filter(starts_at__gte=timezone.now() - LOOK_BACK)

    def build() -> Iterator[Task]:
        for meeting in recent.select_related("body").order_by("starts_at"):
            if any(map(_needs_relisting, unfinished_business.outstanding_items(meeting))):
                state = meeting.get_state_display().lower()
                title = f"Move the items of this {state} meeting"
                yield Task(timezone.localdate(meeting.starts_at), title, "Move items", meeting, context=str(meeting))

    return TaskSource(recent, build)


def _needs_relisting(item: AgendaItem) -> bool:
    """Return whether an item is for decision or came from the work programme."""
    return bool(item.submission or item.recommendation or hasattr(item, "work_item"))


def unwritten_minutes_tasks(bodies: list[Body]) -> TaskSource:
    """Find meetings whose minutes are still to be written or, if another team writes them, linked to."""
    now = timezone.now()
    to_write = Q(
        body__official_record=Body.OfficialRecord.HERE, state__in=HAS_MET, starts_at__lte=now - MINUTES_GRACE_PERIOD
    )
    decided_elsewhere = Decision.objects.filter(agenda_item__meeting=OuterRef("pk"), basis=Basis.EXTERNAL)
    to_link = Q(Exists(decided_elsewhere), body__official_record=Body.OfficialRecord.EXTERNAL, official_record_url="")
    unwritten = Meeting.objects.filter(
        to_write | to_link, body__in=bodies, minutes=None, starts_at__gte=now - LOOK_BACK
    )

    def build() -> Iterator[Task]:
        for meeting in unwritten.select_related("body").order_by("starts_at"):
            day = timezone.localdate(meeting.starts_at)
            if meeting.is_external:
                url = reverse("governance_admin:act", args=["meeting", meeting.pk, "add-minutes"])
                day = day + THEIR_MINUTES_WITHIN
                title = "Link to the minutes once published"
                yield Task(day, title, "Add the minutes", meeting, url, context=str(meeting), group=Group.HOUSEKEEPING)
            else:
                url = reverse("governance_admin:act", args=["meeting", meeting.pk, "minutes"])
                yield Task(day, "Write the minutes", "Write minutes", meeting, url, context=str(meeting))

    return TaskSource(unwritten, build)


def draft_minutes_tasks(bodies: list[Body]) -> TaskSource:
    """Find draft minutes to update, publish, or record as approved at a later meeting."""
    drafts = Minutes.objects.filter(meeting__body__in=bodies, state=Minutes.State.DRAFT)

    def build() -> Iterator[Task]:
        later = Meeting.objects.filter(
            body=OuterRef("meeting__body"), state__in=HAS_MET, starts_at__gt=OuterRef("meeting__starts_at")
        )
        annotated = drafts.annotate(
            is_stale=minutes_actions.later_change_exists(),
            next_met_at=Subquery(later.order_by("starts_at").values("starts_at")[:1]),
        )
        for minutes in annotated.select_related("meeting__body").order_by("meeting__starts_at"):
            url = get_step_url(minutes.meeting, Step.MINUTES)
            if minutes.is_stale and minutes_actions.describe_stale_draft(minutes):
                day = timezone.localdate(minutes.written_at)
                context = f"{minutes.meeting}. The record has changed since they were written"
                yield Task(day, "Update the minutes", "Update minutes", minutes.meeting, url, context=context)
            if minutes.next_met_at:
                day = timezone.localdate(minutes.next_met_at)
                title = "Record approval of the minutes"
                yield Task(
                    day,
                    title,
                    "Record approval",
                    minutes.meeting,
                    url,
                    context=str(minutes.meeting),
                    group=Group.HOUSEKEEPING,
                )
            if minutes.is_unpublished and minutes.meeting.starts_at < timezone.now() - MINUTES_GRACE_PERIOD:
                day = timezone.localdate(minutes.meeting.starts_at)
                title = "Publish the draft minutes"
                yield Task(day, title, "Publish minutes", minutes.meeting, url, context=str(minutes.meeting))

    return TaskSource(drafts, build)


def minutes_correction_tasks(bodies: list[Body]) -> TaskSource:
    """Find approved minutes that omit a decision recorded later."""
    recorded_since = Minutes.objects.filter(
        meeting__body__in=bodies,
        state=Minutes.State.CONFIRMED,
        meeting__items__decisions__recorded_at__gt=F("written_at"),
        meeting__starts_at__gte=timezone.now() - LOOK_BACK,
    )

    def build() -> Iterator[Task]:
        for minutes in recorded_since.select_related("meeting__body").order_by("meeting__starts_at").distinct():
            if lacking := minutes_actions.describe_missing_resolutions(minutes):
                day = timezone.localdate(minutes.written_at)
                context = f"{minutes.meeting}. {lacking}"
                url = get_step_url(minutes.meeting, Step.MINUTES)
                yield Task(day, "Add a missing resolution", "Correct minutes", minutes.meeting, url, context=context)

    return TaskSource(recorded_since, build)


def overdue_action_tasks(bodies: list[Body], on: date) -> TaskSource:
    """Find overdue meeting actions. They can only be closed at a meeting."""
    # A clerk who also responds to a recommendation already has it as a response task.
    overdue = work_programme.overdue(None, on).filter(body__in=bodies).exclude(asked_of__in=bodies)

    def build() -> Iterator[Task]:
        for action in overdue.select_related("body", "agenda_item__meeting__body"):
            body = action.body
            who = action.owner_title or str(action.owner or "no owner")
            where = action.agenda_item.meeting if action.agenda_item else body
            day = action.due_on or on
            title = "Chase an overdue action"
            context = f"{who}: {action.text} ({where})"
            url = reverse("governance_admin:act", args=["action", action.pk, "progress"])
            subject = action.agenda_item or body
            yield Task(day, title, "Update progress", subject, url, context=context, is_deadline=True)

    return TaskSource(overdue, build)


def outcome_tasks(bodies: list[Body], clerk: Person) -> TaskSource:
    """Find one task for each meeting with unrecorded outcomes, linked to the first item that this clerk may record."""
    for_decision = Q(submission__isnull=False) | ~Q(recommendation="")
    items = (
        AgendaItem.objects.listed()
        .filter(
            for_decision,
            meeting__body__in=bodies,
            meeting__state__in=HAS_MET,
            meeting__starts_at__gte=timezone.now() - LOOK_BACK,
            decisions__isnull=True,
        )
        .exclude(submission__state=SubmissionState.WITHDRAWN)
    )

    def build() -> Iterator[Task]:
        ordered = items.select_related("meeting__body", "submission__pin").order_by("meeting__starts_at", "number")
        for _, meeting_items in groupby(ordered, key=lambda item: item.meeting_id):
            waiting = list(meeting_items)
            item = next((each for each in waiting if not record.validate_decision(agenda_item=each, by=clerk)), None)
            if item:
                more = f" and {_format_others(len(waiting) - 1)}" if len(waiting) > 1 else ""
                day = timezone.localdate(item.meeting.starts_at)
                title = f"Record the outcome of item {item.display_number}{more}"
                context = f"{item.display_title} ({item.meeting})"
                yield Task(day, title, "Record outcome", item, context=context, group=Group.URGENT)

    return TaskSource(items, build)


def _format_others(count: int) -> str:
    return "one other" if count == 1 else f"{count} others"


def public_summary_tasks(bodies: list[Body], clerk: Person) -> TaskSource:
    """Find items decided in private that have no public summary yet."""
    items = AgendaItem.objects.filter(
        meeting__body__in=bodies,
        meeting__starts_at__gte=timezone.now() - LOOK_BACK,
        access__in=CLOSED,
        decisions__isnull=False,
    )

    def build() -> Iterator[Task]:
        for item in items.select_related("meeting__body").order_by("meeting__starts_at", "number").distinct():
            if exempt_information.validate_outcome_publication(item) or correct.find_decision_to_summarise(item, clerk):
                title = f"Write the public summary of item {item.display_number}"
                context = f"Decided in private: {item.meeting}"
                yield Task(timezone.localdate(item.meeting.starts_at), title, "Write summary", item, context=context)

    return TaskSource(items, build)
