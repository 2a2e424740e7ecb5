"""What was withheld is read in the admin by whom its body lets read what it takes in private."""

import pytest
from django.urls import reverse
from wagtail.models import Page

from cms.models import StrategiesPage
from governance.meetings.actions import minutes as minutes_actions
from governance.models import (
    AgendaItem,
    Decision,
    Minutes,
    Post,
    Seat,
    Withholding,
)
from governance.models.redaction.reader import as_officer
from governance.redaction import actions as redaction_actions
from governance.redaction.permissions import OfficerReading
from tests import answers
from tests.factories import governance as making
from tests.governance.admin.test_exempt_items import leaking, stranger
from tests.governance.support import marked_text, officers

pytestmark = pytest.mark.django_db

SAID = marked_text.SECRET


@pytest.fixture(scope="module")
def standing(once_a_module):
    """An item of an agenda; every text of it and around it holds the words, and is withheld."""
    send, monitoring = making.board("SEND Board"), making.council_officer(Post.MONITORING_OFFICER)
    rows = [*marked_text.everything(send), *marked_text.to_come(send)]
    item = AgendaItem.objects.get(submission__isnull=False)
    Page.objects.get(pk=item.submission.passage.edition.page_id).move(StrategiesPage.objects.get(), "last-child")
    for row in rows:
        note = f"As {SAID} this asked."
        redaction_actions.withhold(subject=row, ground=Withholding.Ground.PERSONAL, note=note, by=monitoring)
    return {"send": send, "monitoring": monitoring, "withheld": item}


@pytest.fixture
def withheld(beginning) -> AgendaItem:
    return beginning["withheld"]


@pytest.mark.slow
def test_it_is_read_at_no_address_by_who_acts_for_another_body(withheld):
    assert leaking(stranger("Governance officer"), withheld, SAID) == []


@pytest.mark.slow
@pytest.mark.parametrize("who", ["clerk", "monitoring officer", "auditor"])
def test_who_may_read_what_is_private_there_reads_it(send, withheld, monitoring, who):
    client = {
        "clerk": lambda: officers.signed_in(send.clerk, role="Governance officer"),
        "monitoring officer": lambda: officers.signed_in(monitoring, role="Governance officer"),
        "auditor": lambda: officers.of_role("Auditor"),
    }[who]()

    for address in (
        reverse("governance_admin:meeting", args=[withheld.meeting_id]),
        reverse("governance_admin:record", args=["decision", Decision.objects.get().pk]),
    ):
        assert SAID in answers.response_text(client.get(address))


def test_others_read_that_a_part_is_withheld_and_on_which_ground(withheld):
    page = officers.text(
        stranger("Governance officer").get(reverse("governance_admin:meeting", args=[withheld.meeting_id]))
    )

    assert "Part withheld on" in page
    assert "personal data" in page


@pytest.mark.parametrize("found", ["list", "search"])
def test_who_may_not_read_a_title_does_not_read_it_among_the_pages(withheld, found):
    page = withheld.submission.passage.edition.page
    searched = f"{reverse('wagtailadmin_pages:search')}?q=pin+title"
    address = reverse("wagtailadmin_explore", args=[page.get_parent().pk]) if found == "list" else searched

    shown = answers.response_text(officers.of_role("Editor").get(address))

    assert SAID not in shown


@pytest.mark.slow
def test_a_withheld_name_is_read_by_the_officers_of_the_bodies_they_sit_on(send, monitoring):
    seat = making.member(send.body, Seat.COUNCILLOR, "Bo Ray-Jones")
    redaction_actions.withhold(subject=seat, ground=Withholding.Ground.PERSONAL, by=monitoring)
    person = reverse("governance_admin:record", args=["person", seat.person_id])

    theirs = officers.signed_in(send.clerk, role="Governance officer").get(person)
    others = stranger("Governance officer")

    assert "Bo Ray-Jones" in officers.text(theirs)
    assert "Bo Ray-Jones" not in officers.text(others.get(person))
    assert "Bo Ray-Jones" not in answers.response_text(others.get("/admin/governance/people/?q=Bo+Ray"))


def test_what_ones_own_body_wrote_is_read_as_it_is_whatever_it_repeats(send, wellbeing, monitoring):
    seat = making.member(send.body, Seat.COUNCILLOR, "Bo Ray-Jones")
    meeting = making.item(wellbeing).meeting
    minutes_actions.write_minutes(meeting=meeting, text="Bo Ray-Jones spoke.", by=wellbeing.clerk)
    redaction_actions.withhold(subject=seat, ground=Withholding.Ground.PERSONAL, by=monitoring)

    with as_officer(OfficerReading(wellbeing.clerk.user)):
        assert Minutes.objects.get(meeting=meeting).text == "Bo Ray-Jones spoke."
    with as_officer(OfficerReading(officers.account("nobody"))):
        assert Minutes.objects.get(meeting=meeting).text == "A councillor spoke."


def test_what_the_clerk_reads_whole_is_still_printed_as_the_public_reads_it(send, withheld):
    clerk = officers.signed_in(send.clerk, role="Governance officer")

    printed = clerk.get(reverse("governance_admin:printed", args=[withheld.meeting_id, "minutes"]))

    assert SAID not in answers.response_text(printed)
