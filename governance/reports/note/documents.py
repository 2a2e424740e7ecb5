"""Paragraphs on the needs assessment, the self-evaluation and the note's document: who was involved, and its stage."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta

from django.contrib.humanize.templatetags.humanize import apnumber
from django.template.defaultfilters import pluralize
from django.utils import timezone

from governance.approvals.exports import get_summary
from governance.coproduction import selectors as coproduction_selectors
from governance.documents import approval_status
from governance.documents import selectors as document_selectors
from governance.documents.routes import workshop_as_at
from governance.documents.selectors import DocumentOverview
from governance.models import (
    AgendaItem,
    BoardReport,
    Consultation,
    Document,
    Edition,
    Passage,
    Pin,
    StakeholderGroup,
    Submission,
    Workshop,
)
from governance.reports import sections, selectors
from governance.reports.note.paragraphs import GeneratedParagraph
from governance.rules import approval_routes
from governance.states import HAS_MET, TO_COME, EditionState, Outcome, SubmissionState
from signpost.dates import format_date
from signpost.exports.outline import Sources

Kind = Document.Kind
NOUNS: dict[str, str] = {
    Kind.STRATEGY: "strategy",
    Kind.JSNA: "needs assessment",
    Kind.SEF: "self-evaluation",
    Kind.ACTION_PLAN: "action plan",
}
EVIDENCE: dict[str, str] = {
    Kind.JSNA: "The evidence of local need is in the {}.",
    Kind.SEF: "The partnership assesses its own performance in the {}.",
}


def get_noun(document: Document) -> str:
    return NOUNS.get(document.kind, "document")


def evidence(report: BoardReport, as_at: date) -> Iterator[GeneratedParagraph]:
    for document in Document.objects.filter(kind__in=EVIDENCE).order_by("kind", "title"):
        if edition := document_selectors.get_document_overview(document, as_at).in_force:
            text = EVIDENCE[document.kind].format(edition.title.removeprefix("The "))
            if document.pk != report.document_id:  # the review section says this of the note's subject
                text = sections.sentences(
                    text, sections.approvals(edition, as_at), _review_cycle(document), edition.age_notice(as_at)
                )
            findings = [finding.title for finding in edition.findings.filter(is_removed=False, is_invented=False)]
            if len(findings) == 1:
                text += f" Its key finding is: “{findings[0].rstrip('.')}.”"
            elif findings:
                text = sections.bulleted(f"{text} Its key findings are:", findings)
            yield GeneratedParagraph(
                f"local-evidence-{document.pk}", get_noun(document).capitalize(), text, sections.links_to(edition)
            )


def review(report: BoardReport, as_at: date) -> Iterator[GeneratedParagraph]:
    """Describe the note's subject and its drafts. A note that has none covers every strategy."""
    documents = Document.objects.select_related("overseen_by")
    documents = documents.filter(pk=report.document_id) if report.document_id else documents.filter(kind=Kind.STRATEGY)
    for document in documents:
        noun = get_noun(document)
        drafts = [draft for draft in selectors.drafts(document, as_at) if _was_announced(draft, as_at)]
        workshops = {draft: workshop for draft in drafts if (workshop := workshop_as_at(draft, as_at))}
        overview = document_selectors.get_document_overview(document, as_at)
        if current := overview.in_force:
            is_submitted = any(draft.passages.filter(started_at__date__lte=as_at).exists() for draft in drafts)
            is_under_review = workshops or is_submitted or (current.under_review_since or date.max) <= as_at
            overseen = f"The {document.overseen_by.name_on(as_at)} is overseeing work on its replacement."
            text = sections.sentences(
                f"The current {noun} is “{current.title}”."
                if len(documents) == 1
                else f"“{current.title}” is in force.",
                sections.approvals(current, as_at),
                current.age_notice(as_at),
                overseen if is_under_review else _review_cycle(document),
            )
            yield GeneratedParagraph(
                f"review-current-{document.pk}", f"Current {noun}", text, sections.links_to(current)
            )
        if report.document_id:
            yield from _summary(overview, drafts, as_at)
        for draft in sorted(drafts, key=lambda edition: edition.pk):
            for paragraph in _draft(draft, workshops.get(draft), noun, as_at):
                yield replace(paragraph, sources=_as_sources([draft]))
        if report.document_id and not drafts and _has_unannounced_draft(document, as_at):
            text = f"A new {noun} is being drafted. It has not yet been to a workshop or a board."
            yield GeneratedParagraph(f"review-drafting-{document.pk}", "Where the draft is", text)


def _was_announced(draft: Edition, as_at: date) -> bool:
    return bool(
        workshop_as_at(draft, as_at)
        or draft.passages.filter(started_at__date__lte=as_at).exists()
        or Consultation.objects.public().filter(edition=draft, opens_on__lte=as_at).exists()
        or sections.approvals(draft, as_at)
    )


