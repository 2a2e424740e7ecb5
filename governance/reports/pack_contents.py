"""List what an inspection pack holds and lacks, without building its pages. Call these inside `as_the_public()`."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from itertools import groupby

from django.db.models import Max
from wagtail import hooks

from governance.bodies import presenters as body_presenters
from governance.coproduction import selectors as coproduction_selectors
from governance.documents import selectors as document_selectors
from governance.documents.routes import public_workshops
from governance.documents.selectors import DocumentOverview
from governance.indicators.selectors import load_series
from governance.meetings.minutes.exports import minutes
from governance.models import (
    Body,
    Consultation,
    Decision,
    Document,
    Edition,
    Engagement,
    Indicator,
    KeptFile,
    Meeting,
    PinnedFile,
    PlanYear,
    Terms,
    Workshop,
)
from governance.plan import selectors as plan_selectors
from governance.plan.outturn.presenters import Results
from governance.reports import pack_pages, plan_sections, sections, selectors
from governance.rules import attendance, terms_of_reference
from governance.states import CALLED_OFF
from signpost.dates import format_date, months_after
from signpost.exports.outline import Outline

# Another app's function takes the pack's date, and returns lists of `Item` by heading.
SECTIONS_HOOK = "register_inspection_pack_sections"
EXPECTED_DOCUMENTS = (Document.Kind.STRATEGY, Document.Kind.JSNA, Document.Kind.SEF)


@dataclass(frozen=True, slots=True)
class Item:
    """A page of the pack, with its attachments. One that cannot be built is missing, and `problem` says why."""

    title: str
    # The page's file name, without its extension.
    path: str = ""
    build: Callable[[], Outline] | None = None
    dated: date | None = None
    list_files: Callable[[], Iterable[KeptFile | PinnedFile]] = tuple
    problem: str = ""
    # False for something that is expected to be old, such as earlier minutes.
    should_be_recent: bool = True
    # Shown in place of `dated`, if the source gives only a month or year.
    date_stated: str = ""

    @property
    def date_text(self) -> str:
        return self.date_stated or format_date(self.dated) or "no date"


@dataclass(frozen=True, slots=True)
class Contents:
    as_at: date
    shelves: list[DocumentOverview]
    plans: list[PlanYear]
    outturns: list[Results]
    decisions: list[Decision]
    sections: dict[str, list[Item]]


def get_year_before(as_at: date) -> date:
    """Return the first day of the period that the board papers cover. Anything earlier is over a year old."""
    return months_after(as_at, -12)


def load(as_at: date) -> Contents:
    shelves = [shelf for shelf in document_selectors.documents(as_at) if shelf.in_force]
    plans = selectors.current_plans(as_at)
    outturns = [plan_sections.load_outturn_as_at(year, as_at) for year in selectors.last_ended_plans(as_at)]
    decisions = selectors.public_decisions(as_at)
    by_heading = {
        "Full documents": list(_list_documents(shelves)),
        "Plans, figures and co-production": [
            *_list_plans(plans, outturns, as_at),
            _get_indicators(as_at),
            _get_coproduction(as_at),
        ],
    }
    for list_sections in hooks.get_hooks(SECTIONS_HOOK):
        by_heading |= list_sections(as_at)
    by_heading |= {
        "Terms of reference and members": _list_boards(shelves, as_at),
        "Board papers": _list_papers(as_at),
        "Decisions": _list_decisions(decisions, as_at),
        "Minutes": _list_minutes(as_at),
    }
    return Contents(as_at, shelves, plans, outturns, decisions, by_heading)


def _list_documents(shelves: list[DocumentOverview]) -> Iterator[Item]:
    for shelf in shelves:
        assert shelf.in_force is not None
        list_files = partial(pack_pages.list_document_files, shelf)
        yield Item(
            shelf.in_force.title,
            f"documents/{shelf.document.slug}",
            partial(pack_pages.document, shelf),
            shelf.in_force.effective_on,
            list_files,
            problem="" if _has_full_text(shelf) else "The full text is not held on this website.",
        )
    held = {shelf.document.kind for shelf in shelves}
    for kind in EXPECTED_DOCUMENTS:
        if kind not in held:
            yield Item(kind.label, problem="No public version is in force.")


def _has_full_text(shelf: DocumentOverview) -> bool:
    # An action plan's content is on its own page.
    is_plan = shelf.document.kind == Document.Kind.ACTION_PLAN
    return bool(is_plan or shelf.text or pack_pages.list_document_files(shelf))


def _list_plans(plans: list[PlanYear], outturns: list[Results], as_at: date) -> Iterator[Item]:
    """Date a plan by its latest progress update."""
    for number, year in enumerate(plans, start=1):
        progress = plan_selectors.latest_progress_in([year], as_at)
        updated_on = [action.updates[0].dated for action in progress if action.updates]
        dated = max(updated_on, default=year.edition.effective_on)
        yield Item(f"{year}: progress", _number("plan", number), partial(pack_pages.plan, year, as_at), dated)
    if not plans:
        yield Item("Action plan", "plan", partial(pack_pages.plan, None, as_at), problem=sections.NO_PLAN)
    for number, results in enumerate(outturns, start=1):
        title = plan_sections.get_outturn_title(results)
        build = partial(pack_pages.plan_outturn, results, as_at)
        yield Item(title, _number("outturn", number), build, results.year.ends_on, should_be_recent=False)


def _number(stem: str, number: int) -> str:
    return f"{stem}-{number}" if number > 1 else stem


def _get_indicators(as_at: date) -> Item:
    """Date the indicators by the end of the latest period that has a figure."""
    all_series = load_series(Indicator.objects.public(), as_at=as_at, published_by=as_at).values()
    dated = max((min(series.latest.period.end, as_at) for series in all_series if series.latest), default=None)
    problem = "" if dated else "No figures have been published."
    return Item("Indicators", "indicators", partial(pack_pages.indicators, as_at), dated, problem=problem)


def _get_coproduction(as_at: date) -> Item:
    """Date the record by its latest engagement, workshop or consultation."""
    editions = coproduction_selectors.reportable_editions()
    events = (
        (Engagement.objects.filter(edition__in=editions, is_removed=False), "held_on"),
        (public_workshops().filter(edition__in=editions, state=Workshop.State.COMPLETED), "held_on"),
        (Consultation.objects.public(), "opens_on"),
    )
    days = [rows.filter(**{f"{field}__lte": as_at}).aggregate(day=Max(field))["day"] for rows, field in events]
    dated = max(filter(None, days), default=None)
    build = partial(pack_pages.coproduction, as_at)
    return Item("Co-production record", "co-production", build, dated, problem="" if dated else "Nothing is recorded.")


def _list_boards(shelves: list[DocumentOverview], as_at: date) -> list[Item]:
    """List every body, but look for gaps only in those that oversee a document and keep their record here."""
    overseers = set(Document.objects.values_list("overseen_by", flat=True))
    items = []
    for body in Body.objects.order_by("name"):
        terms = terms_of_reference.in_force(body, as_at)
        full_text = _find_full_terms(body, terms, shelves)
        dated = full_text.effective_on if full_text else None
        if terms and dated is None:
            dated = terms.valid_from
        is_ours = body.pk in overseers and not body.is_recorded_elsewhere
        problems = []
        if is_ours and full_text is None:
            problems.append(pack_pages.NO_FULL_TERMS)
        if is_ours and not body_presenters.list_members(body, as_at):
            problems.append(pack_pages.NO_MEMBERS)
        items.append(
            Item(
                f"Terms of reference and members: {body.name_on(as_at)}",
                f"boards/{body.slug}",
                partial(pack_pages.board, body, terms, full_text, as_at),
                dated,
                problem=" ".join(problems),
                should_be_recent=is_ours,
            )
        )
    return items or [Item("Terms of reference and members", problem="No boards have been added.")]


def _find_full_terms(body: Body, terms: Terms | None, shelves: list[DocumentOverview]) -> Edition | None:
    """Return the document that the terms name, or else the body's own document of that kind."""
    if terms and terms.edition:
        found = [shelf for shelf in shelves if shelf.document.pk == terms.edition.document_id]
    else:
        own = [shelf for shelf in shelves if shelf.document.overseen_by_id == body.pk]
        found = [shelf for shelf in own if shelf.document.kind == Document.Kind.TERMS]
    return found[0].in_force if found else None


