"""The screens for subject access, retention, disposal and receipts, and the registers of erasures and legal holds."""

import json
from dataclasses import asdict, astuple, fields, replace
from http import HTTPStatus
from typing import Any

from django.db.models import Q, QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone

from governance.core import permissions
from governance.core.ledger.serializers import subject_of
from governance.models import ErasureRequest, LegalHold, Person, RetentionRule
from governance.privacy import retention, subject_access
from governance.privacy.actions import dispose, erase
from governance.privacy.admin.forms import DisposalBatchForm, SubjectAccessForm
from governance.ui.base import (
    form_view,
    get_blocking_errors,
    get_current_person,
    read_only_view,
    render_admin,
    run_action,
)
from governance.ui.record_urls import get_record_url
from governance.ui.registers import RegisterViewSet
from signpost.exports import csv_export
from signpost.exports.responses import attachment_response

COLUMNS = [field.name for field in fields(subject_access.SearchMatch)]


@read_only_view
def subject_access_search(request: HttpRequest) -> HttpResponse:
    """Show the search form and its results, or download the results."""
    errors = get_blocking_errors(permissions.validate_officer, by=get_current_person(request))
    search_form = SubjectAccessForm(request.GET or None)
    matches = subject_access.search_by_name(**search_form.cleaned_data) if not errors and search_form.is_valid() else []
    if matches and (file_format := request.GET.get("as")):
        matches = [replace(match, url=match.url and request.build_absolute_uri(match.url)) for match in matches]
        return _download(file_format, matches)
    context: dict[str, Any] = {
        "blocking_errors": errors,
        "form": search_form,
        "found": matches,
        "asked": bool(request.GET),
    }
    if not errors and search_form.is_valid():
        filters = {name: value for name, value in search_form.cleaned_data.items() if name != "name"}
        context["name"] = search_form.cleaned_data["name"]
        context["files"] = [(file, get_record_url(file)) for file in subject_access.files(**filters)]
    return render_admin(request, "governance/admin/privacy/subject_access.html", "Subject access search", **context)


def _download(file_format: str, matches: list[subject_access.SearchMatch]) -> HttpResponse:
    """Return the results as JSON or CSV. The file name omits the name that was searched for."""
    name = f"held-{timezone.localdate()}"
    if file_format == "json":
        held = [asdict(match) for match in matches]
        return attachment_response(f"{name}.json", json.dumps({"held": held}), "application/json")
    return csv_export.csv_response(f"{name}.csv", COLUMNS, [astuple(match) for match in matches])


Basis = ErasureRequest.Basis
State = ErasureRequest.State
# The most rows that one person is asked to review at a time.
BATCH_SIZE = 200


@read_only_view
def disposal(request: HttpRequest) -> HttpResponse:
    """Show the records due for disposal, pending requests, legal holds and retention rules."""
    return _render_disposal(request, get_current_person(request), DisposalBatchForm(due=_get_due()[:BATCH_SIZE]))


@form_view
def request_disposal(request: HttpRequest, by: Person | None) -> HttpResponse:
    """Request disposal of the selected records as one batch."""
    if request.method != "POST" or by is None:
        return redirect("governance_admin:disposal")
    batch_form = DisposalBatchForm(request.POST, due=_get_due()[:BATCH_SIZE])
    message = "Disposal requested. A second officer must approve it before anything is erased."
    if batch_form.is_valid() and run_action(
        request,
        message,
        lambda: dispose.request_disposal(rows=batch_form.chosen(), reason=batch_form.cleaned_data["reason"], by=by),
    ):
        return redirect("governance_admin:disposal")
    return _render_disposal(request, by, batch_form, status=HTTPStatus.UNPROCESSABLE_ENTITY)


@form_view
def approve_disposal(request: HttpRequest, by: Person | None) -> HttpResponse:
    """Approve the selected requests, or every retention request up to the last one that the page showed."""
    if request.method == "POST" and by is not None:
        ticked = Q(pk__in=[pk for pk in request.POST.getlist("requests") if pk.isdecimal()])
        if (last := request.POST.get("every", "")).isdecimal():
            ticked |= Q(pk__lte=last, basis=Basis.RETENTION) & ~Q(asked_by=by)
        waiting = ErasureRequest.objects.filter(ticked, state=State.ASKED)
        message = "Records disposed of. The receipts are under Erasure requests."
        run_action(request, message, lambda: dispose.dispose(requests=list(waiting), by=by))
    return redirect("governance_admin:disposal")


