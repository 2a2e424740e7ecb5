"""Take an empty site to its first approved strategy through the real views, and count the forms."""

import io

import pytest
from django.core import mail
from django.core.management import call_command
from django.utils import timezone

from governance.models import Body, Decision, Edition, Override
from governance.states import EditionState
from tests.cms.launch.onboarding.support import boards_data
from tests.journeys.support import Browser

pytestmark = pytest.mark.everyday

BRISTOL_POSTCODE = ("BS1 1AA", 359905.0, 172440.0, "E06000023")
TITLE = "Every child belongs"
SUMMARY = "Every child is heard, and gets help early."


def invitation_to(address):
    return next(email.body for email in mail.outbox if email.to == [address])


@pytest.mark.usefixtures("send_email_without_a_commit")
def test_one_command_fourteen_forms_and_three_passwords_lead_to_an_approved_strategy(no_area, client):
    """The administrator is the lead officer, and one person chairs both boards: the fewest people allowed."""
    forms, output, today = [], io.StringIO(), timezone.localdate().isoformat()
    lead, clerk, chair = Browser(forms), Browser(forms), Browser(forms)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("cms.bootstrap.static_files.collect", lambda: None)
        patch.setattr("search.areas.directory.read_package", lambda starts=(): [BRISTOL_POSTCODE])
        call_command("set_up", "--area", "E06000023", "--admin-email", "lead@example.org", stdout=output)

    lead.accept_invitation(output.getvalue())
    lead.open(lead.page.find("a", string="Open the set-up list")["href"])
    lead.follow("/set-up/boards/")
    lead.submit("Create boards and route", boards_data())
    clerk.accept_invitation(invitation_to("clerk@example.org"))
    chair.accept_invitation(invitation_to("chair@example.org"))

    lead.open("/admin/governance/editions/new/")
    board = Body.objects.get(name="SEND Partnership Board")
    lead.submit("Create draft", {"title": TITLE, "kind": "strategy", "overseen_by": board.pk, "period": "2040 to 2043"})
    lead.submit("Save and continue to submit", {"summary": SUMMARY, "cover-count": 0, "body-count": 0})
    lead.open(lead.page.find("a", string="Record a past workshop")["href"])
    lead.submit(
        "Complete workshop",
        {"held_on": today, "organisations": "Parent carer forum", "shared_priorities": "Earlier help"},
    )
    lead.open(lead.page.find("a", string="Implications")["href"])
    prefix = lead.page.select_one("fieldset textarea")["name"].removesuffix("text")
    lead.submit(
        "Save implications",
        {f"{prefix}text": "It will narrow the gap.", f"{prefix}signed_off_by_post": "Director of Public Health"},
    )
    lead.follow("/submit/")
    lead.submit("Submit for approval", {"engagement_reason": "Sessions are booked for next month."})
    for _ in range(2):
        clerk.open("/admin/")
        clerk.follow("/meetings/new/?submission=")
        clerk.submit("Schedule meeting", {"day": today, "begins": "00:00", "place": "Committee Room 3"})
        present = {radio["name"]: "present" for radio in clerk.page.select("[data-attendance] input[value=present]")}
        clerk.submit("Save attendance", present)
        clerk.follow("?item=")
        outcome = clerk.page.select_one("select[name$=outcome]")["name"]
        late = {box["name"]: "The papers went out by email." for box in clerk.page.select("[name$=shortfall_reason]")}
        clerk.submit("Save and finish", late | {outcome: "approved"})
        chair.open("/admin/")
        chair.follow("/confirm/")
        chair.submit("Confirm decision", {})

    assert Edition.objects.get().state == EditionState.IN_FORCE
    assert SUMMARY in client.get(chair.page.find("a", string="View the published document")["href"], follow=True).text
    assert (Decision.records.confirmed_or_imported().count(), Override.objects.count()) == (2, 0)
    assert (len(forms), forms.count("Choose a password")) == (17, 3), forms

    lead.open("/admin/set-up/people/add/")
    assert not any(lead.page.select("#main form [name=post]")), "after set-up, only a clerk adds people"
