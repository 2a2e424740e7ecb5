"""Withheld text is readable in the admin only by users who can read the body's exempt items."""

import pytest
from django.urls import reverse
from wagtail.models import Page

from cms.models import StrategiesPage
from governance.core.redaction import actions as redaction_actions
from governance.core.redaction.permissions import OfficerRedactor
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import (
    AgendaItem,
    Decision,
    Minutes,
    Post,
    Seat,
    Withholding,
)
from governance.models.hiding.reader import as_officer
from governance.ui.record_urls import get_item_url
from tests import accounts, answers
from tests.factories import governance as making
from tests.governance.privacy.redaction.admin.support import find_leaking_urls, outsider_client
from tests.governance.support import marked_text, officers

pytestmark = pytest.mark.django_db

SECRET = marked_text.SECRET


@pytest.fixture(scope="module")
def module_data(module_db):
    """An agenda item and its related rows, all containing the marker text and all withheld."""
    send, monitoring = making.board("SEND Board"), making.council_officer(Post.MONITORING_OFFICER)
    rows = [*marked_text.create_marked_rows(send), *marked_text.create_upcoming_paper(send)]
    item = AgendaItem.objects.get(submission__isnull=False)
    Page.objects.get(pk=item.submission.passage.edition.page_id).move(StrategiesPage.objects.get(), "last-child")
    for row in rows:
        note = f"As {SECRET} this asked."
        redaction_actions.withhold(subject=row, ground=Withholding.Ground.PERSONAL, note=note, by=monitoring)
    return {"send_board": send, "monitoring": monitoring, "withheld": item}


@pytest.fixture
def withheld(initial_data) -> AgendaItem:
    return initial_data["withheld"]


def test_withheld_text_is_hidden_from_other_boards(withheld):
    assert find_leaking_urls(outsider_client("Governance officer"), withheld, SECRET) == []


@pytest.mark.parametrize("who", ["clerk", "monitoring officer", "auditor"])
def test_authorised_officers_can_read_withheld_text(send_board, withheld, monitoring, who):
    client = {
        "clerk": lambda: officers.signed_in(send_board.clerk, role="Governance officer"),
        "monitoring officer": lambda: officers.signed_in(monitoring, role="Governance officer"),
        "auditor": lambda: accounts.signed_in("Auditor"),
    }[who]()

    for url in (
        get_item_url(withheld),
        reverse("governance_admin:record", args=["decision", Decision.records.get().pk]),
    ):
        assert SECRET in answers.response_text(client.get(url))


def test_others_read_that_it_is_withheld_and_on_which_ground(withheld):
    page = officers.text(outsider_client("Governance officer").get(get_item_url(withheld)))

    assert "Withheld on" in page
    assert "personal data" in page


@pytest.mark.parametrize("found", ["list", "search"])
def test_withheld_title_is_hidden_in_page_listings(withheld, found):
    page = withheld.submission.passage.edition.page
    searched = f"{reverse('wagtailadmin_pages:search')}?q=pin+title"
    url = reverse("wagtailadmin_explore", args=[page.get_parent().pk]) if found == "list" else searched

    shown = answers.response_text(accounts.signed_in("Editor").get(url))

    assert SECRET not in shown


def test_a_withheld_name_is_read_by_the_officers_of_the_bodies_they_sit_on(send_board, monitoring):
    seat = making.member(send_board.body, Seat.COUNCILLOR, "Bo Ray-Jones")
    redaction_actions.withhold(subject=seat, ground=Withholding.Ground.PERSONAL, by=monitoring)
    person = reverse("governance_admin:record", args=["person", seat.person_id])

    theirs = officers.signed_in(send_board.clerk, role="Governance officer").get(person)
    others = outsider_client("Governance officer")

    assert "Bo Ray-Jones" in officers.text(theirs)
    assert "Bo Ray-Jones" not in officers.text(others.get(person))
    assert "Bo Ray-Jones" not in answers.response_text(others.get("/admin/governance/people/?q=Bo+Ray"))


def test_own_bodys_text_is_not_masked(send_board, wellbeing, monitoring):
    seat = making.member(send_board.body, Seat.COUNCILLOR, "Bo Ray-Jones")
    meeting = making.item(wellbeing).meeting
    minutes_actions.write_minutes(meeting=meeting, text="Bo Ray-Jones spoke.", by=wellbeing.clerk)
    redaction_actions.withhold(subject=seat, ground=Withholding.Ground.PERSONAL, by=monitoring)

    with as_officer(OfficerRedactor(wellbeing.clerk.user)):
        assert Minutes.objects.get(meeting=meeting).text == "Bo Ray-Jones spoke."
    with as_officer(OfficerRedactor(officers.account("nobody"))):
        assert Minutes.objects.get(meeting=meeting).text == "A councillor spoke."


def test_printed_minutes_are_redacted_for_the_clerk_too(send_board, withheld):
    clerk = officers.signed_in(send_board.clerk, role="Governance officer")

    printed = clerk.get(reverse("governance_admin:printed", args=[withheld.meeting_id, "minutes"]))

    assert SECRET not in answers.response_text(printed)
