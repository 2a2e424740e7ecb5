"""The buttons on an edition's page that depend on other features."""

from governance.decisions.admin.forms import MakePublicForm
from governance.documents.actions import editions
from governance.documents.admin.forms import KeepNameForm
from governance.meetings.actions import private_session
from governance.overview.editions.admin.facts import SharedFacts
from governance.ui.buttons.base import Actions, RecordActionView


class KeepNameView(RecordActionView):
    page_title = "Keep the series’ name"
    form_class = KeepNameForm
    action = staticmethod(editions.keep_document_name)
    validator = staticmethod(editions.validate_name_choice)
    success_message = "The series keeps its name."

    def is_listed(self) -> bool:
        return SharedFacts(self.object).offers_renaming


class MakeTextPublicView(RecordActionView):
    page_title = "Make public"
    form_class = MakePublicForm
    action = staticmethod(private_session.make_text_public)
    validator = staticmethod(private_session.validate_make_text_public)
    success_message = "Made public: {object}."


ACTIONS: Actions = {"edition": {"keep-name": KeepNameView, "make-public": MakeTextPublicView}}
