"""A plan, or one of its reporting rounds, as an Excel workbook.

Workbooks are forwarded, so they are redacted for the public whoever downloads them, and name no owners.
The one exception is a round's sheet of risks, which marks the whole file as private.
"""

import re
from collections.abc import Iterator
from datetime import date
from decimal import Decimal
from operator import itemgetter

from django.utils import timezone
from django.utils.text import slugify

from governance import action_statuses
from governance.documents import approval_status
from governance.models import PlanAction, PlanYear, ReportingRound
from governance.models.hiding.reader import as_the_public
from governance.plan import measures, selectors
from governance.plan.progress import STANDING_LABELS, STATUS_LABELS, ActionProgress, PriorityProgress
from governance.plan.risks.selectors import list_round_risks
from signpost.dates import format_date
from signpost.exports.to_xlsx import Cell, Row, Worksheet, to_xlsx

FILLS = {"red": "F6C6C2", "amber": "FFE5A3", "green": "C6E7CE", "blue": "C9DFF3"}
Plan = list[PriorityProgress]


def for_plan(pk: int) -> tuple[str, bytes]:
    """Return the file's name and content."""
    with as_the_public():
        year = PlanYear.objects.get(pk=pk)
        plan = selectors.priorities_with_progress(year)
        is_approved = approval_status.has_begun(year.edition)
        sheets = [_summary(plan), _progress(plan), _approved(plan, is_approved), _changes(year, plan)]
        return build_file(str(year), describe_position(year), [*sheets, _measures(plan, measures.for_plan(year))])


def for_round(pk: int, *, with_risks: bool = False) -> tuple[str, bytes]:
    with as_the_public():
        this = ReportingRound.objects.get(pk=pk)
        if this.closed_on:
            position = f"Position when the round closed on {format_date(this.closed_on)}."
        else:
            this.year = selectors.version_in_force(this.year)
            position = f"Provisional position at {format_date(timezone.localdate())}: the round is still open."
        plan = selectors.progress_in_round(this)
        previous = next((closed for closed in reversed(selectors.closed_rounds(this.year)) if closed.pk < pk), None)
        sheets = [_summary(plan), _progress(plan, previous), _approved(plan, True), _changes(this.year, plan)]
        sheets.append(_measures(plan, measures.for_round(this)))
        title = f"{this.year}, {this}"
        if with_risks and (risks := _risks(this)).rows:
            sheets.append(risks)
            title = f"Private: {title}"
            position += " It includes risks, so share it only with the board."
        return build_file(title, f"{_period(this)}. {position}", sheets)


def describe_position(year: PlanYear) -> str:
    """Return a subtitle with the plan's period, today's date and a warning if the edition is not in force."""
    subtitle = f"{_period(year)}. Position at {format_date(timezone.localdate())}."
    if not approval_status.has_begun(year.edition):
        subtitle += " Draft: this plan is not in force."
    elif selectors.version_in_force(year) != year:
        subtitle += " A revised plan has replaced this one."
    return subtitle


def build_file(title: str, subtitle: str, sheets: list[Worksheet]) -> tuple[str, bytes]:
    return f"{slugify(title.replace('/', '-'))[:150] or 'plan'}.xlsx", to_xlsx(title, subtitle, sheets)


def _summary(plan: Plan) -> Worksheet:
    counts = [
        [len(progress.actions), *(progress.status_counts.get(status, 0) for status in STATUS_LABELS)]
        for progress in plan
    ]
    rows: list[Row] = [[str(progress.priority), *row] for progress, row in zip(plan, counts, strict=True)]
    if len(plan) > 1:
        rows.append(["All priorities", *map(sum, zip(*counts, strict=True))])
    columns = {"Priority": 60, "Actions": 12, **dict.fromkeys(STATUS_LABELS.values(), 12)}
    return Worksheet("Summary", columns, rows, "The plan has no priorities.")


def _progress(plan: Plan, previous: ReportingRound | None = None) -> Worksheet:
    columns = {"Ref": 9, "Priority": 24, "Action": 36, "Responsible": 24, "Due": 22}
    columns |= {f"Status in {previous}": 17} if previous else {}
    columns |= {"Status": 17, "Progress": 50, "Updated": 19}
    rows: list[Row] = [
        [
            *_identify(progress.action),
            ", ".join(filter(None, (progress.action.owner_title, progress.action.organisation))),
            _describe_due(progress) if progress.is_counted else "",
            *([_status(previous.status_of(progress.action) or "")] if previous else []),
            progress.uncounted_label or _status(progress.standing),
            *(
                (progress.latest_update.text, progress.latest_update.dated)
                if progress.latest_update
                else (progress.earlier_note, "")
            ),
        ]
        for progress in _all_actions(plan)
    ]
    return Worksheet("Progress", columns, rows, "The plan has no actions.")


