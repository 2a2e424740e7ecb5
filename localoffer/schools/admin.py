"""The screen that starts a schools import."""

from typing import Any

from django import forms

from localoffer.imports.admin.base import ImportActionView, get_plan_url
from localoffer.schools.imports.actions import plan_school_import
from localoffer.schools.imports.extract import read_extract
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.uploads import FileSizeValidator

SIZE_LIMIT = FileSizeValidator(limits.MAX_SCHOOLS_UPLOAD_BYTES, "Upload it as a zip file.")


class SchoolImportForm(forms.Form):
    """Read the upload into `cleaned_data["extract"]`. The file names head teachers, so it is never saved."""

    file = forms.FileField(
        validators=[SIZE_LIMIT], help_text="A zip or CSV file, or a smaller extract saved from Excel."
    )
    links = forms.FileField(
        label="Links file (optional)",
        required=False,
        validators=[SIZE_LIMIT],
        help_text="Helps to recognise schools that have become academies. Leave blank if it is in the zip file.",
    )
    authorities = forms.CharField(
        label="Local authority codes (optional)",
        required=False,
        max_length=100,
        help_text="Leave blank for your own council. Otherwise enter the three-digit code of each council that you "
        "want, separated by spaces. A council’s code starts its schools’ DfE numbers.",
    )
    is_complete = forms.BooleanField(
        label="This extract has all of our council’s schools",
        required=False,
        help_text="Lets officers use it for the total of specialist places. You do not need this for the national file.",
    )

    def clean(self) -> dict[str, Any]:
        values = self.cleaned_data
        if not self.errors:
            files = [(upload.name, upload.file) for upload in (values["file"], values["links"]) if upload]
            try:
                values["extract"] = read_extract(files, values["authorities"].replace(",", " ").split())
            except UnreadableInputError as error:
                field = "authorities" if error.code.endswith("_authority") else "file"
                self.add_error(field, forms.ValidationError(str(error), code=error.code))
        return values


class SchoolImportView(ImportActionView):
    form_class = SchoolImportForm
    template_name = "localoffer/admin/schools/import.html"
    page_title = "Import schools"
    button = "Preview import"

    def run(self, **values: Any) -> str:
        plan = plan_school_import(extract=values["extract"], is_complete=values["is_complete"], by=self.by)
        return get_plan_url(plan)
