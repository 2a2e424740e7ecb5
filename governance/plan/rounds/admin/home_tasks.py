"""The lead officer's tasks in reporting on a plan."""

from collections import defaultdict
from collections.abc import Iterator
from datetime import date, timedelta

from django.db.models import Q
from django.template.defaultfilters import pluralize
from django.urls import reverse

from governance.documents.approval_status import BEGUN
from governance.models import Body, PlanYear, ReportingRound, SubmittedUpdate
from governance.plan.outturn.selectors import find_outturn, list_new_final_results
from governance.plan.rounds import selectors
from governance.plan.rounds.selectors import get_next_round_date
from governance.plan.selectors import pending_revision, revisions_of
from governance.plan.target_checks import list_overtaken
from governance.states import EditionState
from governance.ui.home_tasks import LOOK_BACK, Officer, Task
from signpost.dates import AcademicYear

# Long enough for the figures of the quarter before a plan to arrive.
TARGET_CHECK_PERIOD = timedelta(days=90)


def get_tasks(officer: Officer) -> Iterator[Task]:
    if officer.led:
        yield from review_tasks(officer.led, officer.on)
        held = ReportingRound.objects.filter(year__edition__document__overseen_by__in=officer.led)
        rounds = list(held.select_related("year__edition"))
        yield from open_round_tasks(rounds)
        yield from next_round_tasks(rounds, officer.on)
        yield from outturn_tasks(officer.led, officer.on)
        yield from overtaken_target_tasks(officer.led, officer.on)


def review_tasks(bodies: list[Body], on: date) -> Iterator[Task]:
    waiting = SubmittedUpdate.objects.filter(state=SubmittedUpdate.State.WAITING).values("year")
    years = PlanYear.objects.filter(pk__in=waiting, edition__state__in=BEGUN, edition__document__overseen_by__in=bodies)
    for year in {year.key: year for year in years.select_related("edition")}.values():
        if count := len(selectors.list_waiting(year)):
            url = reverse("rounds_admin:review", args=[year.pk])
            context = f"{count} update{pluralize(count)} ({year})"
            yield Task(on, "Review progress updates", "Review updates", year.edition, url, context)


def open_round_tasks(rounds: list[ReportingRound]) -> Iterator[Task]:
    for reporting_round in rounds:
        if reporting_round.closed_on is None:
            year = reporting_round.year
            title = "Chase owners and close the reporting round"
            url = reverse("rounds_admin:round", args=[reporting_round.pk])
            context = f"{reporting_round} ({year})"
            yield Task(reporting_round.due_on, title, "View round", year.edition, url, context, is_deadline=True)


def next_round_tasks(rounds: list[ReportingRound], on: date) -> Iterator[Task]:
    """Ask for the next round of each plan that has had one, because nothing else asks its owners for updates."""
    by_plan = defaultdict(list)
    for reporting_round in rounds:
        by_plan[reporting_round.year.key].append(reporting_round)
    for held in by_plan.values():
        last = held[-1]
        is_recent = on - LOOK_BACK <= last.ends_on < on
        if not is_recent or not all(reporting_round.closed_on for reporting_round in held):
            continue
        if find_outturn(last.year):
            continue
        year = _find_public_version(last.year, on)
        if year and (since := get_next_round_date(last, year)) and since <= on:
            url = reverse("rounds_admin:open", args=[year.pk])
            yield Task(since, "Open the next reporting round", "Open a round", year.edition, url, context=str(year))


def outturn_tasks(bodies: list[Body], on: date) -> Iterator[Task]:
    """Ask for the outturn of each plan that ended in the last year, and for a correction when final figures arrive."""
    is_last_year = Q(first_day=None, start_year=AcademicYear.containing(on).before.begins)
    ended = PlanYear.objects.filter(is_last_year | Q(last_day__lt=on, last_day__gte=on - LOOK_BACK))
    years = ended.filter(edition__state__in=BEGUN, edition__document__overseen_by__in=bodies)
    for year in years.select_related("edition"):
        outturn = find_outturn(year)
        count = len(list_new_final_results(outturn, on)) if outturn else 0
        if outturn and not count:
            continue
        if year.is_empty or year != _find_public_version(year, on):
            continue
        url = reverse("rounds_admin:outturn", args=[year.pk])
        if outturn:
            context = f"{count} final figure{pluralize(count)} to add ({year})"
            yield Task(on, "Correct the outturn", "Preview correction", year.edition, url, context)
        else:
            since = year.ends_on + timedelta(days=1)
            yield Task(since, "Publish the outturn", "Preview outturn", year.edition, url, context=str(year))


def _find_public_version(year: PlanYear, on: date) -> PlanYear | None:
    """Return the plan's latest public version. This checks its approvals, which is slow, so ask it last."""
    versions = revisions_of(year, on)
    return versions[-1] if versions else None


def overtaken_target_tasks(bodies: list[Body], on: date) -> Iterator[Task]:
    """Point out, early in a plan, the targets that its opening figures already met."""
    since = on - TARGET_CHECK_PERIOD
    is_new = Q(first_day__range=(since, on))
    this_year = AcademicYear.containing(on)
    if this_year != AcademicYear.containing(since):
        is_new |= Q(first_day=None, start_year=this_year.begins)
    years = PlanYear.objects.filter(
        is_new, original=None, edition__state=EditionState.IN_FORCE, edition__document__overseen_by__in=bodies
    )
    for year in years.select_related("edition"):
        count = len(list_overtaken(year, on, at_start=True))
        if count and not pending_revision(year):
            title = "Check targets already met when the plan began"
            context = f"{count} target{pluralize(count)} ({year})"
            url = reverse("plan_admin:year", args=[year.pk])
            yield Task(on, title, "Check targets", year.edition, url, context)
