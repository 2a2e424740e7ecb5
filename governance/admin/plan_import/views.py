"""Upload, preview and import plan actions."""

import csv
from http import HTTPStatus
from io import BytesIO
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from wagtail.admin import messages

from governance.admin.base import form_view, get_blocking_errors, read_only_view, render_admin
from governance.admin.plan_import.forms import ConfirmForm, UploadForm
from governance.exceptions import ActionError
from governance.models import Person, PlanYear
from governance.plan import importer
from governance.plan.actions import imports
from signpost.inputs.exceptions import UnreadableInputError


@form_view
def upload(request: HttpRequest, by: Person, pk: int) -> HttpResponse:
    year = get_object_or_404(PlanYear.objects.select_related("edition__document__overseen_by"), pk=pk)
    year_url = reverse("plan_admin:year", args=[year.pk])
    blocking_errors = get_blocking_errors(imports.validate_import, year=year, by=by)
    context: dict[str, Any] = {"form": UploadForm(), "year": year, "blocking_errors": blocking_errors}
    if request.method == "POST" and not blocking_errors:
        if "confirm" not in request.POST:
            context |= _preview(UploadForm(request.POST, request.FILES), year)
        elif errors := _import(request, year, by):
            context["errors"] = errors
        else:
            return redirect(year_url)
    status = HTTPStatus.UNPROCESSABLE_ENTITY if request.method == "POST" and "confirm" not in context else HTTPStatus.OK
    return render_admin(
        request, "plan_import/upload", "Import actions", (str(year), year_url), status=status, **context
    )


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


def _preview(upload_form: UploadForm, year: PlanYear) -> dict[str, Any]:
    context: dict[str, Any] = {"form": upload_form}
    if not upload_form.is_valid():
        return context
    content = upload_form.cleaned_data["file"].read()
    try:
        preview = importer.read_actions(BytesIO(content), year)
    except UnreadableInputError as error:
        upload_form.add_error("file", str(error))
        return context
    context |= {"preview": preview, "errors": preview.errors}
    return context if preview.errors else context | {"confirm": ConfirmForm.for_content(content)}


def _import(request: HttpRequest, year: PlanYear, by: Person) -> list[str]:
    """Import the previewed file, and return any errors."""
    confirmation = ConfirmForm(request.POST)
    if not confirmation.is_valid():
        return [str(error) for error in confirmation.errors["file"]]
    try:
        result = imports.import_actions(year=year, file=confirmation.cleaned_data["file"], by=by)
    except ActionError as exc:
        return exc.reasons
    except UnreadableInputError as error:
        return [str(error)]
    messages.success(request, f"Actions imported: {result.summary}.")
    return []
