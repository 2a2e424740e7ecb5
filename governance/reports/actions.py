"""Save, send and remove reports, attach a report to an agenda item, and record an inspection pack."""

import hashlib
from datetime import date
from typing import Any

from django.core.files.base import ContentFile
from django.urls import reverse
from django.utils import timezone

from governance import verify
from governance.core import emails, permissions
from governance.core.files import actions as file_actions
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor, actor_reference
from governance.exceptions import ActionError, raise_if_errors
from governance.meetings import papers
from governance.meetings.actions import papers as paper_actions
from governance.models import AgendaItem, BoardReport, LedgerEntry, Paper, Person, PlanAmendment, Post, ReportParagraph
from governance.plan import selectors as plan_selectors
from governance.reports import annex, briefing_note, formats, selectors, status_changes
from governance.reports.note.paragraphs import GeneratedParagraph
from governance.rules import attendance
from signpost.dates import format_date
from signpost.errors import ErrorDetail
from signpost.exports.letterhead import get_letterhead
from signpost.exports.outline import Outline, Sources

# The narrative that each kind of report must have, with the error for leaving it out.
REQUIRED: dict[str, dict[str, str]] = {
    BoardReport.Kind.BRIEFING_NOTE: {
        "title": "Enter the subject.",
        "purpose": "Enter the purpose of the note.",
        "recommendations": "Enter the recommendations.",
        "health_inequalities": "Enter the health inequalities impact. If there is none, say so.",
    },
    BoardReport.Kind.HIGHLIGHT: {"title": "Enter the subject."},
}


def save_report(*, report: BoardReport, by: Actor) -> BoardReport:
    """Save a new or edited report."""
    with chain.write_transaction():
        raise_if_errors(validate_report(report=report, by=by))
        if report.sent_on and not BoardReport.objects.filter(pk=report.pk, body=report.body).exists():
            report.sent_on = None  # the new board's clerk has not been sent it
            report.attached_on = None
        if report.round and _has_new_scope(report):
            report.prepared_on = min(report.as_at, timezone.localdate())
            report.plan = plan_selectors.version_in_force(report.round.year)
            report.last_amendment_id = PlanAmendment.objects.values_list("pk", flat=True).last() or 0
        return chain.save_with_entry(report, action="report.changed" if report.pk else "report.created", by=by)


def validate_report(*, report: BoardReport, by: Actor) -> list[str]:
    missing = [
        ErrorDetail(error, code=f"{name}_required")
        for name, error in REQUIRED[report.kind].items()
        if not getattr(report, name).strip()
    ]
    return permissions.validate_partnership_officer(by) + missing + _validate_scope(report)


def _validate_scope(report: BoardReport) -> list[str]:
    year = report.round.year if report.round else report.plan
    if year and not plan_selectors.revisions_of(year, report.as_at):
        return [ErrorDetail("That plan was not approved and public on the report’s date.", code="plan_not_public")]
    if report.round is None:
        return []
    if (closed_on := report.round.closed_on) and report.as_at < closed_on and _has_new_scope(report):
        message = f"That round closed on {format_date(closed_on)}. Choose a later date or an earlier round."
        return [ErrorDetail(message, code="dated_before_round")]
    if set(report.indicator_ids) - {measure.indicator_id for measure in selectors.measures(report.round.year)}:
        return [ErrorDetail("A report on a round can chart only the plan’s measures.", code="chart_not_a_measure")]
    return []


def _has_new_scope(report: BoardReport) -> bool:
    """Return whether the report is new, or has another round or date. Editing its text brings nothing else into it."""
    return not BoardReport.objects.filter(pk=report.pk, round=report.round, as_at=report.as_at).exists()


