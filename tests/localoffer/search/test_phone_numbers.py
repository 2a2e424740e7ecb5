"""A published phone number finds its listing, and no other number does."""

import pytest

from localoffer.imports.actions.run import import_services
from localoffer.models import Contact, Phone, Service
from search.indexing.actions import rebuild
from tests.localoffer.support.council import club, page, text, titles

pytestmark = pytest.mark.usefixtures("clubs")


@pytest.fixture
def clubs(council):
    listings = [
        club("Judo club", "MO") | {"description": "Book on 01632-960-222, or ask Sam on 07700 900555."},
        club("Chess club", "TU") | {"description": "Ring 01632 960 999."},
    ]
    assert import_services(listings, source="clubs").refused == 0
    judo = Service.objects.get(name="Judo club")
    Phone.objects.create(service=judo, number="01632 960111")
    Contact.objects.create(service=judo, name="Sam Numbat", phone="07700 900555", is_personal=True)
    rebuild()


@pytest.mark.parametrize(
    "query", ["01632 960111", "01632960111", "+44 1632 960 111", "missed call from (01632) 960111", "01632960222"]
)
def test_a_published_number_finds_only_its_listing(client, query):
    assert titles(page(client, q=query)) == ["Judo club"]


@pytest.mark.parametrize("number", ["07700 900555", "07700900555", "7700900555", "01632 960112"])
def test_a_number_without_consent_is_answered_like_an_unknown_one(client, number):
    soup = page(client, q=number)

    assert text(soup.h1) == f"No listing mentions ‘{number}’."
    assert titles(soup) == []


def test_a_number_without_consent_is_not_indexed(client):
    def search(token):
        return client.get("/local-offer/search.json", {"q": token, "literal": 1}).json()["results"]

    assert search("1632960111")
    assert not search("7700900555")


def test_a_number_in_a_story_does_not_replace_it(client):
    soup = page(client, q="we would like a beginners chess club, please ring back on 07700 900123")

    assert "Chess club" in titles(soup)


def test_a_number_does_not_hide_a_danger(client):
    assert page(client, q="he is not breathing 07700 900123").select('a[href="tel:999"]')
