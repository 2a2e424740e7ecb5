"""Read the facts for a report as at a date. Call these inside `as_the_public()`, so that withheld text is redacted."""

from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, datetime

from django.db.models import Q, QuerySet
from django.utils import timezone

from governance.coproduction import selectors as coproduction_selectors
from governance.core.ledger.serializers import subject_of
from governance.documents import approval_status
from governance.indicators.selectors import load_series
from governance.indicators.series import Series
from governance.models import (
    AgendaItem,
    Appointment,
    BoardReport,
    Body,
    Decision,
    Document,
    Edition,
    Indicator,
    LedgerEntry,
    Measure,
    Meeting,
    Minutes,
    NationalDocument,
    Person,
    PlanAmendment,
    PlanYear,
    Post,
    ReportingRound,
)
from governance.plan import selectors as plan_selectors
from governance.plan.scorecard import Scorecard, get_scorecard
from governance.states import TO_COME, EditionState, MeetingState

DEFAULT_CHARTS = 2


@dataclass(frozen=True, slots=True)
class Scope:
    """The plan, round and dates that a report covers, so that all its parts agree."""

    round: ReportingRound | None
    # The plan's public versions, oldest first. Empty if there is no plan, or the round is on one that is not public.
    versions: list[PlanYear]
    # The date of the facts, and the date printed on the report.
    as_at: date
    dated: date

    def load_scorecard(self, *, for_board: Body | None = None) -> Scorecard:
        """Judge the figures by the targets of the report's own plan."""
        if not self.versions:
            return get_scorecard(self.as_at, for_board=for_board)
        return get_scorecard(self.as_at, self.round, plan=self.versions[-1], for_board=for_board)


def reports() -> QuerySet[BoardReport]:
    """Return the reports that have not been removed, latest date first."""
    return BoardReport.objects.filter(is_removed=False).select_related("body", "round")


def list_notes_with_clerk(bodies: Sequence[Body]) -> QuerySet[BoardReport]:
    """Return the briefing notes that were sent to these bodies' clerks and have not been attached."""
    return reports().filter(body__in=bodies, sent_on__isnull=False, attached_on=None)


def list_unattached(body: Body, since: date | None) -> list[BoardReport]:
    """Return the notes that are with the body's clerk, and its highlight reports from `since` that are on no agenda."""
    highlights = reports().filter(body=body, kind=BoardReport.Kind.HIGHLIGHT, as_at__gte=since or date.min)
    attached = set(LedgerEntry.objects.filter(action="report.attached").values_list("subject", flat=True))
    return [*list_notes_with_clerk([body]), *(report for report in highlights if subject_of(report) not in attached)]


def new_report(kind: BoardReport.Kind, as_at: date, author: Person | None = None) -> BoardReport:
    """Return an unsaved report with the audience of the last one of its kind, and the details that its author last gave.

    A highlight report is on the current plans' most recently closed round, or else on the main plan.
    """
    report = BoardReport(kind=kind, as_at=as_at)
    last = reports().filter(kind=kind).first()
    if kind == BoardReport.Kind.HIGHLIGHT and (plans := current_plans(as_at)):
        report.round = plan_selectors.find_last_closed_round(plans, as_at)
        report.plan = report.round.year if report.round else plans[0]
        report.title = "Progress on the action plan"
    if last:
        report.body = last.body
        report.indicator_ids = [] if report.round else last.indicator_ids
    if author:
        _sign(report, author)
    return report


def _sign(report: BoardReport, author: Person) -> None:
    """A person's email address is never published, so the contact details are only ever ones that they typed."""
    report.author_name = author.name
    report.author_organisation = author.organisation
    if last := reports().filter(author_name=author.name).order_by("pk").last():
        report.author_post = last.author_post
        report.author_organisation = last.author_organisation
        report.author_contact = last.author_contact


def items_clerked_by(person: Person, today: date) -> QuerySet[AgendaItem]:
    """Return the agenda items of upcoming meetings for which the person is the clerk."""
    bodies = Appointment.objects.on(today).filter(person=person, post=Post.CLERK).values("body")
    items = AgendaItem.objects.listed().filter(meeting__body__in=bodies, meeting__state__in=TO_COME)
    return items.select_related("meeting__body").order_by("meeting__starts_at", "meeting_id", "number")


