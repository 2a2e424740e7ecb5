"""Import plan actions from a spreadsheet."""

import csv
from functools import cached_property
from typing import IO

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse

from governance.admin.base import Crumb, read_only_view
from governance.admin.import_view import GovernanceImportView
from governance.exceptions import raise_if_errors
from governance.models import PlanYear
from governance.plan import importer
from governance.plan.actions import imports
from signpost.inputs import limits
from signpost.inputs.import_view import ImportResult
from signpost.inputs.uploads import FileSizeValidator


class UploadForm(forms.Form):
    file = forms.FileField(
        label="CSV or Excel file",
        widget=forms.FileInput({"accept": ".csv,.tsv,.txt,.xlsx"}),
        validators=[FileSizeValidator(limits.MAX_GOVERNANCE_IMPORT_UPLOAD_BYTES)],
    )


class ActionsImportView(GovernanceImportView):
    page_title = confirm_label = "Import actions"
    template_name = "governance/admin/plan_import/upload.html"
    form_class = UploadForm
    success_message = "Actions imported: {summary}."

    @cached_property
    def year(self) -> PlanYear:
        return get_object_or_404(PlanYear, pk=self.kwargs["pk"])

    @property
    def year_url(self) -> str:
        return reverse("plan_admin:year", args=[self.year.pk])

    def get_crumbs(self) -> list[Crumb]:
        return [(str(self.year), self.year_url)]

    def validate(self) -> list[str]:
        return imports.validate_import(year=self.year, by=self.by)

    def run(self, file: IO[bytes], options: forms.Form, *, dry_run: bool) -> ImportResult:
        if dry_run:
            preview = importer.read_actions(file, self.year)
            self.warnings += preview.warnings
            raise_if_errors(preview.errors)
        else:
            preview = imports.import_actions(year=self.year, file=file, by=self.by)
        return ImportResult(preview.summary, self.year_url, preview.actions)


@read_only_view
def template(request: HttpRequest) -> HttpResponse:
    response = HttpResponse(
        content_type="text/csv; charset=utf-8",
        headers={"Content-Disposition": 'attachment; filename="plan-actions.csv"'},
    )
    # The byte order mark makes Excel keep the file in UTF-8.
    response.write("\ufeff")
    csv.writer(response).writerow(headings[0] for headings in importer.HEADINGS.values())
    return response
