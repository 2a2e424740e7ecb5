"""Read, download and attach reports. A view called without `pk` shows the inspection pack's summary."""

import tempfile
from datetime import date
from typing import cast

from django.core.exceptions import PermissionDenied
from django.http import FileResponse, Http404, HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone
from wagtail.admin import messages

from governance.core import permissions
from governance.core.ledger.actors import Account
from governance.core.redaction.permissions import can_open_files
from governance.exceptions import ActionError
from governance.meetings.admin.context import parts
from governance.models import BoardReport, Person
from governance.reports import actions, annex, briefing_note, formats, highlight, inspection_pack, selectors
from governance.reports.admin.forms import AsAtForm, AttachForm
from governance.ui import base
from governance.ui.base import get_current_person
from governance.ui.meeting_steps import Step, get_step_url
from signpost.exports import letterhead
from signpost.exports.formats import FORMATS
from signpost.exports.outline import Outline
from signpost.exports.responses import attachment_response

BUILDERS = {BoardReport.Kind.BRIEFING_NOTE: briefing_note.build, BoardReport.Kind.HIGHLIGHT: highlight.build}
INVALID_DATE = "Enter a real date, such as 2025-03-13."


@base.form_view
def detail(request: HttpRequest, by: Person | None, pk: int | None = None) -> HttpResponse:
    """Show the report, and attach it to an agenda item on POST."""
    report = _get_report(pk)
    as_at = _get_date(request, report)
    if as_at is None:
        messages.error(request, INVALID_DATE)
        return redirect(request.path)
    outline = _build(report, as_at)
    form = AttachForm(request.POST if request.method == "POST" else None, by=by)
    if by and form.is_valid() and _attach(request, form, outline, by, report, as_at):
        return redirect(get_step_url(form.cleaned_data["agenda_item"].meeting, Step.AGENDA))
    has_annex = report and annex.is_mentioned(outline) and _can_read_annex(request, report)
    return base.render_admin(
        request,
        "governance/admin/reports/detail.html",
        outline.title,
        ("Board reports", reverse("governance_reports:index")),
        report=report,
        outline=outline,
        parts=parts(outline),
        as_at=as_at,
        date_form=AsAtForm(initial={"as_at": as_at}),
        has_later_amendments=report and selectors.has_later_amendments(report),
        has_annex=has_annex,
        are_risks_left_out=report and annex.are_risks_left_out(report, get_current_person(request)),
        form=form,
        downloads=_list_downloads("download", pk),
        can_edit=not base.get_blocking_errors(permissions.validate_partnership_officer, by=by),
    )


def _attach(
    request: HttpRequest, form: AttachForm, outline: Outline, by: Person, report: BoardReport | None, as_at: date
) -> bool:
    """Return whether the report was attached. If it was not, the form has the errors."""
    item = form.cleaned_data["agenda_item"]
    try:
        paper = actions.attach_outline(outline=outline, agenda_item=item, report=report, as_at=as_at, by=by)
    except ActionError as error:
        form.add_error("agenda_item", str(error))
        return False
    messages.success(request, f"Attached as paper {paper.number}. It will be public when you publish the papers.")
    if report and (outcome := annex.describe_attachment(report, as_at, item)):
        messages.info(request, outcome)
    return True


@base.read_only_view
def read_annex(request: HttpRequest, pk: int, extension: str = "") -> HttpResponse:
    """Show the exempt annex or, with `extension`, download it."""
    report = get_object_or_404(selectors.reports(), pk=pk)
    if not _can_read_annex(request, report):
        raise PermissionDenied(f"Only members and officers of the {report.body} can read an exempt annex.")
    as_at = _get_date(request, report)
    if as_at is None:
        return _back_with_error(request, INVALID_DATE)
    outline = annex.build(report, as_at)
    if outline is None:
        return _back_with_error(request, "That report has no exempt annex, because it has no private figure or risk.")
    if extension:
        return _serve(request, outline, extension)
    return base.render_admin(
        request,
        "governance/admin/reports/annex.html",
        outline.title,
        ("Board reports", reverse("governance_reports:index")),
        (report.title, reverse("governance_reports:detail", args=[pk])),
        outline=outline,
        parts=parts(outline),
        as_at=as_at,
        downloads=_list_downloads("annex", pk),
    )


def _can_read_annex(request: HttpRequest, report: BoardReport) -> bool:
    """Its readers are those of the board's other exempt papers."""
    return can_open_files(report.body, request.user)


def _list_downloads(url_name: str, pk: int | None) -> list[tuple[str, str]]:
    """Return the label and URL of each format."""
    return [
        (file_format.label, reverse(f"governance_reports:{url_name}", args=[pk, extension] if pk else [extension]))
        for extension, file_format in FORMATS.items()
        if file_format.is_available()
    ]


@base.read_only_view
def download(request: HttpRequest, extension: str, pk: int | None = None) -> HttpResponse:
    report = _get_report(pk)
    as_at = _get_date(request, report)
    if as_at is None:
        return _back_with_error(request, INVALID_DATE)
    return _serve(request, _build(report, as_at), extension)


def _serve(request: HttpRequest, outline: Outline, extension: str) -> HttpResponse:
    if extension not in FORMATS:
        raise Http404
    try:
        data = formats.render(outline, letterhead.get_letterhead(request), extension)
    except formats.FormatError as error:
        return _back_with_error(request, str(error))
    return attachment_response(f"{outline.file_name}.{extension}", data, FORMATS[extension].media_type)


@base.read_only_view
def download_pack(request: HttpRequest) -> HttpResponseBase:
    as_at = _get_date(request, None)
    if as_at is None:
        return _back_with_error(request, INVALID_DATE)
    by = base.get_current_person(request) or Account(cast(int, request.user.pk))
    file = tempfile.TemporaryFile()  # noqa: SIM115  # the response closes it
    inspection_pack.write(file, as_at, letterhead.get_letterhead(request), by=by)
    file.seek(0)
    return FileResponse(file, as_attachment=True, filename=f"inspection-pack-{as_at}.zip")


def _get_report(pk: int | None) -> BoardReport | None:
    return None if pk is None else get_object_or_404(selectors.reports(), pk=pk)


def _get_date(request: HttpRequest, report: BoardReport | None) -> date | None:
    """Return the date in the query string, or else the report's own or today's. Return None if it is invalid."""
    if report and report.round_id:
        return report.as_at
    form = AsAtForm(request.GET)
    if not form.is_valid():
        return None
    return form.cleaned_data["as_at"] or (report.as_at if report else timezone.localdate())


def _build(report: BoardReport | None, as_at: date) -> Outline:
    return BUILDERS[BoardReport.Kind(report.kind)](report, as_at) if report else inspection_pack.build_summary(as_at)


def _back_with_error(request: HttpRequest, error: str) -> HttpResponse:
    messages.error(request, error)
    return redirect("governance_reports:index")
