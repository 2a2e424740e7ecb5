"""Work out what has to happen next for a meeting, from its agenda to its approved minutes.

Some steps run side by side: the clerk writes the minutes while the chair confirms the decisions.
"""

from collections.abc import Collection, Iterator
from dataclasses import replace
from datetime import date

from django.db.models import Exists, F, OuterRef, Q, Subquery
from django.urls import reverse
from django.utils import timezone

from governance.core import permissions
from governance.decisions import sign_off
from governance.decisions.actions import correct, record
from governance.meetings import papers
from governance.meetings.actions import unfinished_business
from governance.meetings.admin.forms import get_scheduled_meetings
from governance.meetings.admin.progress import Progress, load_progress
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import CLOSED, AgendaItem, Basis, Decision, Meeting, Minutes, Paper, Person
from governance.models.hiding.reader import unredacted
from governance.overview.next_steps import meeting_minutes, meeting_sign_off
from governance.overview.next_steps.jobs import Job
from governance.overview.next_steps.meeting_step import MeetingStep, Role, get_ids, list_clerks
from governance.rules import attendance, exempt_information
from governance.scrutiny import selectors
from governance.states import CALLED_OFF, HAS_MET, TO_COME, MeetingState
from governance.ui.home_tasks import LOOK_AHEAD, LOOK_BACK
from governance.ui.meeting_steps import Step as Tab
from governance.ui.meeting_steps import get_step_url
from signpost.caching.lookups import cache_until_changed
from signpost.home.tasks import Group

_CUT_SHORT = CALLED_OFF | {MeetingState.ADJOURNED}


def get_next_steps(meetings: Collection[Meeting]) -> dict[int, MeetingStep]:
    """Map the ID of each meeting that has anything left to do to its next step."""
    return {pk: steps[0] for pk, steps in get_steps_by_meeting(meetings).items() if steps}


def list_steps(meeting: Meeting, on: date | None = None) -> list[MeetingStep]:
    return get_steps_by_meeting([meeting], on).get(meeting.pk, [])


def get_steps_by_meeting(meetings: Collection[Meeting], on: date | None = None) -> dict[int, list[MeetingStep]]:
    """Map each meeting's ID to its next step, and then any that need not wait for it."""
    if not meetings:
        return {}
    ids = frozenset(meeting.pk for meeting in meetings)
    return _load_steps(ids, on or timezone.localdate())


def may_have_steps(on: date) -> Q:
    """Return a filter that rules out meetings that are finished, long past or far off, without loading them."""
    decisions = Decision.records.filter(agenda_item__meeting=OuterRef("pk"))
    minutes = Minutes.objects.filter(meeting=OuterRef("pk"))
    items = AgendaItem.objects.listed().filter(meeting=OuterRef("pk"))
    undecided = items.filter(decisions=None)
    has_no_minutes = Q(~Exists(minutes), official_record_url="")
    after_meeting = (
        has_no_minutes
        | Exists(Paper.objects.unpublished().filter(meeting=OuterRef("pk")))
        | Exists(undecided.exclude(submission=None, recommendation=""))
        | Exists(items.filter(access__in=CLOSED))
        | Exists(minutes.filter(meeting__items__decisions__recorded_at__gt=F("written_at")))
    )
    recent = (
        Q(state__in=TO_COME, starts_at__date__lte=on + LOOK_AHEAD)
        | Q(Exists(undecided), state__in=_CUT_SHORT, continued_as=None)
        | Q(after_meeting, state__in=HAS_MET)
        | Q(has_no_minutes, Exists(decisions.filter(basis=Basis.EXTERNAL)))
    )
    return (
        Q(recent, starts_at__date__gte=on - LOOK_BACK)
        | Exists(minutes.filter(state=Minutes.State.DRAFT))
        | Exists(Decision.records.unconfirmed().filter(agenda_item__meeting=OuterRef("pk")))
    )


