"""Read scrutiny's questions and recommendations, with their responses and the plan actions that followed."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.db.models.functions import TruncDate
from django.utils import timezone

from governance.core.ledger import corrections
from governance.core.redaction import report_files
from governance.models import AgendaItem, Body, LegalKind, Meeting, MeetingAction, PlanAction, ResponseAttachment, Terms
from governance.models.hiding.reader import stored_value
from governance.models.meetings import MET
from governance.models.work_programme import FROM_SCRUTINY
from governance.plan.selectors import public_actions
from governance.states import TO_COME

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
