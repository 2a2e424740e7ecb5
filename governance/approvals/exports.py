"""The committee report that introduces a submitted draft to a board.

It is passed on to other people, so build it inside `as_the_public()`, whoever asks for it.
"""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime

from django.db.models import Prefetch, Q
from django.template.defaultfilters import pluralize
from django.utils import timezone
from django.utils.text import capfirst

from governance.coproduction import exports as coproduction_exports
from governance.coproduction import selectors as coproduction_selectors
from governance.coproduction.comments import Tally, take_tally
from governance.core.files import snapshot_html
from governance.core.ledger import verification
from governance.core.redaction import report_files
from governance.decisions import follow_up
from governance.documents import implications, text_diff
from governance.documents.text_diff import Difference
from governance.evidence.changes import ShownEvidence, describe_findings, describe_ratings, take_evidence
from governance.meetings import papers
from governance.meetings.draft_papers import selectors as draft_papers
from governance.meetings.exports import formatting
from governance.models import (
    AgendaItem,
    Condition,
    CoverNote,
    Decision,
    Edition,
    Engagement,
    KeptFile,
    Paper,
    Pin,
    PinnedFile,
    RouteStage,
    Submission,
    Workshop,
)
from governance.models.decisions.decision import DecisionQuerySet
from governance.models.hiding.reader import stored_value
from governance.plan import target_checks
from governance.plan.exports import dropped_actions
from governance.rules import exempt_information
from governance.states import ConditionState, Outcome
from signpost.comparison.outline import tabulate_changes
from signpost.dates import format_date, format_weekday_date
from signpost.exports.outline import Bullets, Outline, Paragraph, Part, paragraphs, parse_text

_PURPOSES: dict[str, str] = {RouteStage.Purpose.ENDORSE: "for endorsement", RouteStage.Purpose.NOTE: "to note"}


@dataclass(frozen=True, slots=True)
class _Report:
    """The facts that come from the agenda paper if there is one, and otherwise from the submission."""

    submission: Submission
    pin: Pin
    title: str
    meeting_on: date | None
    # Engagement and sign-offs after this date are left out.
    as_at: date
    recommendation: str
    statements: list[implications.Line]
    # The changes since this board last considered the draft.
    difference: Difference | None
    since_stage_before: Difference | None
    # Why the report is private. Empty if it is public.
    ground: str
    supporting: draft_papers.BoardPapers
    # Answers are given as they were at this time, when the tally was taken.
    issued_at: datetime
    tally: Tally | None
    evidence: ShownEvidence | None
    presented_by: str = ""

    @property
    def edition(self) -> Edition:
        return self.submission.passage.edition


def for_submission(submission: Submission) -> Outline:
    """Return the report on a submission that has a snapshot, whether or not it is on an agenda in Signpost."""
    item = draft_papers.find_item(submission)
    paper = draft_papers.find_draft_paper(item)
    if paper and (outline := for_paper(paper)):
        return outline
    pin = submission.pin
    assert pin is not None
    meeting_on = timezone.localdate(item.meeting.starts_at) if item else None
    today = timezone.localdate()
    own_decisions = _get_earlier_decisions(submission, meeting_on).open().filter(body=submission.body_id)
    sent_at = draft_papers.get_issue_time(item)
    report = _Report(
        submission=submission,
        pin=pin,
        title=pin.title,
        meeting_on=meeting_on,
        as_at=min(meeting_on or today, today),
        recommendation=submission.recommendation,
        statements=implications.for_papers(submission.passage.edition, submission.body),
        difference=text_diff.since_last(text_diff.exclude_sign_offs(own_decisions), pin),
        since_stage_before=papers.compare_with_stage_before(submission),
        ground=exempt_information.describe_ground(submission),
        supporting=draft_papers.for_submission(submission),
        issued_at=sent_at or timezone.now(),
        tally=_get_tally(submission, item if sent_at else None),
        evidence=_get_evidence(submission, item if sent_at else None),
    )
    return _build(report)


