"""Admin actions for the conditions of a decision."""

from typing import Any

from django.db import transaction

from governance.admin.action_views.base import GovernanceAction, store_uploads
from governance.admin.decisions.conditions.forms import (
    DischargeForm,
    ListConditionForm,
    RerecordDischargeForm,
    ReviewChangesForm,
)
from governance.decisions.actions import conditions
from governance.decisions.condition_items import actions as item_actions
from governance.decisions.condition_items import selectors as condition_items
from governance.decisions.delegates import actions as delegate_actions
from governance.meetings.actions import status
from governance.models import AgendaItem, Condition, Meeting, Person
from governance.states import TO_COME


def _discharge_kwargs(data: dict[str, Any], by: Person) -> dict[str, Any]:
    return store_uploads({"outcome": data.pop("is_met"), **data}, by)


def _record_sign_off(
    *, condition: Condition, by: Person, agenda_item: AgendaItem | None = None, **answers: Any
) -> Meeting | Condition:
    """Record the sign-off and mark its meeting as held, or do neither. Return the record to open next."""
    with transaction.atomic():
        if agenda_item and agenda_item.meeting.state in TO_COME:
            status.hold_meeting(meeting=agenda_item.meeting, by=by)
        conditions.discharge_condition(condition=condition, by=by, agenda_item=agenda_item, **answers)
    return agenda_item.meeting if agenda_item else condition


CONDITION = {
    "list": GovernanceAction(
        "Add to agenda",
        "Added to the agenda.",
        item_actions.list_condition,
        "condition",
        item_actions.validate_listing,
        form=ListConditionForm,
        opens_result=True,
        is_listed=condition_items.needs_meeting,
    ),
    "review": GovernanceAction(
        "Accept or return changes",
        "Your decision has been recorded, and the lead officer has been told.",
        delegate_actions.review_changes,
        "condition",
        delegate_actions.validate_review,
        form=ReviewChangesForm,
        button="Record decision",
        is_listed=lambda condition: condition.sent_version_id is not None and condition.discharge_id is None,
        success_url_name="wagtailadmin_home",
    ),
    "discharge": GovernanceAction(
        "Record whether met",
        "Recorded: {about}.",
        _record_sign_off,
        "condition",
        conditions.validate_discharge,
        form=DischargeForm,
        opens_result=True,
        to_kwargs=_discharge_kwargs,
        is_listed=condition_items.can_be_recorded,
    ),
    "re-record": GovernanceAction(
        "Correct",
        "Correction saved.",
        conditions.rerecord_discharge,
        "condition",
        conditions.validate_rerecord_discharge,
        form=RerecordDischargeForm,
        to_kwargs=_discharge_kwargs,
    ),
}

ACTIONS = {"condition": CONDITION}