def _list_papers(as_at: date) -> list[Item]:
    """List only a year's meetings, so that the pack does not grow without limit."""
    meetings = Meeting.objects.filter(starts_at__date__gte=get_year_before(as_at), papers_published_at__date__lte=as_at)
    items = [
        Item(
            f"Agenda and papers: {meeting.body_name}",
            f"papers/{_name_meeting(meeting)}",
            partial(pack_pages.board_papers, meeting, as_at),
            attendance.day_of(meeting),
            partial(pack_pages.list_paper_files, meeting, as_at),
        )
        for meeting in meetings.exclude(state__in=CALLED_OFF).select_related("body").order_by("starts_at", "pk")
    ]
    return items or [Item("Board papers", problem="None were published for a meeting in the last 12 months.")]


def _list_decisions(decisions: list[Decision], as_at: date) -> list[Item]:
    """List a page for each year, dated by its last decision."""
    items = []
    for year, group in groupby(decisions, key=_get_year):
        taken = list(group)
        title = f"Decisions: {year}"
        build = partial(pack_pages.decisions, title, taken, as_at)
        dated = selectors.decision_date(taken[-1])
        items.append(Item(title, f"decisions/{year}", build, dated, date_stated=taken[-1].original.date_stated))
    return _expect_only_last_to_be_recent(items) or [Item("Decisions", problem="None are public.")]


def _get_year(decision: Decision) -> str:
    day = selectors.decision_date(decision)
    return str(day.year) if day else "undated"


def _list_minutes(as_at: date) -> list[Item]:
    items = [
        Item(
            f"Minutes: {meeting.body_name}",
            f"minutes/{_name_meeting(meeting)}",
            # A checkpoint hashes the whole ledger, and the pack has the export instead.
            partial(minutes.minutes, meeting, with_checkpoint=False),
            attendance.day_of(meeting),
            date_stated=meeting.date_stated,
        )
        for meeting in selectors.meetings_with_minutes(as_at)
    ]
    return _expect_only_last_to_be_recent(items) or [Item("Minutes", problem="None have been published.")]


def _name_meeting(meeting: Meeting) -> str:
    return f"{attendance.day_of(meeting)}-{meeting.body.slug}-{meeting.pk}"


def _expect_only_last_to_be_recent(items: list[Item]) -> list[Item]:
    return [replace(item, should_be_recent=item is items[-1]) for item in items]