@read_only_view
def receipt(request: HttpRequest, pk: int) -> HttpResponse:
    """Show the receipt for the requester: what was erased, when, on what basis and by whom."""
    erasure = get_object_or_404(ErasureRequest.objects.select_related("asked_by", "answered_by"), pk=pk)
    crumb = ("Erasure requests", reverse("erasures_register:index"))
    return render_admin(
        request,
        "governance/admin/privacy/erasure_receipt.html",
        f"Receipt: {erasure}",
        crumb,
        erasure=erasure,
        receipts=erasure.erasures.all(),
    )


def _get_due() -> list[retention.DueForDisposal]:
    """Return the records due for disposal, oldest first, with held and already requested ones last."""
    return sorted(retention.due_for_disposal(), key=lambda line: line.waits or bool(line.kept_because))


def _render_disposal(
    request: HttpRequest, by: Person | None, batch_form: DisposalBatchForm, *, status: int = 200
) -> HttpResponse:
    ticked = batch_form["rows"].value() or []
    lines = _get_due()
    due = [
        (subject_of(line.row), line, get_record_url(line.row), subject_of(line.row) in ticked)
        for line in lines[:BATCH_SIZE]
    ]
    pending = ErasureRequest.objects.filter(state=State.ASKED).select_related("asked_by").order_by("pk")
    waiting = [
        (
            erasure,
            get_blocking_errors(erase.validate_erasure_approval, by=by, request=erasure),
            get_record_url(erasure),
        )
        for erasure in pending[:BATCH_SIZE]
    ]
    return render_admin(
        request,
        "governance/admin/privacy/disposal.html",
        "Retention and disposal",
        status=status,
        rules=RetentionRule.objects.all(),
        due=due,
        more_due=len(lines) - len(due),
        form=batch_form,
        can_choose=any(not line.kept_because and not line.waits for _, line, *_ in due),
        waiting=waiting,
        last_over=max(
            (erasure.pk for erasure, errors, _ in waiting if erasure.basis == Basis.RETENTION and not errors),
            default=None,
        ),
        can_agree=any(not errors for _, errors, _ in waiting),
        holds=[(hold, get_record_url(hold)) for hold in LegalHold.objects.filter(lifted_at=None)],
        blocking_errors=get_blocking_errors(permissions.validate_officer, by=by),
    )


class ErasureRegisterViewSet(RegisterViewSet):
    model = ErasureRequest
    name = "erasures_register"
    url_prefix = "governance/registers/erasures"
    menu_label = "Erasure requests"
    intro = "Requests to erase data permanently, with receipts."
    export_headings = {
        "subject": "Record",
        "part": "Field",
        "basis": "Basis",
        "state": "Status",
        "asked_by": "Requested by",
        "asked_at": "Date requested",
        "answered_by": "Decided by",
        "answered_at": "Date decided",
    }
    list_filter = ["basis", "state"]

    def get_queryset(self, request: HttpRequest) -> QuerySet[ErasureRequest]:
        return ErasureRequest.objects.select_related("asked_by", "answered_by")

    def get_row_url(self, row: ErasureRequest, by: Person | None) -> str:
        if row.state == ErasureRequest.State.DONE:
            return reverse("governance_admin:erasure-receipt", args=[row.pk])
        return super().get_row_url(row, by)


class HoldRegisterViewSet(RegisterViewSet):
    model = LegalHold
    name = "holds_register"
    url_prefix = "governance/registers/holds"
    menu_label = "Legal holds"
    intro = "Records that must not be disposed of or erased."
    export_headings = {
        "subject": "Record",
        "reason": "Reason",
        "until": "Review date",
        "placed_by": "Placed by",
        "placed_at": "Date placed",
        "lifted_at": "Date lifted",
    }

    def get_queryset(self, request: HttpRequest) -> QuerySet[LegalHold]:
        return LegalHold.objects.select_related("placed_by")