def edit_paragraph(
    *, report: BoardReport, paragraph: GeneratedParagraph, text: str = "", is_left_out: bool = False, by: Actor
) -> ReportParagraph:
    """Reword a generated paragraph or leave it out. With no `text`, or the generated text, it follows the facts."""
    with chain.write_transaction():
        raise_if_errors(permissions.validate_partnership_officer(by))
        key = {"report_id": report.pk, "code": paragraph.code}
        row = ReportParagraph.objects.filter(**key).first() or ReportParagraph(**key)
        row.text = "" if text.splitlines() == paragraph.text.splitlines() else text
        row.is_left_out = is_left_out
        if not (row.pk and is_left_out):  # leaving wording out does not confirm it
            row.fingerprint = paragraph.fingerprint
        return chain.save_with_entry(row, action="reportparagraph.changed", by=by)


def remove_report(*, report: BoardReport, by: Actor) -> BoardReport:
    """Take a report off the list. Copies that were attached to agenda items stay."""
    with chain.write_transaction():
        raise_if_errors(permissions.validate_partnership_officer(by))
        report = BoardReport.objects.get(pk=report.pk)
        report.is_removed = True
        return chain.save_with_entry(report, action="report.removed", by=by)


def send_note(*, report: BoardReport, by: Person) -> BoardReport:
    """Ask the clerk of the note's board to attach it to an agenda item."""
    with chain.write_transaction():
        report = BoardReport.objects.get(pk=report.pk)
        raise_if_errors(validate_sending(report=report, by=by) or _validate_wording(report, report.as_at))
        report.sent_on = timezone.localdate()
        report.attached_on = None
        chain.save_with_entry(report, action="report.sent", by=by)
        subject = f"{emails.quote_name(report, 'A briefing note')} is ready for the {report.body}"
        url = emails.absolute_url(reverse("governance_reports:detail", args=[report.pk]))
        message = f"{subject}. As its clerk, read the note and attach it to an agenda item:\n\n{url}"
        emails.notify(_list_clerks(report), subject, message)
        return report


def validate_sending(*, report: BoardReport, by: Person) -> list[str]:
    errors = permissions.validate_partnership_officer(by)
    if report.kind != BoardReport.Kind.BRIEFING_NOTE:
        errors.append(ErrorDetail("Only a briefing note can be sent to the clerk.", code="not_a_note"))
    elif report.is_with_clerk:
        errors.append(ErrorDetail("This note is already with the clerk.", code="already_sent"))
    elif report.body.is_recorded_elsewhere or not _list_clerks(report):
        message = f"No clerk prepares the agendas of the {report.body} here. Download the note and send it yourself."
        errors.append(ErrorDetail(message, code="no_clerk"))
    return errors


def _list_clerks(report: BoardReport) -> list[Person]:
    return list(permissions.holders(post=Post.CLERK, body=report.body, on=timezone.localdate()))


def render_paper(outline: Outline) -> tuple[str, bytes]:
    """Return the extension and content of a file for an agenda."""
    extension = formats.paper_extension()
    try:
        return extension, formats.render(outline, get_letterhead(None), extension)
    except formats.FormatError as error:
        raise ActionError([ErrorDetail(str(error), code="cannot_render")]) from error


def attach_note(*, report: BoardReport, **options: Any) -> Paper:
    """Render a briefing note as at its own date, and make it a paper. `options` are those of `attach_outline`."""
    return attach_outline(outline=briefing_note.build(report, report.as_at), report=report, **options)


def attach_outline(*, outline: Outline, title: str = "", **options: Any) -> Paper:
    """Render a report and pass it to `attach_report`, with `options`."""
    extension, data = render_paper(outline)
    title = title or f"{outline.title}: {outline.subtitle}"[:255]
    name = f"{outline.file_name}.{extension}"
    return attach_report(title=title, name=name, data=data, sources=outline.sources, **options)


