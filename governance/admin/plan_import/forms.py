"""The upload form for plan actions, and the form that confirms its preview."""

import base64
from io import BytesIO

from django import forms

from signpost.inputs import limits
from signpost.inputs.uploads import FileSizeValidator


class UploadForm(forms.Form):
    file = forms.FileField(
        label="CSV or Excel file",
        widget=forms.FileInput({"accept": ".csv,.tsv,.txt,.xlsx"}),
        validators=[FileSizeValidator(limits.MAX_GOVERNANCE_IMPORT_UPLOAD_BYTES)],
    )


class ConfirmForm(forms.Form):
    """Carries the previewed file, so that it is neither chosen twice nor stored on the server."""

    file = forms.CharField(widget=forms.HiddenInput)

    @classmethod
    def for_content(cls, content: bytes) -> "ConfirmForm":
        return cls(initial={"file": base64.urlsafe_b64encode(content).decode()}, auto_id=False)

    def clean_file(self) -> BytesIO:
        try:
            return BytesIO(base64.urlsafe_b64decode(self.cleaned_data["file"]))
        except ValueError as error:
            raise forms.ValidationError("Choose the file again.", code="invalid") from error
