"""Read scrutiny's questions and recommendations, with their responses and the plan actions that followed."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, datetime
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.db.models.functions import TruncDate
from django.utils import timezone

from governance.core.ledger import corrections
from governance.core.redaction import report_files
from governance.meetings import papers, work_programme
from governance.models import (
    AgendaItem,
    Body,
    LegalKind,
    Meeting,
    MeetingAction,
    Paper,
    PlanAction,
    ResponseAttachment,
    Terms,
)
from governance.models.hiding.reader import stored_value
from governance.models.meetings import MET
from governance.models.work_programme import FROM_SCRUTINY
from governance.plan.selectors import public_actions
from governance.states import CALLED_OFF, TO_COME

RECENT_MEETINGS = 5


@dataclass(frozen=True, slots=True)
class ScrutinyItem:
    """A question or a recommendation."""

    action: MeetingAction
    plan_action: PlanAction | None
    corrected_on: date | None = None
    attachment: ResponseAttachment | None = None

    @property
    def is_question(self) -> bool:
        return self.action.asked_of_id is None

    @property
    def kind(self) -> str:
        return "Question" if self.is_question else "Recommendation"

    @property
    def report_back_on(self) -> date | None:
        return self.action.report_back_on if self.action.is_accepted else None

    @property
    def status(self) -> str:
        return self.get_status(timezone.localdate())

    def get_status(self, on: date) -> str:
        action = self.action
        if action.answered_on:
            return action.get_outcome_display() or "Answered"
        if action.state != MeetingAction.State.OPEN:
            return "Closed without a response"
        return "Overdue" if action.due_on and action.due_on < on else "Awaiting response"


def list_actions(*, public: bool) -> QuerySet[MeetingAction]:
    """Return the questions and recommendations, latest meeting first. `public` leaves out those from exempt items."""
    actions = MeetingAction.objects.public() if public else MeetingAction.objects.all()
    return (
        actions.filter(FROM_SCRUTINY)
        .select_related("agenda_item__meeting__body", "scrutiny__plan_action__priority__year")
        .order_by("-agenda_item__meeting__starts_at", "agenda_item__number", "pk")
    )


def list_begun_meetings(boards: QuerySet[Any, Any]) -> QuerySet[Meeting]:
    """Return the boards' meetings for which `Meeting.has_begun` is true."""
    is_under_way = Q(state__in=TO_COME, starts_at__lte=timezone.now())
    is_external = Q(body__official_record=Body.OfficialRecord.EXTERNAL)
    return Meeting.objects.filter(MET | (is_under_way & ~is_external), body__in=boards)


def list_recent_items(boards: QuerySet[Body]) -> QuerySet[AgendaItem]:
    """Return the items of the latest meetings that the boards held as scrutiny boards, latest first."""
    terms = Terms.objects.on(OuterRef("day")).filter(body=OuterRef("body"), legal_kind=LegalKind.SCRUTINY)  # type: ignore[arg-type]
    meetings = list_begun_meetings(boards).annotate(day=TruncDate("starts_at")).filter(Exists(terms))
    recent = meetings.order_by("-starts_at").values_list("pk", flat=True)[:RECENT_MEETINGS]
    items = AgendaItem.objects.listed().filter(meeting__in=list(recent)).select_related("meeting__body")
    return items.order_by("-meeting__starts_at", "meeting", "number")


def list_meeting_items(meeting: Meeting) -> list[ScrutinyItem]:
    return build_items(list_actions(public=True).filter(agenda_item__meeting=meeting), public=True)


def build_items(actions: Iterable[MeetingAction], *, public: bool) -> list[ScrutinyItem]:
    """Pair each action with its plan action. `public` leaves out a plan action whose plan is not public."""
    pairs = [(action, _get_plan_action(action)) for action in actions]
    if public:
        shown = public_actions([linked.pk for _, linked in pairs if linked])
        pairs = [(action, shown.get(linked.pk) if linked else None) for action, linked in pairs]
    corrected = corrections.get_public_corrections(action for action, _ in pairs)
    attached = get_attachments(action for action, _ in pairs)
    return [ScrutinyItem(action, linked, corrected.get(action), attached.get(action.pk)) for action, linked in pairs]


