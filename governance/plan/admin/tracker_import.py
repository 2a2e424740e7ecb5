"""Import plan actions from a spreadsheet."""

from contextlib import suppress
from functools import cached_property
from typing import IO, Any

from django import forms
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404
from django.urls import reverse

from governance import action_statuses
from governance.exceptions import raise_if_errors
from governance.models import PlanYear
from governance.plan.imports import actions as tracker_actions
from governance.plan.imports.columns import LABELS, guess_columns, guess_sheets, open_tracker, validate_columns
from governance.plan.imports.preview import Preview, Question
from governance.plan.imports.reader import read_actions
from governance.ui.base import read_only_view
from governance.ui.import_view import GovernanceImportView
from signpost.exports.csv_export import csv_response
from signpost.forms.text_limits import TextLimitsMixin
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.import_view import ImportResult
from signpost.inputs.uploads import FileSizeValidator
from signpost.screens.action_view import Crumb
from signpost.tables.mapping import ColumnMappingForm, sample_values
from signpost.tables.sheets import Sheet


class TrackerField(forms.FileField):
    widget = forms.FileInput({"accept": ".csv,.tsv,.txt,.xlsx"})
    default_validators = [FileSizeValidator(limits.MAX_GOVERNANCE_IMPORT_UPLOAD_BYTES)]

    def clean(self, data: Any, initial: Any = None) -> Any:
        upload = super().clean(data, initial)
        try:
            open_tracker(upload.file)
        except UnreadableInputError as error:
            raise forms.ValidationError(str(error), code=error.code) from error
        return upload


class UploadForm(forms.Form):
    file = TrackerField(label="CSV or Excel file")


class TrackerForm(ColumnMappingForm):
    choices = [("", "Do not import"), *(LABELS | {"owner": "Lead: a person or a post"}).items()]

    def __init__(self, data: QueryDict | None, *, sheets: list[Sheet]) -> None:
        names = (data and data.getlist("sheets")) or [sheet.name for sheet in guess_sheets(sheets)]
        chosen = [sheet for sheet in sheets if sheet.name in names]
        guessed = guess_columns(chosen)
        self.is_matched = all(guessed.values()) and not validate_columns(chosen, guessed)
        samples = sample_values(guessed, (row.cells for sheet in chosen for row in sheet.rows))
        # Each choice of sheets has its own columns, which start with their guesses.
        self.sheet_numbers = "-".join(str(sheets.index(sheet)) for sheet in chosen)
        posted = None if data is None else data.copy()
        super().__init__(posted, columns=samples, guessed=guessed)
        if posted is not None:
            for name, field in self.fields.items():
                posted.setdefault(self.add_prefix(name), field.initial)
        if len(sheets) > 1:
            self.fields["sheets"] = forms.MultipleChoiceField(
                label="Sheets to import",
                choices=[(sheet.name, sheet.name) for sheet in sheets],
                initial=names,
                widget=forms.CheckboxSelectMultiple,
            )
            self.order_fields(["sheets"])

    def add_prefix(self, field_name: str) -> str:
        return field_name if field_name == "sheets" else f"sheets-{self.sheet_numbers}-{field_name}"


class QuestionsForm(TextLimitsMixin, forms.Form):
    """Show a preview's questions. The importer checks the answers as it does cells."""

    def __init__(self, questions: dict[str, Question]) -> None:
        super().__init__()
        for name, question in questions.items():
            self.fields[name] = forms.CharField(
                label=question.label, help_text=question.help_text, initial=question.answer, required=False
            )


class ColoursForm(forms.Form):
    """Show a preview's questions about what each colour means."""

    def __init__(self, questions: dict[str, Question]) -> None:
        super().__init__()
        for name, question in questions.items():
            self.fields[name] = forms.ChoiceField(
                label=question.label,
                help_text=question.help_text,
                choices=[("", "No status"), *action_statuses.list_choices()],
                initial=question.answer,
                required=False,
            )


class ActionsImportView(GovernanceImportView):
    page_title = confirm_label = "Import actions"
    template_name = "governance/admin/plan/tracker_import/upload.html"
    form_class: type[forms.Form] = UploadForm
    success_message = "Tracker imported: {summary}."
    preview: Preview | None = None

    @cached_property
    def year(self) -> PlanYear:
        return get_object_or_404(PlanYear, pk=self.kwargs["pk"])

    @property
    def year_url(self) -> str:
        return reverse("plan_admin:year", args=[self.year.pk])

    def get_crumbs(self) -> list[Crumb]:
        return [(str(self.year), self.year_url)]

    def validate(self) -> list[str]:
        return tracker_actions.validate_import(year=self.year, by=self.by)

    @cached_property
    def sheets(self) -> list[Sheet]:
        with self.upload.open() as file:
            return open_tracker(file)

    def get_options_form(self, data: Any) -> forms.Form:
        return TrackerForm(data, sheets=self.sheets)

    def is_matched(self, options: TrackerForm) -> bool:
        return options.is_matched

    def get_choices(self, options: Any) -> dict[str, Any]:
        return {
            "sheet_names": options.cleaned_data.get("sheets"),
            "columns": options.columns(),
            "answers": self.request.POST.dict(),
        }

    def get_preview_key(self, options: forms.Form) -> str:
        with suppress(UnreadableInputError):  # `run` reports it
            return self.read(options).fingerprint
        return ""

    def read(self, options: forms.Form) -> Preview:
        if self.preview is None:
            self.preview = read_actions(self.sheets, self.year, **self.get_choices(options))
            self.questions_form = QuestionsForm(self.preview.questions)
            self.colours_form = ColoursForm(self.preview.colour_questions)
        return self.preview

    def run(self, file: IO[bytes], options: forms.Form, *, dry_run: bool) -> ImportResult:
        if not dry_run:
            return self.save(file, self.get_choices(options))
        preview = self.read(options)
        raise_if_errors(preview.errors)
        if "confirm" in self.request.POST:
            self.warnings.append(f"The preview has changed. Check it, then select {self.confirm_label} again.")
        self.warnings += preview.warnings
        return ImportResult(preview.summary, url="", rows=preview.actions)

    def save(self, file: IO[bytes], choices: dict[str, Any]) -> ImportResult:
        preview = tracker_actions.import_actions(year=self.year, file=file, by=self.by, **choices)
        return ImportResult(preview.summary, self.year_url)


@read_only_view
def template(request: HttpRequest) -> HttpResponse:
    return csv_response("plan-actions.csv", list(LABELS.values()), rows=[])
