"""Render one step of a meeting's page: agenda and papers, attendance, decisions or minutes."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from http import HTTPStatus
from typing import Any

from django.conf import settings
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.utils import timezone
from django.utils.text import get_text_list

from governance.audit import timeline
from governance.core import permissions
from governance.core.ledger import corrections, visibility
from governance.core.redaction import permissions as redaction_permissions
from governance.decisions import sign_off
from governance.decisions.actions import ask_chair
from governance.decisions.conditions import agenda_items
from governance.meetings import emails, papers, work_programme
from governance.meetings.actions import agenda as agenda_actions
from governance.meetings.actions import attendance as attendance_actions
from governance.meetings.actions import external as external_meetings
from governance.meetings.actions import schedule
from governance.meetings.admin import next_step
from governance.meetings.admin.agenda.actions import AgendaItemForm
from governance.meetings.admin.agenda.panel import get_current_decisions
from governance.meetings.admin.attendance_forms import AttendanceForm, attendance_forms
from governance.meetings.admin.progress import Progress
from governance.meetings.exports import registry as export_registry
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.meetings.minutes.exports import minutes as minutes_export
from governance.models import (
    AgendaItem,
    Condition,
    Meeting,
    MeetingAction,
    Paper,
    Person,
    Post,
    Submission,
)
from governance.overview.next_steps.meeting_step import MeetingStep
from governance.rules import attendance as attendance_rules
from governance.rules import quorum
from governance.states import HAS_MET, TO_COME, ItemState, SubmissionState
from governance.ui.base import AvailableAction, get_blocking_errors, get_current_person, render_admin
from governance.ui.buttons import registry as action_registry
from governance.ui.meeting_steps import Step
from governance.ui.record_urls import get_record_url
from signpost.exports.outline import Outline, Part

_EXTERNAL_ITEM_ACTIONS = ("outcome", "recommend", "make-exempt", "make-public")
_ACTION_ITEM_ACTIONS = ("progress", "answer", "close", "correct")
_DOCUMENTS = {
    Step.AGENDA: ("agenda", "pack"),
    Step.DECISIONS: ("notice", "actions"),
    Step.MINUTES: ("minutes",),
}


@permissions.cache_lookups()
def render_meeting(
    request: HttpRequest,
    pk: int,
    step: Step | None = None,
    *,
    new_item: AgendaItemForm | None = None,
    attendance: list[AttendanceForm] | None = None,
) -> HttpResponse:
    """Render `step`, or the step that is due. `new_item` and `attendance` are posted forms that were not saved."""
    meeting = get_meeting(pk)
    by = get_current_person(request)
    steps_context = next_step.get_steps_context(meeting, by)
    if meeting.is_external:
        context = _get_external_context(request, meeting, by) | steps_context
        return render_admin(
            request, "governance/admin/decisions/external/meeting.html", str(meeting), crumb(), **context
        )
    progress = Progress(meeting, by)
    due = next(iter(steps_context["own_steps"]), None)
    if step is None:
        step = due.tab if due else progress.due_step
    context = _get_header_context(progress, due, step) | steps_context
    match step:
        case Step.AGENDA:
            context |= _get_agenda_context(request, progress) | _get_new_item_context(progress, new_item)
        case Step.ATTENDANCE:
            context |= get_attendance_context(progress, attendance)
        case Step.MINUTES:
            context |= _get_minutes_context(request, progress)
    if step in (Step.ATTENDANCE, Step.DECISIONS):
        context["saved"] = timeline.last_of_meeting(meeting)
    has_errors = any(form.errors for form in (new_item, *(attendance or ())) if form)
    status = HTTPStatus.UNPROCESSABLE_ENTITY if has_errors else HTTPStatus.OK
    return render_admin(
        request, f"governance/admin/meetings/steps/{step}.html", str(meeting), crumb(), status=status, **context
    )


def get_meeting(pk: int) -> Meeting:
    meeting = get_object_or_404(Meeting.objects.select_related("body", "continued_as__body"), pk=pk)
    meeting.body.load_terms()
    return meeting


def crumb() -> tuple[str, str]:
    return "Meetings", reverse("governance_admin:meetings")


def get_waiting_submissions(meeting: Meeting) -> QuerySet[Submission]:
    """Return the submissions that are waiting for a meeting of this body."""
    submissions = Submission.objects.filter(body=meeting.body_id, state=SubmissionState.PROPOSED)
    return submissions.select_related("passage__edition")


def parts(outline: Outline) -> list[tuple[str, Part]]:
    """Return the parts of an outline, each with its type name, for a template."""
    return [(type(part).__name__.lower(), part) for part in outline.parts]


def _get_header_context(progress: Progress, due: MeetingStep | None, step: Step) -> dict[str, Any]:
    meeting = progress.meeting
    context: dict[str, Any] = {
        "meeting": meeting,
        "by": progress.by,
        "progress": progress,
        "step": step,
        "other_actions": next_step.list_other_actions(progress),
        "correct": action_registry.get_available("meeting", meeting, progress.by, names=("edit",)),
        "meeting_corrected_on": corrections.get_corrected_on(meeting),
        "notice": _notice(meeting),
        "documents": _list_documents(meeting, step),
    }
    if due and progress.by and not (due.is_inline and due.tab == step):
        main_action = next_step.build_main_action(due, meeting, progress.by)
        context["main_action"] = main_action
        context["other_actions"] = [action for action in context["other_actions"] if action.url != main_action.url]
    if progress.unconfirmed:
        context["chair_status"] = _describe_sign_off(meeting)
    return context


def _notice(meeting: Meeting) -> papers.Notice | None:
    """Return the notice period of the papers, or None if the meeting is over or started without them."""
    is_due = meeting.papers_published_at is not None or meeting.starts_at > timezone.now()
    return papers.notice(meeting) if is_due and meeting.state in schedule.TO_COME else None


def _list_documents(meeting: Meeting, step: Step) -> list[tuple[str, str, bool]]:
    """Return (kind, title, is public) for each of the step's printable documents."""
    exports = {kind: export_registry.KINDS[kind] for kind in _DOCUMENTS.get(step, ())}
    return [(kind, export.title, export.is_public(meeting)) for kind, export in exports.items()]


