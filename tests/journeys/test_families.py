"""A parent goes from the home page to a club's phone number."""

import pytest

from localoffer.imports.actions.run import import_services
from search.indexing import actions as indexing
from tests.journeys.support import Browser
from tests.localoffer.support.council import club, key

pytestmark = pytest.mark.everyday

CLUB = "Bounce trampoline club"


@pytest.fixture
def parent(new_council):
    phones = [{"id": key("phone"), "number": "01632 960123"}]
    import_services([club(CLUB, "SA") | {"phones": phones}], source="clubs")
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

    for fact in ("Saturday", "10am", "Bounce trampoline club hall"):
        assert fact in parent.page.main.text
