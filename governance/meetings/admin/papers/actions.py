"""Admin actions for a meeting’s papers."""

from typing import Any

from wagtail.admin import messages

from governance.meetings.actions import (
    papers,
    takedowns,
)
from governance.meetings.admin.papers.forms import (
    CorrectPaperForm,
    NewResponsesForm,
    PaperForm,
    PublishForm,
    RemovePaperForm,
    RestorePaperForm,
    SupplyForm,
    TakeDownForm,
    describe_oversight,
)
from governance.reports import annex, new_responses
from governance.reports.actions import attach_note
from governance.ui.buttons.base import Actions, RecordActionView


class SupplyPaperView(RecordActionView):
    page_title = "Upload paper"
    form_class = SupplyForm
    action = staticmethod(papers.supply_paper)
    validator = staticmethod(papers.validate_supply)
    success_message = "Paper uploaded: {object}."


class CorrectPaperView(RecordActionView):
    page_title = "Replace paper"
    form_class = CorrectPaperForm
    action = staticmethod(papers.correct_paper)
    validator = staticmethod(papers.validate_correction)
    success_message = "Replaced: {object}. Publish the papers to issue the new version."

    def run(self, **values: Any) -> Any:
        if values.get("take_down"):
            self.success_message += f" The old version has been taken down. {describe_oversight()}"
        elif "take_down" in values:
            self.success_message += " The old version can still be read."
        return super().run(**values)


class RemovePaperView(RecordActionView):
    page_title = "Remove paper"
    form_class = RemovePaperForm
    action = staticmethod(takedowns.remove_paper)
    validator = staticmethod(takedowns.validate_removal)
    success_message = "Removed: {object}."


class TakeDownPaperView(RecordActionView):
    is_urgent = True
    page_title = "Take down now"
    form_class = TakeDownForm
    action = staticmethod(takedowns.take_down_paper)
    validator = staticmethod(takedowns.validate_takedown)

    def get_success_message(self) -> str:
        return f"The paper has been taken down. {describe_oversight()}"


class RestorePaperView(RecordActionView):
    page_title = "Restore paper"
    form_class = RestorePaperForm
    action = staticmethod(takedowns.restore_paper)
    validator = staticmethod(takedowns.validate_restoration)
    success_message = "Restored: {object}."


class AttachPaperView(RecordActionView):
    page_title = "Attach a paper"
    form_class = PaperForm
    action = staticmethod(papers.attach_paper)
    validator = staticmethod(papers.validate_paper)
    subject = "agenda_item"
    success_message = "Paper attached: {object}."

    def run(self, **values: Any) -> Any:
        file = values.pop("file", None)
        if report := values.pop("report", None):
            paper = attach_note(agenda_item=self.object, report=report, by=self.by, **values)
            if outcome := annex.describe_attachment(report, report.as_at, self.object):
                messages.info(self.request, outcome)
            return paper
        return super().run(file=file, **values)


class NewResponsesView(RecordActionView):
    page_title = "Add responses as a supplement"
    form_class = NewResponsesForm
    action = staticmethod(new_responses.attach_responses)
    validator = staticmethod(new_responses.validate_attach)
    success_message = "The paper has been added. Read it, then select Publish agenda and papers."


class PublishPapersView(RecordActionView):
    page_title = "Publish agenda and papers"
    form_class = PublishForm
    action = staticmethod(papers.publish_papers)
    validator = staticmethod(papers.validate_publication)
    success_message = "Papers published: {object}."

    def get_also_shown(self) -> dict[str, Any]:
        return {"agenda": self.object.agenda.order_by("pk"), "papers": self.object.papers.order_by("pk")}


ACTIONS: Actions = {
    "paper": {
        "upload": SupplyPaperView,
        "correct": CorrectPaperView,
        "remove": RemovePaperView,
        "take-down": TakeDownPaperView,
        "restore": RestorePaperView,
    },
    "item": {"paper": AttachPaperView},
    "meeting": {"publish": PublishPapersView, "responses": NewResponsesView},
}
