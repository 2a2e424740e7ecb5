"""Cards fit a phone, and My list can be shared from one."""

from playwright.sync_api import Page, expect

from tests.browser.support import checks

SWIM = "/local-offer/services/quiet-swim-with-hoist-and-pool-lift/"
MY_LIST = "/local-offer/my-list/"


def open_my_list(page: Page, site: str) -> None:
    page.goto(site + SWIM)
    page.locator(".listing__actions").get_by_role("button", name="to My list").click()
    page.get_by_role("link", name="See my list").click()


def test_two_results_fit_a_phone(live_demonstration, phone):
    phone.goto(f"{live_demonstration}/local-offer/search/?q=swimming")

    first, second, *_ = phone.locator(".card").evaluate_all("cards => cards.map(card => card.offsetHeight)")

    assert first + second <= 640


def test_going_back_shows_what_was_saved_on_the_listings_page(live_demonstration, phone):
    phone.goto(f"{live_demonstration}/local-offer/whats-on/?when=tomorrow")
    phone.locator(".card:not(.card--cancelled) .card__title a").first.click()
    phone.locator(".listing__actions").get_by_role("button", name="to My list").click()
    expect(phone.get_by_role("link", name="See my list")).to_be_visible()

    phone.evaluate("history.go(-2)")

    expect(phone.locator("#whats-on").get_by_role("button", name="On my list")).to_be_visible()


def test_share_opens_the_phones_share_sheet(live_demonstration, phone):
    phone.add_init_script("navigator.share = async (data) => { window.shared = data.url; }")
    open_my_list(phone, live_demonstration)

    phone.locator("#share summary").click()

    assert f"{MY_LIST}?ids=" in phone.evaluate("window.shared")
    expect(phone.get_by_label("Link to this list")).to_be_hidden()


def test_share_copies_the_link_without_a_share_sheet(live_demonstration, phone):
    phone.context.grant_permissions(["clipboard-read", "clipboard-write"])
    open_my_list(phone, live_demonstration)

    phone.locator("#share summary").click()
    phone.get_by_role("button", name="Copy link").click()

    expect(phone.get_by_text("Link copied")).to_be_visible()
    assert phone.evaluate("navigator.clipboard.readText()") == phone.get_by_label("Link to this list").input_value()
    checks.assert_usable(phone)


def test_share_shows_the_link_without_javascript(live_demonstration, open_page):
    page = open_page("phone", java_script_enabled=False)
    open_my_list(page, live_demonstration)

    page.locator("#share summary").click()

    expect(page.get_by_label("Link to this list")).to_be_visible()
    expect(page.get_by_role("link", name="Email this list")).to_be_visible()
    expect(page.get_by_role("button", name="Copy link")).to_be_hidden()
