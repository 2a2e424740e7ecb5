"""Views that import a meeting from Modern.gov or past decisions from a table. Each previews a dry run first."""

import io
from collections.abc import Callable, Sequence
from functools import partial
from http import HTTPStatus
from typing import Any, NamedTuple

from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.formats import date_format
from wagtail.admin import messages

from governance.admin.base import READ_ONLY_MESSAGE, form_view, render_admin
from governance.admin.forms.imports import ImportForm, ImportMeetingForm, ImportTableForm
from governance.admin.views.meetings.context import crumb
from governance.admin.views.meetings.views import get_clerked_bodies
from governance.exceptions import ActionError
from governance.imports import decisions_table, moderngov
from governance.imports.actions import decisions_csv, meetings
from governance.models import Body, Person
from signpost.inputs.exceptions import UnreadableInputError


class ImportResult(NamedTuple):
    """The summary of an import, the URL of the imported records, and a line for each one."""

    summary: str
    url: str
    lines: Sequence[object]


# Imports the form's data, or only checks it if `dry_run` is set. It passes warnings to `say`.
Importer = Callable[..., ImportResult]


@form_view
def meeting(request: HttpRequest, by: Person | None) -> HttpResponse:
    """Import a meeting from Modern.gov XML, for a body whose official record is held there."""
    bodies = get_clerked_bodies(by).filter(official_record=Body.OfficialRecord.ELSEWHERE)
    errors = [] if bodies else ["You must be the clerk of a body whose official record is held in another system."]
    import_form = ImportMeetingForm(*_form_args(request), bodies=bodies)
    about = "Upload the XML file from Modern.gov’s GetMeeting service, without editing it."
    return _import(request, by, import_form, _import_meeting, "Import from Modern.gov", about, errors)


@form_view
def decisions(request: HttpRequest, by: Person | None) -> HttpResponse:
    """Import past decisions from a CSV file or Excel workbook."""
    errors = (
        [] if get_clerked_bodies(by) else ["You must be the clerk of a committee or board to import its decisions."]
    )
    about = f"Upload a CSV file or Excel workbook with these column headings: {', '.join(decisions_table.HEADINGS)}."
    return _import(
        request, by, ImportTableForm(*_form_args(request)), _import_decisions, "Import past decisions", about, errors
    )


def _form_args(request: HttpRequest) -> tuple[Any, ...]:
    return (request.POST, request.FILES) if request.method == "POST" else ()


def _import_meeting(*, text: str, body: Body, **options: Any) -> ImportResult:
    published = moderngov.read(text.encode())
    result = meetings.import_meeting(published=published, body=body, **options)
    day = date_format(result.meeting.starts_at, "j F Y")
    return ImportResult(
        f"The meeting of {day}: {result}.", reverse("governance_admin:meeting", args=[result.meeting.pk]), result.agenda
    )


def _import_decisions(*, content: bytes, **options: Any) -> ImportResult:
    table = decisions_table.read(io.BytesIO(content), warn=options["say"])
    result = decisions_csv.import_decisions(table=table, **options)
    return ImportResult(f"{result}.", reverse("governance_decisions_modeladmin_index"), result.new)


def _import(
    request: HttpRequest,
    by: Person | None,
    import_form: ImportForm,
    importer: Importer,
    title: str,
    about: str,
    errors: list[str],
) -> HttpResponse:
    warnings: list[str] = []
    result, is_trial = None, "take-in" not in request.POST
    if by and not errors and import_form.is_valid():
        result = _run_importer(import_form, partial(importer, by=by, dry_run=is_trial, say=warnings.append))
    if result and not is_trial:
        messages.success(request, f"Imported. {result.summary}")
    status = HTTPStatus.UNPROCESSABLE_ENTITY if import_form.errors else HTTPStatus.OK
    return render_admin(
        request,
        "imports/upload",
        title,
        crumb(),
        status=status,
        form=import_form.as_confirmation() if result and is_trial else import_form,
        about=about,
        blocking_errors=errors if by else [READ_ONLY_MESSAGE],
        done=result,
        is_trial=is_trial,
        warnings=warnings,
    )


def _run_importer(import_form: ImportForm, importer: Importer) -> ImportResult | None:
    """Return the result, or add the error to the form and return None."""
    try:
        return importer(**import_form.cleaned_data)
    except (ActionError, UnreadableInputError) as error:
        import_form.add_error(None, str(error))
        return None