def _get_agenda_context(request: HttpRequest, progress: Progress) -> dict[str, Any]:
    meeting = progress.meeting
    papers_by_item: dict[int, list[Paper]] = defaultdict(list)
    for paper in get_visible_papers(request, meeting).select_related(None):
        papers_by_item[paper.agenda_item_id].append(paper)
    removed = meeting.items.filter(state=ItemState.TAKEN_OFF).order_by("pk")
    context: dict[str, Any] = {
        "agenda": [(line, papers_by_item[line.item.pk]) for line in progress.lines],
        "is_to_come": meeting.state in TO_COME,
        "taken_down_papers": papers.list_taken_down(meeting),
        "withheld_papers": papers.list_withheld(meeting),
        "taken_off": [(item, get_record_url(item)) for item in removed],
        "open_actions": _open_actions(meeting, progress.by),
        "publish": next_step.build_publish_action(progress),
    }
    if progress.is_clerk and meeting.starts_at > timezone.now():
        context["is_email_off"] = not settings.CAN_SEND_EMAIL
        context["without_email"] = emails.find_members_without_email(meeting)
    return context


def get_visible_papers(request: HttpRequest, meeting: Meeting) -> QuerySet[Paper]:
    """Return the current papers that the user may open, once they are supplied."""
    current = papers.current_papers(meeting)
    return current if redaction_permissions.can_open_files(meeting, request.user) else current.public()


def _open_actions(meeting: Meeting, by: Person | None) -> list[tuple[MeetingAction, Sequence[AvailableAction]]]:
    """Return the open actions from earlier meetings (matters arising), each with its admin actions."""
    open_actions = work_programme.open_actions(meeting.body).select_related("body", "owner", "agenda_item__meeting")
    return [
        (action, action_registry.get_available("action", action, by, names=_ACTION_ITEM_ACTIONS))
        for action in open_actions
    ]


def _get_new_item_context(progress: Progress, posted: AgendaItemForm | None) -> dict[str, Any]:
    meeting = progress.meeting
    by = progress.by
    if by is None or agenda_actions.validate_new_item(meeting=meeting, by=by):
        return {}
    return {
        "new_item": posted or AgendaItemForm(waiting=get_waiting_submissions(meeting), meeting=meeting),
        "late_item_advice": agenda_actions.validate_new_item(meeting=meeting, by=by, urgent_reason=""),
        "waiting_conditions": _list_waiting_conditions(meeting, by),
        "recurring": action_registry.get_available("meeting", meeting, by, names=("add-recurring",), in_place=True),
        "planned": action_registry.get_available("meeting", meeting, by, names=("draft-agenda",), in_place=True),
    }


def _list_waiting_conditions(meeting: Meeting, by: Person) -> list[tuple[Condition, AvailableAction]]:
    if meeting.state not in TO_COME:
        return []
    waiting = agenda_items.get_waiting(meeting.body).exclude(
        decision__current__decided_on__gt=attendance_rules.day_of(meeting)
    )
    return [
        (condition, action)
        for condition in waiting
        for action in action_registry.get_available("condition", condition, by, names=("list",))
    ]


