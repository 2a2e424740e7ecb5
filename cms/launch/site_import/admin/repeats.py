"""The screen for keeping or dropping the text that repeats across pages."""

from typing import Any

from django import forms
from django.template.defaultfilters import pluralize

from cms.launch.site_import import actions
from cms.launch.site_import.admin.review import ReviewScreen
from cms.launch.site_import.extraction.repeats.candidates import Repeat
from cms.launch.site_import.review import repeated_text
from cms.models import SiteImport

_KEEP = "keep"
_DROP = "drop"


class _RepeatsForm(forms.Form):
    def __init__(self, *, site_import: SiteImport, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        dropped = site_import.dropped_keys
        repeats = repeated_text.get_repeats(site_import)
        for repeat in sorted(repeats, key=lambda repeat: not repeat.reason_to_drop):
            self.fields[repeat.key] = forms.ChoiceField(
                label=str(repeat),
                help_text=_describe(repeat),
                choices=[(_KEEP, "Keep"), (_DROP, "Leave out")],
                initial=_DROP if repeat.key in dropped else _KEEP,
                # The list may have grown since the form was opened.
                required=False,
                widget=forms.RadioSelect,
            )

    def get_answers(self) -> dict[str, bool]:
        return {key: answer == _DROP for key, answer in self.cleaned_data.items() if answer}


def _describe(repeat: Repeat) -> str:
    count = f"On {repeat.page_count:,} page{pluralize(repeat.page_count)}."
    if repeat.reason_to_drop:
        return f"{count} Suggested: leave out. {repeat.reason_to_drop}"
    return f"{count} Suggested: keep."


class RepeatsView(ReviewScreen):
    form_class = _RepeatsForm
    template_name = "wagtailadmin/site_import/repeats.html"
    page_title = "Check repeated text"
    success_message = "Your answers have been saved."

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"site_import": self.site_import}

    def submit(self, form: Any) -> None:
        actions.answer_repeats(site_import=self.site_import, answers=form.get_answers(), by=self.by)

    def get_success_url(self) -> str:
        return self.get_url("tree")
