"""A family types its postcode once, and takes it between search, What's on and Places to go."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.support.navigation import follow

CHIPS = ["Near CV6 1AA", "Age 7", "Age 13", "Step-free access"]


@pytest.fixture(scope="module")
def live_demonstration(read_only_demo):
    return read_only_demo


def expect_chips(page):
    expect(page.get_by_label("Your filters").get_by_role("link")).to_contain_text(CHIPS)


@pytest.mark.parametrize("has_javascript", [True, False])
def test_filters_follow_the_family(live_demonstration, open_page, has_javascript):
    page = open_page("phone", java_script_enabled=has_javascript)
    page.goto(live_demonstration + "/local-offer/places-to-go/")
    page.get_by_role("link", name=re.compile("^Filters")).click()
    page.get_by_label("Postcode or place").fill("CV6 1AA")
    page.get_by_label("Children’s ages").fill("7 and 13")
    page.get_by_role("checkbox", name="Step-free access").check()
    page.get_by_role("button", name="Apply filters").click()
    expect(page.locator("#filters")).to_be_hidden()
    expect_chips(page)

    follow(page.locator(".outing-links").get_by_role("link", name="What’s on"))
    expect_chips(page)

    page.get_by_label("Search this site").fill("swimming")
    follow(page.locator("header").get_by_role("button", name="Search"))
    expect_chips(page)
    assert not page.context.cookies()


def test_a_listing_passes_the_filters_on_without_having_them_in_its_url(live_demonstration, desktop):
    desktop.goto(live_demonstration + "/local-offer/places-to-go/?near=CV6+1AA&age=7,13")
    desktop.get_by_role("checkbox", name="Step-free access").check()
    expect(desktop.locator("header").get_by_role("link", name="What’s on")).to_have_attribute(
        "href", re.compile("step_free")
    )

    follow(desktop.locator(".card__title a").first)
    assert "?" not in desktop.url

    follow(desktop.locator("header").get_by_role("link", name="What’s on"))
    expect_chips(desktop)
