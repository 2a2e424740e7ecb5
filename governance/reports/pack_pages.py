"""The pages of an inspection pack. Call these inside `as_the_public()`."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import date

from django.db.models import Q
from django.utils import timezone

from governance.approvals.prior_approvals import selectors as prior_approvals
from governance.audit import versions
from governance.bodies import presenters as body_presenters
from governance.coproduction import selectors as coproduction_selectors
from governance.core.files import snapshot_html
from governance.documents import corrections
from governance.documents import judgements as sef_snapshot
from governance.documents.routes import public_workshops
from governance.documents.selectors import DocumentOverview
from governance.evidence import changes as evidence_changes
from governance.indicators.selectors import load_series
from governance.meetings import papers
from governance.meetings.exports import agenda, decision_notice, formatting
from governance.meetings.packs import content as pack_content
from governance.models import (
    Body,
    Consultation,
    Decision,
    Edition,
    Indicator,
    KeptFile,
    Meeting,
    Paper,
    PinnedFile,
    PlanYear,
    Terms,
    Workshop,
)
from governance.plan import measures, target_checks
from governance.plan import selectors as plan_selectors
from governance.plan.outturn.presenters import Results
from governance.reports import plan_sections, sections, selectors
from governance.rules import exempt_information, terms_of_reference
from signpost.dates import format_date
from signpost.exports.outline import Bullets, Heading, Outline, Paragraph, Part, PinnedText, Table, paragraphs

NO_FULL_TERMS = "The full terms of reference are not held on this website."
NO_MEMBERS = "No members are recorded."


def document(shelf: DocumentOverview) -> Outline:
    """Return the edition in force, with its approvals and its findings or judgements."""
    edition = shelf.in_force
    assert edition is not None
    history = [version for version in versions.list_public_versions(edition) if version.on <= shelf.on]
    parts: list[Part] = [*_versions(history), *paragraphs(sections.approvals(edition, shelf.on))]
    if edition.effective_on:
        parts.append(Paragraph(format_date(edition.effective_on), "In force from"))
    parts += paragraphs(edition.age_notice(shelf.on))
    if shelf.text:
        parts += [
            *paragraphs(corrections.describe_corrections(shelf.text)),
            PinnedText(snapshot_html.with_embedded_images(shelf.text)),
            Paragraph(shelf.text.public_fingerprint or "Withheld", "Document hash (SHA-256)"),
        ]
    else:
        if prior := prior_approvals.find_with_public_file(edition):
            parts.append(Paragraph(f"The full text is in this pack, as the attachment “{prior.file}”."))
            parts += paragraphs(prior.source_url, label="Minutes")
        else:
            parts.append(Paragraph("The full text is not held on this website."))
        parts += [*paragraphs(edition.excerpt, label="Extract"), *paragraphs(edition.source, label="Source")]
    parts += _findings(edition)
    if sef_snapshot.is_summary(edition) and (judgements := sef_snapshot.list_judgements(edition)):
        judged = tuple(
            (judgement.heading, judgement.get_rating_display(), _marked(judgement.reasons, judgement.is_invented))
            for judgement in judgements
        )
        parts.append(Table("Judgements", ("Criterion", "Judgement", "Reasons"), judged))
    return _outline(edition.title, shelf.on, [*parts, *_changes(history)])


def _findings(edition: Edition) -> Iterator[Part]:
    changes = evidence_changes.compare_findings(edition)
    rows = []
    for finding in edition.findings.filter(is_removed=False):
        detail = f"{_marked(finding.detail, finding.is_invented)} {changes.notes.get(finding.pk, '')}"
        rows.append((finding.title, detail.strip()))
    if rows:
        yield Table("Key findings", ("Finding", "Detail"), tuple(rows))
    yield from map(Paragraph, changes.removals)


def _versions(history: list[versions.Version]) -> Iterator[Part]:
    if history:
        rows = tuple((version.stage, format_date(version.on), version.who, version.summary) for version in history)
        yield Table("Versions", ("Stage", "Date", "Who", "What changed"), rows)
    if any(version.difference and version.difference.changed for version in history):
        yield Paragraph("The changes are set out at the end of this page.")


def _changes(history: list[versions.Version]) -> Iterator[Part]:
    for version in history:
        if version.difference and version.difference.changed:
            rows = tuple((change.before, change.after) for change in version.difference.changed)
            yield Table(f"What changed ({version.label})", ("Before", "After"), rows)


def _marked(text: str, is_invented: bool) -> str:
    return f"{text} (Invented example.)" if is_invented else text


def plan(year: PlanYear | None, as_at: date) -> Outline:
    if year is None:
        return _outline("Action plan", as_at, [Paragraph(sections.NO_PLAN)])
    return _outline(str(year), as_at, _plan(year, as_at))


def plan_outturn(results: Results, as_at: date) -> Outline:
    parts: list[Part] = [
        Paragraph(plan_sections.summarise_outturn(results)),
        *plan_sections.build_outturn_tables(results),
    ]
    return _outline(plan_sections.get_outturn_title(results), as_at, parts)


def _plan(year: PlanYear, as_at: date) -> Iterator[Part]:
    versions = plan_selectors.revisions_of(year, as_at)
    yield from paragraphs(year.summary)
    yield from plan_sections.approval(versions, as_at)
    yield from plan_sections.amendments("Amendments", selectors.amendments(versions, as_at))
    if ambitions := tuple(ambition.text for ambition in plan_selectors.ambitions(year)):
        yield Heading("Ambitions")
        yield Bullets(ambitions)
    by_priority = measures.for_plan(year, as_at)
    for progress in plan_selectors.priorities_with_progress(year, as_at):
        yield Heading(str(progress.priority))
        yield Paragraph(measures.describe_status(progress, by_priority), "Status")
        yield from paragraphs(progress.priority.retained_note)
        yield from paragraphs(progress.priority.description)
        yield from paragraphs(progress.priority.origin, label="Why it is a priority")
        if progress.actions:
            yield sections.actions_table(f"Actions for priority {progress.priority.number}", progress.actions)
    ordered = measures.in_order(by_priority)
    if ordered:
        yield Heading("Measures")
        previous_targets = target_checks.map_previous_targets(year, as_at)
        yield plan_sections.measures_table("Progress against targets", ordered, previous_targets)
    yield from plan_sections.charts(ordered)
    all_series = load_series([measure.indicator for measure in ordered], published_by=as_at).values()
    yield from sections.charts(
        series for series in all_series if series.has_chart and (series.benchmarks or series.comparison)
    )


def indicators(as_at: date) -> Outline:
    """Return every public indicator's definition, source and figures, whether or not a plan measures it."""
    parts: list[Part] = []
    for series in load_series(Indicator.objects.public(), as_at=as_at, published_by=as_at).values():
        indicator = series.indicator
        table = series.table
        parts += [Heading(indicator.title), *paragraphs(indicator.definition)]
        if table.rows:
            parts.append(Table("Figures, latest first", tuple(table.columns), tuple(map(tuple, table.rows))))
        else:
            parts.append(Paragraph("No figures had been published by this date."))
        parts += paragraphs(sections.sentences(sections.source_note(indicator), series.local_note, indicator.caveats))
    return _outline("Indicators", as_at, parts or [Paragraph("No indicators are public.")])


