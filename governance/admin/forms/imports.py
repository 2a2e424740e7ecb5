"""Upload forms for imports, which are previewed with a dry run and then confirmed."""

import base64
from collections.abc import Mapping
from typing import Any

from django import forms
from django.db.models import QuerySet

from governance.admin.forms.fields import set_queryset
from governance.models import Body
from signpost.inputs import limits
from signpost.inputs.uploads import FileSizeValidator


class ImportForm(forms.Form):
    """Reads an uploaded file as text. The confirmation step posts the previewed text in a hidden field."""

    file = forms.FileField(
        required=False,
        label="File",
        validators=[
            FileSizeValidator(
                limits.MAX_GOVERNANCE_IMPORT_UPLOAD_BYTES, "Ask your technical support team to import it."
            )
        ],
    )
    text = forms.CharField(
        required=False, strip=False, max_length=limits.MAX_GOVERNANCE_IMPORT_UPLOAD_BYTES, widget=forms.HiddenInput()
    )

    def clean(self) -> dict[str, Any]:
        values = self.cleaned_data
        file = values.pop("file", None)
        if file:
            values["text"] = self._read(file)
        elif not values.get("text") and not self.has_error("file"):
            self.add_error("file", forms.ValidationError("Select a file.", code="required"))
        return values

    def _read(self, file: Any) -> str:
        try:
            return str(file.read().decode("utf-8-sig"))
        except UnicodeDecodeError:
            self.add_error(
                "file",
                forms.ValidationError(
                    "The file is not in UTF-8. Save it as UTF-8 and upload it again.", code="invalid_encoding"
                ),
            )
            return ""

    def as_confirmation(self) -> "ImportForm":
        """Return an unbound copy that carries the text and has no file field."""
        confirmation = self.copy_unbound(self.cleaned_data)
        del confirmation.fields["file"]
        return confirmation

    def copy_unbound(self, initial: Mapping[str, Any]) -> "ImportForm":
        return ImportForm(initial=dict(initial))


class ImportTableForm(ImportForm):
    """Reads an uploaded table as bytes, into `content`. The hidden field carries them in Base64."""

    text = forms.CharField(
        required=False, max_length=limits.MAX_GOVERNANCE_IMPORT_UPLOAD_BYTES * 2, widget=forms.HiddenInput()
    )

    def clean(self) -> dict[str, Any]:
        try:
            return {"content": base64.b64decode(super().clean().get("text", ""), validate=True)}
        except ValueError as error:
            raise forms.ValidationError("Select the file again.", code="invalid_content") from error

    def _read(self, file: Any) -> str:
        return base64.b64encode(file.read()).decode()

    def copy_unbound(self, initial: Mapping[str, Any]) -> ImportForm:
        return ImportTableForm(initial={"text": base64.b64encode(initial["content"]).decode()})


class ImportMeetingForm(ImportForm):
    body = forms.ModelChoiceField(Body.objects.none(), label="Committee or board", empty_label=None)

    field_order = ("body", "file")

    def __init__(self, *args: Any, bodies: QuerySet[Body], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.bodies = bodies
        set_queryset(self, "body", bodies)

    def copy_unbound(self, initial: Mapping[str, Any]) -> ImportForm:
        return ImportMeetingForm(initial=dict(initial), bodies=self.bodies)
