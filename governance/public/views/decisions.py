"""The public register of decisions, each decision, and exactly the text it decided."""

from collections.abc import Callable
from functools import wraps

from django.http import FileResponse, Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_safe

from governance.decisions import shortfalls
from governance.exports import letterhead
from governance.lib import csv_export
from governance.models import Decision
from governance.public import selectors as public_selectors
from governance.public.presenters import decision as decision_presenters
from governance.public.presenters import decision_list
from signpost.resources import package_path

COLUMNS = ["id", "title", "body", "meeting_date", "outcome", "adopted", "page_url", "fingerprint", "record", "notice"]


@require_safe
def register(request: HttpRequest) -> HttpResponse:
    return render(request, "governance/decisions/index.html", {"register": decision_list.page(request.GET)})


@require_safe
def register_json(request: HttpRequest) -> JsonResponse:
    """The same page of the register for another program."""
    page = decision_list.page(request.GET)
    records = public_selectors.public_summaries(page.decisions)
    found = {"total": page.total, "page": page.page, "pages": page.pages, "decisions": records}
    in_part = [public_selectors.public_part(each) for each, _ in page.in_part]
    return JsonResponse(found | ({"in_part": in_part} if in_part else {}))


@require_safe
def register_csv(request: HttpRequest) -> HttpResponse:
    """The whole register, filtered as the page is, for a spreadsheet."""
    mark = letterhead.of(request).mark
    columns = [*COLUMNS, "note"] if mark else COLUMNS
    in_part = map(public_selectors.public_part, decision_list.found_in_part(request.GET))
    rows = (
        [
            *(summary.get(name, "") for name in COLUMNS[:-1]),
            " ".join(filter(None, (summary.get("ground"), *summary.get("notice", ())))),
            *([mark] if mark else []),
        ]
        for summary in (*public_selectors.public_summaries(decision_list.found(request.GET)), *in_part)
    )
    response = HttpResponse(csv_export.written(columns, rows), content_type="text/csv; charset=utf-8")
    response["Content-Disposition"] = 'attachment; filename="decisions.csv"'
    return response


def leads_on(view: Callable[[HttpRequest, int], HttpResponse]) -> Callable[[HttpRequest, int], HttpResponse]:
    """The address of a draft that its recorder replaced leads to the entry that took its place."""

    @wraps(view)
    def shown(request: HttpRequest, pk: int) -> HttpResponse:
        try:
            return view(request, pk)
        except Http404:
            if (anew := _recorded_anew(pk)) and request.resolver_match:
                return redirect(f"governance:{request.resolver_match.url_name}", pk=anew.pk, permanent=True)
            raise

    return shown


@require_safe
@leads_on
def decision(request: HttpRequest, pk: int) -> HttpResponse:
    if in_part := _in_part(pk):
        context = {
            "decision": in_part,
            "part": public_selectors.public_part(in_part),
            "shortfalls": shortfalls.describe(in_part, is_private=True),
        }
        return render(request, "governance/decisions/public_summary.html", context)
    found = decision_presenters.read(_public(pk))
    route = public_selectors.route_of(found.edition) if found.edition else ()
    record = public_selectors.public_record(found.decision, found.aftermath, found.reading)
    context = {"page": found, "route": route, "record": record}
    return render(request, "governance/decisions/decision.html", context)


@require_safe
@leads_on
def decision_json(request: HttpRequest, pk: int) -> JsonResponse:
    """The record that proves itself: by the newest checkpoint, or with `?checkpoint=` by the one over so many entries."""
    held, in_part = request.GET.get("checkpoint", ""), _in_part(pk)
    record = decision_presenters.proven_record(
        in_part or _public(pk), in_part=in_part is not None, by_checkpoint=int(held) if _is_count(held) else None
    )
    return JsonResponse(record)


@require_safe
def verifier(request: HttpRequest) -> FileResponse:
    """The program with which anyone checks a record, to be kept."""
    return FileResponse(
        package_path("governance", "verify.py").open("rb"), as_attachment=True, content_type="text/x-python"
    )


@require_safe
def changes(request: HttpRequest, pk: int) -> HttpResponse:
    """What changed in the text since the same body's own last decision on the edition."""
    found = decision_presenters.read(_public(pk))
    if found.difference is None:
        raise Http404
    return render(request, "governance/decisions/changes.html", {"page": found})


@require_safe
@leads_on
def text(request: HttpRequest, pk: int) -> HttpResponse:
    """The text that was decided, from its pin alone."""
    found = _public(pk)
    return render(request, "governance/decisions/text.html", {"decision": found, "pin": found.pin})


def _is_count(text: str) -> bool:
    """Whether it is a number that a ledger could have reached."""
    return text.isascii() and text.isdecimal() and len(text) <= 18


def _in_part(pk: int) -> Decision | None:
    """The decision with that number, taken in private, with what anyone may read of it."""
    return Decision.objects.open_in_part().filter(pk=pk).first()


def _recorded_anew(pk: int) -> Decision | None:
    """What replaced the decision with that number last, if anyone may read it."""
    first = last = Decision.objects.filter(pk=pk).first()
    while anew := last and Decision.objects.filter(replaces=last).first():
        last = anew
    return last if last and last != first and last.has_public_page else None


def _public(pk: int) -> Decision:
    """The decision with that number; one that was recorded anew is no longer shown."""
    found = decision_list.public_decisions().filter(pk=pk).first()
    if found is None:
        raise Http404
    return found
