"""The draft strategy's workshop, and the change that the first board asked for.

The workshop's date and the draft's due date are from the briefing note. The rest is invented.
"""

from datetime import date, datetime, timedelta

from wagtail.models import Page

from cms.launch.demo.dates import as_of
from cms.launch.demo.governance.steps import get_person
from cms.models import StrategyPage
from governance.approvals.workshops.actions import complete_workshop
from governance.decisions.conditions.actions import review_changes as delegate_actions
from governance.decisions.conditions.actions import send_changes
from governance.documents import implications
from governance.documents.actions.implications import Review
from governance.models import Condition, Edition, Person, StakeholderGroup

ADDED = "<p>Every term we will tell families what has changed, through the parent carer forum and this website.</p>"
HELD_ON = date(2025, 3, 11)
DRAFT_DUE_ON = date(2025, 6, 30)
SOURCE = (
    "The dates are from paragraph 5.2 of the scrutiny briefing note of 13 March 2025. "
    "The organisations, groups and priorities are invented for the demonstration."
)
ORGANISATIONS = (
    "City council: education and public health",
    "NHS integrated care board",
    "Parent carer forum",
    "Young people’s forum",
    "Mainstream and special schools",
    "Early years settings and colleges",
    "Voluntary sector network",
)
SHARED_PRIORITIES = (
    "Identify needs early and offer help without waiting for a diagnosis",
    "Give staff in every setting the skills and confidence to include all children",
    "Provide enough specialist places close to home",
    "Plan and pay for services together",
    "Prepare young people for adult life and paid work",
)
DROPPED_TARGET = "No child will wait more than 12 weeks for therapy by 2028."


def hold_workshop(edition: Edition, lead: Person) -> None:
    """Hold the workshop on an earlier text, so that the Versions table has a change to show."""
    page = Page.objects.get(pk=edition.page_id).specific
    final = list(page.body.raw_data)
    page.body = [*final, {"type": "paragraph", "value": f"<p>{DROPPED_TARGET}</p>"}]
    page.save_revision(user=lead.user)
    _complete(edition, lead)
    page.body = final
    page.save_revision(user=lead.user)


def _complete(edition: Edition, lead: Person) -> None:
    complete_workshop(
        edition=edition,
        held_on=HELD_ON,
        draft_due_on=DRAFT_DUE_ON,
        organisations="\n".join(ORGANISATIONS),
        shared_priorities="\n".join(SHARED_PRIORITIES),
        groups=list(StakeholderGroup.objects.exclude(name="Care")),
        source=SOURCE,
        by=lead,
    )


def make_requested_change(edition: Edition, at: datetime) -> None:
    condition = Condition.objects.get(changes_text=True, decision__pin__edition=edition)
    # A review counts only if it is later than the edit.
    with as_of(at - timedelta(hours=1)):
        page = StrategyPage.objects.get(pk=edition.page_id).get_latest_revision_as_object()
        page.body.extend([("heading", "Telling you how it is going"), ("paragraph", ADDED)])
        page.save_revision(user=get_person("lead").user)
    with as_of(at):
        reviews = [Review(line.kind) for line in implications.list_to_review(edition, since=condition.decision.pin)]
        sent = send_changes.send_for_sign_off(
            decision=condition.decision, implication_reviews=reviews, by=get_person("lead")
        )
    with as_of(at + timedelta(hours=2)):
        comment = "The strategy has a new section on reporting progress to families."
        delegate_actions.review_changes(
            condition=condition, version=sent, is_met=True, comment=comment, by=get_person("chair")
        )