@cache_until_changed
def _load_steps(meeting_ids: frozenset[int], on: date) -> dict[int, list[MeetingStep]]:
    later = Meeting.objects.filter(body=OuterRef("body"), state__in=HAS_MET, starts_at__gt=OuterRef("starts_at"))
    next_met_at = Subquery(later.order_by("starts_at").values("starts_at")[:1])
    steps = {}
    with unredacted(), permissions.cache_lookups():
        all_progress = load_progress(Meeting.objects.filter(pk__in=meeting_ids).annotate(next_met_at=next_met_at))
        written = [progress.minutes for progress in all_progress if progress.minutes]
        overtaken_ids = minutes_actions.find_overtaken_ids(written)
        for progress in all_progress:
            steps[progress.meeting.pk] = list(_iter_steps(progress, overtaken_ids, on))
    return steps


def _iter_steps(progress: Progress, overtaken_ids: set[int], on: date) -> Iterator[MeetingStep]:
    meeting = progress.meeting
    clerks = list_clerks(meeting.body, on)
    # Each of the clerk's steps is a copy of this one.
    step = MeetingStep(
        job=Job.PREPARE_AGENDA,
        role=Role.CLERK,
        people=get_ids(clerks),
        since=attendance.day_of(meeting),
        url=get_step_url(meeting, Tab.AGENDA),
        tab=Tab.AGENDA,
    )
    if meeting.is_external:
        yield from meeting_sign_off.iter_steps(progress.unconfirmed, on)
    elif progress.is_upcoming:
        yield from list(_iter_preparation(progress, step)) or [_wait_to_meet(meeting)]
        return
    else:
        yield from _iter_items_to_move(meeting, step)
        yield from meeting_sign_off.iter_query_steps(progress.unconfirmed, on)
        yield from _iter_public_summaries(progress, clerks, step)
        yield from _iter_recording(progress, clerks, step)
        yield from meeting_sign_off.iter_confirmation_steps(progress.unconfirmed, on)
        yield from _iter_tabled_papers(progress, step)
    yield from meeting_minutes.iter_steps(meeting, progress.minutes, overtaken_ids, get_ids(clerks))


def _iter_preparation(progress: Progress, step: MeetingStep) -> Iterator[MeetingStep]:
    meeting = progress.meeting
    day = attendance.day_of(meeting)
    step = replace(step, since=None, due_on=day, task_from=day - LOOK_AHEAD, group=Group.URGENT)
    if meeting.papers_published_at is None:
        first_issue = replace(step, due_on=papers.notice(meeting).due_on)
        if progress.lines:
            yield _publish(meeting, first_issue, Job.PUBLISH_PAPERS)
        else:
            yield replace(first_issue, job=Job.PREPARE_AGENDA, is_inline=True)
    elif progress.has_papers_to_publish:
        notice = papers.notice(meeting, at=timezone.now())
        supplement = replace(step, due_on=notice.due_on, detail=notice.sentence if notice.is_late else "")
        yield _publish(meeting, supplement, Job.PUBLISH_SUPPLEMENT)
    if progress.lines and (withheld := papers.list_withheld(meeting)):
        url = reverse("governance_admin:act", args=["paper", withheld[0].pk, "correct"])
        yield replace(step, job=Job.REPLACE_PAPER, url=url)
    if progress.lines and selectors.find_new_responses(meeting).exists():
        url = reverse("governance_admin:act", args=["meeting", meeting.pk, "responses"])
        detail = "The published agenda does not include it."
        yield replace(step, job=Job.ADD_RESPONSES, url=url, detail=detail, group=None)


def _wait_to_meet(meeting: Meeting) -> MeetingStep:
    return MeetingStep(
        job=Job.HOLD_MEETING,
        detail="The agenda is published. Attendance is next, once the meeting starts.",
        role=Role.MEMBERS,
        due_on=attendance.day_of(meeting),
        url=get_step_url(meeting, Tab.AGENDA),
        tab=Tab.AGENDA,
    )


def _publish(meeting: Meeting, step: MeetingStep, job: Job) -> MeetingStep:
    url = reverse("governance_admin:act", args=["meeting", meeting.pk, "publish"])
    return replace(step, job=job, url=url)


