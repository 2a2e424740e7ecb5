"""The step of an import in which the user says which field each column holds."""

from collections.abc import Iterable, Mapping, Sequence
from itertools import islice
from typing import Any

from django import forms

SAMPLES = 3
SAMPLED_ROWS = 1_000


def sample_values(headings: Iterable[str], rows: Iterable[Mapping[str, str]]) -> dict[str, list[str]]:
    """Return the first few values under each heading."""
    samples: dict[str, list[str]] = {heading: [] for heading in headings}
    for row in islice(rows, SAMPLED_ROWS):
        for heading, cell in row.items():
            if cell and len(samples[heading]) < SAMPLES:
                samples[heading].append(" ".join(cell.split())[:80])
        if all(len(values) >= SAMPLES for values in samples.values()):
            break
    return samples


class ColumnMappingForm(forms.Form):
    """Map each of a table's `columns`, given with sample values, to one of a subclass's `choices`."""

    choices: Sequence[tuple[str, str]]

    def __init__(self, *args: Any, columns: Mapping[str, list[str]], guessed: Mapping[str, str], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.field_names = {heading: f"column-{number}" for number, heading in enumerate(columns)}
        for heading, samples in columns.items():
            self.fields[self.field_names[heading]] = forms.ChoiceField(
                label=heading,
                choices=self.choices,
                required=False,
                initial=guessed[heading],
                help_text=f"For example: {' · '.join(samples)}" if samples else "This column has no text.",
            )

    def columns(self) -> dict[str, str]:
        return {heading: self.cleaned_data.get(name, "") for heading, name in self.field_names.items()}
