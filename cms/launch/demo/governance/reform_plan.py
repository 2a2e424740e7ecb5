"""An invented three-year plan, in its fifth quarter, with four closed reporting rounds and one open.

Its actions and updates, in `reform_plan.csv`, are model-written. "term 23" there means the term of the plan's 23rd month.
"""

import csv
from dataclasses import dataclass, field
from datetime import date, timedelta
from typing import Any, NamedTuple

from django.utils.text import slugify

from cms.launch.demo.dates import as_of, weekday
from cms.launch.demo.governance import annual_plans, documents, texts
from cms.launch.demo.governance.steps import BOARD, COMMAND, get_body, get_person, moment
from governance.bodies.actions import registers
from governance.documents.actions import reviews
from governance.indicators.periods import Period, list_periods
from governance.models import Edition, Person, PlanAction, PlanYear, Priority, ReportingRound
from governance.models.delivery.due_dates import format_due, parse_due
from governance.plan.actions import amendments, content, years
from governance.plan.risks import actions, selectors
from governance.plan.rounds.actions import review, rounds, updates
from signpost.dates import months_after
from signpost.resources import package_path

INVENTED_NOTE = "(Invented for the demonstration.)"
SLUG = "send-reform-plan"
SUMMARY = (
    "Our three-year plan for earlier help, more inclusive schools and more places close to home. "
    "It is invented for the demonstration."
)
# These posts are held by demo accounts.
ACCOUNTS = {
    "Head of SEND": "lead",
    "Principal Educational Psychologist": "owner",
    "Preparing for Adulthood Lead": "owner",
}
# The other owners have no account, and report by link.
NAMES = {
    "Head of Children’s Therapies": "Nadia Okoro",
    "Health Visiting Lead": "Bethan Rudge",
    "Head of Early Years": "Carmen Iles",
    "Chair of the SENCO Network": "Dev Ashworth",
    "Head of School Place Planning": "Ewan Tolley",
    "Outreach Lead": "Fiona Quayle",
    "Mental Health in Schools Lead": "Gita Renshaw",
    "Joint Commissioning Manager": "Howard Nkemelu",
    "Local Offer Manager": "Imogen Sall",
    "Head of Parks and Leisure": "Jamal Thorne",
    "Designated Clinical Officer": "Farida Moss",
    "Careers Hub Lead": "Lena Voss",
}
PRIVATE_NOTES = {"1.1": "Saturday clinics rely on overtime. We need a decision on next year’s funding."}


def load(today: date) -> None:
    """Run after the boards and indicators have been loaded."""
    quarters = list_periods("quarterly", months_after(today, -12), today)
    lead = get_person("lead")
    with (package_path("cms.launch.demo", "data") / "reform_plan.csv").open(encoding="utf-8", newline="") as file:
        *approved, added = csv.DictReader(file)
    first_meeting = quarters[0].start - timedelta(weeks=5)
    with as_of(moment(first_meeting - timedelta(weeks=3))):
        loader = Loader(_start_plan(quarters[0].start, lead), lead)
        loader.draft(approved)
    documents.approve_edition(loader.year.edition, first_meeting)
    with as_of(moment(weekday(quarters[0].start + timedelta(weeks=1)))):
        reviews.set_review(edition=loader.year.edition, review_by=loader.year.ends_on, by=lead)
        _add_risks(list(loader.rows), lead)
    for number, quarter in enumerate(quarters[:-1], start=1):
        with as_of(moment(weekday(quarter.start + timedelta(weeks=3)))):
            loader.amend(number, added)
        with as_of(moment(weekday(quarter.end))):
            loader.run_round(number, quarter)
    loader.start_last_round(len(quarters), quarters[-1])


def _start_plan(starts_on: date, lead: Person) -> PlanYear:
    year = years.start_plan(
        title="SEND reform plan",
        slug=SLUG,
        starts_on=starts_on,
        ends_on=months_after(starts_on, 36) - timedelta(days=1),
        overseen_by=get_body(BOARD),
        provenance=Edition.Provenance.INVENTED,
        by=lead,
    )
    documents.record_health_inequalities(year.edition, lead)
    return years.edit_year(year=year, summary=SUMMARY, update_interval_days=year.update_interval_days, by=lead)


