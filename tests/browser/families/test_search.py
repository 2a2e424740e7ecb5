"""Search journeys on a phone and by keyboard, from a query to a phone number."""

import re
from datetime import date

import pytest
from playwright.sync_api import Page, expect

from tests.browser.support import checks
from tests.browser.support.navigation import follow

LISTING = "/local-offer/services/quiet-swim-with-hoist-and-pool-lift/"


@pytest.fixture(scope="module")
def live_demonstration(read_only_demo):
    return read_only_demo


def press_tab_until(page: Page, name: str, max_presses: int = 150) -> None:
    """Press Tab until the link or field called `name` has focus."""
    for _ in range(max_presses):
        page.keyboard.press("Tab")
        focused = page.evaluate("() => (document.activeElement.labels?.[0] || document.activeElement).innerText || ''")
        if name in focused:
            return
    pytest.fail(f"no Tab led to “{name}”")


def test_a_parent_with_a_phone_searches_filters_and_finds_the_number(live_demonstration, phone):
    phone.goto(live_demonstration + "/local-offer/")
    phone.get_by_label("What do you need?").fill("swimming")
    expect(phone.get_by_role("listbox")).to_be_visible()  # the suggestions must not cover the button
    phone.get_by_role("button", name="Search").click()

    expect(phone.locator("h1")).to_contain_text("swimming:")
    expect(phone.locator("#filters")).to_be_hidden()

    phone.get_by_role("link", name=re.compile("^Filters")).click()
    expect(phone.locator("#filters")).to_be_visible()
    phone.locator("#filters").get_by_role("checkbox", name="Physical disability").check()
    expect(phone.locator(".results-chosen")).to_contain_text("Physical disability")
    phone.get_by_role("button", name="Apply filters").click()

    expect(phone.locator("#filters")).to_be_hidden()
    expect(phone.locator("#results-summary")).to_be_focused()
    expect(phone.get_by_role("link", name=re.compile("^Filters"))).to_contain_text("(1")

    phone.get_by_role("link", name="Quiet swim with hoist and pool lift").click()
    expect(phone.locator("h1")).to_have_text("Quiet swim with hoist and pool lift")
    expect(phone.locator(".listing__contact a[href^='tel:']").first).to_be_visible()


def test_search_and_filter_by_keyboard(live_demonstration, desktop):
    desktop.goto(live_demonstration + "/local-offer/search/")

    press_tab_until(desktop, "What do you need?")
    desktop.keyboard.type("swimming")
    desktop.keyboard.press("Enter")
    expect(desktop.locator("h1")).to_contain_text("swimming:")

    press_tab_until(desktop, "Postcode or place")
    desktop.keyboard.type("CV6 1AA")
    desktop.keyboard.press("Enter")
    expect(desktop.get_by_label("Your filters")).to_contain_text("Near CV6 1AA")
    expect(desktop.get_by_label("Postcode or place")).to_be_focused()

    press_tab_until(desktop, "nearest")
    desktop.keyboard.press("Enter")
    expect(desktop.locator("#sorts strong")).to_have_text("nearest")

    press_tab_until(desktop, "Under £5")
    desktop.keyboard.press("Space")
    expect(desktop.get_by_label("Your filters")).to_contain_text("Under £5")

    press_tab_until(desktop, "Quiet swim with hoist and pool lift")
    desktop.keyboard.press("Enter")
    expect(desktop.locator("h1")).to_have_text("Quiet swim with hoist and pool lift")


def test_remove_active_filter(live_demonstration, desktop):
    desktop.goto(live_demonstration + "/local-offer/search/?q=swimming&need=autism&age=7")
    before = desktop.locator("h1").inner_text()

    desktop.get_by_role("link", name="Remove: Autism").first.click()

    expect(desktop.get_by_label("Your filters")).not_to_contain_text("Autism")
    expect(desktop.get_by_label("Your filters")).to_contain_text("Age 7")
    assert desktop.locator("h1").inner_text() != before


@pytest.mark.parametrize("size", ["phone", "desktop"])
def test_filters_work_without_javascript(live_demonstration, open_page, size):
    page = open_page(size, java_script_enabled=False)
    page.goto(live_demonstration + "/local-offer/search/?q=swimming")
    if size == "phone":
        page.get_by_role("link", name=re.compile("^Filters")).click()

    page.locator("#filters summary", has_text="Type").click()
    page.locator("#filters").get_by_role("checkbox", name="Activity").check()
    follow(page.get_by_role("button", name="Apply filters"))

    expect(page.locator(".results-chosen")).to_contain_text("Activity")
    labels = {tags.strip() for tags in page.locator(".card__type").all_inner_texts()}
    assert labels - {"Place to go"} == {"Activity"}