def plan_year(as_at: date) -> PlanYear | None:
    """Return the approved plan that applied on the date."""
    return _choose_main(plan_selectors.approved_years(as_at), as_at)


def _choose_main(approved: list[PlanYear], as_at: date) -> PlanYear | None:
    years = [year for year in approved if year.starts_on <= as_at or year.edition.effective_on]
    return plan_selectors.current_year(as_at, years=years)


def current_plans(as_at: date) -> list[PlanYear]:
    """Return the main plan, then every other public plan that had not ended."""
    approved = plan_selectors.approved_years(as_at)
    main = _choose_main(approved, as_at)
    others = [year for year in approved if year != main and year.ends_on >= as_at]
    return [main, *others] if main else []


def last_ended_plans(as_at: date) -> list[PlanYear]:
    """Return the last public plan to end in each series, latest first."""
    ended = [year for year in plan_selectors.approved_years(as_at) if year.ends_on < as_at]
    latest: list[PlanYear] = []
    for year in sorted(ended, key=lambda year: year.ends_on, reverse=True):
        if not any(_is_same_series(later, year) for later in latest):
            latest.append(year)
    return [year for year in latest if not year.is_empty]


def find_ended_plan(year: PlanYear, as_at: date) -> PlanYear | None:
    """Return the plan whose outturn belongs in a note on `year`: itself once it has ended, or else the one before."""
    if year.ends_on < as_at:
        return year
    ended = last_ended_plans(as_at)
    before = [other for other in ended if _is_same_series(year, other)]
    if ended and not before and year == plan_year(as_at):  # a longer plan has become the main one
        before = [other for other in ended if other.is_annual]
    return next(iter(before), None)


def _is_same_series(later: PlanYear, earlier: PlanYear) -> bool:
    if later.is_annual and earlier.is_annual:
        return True
    return later.follows_id == earlier.key or later.edition.document_id == earlier.edition.document_id


def previous_round(year: PlanYear, current: ReportingRound | None, as_at: date) -> ReportingRound | None:
    """Return the last round that had closed by the date, and that came before `current` if there is one."""
    closed = [
        closed_round
        for closed_round in plan_selectors.closed_rounds(year)
        if closed_round.closed_on and closed_round.closed_on <= as_at
    ]
    return next((earlier for earlier in reversed(closed) if current is None or earlier.pk < current.pk), None)


def amendments(versions: Sequence[PlanYear], as_at: date) -> list[PlanAmendment]:
    """Return a plan's amendments, oldest first, each with its action as in the edition that it changed."""
    made = PlanAmendment.objects.filter(action__priority__year__in=versions, dated__lte=as_at)
    return list(made.select_related("action__priority"))


def has_later_amendments(report: BoardReport) -> bool:
    """Return whether a report on a closed round leaves out amendments, because they came after it."""
    if not (report.round and report.round.closed_on):
        return False
    later = PlanAmendment.objects.filter(pk__gt=max(report.last_amendment_id, report.round.last_amendment_id))
    return later.filter(action__priority__year__in=report.round.year.versions()).exists()


def measures(year: PlanYear) -> QuerySet[Measure]:
    queryset = Measure.objects.filter(priority__year=year, priority__is_removed=False, is_removed=False)
    return (
        queryset.filter(indicator__is_public=True)
        .select_related("indicator", "priority")
        .order_by("priority__number", "pk")
    )


def chart_series(report: BoardReport, year: PlanYear | None, as_at: date) -> list[Series]:
    """Return the series that the author chose, or else those of the plan's first measures."""
    if report.indicator_ids:
        indicators = list(Indicator.objects.public().filter(pk__in=report.indicator_ids).order_by("pk"))
    else:
        indicators = (
            list(dict.fromkeys(measure.indicator for measure in measures(year)))[:DEFAULT_CHARTS] if year else []
        )
    return [series for series in load_series(indicators, published_by=as_at).values() if series.has_chart]


def national_documents(year: PlanYear, as_at: date) -> QuerySet[NationalDocument]:
    """Return the national documents that the year's priorities cite."""
    return NationalDocument.objects.filter(
        citations__priority__year=year,
        citations__priority__is_removed=False,
        citations__is_removed=False,
        is_removed=False,
        published_year__lte=as_at.year,
    ).distinct()


