"""A double click saves a form once, and an ended session loses nothing."""

import pytest
from django.contrib.sessions.models import Session
from playwright.sync_api import Locator, Page, Route, expect

from cms.models import StandardPage, User
from localoffer.models import Service
from tests.browser.support import checks
from tests.browser.support.navigation import follow
from tests.browser.support.screenshots import take_screenshot

PASSWORD = "a long new password"
DESCRIPTION = "\n\n".join(
    f"Week {week}: drums & <bells> for “everyone”, at a volume that suits you." for week in range(9)
)


@pytest.fixture
def listing_form(editor: Page) -> Page:
    editor.goto("/admin/service/new/")
    editor.locator("#id_name").fill("Saturday drumming")
    editor.locator("#id_kind").select_option("activity")
    editor.locator("#id_description").fill(DESCRIPTION)
    editor.get_by_role("button", name="Add phone number").click()
    editor.get_by_role("textbox", name="Number").fill("024 7600 0000")
    return editor


def double_click(button: Locator) -> None:
    """Click twice. The server saves the first request and the browser drops its response, however quick either is."""
    page = button.page

    def drop_response(route: Route) -> None:
        route.fetch(max_redirects=0)
        page.context.clear_cookies(name="messages")
        route.abort("aborted")

    page.route(page.url, drop_response, times=1)
    with page.expect_event("requestfailed", lambda request: request.is_navigation_request()):
        button.click(no_wait_after=True)
    follow(button)


def sign_in_and_send_again(page: Page) -> None:
    user = User.objects.get(email="editor@example.org")
    user.set_password(PASSWORD)
    user.save()
    with page.context.expect_page() as opened:
        page.get_by_role("link", name="Sign in (opens in a new tab)").click()
    tab = opened.value
    tab.locator("[name=login]").fill(user.email)
    tab.locator("[name=password]").fill(PASSWORD)
    follow(tab.get_by_role("button", name="Sign in"))
    tab.close()
    follow(page.get_by_role("button", name="Send again"))


def test_a_double_click_adds_one_listing(listing_form: Page) -> None:
    double_click(listing_form.get_by_role("button", name="Publish"))

    expect(listing_form.locator(".messages")).to_contain_text("Saturday drumming")
    take_screenshot(listing_form, "double-click")
    assert Service.objects.filter(name="Saturday drumming").count() == 1


def test_a_listing_survives_the_end_of_the_session(listing_form: Page) -> None:
    Session.objects.all().delete()
    follow(listing_form.get_by_role("button", name="Publish"))
    checks.assert_accessible(listing_form)
    take_screenshot(listing_form, "session-ended")

    sign_in_and_send_again(listing_form)

    service = Service.objects.get(name="Saturday drumming")
    assert service.description.splitlines() == DESCRIPTION.splitlines()
    assert service.phones.get().number == "024 7600 0000"


def test_a_page_survives_the_end_of_the_session(editor: Page) -> None:
    page = StandardPage.objects.live().filter(slug="privacy").get()
    editor.goto(f"/admin/pages/{page.pk}/edit/")
    Session.objects.all().delete()
    editor.locator(".public-DraftEditor-content").first.press_sequentially("Help comes early. ")
    follow(editor.get_by_role("button", name="Save draft"))
    expect(editor.get_by_text("Help comes early.")).to_be_visible()
    take_screenshot(editor, "session-ended-page")

    sign_in_and_send_again(editor)

    page.refresh_from_db()
    assert "Help comes early." in str(page.latest_revision.content)
