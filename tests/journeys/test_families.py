"""A parent goes from the home page to a club's phone number."""

import pytest

from localoffer.imports.actions.run import import_services
from search.indexing import actions as indexing
from tests.journeys.support import Browser
from tests.localoffer.support.council import at, key, topics
from tests.localoffer.support.feeds import a_service

CLUB = "Bounce trampoline club"


@pytest.fixture
def parent(new_council):
    venue = at("CV6 1AA", 52.428, -1.508, "Bounce hall")
    venue["schedules"] = [
        {"id": key("times"), "freq": "WEEKLY", "byday": "SA", "opens_at": "10:00", "closes_at": "12:00"}
    ]
    club = a_service(
        CLUB,
        service_at_locations=[venue],
        phones=[{"id": key("phone"), "number": "01632 960123"}],
        attributes=topics("Things to do"),
        send={"kind": "activity"},
    )
    import_services([club], source="clubs")
    indexing.rebuild()
    browser = Browser()
    browser.open("/")
    return browser


def test_a_parent_searches_with_a_typo_and_finds_the_number(parent):
    parent.search("trampolene on saturday")
    parent.click(CLUB)

    assert parent.page.select_one(".listing__contact a[href^='tel:']")["href"].endswith("1632960123")


def test_a_parent_finds_when_and_where_from_whats_on(parent):
    parent.open(parent.page.select_one("a[href$='/whats-on/']")["href"])
    parent.click(CLUB)

    for fact in ("Saturday", "10am", "Bounce hall"):
        assert fact in parent.page.main.text
