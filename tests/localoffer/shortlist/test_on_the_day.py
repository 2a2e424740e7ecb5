"""My list gives what a family needs to book, travel and tell someone."""

import pytest
from django.test import Client

from localoffer.models import Location, Service
from tests.localoffer.shortlist.support import MY_LIST, card_titles, get_listing_id, press_button
from tests.localoffer.support.council import page, text

pytestmark = pytest.mark.usefixtures("council")


@pytest.fixture
def planner(client):
    """A visitor whose list has Saturday swimming, and its next session."""
    session = page(client, "/local-offer/whats-on/").select_one(".card button")["value"]
    press_button(client, "add", f"{get_listing_id('Saturday swimming')}.{session}")
    return client


@pytest.mark.parametrize("address", [MY_LIST, f"{MY_LIST}offline/"])
def test_each_card_says_how_to_book_and_get_there(planner, address):
    Service.objects.update(application_process="Text us by Thursday.")

    session, listing = page(planner, address).select(".card")

    for card in (session, listing):
        assert "How to book Text us by Thursday." in text(card)
        link = card.select_one(".card__directions")
        assert "1+Hall+Street" in link["href"]
        assert "noreferrer" in link["rel"]


def test_a_confidential_venue_has_no_directions(planner):
    Location.objects.filter(name="Quill Pool").update(mask_exact_address=True)

    main = page(planner, MY_LIST).main

    assert "ask the provider for the address" in text(main)
    assert not main.select(".card__directions")
    assert "Hall Street" not in str(main)
    assert "Quill Pool" not in str(main)


def test_the_page_opens_with_a_link_to_share(planner):
    main = page(planner, MY_LIST).main

    assert text(main.select_one("a, button, summary")) == "Share this list"
    shared = page(Client(), main.select_one("#share-link")["value"])
    assert card_titles(shared) == ["Saturday swimming", "Saturday swimming"]
    assert not shared.select(".card button")
