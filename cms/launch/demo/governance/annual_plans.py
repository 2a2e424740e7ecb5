"""Demo action plans for 2024/25, last year and the current year. Each carries work over from the one before.

The priorities, their origins, the ambitions and the subjects of the 2024/25 actions come from the briefing note of
13 March 2025 (paragraphs 1.2 and 4.1 to 4.6). Dates, targets, progress and the whole of the later years are invented.
The actions are in `annual_plan.csv`, and the later years' are model-written.
"""

import csv
from dataclasses import dataclass
from datetime import date, timedelta
from typing import Any

from cms.launch.demo.governance.steps import COMMAND, get_person
from cms.launch.demo.governance.texts import read_text
from governance.core.ledger.actors import Actor
from governance.models import (
    Document,
    Edition,
    Indicator,
    Measure,
    Person,
    PlanAction,
    PlanYear,
    Priority,
    ProgressUpdate,
)
from governance.plan import selectors
from governance.plan.actions import amendments, carry_over, content, progress, years
from governance.plan.actions.strategy import link_plan
from governance.plan.strategy import section_key
from localoffer.models import Service
from signpost.dates import months_after
from signpost.resources import package_path

Status = ProgressUpdate.Status

CURRENT_SUMMARY = (
    "The year’s main actions for children and young people with SEND. The SEND reform plan has our longer-term "
    "work. Both are invented for the demonstration."
)
LAST_SUMMARY = (
    "The year’s main actions for children and young people with SEND. They are invented for the demonstration."
)
DEMAND = "This priority responds to growing demand and to the effect of the pandemic on children’s development."
PRIORITIES = (
    ("School readiness - focus on child development in the pre-school years", DEMAND),
    ("Workforce strategy", DEMAND),
    ("Extending inclusive mainstream environments", DEMAND),
    ("Sufficiency of local high quality publicly funded specialist placements", DEMAND),
    (
        "Extending the Local Offer – promoting inclusive communities",
        "This priority was identified by young people and families.",
    ),
    (
        "Expanding transition pathways into adulthood – focus supported internships",
        "This priority was retained to keep a spotlight on Coventry’s exemplary development of supported internships, so "
        "that the offer continues to grow at pace.",
    ),
)
AMBITIONS = (
    "Expand capacity for early identification and intervention",
    "Secure a skilled and confident workforce across the partnership with a clear focus on early years settings and schools",
    "Expand the range of inclusive mainstream school provision",
    "Deliver a sufficiency of local publicly funded specialist provision",
    "Promote opportunities to expand the concept of an inclusive City which offers places to go and things to do",
    "Deliver positive outcomes in adulthood including meaningful employment",
)
POSTS = (
    "Head of Early Years",
    "Principal Educational Psychologist",
    "Head of SEND",
    "Joint Commissioning Manager",
    "Local Offer Manager",
    "Preparing for Adulthood Lead",
)
# This action of last year's plan is copied to the current year's, and then completed in August.
SUMMER_ACTION = "Make a film about supported internships with young people"
# The start of the name of the listing that each priority's first action produced.
LISTINGS = {
    1: ("Speech and language therapy for children",),
    3: ("Dyers’ Croft enhanced resource centre", "Bridge outreach"),
    6: ("A Year in Work",),
}


@dataclass(frozen=True, slots=True)
class DemoAction:
    """An action with one milestone, an earlier update that was green, and its latest update."""

    priority: int
    title: str
    milestone: str
    first_update: str
    status: str
    latest_update: str
    # Whether it continues its priority's action in the previous plan.
    is_carried: bool
    is_rescheduled: bool
    # The age of the latest update, in the current year's plan.
    days_ago: int


# Priority, indicator, then the baseline and target for 2024/25 and for the current year.
MEASURES = (
    (2, "ehc-plans-within-20-weeks", (35.7, 60), (63.4, 75)),
    (4, "specialist-places", (1240, 1380), (1320, 1450)),
    (6, "supported-internships", (48, 55), (58, 68)),
)
# The indicator of each priority's main measure, in order, and the change that is wanted each year.
MAIN_MEASURES = (
    ("speech-therapy-wait", -4.7),
    ("staff-trained", 18),
    ("send-attendance", 1),
    ("out-of-city-placements", -15),
    ("inclusive-activities", 13),
    ("internship-employers", 5),
)