def get_attendance_context(progress: Progress, posted: list[AttendanceForm] | None) -> dict[str, Any]:
    meeting = progress.meeting
    context: dict[str, Any] = {"recorded": progress.attendance, "quorum": quorum.of_meeting(meeting)}
    if progress.is_upcoming:
        return context | {
            "apologies": attendance_rules.members_with_apologies(meeting),
            "record_apologies": action_registry.get_available("meeting", meeting, progress.by, names=("apologies",)),
        }
    context["is_attendance_unpublished"] = visibility.has_unpublished_attendance(meeting)
    if errors := get_blocking_errors(attendance_actions.validate_attendance, meeting=meeting, by=progress.by):
        return context | {"attendance_blockers": errors}
    rows = posted or attendance_forms(meeting)
    return context | {
        "attendance": rows,
        "chairs": permissions.holders(post=Post.CHAIR, body=meeting.body, on=attendance_rules.day_of(meeting)),
        "has_attendance_details": any(row.has_details for row in rows),
        "attendance_errors": any(row.errors for row in rows),
    }


def _get_minutes_context(request: HttpRequest, progress: Progress) -> dict[str, Any]:
    meeting = progress.meeting
    minutes = progress.minutes
    names = ("record", "minutes") if meeting.body.has_minutes_elsewhere else ("minutes",)
    actions = action_registry.get_available("meeting", meeting, progress.by, names=names)
    context: dict[str, Any] = {"minutes": minutes, "minutes_actions": actions}
    if minutes:
        actions.extend(action_registry.get_available("minutes", minutes, progress.by))
        context["minutes_behind"] = minutes_actions.describe_stale_draft(minutes)
        context["minutes_lack"] = minutes_actions.describe_missing_resolutions(minutes)
        context["opens_signed"] = redaction_permissions.can_open_files(minutes, request.user)
    if minutes or meeting.state in HAS_MET:
        context["preview"] = parts(minutes_export.minutes(meeting, with_checkpoint=False))
    return context


@dataclass(frozen=True, slots=True)
class SignOffStatus:
    sentence: str
    is_asked: bool


def _describe_sign_off(meeting: Meeting) -> SignOffStatus | None:
    """Return who has been asked to confirm the decisions or when they will be, or None if no email is due."""
    if not settings.CAN_SEND_EMAIL:
        return None
    recipients = ask_chair.find_meeting_recipients(meeting)
    if not recipients:
        return None
    if all(recipients.values()):
        names = get_text_list(sorted(person.name for person in recipients), "and")
        return SignOffStatus(f"Signpost has emailed {names} to ask them to confirm the decisions.", is_asked=True)
    when = "with the next daily reminders"
    if items := sign_off.list_unrecorded(meeting):
        numbers = get_text_list([str(item.display_number) for item in items], "and")
        when = f"once item{pluralize(items)} {numbers} {pluralize(items, 'is,are')} recorded, or else tomorrow morning"
    sentence = f"The chair has not been asked to confirm yet. They will get one email {when}."
    return SignOffStatus(sentence, is_asked=False)


def _get_external_context(request: HttpRequest, meeting: Meeting, by: Person | None) -> dict[str, Any]:
    """A meeting of a body that keeps its own record has one page, with no steps."""
    minutes = minutes_actions.latest(meeting)
    minutes_action = "correct-minutes" if minutes or meeting.official_record_url else "add-minutes"
    decisions = get_current_decisions(meeting)
    items = []
    for item in meeting.agenda.select_related("submission__passage__edition").prefetch_related("actions"):
        follow_ups = [(action, action_registry.get_available("action", action, by)) for action in item.actions.all()]
        decision = decisions.get(item.pk)
        correct = {"title": action_registry.get_available("item", item, by, names=("correct-title",))}
        if decision:
            correct["decision"] = action_registry.get_available("decision", decision, by, names=("correct-record",))
        items.append((item, decision, correct, _get_external_item_actions(item, by), follow_ups))
    return {
        "meeting": meeting,
        "corrected_on": corrections.get_corrected_on(meeting),
        "meeting_actions": action_registry.get_available("meeting", meeting, by, names=("edit", "cancel")),
        "items": items,
        "minutes": minutes,
        "opens_signed": minutes is not None and redaction_permissions.can_open_files(minutes, request.user),
        "minutes_actions": action_registry.get_available("meeting", meeting, by, names=(minutes_action,)),
    }


def _get_external_item_actions(item: AgendaItem, by: Person | None) -> list[AvailableAction]:
    actions = action_registry.get_available("item", item, by, names=_EXTERNAL_ITEM_ACTIONS)
    if item.submission and external_meetings.find_sent_item(item.submission) == item:
        edition = item.submission.passage.edition
        return action_registry.get_available("edition", edition, by, names=("their-decision",)) + actions
    return actions
