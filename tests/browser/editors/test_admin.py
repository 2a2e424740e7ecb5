"""The admin works under the Content Security Policy. Any violation fails the test (see conftest.py)."""

import base64
import re

import pytest
from django.contrib.auth import get_user_model
from playwright.sync_api import expect

from cms.models import HomePage, NewsIndexPage, StandardPage, StrategyPage
from localoffer.models import GuidePage, OfferReview
from tests.browser.conftest import force_login, live_server
from tests.browser.support import checks
from tests.browser.support.navigation import follow
from tests.browser.support.urls import ADMIN

PICTURE = base64.b64decode(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=="
)


PASSWORD = "correct horse battery"


@pytest.fixture
def ada(live_demonstration):
    """A superuser."""
    return get_user_model().objects.create_superuser("ada@example.org", PASSWORD)


@pytest.fixture
def admin(live_demonstration, desktop, ada):
    """A page that is signed in as the superuser."""
    force_login(desktop, live_demonstration, ada.email)
    return desktop


def test_main_admin_pages_have_no_csp_violations(live_demonstration, admin):
    for url in ADMIN:
        response = admin.goto(live_demonstration + url)

        assert response.status == 200, url


def test_an_editor_writes_and_publishes_a_page(live_demonstration, admin):
    home = HomePage.objects.get(alias_of=None)
    admin.goto(f"{live_demonstration}/admin/pages/add/cms/standardpage/{home.pk}/")
    admin.locator("#id_title").fill("Holiday clubs")
    admin.get_by_role("button", name="Insert a block").first.click()
    admin.get_by_role("option", name="Text", exact=True).click()
    admin.locator(".public-DraftEditor-content").press_sequentially("Clubs for the summer.")
    # The editor writes into its form field a moment after the last key.
    admin.wait_for_function("() => document.querySelector('[name=body-0-value]').value.includes('summer.')")

    admin.get_by_role("button", name="More actions").click()
    admin.get_by_role("button", name="Publish").click()
    admin.wait_for_url("**/admin/pages/*/")

    page = StandardPage.objects.get(title="Holiday clubs")
    assert page.live
    assert "Clubs for the summer." in str(page.body)


@pytest.mark.parametrize("page_type", ["newspage", "standardpage"])
def test_publishing_during_the_first_autosave_adds_one_page(committed, desktop, page_type):
    parent = NewsIndexPage.objects.get() if page_type == "newspage" else HomePage.objects.get(alias_of=None)
    editor = get_user_model().objects.create_superuser("ada@example.org", PASSWORD)
    autosaves = []

    def hold_autosave(route):
        if route.request.is_navigation_request():
            route.continue_()
        else:
            autosaves.append((route, route.fetch()))

    with live_server() as site:
        force_login(desktop, site, editor.email)
        desktop.goto(f"{site}/admin/pages/add/cms/{page_type}/{parent.pk}/")
        desktop.route(desktop.url, hold_autosave)
        desktop.locator("#id_title").fill("Holiday clubs")
        desktop.locator("#id_title").blur()
        # Wagtail does not notice what is typed in the editor's first seconds.
        for _ in range(30):
            if autosaves:
                break
            desktop.locator("#id_title").press("!")
            desktop.wait_for_timeout(1000)
        if page_type == "newspage":
            desktop.locator("#id_summary").fill("Book now.")
        else:
            desktop.get_by_role("button", name="More actions").click()

        desktop.get_by_role("button", name="Publish", exact=True).click(no_wait_after=True)
        route, response = autosaves[0]
        route.fulfill(response=response)
        desktop.wait_for_url(f"**/admin/pages/{parent.pk}/")

    parent.refresh_from_db()
    assert [page.status_string for page in parent.get_children().filter(title__contains="Holiday")] == ["live"]


def test_checks_panel_finds_a_skipped_heading_and_measures_only_the_content(editor):
    guide = GuidePage(title="Bedtime", summary="Sleep well.", body="<h2>Start</h2><h4>Lights</h4><p>Dim them.</p>")
    GuidePage.objects.first().get_parent().add_child(instance=guide)
    editor.goto(f"/admin/pages/{guide.pk}/edit/")

    editor.get_by_role("button", name="Toggle checks").click()

    panel = editor.locator("[data-side-panel=checks]")
    expect(panel.locator("[data-content-checker-name]")).to_have_text(["Incorrect heading hierarchy"])
    expect(panel).to_contain_text(re.compile(r"Readability\s*Good"))
    # The header and footer have far more words than this.
    assert 7 <= int(panel.locator("[data-metric-value=word-count]").inner_text()) < 30

    with editor.context.expect_page() as opened:
        panel.get_by_role("button", name="Show issue").click()
    expect(opened.value.get_by_role("button", name="Show issue")).to_be_visible()