def _approved(plan: Plan, is_approved: bool) -> Worksheet:
    actions = [progress for progress in _all_actions(plan) if progress.action.in_snapshot]
    labels = list(dict.fromkeys(label for progress in actions for label, _ in progress.action.details))
    columns = {"Ref": 9, "Priority": 24, "Action": 34, "Description": 36, "Responsible post or team": 22}
    columns |= dict.fromkeys(labels, 26) | {"Due": 20, "Milestones": 30}
    rows: list[Row] = [
        [
            *_identify(progress.action),
            progress.action.description,
            progress.action.owner_title,
            *map(dict(progress.action.details).get, labels),
            progress.action.due_text,
            "\n".join(f"{milestone}, by {format_date(milestone.due_on)}" for milestone in progress.milestones),
        ]
        for progress in actions
    ]
    return Worksheet("Approved actions" if is_approved else "Draft actions", columns, rows, "There are none.")


def _list_corrections(plan: Plan) -> Iterator[tuple[date, str, str]]:
    for group in plan:
        if group.priority.corrected_on:
            yield group.priority.corrected_on, "", str(group.priority)
    for progress in _all_actions(plan):
        if progress.corrected_on:
            yield progress.corrected_on, progress.action.reference, progress.action.title
        for milestone in progress.milestones:
            if milestone.corrected_on:
                yield milestone.corrected_on, progress.action.reference, f"Milestone: {milestone}"


def _changes(year: PlanYear, plan: Plan) -> Worksheet:
    rows: list[tuple[date, str, str, str, str]] = [
        (amendment.dated, amendment.action.reference, amendment.action.title, amendment.summary, amendment.reason)
        for amendment in selectors.amendments_in(plan)
    ]
    rows += [(day, reference, title, "Wording corrected", "") for day, reference, title in _list_corrections(plan)]
    rows += [
        (revision.edition.effective_on, "", "Whole plan", "Revised plan came into force", revision.revision_reason)
        for revision in selectors.revisions_of(year)
        if revision.original_id and revision.pk <= year.pk and revision.edition.effective_on
    ]
    columns = {"Date": 19, "Ref": 9, "Action": 40, "Change": 36, "Reason": 56}
    return Worksheet("Changes", columns, sorted(rows, key=itemgetter(0)), "No changes have been recorded.")


def _measures(plan: Plan, by_priority: measures.ByPriority) -> Worksheet:
    columns = {"Priority": 24, "Measure": 36, "Baseline": 13, "Latest figure": 13, "Period": 18, "Targets": 30}
    rows: list[Row] = [
        [
            str(group.priority),
            measure.title,
            _figure(measure.baseline),
            _figure(measure.latest),
            measure.period,
            "\n".join(map(str, measure.targets)),
            Cell(measure.verdict.label, FILLS.get(measure.verdict.colour, "")),
            measure.verdict.reason,
        ]
        for group in plan
        for measure in by_priority[group.priority.pk]
    ]
    return Worksheet("Measures", columns | {"Position": 16, "Explanation": 44}, rows, "There are no public measures.")


def _risks(round: ReportingRound) -> Worksheet:
    """Only the scores are frozen, so the heading says that the text is today's."""
    columns = {"Ref": 9, "Risk": 50, "Likelihood": 12, "Impact": 10, "Score": 9, "Change": 12}
    columns |= {"Previous score": 12, "Compared with": 26, "What is being done now": 50}
    rows: list[Row] = [
        [
            str(row.risk),
            row.risk.description,
            row.likelihood,
            row.impact,
            row.score,
            row.movement,
            *(row.previous or ("", "")),
            row.risk.mitigation,
        ]
        for row in list_round_risks(round)
    ]
    return Worksheet("Risks", columns, rows, "There were no open risks.")


def _all_actions(plan: Plan) -> Iterator[ActionProgress]:
    return (progress for priority in plan for progress in priority.all_actions)


def _identify(action: PlanAction) -> list[str]:
    return [action.reference, str(action.priority), action.title]


def _describe_due(progress: ActionProgress) -> str:
    lines = [
        (progress.due_text, True),
        (progress.timing_label, bool(progress.timing_label)),
        (f"Was {progress.action.due_text}", progress.is_rescheduled),
        ("Added after approval", progress.is_added),
        (progress.action.carried_note, bool(progress.action.carried_from_id)),
    ]
    return "\n".join(text for text, applies in lines if applies)


def get_status_fill(status: str) -> str:
    return FILLS.get(action_statuses.get_colour(status).name, "")


def _status(status: str) -> Cell:
    return Cell(STANDING_LABELS.get(status, "Not in the plan"), get_status_fill(status))


def _figure(text: str) -> Cell:
    """Store a published figure as a number that looks the same. One with words, such as "Suppressed", stays text."""
    if not (match := re.fullmatch(r"(£?)(-?[\d,]+(\.\d+)?)(%?)", text)):
        return Cell(text)
    pounds, number, decimals, percent = match.groups("")
    value = Decimal(number.replace(",", "")) / (100 if percent else 1)
    return Cell(float(value), number_format=f"{pounds}#,##0{re.sub('[1-9]', '0', decimals)}{percent}")


def _period(row: PlanYear | ReportingRound) -> str:
    return f"{format_date(row.starts_on)} to {format_date(row.ends_on)}"
