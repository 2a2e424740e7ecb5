"""The steps that take a meeting's minutes from unwritten to approved."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import timedelta
from typing import Any

from django.urls import reverse
from django.utils import timezone

from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import Basis, Decision, Meeting, Minutes
from governance.overview.next_steps.jobs import Job
from governance.overview.next_steps.meeting_step import MeetingStep, Role
from governance.rules import attendance
from governance.states import HAS_MET
from governance.ui.meeting_steps import Step as Tab
from governance.ui.meeting_steps import get_step_url
from signpost.home.tasks import Group

# Time allowed for writing the minutes before they become a task.
GRACE_PERIOD = timedelta(days=7)
# Time allowed for another team to publish its minutes.
THEIR_MINUTES_WITHIN = timedelta(days=28)


def iter_steps(
    meeting: Meeting, minutes: Minutes | None, overtaken_ids: set[int], clerks: frozenset[int]
) -> Iterator[MeetingStep]:
    """`meeting.next_met_at` must be when its body next met, and `overtaken_ids` comes from `find_overtaken_ids()`."""
    step = MeetingStep(
        job=Job.WRITE_MINUTES,
        role=Role.CLERK,
        people=clerks,
        since=attendance.day_of(meeting),
        url=get_step_url(meeting, Tab.MINUTES),
        tab=Tab.MINUTES,
    )
    if minutes is None:
        yield from _iter_unwritten(meeting, step)
    elif minutes.state == Minutes.State.DRAFT:
        yield from _iter_draft(meeting, minutes, step, is_overtaken=minutes.pk in overtaken_ids)
    elif minutes.pk in overtaken_ids and not meeting.body.is_recorded_elsewhere:
        written_on = timezone.localdate(minutes.written_at)
        if minutes_actions.describe_missing_resolutions(minutes):
            yield replace(step, job=Job.ADD_RESOLUTION, since=written_on, is_inline=True)


def _iter_unwritten(meeting: Meeting, step: MeetingStep) -> Iterator[MeetingStep]:
    day = attendance.day_of(meeting)
    if not meeting.body.has_minutes_elsewhere:
        if meeting.state in HAS_MET:
            url = _get_action_url(meeting, "minutes")
            yield replace(step, url=url, task_from=day + GRACE_PERIOD)
        return
    if meeting.official_record_url:
        return
    expected_on = day + THEIR_MINUTES_WITHIN
    step = replace(step, since=expected_on, group=Group.HOUSEKEEPING)
    if meeting.state in HAS_MET:
        url = _get_action_url(meeting, "record")
        yield replace(step, job=Job.ADD_SIGNED_MINUTES, url=url, task_from=expected_on)
    elif meeting.is_external and Decision.records.filter(agenda_item__meeting=meeting, basis=Basis.EXTERNAL).exists():
        yield replace(step, job=Job.LINK_TO_MINUTES, url=_get_action_url(meeting, "add-minutes"))


def _iter_draft(meeting: Any, minutes: Minutes, step: MeetingStep, *, is_overtaken: bool) -> Iterator[MeetingStep]:
    if is_overtaken and minutes_actions.describe_stale_draft(minutes):
        yield replace(
            step,
            job=Job.UPDATE_MINUTES,
            detail="The record has changed since they were written.",
            since=timezone.localdate(minutes.written_at),
            url=_get_action_url(meeting, "minutes"),
        )
    if minutes.is_unpublished and not (is_overtaken and minutes_actions.describe_newly_private(minutes)):
        yield replace(
            step,
            job=Job.PUBLISH_MINUTES,
            url=reverse("governance_admin:act", args=["minutes", minutes.pk, "publish"]),
            task_from=attendance.day_of(meeting) + GRACE_PERIOD,
        )
    if meeting.next_met_at:
        yield replace(
            step,
            job=Job.RECORD_MINUTES_APPROVAL,
            since=timezone.localdate(meeting.next_met_at),
            is_inline=True,
            group=Group.HOUSEKEEPING,
        )
    elif not minutes.is_unpublished:
        yield MeetingStep(job=Job.APPROVE_MINUTES, role=Role.NEXT_MEETING, url=step.url, tab=Tab.MINUTES)


def _get_action_url(meeting: Meeting, name: str) -> str:
    return reverse("governance_admin:act", args=["meeting", meeting.pk, name])
