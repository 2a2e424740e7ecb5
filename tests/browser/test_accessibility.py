import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import SIZES
from tests.browser.support import checks
from tests.browser.support.navigation import follow
from tests.browser.support.urls import ALIKE, LAST_YEAR, NOT_RIGHT, PUBLIC


@pytest.fixture(scope="module")
def live_demonstration(read_only_demo):
    return read_only_demo


@pytest.fixture(scope="module")
def reader(open_shared_page):
    """Somebody who looks at one page after another on a phone."""
    return open_shared_page("phone")


@pytest.mark.parametrize("address", [*PUBLIC, *ALIKE])
def test_a_public_page_can_be_used_by_anyone_on_a_phone_and_at_a_desk(live_demonstration, reader, address):
    response = reader.goto(live_demonstration + address)

    assert response.status == 200
    assert reader.locator("h1").count() == 1
    assert_it_is_marked(reader)
    if address in PUBLIC:
        reader.set_viewport_size(SIZES["desktop"])
        checks.accessibility(reader)
    reader.set_viewport_size(SIZES["phone"])
    checks.all_of_them(reader)


@pytest.mark.parametrize(("address", "status"), NOT_RIGHT.items())
def test_a_page_that_is_not_right_says_what_to_do(live_demonstration, reader, address, status):
    response = reader.goto(live_demonstration + address)

    assert response.status == status
    assert_it_is_marked(reader)
    ways_on = [each.get_attribute("href") for each in reader.locator("main a").all()]
    assert len(ways_on) >= 2
    for way in filter(lambda each: each.startswith("/"), ways_on):
        assert reader.request.get(live_demonstration + way).ok, f"{way} leads nowhere"
    checks.all_of_them(reader)


def assert_it_is_marked(page):
    """It says that it is a demonstration, and no search engine keeps it."""
    assert "Demonstration, not Coventry City Council." in page.locator(".site-phase").inner_text()
    assert page.locator("meta[name=robots]").first.get_attribute("content") == "noindex"


def test_every_column_of_a_report_is_in_sight_on_a_phone(live_demonstration, phone):
    phone.goto(f"{live_demonstration}/local-offer/annual-report/{LAST_YEAR.slug}/")

    too_wide = "(tables) => tables.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.ariaLabel)"
    assert phone.locator(".scrolls").count() > 3
    assert phone.locator(".scrolls").evaluate_all(too_wide) == []


def test_the_menu_is_a_plain_list_without_javascript(live_demonstration, open_page):
    page = open_page("phone", java_script_enabled=False)

    page.goto(live_demonstration + "/")

    expect(page.get_by_role("link", name="Strategies and decisions")).to_be_visible()
    expect(page.get_by_role("button", name="Menu")).to_be_hidden()


def test_a_family_searches_from_the_first_page_without_javascript(live_demonstration, open_page):
    page = open_page("phone", java_script_enabled=False)
    page.goto(live_demonstration + "/")

    page.get_by_label("What do you need?").fill("swimming")
    follow(page.get_by_role("button", name="Search"))

    expect(page).to_have_url(re.compile(r"/local-offer/search/\?q=swimming"))


def test_the_first_page_names_who_to_call(live_demonstration, phone):
    phone.goto(live_demonstration + "/")

    calls = phone.locator(".urgent a[href^='tel:']").evaluate_all(
        "links => links.map(link => link.getAttribute('href'))"
    )
    assert {"tel:999", "tel:111", "tel:08001111", "tel:116123"} <= set(calls)
    expect(phone.locator(".urgent a[href='sms:85258']")).to_be_visible()


def test_on_paper_stand_numbers_but_no_filters(live_demonstration, desktop):
    desktop.goto(live_demonstration + "/")
    desktop.emulate_media(media="print")

    expect(desktop.locator(".govuk-service-navigation")).to_be_hidden()
    expect(desktop.locator(".search-box")).to_be_hidden()
    expect(desktop.locator(".urgent").get_by_text("Call 999")).to_be_visible()


def test_the_first_tab_leads_past_the_menu(live_demonstration, desktop):
    desktop.goto(live_demonstration + "/privacy/")

    desktop.keyboard.press("Tab")
    desktop.keyboard.press("Enter")

    expect(desktop).to_have_url(re.compile("#main-content$"))
