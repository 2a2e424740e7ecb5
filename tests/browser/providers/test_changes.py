"""A provider changes a listing without JavaScript and a moderator reviews it. Provider pages are accessible."""

import re
from collections.abc import Callable

from django.contrib.sessions.models import Session
from django.core import mail
from playwright.sync_api import Page, expect

from cms.launch.demo.localoffer.providers import EMAIL
from localoffer.models import PatchRow, Service
from tests.browser.support import checks
from tests.browser.support.navigation import follow
from tests.browser.support.screenshots import take_screenshot

SWIM = "Quiet swim with hoist and pool lift"


def sign_in(page: Page, site: str) -> None:
    """Sign in with the emailed link."""
    page.goto(f"{site}/local-offer/providers/")
    page.get_by_label("Your email address").fill(EMAIL)
    follow(page.get_by_role("button", name="Send me a link"))
    match = re.search(r"/local-offer/providers/sign-in/\S+/", str(mail.outbox[-1].body))
    assert match is not None
    page.goto(site + match[0])
    page.reload()  # a mail scanner may already have opened the link
    follow(page.get_by_role("button", name="Sign in"))


def test_a_change_survives_the_end_of_the_session(live_demonstration: str, open_page: Callable[..., Page]) -> None:
    provider = open_page("phone", java_script_enabled=False, base_url=live_demonstration)
    sign_in(provider, live_demonstration)
    follow(provider.get_by_role("button", name=re.compile(f"Change something.*{SWIM}")))
    follow(provider.get_by_role("link", name="About this service"))
    provider.get_by_label("Important notice for families").fill("Bring a towel of your own.")
    Session.objects.all().delete()
    follow(provider.get_by_role("button", name="Save", exact=True))
    take_screenshot(provider, "provider-session-ended")

    sign_in(provider.context.new_page(), live_demonstration)
    follow(provider.get_by_role("button", name="Send again"))

    assert PatchRow.objects.get(patch__service__name=SWIM, patch__sent_at=None).proposed == "Bring a towel of your own."


def test_partly_accepted_change_is_published(
    live_demonstration: str, open_page: Callable[..., Page], officer: Callable[..., Page]
) -> None:
    swim = Service.objects.get(name=SWIM)
    provider = open_page("phone", java_script_enabled=False, base_url=live_demonstration)
    sign_in(provider, live_demonstration)
    take_screenshot(provider, "provider-listings")
    follow(provider.get_by_role("button", name=re.compile(f"Change something.*{SWIM}")))
    follow(provider.get_by_role("link", name="About this service"))
    provider.get_by_label("Important notice for families").fill("Bring a towel of your own.")
    follow(provider.get_by_role("button", name="Save", exact=True))
    take_screenshot(provider, "provider-tasks")
    follow(provider.get_by_role("link", name="Days and times"))
    provider.get_by_label(re.compile("Ends at.*Time: Sunday")).fill("17:15")
    take_screenshot(provider, "provider-times")
    follow(provider.get_by_role("button", name="Save and preview"))
    expect(provider.get_by_text("Bring a towel of your own.")).to_be_visible()
    take_screenshot(provider, "provider-preview")
    follow(provider.get_by_role("link", name="Continue editing"))
    follow(provider.get_by_role("button", name="Check and send"))
    take_screenshot(provider, "provider-check")
    follow(provider.get_by_role("button", name="Send"))
    expect(provider.get_by_text("Waiting for the council").first).to_be_visible()
    take_screenshot(provider, "provider-listing")

    moderator = officer("moderator")
    moderator.goto("/admin/changes/?to_do=waiting")
    take_screenshot(moderator, "changes")
    follow(moderator.locator("table.listing tbody tr", has_text="Price").locator("a").first)
    take_screenshot(moderator, "change")
    description = moderator.locator("section", has=moderator.get_by_role("heading", name="Description"))
    description.get_by_label("Accept", exact=True).check()
    price = moderator.locator("section", has=moderator.get_by_role("heading", name=re.compile("^Price")))
    price.get_by_label("Reject").check()
    price.get_by_label("Reason").fill("Our leaflet says £3.20")
    follow(moderator.get_by_role("button", name="Save decisions"))
    expect(moderator.get_by_text("Decisions saved.")).to_be_visible()

    family = open_page("phone", java_script_enabled=False, base_url=live_demonstration)
    family.goto(swim.get_absolute_url())
    expect(family.get_by_text("somebody is always there to work it")).to_be_visible()
    expect(family.get_by_text("£3.50")).to_have_count(0)
    expect(family.get_by_text("Bring a towel of your own.")).to_have_count(0)
    expect(family.get_by_text("4pm to 5:15pm").first).to_be_visible()
    provider.reload()
    expect(provider.get_by_text("Why: Our leaflet says £3.20")).to_be_visible()


def test_a_date_is_cancelled_in_two_taps(live_demonstration: str, open_page: Callable[..., Page]) -> None:
    provider = open_page("phone", java_script_enabled=False, base_url=live_demonstration)
    sign_in(provider, live_demonstration)

    follow(provider.get_by_role("button", name=re.compile(f"Cancel a date.*{SWIM}")))
    take_screenshot(provider, "provider-dates")
    follow(provider.get_by_role("button", name=re.compile("^Cancel ")).first)

    expect(provider.get_by_text("That date now shows as cancelled.")).to_be_visible()


def test_provider_pages_are_accessible(live_demonstration: str, open_page: Callable[..., Page]) -> None:
    page = open_page("phone", base_url=live_demonstration)
    sign_in(page, live_demonstration)
    slug = Service.objects.get(name=SWIM).slug
    listing_url = f"/local-offer/providers/listings/{slug}/"
    for path in (
        "",
        "confirm/",
        "dates/",
        "availability/",
        "calendar/",
        "change/",
        *(f"change/{code}/" for code in ("about", "times", "access")),
    ):
        page.goto(listing_url + path)
        checks.assert_usable(page)
        take_screenshot(page, f"provider-{path.replace('/', '-')}")
    page.goto(f"{listing_url}change/cost/")
    page.get_by_label(re.compile("Price in pounds")).first.fill("a lot")
    follow(page.get_by_role("button", name="Save", exact=True))
    checks.assert_usable(page)
    page.get_by_label(re.compile("Price in pounds")).first.fill("3")
    follow(page.get_by_role("button", name="Save", exact=True))
    page.goto(f"{listing_url}change/check/")
    checks.assert_usable(page)
    page.goto(f"{listing_url}change/preview/")
    checks.assert_usable(page)


def test_moderator_views_are_accessible(officer: Callable[..., Page]) -> None:
    page = officer("moderator")
    for path in ("claims/", "providers/", "changes/?to_do=seen"):
        page.goto(f"/admin/{path}")
        checks.assert_accessible(page)
        take_screenshot(page, path.split("/")[0])
    page.goto("/admin/changes/")
    follow(page.locator("table.listing tbody tr", has_text="Claim to run a listing").locator("a").first)
    checks.assert_accessible(page)
    take_screenshot(page, "claim")
    follow(page.get_by_role("link", name="Accept"))
    checks.assert_accessible(page)
    follow(page.get_by_role("button", name="Accept"))
    expect(page.get_by_text("Decision saved. We have emailed the provider.")).to_be_visible()


def test_listing_versions_and_change_rules_are_accessible(editor: Page) -> None:
    editor.goto(f"/admin/service/history/{Service.objects.get(name=SWIM).pk}/")
    checks.assert_accessible(editor)
    take_screenshot(editor, "versions")
    editor.goto("/admin/change_rules/")
    checks.assert_accessible(editor)
    take_screenshot(editor, "change-rules")