@dataclass
class Loader:
    """Writes the plan's actions and their progress. `rows` has each action's row of the file."""

    year: PlanYear
    lead: Person
    rows: dict[PlanAction, dict[str, str]] = field(default_factory=dict)

    def draft(self, rows: list[dict[str, str]]) -> None:
        annual_plans.add_ambitions(self.year, self.lead)
        annual_plans.add_main_measures(self.year, self._add_priorities(), self.lead)
        for row in rows:
            self.rows[content.add_action(**self._read_action(row), by=self.lead)] = row

    def amend(self, quarter: int, added: dict[str, str]) -> None:
        actions = {action.reference: action for action in self.rows}
        by = self.lead
        if quarter == 2:
            reason = "The college has stopped offering the course."
            amendments.withdraw_action(action=actions["2.5"], reason=reason, by=by)
        elif quarter == 3:
            reason = "Another college has agreed to run the course."
            amendments.reinstate_action(action=actions["2.5"], reason=reason, by=by)
            reason = "Schools asked us to spend the money on advice from special school teachers instead."
            amendments.withdraw_action(action=actions["3.5"], reason=reason, by=by)
            reason = "Parents told the Partnership Board that they get no help while they wait."
            self.rows[amendments.add_action(**self._read_action(added), reason=reason, by=by).action] = added
        elif quarter == 4:
            reason = "We could not recruit qualified staff, so we are funding trainees, which takes longer."
            amendments.reschedule_action(action=actions["2.2"], **self._read_due("month 24"), reason=reason, by=by)

    def run_round(self, number: int, quarter: Period) -> None:
        round = self._open_round(quarter)
        for answer in self._read_answers(number, round):
            updates.submit_update(**answer, by=self.lead)
        _answer_round(number, round, self.lead)
        rounds.close_round(round=round, by=self.lead)

    def start_last_round(self, number: int, quarter: Period) -> None:
        """Leave a round open, with answers that are published, waiting, returned and missing."""
        sent = {}
        for answer in self._read_answers(number, self._open_round(quarter)):
            action = answer["subject"]
            note = PRIVATE_NOTES.get(action.reference, "")
            sent[action.reference] = updates.submit_update(**answer, private_note=note, by_link=True, by=action.owner)
        review.publish_updates(
            year=self.year, update_ids=[sent[number].pk for number in ("1.2", "3.2", "5.1")], by=self.lead
        )
        review.return_update(update=sent["4.1"], reason="Please say when the new places will open.", by=self.lead)

    def _add_priorities(self) -> dict[int, Priority]:
        """Add the annual plans' priorities, in the strategy's plainer words."""
        priorities = {}
        for wording, (_, origin) in zip(
            texts.read_text("interim_strategy").priorities, annual_plans.PRIORITIES, strict=True
        ):
            priority = content.add_priority(
                year=self.year, title=wording["title"], description=wording["text"], origin=origin, by=self.lead
            )
            priorities[priority.number] = priority
        return priorities

    def _open_round(self, quarter: Period) -> ReportingRound:
        return rounds.open_round(
            year=self.year,
            name=quarter.label,
            starts_on=quarter.start,
            ends_on=quarter.end,
            due_on=quarter.end,
            by=self.lead,
        )

    def _read_answers(self, number: int, round: ReportingRound) -> list[dict[str, Any]]:
        cells = {action: row[f"round_{number}"].partition(": ") for action, row in self.rows.items()}
        return [
            {"year": self.year, "round": round, "subject": action, "status": status, "text": text}
            for action, (status, _, text) in cells.items()
            if status
        ]

    def _read_action(self, row: dict[str, str]) -> dict[str, Any]:
        return {
            **{name: row[name] for name in ("title", "owner_title", "organisation", "success_measure")},
            **self._read_due(row["due"]),
            "priority": self.year.priorities.get(number=int(row["priority"])),
            "owner": self._get_owner(row["owner_title"], row["organisation"]),
        }

    def _read_due(self, text: str) -> dict[str, Any]:
        period, _, month = text.partition(" ")
        day = months_after(self.year.starts_on, int(month or 0)) - timedelta(days=1)
        return parse_due(format_due(day, period), self.year.ends_on)._asdict()

    def _get_owner(self, post: str, organisation: str) -> Person:
        if post in ACCOUNTS:
            return get_person(ACCOUNTS[post])
        person = Person(name=NAMES[post], organisation=organisation, email=f"{slugify(NAMES[post])}@example.org")
        return Person.objects.filter(name=person.name).first() or registers.save_record(row=person, by=COMMAND)


class DemoRisk(NamedTuple):
    # The reference of its action, whose owner also owns the risk.
    action: str
    description: str
    mitigation: str
    # The likelihood and impact in each closed round.
    scores: tuple[tuple[int, int], ...]


# In the last closed round, two rose, one fell and one did not change.
RISKS = (
    DemoRisk(
        "4.3",
        "Placements cost more than the high needs budget, leaving less for early help.",
        "A joint panel checks each new independent placement, and finance reports the forecast monthly.",
        ((3, 5), (3, 5), (4, 5), (5, 5)),
    ),
    DemoRisk(
        "1.1",
        "Saturday speech therapy clinics stop when their funding ends, and waits grow again.",
        "We are asking the board to fund another year, and training assistants to run group sessions.",
        ((2, 4), (3, 4), (3, 4), (4, 4)),
    ),
    DemoRisk(
        "4.1",
        "The special school extension opens late, so more children travel outside the city.",
        "The contractor reports every fortnight, and two temporary classrooms are reserved.",
        ((3, 4), (3, 4), (3, 4), (3, 4)),
    ),
    DemoRisk(
        "2.2",
        "We cannot recruit enough educational psychologists, so assessments take over 20 weeks.",
        "We are funding trainees, and locums cover assessments until they qualify.",
        ((4, 4), (4, 4), (4, 4), (2, 4)),
    ),
)


def _add_risks(plan_actions: list[PlanAction], lead: Person) -> None:
    by_reference = {action.reference: action for action in plan_actions}
    for risk in RISKS:
        action = by_reference[risk.action]
        likelihood, impact = risk.scores[0]
        actions.add_risk(
            year=action.priority.year,
            description=f"{risk.description} {INVENTED_NOTE}",
            owner=action.owner or lead,
            likelihood=likelihood,
            impact=impact,
            mitigation=risk.mitigation,
            action=action,
            by=lead,
        )


def _answer_round(number: int, round: ReportingRound, lead: Person) -> None:
    for risk, stored in zip(RISKS, selectors.list_risks([round.year]), strict=True):
        likelihood, impact = risk.scores[number - 1]
        updates.submit_update(
            year=round.year,
            round=round,
            subject=stored,
            likelihood=likelihood,
            impact=impact,
            text=risk.mitigation,
            by=lead,
        )