def test_date_picker_initialises(live_demonstration, admin):
    page = StandardPage.objects.first()
    admin.goto(f"{live_demonstration}/admin/pages/{page.pk}/edit/")

    started = admin.evaluate("() => !!window.jQuery('#id_go_live_at').data('xdsoft_datetimepicker')")

    assert started


def test_typed_date_is_not_replaced_with_today(live_demonstration, admin):
    for year, typed in (("2017-18", "12/07/2025"), ("2018-19", "2025-07-12"), ("2019-20", "31/02/2025")):
        admin.goto(f"{live_demonstration}/admin/annual_reports/{year}/")
        day = admin.get_by_role("textbox", name="Review date")
        day.click()
        day.press_sequentially(typed)
        day.press("Tab")

        assert day.input_value() == typed
        follow(admin.get_by_role("button", name="Save review"))

    admin.get_by_text("Enter a date, such as 28/11/2026.").wait_for()
    reviewed = OfferReview.objects.order_by("-pk").values_list("reviewed_on", flat=True)
    assert [str(each) for each in reviewed[:2]] == ["2025-07-12", "2025-07-12"]


def test_page_chooser_works(live_demonstration, admin):
    admin.goto(f"{live_demonstration}/admin/redirects/add/")

    admin.get_by_role("button", name="Choose a page").click()
    admin.locator(".modal").get_by_role("link", name="Home", exact=True).first.click()
    admin.locator(".modal").wait_for(state="detached")

    assert admin.locator("#id_redirect_page").input_value() == str(HomePage.objects.get(alias_of=None).pk)


def test_strategy_editor_shows_blocks(live_demonstration, admin):
    strategy = StrategyPage.objects.first()
    admin.goto(f"{live_demonstration}/admin/pages/{strategy.pk}/edit/")

    assert admin.locator("[data-streamfield-block-container], .w-panel").count() > 0


def test_image_upload_shows_preview(live_demonstration, admin):
    admin.goto(f"{live_demonstration}/admin/images/multiple/add/")

    admin.locator("input[type=file]").set_input_files({"name": "a.png", "mimeType": "image/png", "buffer": PICTURE})

    admin.get_by_role("button", name="Update").wait_for()
    expect(admin.locator("#upload-list .thumb :is(canvas, img)")).to_be_visible()


def test_two_factor_setup_is_accessible(live_demonstration, admin):
    admin.goto(f"{live_demonstration}/account/2fa/totp/activate/")
    admin.get_by_label("Password").fill(PASSWORD)
    admin.get_by_role("button", name="Confirm").click()

    admin.get_by_role("img", name="A code to scan with your app").wait_for()
    checks.assert_usable(admin)


def test_login_error_links_to_its_field(live_demonstration, phone):
    phone.goto(live_demonstration + "/account/login/")
    phone.get_by_label("Email").fill("not an address")
    phone.get_by_role("button", name="Sign in").click()

    expect(phone).to_have_title(re.compile("^Error: "))
    phone.locator(".govuk-error-summary a").first.click()
    assert phone.evaluate("() => document.activeElement.id") == "id_login"
    checks.assert_usable(phone)


# The rich text editor updates its form field 250 ms after the last key. This script disables that update.
DISABLE_DEBOUNCE = """
const later = window.setTimeout;
window.setTimeout = (then, wait, ...rest) => wait === 250 ? 0 : later(then, wait, ...rest);
"""


def test_text_typed_just_before_saving_is_saved(live_demonstration, admin):
    page = StandardPage.objects.get(slug="open-data")
    admin.add_init_script(DISABLE_DEBOUNCE)
    admin.goto(f"{live_demonstration}/admin/pages/{page.pk}/edit/")
    admin.locator(".public-DraftEditor-content").first.click()

    admin.keyboard.type("The last words.")
    assert "The last words." not in admin.locator("input[name='body-0-value']").input_value()
    admin.get_by_role("button", name="Save draft").press("Enter")

    expect(admin.locator(".messages")).to_contain_text("has been")
    page.refresh_from_db()
    assert "The last words." in str(page.get_latest_revision_as_object().body)


def test_keyboard_login_tabs_straight_to_password(live_demonstration, desktop, ada):
    desktop.goto(live_demonstration + "/account/login/")
    desktop.get_by_label("Email").focus()

    desktop.keyboard.type(ada.email)
    desktop.keyboard.press("Tab")
    desktop.keyboard.type(PASSWORD)
    desktop.keyboard.press("Enter")

    expect(desktop).to_have_url(live_demonstration + "/admin/")
