"""Choose the main button on a meeting's page, and the entries under "More actions"."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.db.models import Model
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.utils import timezone

from governance.admin.action_views import registry as action_registry
from governance.admin.base import AvailableAction
from governance.admin.meetings.forms import get_scheduled_meetings
from governance.admin.meetings.progress import Progress
from governance.admin.meetings.steps import Step, get_step_url
from governance.decisions import mandates, sign_off
from governance.decisions.actions import confirm, correct
from governance.meetings.actions import status as status_actions
from governance.meetings.actions import unfinished_business
from governance.models import Meeting, Minutes, Person, Terms
from governance.states import CALLED_OFF, TO_COME, MeetingState


@dataclass(frozen=True, slots=True)
class NextStep:
    step: Step
    status: str
    action: AvailableAction
    # Whether the step's own form does the job, so that the step needs no other main button.
    is_inline: bool = False


def find(progress: Progress) -> NextStep | None:
    """Return the next thing for the user to do. Later steps are not checked."""
    if progress.by is None:
        return None
    if progress.is_clerk:
        return next(_find_clerks_steps(progress, progress.by), None)
    return next(_find_sign_off(progress, progress.by), None)


def describe_wait(progress: Progress) -> str:
    """Say where the meeting has got to, for a user who has nothing to do."""
    if progress.is_upcoming:
        if progress.meeting.papers_published_at:
            return "The agenda is published. Attendance is next, once the meeting starts"
        return "Waiting for the clerk to publish the agenda"
    if progress.has_started:
        if progress.is_attendance_due or progress.to_record or progress.meeting.state in TO_COME:
            return "Waiting for the clerk to record the meeting"
        if progress.unconfirmed:
            return "Waiting for the decisions to be confirmed"
        if not progress.meeting.body.has_minutes_elsewhere:
            if progress.minutes is None or progress.minutes.is_unpublished:
                return "Waiting for the clerk to publish the minutes"
            if progress.minutes.state == Minutes.State.DRAFT:
                return "Waiting for a later meeting to approve the minutes"
    return "Nothing is left to do for this meeting"


def list_other_actions(progress: Progress) -> list[AvailableAction]:
    """Return the actions on the meeting itself, validating only those that suit its status."""
    meeting = progress.meeting
    actions = []
    names = []
    if progress.is_clerk and progress.by:
        if progress.is_upcoming:
            names = ["postpone", "cancel"]
        elif meeting.state in TO_COME:
            actions.append(_build_hold_action(meeting, progress.by))
            names = ["postpone", "cancel", "inquorate"]
        elif meeting.state == MeetingState.HELD:
            names = ["adjourn"] if progress.decisions else ["adjourn", "not-held"]
        else:
            names = ["move-items-to-new"]
    if meeting.papers_published_at is None:
        names.append("discard")
    actions += action_registry.get_all("meeting", meeting, progress.by, names=names)
    return [action for action in actions if not action.blocking_errors]


def build_publish_action(progress: Progress) -> AvailableAction | None:
    """Link to the publication form, which reads every paper's file and reports what is wrong."""
    if not (progress.is_clerk and progress.has_papers_to_publish):
        return None
    url = reverse("governance_admin:act", args=["meeting", progress.meeting.pk, "publish"])
    return AvailableAction(action_registry.ACTIONS["meeting"]["publish"].label, [], url)


def _build_hold_action(meeting: Meeting, clerk: Person) -> AvailableAction:
    url = reverse("governance_admin:meeting-hold", args=[meeting.pk])
    return AvailableAction("Mark as held", status_actions.validate_hold(meeting=meeting, by=clerk), url, name="held")


def _offer(step: Step, status: str, about: Model, name: str, by: Person) -> Iterator[NextStep]:
    for action in action_registry.get_available(action_registry.get_kind(about), about, by, names=[name]):
        yield NextStep(step, status, action)


def _find_clerks_steps(progress: Progress, clerk: Person) -> Iterator[NextStep]:
    yield from _find_items_to_move(progress.meeting, clerk)
    if progress.is_upcoming:
        yield from _find_preparation(progress)
    if progress.has_started:
        yield from _find_sign_off_blockers(progress, clerk)
        yield from _find_recording(progress, clerk)
        yield from _find_sign_off(progress, clerk)
        yield from _find_minutes(progress, clerk)


