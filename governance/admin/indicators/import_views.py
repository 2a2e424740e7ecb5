"""Import a Department for Education table: upload it, choose the figures, preview, then confirm.

The file waits in the data folder between the steps, and its layout waits in the officer's session.
"""

import time
from dataclasses import asdict
from pathlib import Path
from typing import Any
from uuid import UUID, uuid4

from django.conf import settings
from django.core.files.uploadedfile import UploadedFile
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from wagtail.admin import messages

from governance.admin.base import form_view, render_admin
from governance.admin.form_pages import post_data
from governance.admin.indicators.forms import ImportForm, UploadForm
from governance.admin.indicators.views import check_permission, get_crumbs, get_status
from governance.exceptions import ActionError
from governance.indicators import actions, areas, dfe
from governance.indicators.values import format_value
from governance.models import Indicator, Person
from signpost.inputs.exceptions import UnreadableInputError

SESSION_KEY = "indicator_upload"
KEEP_UPLOAD_SECONDS = 24 * 60 * 60
PREVIEW_ROWS = 12


@form_view
def upload(request: HttpRequest, by: Person | None, pk: int) -> HttpResponse:
    indicator = get_object_or_404(Indicator, pk=pk)
    upload_form = UploadForm(post_data(request), request.FILES or None)
    errors = check_permission(by)
    if not errors and upload_form.is_valid():
        file = upload_form.cleaned_data["file"]
        token = _store(file)
        request.session[SESSION_KEY] = {"token": str(token), "name": file.name, "layout": asdict(upload_form.layout)}
        return redirect("indicators_admin:preview", pk, token)
    return render_admin(
        request,
        "form",
        "Import a DfE table",
        *get_crumbs(indicator),
        status=get_status(request, upload_form, errors),
        form=upload_form,
        button="Upload file",
        blocking_errors=errors,
    )


@form_view
def preview(request: HttpRequest, by: Person | None, pk: int, token: UUID) -> HttpResponse:
    indicator = get_object_or_404(Indicator, pk=pk)
    uploaded, path = request.session.get(SESSION_KEY, {}), _get_folder() / str(token)
    if uploaded.get("token") != str(token) or not path.exists():
        messages.warning(request, "That upload has been imported or has expired. Upload the file again if you need to.")
        return redirect("indicators_admin:upload", pk)
    import_form = ImportForm(post_data(request), layout=dfe.Layout(**uploaded["layout"]), indicator=indicator)
    context: dict[str, Any] = {}
    if by and import_form.is_valid():
        # Import only what was previewed. Changed choices get a new preview.
        choices = repr(import_form.cleaned_data)
        is_confirmed = request.POST.get("confirm") == choices
        try:
            with path.open("rb") as file:
                extract = dfe.read_extract(
                    file, column=import_form.cleaned_data["column"], filters=import_form.get_filters()
                )
            result = actions.import_readings(
                indicator=indicator,
                extract=extract,
                release=import_form.cleaned_data["release"],
                dry_run=not is_confirmed,
                by=by,
            )
        except (UnreadableInputError, ActionError) as error:
            for line in error.reasons if isinstance(error, ActionError) else str(error).splitlines():
                import_form.add_error(None, line)
        else:
            if is_confirmed:
                path.unlink(missing_ok=True)
                del request.session[SESSION_KEY]
                messages.success(request, f"Readings imported: {result}.")
                return redirect("indicators_admin:detail", pk)
            context = {"result": result, "rows": _list_preview_rows(extract, indicator), "choices": choices}
    return render_admin(
        request,
        "indicators/import",
        "Choose the figures to import",
        *get_crumbs(indicator),
        status=get_status(request, import_form, []),
        form=import_form,
        file_name=uploaded["name"],
        **context,
    )


def _list_preview_rows(extract: dfe.Extract, indicator: Indicator) -> list[tuple[str, str, str]]:
    """List the council, its region and England, or the first rows if the council is not in the file."""
    shown = extract.observations
    council = areas.get_council()
    if council and (own := [each for each in shown if each.area_code == council.code]):
        codes = (council.code, own[-1].region_code, areas.ENGLAND.code)
        shown = [each for each in shown if each.area_code in codes]
    latest = sorted(shown, key=lambda each: each.period, reverse=True)[:PREVIEW_ROWS]
    return [(o.period.label, o.area_name, format_value(o.value, indicator.unit, o.symbol)) for o in latest]


def _get_folder() -> Path:
    return Path(settings.DATA_DIR) / "indicator_uploads"


def _store(file: UploadedFile) -> UUID:
    """Save an upload under a new name, and delete abandoned ones."""
    folder, token = _get_folder(), uuid4()
    folder.mkdir(exist_ok=True)
    for old in folder.iterdir():
        if old.stat().st_mtime < time.time() - KEEP_UPLOAD_SECONDS:
            old.unlink(missing_ok=True)
    with (folder / str(token)).open("wb") as stored:
        stored.writelines(file.chunks())
    return token
