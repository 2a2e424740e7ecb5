"""Admin actions for agenda items."""

from governance.decisions.actions import correct
from governance.decisions.admin.forms import MakePublicForm
from governance.meetings.actions import agenda as agenda_actions
from governance.meetings.actions import private_session, recommendations
from governance.meetings.admin.agenda.forms import (
    AmendItemForm,
    CloseItemForm,
    CorrectRecommendationForm,
    EnterOutcomeForm,
    SummaryForm,
)
from governance.meetings.imports import actions as meeting_imports
from governance.ui.base_forms import ReasonForm
from governance.ui.buttons.base import Actions, RecordActionView


class CorrectRecommendationView(RecordActionView):
    page_title = "Correct"
    form_class = CorrectRecommendationForm
    action = staticmethod(recommendations.correct_recommendation)
    validator = staticmethod(recommendations.validate_recommendation_correction)
    subject = "agenda_item"
    success_message = "Correction saved."


class EnterOutcomeView(RecordActionView):
    page_title = "Record outcome"
    form_class = EnterOutcomeForm
    action = staticmethod(meeting_imports.enter_outcome)
    validator = staticmethod(meeting_imports.validate_enter_outcome)
    subject = "agenda_item"
    success_message = "Outcome recorded: {object}."


class AmendItemView(RecordActionView):
    page_title = "Edit or reorder item"
    form_class = AmendItemForm
    action = staticmethod(agenda_actions.amend_item)
    validator = staticmethod(agenda_actions.validate_item_amendment)
    subject = "agenda_item"
    success_message = "Agenda item updated."


class RemoveItemView(RecordActionView):
    page_title = "Remove from agenda"
    form_class = ReasonForm
    action = staticmethod(agenda_actions.remove_item)
    validator = staticmethod(agenda_actions.validate_item_removal)
    subject = "agenda_item"
    success_message = "Removed from the agenda: {object}."


class MakeItemPrivateView(RecordActionView):
    is_urgent = True
    page_title = "Make exempt (Part 2)"
    form_class = CloseItemForm
    action = staticmethod(private_session.make_item_private)
    validator = staticmethod(private_session.validate_private_item)
    subject = "agenda_item"
    success_message = "Moved to Part 2: {object}."


class MakeItemPublicView(RecordActionView):
    page_title = "Make public"
    form_class = MakePublicForm
    action = staticmethod(private_session.make_item_public)
    validator = staticmethod(private_session.validate_make_item_public)
    subject = "agenda_item"
    success_message = "Made public: {object}."


class SummariseItemView(RecordActionView):
    page_title = "Write public summary"
    form_class = SummaryForm
    action = staticmethod(correct.summarise_item_and_decision)
    validator = staticmethod(private_session.validate_summary)
    subject = "agenda_item"
    success_message = "Public summary saved: {object}."


class CorrectSubmissionView(RecordActionView):
    page_title = "Correct"
    form_class = CorrectRecommendationForm
    action = staticmethod(recommendations.correct_submission)
    validator = staticmethod(recommendations.validate_submission_correction)
    success_message = "Correction saved."


ACTIONS: Actions = {
    "submission": {"correct-recommendation": CorrectSubmissionView},
    "item": {
        "correct-recommendation": CorrectRecommendationView,
        "outcome": EnterOutcomeView,
        "edit": AmendItemView,
        "remove": RemoveItemView,
        "make-exempt": MakeItemPrivateView,
        "make-public": MakeItemPublicView,
        "summarise": SummariseItemView,
    },
}