def test_cards_show_their_photo_and_all_their_text(live_demonstration, phone):
    phone.goto(f"{live_demonstration}/local-offer/search/?q=swimming")

    expect(phone.locator(".card__photo[src*='/scenes/']").first).to_have_js_property("naturalWidth", 480)
    assert phone.locator(".card__summary").evaluate_all("all => all.every(p => p.scrollHeight <= p.clientHeight + 1)")


def test_filters_update_the_results_in_place(live_demonstration, desktop):
    desktop.goto(live_demonstration + "/local-offer/search/?q=respite")
    desktop.evaluate("window.isSamePage = true")
    desktop.locator("#filters summary", has_text="Type").click()
    checkbox = desktop.get_by_role("checkbox", name="Activity")
    count = desktop.locator("label[for=filter-kind-activity] .facet__count").text_content()

    checkbox.check()

    expect(desktop.locator("#results-status")).to_contain_text(count)
    expect(desktop.get_by_label("Your filters")).to_contain_text("Activity")
    expect(desktop.locator("form[role=search] [name=kind]")).to_have_value("activity")
    expect(checkbox).to_be_focused()
    assert desktop.url.endswith("?q=respite&kind=activity")
    assert desktop.evaluate("window.isSamePage")


@pytest.mark.parametrize("has_javascript", [True, False])
def test_mistyped_postcode_is_corrected_by_keyboard_on_a_phone(live_demonstration, open_page, has_javascript):
    page = open_page("phone", java_script_enabled=has_javascript)
    page.goto(live_demonstration + "/local-offer/search/?q=swimming&near=CV66+1AAA")

    press_tab_until(page, "Filters")
    page.keyboard.press("Enter")
    press_tab_until(page, "Postcode or place", max_presses=5)
    page.keyboard.type("CV6")
    press_tab_until(page, "Children’s ages", max_presses=3)
    page.keyboard.type("7")
    page.keyboard.press("Enter")

    expect(page.locator("#filters")).to_be_hidden()
    expect(page.get_by_role("link", name=re.compile("^Filters"))).to_contain_text("(2")
    expect(page.locator(".card").first).to_contain_text("miles")


@pytest.mark.parametrize("has_javascript", [True, False])
@pytest.mark.parametrize(
    "query",
    ["q=camhs&near=CV6&age=9", "q=what+is+an+ehcp", "q=swiming+on+saturday+for+7+year+old&near=CV66+1AAA&need=autism"],
)
def test_first_result_is_on_the_first_screen(live_demonstration, open_page, query, has_javascript):
    page = open_page("phone", java_script_enabled=has_javascript)
    page.goto(f"{live_demonstration}/local-offer/search/?{query}")

    assert_on_first_screen(page, ".card__title")


def assert_on_first_screen(page, selector):
    title = page.locator(selector).first.bounding_box()

    assert title["y"] + title["height"] <= page.viewport_size["height"]


def test_results_have_no_separators_for_a_screen_reader_to_read(live_demonstration, desktop):
    desktop.goto(live_demonstration + "/local-offer/search/?q=swimming")

    assert "|" not in desktop.get_by_role("main").aria_snapshot()


def test_crisis_contacts_are_visible_without_scrolling(live_demonstration, phone):
    phone.goto(live_demonstration + "/local-offer/search/?q=i+want+to+die")

    call = phone.locator(".urgent").get_by_role("link", name="Call 999")
    box = call.bounding_box()
    assert box is not None
    assert box["y"] + box["height"] < 740
    expect(phone.get_by_role("button", name="Exit this page")).to_be_visible()


def test_printed_listing_has_phone_and_address(live_demonstration, desktop):
    desktop.goto(live_demonstration + LISTING)
    feedback = desktop.get_by_text("Is something wrong or missing?")
    expect(feedback).to_be_visible()
    desktop.emulate_media(media="print")

    expect(desktop.get_by_text("01632 960101").first).to_be_visible()
    expect(desktop.get_by_text("12 Quillbrook Street")).to_be_visible()
    expect(feedback).to_be_hidden()


