"""Forms for starting an import and mapping a table's columns."""

from contextlib import suppress
from typing import Any, cast

from django import forms
from django.core.validators import FileExtensionValidator

from localoffer.imports.formats import csv_table
from localoffer.imports.formats.table.columns import FIELDS, KEEP, SKIP
from localoffer.imports.formats.table.mapping import find_respondent_columns, guess_mapping
from localoffer.imports.formats.table.yes_no import find_unanswered, is_yes_or_no
from localoffer.models import Source
from localoffer.models.imports import EDITS_SOURCE, SCHOOLS_SOURCE
from localoffer.schools.imports.columns import REQUIRED, find_missing
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.uploads import FileSizeValidator
from signpost.tables.mapping import ColumnMappingForm
from signpost.tables.reader import open_table

SUGGESTIONS_LABEL = "Suggest missing types, topics, needs, statutory requirements and places to go"
ALLOWED_EXTENSIONS = (*csv_table.JSON_EXTENSIONS, *csv_table.EXTENSIONS)
UNANSWERED = "unanswered"


def _require_answer(code: str) -> None:
    if code == UNANSWERED:
        raise forms.ValidationError("Choose what Yes and No mean in this column.", code="unanswered")


def _reject_schools_file(upload: Any) -> None:
    """Refuse a GIAS file before it is saved, because it names head teachers."""
    with suppress(UnreadableInputError), open_table(upload.file, expected=REQUIRED, line_by_line=True) as table:
        if not find_missing(table.headings):
            raise forms.ValidationError(csv_table.SCHOOLS_FILE_MESSAGE, code="schools_file")


def _validate_row_count(upload: Any) -> None:
    """Refuse a long sheet before anyone maps its columns."""
    upload.seek(0)
    if csv_table.is_table(upload.file, upload.name):
        try:
            csv_table.check_row_count(upload.file)
        except UnreadableInputError as error:
            raise forms.ValidationError(str(error), code=error.code) from None


class NewImportForm(forms.Form):
    """Choose or name a source, and upload a file or use the source's feed URL."""

    source = forms.ModelChoiceField(
        Source.objects.exclude(name__in=(SCHOOLS_SOURCE, EDITS_SOURCE)), required=False, empty_label="A new source"
    )
    source_name = forms.CharField(
        label="Name of new source",
        max_length=255,
        required=False,
        help_text="Where the listings come from, such as “Family Information Service”. Families see this name.",
    )
    file = forms.FileField(
        required=False,
        validators=[
            _reject_schools_file,
            FileSizeValidator(limits.MAX_SERVICES_UPLOAD_BYTES, "Ask your technical support team to import it."),
            _validate_row_count,
        ],
        help_text="Open Referral UK or Outpost JSON, a CSV file or an Excel workbook (.xlsx). Leave blank to use the source’s feed URL.",
    )
    accepts_suggestions = forms.BooleanField(label=SUGGESTIONS_LABEL, required=False, initial=True)
    asks_again = forms.BooleanField(
        label="Map the columns again",
        required=False,
        help_text="For CSV and Excel files. Select this if a column was mapped to the wrong field.",
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not cast("forms.ModelChoiceField[Source]", self.fields["source"]).queryset:
            del self.fields["source"]
            del self.fields["asks_again"]
            self.fields["source_name"].required = True

    def clean_source_name(self) -> str:
        """Put a new source in `cleaned_data`, unsaved."""
        name = " ".join(self.cleaned_data["source_name"].split())
        if bool(name) == bool(self.cleaned_data.get("source")):
            raise forms.ValidationError("Either choose a source or name a new one.", code="one_source")
        if name:
            # Reusing a source by accident would offer to remove all of its listings.
            if name in (SCHOOLS_SOURCE, EDITS_SOURCE) or Source.objects.filter(name__iexact=name).exists():
                raise forms.ValidationError("A source has this name. Choose it, or use another name.", code="unique")
            self.cleaned_data["source"] = Source(name=name)
        return name

    def clean(self) -> dict[str, Any]:
        values = self.cleaned_data
        file = values.get("file")
        source = values.get("source")
        if file and not file.name.lower().endswith(ALLOWED_EXTENSIONS):
            message = f"The file name must end with one of {', '.join(ALLOWED_EXTENSIONS)}."
            self.add_error("file", forms.ValidationError(message, code="invalid_extension"))
        elif source and not file and not source.feed and not self.has_error("file"):
            message = "Choose a file. This source has no feed URL."
            self.add_error("file", forms.ValidationError(message, code="required"))
        return values


class EditedSpreadsheetForm(forms.Form):
    file = forms.FileField(
        validators=[
            FileExtensionValidator([extension.lstrip(".") for extension in csv_table.EXTENSIONS]),
            _reject_schools_file,
            FileSizeValidator(limits.MAX_SERVICES_UPLOAD_BYTES, "Delete the rows that you did not edit."),
            _validate_row_count,
        ],
        help_text="An Excel workbook (.xlsx) or CSV file that was downloaded from Listings.",
    )


class ColumnsForm(ColumnMappingForm):
    choices = [
        (KEEP, "Other: store but do not publish"),
        (SKIP, "Do not import"),
        *((field.code, field.label) for field in FIELDS),
    ]

    def __init__(self, *args: Any, columns: dict[str, list[str]], remembered: dict[str, str], **kwargs: Any) -> None:
        guessed = guess_mapping(columns, remembered)
        super().__init__(*args, columns=columns, guessed=guessed, **kwargs)
        for heading in find_unanswered(guessed, remembered):
            if is_yes_or_no(columns[heading]):
                self._ask_about_yes_and_no(self.fields[self.field_names[heading]])
        for heading in find_respondent_columns(columns):
            field = self.fields[self.field_names[heading]]
            field.help_text = f"This may be about the person who filled in a form, not the service. {field.help_text}"

    def _ask_about_yes_and_no(self, field: Any) -> None:
        """Leave the field with no default, since storing a column such as “Consent to publish” is not safe."""
        field.choices = [(UNANSWERED, "Choose what Yes and No mean"), *self.choices]
        field.initial = UNANSWERED
        field.help_text = f"Does this column say whether to publish a row? If not, choose Other. {field.help_text}"
        field.validators.append(_require_answer)

    def clean(self) -> dict[str, Any]:
        if "name" not in self.columns().values():
            raise forms.ValidationError("Choose the column that contains the listing name.", code="no_name_column")
        return self.cleaned_data
