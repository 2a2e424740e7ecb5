"""Render an agenda item's own screen."""

from collections.abc import Sequence
from http import HTTPStatus
from typing import Any

from django.http import HttpRequest, HttpResponse
from wagtail.admin import messages

from governance.core import permissions
from governance.core.permissions import validate_clerk
from governance.decisions.admin.decision_forms import ItemForms
from governance.meetings import papers
from governance.meetings.actions import agenda as agenda_actions
from governance.meetings.admin.agenda.panel import ItemActions, ItemPanel
from governance.meetings.admin.attendance_forms import AttendanceForm
from governance.meetings.admin.context import (
    crumb,
    get_attendance_context,
    get_meeting,
    get_visible_papers,
    render_meeting,
)
from governance.meetings.admin.progress import ItemLine, Progress
from governance.models import (
    AgendaItem,
    Decision,
    Person,
)
from governance.states import HAS_MET, MeetingState
from governance.ui.base import get_current_person, render_admin
from governance.ui.buttons import registry as action_registry
from governance.ui.meeting_steps import Step, get_step_url

# Offered only while they are waiting to be done, so they are shown outside "More actions".
_OUTSTANDING_ITEM_ACTIONS = ("outcome", "summarise", "approve-override")
_OTHER_ITEM_ACTIONS = (
    "edit",
    "remove",
    "recommend",
    "refer",
    "programme",
    "make-exempt",
    "make-public",
    "amend",
    "override",
)
_DECISION_ACTIONS = ("publish", "send-link", "confirm-from-sheet", "correct-record")


@permissions.cache_lookups()
def render_item(
    request: HttpRequest,
    meeting_id: int,
    item_id: str,
    *,
    forms: ItemForms | None = None,
    errors: Sequence[str] = (),
    attendance: list[AttendanceForm] | None = None,
) -> HttpResponse:
    """Render the item with any unsaved input, or the agenda if the item is not on it."""
    meeting = get_meeting(meeting_id)
    by = get_current_person(request)
    progress = Progress(meeting, by)
    line = next((line for line in progress.lines if str(line.item.pk) == item_id), None)
    if line is None or meeting.is_external:
        for error in errors:
            messages.error(request, error)
        response = render_meeting(request, meeting_id, Step.AGENDA)
    else:
        item = line.item
        back_url = get_step_url(meeting, Step.DECISIONS if progress.has_started else Step.AGENDA)
        panel = ItemPanel(item, by, line.decision, _item_actions(item, by, line.decision), forms, errors)
        readable = get_visible_papers(request, meeting).filter(agenda_item=item).exclude(pin=None, file=None)
        context: dict[str, Any] = {
            "meeting": meeting,
            "by": by,
            "progress": progress,
            "line": line,
            "panel": panel,
            "shows_form": _shows_form(request, line, panel),
            "back_url": back_url,
            "attendance_url": get_step_url(meeting, Step.ATTENDANCE),
            "next_item": progress.find_item_after(item),
            "readable_papers": readable.select_related(None),
            "taken_down_papers": papers.list_taken_down(meeting),
            "withheld_papers": papers.list_withheld(meeting),
        }
        if attendance:
            context |= get_attendance_context(progress, attendance)
        response = render_admin(
            request, "governance/admin/meetings/item.html", str(item), crumb(), (str(meeting), back_url), **context
        )
    if errors or attendance:
        response.status_code = HTTPStatus.UNPROCESSABLE_ENTITY
    return response


def _shows_form(request: HttpRequest, line: ItemLine, panel: ItemPanel) -> bool:
    if panel.problems:
        return True
    is_requested = panel.posted is not None or "record" in request.GET
    is_only_minutes = line.item.minutes_of_id and not line.is_outstanding
    if (panel.decision or panel.condition or is_only_minutes) and not is_requested:
        return False
    return not panel.to_write_up


def _item_actions(item: AgendaItem, by: Person | None, decision: Decision | None) -> ItemActions:
    attached = papers.for_item(item)
    declared = item.interests.select_related("membership__person").order_by("pk")
    return ItemActions(
        interests=[
            (interest, action_registry.get_available("interest", interest, by, names=("void",)))
            for interest in declared
        ],
        papers=[(paper, action_registry.get_available("paper", paper, by)) for paper in attached],
        actions=[
            (action, action_registry.get_available("action", action, by))
            for action in item.actions.select_related("owner")
        ],
        additions=action_registry.get_available("item", item, by, names=("paper", "action")),
        outstanding=action_registry.get_available("item", item, by, names=_OUTSTANDING_ITEM_ACTIONS),
        elsewhere=action_registry.get_available("item", item, by, names=_OTHER_ITEM_ACTIONS),
        to_take_off=_removal_guidance(item, by, decision),
        after=action_registry.get_available("decision", decision, by, names=_DECISION_ACTIONS) if decision else (),
    )


def _removal_guidance(item: AgendaItem, by: Person | None, decision: Decision | None) -> list[str]:
    """Return what the clerk should do instead of removing an undecided item from a published agenda."""
    if decision or by is None or item.meeting.state not in {MeetingState.PUBLISHED, *HAS_MET}:
        return []
    if validate_clerk(body=item.meeting.body, by=by):
        return []
    return agenda_actions.validate_item_removal(agenda_item=item, by=by)
