"""The form for publishing draft synonyms."""

from django import forms


class PublishForm(forms.Form):
    reason = forms.CharField(
        label="Reason for change", max_length=200, required=False, help_text="Shown in the version history."
    )
    previewed = forms.CharField(required=False, widget=forms.HiddenInput)