def board(body: Body, terms: Terms | None, full_text: Edition | None, as_at: date) -> Outline:
    """Return what the body's public page says of its terms of reference and members. `full_text` is in the pack."""
    parts: list[Part] = [*paragraphs(body.about), Heading("Terms of reference")]
    if terms:
        is_deciding_known = terms.deciding != Terms.Deciding.NOT_RECORDED and not body.is_recorded_elsewhere
        facts = {
            "In force from": format_date(terms.valid_from),
            "Type": terms.get_legal_kind_display(),
            "Quorum (minimum attendance)": body_presenters.describe_quorum(body, terms),
            "How decisions are made": terms.get_deciding_display() if is_deciding_known else "",
            "Clause": terms.clause,
            "Effect of decisions": terms_of_reference.powers_of(terms).binding,
        }
        parts += [Paragraph(text, label) for label, text in facts.items() if text]
    parts.append(Paragraph(f"See “{full_text.title}” in this pack." if full_text else NO_FULL_TERMS))
    parts += paragraphs(body.official_record_url, label="Official record")
    members = body_presenters.list_members(body, as_at)
    parts += [Heading("Members"), Bullets(tuple(members)) if members else Paragraph(NO_MEMBERS)]
    return _outline(f"{body.name_on(as_at)}: terms of reference and members", as_at, parts)


