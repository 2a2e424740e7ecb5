"""A small action plan for the current academic year."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from django.utils import timezone

from cms.launch.demo.dates import as_of
from governance.bodies.actions import registers
from governance.documents.actions import editions
from governance.models import Document, Milestone, Person, PlanAction, PlanYear, Priority
from governance.plan.actions import content, years
from signpost.dates import AcademicYear
from tests.governance.support import approval_rounds, officers
from tests.governance.support.approval_rounds import BY, Boards


@dataclass
class Plan:
    year: PlanYear
    priority: Priority
    action: PlanAction
    milestone: Milestone
    owner: Person


def on_day(year, month, day):
    """Move the clock to noon on a day."""
    return as_of(datetime(year, month, day, 12, tzinfo=UTC))


def draft_plan(cast: Boards) -> Plan:
    approval_rounds.strategies_page()
    document = editions.create_document(
        title="SEND action plan", slug="action-plan", kind=Document.Kind.ACTION_PLAN, overseen_by=cast.board, by=BY
    )
    owner = registers.save_record(row=Person(name="Olu Owner", user=officers.account("owner")), by=BY)
    year = years.start_year(
        document=document, start_year=AcademicYear.containing(timezone.localdate()).begins, by=cast.lead
    )
    content.add_ambition(year=year, text="Meaningful employment", by=cast.lead)
    priority = content.add_priority(year=year, title="Adulthood", origin="Raised by families", by=cast.lead)
    action = content.add_action(
        priority=priority,
        title="Grow supported internships",
        owner=owner,
        owner_title="Head of Skills",
        due_on=year.ends_on,
        by=cast.lead,
    )
    milestone = content.add_milestone(action=action, title="Sign up employers", due_on=year.ends_on, by=cast.lead)
    return Plan(year, priority, action, milestone, owner)


def start_three_year_plan(cast, **values):
    approval_rounds.strategies_page()
    today = timezone.localdate()
    values = {"title": "SEND reform plan", "starts_on": today, "ends_on": today + timedelta(days=1095)} | values
    year = years.start_plan(overseen_by=cast.board, by=cast.lead, **values)
    content.add_priority(year=year, title="Inclusion", by=cast.lead)
    return year