def _find_items_to_move(meeting: Meeting, clerk: Person) -> Iterator[NextStep]:
    if meeting.state in {*CALLED_OFF, MeetingState.ADJOURNED} and unfinished_business.outstanding_items(meeting):
        name = "move-items" if get_scheduled_meetings(meeting.body).exists() else "move-items-to-new"
        yield from _offer(Step.AGENDA, "The remaining items need another meeting", meeting, name, clerk)


def _find_preparation(progress: Progress) -> Iterator[NextStep]:
    if not progress.lines:
        add = AvailableAction("Add agenda item", [], get_step_url(progress.meeting, Step.AGENDA))
        yield NextStep(Step.AGENDA, "Add the first agenda item", add, is_inline=True)
    elif publish := build_publish_action(progress):
        if progress.meeting.papers_published_at:
            yield NextStep(Step.AGENDA, "There are new papers to publish", publish)
        else:
            yield NextStep(Step.AGENDA, "Publish the agenda when its items and papers are ready", publish)


def _find_sign_off_blockers(progress: Progress, clerk: Person) -> Iterator[NextStep]:
    for line in progress.lines:
        if line.decision is None or line.decision.is_settled:
            continue
        number = line.item.display_number
        if line.is_queried:
            answer = AvailableAction(f"Answer query on item {number}", [], sign_off.get_url(line.decision))
            yield NextStep(Step.DECISIONS, "The chair has queried a decision", answer)
        elif sign_off.lacks_public_summary(line.decision) and correct.find_decision_to_summarise(line.item, clerk):
            url = reverse("governance_admin:act", args=["item", line.item.pk, "summarise"])
            summarise = AvailableAction(f"Write public summary of item {number}", [], url)
            yield NextStep(Step.DECISIONS, "A private decision needs a public summary", summarise)


def _find_recording(progress: Progress, clerk: Person) -> Iterator[NextStep]:
    meeting = progress.meeting
    if progress.is_attendance_due:
        attend = AvailableAction("Record attendance", [], get_step_url(meeting, Step.ATTENDANCE))
        yield NextStep(Step.ATTENDANCE, "Record who attended, then the decisions", attend, is_inline=True)
    if lines := progress.to_record:
        record = AvailableAction(f"Record decision for item {lines[0].item.display_number}", [], lines[0].url)
        yield NextStep(Step.DECISIONS, f"{len(lines)} decision{pluralize(lines)} to record", record)
    if meeting.state in TO_COME:
        yield NextStep(Step.DECISIONS, "Record that the meeting took place", _build_hold_action(meeting, clerk))


def _find_sign_off(progress: Progress, by: Person) -> Iterator[NextStep]:
    queried = [line.decision for line in progress.lines if line.is_queried]
    waiting = [decision for decision in progress.unconfirmed if decision not in queried]
    if not waiting:
        return
    status = f"{len(waiting)} decision{pluralize(waiting)} to confirm"
    match sign_off.get_method(waiting[0]):
        case Terms.Confirming.CHAIR if mandates.is_chair(by, progress.meeting.body, timezone.localdate()):
            for decision in waiting:
                if not confirm.validate_confirmation(decision=decision, by=by):
                    review = AvailableAction("Confirm decisions", [], sign_off.get_url(decision))
                    yield NextStep(Step.DECISIONS, status, review)
        case Terms.Confirming.LINK if progress.is_clerk:
            confirmers = sign_off.Confirmers(waiting)
            for decision in waiting:
                if not confirmers.find_link_holders(decision):
                    yield from _offer(Step.DECISIONS, status, decision, "send-link", by)
        case Terms.Confirming.SHEET:
            if by_others := [decision for decision in waiting if decision.recorded_by_id != by.pk]:
                yield from _offer(Step.DECISIONS, status, by_others[0], "confirm-from-sheet", by)


def _find_minutes(progress: Progress, clerk: Person) -> Iterator[NextStep]:
    meeting = progress.meeting
    if progress.minutes:
        if progress.minutes.is_unpublished:
            yield from _offer(
                Step.MINUTES, "Check the draft minutes, then publish them", progress.minutes, "publish", clerk
            )
    elif not meeting.body.has_minutes_elsewhere:
        yield from _offer(Step.MINUTES, "The minutes are next", meeting, "minutes", clerk)
    elif not meeting.official_record_url:
        yield from _offer(Step.MINUTES, "Add the signed minutes when you have them", meeting, "record", clerk)
