"""The forms of imports: what to read, and what the columns of a table hold."""

from typing import Any

from django import forms

from localoffer.imports.formats import csv_table
from localoffer.models import Source
from signpost.inputs import limits
from signpost.inputs.uploads import FileSizeValidator

KINDS = (".json", ".ndjson", ".jsonl", *csv_table.ENDINGS)


class ReadForm(forms.Form):
    """Whose listings, and from where: an upload, or the address the source has."""

    source = forms.ModelChoiceField(Source.objects.all(), help_text="Add a new one under Sources first.")
    file = forms.FileField(
        required=False,
        validators=[
            FileSizeValidator(limits.MAX_SERVICES_UPLOAD_BYTES, "Ask your technical support team to import it.")
        ],
        help_text="Open Referral UK or Outpost as JSON, or a table saved as CSV. Left empty, the feed’s address is read.",
    )
    asks_again = forms.BooleanField(
        label="Ask me again what the columns hold",
        required=False,
        help_text="Of a CSV table, where a column was taken for something that it is not.",
    )

    def clean(self) -> dict[str, Any]:
        values = self.cleaned_data
        file, source = values.get("file"), values.get("source")
        if file and not file.name.lower().endswith(KINDS):
            self.add_error("file", f"Its name must end with one of {', '.join(KINDS)}.")
        elif source and not file and not source.feed and not self.has_error("file"):
            self.add_error("file", "Choose the file: this source has no address of a feed.")
        return values


class ColumnsForm(forms.Form):
    """What each column of a table holds."""

    def __init__(self, *args: Any, columns: dict[str, list[str]], remembered: dict[str, str], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.headings = list(columns)
        guessed = csv_table.guessed(self.headings)
        choices = [
            (csv_table.KEEP, "Something else: keep it, unseen"),
            (csv_table.SKIP, "Nothing we may keep"),
            *((field.code, field.label) for field in csv_table.FIELDS),
        ]
        for number, (heading, samples) in enumerate(columns.items()):
            self.fields[f"column-{number}"] = forms.ChoiceField(
                label=heading,
                choices=choices,
                required=False,
                initial=remembered.get(heading, guessed[heading]),
                help_text=f"For example: {' · '.join(samples)}" if samples else "Nothing stands in it.",
            )

    def clean(self) -> dict[str, Any]:
        if "name" not in self.columns().values():
            raise forms.ValidationError("Say which column holds the name of a listing.")
        return self.cleaned_data

    def columns(self) -> dict[str, str]:
        return {heading: self.cleaned_data.get(f"column-{at}", "") for at, heading in enumerate(self.headings)}
