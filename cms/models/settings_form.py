"""The site settings form, which checks an uploaded Word template."""

from typing import Any

from django import forms
from django.core.files.base import ContentFile
from django.core.files.uploadedfile import UploadedFile
from wagtail.admin.forms import WagtailAdminModelForm

from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.uploads import FileSizeValidator


class WordTemplateInput(forms.ClearableFileInput):
    """Link to a sample document, because the template itself is not served."""

    template_name = "wagtailadmin/widgets/word_template_input.html"


class SiteSettingsForm(WagtailAdminModelForm):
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
