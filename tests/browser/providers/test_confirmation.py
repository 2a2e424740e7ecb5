"""Confirming a listing from an emailed link, and from the call list."""

import re
from collections.abc import Callable

from django.core import mail
from django.utils import timezone
from playwright.sync_api import Page, expect

from localoffer.models import ReviewRequest
from localoffer.reviews.actions.request import send
from tests.browser.support import checks
from tests.browser.support.navigation import follow
from tests.browser.support.screenshots import take_screenshot


def get_emailed_link() -> str:
    match = re.search(r"/local-offer/confirm-listings/\S+/", str(mail.outbox[-1].body))
    assert match is not None
    return match[0]


def test_provider_confirms_from_emailed_link(live_demonstration: str, open_page: Callable[..., Page]) -> None:
    review_request = ReviewRequest.objects.awaiting_reply().filter(owner=None).first()
    assert review_request is not None
    listing = review_request.unanswered().first()
    assert listing is not None
    assert send(review_request, today=timezone.localdate())
    provider = open_page("phone", java_script_enabled=False, base_url=live_demonstration)

    provider.goto(get_emailed_link())
    provider.reload()  # a mail scanner may already have opened the link
    take_screenshot(provider, "still-right")
    provider.get_by_label("Your role").select_option("Manager")
    follow(provider.get_by_role("button", name="Still correct"))
    expect(provider.get_by_role("heading", name="Thank you")).to_be_visible()
    take_screenshot(provider, "still-right-thanks")

    provider.goto(listing.get_absolute_url())
    expect(provider.get_by_text("Details confirmed by the provider (Manager) today").first).to_be_visible()


def test_confirmation_page_is_accessible(live_demonstration: str, phone: Page) -> None:
    review_request = ReviewRequest.objects.awaiting_reply().filter(owner=None).first()
    assert review_request is not None
    assert send(review_request, today=timezone.localdate())

    phone.goto(live_demonstration + get_emailed_link())
    checks.assert_usable(phone)
    phone.get_by_label("Something has changed").first.check()
    follow(phone.get_by_role("button", name="Tell us"))
    expect(phone.get_by_role("link", name="Say what has changed")).to_be_visible()
    checks.assert_usable(phone)
    phone.get_by_label("What has changed?").first.fill("We start at 11 now.")
    follow(phone.get_by_role("button", name="Tell us"))
    expect(phone.get_by_role("heading", name="Thank you")).to_be_visible()
    checks.assert_usable(phone)


def test_officer_confirms_by_phone_from_call_list(editor: Page) -> None:
    editor.goto("/admin/reviews/")
    checks.assert_accessible(editor)
    take_screenshot(editor, "reviews")
    expect(editor.get_by_text("At the current rate")).to_be_visible()

    follow(editor.get_by_role("link", name="Call list").first)
    checks.assert_accessible(editor)
    take_screenshot(editor, "call-list")
    follow(editor.locator("table.listing tbody a").first)
    checks.assert_accessible(editor)
    take_screenshot(editor, "call")
    editor.get_by_label("Role of the person you spoke to").fill("Manager")
    follow(editor.get_by_role("button", name=re.compile("^Record phone confirmation")))
    editor.get_by_text("confirmed by phone.").wait_for()

    editor.goto("/admin/reviews/")
    follow(editor.locator("#rules").get_by_role("link", name="Activity").first)
    checks.assert_accessible(editor)
    take_screenshot(editor, "rule")
