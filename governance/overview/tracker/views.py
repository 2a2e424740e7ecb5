"""The tracker, which the menu calls Strategies and plans, and its Excel workbook."""

from datetime import date

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.utils.http import content_disposition_header

from governance.approvals.prior_approvals.permissions import validate_any_lead
from governance.documents.drafting.actions import list_adoptable_pages, validate_start
from governance.models import Body
from governance.overview.tracker.late import LateItem
from governance.overview.tracker.overview import Entry, Overview, build_overview
from governance.overview.tracker.presenters import Row
from governance.ui.base import get_blocking_errors, get_current_person, read_only_view, render_admin
from signpost.dates import format_date
from signpost.exports import to_xlsx
from signpost.exports.to_xlsx import MEDIA_TYPE

_COLUMNS = {
    "Document": 44,
    "Stage": 48,
    "Waiting for": 40,
    "Next meeting": 36,
    "Days late": 12,
    "Next review": 20,
    "Versions": 10,
}
_LATE_COLUMNS = {"Type": 22, "What is late": 60, "Who has it": 36, "Days late": 12, "Document": 36, "Note": 40}
_LATE_FILL = "F6B9B3"


class BoardForm(forms.Form):
    board = forms.ModelChoiceField(
        Body.objects.all(),
        required=False,
        empty_label="All boards",
        error_messages={"invalid_choice": "That board was not found, so every document is shown."},
    )


@read_only_view
def tracker(request: HttpRequest) -> HttpResponse:
    """Show one row for each document, and all that is late. `?board=` filters, and `?export=xlsx` downloads."""
    today = timezone.localdate()
    form = BoardForm(request.GET)
    board = form.cleaned_data["board"] if form.is_valid() else None
    overview = build_overview(request.user, today, board)
    subtitle = _build_subtitle(overview, board, today)
    if request.GET.get("export") == "xlsx" and form.is_valid():
        disposition = content_disposition_header(True, f"strategies-and-plans-{today}.xlsx")
        workbook = _build_workbook(overview, subtitle)
        return HttpResponse(workbook, content_type=MEDIA_TYPE, headers={"Content-Disposition": disposition})

    can_start = not validate_start(user=request.user)
    return render_admin(
        request,
        "governance/admin/overview/tracker/index.html",
        "Strategies and plans",
        form=form,
        board=board,
        overview=overview,
        rows=[entry.row for entry in overview.entries],
        subtitle=subtitle,
        can_start=can_start,
        can_add=not get_blocking_errors(validate_any_lead, by=get_current_person(request)),
        adoptable_pages=list_adoptable_pages(request.user) if can_start else [],
    )


def _build_subtitle(overview: Overview, board: Body | None, today: date) -> str:
    """Return the line under the title of a printed or exported copy."""
    subtitle = f"{board or 'All boards'}, {format_date(today)}. {overview.count_text}."
    if overview.has_exempt:
        return f"{subtitle} Not for publication: includes exempt items."
    return subtitle


@read_only_view
def redirect_to_tracker(request: HttpRequest) -> HttpResponse:
    return redirect(reverse("governance_admin:editions", query=request.GET))


def _build_workbook(overview: Overview, subtitle: str) -> bytes:
    cells = [_list_cells(entry) for entry in overview.entries]
    late_cells = [_list_late_cells(item, entry.row.title) for entry in overview.entries for item in entry.items]
    late_cells += [_list_late_cells(item, "") for item in overview.others]
    sheets = [
        to_xlsx.Worksheet("Tracker", _COLUMNS, cells, if_empty="There are no strategies or plans."),
        to_xlsx.Worksheet("Late", _LATE_COLUMNS, late_cells, if_empty="Nothing is late."),
    ]
    return to_xlsx.to_xlsx("Strategies and plans", subtitle, sheets)


def _list_cells(entry: Entry) -> to_xlsx.Row:
    row = entry.row
    return [
        f"{row.title} (exempt)" if row.is_exempt else row.title,
        _describe_stage(row),
        _describe_wait(entry),
        _describe_meeting(row),
        to_xlsx.Cell(entry.days_late, fill=_LATE_FILL if entry.days_late else ""),
        row.review_date or "None",
        row.edition_count,
    ]


def _list_late_cells(item: LateItem, document: str) -> to_xlsx.Row:
    what = f"{item.what} (exempt)" if item.is_exempt else item.what
    return [item.kind.value, what, item.who, item.days, document, item.note]


def _describe_stage(row: Row) -> str:
    if not row.position:
        return row.stage
    route = " > ".join(stage.title for stage in row.route)
    return f"{row.stage}\n{row.position}: {route}"


def _describe_wait(entry: Entry) -> str:
    lines = [entry.row.step.waits_for, entry.row.names, entry.step_text]
    if entry.listed or entry.actions:
        lines.append(f"{len(entry.items)} late: see the Late sheet")
    return "\n".join(filter(None, lines)) or "Nobody"


def _describe_meeting(row: Row) -> str:
    meeting = row.meeting
    if meeting is None:
        return "None"
    if meeting.day is None:
        return f"No date set\n{meeting.board}"
    note = "" if meeting.is_booked else " (not on agenda)"
    return f"{format_date(meeting.day)}{note}\n{meeting.board}"
