"""The screens that attach, correct, publish and take down a meeting’s papers."""

from typing import Any

from django import forms
from django.conf import settings
from django.utils import timezone
from wagtail.admin import messages

from governance.core import permissions
from governance.meetings import emails
from governance.meetings.actions import (
    papers,
    takedowns,
)
from governance.meetings.admin.hidden_content import check_papers
from governance.meetings.packs.file_warnings import HIDDEN_CONTENT, list_publication_warnings
from governance.meetings.papers import current_papers, describe_copies, get_own_title, get_readable_version, is_repeated
from governance.models import Access, AgendaItem, Meeting, Paper
from governance.reports import annex, new_responses
from governance.reports.actions import attach_note
from governance.reports.selectors import list_notes_with_clerk
from governance.rules import exempt_information
from governance.scrutiny.selectors import find_new_responses
from governance.ui.base_forms import BaseActionForm, ReasonForm
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.fields import build_file_field, textarea
from signpost.hidden_content.forms import HiddenContentMixin


class PublishForm(HiddenContentMixin, BaseActionForm):
    short_notice_reason = forms.CharField(
        required=False,
        widget=textarea(2),
        label="Reason for late publication",
        help_text="Only needed if the papers are late. Give the reason agreed by the chair. It is published.",
    )
    intro_template = "governance/admin/meetings/packs/_warnings.html"
    hidden_content_advice = (
        "Replace each paper with a clean copy, or tick the box if anyone may read all of it. To change a submitted "
        "draft’s attachment, ask its lead officer."
    )

    def configure(self, about: Meeting) -> None:
        warnings = list_publication_warnings(about)
        self.pack_warnings = [(number, warning) for number, warning in warnings if warning.code != HIDDEN_CONTENT]
        unpublished = current_papers(about).unpublished()
        self.repeated_papers = list(filter(is_repeated, unpublished))
        public = [paper for paper in unpublished if not exempt_information.is_private_paper(paper)]
        self.ask_about_hidden_content(check_papers(public))
        if about.starts_at <= timezone.now():
            return
        if not settings.CAN_SEND_EMAIL:
            self.warning = "Email is not set up on this site, so you will need to send members the papers yourself."
            return
        self.intro = "Members will be emailed a link to the papers."
        if names := ", ".join(map(str, emails.find_members_without_email(about))):
            self.warning = (
                f"These members have no email address: {names}. Add their addresses under People before you publish, "
                "or send them the papers yourself."
            )


class NewResponsesForm(BaseActionForm):
    agenda_item = forms.ModelChoiceField(
        AgendaItem.objects.none(),
        empty_label=None,
        widget=forms.RadioSelect,
        label="Agenda item",
        help_text="The item under which the board will consider them.",
    )
    button = "Add paper"

    def configure(self, about: Meeting) -> None:
        field = self.fields["agenda_item"]
        assert isinstance(field, forms.ModelChoiceField)
        field.queryset = about.agenda.filter(access=Access.OPEN).order_by("number")
        texts = " ".join(f"“{action}”" for action in find_new_responses(about))
        self.intro = f"Signpost will write a supplementary paper with the new responses to: {texts}"


class PaperForm(BaseActionForm):
    title = forms.CharField(max_length=255, required=False, help_text="Leave blank to use the name of the file.")
    file = build_file_field(required=False, label="File", help_text="Leave blank if the paper is to follow.")
    is_background = forms.BooleanField(required=False, label="Background paper")

    def configure(self, about: AgendaItem) -> None:
        notes = list_notes_with_clerk([about.meeting.body])
        # A note may have been attached since the page was opened. Its ID must then be refused, not ignored.
        if notes or self.data.get("report"):
            self.fields["report"] = forms.ModelChoiceField(
                notes,
                required=False,
                blank=True,
                widget=forms.RadioSelect,
                label="Briefing note sent to you",
                empty_label="None of these",
                error_messages={"invalid_choice": "That note has already been attached, or has been removed."},
            )
            self.fields["title"].help_text = "Leave blank to use the name of the note or file."
            self.fields["file"].help_text = "Leave blank if you chose a note, or if the paper is to follow."
            self.order_fields(["report"])

    def clean(self) -> dict[str, Any]:
        super().clean()
        if self.cleaned_data.get("report") and self.cleaned_data.get("file"):
            self.add_error("report", forms.ValidationError("Choose a note or a file, not both.", code="note_and_file"))
        return self.cleaned_data


class SupplyForm(BaseActionForm):
    file = build_file_field(label="File")


def describe_oversight() -> str:
    """Say who learns of a takedown on this site, and who can undo it."""
    if not permissions.monitoring_officers().exists():
        return (
            "This site has no monitoring officer who can sign in, so tell your council’s monitoring officer yourself. "
            "Nobody can restore the paper until one is appointed here."
        )
    if not settings.CAN_SEND_EMAIL:
        return "This site cannot send email, so tell the monitoring officer yourself. Only they can restore the paper."
    return "The monitoring officer is told by email. Only they can restore the paper."


class _CopiesForm(BaseActionForm):
    def warn_of_copies(self, paper: Paper) -> None:
        self.copies = describe_copies(paper, with_titles=True)
        if self.copies:
            self.intro_template = "governance/admin/meetings/_paper_copies.html"


class CorrectPaperForm(_CopiesForm):
    file = build_file_field(label="Corrected paper")
    title = forms.CharField(max_length=255, required=False)
    why = forms.CharField(widget=textarea(2), label="Reason for correction")

    def configure(self, about: Paper) -> None:
        self.initial["title"] = get_own_title(about)
        if not self.initial["title"]:
            self.fields["title"].help_text = "Leave blank to use the name of the file."

        if published := get_readable_version(about):
            self.warn_of_copies(published)
            what = "it and the copies listed above" if self.copies else "it"
            self.fields["take_down"] = forms.TypedChoiceField(
                label=f"Take down the published version (paper {published.number})?",
                choices=[
                    ("yes", f"Yes, take {what} off every page and agenda pack now"),
                    ("no", "No, keep it readable and mark it as replaced"),
                ],
                coerce=lambda answer: answer == "yes",
                widget=forms.RadioSelect,
                help_text=f"Take it down if it should not have been published. {describe_oversight()}",
                error_messages={"required": "Select whether to take it down, and choose the file again."},
            )


class RemovePaperForm(BaseActionForm):
    def configure(self, about: Paper) -> None:
        self.intro = "This paper will leave the agenda and will not be published. You can attach it again later."
        if published := get_readable_version(about):
            self.warning = f"Its earlier version, paper {published.number}, will stay published."


class TakeDownForm(_CopiesForm):
    reason = forms.CharField(widget=textarea(3), help_text="Not shown to the public.")
    is_title_private = forms.BooleanField(
        required=False,
        label="Also hide the title wherever it is repeated",
        help_text="Tick this if the title itself is private. An agenda item or another paper may have the same title.",
    )

    def configure(self, about: Paper) -> None:
        self.intro = (
            "The paper will leave every page and agenda pack at once, including the pack that members were sent a "
            f"link to. Copies that people have already downloaded cannot be recalled. {describe_oversight()}"
        )
        self.warn_of_copies(about)
        if about.pin_id:
            del self.fields["is_title_private"]
            self.warning = (
                "This paper is a submitted draft. Its text and attachments will also be hidden from other boards’ "
                "agendas, and from the strategy or plan’s own page if it is approved."
            )


class RestorePaperForm(ReasonForm):
    intro = "The paper will return at once to the pages and agenda packs that it was in."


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
