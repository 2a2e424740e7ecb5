"""Submitting an edition and putting it on an agenda."""

import pytest
from django.urls import reverse

from governance.bodies.actions import registers
from governance.models import Meeting
from governance.states import EditionState
from tests.governance.support import approval_rounds, officers
from tests.governance.support.edition_page import module_data, page, tab

__all__ = ["module_data"]  # imported fixtures

pytestmark = pytest.mark.django_db


def test_routes_are_offered_in_one_field(cast, lead, edition):
    stages = [{"body": cast.board, "accepts": ["approved"]}]
    registers.create_route(name="Another way", assumption="It is assumed.", stages=stages, by=approval_rounds.BY)

    shown = officers.text(lead.get(tab(edition, "submit")))

    assert shown.count(">Submit for approval</button>") == 1
    assert shown.count('name="route"') == 1
    assert f"Another way: it goes to {cast.board}. It is assumed." in shown
    assert f"{cast.route.name}: it goes to" in shown


def test_the_lead_officer_submits_and_the_page_says_where_it_is(cast, lead, edition):
    assert "Check and submit" in officers.text(lead.get(page(edition)))

    response = lead.post(
        reverse("governance_admin:edition-submit", args=[edition.pk]), {"route": cast.route.pk}, follow=True
    )

    shown = officers.text(response)
    assert "This version is now locked." in shown
    assert "Meeting date to be confirmed" in shown
    assert "The draft matches this version." in officers.text(lead.get(tab(edition, "text")))
    timeline = lead.get(reverse("governance_admin:edition-timeline", args=[edition.pk]))
    assert "Rowan Lead submitted Strategy 2026." in officers.text(timeline)


def test_the_clerk_is_told_why_they_cannot_submit(cast, edition):
    clerk = officers.signed_in(cast.clerk)

    shown = officers.text(clerk.post(tab(edition, "submit"), {"route": cast.route.pk}))

    assert "Only the lead officer of the SEND Board can do this. You do not currently hold that appointment." in shown
    edition.refresh_from_db()
    assert edition.state == EditionState.DRAFTING


def test_page_links_to_scheduling_when_there_is_no_meeting(cast, edition):
    approval_rounds.submit(cast, edition)

    shown = officers.text(officers.signed_in(cast.clerk).get(page(edition)))

    assert "Waiting for the clerk of the SEND Board" in shown
    assert reverse("governance_admin:meeting-new") in shown


def test_the_clerk_puts_it_on_an_agenda(cast, edition):
    approval_rounds.submit(cast, edition)
    clerk = officers.signed_in(cast.clerk)
    sent = {"body": cast.board.pk, "day": "2030-01-15", "begins": "18:00"}
    clerk.post(reverse("governance_admin:meeting-new"), sent)

    url, chosen = reverse("governance_admin:edition-list", args=[edition.pk]), {"meeting": Meeting.objects.get().pk}

    button = clerk.get(page(edition)).context["step"].main
    offered = officers.text(clerk.get(button.url))
    response = clerk.post(url, chosen, follow=True)
    again = clerk.post(url, chosen, follow=True)

    assert ">15 January 2030 at 6pm</option>" in offered  # the time distinguishes meetings on one day

    assert Meeting.objects.get().agenda.get().submission.passage.edition == edition
    assert "This submission cannot be added to an agenda" in officers.text(again)
    assert "Publish agenda and papers" in officers.text(response)
