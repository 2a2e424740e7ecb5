"""The site settings form, which checks an uploaded Word template and turns page approval on or off."""

from typing import Any

from django import forms
from django.core.files.base import ContentFile
from django.core.files.uploadedfile import UploadedFile

from cms.models import approval
from signpost.forms.staff import StaffModelForm
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.phone import clean_phone_field
from signpost.inputs.uploads import FileSizeValidator
from signpost.pages.approval import is_approval_required


class WordTemplateInput(forms.ClearableFileInput):
    """Link to a sample document, because the template itself is not served."""

    template_name = "wagtailadmin/widgets/word_template_input.html"


class SiteSettingsForm(StaffModelForm):
    # Not a model field, so that it cannot disagree with Wagtail's own workflow screens.
    requires_page_approval = forms.BooleanField(
        label="Another editor must approve each page",
        required=False,
        help_text="Does not apply to listings, or to strategies and plans. If you turn it off, waiting pages become drafts.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.initial["requires_page_approval"] = is_approval_required()

    def clean_requires_page_approval(self) -> bool:
        is_wanted: bool = self.cleaned_data["requires_page_approval"]
        if is_wanted and not is_approval_required() and approval.get_editors().count() <= 1:
            message = "There is no second person to approve pages. Give at least 2 people the Editor role first."
            raise forms.ValidationError(message, code="no_second_editor")
        return is_wanted

    def clean_contact_phone(self) -> str:
        return clean_phone_field(self, "contact_phone")

    def save(self, commit: bool = True) -> Any:
        site_settings = super().save(commit=commit)
        if commit and "requires_page_approval" in self.changed_data:
            if self.cleaned_data["requires_page_approval"]:
                approval.turn_on_approval()
            else:
                approval.turn_off_approval(self.for_user)
        return site_settings

    def clean_word_template(self) -> Any:
        upload = self.cleaned_data["word_template"]
        if not isinstance(upload, UploadedFile):
            return upload
        from signpost.exports.word.template_upload import prepare_template  # noqa: PLC0415 (slow to import)

        FileSizeValidator(limits.MAX_WORD_TEMPLATE_BYTES, "Use a smaller logo.")(upload)
        try:
            return ContentFile(prepare_template(upload.read()), name="template.docx")
        except UnreadableInputError as error:
            raise forms.ValidationError(str(error), code=error.code) from error
