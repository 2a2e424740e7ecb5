"""Red or late actions, missed targets, the budget gap, the highest risks and the longest waits."""

from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.utils.text import capfirst

from governance.action_statuses import STATUSES
from governance.indicators.budgets import BudgetLine, BudgetNote
from governance.models import Indicator, SubmittedUpdate
from governance.overview.brief.lines import Group, Line, Section, describe_days_late
from governance.overview.brief.reader import Reader
from governance.overview.brief.waits import LONGEST, list_longest_waits
from governance.plan.admin.navigation import detail_url
from governance.plan.lateness import count_late
from governance.plan.progress import ActionProgress, Status
from governance.plan.risks.permissions import can_read_risks
from governance.plan.risks.selectors import list_open_risks
from governance.plan.rounds.selectors import list_updates
from governance.plan.scorecard import Scorecard, ScorecardBuilder
from signpost.dates import format_date


def build_section(reader: Reader) -> Section:
    board = reader.meeting.body if reader.sees_private_figures else None
    builder = ScorecardBuilder(reader.today, board)
    scorecards = [builder.build(plan) for plan in reader.plans]
    groups = [
        _list_actions(reader),
        _list_budgets(reader, builder.budgets, builder.budget_notes),
        _list_targets(reader, scorecards),
        _list_risks(reader),
        _list_waits(),
    ]
    if_empty = "No late action, missed target, budget, risk or wait has been recorded."
    caveats = [_count_late_work(reader), count_late(reader.actions).age_text, _describe_unreviewed(reader)]
    return Section("Going wrong", groups, if_empty, " ".join(filter(None, caveats)))


def _count_late_work(reader: Reader) -> str:
    if others := len(reader.other_late_items):
        return f"{reader.tracker.count_text} for this board, including {others} under “We promised”."
    return f"{reader.tracker.count_text} for this board." if reader.late_action_keys else ""


def _describe_unreviewed(reader: Reader) -> str:
    """An update changes no status, figure or score until the lead officer has reviewed it."""
    count = sum(list_updates(plan).filter(state=SubmittedUpdate.State.WAITING).count() for plan in reader.plans)
    if not count:
        return ""
    return f"{count} {pluralize(count, 'update is,updates are')} waiting for review, and not shown here."


def _list_actions(reader: Reader) -> Group:
    """Put red actions first, and then the longest late."""
    concerns = [progress for progress in reader.actions if _is_concern(reader, progress)]
    concerns.sort(key=lambda progress: (progress.status != Status.RED, progress.promised_on))
    lines = [_describe_action(reader, progress) for progress in concerns]
    if_empty = "No action is red or late." if reader.plans else "This board has no plan in force."
    return Group("Red or late actions", lines, 6, if_empty)


def _is_concern(reader: Reader, progress: ActionProgress) -> bool:
    is_red = progress.is_outstanding and progress.status == Status.RED
    return is_red or progress.action.key in reader.late_action_keys


def _describe_action(reader: Reader, progress: ActionProgress) -> Line:
    action = progress.action
    days_late = (reader.today - progress.promised_on).days
    context = f"{action.priority.year}."
    if progress.is_late and progress.due_on != progress.promised_on:
        context += f" First due {format_date(progress.promised_on)}, now due {progress.due_text}."
    update = progress.latest_update
    return Line(
        what=f"{action.reference} {action.title}",
        url=detail_url(action) if reader.is_officer else action.get_absolute_url(),
        who=reader.describe_owner(action),
        context=context,
        detail=f"Update of {format_date(update.dated)}: {update.text}" if update else "",
        rating=progress.status_label,
        colour=STATUSES[progress.status].colour,
        status=describe_days_late(days_late) if progress.is_late else f"Due {progress.due_text}",
        is_concern=progress.is_late,
        is_private=reader.is_private(action.priority.year.edition),
    )


def _list_budgets(reader: Reader, budgets: list[BudgetLine], notes: list[BudgetNote]) -> Group:
    """Put overspends first, latest year first, and then the spending that could not be compared."""
    budgets = sorted(budgets, key=lambda budget: budget.spending_point.period, reverse=True)
    lines = [_describe_budget_note(reader, note) for note in notes]
    lines += [_describe_budget(reader, budget) for budget in budgets]
    lines.sort(key=lambda line: not line.is_concern)
    return Group("Budget", lines, 4, "There is no budget with spending to compare.")


def _describe_budget(reader: Reader, budget: BudgetLine) -> Line:
    return Line(
        what=f"{budget.title}, {budget.period}",
        url=_get_indicator_url(reader, budget.indicator),
        detail=f"{budget.spending} against a budget of {budget.budget}",
        status=f"Forecast: {budget.gap}" if budget.is_forecast else str(capfirst(budget.gap)),
        is_concern=budget.is_overspend,
        is_private=budget.is_private,
    )


def _describe_budget_note(reader: Reader, note: BudgetNote) -> Line:
    return Line(
        what=note.title,
        url=_get_indicator_url(reader, note.indicator),
        detail=note.reason,
        status="Not compared",
        is_private=note.is_private,
    )


def _list_targets(reader: Reader, scorecards: list[Scorecard]) -> Group:
    """Judge each figure by its own plan's target. Those that are already missed come first."""
    missed: list[Line] = []
    behind: list[Line] = []
    for scorecard in scorecards:
        for row in scorecard.rows:
            measure = row.measure
            if measure is None or measure.verdict.is_on_course is not False:
                continue
            line = Line(
                what=measure.title,
                url=_get_indicator_url(reader, row.indicator),
                context=f"{scorecard.plan}. {measure.own_reason}",
                status=measure.verdict.label,
                is_concern=True,
                is_private=not row.indicator.is_public,
            )
            (missed if measure.verdict.is_final else behind).append(line)
    if_empty = "No target is known to be missed." if reader.plans else ""
    return Group("Targets missed or not on course", missed + behind, 4, if_empty)


def _get_indicator_url(reader: Reader, indicator: Indicator) -> str:
    if reader.is_officer:
        return reverse("indicators_admin:detail", args=[indicator.pk])
    return indicator.get_absolute_url() if indicator.is_public else ""


def _list_risks(reader: Reader) -> Group:
    title = "Highest risks"
    # Someone who sits on two boards must not take one's risks to the other.
    own_plans = [plan for plan in reader.plans if plan.edition.document.overseen_by_id == reader.meeting.body_id]
    plans = [plan for plan in own_plans if can_read_risks(reader.person, plan)]
    if reader.plans and not plans:
        return Group(title, [], 0, withheld="Only a plan’s own board and officers can read its risks.")
    lines = [
        Line(
            what=row.risk.description,
            url=row.url,
            who=row.risk.owner.name,
            detail=row.risk.mitigation,
            rating=row.rating,
            colour=row.level.colour,
            status=row.direction,
            is_private=True,
        )
        for row in list_open_risks(plans)
    ]
    return Group(title, lines, 4, "No risk is open." if plans else "")


def _list_waits() -> Group:
    lines = []
    for wait in list_longest_waits():
        detail = f"Checked {format_date(wait.as_of)}" if wait.as_of else "Not dated"
        if wait.is_out_of_date:
            detail += ", so it may be out of date"
        lines.append(Line(what=wait.service, url=wait.url, detail=detail, status=wait.text))
    if_empty = "No waiting time has been entered in the Local Offer."
    return Group("Longest waits for an assessment or therapy", lines, LONGEST, if_empty)
