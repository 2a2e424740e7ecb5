"""Paragraphs on the needs assessment, the self-evaluation and the document that the note is about."""

from collections.abc import Iterable, Iterator
from datetime import date, timedelta

from django.contrib.humanize.templatetags.humanize import apnumber
from django.template.defaultfilters import pluralize

from governance.approvals.selectors import workshop_as_at
from governance.coproduction import selectors as coproduction_selectors
from governance.documents import selectors as document_selectors
from governance.models import BoardReport, Document, Edition, StakeholderGroup, Workshop
from governance.reports import sections, selectors
from governance.reports.note.paragraphs import GeneratedParagraph
from signpost.dates import format_date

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
            findings = [each.title for each in edition.findings.filter(is_removed=False, is_invented=False)]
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
        noun, drafts = get_noun(document), selectors.drafts(document, as_at)
        workshops = {draft: workshop for draft in drafts if (workshop := workshop_as_at(draft, as_at))}
        if current := document_selectors.get_document_overview(document, as_at).in_force:
            is_submitted = any(draft.passages.filter(started_at__date__lte=as_at).exists() for draft in drafts)
            is_under_review = workshops or is_submitted or (current.under_review_since or date.max) <= as_at
            overseen = f"It is under review, overseen by the {document.overseen_by.name_on(as_at)}."
            text = sections.sentences(
                f"The current {noun} is “{current.title}”."
                if len(documents) == 1
                else f"“{current.title}” is in force.",
                sections.approvals(current, as_at),
                overseen if is_under_review else _review_cycle(document),
                current.age_notice(as_at),
            )
            yield GeneratedParagraph(
                f"review-current-{document.pk}", f"Current {noun}", text, sections.links_to(current)
            )
        for draft in sorted(drafts, key=lambda each: each.pk):
            yield from _draft(draft, workshops.get(draft), noun, as_at)


def _draft(draft: Edition, workshop: Workshop | None, noun: str, as_at: date) -> Iterator[GeneratedParagraph]:
    titled = f"“{draft.title}”" if draft.title.startswith("Draft ") else f"draft “{draft.title}”"
    name = titled if draft.title_stated else f"new {noun}"
    decided = sections.approvals(draft, as_at, f"The {name}")
    if workshop:
        text = _workshop(workshop, name, as_at, is_decided=bool(decided))
        yield GeneratedParagraph(f"review-workshop-{draft.pk}", "Workshop and engagement", text)
    if decided:
        text = sections.sentences(decided, _next_stage(draft, as_at))
        yield GeneratedParagraph(
            f"review-approval-{draft.pk}", "Approval of the draft", text, {name: sections.url_of(draft.document)}
        )


def _next_stage(draft: Edition, as_at: date) -> str:
    body = selectors.next_body(draft, as_at)
    return f"It goes next to the {body.name_on(as_at)}." if body else "It is not yet in force."


def _review_cycle(document: Document) -> str:
    if not document.review_months:
        return ""
    years, months = divmod(document.review_months, 12)
    number, unit = (document.review_months, "month") if months else (years, "year")
    return f"It is reviewed every {unit if number == 1 else f'{apnumber(number)} {unit}s'}."


def _workshop(workshop: Workshop, draft_name: str, as_at: date, *, is_decided: bool) -> str:
    if workshop.held_on > as_at:
        tense = "will be held on"
    else:
        tense = "was held on" if workshop.is_completed else "was planned for"
    due = ""
    if workshop.draft_due_on and not is_decided:
        verb = "is" if workshop.draft_due_on >= as_at else "was"
        due = f"The draft {verb} due by {_deadline(workshop.draft_due_on)}."
    return sections.sentences(
        f"A partnership workshop to identify shared priorities for the {draft_name} {tense} {format_date(workshop.held_on)}.",
        _cascade(workshop.edition, as_at, is_decided=is_decided),
        due,
        "It will then be presented for approval." if due else "",
    )


def _cascade(edition: Edition, as_at: date, *, is_decided: bool) -> str:
    record = coproduction_selectors.get_record(edition, as_at=as_at)
    if any(engagement.workshop_id is None for engagement in record.engagements):
        return _describe_engagement(record)
    groups = _group_names(StakeholderGroup.objects.filter(is_active=True))
    return f"The work will be cascaded to these stakeholder groups: {groups}." if groups and not is_decided else ""


def _describe_engagement(record: coproduction_selectors.CoproductionRecord) -> str:
    total = record.activity_count
    held = f"The partnership has held {apnumber(total)} engagement activit{pluralize(total, 'y,ies')}"
    if record.number_reached:
        held += f", with a combined attendance of {record.total_display},"
    return f"{held} for these stakeholder groups: {_group_names(record.groups)}."


def _group_names(groups: Iterable[StakeholderGroup]) -> str:
    """List the names within a sentence. One with a later capital, such as “NHS staff”, is left as it is."""
    return "; ".join(group.name.lower() if group.name[1:].islower() else group.name for group in groups)


def _deadline(day: date) -> str:
    is_month_end = day == date.max or (day + timedelta(days=1)).day == 1
    return f"the end of {day:%B %Y}" if is_month_end else format_date(day)