def _has_unannounced_draft(document: Document, as_at: date) -> bool:
    """The public does not know of such a draft, so the note gives neither its title nor its text."""
    started = Edition.history.filter(history_date__date__lte=as_at).values("id")
    drafts = document.editions.filter(pk__in=started, state=EditionState.DRAFTING, passages=None)
    return drafts.exists()


def _summary(overview: DocumentOverview, drafts: Sequence[Edition], as_at: date) -> Iterator[GeneratedParagraph]:
    """Quote the newest public summary: a draft's, the current edition's or else the document's own."""
    document = overview.document
    noun = get_noun(document)
    of_draft = f"The draft {noun}"
    summaries = {
        of_draft: _find_draft_summary(drafts, as_at),
        f"The current {noun}": get_summary(overview.text) if overview.text else "",
        f"The {noun}": document.summary,
    }
    for subject, summary in summaries.items():
        if summary.strip():
            text = f"{subject} is summarised as follows: “{sections.sentences(summary)}”"
            sources = _as_sources(drafts if subject == of_draft else [])
            yield GeneratedParagraph(f"review-summary-{document.pk}", "Summary", text, sources=sources)
            return


def _as_sources(drafts: Sequence[Edition]) -> Sources:
    return frozenset(("draft", draft.pk) for draft in drafts)


def _find_draft_summary(drafts: Sequence[Edition], as_at: date) -> str:
    consulted_on = set(Consultation.objects.public().filter(opens_on__lte=as_at).values_list("pin", flat=True))
    for pin in Pin.objects.filter(edition__in=drafts, pinned_at__date__lte=as_at):
        if pin.pk in consulted_on or approval_status.is_readable(pin):
            return get_summary(pin)
    return ""


def _draft(draft: Edition, workshop: Workshop | None, noun: str, as_at: date) -> Iterator[GeneratedParagraph]:
    titled = f"“{draft.title}”" if draft.title.startswith("Draft ") else f"draft “{draft.title}”"
    name = titled if draft.title_stated else f"new {noun}"
    yield from _describe_involvement(draft, workshop, name, as_at)
    text = _describe_stage(draft, workshop, name, as_at)
    # A draft has no public page until it has been submitted.
    links = {name: sections.url_of(draft.document)} if draft.passages.exists() else {}
    yield GeneratedParagraph(f"review-approval-{draft.pk}", "Where the draft is", text, links)


def _review_cycle(document: Document) -> str:
    if not document.review_months:
        return ""
    years, months = divmod(document.review_months, 12)
    number, unit = (document.review_months, "month") if months else (years, "year")
    return f"It is reviewed every {unit if number == 1 else f'{apnumber(number)} {unit}s'}."


def _describe_involvement(
    draft: Edition, workshop: Workshop | None, name: str, as_at: date
) -> Iterator[GeneratedParagraph]:
    if workshop:
        text = _describe_workshop(workshop, name, as_at)
        yield GeneratedParagraph(f"review-workshop-{draft.pk}", "Workshop and its priorities", text)
    if workshop and _was_held(workshop, as_at) and workshop.organisation_list:
        lead = f"{pluralize(workshop.organisation_list, 'This organisation,These organisations')} took part:"
        text = sections.bulleted(lead, workshop.organisation_list)
        yield GeneratedParagraph(f"review-attendance-{draft.pk}", "Organisations at the workshop", text)
    if text := _describe_engagement(draft, workshop, as_at):
        yield GeneratedParagraph(f"review-engagement-{draft.pk}", "Engagement", text)


def _was_held(workshop: Workshop, as_at: date) -> bool:
    return workshop.is_completed and workshop.held_on <= as_at


def _describe_workshop(workshop: Workshop, name: str, as_at: date) -> str:
    subject = f"A partnership workshop to identify shared priorities for the {name}"
    day = format_date(workshop.held_on)
    if not _was_held(workshop, as_at):
        tense = "will be held on" if workshop.held_on >= as_at else "was planned for"
        return f"{subject} {tense} {day}."
    held = f"{subject} was held on {day}."
    if not workshop.priority_list:
        return held
    agreed = pluralize(workshop.priority_list, "this priority,these priorities")
    return sections.bulleted(f"{held} It agreed {agreed}:", workshop.priority_list)


def _describe_engagement(draft: Edition, workshop: Workshop | None, as_at: date) -> str:
    record = coproduction_selectors.get_record(draft, as_at=as_at)
    if any(engagement.workshop_id is None for engagement in record.engagements):
        total = record.activity_count
        held = f"The partnership has held {apnumber(total)} engagement activit{pluralize(total, 'y,ies')}"
        if record.number_reached:
            held += f", with {pluralize(total, 'an,a combined')} attendance of {record.total_display}"
        return f"{held}. {pluralize(total, 'It,They')} involved {_list_groups(record.groups)}."
    groups = list(StakeholderGroup.objects.filter(is_active=True))
    if workshop and groups and not draft.passages.filter(started_at__date__lte=as_at).exists():
        return f"After the workshop, the partnership will seek the views of {_list_groups(groups)}."
    return ""


