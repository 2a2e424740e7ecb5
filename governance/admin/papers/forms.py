"""Forms to replace, remove, take down and restore a paper."""

from django import forms
from django.conf import settings

from governance import permissions
from governance.admin.forms.base import BaseActionForm, ReasonForm
from governance.admin.forms.fields import textarea
from governance.admin.forms.meeting_actions import build_file_field
from governance.meetings import papers
from governance.meetings.paper_copies import describe_copies
from governance.models import Paper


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
        self.initial["title"] = papers.get_own_title(about)
        if not self.initial["title"]:
            self.fields["title"].help_text = "Leave blank to use the name of the file."

        if published := papers.get_readable_version(about):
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
        if published := papers.get_readable_version(about):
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
