"""Public pages for meetings and their papers."""

from collections.abc import Mapping
from typing import Any

from django.core.paginator import Paginator
from django.http import FileResponse, Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.http import urlencode
from django.views.decorators.http import require_safe

from governance.coproduction import selectors as coproduction_selectors
from governance.core.files.responses import serve_file
from governance.core.ledger import corrections
from governance.decisions import selectors as decision_selectors
from governance.decisions.public.decision_list import Choice
from governance.documents import implications
from governance.meetings import papers
from governance.meetings.public import presenters as meeting_presenters
from governance.models import Body, Decision, Meeting, Paper

PAGE_SIZE = 30


@require_safe
def meetings(request: HttpRequest) -> HttpResponse:
    return render(request, "governance/meetings/index.html", _get_list_context(request.GET))


@require_safe
def meeting(request: HttpRequest, pk: int) -> HttpResponse:
    """Show a meeting. A discarded duplicate, whose `continued_as` has its business, redirects there."""
    match = Meeting.objects.select_related("body", "continued_as__body").filter(pk=pk).first()
    if match is None:
        merged = get_object_or_404(Meeting._base_manager, pk=pk, continued_as__isnull=False)
        return redirect("governance:meeting", pk=merged.continued_as_id, permanent=True)
    context = {"page": meeting_presenters.build_page(match), "corrected_on": corrections.get_corrected_on(match)}
    return render(request, "governance/meetings/meeting.html", context)


@require_safe
def paper(request: HttpRequest, pk: int, number: int) -> HttpResponse:
    """Show a published paper with its implications and outcome."""
    public_paper = _get_paper_or_404(pk, number)
    statements = implications.before_meeting(public_paper.meeting, public_paper.pin.edition) if public_paper.pin else []
    submission = public_paper.agenda_item.submission if public_paper.pin and public_paper.agenda_item else None
    recorded = Decision.records.open().exclude_replaced().filter(agenda_item=public_paper.agenda_item_id)
    decisions = decision_selectors.list_as_corrected(recorded.select_related("body", "confirmation"))
    # Prefer a confirmed decision to an unconfirmed one.
    decision = min(decisions, key=lambda decision: not decision.is_settled, default=None)
    context = {
        "paper": public_paper,
        "file": papers.public_file(public_paper),
        "implications": statements,
        "engagement_gap": coproduction_selectors.get_gap(submission) if submission else None,
        "has_coproduction": public_paper.pin and coproduction_selectors.has_public_record(public_paper.pin.edition),
        "difference": papers.difference(public_paper),
        "since_stage_before": papers.compare_with_stage_before(submission, public_paper) if submission else None,
        "standing": papers.status_label(public_paper) if decision is None else "",
        "decision": decision,
    }
    return render(request, "governance/meetings/paper.html", context)


@require_safe
def paper_file(request: HttpRequest, pk: int, number: int, name: str) -> FileResponse:
    """Serve a paper's file unchanged."""
    file = _get_paper_or_404(pk, number).file
    if file is None or file.name != name:
        raise Http404
    return serve_file(file)


def _get_paper_or_404(meeting: int, number: int) -> Paper:
    queryset = Paper.objects.public().select_related(
        "agenda_item", "meeting__body", "pin__edition__document", "file", "replaces"
    )
    return get_object_or_404(queryset, meeting=meeting, number=number)


def _get_list_context(params: Mapping[str, str]) -> dict[str, Any]:
    """Return the requested page. An unknown board or year matches nothing, and an out-of-range page is clamped."""
    chosen = {name: params.get(name, "") for name in ("body", "year")}
    meetings = Meeting.objects.select_related("body").order_by("-starts_at", "-pk")
    bodies = Body.objects.filter(pk__in=Meeting.objects.values("body")).order_by("name")
    years = [str(first.year) for first in meetings.datetimes("starts_at", "year", "DESC")]
    if slug := chosen["body"]:
        meetings = meetings.filter(body__in=[body for body in bodies if body.slug == slug])
    if year := chosen["year"]:
        meetings = meetings.filter(starts_at__year=int(year)) if year in years else meetings.none()
    filters = {name: value for name, value in chosen.items() if value}
    return {
        "page": Paginator(meetings, PAGE_SIZE).get_page(params.get("page", 1)),
        "page_url": lambda number: "?" + urlencode(filters | {"page": number}),
        "chosen": chosen,
        "bodies": [Choice(body.slug, body.name) for body in bodies],
        "years": [Choice(year, year) for year in years],
    }
