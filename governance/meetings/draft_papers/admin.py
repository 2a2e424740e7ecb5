"""The screens for a draft's background, contact and appendices."""

from typing import Any

from django import forms

from governance.core.files.actions import validate_file
from governance.meetings.draft_papers import actions, selectors
from governance.models import Access, Appendix, Edition
from governance.ui.base_forms import BaseActionForm
from governance.ui.buttons.base import Actions, RecordActionView
from governance.ui.fields import build_file_field, textarea
from signpost.hidden_content.check import check_file
from signpost.hidden_content.forms import HiddenContentMixin

_EARLIER_BOARDS = (
    "A board that has already considered the draft keeps this appendix. "
    "If it should never have been shared, ask the monitoring officer to redact it."
)


def _describe_issued_papers(edition: Edition) -> str:
    item = selectors.find_pending_item(edition)
    if item is None or selectors.get_issue_time(item) is None:
        return ""
    if selectors.find_draft_paper(item):
        return (
            f"The papers for the {item.meeting.body} have been published, so its cover report will not change. "
            "Its clerk must publish a new appendix, or take down an old one."
        )
    return (
        f"This draft has been sent to the {item.meeting.body}. Its papers will show the date of any change. "
        "Download them again and send them to its clerk."
    )


class _AppendixForm(HiddenContentMixin, BaseActionForm):
    file = build_file_field(label="Appendix file")
    title = forms.CharField(label="Appendix title", max_length=255)
    access = forms.ChoiceField(
        label="Appendix access",
        choices=Access.choices,
        initial=Access.OPEN,
        help_text="Only the boards’ members and officers can read an appendix that is not public.",
    )
    hidden_content_advice = "Choose a clean copy. If its readers may see all of it, choose it again and tick the box."

    def check_upload(self) -> None:
        try:
            upload = self.fields["file"].clean(self["file"].data)
        except forms.ValidationError:
            return
        if not upload:
            return
        data = upload.read()
        upload.seek(0)
        if not validate_file(name=upload.name, data=data):
            self.ask_about_hidden_content([check_file(upload.name, data)])


class DraftPapersForm(_AppendixForm):
    background = forms.CharField(
        required=False,
        widget=textarea(4),
        help_text="Why the draft is needed. This is published in each board’s cover report.",
    )
    contact = forms.CharField(
        required=False,
        max_length=255,
        label="Contact officer",
        help_text="A job title and a work email address or phone number. This is published too.",
    )
    field_order = ["background", "contact"]
    intro_template = "governance/admin/meetings/_appendices.html"

    def configure(self, about: Edition) -> None:
        if note := about.cover_notes.last():
            self.initial.update(background=note.background, contact=note.contact)
        self.appendices = [selectors.ListedAppendix(appendix) for appendix in selectors.current_appendices(about)]
        self.warning = _describe_issued_papers(about)
        self.fields["file"].required = bool(self["title"].data)
        self.fields["title"].required = bool(self["file"].data)
        self.check_upload()


class ReplaceAppendixForm(_AppendixForm):
    intro = _EARLIER_BOARDS

    def configure(self, about: Appendix) -> None:
        self.initial["access"] = about.access
        if not selectors.ListedAppendix(about).is_withheld:
            self.initial["title"] = about.title
        self.warning = _describe_issued_papers(about.edition)
        self.check_upload()


class RemoveAppendixForm(BaseActionForm):
    intro = _EARLIER_BOARDS

    def configure(self, about: Appendix) -> None:
        self.warning = _describe_issued_papers(about.edition)


class SavePapersView(RecordActionView):
    page_title = "Add background and appendices"
    button = "Save"
    form_class = DraftPapersForm
    action = staticmethod(actions.save_cover_note)
    validator = staticmethod(actions.validate_editing)
    success_message = "Background and appendices saved."

    def run(self, **values: Any) -> Any:
        super().run(background=values.pop("background"), contact=values.pop("contact"))
        if values["file"]:
            actions.add_appendix(edition=self.object, by=self.by, **values)
        return self.object


class ReplaceAppendixView(RecordActionView):
    page_title = "Replace appendix"
    form_class = ReplaceAppendixForm
    action = staticmethod(actions.replace_appendix)
    validator = staticmethod(actions.validate_appendix_change)
    success_message = "Appendix replaced."


class RemoveAppendixView(RecordActionView):
    page_title = "Remove appendix"
    form_class = RemoveAppendixForm
    action = staticmethod(actions.remove_appendix)
    validator = staticmethod(actions.validate_appendix_change)
    success_message = "Appendix removed."


ACTIONS: Actions = {
    "edition": {"papers": SavePapersView},
    "appendix": {"replace": ReplaceAppendixView, "remove": RemoveAppendixView},
}