def _list_groups(groups: Iterable[StakeholderGroup]) -> str:
    """List the groups within a sentence. A name with a later capital, such as “NHS staff”, is left as it is."""
    names = [group.name.lower() if group.name[1:].islower() else group.name for group in groups]
    return f"{pluralize(names, 'this group,these groups')}: {'; '.join(names)}"


def _describe_stage(draft: Edition, workshop: Workshop | None, name: str, as_at: date) -> str:
    passages = list(draft.passages.filter(started_at__date__lte=as_at).order_by("number"))
    decided = sections.approvals(draft, as_at)
    if not passages:
        return sections.approvals(draft, as_at, f"The {name}") or _describe_drafting(workshop, name, as_at)
    latest = passages[-1]
    submitted = f"The {name} was submitted for approval on {format_date(_started_on(passages[0]))}"
    if workshop and workshop.draft_due_on and workshop.draft_due_on < _started_on(passages[0]):
        submitted += f", having been due by {_format_deadline(workshop.draft_due_on)}"
    events = [f"{submitted}.", decided]
    if len(passages) > 1:
        decisions = selectors.decisions_on(draft, as_at)
        again = f"It was submitted again on {format_date(_started_on(latest))}."
        if any(decision.submission and decision.submission.passage_id == latest.pk for decision in decisions):
            events = [f"{submitted}.", again, sections.approvals(draft, as_at, passage=latest)]
        else:
            events.append(again)
    return sections.sentences(*events, _describe_next_step(latest, as_at))


def _describe_drafting(workshop: Workshop | None, name: str, as_at: date) -> str:
    position = f"The {name} has not yet been submitted for approval."
    if workshop is None:
        return position
    due_on = workshop.draft_due_on
    if due_on and due_on < as_at:
        position = f"The {name} was due by {_format_deadline(due_on)} and has not yet been submitted for approval."
    elif due_on:
        position = f"The {name} is due to be ready by {_format_deadline(due_on)}."
    boards = [stage.body.name_on(as_at) for stage in approval_routes.board_stages(workshop.route)]
    return f"{position} Once it is ready, it will go to {_list_in_order(boards)}." if boards else position


def _describe_next_step(passage: Passage, as_at: date) -> str:
    draft = passage.edition
    has_ended = passage.ended_at is not None and timezone.localdate(passage.ended_at) <= as_at
    submission = passage.submissions.filter(submitted_at__date__lte=as_at).order_by("stage").last()
    if submission is None:
        return ""
    decision = next((made for made in selectors.decisions_on(draft, as_at) if made.submission == submission), None)
    stage = approval_routes.stage(passage, submission.stage)
    later = [other.body_name for other in approval_routes.stages(passage) if other.number > stage.number]
    if decision and approval_routes.accepts(stage, decision.outcome):
        if later and not has_ended:
            return f"It goes next to {_list_in_order(later)}."
        if not later and draft.effective_on:
            return f"It takes effect on {format_date(draft.effective_on)}."
        return "It is not yet in force."
    if has_ended or (decision and decision.outcome == Outcome.REFERRED_BACK):
        return "It is back with its authors for revision."
    return _describe_wait(submission, later, as_at, is_returning=decision is not None)


def _describe_wait(submission: Submission, later: Sequence[str], as_at: date, *, is_returning: bool) -> str:
    board = submission.body.name_on(as_at)
    onward = f" It is then due to go to {_list_in_order(later)}." if later else ""
    verb = "returns" if is_returning else "goes next"
    items = AgendaItem.objects.listed().filter(submission=submission, meeting__state__in=TO_COME | HAS_MET)
    starts = items.order_by("meeting__starts_at").values_list("meeting__starts_at", flat=True)
    if upcoming := starts.filter(meeting__starts_at__date__gte=as_at, meeting__state__in=TO_COME).first():
        return f"It {verb} to the {board} on {format_date(timezone.localdate(upcoming))}.{onward}"
    met = starts.filter(meeting__starts_at__date__lte=as_at, meeting__state__in=HAS_MET).last()
    if met and not is_returning and submission.state != SubmissionState.PROPOSED:
        return f"The {board} met on {format_date(timezone.localdate(met))}, and its decision is awaited.{onward}"
    return f"It {verb} to the {board}.{onward}"


def _list_in_order(boards: Sequence[str]) -> str:
    return f"the {', then to the '.join(boards)}"


def _started_on(passage: Passage) -> date:
    return timezone.localdate(passage.started_at)


def _format_deadline(day: date) -> str:
    is_month_end = day == date.max or (day + timedelta(days=1)).day == 1
    return f"the end of {day:%B %Y}" if is_month_end else format_date(day)