def _iter_tabled_papers(progress: Progress, step: MeetingStep) -> Iterator[MeetingStep]:
    meeting = progress.meeting
    if meeting.state in HAS_MET and meeting.papers_published_at and progress.has_papers_to_publish:
        yield _publish(meeting, step, Job.PUBLISH_TABLED_PAPERS)


def _iter_items_to_move(meeting: Meeting, step: MeetingStep) -> Iterator[MeetingStep]:
    if meeting.state not in _CUT_SHORT or meeting.continued_as_id:
        return
    if any(map(_needs_another_meeting, unfinished_business.outstanding_items(meeting))):
        name = "move-items" if get_scheduled_meetings(meeting.body).exists() else "move-items-to-new"
        yield replace(
            step,
            job=Job.MOVE_ITEMS,
            about=meeting.get_state_display().lower(),
            url=reverse("governance_admin:act", args=["meeting", meeting.pk, name]),
        )


def _needs_another_meeting(item: AgendaItem) -> bool:
    """Return whether an item is for decision or came from the work programme."""
    return bool(item.submission or item.recommendation or hasattr(item, "work_item"))


def _iter_public_summaries(progress: Progress, clerks: list[Person], step: MeetingStep) -> Iterator[MeetingStep]:
    for line in progress.lines:
        if line.decision is None or not line.is_private:
            continue
        item = line.item
        summarise = replace(
            step,
            job=Job.WRITE_PUBLIC_SUMMARY,
            about=f"item {item.display_number}",
            url=line.url,
            kind="Write public summaries",
            tab=Tab.DECISIONS,
        )
        awaits_sign_off = not (line.decision.is_settled or line.is_queried)
        holds_up_sign_off = awaits_sign_off and sign_off.lacks_public_summary(line.decision)
        if holds_up_sign_off and any(correct.find_decision_to_summarise(item, clerk) for clerk in clerks):
            yield replace(summarise, url=reverse("governance_admin:act", args=["item", item.pk, "summarise"]))
        elif holds_up_sign_off or exempt_information.validate_outcome_publication(item):
            yield summarise


def _iter_recording(progress: Progress, clerks: list[Person], step: MeetingStep) -> Iterator[MeetingStep]:
    """Yield the first of attendance, outcomes and marking the meeting as held that is still to do."""
    if not progress.has_started:
        return
    meeting = progress.meeting
    step = replace(step, url=get_step_url(meeting, Tab.DECISIONS), tab=Tab.DECISIONS)
    if meeting.state in TO_COME:
        step = replace(step, detail="If the meeting did not go ahead, the clerk says so under More actions.")
    if progress.is_attendance_due:
        yield replace(
            step,
            job=Job.RECORD_ATTENDANCE,
            url=get_step_url(meeting, Tab.ATTENDANCE),
            tab=Tab.ATTENDANCE,
            is_inline=True,
        )
    elif progress.to_record:
        yield _record_outcomes(progress, clerks, step)
    elif meeting.state in TO_COME:
        yield replace(step, job=Job.MARK_AS_HELD)


def _record_outcomes(progress: Progress, clerks: list[Person], step: MeetingStep) -> MeetingStep:
    """Return the step for the first item that a clerk may record."""
    lines = progress.to_record
    first = lines[0]
    recorders = clerks
    if progress.meeting.state in HAS_MET:
        for line in lines:
            recorders = [clerk for clerk in clerks if not record.validate_decision(agenda_item=line.item, by=clerk)]
            if recorders:
                first = line
                break
    about = f"item {first.item.display_number}"
    others = ""
    if len(lines) == 2:
        others = " and one other"
    elif len(lines) > 2:
        others = f" and {len(lines) - 1} others"
    step = replace(step, kind="Record the outcomes of meetings")
    return replace(
        step,
        job=Job.RECORD_OUTCOME,
        about=about,
        others=others,
        people=get_ids(recorders),
        url=first.url,
        item_id=first.item.pk,
    )
