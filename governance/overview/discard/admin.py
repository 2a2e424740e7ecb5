"""The screens that discard a draft, document or meeting."""

from django import forms
from django.urls import reverse_lazy

from governance.models import Edition
from governance.overview.discard import actions
from governance.ui.base_forms import ReasonForm
from governance.ui.buttons.base import Actions, RecordActionView


class DiscardForm(ReasonForm):
    warning = "You cannot undo this. Only the audit trail will show it."


class DiscardMeetingForm(DiscardForm):
    intro = (
        "Use this for a meeting that was added by accident. If people expect it to take place, cancel it instead. "
        "Drafts and work programme items on its agenda will wait for another meeting."
    )


class DiscardDraftForm(DiscardForm):
    intro = (
        "Use this for a draft that was made by accident. Nobody will be able to open its text. Its workshop, "
        "co-production record, evidence and plan actions go with it."
    )

    def configure(self, about: Edition) -> None:
        document = about.document
        if document.editions.count() == 1:
            self.fields["with_document"] = forms.BooleanField(
                label=f"Also remove “{document}” from Strategies and plans",
                help_text="It has no other version.",
                required=False,
                # A draft that was created together with its document has the same title.
                initial=document.title == about.title,
            )


class DiscardDraftView(RecordActionView):
    page_title = "Discard draft"
    form_class = DiscardDraftForm
    action = staticmethod(actions.discard_draft)
    validator = staticmethod(actions.validate_draft)
    success_message = "Draft discarded: {object}."
    success_url = reverse_lazy("governance_admin:editions")


class DiscardDocumentView(RecordActionView):
    page_title = "Discard document"
    form_class = DiscardForm
    action = staticmethod(actions.discard_document)
    validator = staticmethod(actions.validate_document)
    success_message = "Document discarded: {object}."
    success_url = reverse_lazy("governance_admin:editions")


class DiscardMeetingView(RecordActionView):
    page_title = "Discard meeting"
    form_class = DiscardMeetingForm
    action = staticmethod(actions.discard_meeting)
    validator = staticmethod(actions.validate_meeting)
    success_message = "Meeting discarded: {object}."
    success_url = reverse_lazy("governance_admin:meetings")


ACTIONS: Actions = {
    "edition": {"discard": DiscardDraftView},
    "document": {"discard": DiscardDocumentView},
    "meeting": {"discard": DiscardMeetingView},
}
