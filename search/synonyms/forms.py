"""The forms for publishing draft synonyms and restoring a version."""

from django import forms

from search.models import SynonymVersion


class PublishForm(forms.Form):
    reason = forms.CharField(
        label="Reason for change", max_length=200, required=False, help_text="Shown in the version history."
    )
    previewed = forms.CharField(required=False, widget=forms.HiddenInput)


class RestoreForm(forms.Form):
    version = forms.ModelChoiceField(SynonymVersion.objects.all())
