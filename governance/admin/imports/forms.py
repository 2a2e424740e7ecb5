"""The upload form for a meeting from Modern.gov."""

from django import forms

from governance.admin.imports.base import UploadForm
from governance.models import Body


class MeetingUploadForm(UploadForm):
    body = forms.ModelChoiceField(Body.objects.none(), label="Committee or board", empty_label=None)

    field_order = ("body", "file")
