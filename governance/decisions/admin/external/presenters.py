"""The page for a meeting of a body that keeps its own record."""

from typing import Any

from django.http import HttpRequest

from governance.core.ledger import corrections
from governance.core.redaction import permissions as redaction_permissions
from governance.meetings.actions import external as external_meetings
from governance.meetings.admin.agenda.panel import get_current_decisions
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import AgendaItem, Meeting, Person
from governance.ui.base import AvailableAction
from governance.ui.buttons import registry as action_registry

ITEM_ACTIONS = ("outcome", "recommend", "make-exempt", "make-public")


def get_meeting_context(request: HttpRequest, meeting: Meeting, by: Person | None) -> dict[str, Any]:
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
        items.append((item, decision, correct, _get_item_actions(item, by), follow_ups))
    return {
        "meeting": meeting,
        "corrected_on": corrections.get_corrected_on(meeting),
        "meeting_actions": action_registry.get_available("meeting", meeting, by, names=("edit", "cancel")),
        "items": items,
        "minutes": minutes,
        "opens_signed": minutes is not None and redaction_permissions.can_open_files(minutes, request.user),
        "minutes_actions": action_registry.get_available("meeting", meeting, by, names=(minutes_action,)),
    }


def _get_item_actions(item: AgendaItem, by: Person | None) -> list[AvailableAction]:
    actions = action_registry.get_available("item", item, by, names=ITEM_ACTIONS)
    if item.submission and external_meetings.find_sent_item(item.submission) == item:
        edition = item.submission.passage.edition
        return action_registry.get_available("edition", edition, by, names=("their-decision",)) + actions
    return actions