def for_paper(paper: Paper, *, with_checkpoint: bool = True) -> Outline | None:
    """Return the report for an agenda pack, or None unless the paper is a submitted draft that may be printed."""
    item = paper.agenda_item
    if paper.pin is None or item.submission is None or papers.is_taken_down(paper):
        return None
    meeting_on = timezone.localdate(paper.meeting.starts_at)
    ground = ""
    if exempt_information.is_private_paper(paper):
        ground = exempt_information.describe_ground(item) or "Not open to the public."
    report = _Report(
        submission=item.submission,
        pin=paper.pin,
        title=paper.title,
        meeting_on=meeting_on,
        as_at=min(meeting_on, timezone.localdate(paper.published_at)),
        recommendation="This item has been withdrawn." if item.is_withdrawn else item.recommendation,
        statements=implications.before_meeting(paper.meeting, item.submission.passage.edition),
        difference=papers.difference(paper),
        since_stage_before=papers.compare_with_stage_before(item.submission, paper),
        ground=ground,
        supporting=draft_papers.for_paper(paper, item.submission),
        issued_at=paper.published_at or timezone.now(),
        tally=_get_tally(item.submission, paper if paper.published_at else None),
        evidence=_get_evidence(item.submission, paper if paper.published_at else None),
        presented_by=item.presented_by,
    )
    return _build(report, with_checkpoint=with_checkpoint)


def get_attachment_name(file: KeptFile | PinnedFile) -> str:
    return "Withheld" if report_files.is_withheld(file) else file.name


def _get_tally(submission: Submission, issued: Paper | AgendaItem | None) -> Tally | None:
    return issued.comment_tally if issued else take_tally(submission.passage.edition)


def _get_evidence(submission: Submission, issued: Paper | AgendaItem | None) -> ShownEvidence | None:
    return issued.evidence_shown if issued else take_evidence(submission)


def _build(report: _Report, *, with_checkpoint: bool = True) -> Outline:
    body = report.submission.body.name_on(report.meeting_on or report.as_at)
    overseer = report.edition.document.overseen_by.name_on(report.as_at)
    day = format_weekday_date(report.meeting_on) if report.meeting_on else "To be confirmed"
    note = report.supporting.note or CoverNote()
    sections: dict[str, list[Part]] = {
        "Purpose of the report": [*_purpose(report, body)],
        "Recommendation": [*parse_text(report.recommendation)],
        "Background": [*paragraphs(note.background)],
        "Key findings": [*describe_findings(report.evidence)],
        "Changes to the ratings": [*describe_ratings(report.pin, report.evidence)],
        "Earlier decisions": [*_earlier_decisions(report)],
        f"Changes since the {body} last considered it": [*_changes(report.difference)],
        "Changes since the stage before": [*_changes_since_stage_before(report)],
        "Actions not carried over": [*dropped_actions.describe(report.pin)],
        "Targets": [*target_checks.tabulate_for_board(report.pin)],
        "Consultation and co-production": [*_coproduction(report)] or [Paragraph("None has been recorded.")],
        "Implications": [*_implications(report.statements)] or [Paragraph("None have been recorded.")],
        "Appendices": [*_appendices(report)],
    }
    parts: tuple[Part, ...] = (
        Paragraph(body, "To"),
        Paragraph(day, "Date"),
        Paragraph(report.presented_by or f"Lead officer, {overseer}", "From"),
        *paragraphs(note.contact, label="Contact officer"),
        *paragraphs(report.supporting.note_change, label="Note"),
        *formatting.number_sections(sections),
    )
    if with_checkpoint:
        parts = (*parts, verification.fingerprint(report.pin))
    marking = exempt_information.NOT_FOR_PUBLICATION if report.ground else ""
    return Outline("Cover report", report.title, parts, report.ground, marking=marking)


