"""Paragraphs on the needs assessment, the self-evaluation and the document that the note is about."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from datetime import date

from django.contrib.humanize.templatetags.humanize import apnumber

from governance.approvals.exports import get_summary
from governance.documents import approval_status
from governance.documents import selectors as document_selectors
from governance.documents.routes import workshop_as_at
from governance.documents.selectors import DocumentOverview
from governance.models import BoardReport, Consultation, Document, Edition, Pin, Workshop
from governance.reports import sections, selectors
from governance.reports.note import involvement, stage
from governance.reports.note.paragraphs import GeneratedParagraph
from governance.states import EditionState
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
    yield from involvement.describe(draft, workshop, name, as_at)
    text = stage.describe(draft, workshop, name, as_at)
    # A draft has no public page until it has been submitted.
    links = {name: sections.url_of(draft.document)} if draft.passages.exists() else {}
    yield GeneratedParagraph(f"review-approval-{draft.pk}", "Where the draft is", text, links)


def _review_cycle(document: Document) -> str:
    if not document.review_months:
        return ""
    years, months = divmod(document.review_months, 12)
    number, unit = (document.review_months, "month") if months else (years, "year")
    return f"It is reviewed every {unit if number == 1 else f'{apnumber(number)} {unit}s'}."
