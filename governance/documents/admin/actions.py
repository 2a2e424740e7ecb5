"""Admin actions for documents and their editions."""

from governance.documents import review_dates
from governance.documents.actions import editions, implications, reviews
from governance.documents.admin.forms import (
    AmendDocumentForm,
    AmendEditionForm,
    EndReviewForm,
    RenameDocumentForm,
    ReturnToEditorForm,
    ReviewForm,
)
from governance.documents.admin.implication_forms import (
    ImplicationsForm,
    RequireImplicationForm,
    ReviewImplicationsForm,
)
from governance.documents.drafting import actions as drafting
from governance.documents.routes import expected_implications, expected_route
from governance.ui.buttons.base import Actions, RecordActionView


class AmendDocumentView(RecordActionView):
    page_title = "Edit document details"
    form_class = AmendDocumentForm
    action = staticmethod(editions.amend_document)
    validator = staticmethod(editions.validate_amend_document)
    success_message = "Updated: {object}."


class RenameDocumentView(RecordActionView):
    page_title = "Rename the series"
    form_class = RenameDocumentForm
    action = staticmethod(editions.rename_document)
    validator = staticmethod(editions.validate_name_choice)
    success_message = "Series renamed. Links to its old web address still work."


class SetReviewView(RecordActionView):
    page_title = "Set review date"
    form_class = ReviewForm
    action = staticmethod(reviews.set_review)
    validator = staticmethod(reviews.validate_set_review)
    success_message = "Review date set: {object}."


class BeginReviewView(RecordActionView):
    page_title = "Start review"
    action = staticmethod(reviews.begin_review)
    validator = staticmethod(reviews.validate_begin_review)
    success_message = "Review started: {object}."

    def is_listed(self) -> bool:
        return review_dates.find_replacement(self.object) is None and not self.object.has_ended()


class EndReviewView(RecordActionView):
    page_title = "Close review with no changes"
    form_class = EndReviewForm
    action = staticmethod(reviews.end_review)
    validator = staticmethod(reviews.validate_end_review)
    success_message = "Review closed with no changes: {object}."

    def is_listed(self) -> bool:
        return not self.object.has_ended()


class AmendEditionView(RecordActionView):
    page_title = "Edit details"
    form_class = AmendEditionForm
    action = staticmethod(editions.amend_edition)
    validator = staticmethod(editions.validate_amend_edition)
    success_message = "Updated: {object}."


class ReturnToEditorView(RecordActionView):
    page_title = "Return to the editor"
    form_class = ReturnToEditorForm
    action = staticmethod(drafting.return_to_editor)
    validator = staticmethod(drafting.validate_return)
    success_message = "Returned to the editor: {object}."


class RecordImplicationsView(RecordActionView):
    page_title = "Add implications"
    form_class = ImplicationsForm
    action = staticmethod(implications.record_implications)
    validator = staticmethod(implications.validate_record_implication)
    success_message = "Implications saved: {object}."

    def is_listed(self) -> bool:
        return bool(expected_implications(self.object, expected_route(self.object)))


class ReviewImplicationsView(RecordActionView):
    page_title = "Confirm or renew implications"
    form_class = ReviewImplicationsForm
    action = staticmethod(implications.review_implications)
    validator = staticmethod(implications.validate_review)
    success_message = "Implications saved: {object}."


class AddImplicationTypeView(RecordActionView):
    page_title = "Set required implications"
    form_class = RequireImplicationForm
    action = staticmethod(implications.add_implication_type)
    validator = staticmethod(implications.validate_add_implication_type)
    success_message = "Required implications saved for the {object}."


ACTIONS: Actions = {
    "document": {"edit": AmendDocumentView},
    "edition": {
        "review": SetReviewView,
        "begin-review": BeginReviewView,
        "end-review": EndReviewView,
        "edit": AmendEditionView,
        "rename-series": RenameDocumentView,
        "return-to-editor": ReturnToEditorView,
        "implication": RecordImplicationsView,
        "review-implications": ReviewImplicationsView,
    },
    "body": {"implication": AddImplicationTypeView},
}