def attach_report(
    *,
    agenda_item: AgendaItem,
    title: str,
    name: str,
    data: bytes,
    sources: Sources,
    by: Person,
    report: BoardReport | None = None,
    as_at: date | None = None,
    is_background: bool = False,
) -> Paper:
    """Store a rendered report and make it a paper for the item. Later changes to the data do not alter the paper.

    Pass `report`, and the date that it was rendered as at, so that the next highlight report starts where it ended.
    Its exempt annex, if it has one, follows it as a private paper, unless another board could then read it.
    """
    if report and report.kind == BoardReport.Kind.BRIEFING_NOTE:
        raise_if_errors(_validate_wording(report, as_at or report.as_at))
    annex_file = _render_annex(report, as_at or report.as_at, agenda_item) if report else None
    with chain.write_transaction():
        raise_if_errors(paper_actions.validate_paper(agenda_item=agenda_item, by=by, title=title))
        if report and report.kind == BoardReport.Kind.HIGHLIGHT:
            _record_issue(BoardReport.objects.get(pk=report.pk), as_at or report.as_at, by)
        elif report:
            _record_attached(BoardReport.objects.get(pk=report.pk), agenda_item, by)
        file = file_actions.store_file(name=name, data=data, by=by)
        paper = paper_actions.attach_paper(
            agenda_item=agenda_item, title=title, file=file, is_background=is_background, by=by
        )
        for kind, pk in sorted(sources):
            paper.sources.create(**{f"{kind}_id": pk})
        if annex_file:
            _attach_annex(annex_file, paper, by)
        return paper


def _render_annex(report: BoardReport, as_at: date, agenda_item: AgendaItem) -> ContentFile | None:
    if annex.validate_item(report, agenda_item):
        return None
    outline = annex.build(report, as_at)
    if outline is None:
        return None
    extension, data = render_paper(outline)
    return ContentFile(data, name=f"{outline.file_name}.{extension}")


def _attach_annex(annex_file: ContentFile, report_paper: Paper, by: Person) -> None:
    item = report_paper.agenda_item
    data = annex_file.read()
    on_item = papers.current_papers(item.meeting).filter(agenda_item=item)
    if on_item.filter(file__sha256=hashlib.sha256(data).hexdigest()).exists():
        return  # the report was reworded and attached again, with the same figures
    privacy = annex.get_privacy(item.meeting.body, attendance.day_of(item.meeting))
    paper_actions.attach_paper(
        agenda_item=item,
        title=f"{annex.TITLE} to “{report_paper.title[:230]}”",
        file=file_actions.store_file(name=str(annex_file.name), data=data, by=by),
        access=privacy.access,
        is_background=report_paper.is_background,
        is_exempt_annex=True,
        by=by,
    )


def record_inspection_pack(*, fingerprint: str, by: Actor) -> LedgerEntry:
    """Record the hash of a pack's file list."""
    with chain.write_transaction():
        number = LedgerEntry.objects.filter(action=verify.PACK_ACTION).count() + 1
        payload = {"file_list_sha256": fingerprint}
        return chain.append(
            actor=actor_reference(by), action=verify.PACK_ACTION, subject=f"inspectionpack:{number}", payload=payload
        )


def _validate_wording(report: BoardReport, as_at: date) -> list[str]:
    return [
        ErrorDetail(
            f"The facts have changed since “{paragraph.label}” was reworded. Check it first.", code="stale_wording"
        )
        for paragraph in briefing_note.list_paragraphs(report, as_at)
        if paragraph.is_stale
    ]


def _record_attached(note: BoardReport, agenda_item: AgendaItem, by: Person) -> None:
    """End the clerk's task. A copy for another board does not."""
    if note.is_with_clerk and note.body_id == agenda_item.meeting.body_id:
        note.attached_on = timezone.localdate()
        chain.save_with_entry(note, action="report.attached", by=by)


def _record_issue(report: BoardReport, as_at: date, by: Person) -> None:
    """Without rounds, a report that has a successor is already closed, so attaching it again changes nothing."""
    if report.round_id or not status_changes.later_reports(report, report.as_at).exists():
        report.as_at = as_at
        chain.save_with_entry(report, action="report.attached", by=by)
