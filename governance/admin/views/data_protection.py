"""Admin views for subject access searches, retention rules, disposal batches and erasure receipts."""

from dataclasses import asdict, astuple, fields
from http import HTTPStatus
from typing import Any

from django.db.models import Q
from django.http import HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils import timezone

from governance.admin.base import acting, change, form, screen, show, why_not
from governance.admin.forms.data_protection import BatchForm, DisclosureForm
from governance.admin.views.actions import registry as action_registry
from governance.data_protection import retention, subject_access
from governance.data_protection.actions import dispose, erase
from governance.ledger.serializers import subject_of
from governance.lib import csv_export
from governance.models import ErasureRequest, LegalHold, Person, RetentionRule

COLUMNS = [field.name for field in fields(subject_access.Found)]


@screen
def disclosures(request: HttpRequest) -> HttpResponse:
    """The form, what was found, or the same as a file."""
    refusals = why_not(subject_access.refusals, by=acting(request), on=timezone.localdate())
    typed = DisclosureForm(request.GET or None)
    found = subject_access.about(**typed.cleaned_data) if not refusals and typed.is_valid() else []
    if found and (form := request.GET.get("as")):
        return _file(form, found)
    context: dict[str, Any] = {"refusals": refusals, "form": typed, "found": found, "asked": bool(request.GET)}
    if not refusals and typed.is_valid():
        within = {name: value for name, value in typed.cleaned_data.items() if name != "name"}
        context["files"] = [(each, action_registry.record_address(each)) for each in subject_access.files(**within)]
    return show(request, "data_protection/subject_access", "Subject access search", **context)


def _file(form: str, found: list[subject_access.Found]) -> HttpResponse:
    """Without the name that was asked for in the file’s own name."""
    name = f"held-{timezone.localdate()}"
    if form == "json":
        headers = {"Content-Disposition": f'attachment; filename="{name}.json"'}
        return JsonResponse({"held": [asdict(each) for each in found]}, headers=headers)
    headers = {"Content-Disposition": f'attachment; filename="{name}.csv"'}
    text = csv_export.written(COLUMNS, [astuple(each) for each in found])
    return HttpResponse(text, content_type="text/csv; charset=utf-8", headers=headers)


Basis, State = ErasureRequest.Basis, ErasureRequest.State
# As many as somebody looks through at once; the others follow.
AT_ONCE = 200


@screen
def disposal(request: HttpRequest) -> HttpResponse:
    """What is due, what waits for a second officer, what is kept longer, and the rules."""
    return _disposal(request, acting(request), BatchForm(due=_due()[:AT_ONCE]))


@form
def put_forward(request: HttpRequest, by: Person | None) -> HttpResponse:
    """The chosen rows, asked for together."""
    if request.method != "POST" or by is None:
        return redirect("governance_admin:disposal")
    typed = BatchForm(request.POST, due=_due()[:AT_ONCE])
    said = "Disposal requested. A second officer must approve it before anything is erased."
    if typed.is_valid() and change(
        request,
        said,
        lambda: dispose.put_forward(rows=typed.chosen(), reason=typed.cleaned_data["reason"], by=by),
    ):
        return redirect("governance_admin:disposal")
    return _disposal(request, by, typed, status=HTTPStatus.UNPROCESSABLE_ENTITY)


@form
def agree(request: HttpRequest, by: Person | None) -> HttpResponse:
    """The second officer agrees to those of a batch that are ticked, or to all whose time is over up to the last one that
    the page showed."""
    if request.method == "POST" and by is not None:
        ticked = Q(pk__in=[each for each in request.POST.getlist("requests") if each.isdecimal()])
        if (last := request.POST.get("every", "")).isdecimal():
            ticked |= Q(pk__lte=last, basis=Basis.RETENTION) & ~Q(asked_by=by)
        waiting = ErasureRequest.objects.filter(ticked, state=State.ASKED)
        said = "Records disposed of. The receipts are under Erasure requests."
        change(request, said, lambda: dispose.dispose(requests=list(waiting), by=by))
    return redirect("governance_admin:disposal")


@screen
def receipt(request: HttpRequest, pk: int) -> HttpResponse:
    """What was erased, when, on which basis and by whom: what the person who asked is told."""
    found = get_object_or_404(ErasureRequest.objects.select_related("asked_by", "answered_by"), pk=pk)
    crumb = ("Erasure requests", reverse("governance_admin:register-erasures"))
    return show(
        request,
        "data_protection/erasure_receipt",
        f"Receipt: {found}",
        crumb,
        erasure=found,
        receipts=found.erasures.all(),
    )


def _due() -> list[retention.DueForDisposal]:
    """What can go before what is kept or waits, the longest due first."""
    return sorted(retention.due(), key=lambda line: line.waits or bool(line.kept_because))


def _disposal(request: HttpRequest, by: Person | None, typed: BatchForm, *, status: int = 200) -> HttpResponse:
    """The lines that can be chosen carry the box to choose them by."""
    ticked, lines = typed["rows"].value() or [], _due()
    due = [
        (subject_of(line.row), line, action_registry.record_address(line.row), subject_of(line.row) in ticked)
        for line in lines[:AT_ONCE]
    ]
    asked = ErasureRequest.objects.filter(state=State.ASKED).select_related("asked_by").order_by("pk")
    waiting = [
        (each, why_not(erase.refusals_to_agree, by=by, request=each), action_registry.record_address(each))
        for each in asked[:AT_ONCE]
    ]
    return show(
        request,
        "data_protection/disposal",
        "Retention and disposal",
        status=status,
        rules=RetentionRule.objects.all(),
        due=due,
        more_due=len(lines) - len(due),
        form=typed,
        can_choose=any(not line.kept_because and not line.waits for _, line, *_ in due),
        waiting=waiting,
        last_over=max(
            (each.pk for each, refusals, _ in waiting if each.basis == Basis.RETENTION and not refusals), default=None
        ),
        can_agree=any(not refusals for _, refusals, _ in waiting),
        holds=[(each, action_registry.record_address(each)) for each in LegalHold.objects.filter(lifted_at=None)],
        refusals=why_not(erase.lacks, by=by),
    )
