"""A chair prints the brief for the next meeting."""

from io import BytesIO

from playwright.sync_api import Page
from pypdf import PdfReader

from tests.browser.conftest import force_login
from tests.browser.support.navigation import follow


def test_the_demos_brief_prints_on_two_pages(live_demonstration: str, desktop: Page) -> None:
    force_login(desktop, live_demonstration, "chair@example.org")
    desktop.goto(f"{live_demonstration}/admin/")
    follow(desktop.get_by_role("link", name="Read the brief").first)

    printed = PdfReader(BytesIO(desktop.pdf(prefer_css_page_size=True)))

    first, second = (" ".join(sheet.extract_text().split()) for sheet in printed.pages)
    assert "To decide" in first
    assert "Page 2 of 2" in second
    has_heading = "We promised" in first.replace("“We promised”", "")
    assert has_heading == ("Late work" in first)