def _purpose(report: _Report, body: str) -> Iterator[Part]:
    submission = report.submission
    stages = {stage["number"]: stage for stage in submission.passage.stages}
    purpose = stages.get(submission.stage, {}).get("purpose", "")
    yield Paragraph(f"This report presents “{report.title}” to the {body} {_PURPOSES.get(purpose, 'for decision')}.")
    later = [stage["body_name"] for number, stage in stages.items() if number > submission.stage]
    if later:
        yield Paragraph(f"It is then due to go to the {', then the '.join(later)}.")
    yield from paragraphs(get_summary(report.pin), label="Summary of the draft")


def get_summary(pin: Pin) -> str:
    """Return the summary as submitted, unless the snapshot has been redacted."""
    if pin.is_withheld or pin.html != stored_value(pin, "html"):
        return ""
    try:
        return str(json.loads(pin.content).get("summary", ""))
    except ValueError:  # erased or damaged
        return ""


def _get_earlier_decisions(submission: Submission, meeting_on: date | None) -> DecisionQuerySet:
    """Return the decisions at earlier stages and in earlier rounds, and this board's earlier deferrals."""
    deferred = Q(submission=submission, outcome=Outcome.DEFERRED, current__decided_on__lt=meeting_on or date.max)
    earlier = Q(submission__passage__edition=submission.passage.edition_id, submission__lt=submission.pk)
    return Decision.records.filter(deferred | earlier).confirmed_or_imported()


def _earlier_decisions(report: _Report) -> Iterator[Part]:
    earlier = _get_earlier_decisions(report.submission, report.meeting_on)
    if not earlier.exists():  # far quicker than the full query
        return
    decisions = (
        earlier.latest_versions()
        .exclude_voided()
        .filter(kind__in=(Decision.Kind.RESOLUTION, Decision.Kind.CORRECTION))
        .select_related("body", "agenda_item")
        .prefetch_related(Prefetch("conditions", Condition.objects.select_related("discharge__current")))
    )
    for decision in sorted(decisions, key=lambda decision: decision.original.pk):
        yield from _decision(decision, report.as_at)


def _decision(decision: Decision, as_at: date) -> Iterator[Part]:
    """Yield a decision. A private one gets only its public summary, because this report has other readers."""
    # A correction made at a later meeting has that meeting's date, and its reasons are for correcting.
    taken = decision if decision.is_direct_correction else decision.original
    label = ", ".join(filter(None, (taken.body_name, taken.date_text)))
    sentences = [f"{decision.get_outcome_display()}."]
    if decision.taken_back:
        sentences.append(f"{capfirst(decision.taken_back)}.")
    sentences += follow_up.describe_correction(decision)
    if exempt_information.is_private_decision(decision):
        sentences.append("This decision was taken in private.")
        lines = [decision.public_wording]
    else:
        lines = [f"{decision.wording_heading}: {decision.wording}"] if decision.wording else []
        if decision.reasons and taken == decision:
            lines.append(f"Reasons: {decision.reasons}")
        lines += [_condition(condition, as_at) for condition in decision.conditions.all()]
    yield Paragraph(" ".join(sentences), label)
    if any(lines):
        yield Bullets(tuple(" ".join(line.split()) for line in lines))


def _condition(condition: Condition, as_at: date) -> str:
    name = f"Condition {condition.number}"
    if condition.state == ConditionState.LAPSED:
        return f"{name} (lapsed): {condition.text}"
    if condition.state == ConditionState.MET and condition.discharge:
        met_on = condition.discharge.decided_on
        if met_on and met_on <= as_at:
            return f"{name} (met on {format_date(met_on)}): {condition.text}"
    return f"{name} (not met): {formatting.format_condition(condition)}"


def _changes(difference: Difference | None) -> Iterator[Part]:
    if difference:
        yield Paragraph(difference.sentence)
        yield from tabulate_changes(difference.sections)


