"""The tick that a form needs before it makes a file with hidden content public."""

import hashlib
from collections.abc import Iterable
from typing import Any

from django import forms
from django.template.loader import render_to_string

from signpost.hidden_content.check import Finding

TICK = "publish_originals"


class FilesCheckbox(forms.CheckboxInput):
    """A checkbox whose value identifies the files that it was shown for, so that a tick covers no others."""

    def value_from_datadict(self, data: Any, files: Any, name: str) -> bool:
        return bool(data.get(name) == self.attrs["value"])


class HiddenContentMixin(forms.Form):
    """Call `ask_about_hidden_content()` from `__init__` or `configure`. The tick is left out of `cleaned_data`."""

    hidden_content_advice = "Replace each file with a clean copy, or tick the box if anyone may read all of it."
    hidden_content_widget = FilesCheckbox

    def ask_about_hidden_content(self, results: Iterable[Finding | None]) -> None:
        """Add a required tick unless every result of `check_file()` is clean."""
        findings = [finding for finding in dict.fromkeys(results) if finding]
        if not findings:
            return
        hashes = sorted(finding.sha256 for finding in findings)
        digest = hashlib.sha256("".join(hashes).encode()).hexdigest()
        context = {"findings": findings, "advice": self.hidden_content_advice}
        self.fields[TICK] = forms.BooleanField(
            label="Continue despite hidden content",
            help_text=render_to_string("signpost/hidden_content.html", context),
            widget=self.hidden_content_widget({"value": digest}),
            error_messages={"required": "Use a clean copy of each file listed, or tick the box."},
        )

    def full_clean(self) -> None:
        super().full_clean()
        if self.is_bound:
            self.cleaned_data.pop(TICK, None)
