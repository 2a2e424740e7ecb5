"""The scrutiny briefing note: officers' narrative in six numbered sections, with facts read from the governance data."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date, timedelta
from itertools import count

from django.contrib.humanize.templatetags.humanize import apnumber
from django.template.defaultfilters import pluralize

from governance.approvals.selectors import workshop_as_at
from governance.coproduction import selectors as coproduction_selectors
from governance.documents import selectors as document_selectors
from governance.indicators.series import Line, Series
from governance.models import BoardReport, Citation, Document, Edition, PlanYear, StakeholderGroup, Workshop
from governance.models.redaction.reader import as_the_public, redacted
from governance.plan import selectors as plan_selectors
from governance.plan.selectors import PriorityProgress
from governance.reports import sections, selectors
from signpost.dates import format_date, format_weekday_date
from signpost.exports.outline import Bullets, Heading, Outline, Paragraph, Part, Table, parse_text

EVIDENCE = {Document.Kind.JSNA: "Joint Strategic Needs Assessment (JSNA)", Document.Kind.SEF: "self-evaluation (SEF)"}


def build(report: BoardReport, as_at: date) -> Outline:
    with as_the_public():
        report = redacted(report)
        return Outline("Briefing note", report.title, tuple(_parts(report, as_at)))


def _parts(report: BoardReport, as_at: date) -> Iterator[Part]:
    body = report.body.name_on(as_at)
    year = selectors.plan_year(as_at)
    plan = plan_selectors.priorities_with_progress(year, as_at) if year else []
    all_series = selectors.chart_series(report, year, as_at)
    content: dict[str, Iterable[Part]] = {
        "Purpose of the note": parse_text(report.purpose),
        "Recommendations": [
            Paragraph(f"The {body} is recommended to:"),
            sections.recommendations(report.recommendations),
        ],
        "National context": [*parse_text(report.national_context), *_figures(all_series)],
        "Local context": [
            *parse_text(report.local_context),
            *_evidence(as_at),
            *(_plan(year, plan, as_at) if year else [Paragraph(sections.NO_PLAN)]),
            *parse_text(report.progress),
        ],
        "Review of the strategy": [*_strategies(as_at), *parse_text(report.strategy_review)],
        "Health inequalities impact": parse_text(report.health_inequalities),
    }
    yield Paragraph(body, "To")
    yield Paragraph(format_weekday_date(as_at), "Date")
    for number, (heading, parts) in enumerate(content.items(), start=1):
        yield from _section(number, heading, list(parts) or [Paragraph("There is nothing to report.")])
    if report.author_post:
        yield Paragraph(report.author_post, "Author")
    yield from _appendix(plan, all_series)


def _section(number: int, heading: str, parts: Iterable[Part]) -> Iterator[Part]:
    yield Heading(f"{number} {heading}")
    paragraph_numbers = count(1)
    for part in parts:
        match part:
            case Paragraph():
                yield replace(part, number=f"{number}.{next(paragraph_numbers)}")
            case Heading():
                yield replace(part, level=3)
            case _:
                yield part


def _figures(all_series: Sequence[Series]) -> Iterator[Part]:
    if all_series:
        yield Paragraph("The latest figures are below. The appendix has the charts.")
        yield Bullets(tuple(map(_trend, all_series)))


def _trend(series: Series) -> str:
    lines = [line for line in (series.council, *series.benchmarks) if line and line.known]
    invented = " (invented example data)" if series.indicator.is_invented else ""
    return f"{series.indicator.title}{invented}: {'; '.join(map(_change, lines))}."


def _change(line: Line) -> str:
    points = [point for point in line.points if point.value is not None]
    first, last = points[0], points[-1]
    earlier = f", from {first.marked_text} in {first.period.label}" if first != last else ""
    return f"{line.label} {last.marked_text} in {last.period.label}{earlier}"


def _evidence(as_at: date) -> Iterator[Part]:
    for kind, name in EVIDENCE.items():
        for document in Document.objects.filter(kind=kind):
            if edition := document_selectors.get_document_overview(document, as_at).in_force:
                findings = tuple(each.title for each in edition.findings.filter(is_removed=False, is_invented=False))
                yield _paragraph(
                    f"The current {name} is the {edition.title}.",
                    sections.approvals(edition, as_at),
                    _review_cycle(document),
                    "It found that:" if findings else "",
                )
                if findings:
                    yield Bullets(findings)


def _review_cycle(document: Document) -> str:
    if not document.review_months:
        return ""
    years, months = divmod(document.review_months, 12)
    number, unit = (document.review_months, "month") if months else (years, "year")
    return f"It is reviewed every {unit if number == 1 else f'{apnumber(number)} {unit}s'}."


def _plan(year: PlanYear, plan: Sequence[PriorityProgress], as_at: date) -> Iterator[Part]:
    priorities = [each.priority for each in plan]
    yield _paragraph(
        f"The action plan for the academic year {year.label} has {apnumber(len(plan))} "
        f"priorit{pluralize(len(plan), 'y,ies')}.",
        sections.approvals(year.edition, as_at),
        _basis(year),
    )
    if priorities:
        rows = tuple((f"Priority {each.number}. {each.title}", each.origin) for each in priorities)
        yield Table(f"Priorities for {year.label}", ("Priority", "Why it is a priority"), rows)
    cited = sections.join(f"{each.title} ({each.published_year})" for each in selectors.national_documents(year, as_at))
    ambitions = tuple(each.text for each in plan_selectors.ambitions(year))
    if cited or ambitions:
        yield _paragraph(
            f"The plan takes account of national policy: {cited}." if cited else "",
            "The partnership’s ambitions are to:" if ambitions else "",
        )
    if ambitions:
        yield Bullets(ambitions)


def _basis(year: PlanYear) -> str:
    cited = Citation.objects.filter(priority__year=year, priority__is_removed=False, is_removed=False)
    sources = {
        "the JSNA": cited.filter(finding__is_removed=False),
        "the SEF": cited.filter(judgement__is_removed=False),
    }
    names = sections.join(name for name, citations in sources.items() if citations.exists())
    return f"The plan is drawn from {names}." if names else ""


def _strategies(as_at: date) -> Iterator[Part]:
    for document in Document.objects.filter(kind=Document.Kind.STRATEGY).select_related("overseen_by"):
        drafts = selectors.drafts(document, as_at)
        workshops = {draft: workshop for draft in drafts if (workshop := workshop_as_at(draft, as_at))}
        if current := document_selectors.get_document_overview(document, as_at).in_force:
            is_submitted = any(draft.passages.filter(started_at__date__lte=as_at).exists() for draft in drafts)
            yield _current_strategy(current, as_at, has_draft=bool(workshops) or is_submitted)
        for draft in sorted(drafts, key=lambda each: each.pk):
            name = f"“{draft.title}”" if draft.title.startswith("Draft ") else f"draft “{draft.title}”"
            decided = sections.approvals(draft, as_at, f"The {name}")
            if draft in workshops:
                yield _workshop(workshops[draft], name, as_at, is_decided=bool(decided))
            if decided:
                yield Paragraph(decided)


def _current_strategy(edition: Edition, as_at: date, *, has_draft: bool) -> Paragraph:
    document = edition.document
    is_under_review = has_draft or (edition.under_review_since or date.max) <= as_at
    review = f"It is under review. The {document.overseen_by.name_on(as_at)} oversees the review."
    return _paragraph(
        f"The current strategy is “{edition.title}”.",
        sections.approvals(edition, as_at),
        review if is_under_review else _review_cycle(document),
    )


def _workshop(workshop: Workshop, draft_name: str, as_at: date, *, is_decided: bool) -> Paragraph:
    if workshop.held_on > as_at:
        tense = "will be held on"
    else:
        tense = "was held on" if workshop.is_completed else "was planned for"
    due = ""
    if workshop.draft_due_on and not is_decided:
        verb = "is" if workshop.draft_due_on >= as_at else "was"
        due = f"The draft strategy {verb} due by {_deadline(workshop.draft_due_on)}."
    return _paragraph(
        f"A partnership workshop to identify shared priorities for the {draft_name} {tense} {format_date(workshop.held_on)}.",
        _cascade(workshop.edition, as_at, is_decided=is_decided),
        due,
        "" if is_decided else "It will then be presented for approval." if due else "",
    )


def _cascade(edition: Edition, as_at: date, *, is_decided: bool) -> str:
    record = coproduction_selectors.get_record(edition, as_at=as_at)
    if total := len(record.engagements):
        return (
            f"The partnership has held {apnumber(total)} engagement{pluralize(total)}, with a combined attendance of "
            f"{record.number_reached:,}, for these stakeholder groups: {_group_names(record.groups)}."
        )
    groups = _group_names(StakeholderGroup.objects.filter(is_active=True))
    return f"The work will be cascaded to these stakeholder groups: {groups}." if groups and not is_decided else ""


def _group_names(groups: Iterable[StakeholderGroup]) -> str:
    return "; ".join(group.name for group in groups)


def _deadline(day: date) -> str:
    is_month_end = day == date.max or (day + timedelta(days=1)).day == 1
    return f"the end of {day:%B %Y}" if is_month_end else format_date(day)


def _appendix(plan: Sequence[PriorityProgress], all_series: Sequence[Series]) -> Iterator[Part]:
    actions = [action for priority in plan for action in priority.actions]
    if actions or all_series:
        yield Heading("Appendix: figures and progress")
    yield from sections.charts(all_series)
    if actions:
        yield sections.actions_table("Progress on the action plan", actions)


def _paragraph(*sentences: str) -> Paragraph:
    return Paragraph(" ".join(filter(None, sentences)))
