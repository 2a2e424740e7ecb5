import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import SIZES
from tests.browser.support import checks
from tests.browser.support.navigation import follow
from tests.browser.support.urls import ERROR_PAGES, PUBLIC, VARIANTS


@pytest.fixture(scope="module")
def live_demonstration(read_only_demo):
    return read_only_demo


@pytest.fixture(scope="module")
def reader(open_shared_page):
    """One phone-sized page shared by the module."""
    return open_shared_page("phone")


@pytest.mark.parametrize("url", [*PUBLIC, *VARIANTS])
def test_public_page_is_accessible(live_demonstration, reader, url):
    response = reader.goto(live_demonstration + url)

    assert response.status == 200
    assert reader.locator("h1").count() == 1
    assert_marked_as_demo(reader)
    if url in PUBLIC:
        reader.set_viewport_size(SIZES["desktop"])
        checks.assert_accessible(reader)
    reader.set_viewport_size(SIZES["phone"])
    checks.assert_usable(reader)


@pytest.mark.parametrize(("url", "status"), ERROR_PAGES.items())
def test_error_page_has_working_links(live_demonstration, reader, url, status):
    response = reader.goto(live_demonstration + url)

    assert response.status == status
    assert_marked_as_demo(reader)
    hrefs = [each.get_attribute("href") for each in reader.locator("main a").all()]
    assert len(hrefs) >= 2
    for href in filter(lambda each: each.startswith("/"), hrefs):
        assert reader.request.get(live_demonstration + href).ok, f"{href} leads nowhere"
    checks.assert_usable(reader)


def assert_marked_as_demo(page):
    """Assert that the page has the demo banner and is marked noindex."""
    assert "Demonstration, not Coventry City Council." in page.locator(".site-phase").inner_text()
    assert page.locator("meta[name=robots]").first.get_attribute("content") == "noindex"


def test_the_menu_is_a_plain_list_without_javascript(live_demonstration, open_page):
    page = open_page("phone", java_script_enabled=False)

    page.goto(live_demonstration + "/")

    expect(page.get_by_role("link", name="Strategies and decisions")).to_be_visible()
    button = page.locator("button", has_text="Menu")
    expect(button).to_have_count(1)
    expect(button).to_be_hidden()


def test_a_family_searches_from_the_first_page_without_javascript(live_demonstration, open_page):
    page = open_page("phone", java_script_enabled=False)
    page.goto(live_demonstration + "/")

    page.get_by_label("What do you need?").fill("swimming")
    follow(page.get_by_role("button", name="Search"))

    expect(page).to_have_url(re.compile(r"/local-offer/search/\?q=swimming"))


def test_home_page_leads_to_crisis_numbers(live_demonstration, phone):
    phone.goto(live_demonstration + "/")
    follow(phone.locator(".urgent-line").get_by_role("link", name="get urgent help"))

    calls = phone.locator(".urgent a[href^='tel:']").evaluate_all(
        "links => links.map(link => link.getAttribute('href'))"
    )
    assert {"tel:999", "tel:111", "tel:08001111", "tel:116123"} <= set(calls)
    expect(phone.locator(".urgent a[href='sms:85258']")).to_be_visible()


def test_printed_home_page_has_crisis_numbers_and_no_navigation(live_demonstration, desktop):
    desktop.goto(live_demonstration + "/")
    desktop.emulate_media(media="print")

    expect(desktop.locator(".govuk-service-navigation")).to_be_hidden()
    expect(desktop.locator(".search-box")).to_be_hidden()
    expect(desktop.locator(".urgent-line").get_by_text("Call 999")).to_be_visible()


def test_skip_link_is_first_tab_stop(live_demonstration, desktop):
    desktop.goto(live_demonstration + "/privacy/")

    desktop.keyboard.press("Tab")
    desktop.keyboard.press("Enter")

    expect(desktop).to_have_url(re.compile("#main-content$"))
