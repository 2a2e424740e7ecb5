"""The demo strategy's workshop. Its date and the draft's due date are from the briefing note; the rest is invented."""

from datetime import date

from wagtail.models import Page

from governance.approvals.workshops.actions import complete_workshop
from governance.models import Edition, Person, StakeholderGroup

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


def load(edition: Edition, lead: Person) -> None:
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
