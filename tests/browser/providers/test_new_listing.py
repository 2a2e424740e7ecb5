"""A volunteer adds a club with a photo on a phone, and one approval puts it on its topic page."""

from collections.abc import Callable
from pathlib import Path

import pytest
from PIL import Image
from playwright.sync_api import Page, expect

from localoffer.models import TopicPage
from tests.browser.support import checks
from tests.browser.support.navigation import follow


def test_a_new_club_reaches_its_topic_page(
    live_demonstration: str,
    open_page: Callable[..., Page],
    officer: Callable[..., Page],
    monkeypatch: pytest.MonkeyPatch,
    tmp_path: Path,
) -> None:
    monkeypatch.setattr("localoffer.lib.antispam.MIN_AGE_SECONDS", 0)
    Image.new("RGB", (400, 300), "teal").save(tmp_path / "knot.jpg")
    page = open_page("phone", base_url=live_demonstration)
    page.goto("/local-offer/providers/new/")
    page.get_by_label("Name of the service").fill("Knot club")
    page.get_by_label("What type of service").select_option("activity")
    page.get_by_label("Description").fill("Autistic children tie knots and make friends.")
    page.get_by_label("Your email address").fill("kim@example.org")
    page.get_by_label("Your role").select_option("Volunteer")
    follow(page.get_by_role("button", name="Continue"))
    checks.assert_usable(page)
    page.get_by_label("Saturday").check()
    page.get_by_label("How often?").select_option(label="Every week")
    page.get_by_label("Starts at").fill("10am")
    page.get_by_label("All year").check()
    follow(page.get_by_role("button", name="Continue"))
    page.go_back()
    expect(page.get_by_label("Starts at")).to_have_value("10am")
    follow(page.get_by_role("button", name="Continue"))
    checks.assert_usable(page)
    page.get_by_label("Email address for families").fill("knots@example.org")
    follow(page.get_by_role("button", name="Continue"))
    follow(page.get_by_role("button", name="Add photo"))
    page.get_by_label("Choose a photo").set_input_files(tmp_path / "knot.jpg")
    page.get_by_label("I have permission").check()
    follow(page.get_by_role("button", name="Continue"))
    checks.assert_usable(page)
    page.get_by_label("What does the photo show?").fill("A reef knot")
    follow(page.get_by_role("button", name="Continue"))
    checks.assert_usable(page)
    page.get_by_label("I agree").check()
    follow(page.get_by_role("button", name="Send for approval"))

    moderator = officer("moderator")
    moderator.goto("/admin/changes/")
    follow(moderator.get_by_role("link", name="Knot club"))
    checks.assert_accessible(moderator)
    follow(moderator.get_by_role("button", name="Accept and publish"))

    page.goto(TopicPage.objects.exact_type(TopicPage).get(topic__code="things-to-do").get_url_parts()[2])
    follow(page.get_by_role("link", name="Knot club"))
    expect(page.get_by_alt_text("A reef knot")).not_to_have_js_property("naturalWidth", 0)