def drafts(document: Document, as_at: date) -> list[Edition]:
    """Return the document's publicly known editions that were not in force yet, unless they have been abandoned."""
    editions = coproduction_selectors.reportable_editions().filter(document=document)
    editions = editions.exclude(state__in=(EditionState.WITHDRAWN, EditionState.REJECTED))
    return [
        edition for edition in editions if not approval_status.has_begun(edition, as_at) and not edition.was_overtaken
    ]


def decisions_on(edition: Edition, as_at: date, *, is_frozen: bool = False) -> list[Decision]:
    """Return each stage's latest confirmed public decision on the edition, in the order of its approval route.

    With `is_frozen`, ignore rescissions and corrections from that date on.
    """
    valid = Decision.records.open().still_valid(in_force_from=as_at if is_frozen else None)
    queryset = valid.exclude_voided().filter(submission__passage__edition=edition)
    queryset = queryset.filter(kind__in=(Decision.Kind.RESOLUTION, Decision.Kind.CORRECTION))
    decisions = queryset.select_related("body", "submission", "confirmation")
    ordered = sorted(decisions, key=lambda decision: (decision.submission.stage, decision.original.pk))
    by_stage = {
        decision.submission.stage: decision
        for decision in ordered
        if decision.submission and was_decided_by(decision, as_at)
    }
    return list(by_stage.values())


def public_decisions(as_at: date) -> list[Decision]:
    """Return the decisions of which the public may read all or part, oldest first."""
    readable = Q(pk__in=Decision.records.open().values("pk")) | Q(pk__in=Decision.records.open_in_part().values("pk"))
    queryset = Decision.records.filter(readable).latest_versions().for_the_public()
    related = ("body", "agenda_item", "confirmation", "opening", "mover__person", "seconder__person", "concerns")
    decisions = queryset.exclude_text_corrections().select_related(*related).prefetch_related("conditions")
    return sorted(
        (decision for decision in decisions if was_decided_by(decision, as_at)),
        key=lambda decision: (decision_date(decision) or date.min, decision.pk),
    )


def was_decided_by(decision: Decision, as_at: date) -> bool:
    """A historical decision with no date counts as decided on any date."""
    return (decision_date(decision) or date.min) <= as_at


def decision_date(decision: Decision) -> date | None:
    """Return the date, or the start of the month or year if the source gives only that."""
    decision = decision.original
    if decision.decided_on:
        return decision.decided_on
    for pattern in ("%B %Y", "%Y"):
        with suppress(ValueError):
            return datetime.strptime(decision.date_stated, pattern).date()  # noqa: DTZ007  # only the date is used
    return None


def meetings_with_minutes(as_at: date) -> QuerySet[Meeting]:
    """Return the meetings held by the date whose minutes are published, oldest first."""
    published = Minutes.objects.filter(is_unpublished=False).values("meeting")
    meetings = Meeting.objects.filter(pk__in=published, starts_at__date__lte=as_at)
    meetings = meetings.exclude(state=MeetingState.REPORTED, body__official_record=Body.OfficialRecord.EXTERNAL)
    return meetings.select_related("body").order_by("starts_at", "pk")


def get_scope(report: BoardReport, as_at: date) -> Scope:
    """A report on a round ignores `as_at`. Call this inside `as_the_public()`."""
    if report.round_id is None:
        return Scope(None, _list_versions(report, as_at), as_at, dated=as_at)

    current = ReportingRound.objects.get(pk=report.round_id)
    if not current.closed_on:
        current.year = plan_selectors.version_in_force(current.year)
    # A report dated for a coming meeting must not pick up what happens before then.
    read_on = current.closed_on or timezone.localdate()
    as_at = max(read_on, report.prepared_on or read_on)
    versions = _list_versions(report, as_at)
    if current.year not in versions:
        versions = []
    last_version_id = max(current.year.pk, report.plan_id or 0)
    versions = [version for version in versions if version.pk <= last_version_id]
    return Scope(current, versions, as_at, dated=max(read_on, report.as_at))


def _list_versions(report: BoardReport, as_at: date) -> list[PlanYear]:
    year = report.plan or plan_year(as_at)
    return plan_selectors.revisions_of(year, as_at) if year else []