def load_2024(edition: Edition) -> None:
    """Transcribe the plan that the note reports, into its imported edition."""
    summary = (
        "The priorities and ambitions come from the council’s briefing note of 13 March 2025. The actions are based on "
        "that note. Their dates, targets and progress are invented for the demonstration."
    )
    year = years.edit_year(year=edition.plan_year, summary=summary, update_interval_days=90, by=COMMAND)
    priorities = _add_priorities(year, COMMAND)
    for number, slug, figures, _ in MEASURES:
        _add_measure(priorities[number], slug, figures, COMMAND)
    for source in _read_actions("2024"):
        _add_past_action(source, priorities[source.priority], COMMAND)
    report_past_year(year, "2024")


def draft_last_year(year: PlanYear, lead: Person) -> None:
    years.edit_year(year=year, summary=LAST_SUMMARY, update_interval_days=90, by=lead)
    priorities = _add_priorities(year, lead)
    add_main_measures(year, priorities, lead)
    for source in _read_actions("last"):
        _add_past_action(source, priorities[source.priority], lead)


def report_past_year(year: PlanYear, plan: str) -> None:
    """Report on each action in January and July."""
    ends_in = year.ends_on.year
    for source, action in zip(_read_actions(plan), selectors.actions_in([year]), strict=True):
        _report(action, Status.GREEN, source.first_update, date(ends_in, 1, 24), COMMAND, completes_milestone=True)
        _report(action, source.status, source.latest_update, date(ends_in, 7, 18), COMMAND)


def draft_current_year(year: PlanYear, today: date) -> None:
    """Fill in the current year's draft, before it is submitted."""
    lead = get_person("lead")
    years.edit_year(year=year, summary=CURRENT_SUMMARY, update_interval_days=42, by=lead)
    priorities = _add_priorities(year, lead)
    add_main_measures(year, priorities, lead)
    for number, slug, _, figures in MEASURES:
        _add_measure(priorities[number], slug, figures, lead)
    recently = max(year.starts_on, today - timedelta(weeks=2))
    for source in _read_actions("current"):
        is_due = source.status in (Status.RED, Status.COMPLETE) or source.is_rescheduled
        due_on = recently if is_due else year.ends_on
        milestone_due_on = recently if source.latest_update else min(year.ends_on, today + timedelta(weeks=4))
        owner = get_person("owner" if source.priority in (2, 6) else "lead")
        _add_action(source, priorities[source.priority], due_on, milestone_due_on, owner, lead)
    if year.follows and (original := _find_summer_action(year.follows)):
        priority = priorities[original.priority.number]
        carry_over.carry_action(source=selectors.action_progress(original), priority=priority, owner=lead, by=lead)


def finish_summer_action(last_year: PlanYear) -> None:
    if action := _find_summer_action(last_year):
        text = "The film is finished. Schools and colleges will show it from September."
        _report(action, Status.COMPLETE, text, date(last_year.ends_on.year, 8, 21), COMMAND)


def report_current_year(edition: Edition, today: date) -> None:
    """Add progress to the approved plan. The demo's action owner has an update due, except early in the year."""
    year = edition.plan_year
    for source in _read_actions("current"):
        action = selectors.actions_in([year]).get(title=source.title)
        by = action.owner or COMMAND
        _report(action, Status.GREEN, source.first_update, today - timedelta(weeks=8), by)
        if source.latest_update:
            dated = today - timedelta(days=source.days_ago)
            is_going_well = source.status in (Status.GREEN, Status.COMPLETE)
            completes_milestone = is_going_well or source.is_rescheduled
            _report(action, source.status, source.latest_update, dated, by, completes_milestone=completes_milestone)
        if source.is_rescheduled:
            reason = "The building work can only be done in the school holidays."
            amendments.reschedule_action(action=action, due_on=year.ends_on, reason=reason, by=by)


def _read_actions(plan: str) -> list[DemoAction]:
    """`plan` is "2024", "last" or "current"."""
    with (package_path("cms.launch.demo", "data") / "annual_plan.csv").open(encoding="utf-8", newline="") as file:
        return [
            DemoAction(
                priority=int(row["priority"]),
                title=row["title"],
                milestone=row["milestone"],
                first_update=row["first_update"],
                status=row["status"],
                latest_update=row["latest_update"],
                is_carried=row["note"] == "carried",
                is_rescheduled=row["note"] == "rescheduled",
                days_ago=int(row["days_ago"] or 0),
            )
            for row in csv.DictReader(file)
            if row["plan"] == plan
        ]