def get_attachments(actions: Iterable[MeetingAction]) -> dict[int, ResponseAttachment]:
    """Map the actions' IDs to their current attachments, leaving out any whose file or name is hidden from the reader."""
    answered = [action.pk for action in actions if action.asked_of_id and action.answered_on]
    current = ResponseAttachment.objects.filter(meeting_action__in=answered, is_removed=False)
    readable = {}
    for attachment in current.select_related("file"):
        file = attachment.file
        if file.name == stored_value(file, "name") and not report_files.is_withheld(file):
            readable[attachment.meeting_action_id] = attachment
    return readable


def _get_plan_action(action: MeetingAction) -> PlanAction | None:
    linked = action.scrutiny.plan_action if hasattr(action, "scrutiny") else None
    return linked if linked and not linked.is_removed else None


# The start of the file name of a paper that gives new responses.
RESPONSES_FILE_NAME = "scrutiny-responses-"


def get_cut_off(meeting: Meeting) -> datetime:
    return meeting.papers_published_at or timezone.now()


def list_earlier_business(meeting: Meeting) -> list[ScrutinyItem]:
    """Return those that the board had not closed, and those due to report back, earliest first.

    A published agenda gives them as they were when it was published. Only corrections and redactions reach it later.
    A response that arrives afterwards can go in a supplement.
    """
    actions = list(_find_earlier(meeting))
    if not actions:
        return []
    if meeting.papers_published_at:
        actions = _rewind(actions, meeting.papers_published_at)
    brought_forward = set(work_programme.brought_forward(meeting).values_list("pk", flat=True))
    listed = [
        action
        for action in actions
        if action.state == MeetingAction.State.OPEN or action.pk in brought_forward or _returns_to(meeting, action)
    ]
    return build_items(listed, public=True)


def find_new_responses(meeting: Meeting) -> QuerySet[MeetingAction]:
    """Return those whose response is in neither the published agenda nor a paper of responses for this meeting."""
    if meeting.papers_published_at is None or not meeting.agenda_has_responses:
        return MeetingAction.objects.none()
    later_papers = Paper.objects.filter(
        agenda_item__in=meeting.agenda,
        is_removed=False,
        file__name__startswith=RESPONSES_FILE_NAME,
        file__kept_at__gte=OuterRef("history_date"),
    ).exclude(pk__in=[paper.pk for paper in papers.list_taken_down(meeting)])
    was_issued = Q(history_date__lte=meeting.papers_published_at) | Exists(later_papers)
    issued = MeetingAction.history.filter(was_issued, answered_on__isnull=False)
    return _find_earlier(meeting).filter(answered_on__isnull=False).exclude(pk__in=issued.values("id"))


def _find_earlier(meeting: Meeting) -> QuerySet[MeetingAction]:
    earlier = list_actions(public=True).filter(body=meeting.body_id)
    earlier = earlier.exclude(agenda_item__meeting__starts_at__gte=meeting.starts_at)
    return earlier.order_by("agenda_item__meeting__starts_at", "pk")


def _rewind(actions: list[MeetingAction], at: datetime) -> list[MeetingAction]:
    """Return the actions that had been recorded by then, with the status that they had. Do not save them."""
    versions = MeetingAction.history.filter(id__in=[action.pk for action in actions], history_date__lte=at)
    # The text still comes from the current row, which is redacted.
    statuses = versions.order_by("history_id").values("id", "state", "answered_on", "report_back_on")
    latest = {status["id"]: status for status in statuses}
    recorded = [action for action in actions if action.pk in latest]
    for action in recorded:
        status = latest[action.pk]
        action.state = status["state"]
        action.answered_on = status["answered_on"]
        action.report_back_on = status["report_back_on"]
    return recorded


def _returns_to(meeting: Meeting, action: MeetingAction) -> bool:
    """Return whether this is the first meeting from the date to report back whose agenda could include it."""
    day = action.report_back_on
    if not action.is_accepted or day is None or day > timezone.localdate(meeting.starts_at):
        return False
    set_at = MeetingAction.history.filter(id=action.pk, report_back_on=day).earliest("history_id").history_date
    sooner = meeting.body.meetings.filter(starts_at__date__gte=day, starts_at__lt=meeting.starts_at)
    return not sooner.exclude(state__in=CALLED_OFF).exclude(papers_published_at__lt=set_at).exists()