def board_papers(meeting: Meeting, as_at: date) -> Outline:
    """Return the agenda, followed by the papers. Unlike the agenda pack, it does not repeat earlier minutes."""
    front = agenda.agenda(meeting)
    published = agenda.build_papers(meeting, _list_published_papers(meeting, as_at))
    return replace(front, title="Agenda and papers", parts=(*front.parts, *published))


def list_paper_files(meeting: Meeting, as_at: date) -> list[KeptFile | PinnedFile]:
    readable = [paper for paper in _list_published_papers(meeting, as_at) if not papers.is_taken_down(paper)]
    return [file for paper in readable for file in pack_content.list_files(paper)]


def _list_published_papers(meeting: Meeting, as_at: date) -> list[Paper]:
    public = filter(papers.is_public, papers.printed_papers(meeting))
    return [paper for paper in public if timezone.localdate(paper.published_at) <= as_at]


def list_document_files(shelf: DocumentOverview) -> list[KeptFile | PinnedFile]:
    if shelf.text:
        return [*PinnedFile.objects.filter(pin=shelf.text)]
    prior = prior_approvals.find_with_public_file(shelf.in_force)
    return [prior.file] if prior else []


def decisions(title: str, items: Iterable[Decision], as_at: date) -> Outline:
    parts: list[Part] = []
    for decision in items:
        is_private = exempt_information.is_private_decision(decision)
        parts += [
            Heading(exempt_information.safe_title(decision) if is_private else decision.title),
            Paragraph(sections.who_and_when(decision), f"Decision {decision.pk}"),
            *decision_notice.details(decision),
        ]
    return _outline(title, as_at, parts)


def coproduction(as_at: date) -> Outline:
    """Return the workshops, engagements, consultations and responses for every draft that the public knows of."""
    editions = coproduction_selectors.reportable_editions().values("pk")
    consulted = Consultation.objects.public().values("edition")
    parts: list[Part] = []
    known = list(Edition.objects.filter(Q(pk__in=editions) | Q(pk__in=consulted)))
    for record in coproduction_selectors.list_records(known, as_at=as_at):
        edition = record.edition
        if events := [*_workshop(edition, as_at), *_consultations(edition, as_at), *_engagement(record)]:
            parts += [Heading(edition.title), *events]
    return _outline("Co-production record", as_at, parts or [Paragraph("Nothing had been recorded by this date.")])


def _workshop(edition: Edition, as_at: date) -> Iterator[Part]:
    for workshop in public_workshops().filter(edition=edition, state=Workshop.State.COMPLETED, held_on__lte=as_at):
        yield Heading(f"Workshop on {format_date(workshop.held_on)}", level=3)
        yield Paragraph("; ".join(workshop.organisation_list), "Organisations that attended")
        yield Paragraph("The workshop agreed these shared priorities:")
        yield Bullets(tuple(workshop.priority_list))
        yield from paragraphs(workshop.source, label="Source")


def _consultations(edition: Edition, as_at: date) -> Iterator[Part]:
    for consultation in Consultation.objects.public().filter(edition=edition, opens_on__lte=as_at):
        yield Heading(f"Consultation: {consultation.title}", level=3)
        yield Paragraph(f"{format_date(consultation.opens_on)} to {format_date(consultation.closes_on)}", "Dates")
        if consultation.results_published_on and consultation.results_published_on <= as_at:
            yield Paragraph(f"{consultation.comments.counted().count():,}", "Comments received")
            yield from paragraphs(consultation.results, label="Results")


def _engagement(record: coproduction_selectors.CoproductionRecord) -> Iterator[Part]:
    if record.engagements:
        yield formatting.tabulate_engagements(record.engagements)
    if record.gap:
        yield Paragraph(f"{'; '.join(record.gap.names_not_engaged)}. {record.gap.reason}", "Groups not engaged")
    for theme in record.answered_themes:
        yield Heading(theme.title, level=3)
        yield from paragraphs(theme.you_said, label="You said")
        yield from paragraphs(theme.response, label=theme.get_response_type_display())


def _outline(title: str, as_at: date, parts: Iterable[Part]) -> Outline:
    return Outline(title, f"As at {format_date(as_at)}", tuple(parts))