def test_printed_results_have_phone_numbers_and_no_filters(live_demonstration, desktop):
    desktop.goto(f"{live_demonstration}/local-offer/search/?q=quiet+swim+hoist")
    number = desktop.locator(".card").first.get_by_text("Call 01632 960101")
    expect(number).to_be_hidden()
    filters = desktop.get_by_role("heading", name="Filters")
    expect(filters).to_be_visible()

    desktop.emulate_media(media="print")

    expect(number).to_be_visible()
    expect(filters).to_be_hidden()


def test_collapsed_content_is_expanded_in_print(live_demonstration, desktop):
    desktop.goto(live_demonstration + LISTING)
    desktop.emulate_media(media="print")

    expect(desktop.get_by_text("Can we visit first?", exact=True).last).to_be_visible()


def test_contact_page_names_the_referring_listing(live_demonstration, phone):
    phone.goto(live_demonstration + LISTING)
    name = phone.get_by_role("heading", level=1).inner_text()

    phone.get_by_role("link", name="Is something wrong or missing? Tell us").click()
    phone.get_by_role("link", name="call us, write to us or send an email").click()

    expect(phone.get_by_text(f"You came from {name}")).to_be_visible()
    expect(phone.get_by_role("main").get_by_role("link", name="01632 960999")).to_be_visible()


def test_home_page_links_to_help_for_young_people(live_demonstration, phone):
    phone.goto(live_demonstration)

    phone.get_by_role("main").get_by_role("link", name="get urgent help").click()

    expect(phone.get_by_role("heading", name="I am a young person")).to_be_visible()
    expect(phone.get_by_role("button", name="Exit this page")).to_be_visible()


@pytest.mark.parametrize("size", ["phone", "desktop"])
def test_my_list_works_without_javascript(live_demonstration, open_page, size):
    page = open_page(size, java_script_enabled=False)
    page.goto(live_demonstration + "/local-offer/search/?q=quiet+swim")
    follow(page.get_by_role("button", name="Add Quiet swim with hoist and pool lift"))

    page.get_by_role("link", name="See my list").click()

    expect(page.get_by_role("heading", name="Quiet swim with hoist and pool lift")).to_be_visible()
    expect(page.locator(".card a[href^='tel:']").first).to_be_visible()
    page.get_by_role("button", name="Clear my list").click()
    expect(page.get_by_text("Nothing is on your list yet")).to_be_visible()


def test_my_list_is_accessible(live_demonstration, desktop):
    desktop.goto(live_demonstration + LISTING)
    desktop.locator(".listing__actions").get_by_role("button", name="My list").click()
    desktop.get_by_role("link", name="See my list").click()
    expect(desktop.locator("h1")).to_have_text("My list")

    checks.assert_usable(desktop)


def test_half_term_is_planned_for_two_children(live_demonstration, phone, settings):
    settings.TODAY = date(2027, 1, 12)  # so that none of the half term has passed
    phone.goto(live_demonstration + "/local-offer/whats-on/")
    follow(phone.get_by_role("navigation", name="Dates", exact=True).get_by_role("link", name="half term"))
    phone.get_by_role("link", name="Filters", exact=True).click()
    phone.get_by_label("Children’s ages").fill("7 and 13")
    follow(phone.get_by_role("button", name="Apply filters"))
    phone.get_by_role("link", name="Tue 16").click()
    club = phone.locator(".day", has_text="Tuesday 16").locator(".card", has_text="Ladle and Larder")
    expect(club).to_contain_text("Suits both ages")
    follow(club.get_by_role("button"))
    thursday = phone.locator(".day", has_text="Thursday 18")
    thursday.get_by_text("Full or waiting list").click()
    checks.assert_usable(phone)

    follow(thursday.get_by_role("button", name="Larksome").first)
    follow(club.get_by_role("link", name="See my list").first)

    expect(phone.locator(".saved-day")).to_contain_text(["Tuesday", "Thursday"])
    expect(phone.get_by_role("button", name="Print this list")).to_be_visible()
    checks.assert_usable(phone)


@pytest.mark.parametrize("has_javascript", [True, False])
def test_whats_on_starts_on_the_first_screen(live_demonstration, open_page, has_javascript):
    page = open_page("phone", java_script_enabled=has_javascript)
    page.goto(live_demonstration + "/local-offer/whats-on/")

    assert_on_first_screen(page, ".day .card a:visible, .day summary, .day .also-open a")
