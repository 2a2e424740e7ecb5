"""Admin actions for the conditions of a decision."""

from typing import Any

from django.db import transaction
from django.urls import reverse_lazy

from governance.decisions.conditions import agenda_items
from governance.decisions.conditions.actions import discharge, list_on_agenda
from governance.decisions.conditions.actions import review_changes as delegate_actions
from governance.decisions.conditions.admin.forms import (
    DischargeForm,
    ListConditionForm,
    ReviewChangesForm,
)
from governance.meetings.actions import status
from governance.states import TO_COME
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.record_urls import get_detail_url


class ListConditionView(RecordActionView):
    page_title = "Add to agenda"
    form_class = ListConditionForm
    action = staticmethod(list_on_agenda.list_condition)
    validator = staticmethod(list_on_agenda.validate_listing)
    success_message = "Added to the agenda."

    def is_listed(self) -> bool:
        return agenda_items.needs_meeting(self.object)

    def get_success_url(self) -> str:
        return get_detail_url(self.result)


class ReviewChangesView(RecordActionView):
    page_title = "Accept or return changes"
    button = "Record decision"
    form_class = ReviewChangesForm
    action = staticmethod(delegate_actions.review_changes)
    validator = staticmethod(delegate_actions.validate_review)
    success_message = "Your decision has been recorded, and the lead officer has been told."
    success_url = reverse_lazy("wagtailadmin_home")

    def is_listed(self) -> bool:
        return self.object.sent_version_id is not None and self.object.discharge_id is None


class DischargeConditionView(RecordActionView):
    page_title = "Record whether met"
    form_class = DischargeForm
    action = staticmethod(discharge.discharge_condition)
    validator = staticmethod(discharge.validate_discharge)
    success_message = "Recorded: {object}."

    def is_listed(self) -> bool:
        return agenda_items.can_be_recorded(self.object)

    def run(self, **values: Any) -> Any:
        """Record the sign-off and mark its meeting as held, or do neither. Return the record to open next."""
        outcome = values.pop("is_met")
        item = values.pop("agenda_item", None)
        with transaction.atomic():
            if item and item.meeting.state in TO_COME:
                status.hold_meeting(meeting=item.meeting, by=self.by)
            super().run(outcome=outcome, agenda_item=item, **values)
        return item.meeting if item else self.object

    def get_success_url(self) -> str:
        return get_detail_url(self.result)


ACTIONS: Actions = {
    "condition": {
        "list": ListConditionView,
        "review": ReviewChangesView,
        "discharge": DischargeConditionView,
    }
}