def _find_summer_action(year: PlanYear) -> PlanAction | None:
    """Return None for the 2024/25 plan, which does not have it."""
    return selectors.actions_in([year]).filter(title=SUMMER_ACTION).first()


def add_ambitions(year: PlanYear, by: Actor) -> None:
    for text in AMBITIONS:
        content.add_ambition(year=year, text=text, by=by)


def _add_priorities(year: PlanYear, by: Actor) -> dict[int, Priority]:
    add_ambitions(year, by)
    if year.follows:
        earlier = selectors.priorities(year.follows)
        return {priority.number: carry_over.carry_priority(source=priority, year=year, by=by) for priority in earlier}
    return {
        number: content.add_priority(year=year, number=number, title=title, origin=origin, by=by)
        for number, (title, origin) in enumerate(PRIORITIES, start=1)
    }


def add_main_measures(year: PlanYear, priorities: dict[int, Priority], by: Actor) -> None:
    """Start each measure at its last reading before the plan, or else its first, and give it a target for each year."""
    year_ends = [months_after(year.starts_on, months) - timedelta(days=1) for months in (12, 24, 36)]
    for priority, (slug, change) in zip(priorities.values(), MAIN_MEASURES, strict=True):
        indicator = Indicator.objects.get(slug=slug)
        readings = indicator.readings.order_by("period_start")
        reading = readings.filter(published_on__lt=year.starts_on).last() or readings[0]
        baseline = float(reading.value or 0)
        *interim, (_, target) = (
            (day, round(baseline + change * count)) for count, day in enumerate(year_ends, 1) if day <= year.ends_on
        )
        content.add_measure(
            priority=priority,
            indicator=indicator,
            direction=Measure.Direction.HIGHER if change > 0 else Measure.Direction.LOWER,
            baseline=baseline,
            interim_targets=Measure.serialize_targets(interim),
            target=target,
            by=by,
        )


def _add_measure(priority: Priority, slug: str, figures: tuple[float, float], by: Actor) -> None:
    baseline, target = figures
    indicator = Indicator.objects.get(slug=slug)
    higher = Measure.Direction.HIGHER
    content.add_measure(
        priority=priority, indicator=indicator, baseline=baseline, target=target, direction=higher, by=by
    )


def _add_past_action(source: DemoAction, priority: Priority, by: Actor) -> None:
    ends_in = priority.year.ends_on.year
    _add_action(source, priority, date(ends_in, 7, 31), date(ends_in, 1, 31), None, by)


def _add_action(
    source: DemoAction, priority: Priority, due_on: date, milestone_due_on: date, owner: Person | None, by: Actor
) -> None:
    values: dict[str, Any] = {"title": source.title, "owner": owner, "due_on": due_on}
    if source.is_carried and priority.retained_from:
        (earlier,) = selectors.priority_progress(priority.retained_from).actions
        action = carry_over.carry_action(source=earlier, priority=priority, by=by, **values)
    else:
        action = content.add_action(priority=priority, owner_title=POSTS[priority.number - 1], by=by, **values)
    content.add_milestone(action=action, title=source.milestone, due_on=milestone_due_on, by=by)
    if action.number == 1 and (names := LISTINGS.get(priority.number)):
        ids = [str(Service.objects.get(name__startswith=name).pk) for name in names]
        progress.link_listings(action=action, listing_ids=ids, by=by)


def _report(
    action: PlanAction, status: str, text: str, dated: date, by: Actor, *, completes_milestone: bool = False
) -> None:
    completed = list(action.milestones.all()) if completes_milestone else None
    dated = max(dated, action.priority.year.starts_on)
    progress.add_update(action=action, status=status, text=text, dated=dated, completed_milestones=completed, by=by)


def link_to_strategy() -> None:
    """Run after the plans and the strategy, whose six priorities are the briefing note's in plainer words."""
    strategy = Document.objects.get(slug="strategy")
    lead = get_person("lead")
    keys = [section_key(priority["title"]) for priority in read_text("interim_strategy").priorities]
    for year in selectors.current_years():
        sections = {priority.pk: keys[priority.number - 1] for priority in selectors.priorities(year)}
        link_plan(year=year, strategy=strategy, sections=sections, is_main=year.is_annual, by=lead)