def _changes_since_stage_before(report: _Report) -> Iterator[Part]:
    difference = report.since_stage_before
    if difference is None:
        return
    label = "Compared with the text at the partnership workshop"
    if decision := difference.since:
        taken = decision if decision.is_direct_correction else decision.original
        label = f"Compared with the text that the {taken.body_name} considered on {taken.date_text}"
    yield Paragraph(difference.sentence, label)
    if difference.changed and report.difference and report.difference.changed == difference.changed:
        yield Paragraph("These are the changes listed in the section above.")
    else:
        yield from tabulate_changes(difference.sections)


def _coproduction(report: _Report) -> Iterator[Part]:
    if report.ground or coproduction_selectors.reportable_editions().contains(report.edition):
        if report.tally:
            yield from coproduction_exports.summarise(report.tally)
        yield from coproduction_exports.tabulate_answers(report.edition, report.issued_at, report.tally)
        yield from _workshop(report.edition, report.as_at)
        yield from _consultations(report.edition, report.as_at)
        yield from _engagement(report)
    else:
        yield Paragraph("The co-production record is not public, because a board takes this draft in private.")
    if gap := coproduction_selectors.get_gap(report.submission):
        yield Paragraph(f"{gap.summary} Reason: {gap.reason}", "Stakeholder groups")


def _workshop(edition: Edition, as_at: date) -> Iterator[Part]:
    for workshop in edition.workshops.filter(state=Workshop.State.COMPLETED, held_on__lte=as_at):
        yield Paragraph(f"A partnership workshop on {format_date(workshop.held_on)} agreed these shared priorities:")
        yield Bullets(tuple(workshop.priority_list))
        yield from paragraphs("; ".join(workshop.organisation_list), label="Organisations that attended")


def _consultations(edition: Edition, as_at: date) -> Iterator[Part]:
    opened = edition.consultations.filter(is_private=False, cancelled_on=None, opens_on__lte=as_at)
    for consultation in opened.order_by("opens_on"):
        verb = "ran" if consultation.closes_on < as_at else "runs"
        text = f"A public consultation {verb} from {format_date(consultation.opens_on)} to {format_date(consultation.closes_on)}."
        if consultation.results_published_on and consultation.results_published_on <= as_at:
            count = consultation.comments.counted().count()
            yield Paragraph(f"{text} It received {count:,} comment{pluralize(count)}.")
            yield from paragraphs(consultation.results, label="Results")
        else:
            yield Paragraph(text)


def _engagement(report: _Report) -> Iterator[Part]:
    engagements = coproduction_selectors.list_engagements(report.edition, report.as_at)
    if report.tally:
        engagements = [row for row in engagements if not _is_told_by_tally(row, report.tally)]
    if engagements:
        yield formatting.tabulate_engagements(engagements)


def _is_told_by_tally(engagement: Engagement, tally: Tally) -> bool:
    """Return whether all that is known is that the group sent comments, which the report has already said."""
    is_uncounted = engagement.consultation_id is not None and engagement.number_reached is None
    return is_uncounted and engagement.group.name in tally["groups"]


def _implications(statements: list[implications.Line]) -> Iterator[Part]:
    for statement in statements:
        sign_off = f"({statement.signed_off})" if statement.signed_off else ""
        yield from paragraphs(f"{statement.text.strip()} {sign_off}", label=statement.name)


def _appendices(report: _Report) -> Iterator[Part]:
    locked_on = format_date(timezone.localdate(report.pin.pinned_at))
    lines = [f"The draft: {report.title} (text of {locked_on})"]
    for number, file in enumerate(snapshot_html.list_attachments(report.pin), start=1):
        lines.append(f"Attachment {number}: {get_attachment_name(file)}")
    for listed in report.supporting.appendices:
        line = f"Appendix: {_get_appendix_title(listed)}"
        if listed.change:
            line += f" ({listed.change})"
        lines.append(line)
    yield Bullets(tuple(lines))


def _get_appendix_title(listed: draft_papers.ListedAppendix) -> str:
    if listed.is_withheld:
        return "Withheld"
    if listed.appendix.is_private:
        return "Not for publication"
    return listed.appendix.title
