"""The public register of decisions, each decision's page, and the exact text that was decided."""

from collections.abc import Callable
from functools import wraps

from django.http import FileResponse, Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_safe

from governance.decisions import correction_notes, follow_up, shortfalls
from governance.decisions import selectors as decision_selectors
from governance.decisions.public import decision_list, decision_records
from governance.decisions.public import presenters as decision_presenters
from governance.models import Decision
from governance.ui.public.pages import Content, public_page, render_content
from signpost.exports import csv_export, letterhead
from signpost.resources import package_path

COLUMNS = ["id", "title", "body", "meeting_date", "outcome", "adopted", "page_url", "fingerprint", "record", "notice"]


@public_page(*decision_list.FILTERS, "page")
def register(**query: str) -> Content:
    return render_content("governance/decisions/index.html", {"register": decision_list.build_page(query)})


@require_safe
def register_json(request: HttpRequest) -> JsonResponse:
    """Return a page of the register as JSON."""
    page = decision_list.build_page(request.GET)
    records = decision_records.public_summaries(page.decisions)
    data = {"total": page.total, "page": page.page, "pages": page.pages, "decisions": records}
    in_part = [decision_records.public_part(partly_public) for partly_public, _ in page.in_part]
    return JsonResponse(data | ({"in_part": in_part} if in_part else {}))


@require_safe
def register_csv(request: HttpRequest) -> HttpResponse:
    """Return the whole filtered register as CSV."""
    mark = letterhead.get_letterhead(request).mark
    columns = [*COLUMNS, "note"] if mark else COLUMNS
    in_part = map(decision_records.public_part, decision_list.filter_partly_public(request.GET))
    rows = (
        [
            *(summary.get(name, "") for name in COLUMNS[:-1]),
            " ".join(filter(None, (summary.get("ground"), *summary.get("notice", ())))),
            *([mark] if mark else []),
        ]
        for summary in (*decision_records.public_summaries(decision_list.filter_public(request.GET)), *in_part)
    )
    response = HttpResponse(csv_export.to_csv(columns, rows), content_type="text/csv; charset=utf-8")
    response["Content-Disposition"] = 'attachment; filename="decisions.csv"'
    return response


def redirect_if_replaced(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
    """Redirect permanently from a re-recorded decision's URL to its replacement."""

    @wraps(view)
    def wrapper(request: HttpRequest, pk: int) -> HttpResponse:
        try:
            return view(request, pk=pk)
        except Http404:
            if (replacement := _get_replacement(pk)) and request.resolver_match:
                return redirect(f"governance:{request.resolver_match.url_name}", pk=replacement.pk, permanent=True)
            raise

    return wrapper


@redirect_if_replaced
@public_page("version")
def decision(pk: int, version: str = "") -> Content | HttpResponse:
    """Redirect to the corrected decision, unless the reader asked for the earlier record."""
    public_decision = decision_presenters.find_public_decision(pk)
    recorded = public_decision or _get_partly_public(pk)
    if recorded is None:
        raise Http404
    latest = decision_selectors.get_version_to_publish(recorded)
    if latest != recorded and version != "earlier":
        return redirect(latest)
    if public_decision is None:
        return _render_public_summary(recorded)
    page = decision_presenters.build_page(public_decision)
    context = {"page": page, "route": decision_presenters.build_route(page.edition) if page.edition else ()}
    if public_decision.is_text_correction:
        return render_content("governance/decisions/text_correction.html", context)
    return render_content("governance/decisions/decision.html", context)


def _render_public_summary(in_part: Decision) -> Content:
    context = {
        "decision": in_part,
        "part": decision_records.public_part(in_part),
        "status": [
            *decision_presenters.describe_status(follow_up.for_decision(in_part)),
            *follow_up.describe_correction(in_part),
        ],
        "redatings": correction_notes.describe_redating(in_part),
        "shortfalls": shortfalls.describe(in_part, is_private=True),
    }
    return render_content("governance/decisions/public_summary.html", context)


@require_safe
@redirect_if_replaced
def decision_json(request: HttpRequest, pk: int) -> JsonResponse:
    """Return the record with a proof against the latest checkpoint, or the one whose size is given in
    `?checkpoint=`.
    """
    size = request.GET.get("checkpoint", "")
    in_part = _get_partly_public(pk)
    record = decision_presenters.build_verifiable_record(
        in_part or _get_public_or_404(pk),
        in_part=in_part is not None,
        by_checkpoint=int(size) if _is_count(size) else None,
    )
    return JsonResponse(record)


@require_safe
def verifier(request: HttpRequest) -> FileResponse:
    """Download the standalone verification script."""
    return FileResponse(
        package_path("governance", "verify.py").open("rb"), as_attachment=True, content_type="text/x-python"
    )


@public_page()
def changes(pk: int) -> Content | HttpResponse:
    """Show the changes to the text since the same body's last decision on the edition."""
    page = decision_presenters.build_page(_get_public_or_404(pk))
    if page.difference is None:
        return redirect(page.decision)
    if page.decision.is_text_correction:
        return redirect(page.decision, permanent=True)
    return render_content("governance/decisions/changes.html", {"page": page})


@redirect_if_replaced
@public_page()
def text(pk: int) -> Content | HttpResponse:
    """Show the decided text, rendered only from its snapshot."""
    public_decision = _get_public_or_404(pk)
    context = {
        "decision": public_decision,
        "pin": public_decision.pin,
        "corrections": decision_presenters.list_corrections(public_decision),
    }
    return render_content("governance/decisions/text.html", context)


def _is_count(text: str) -> bool:
    """Return whether the text is a possible ledger size."""
    return text.isascii() and text.isdecimal() and len(text) <= 18


def _get_partly_public(pk: int) -> Decision | None:
    return Decision.records.open_in_part().filter(pk=pk).first()


def _get_replacement(pk: int) -> Decision | None:
    """Return the latest replacement of a published decision, if it has a public page."""
    first = last = Decision.records.published().filter(pk=pk).first()
    while replacement := last and Decision.records.filter(replaces=last).first():
        last = replacement
    return last if last and last != first and last.has_public_page else None


def _get_public_or_404(pk: int) -> Decision:
    """Return the public decision. One that has been re-recorded is no longer public."""
    public_decision = decision_presenters.find_public_decision(pk)
    if public_decision is None:
        raise Http404
    return public_decision
