"""The annual report, from the editor's review to the public page."""

from collections.abc import Callable

from playwright.sync_api import Page, expect

from signpost import settable_clock
from signpost.dates import AcademicYear
from tests.browser.support import checks
from tests.browser.support.navigation import follow
from tests.browser.support.screenshots import take_screenshot


def test_publish_and_read_annual_report(live_demonstration: str, open_page: Callable[..., Page], editor: Page) -> None:
    last = AcademicYear.containing(settable_clock.today()).before  # already published in the demo
    year = last.before

    # The editor
    editor.goto("/admin/")
    follow(editor.get_by_role("link", name="More", exact=True))
    follow(editor.get_by_role("link", name="Annual reports"))
    checks.assert_accessible(editor)
    take_screenshot(editor, "annual-reports-admin")
    follow(editor.get_by_role("link", name=str(year), exact=True))
    expect(editor.get_by_text("Complete the Local Offer review first")).to_be_visible()
    checks.assert_accessible(editor)
    editor.get_by_role("textbox", name="Review date").fill(f"{year.last:%Y-%m-%d}")
    editor.get_by_role("textbox", name="Changes made").fill("Guides say what short forms mean.")
    take_screenshot(editor, "offer-review")
    follow(editor.get_by_role("button", name="Save review"))
    editor.goto(f"/admin/annual_reports/{year.slug}/")
    take_screenshot(editor, "annual-report-in-the-making")
    follow(editor.get_by_role("button", name="Publish report"))
    follow(editor.get_by_role("button", name="Send for approval"))
    expect(editor.get_by_role("link", name="View approval progress")).to_be_visible()
    editor.goto(f"/admin/annual_reports/{year.slug}/")  # without the message, which fades in
    checks.assert_accessible(editor)
    take_screenshot(editor, "annual-report-frozen")

    # The family
    family = open_page("phone", java_script_enabled=False, base_url=live_demonstration)
    family.goto("/local-offer/")
    follow(family.get_by_role("link", name="Annual reports"))
    take_screenshot(family, "annual-reports")
    follow(family.get_by_role("link", name=f"Local Offer annual report {year}"))
    expect(family.get_by_text("Guides say what short forms mean.")).to_be_visible()
    expect(family.get_by_text("Not yet submitted for approval.")).to_be_visible()
    family.goto(f"/local-offer/annual-report/{last.slug}/")
    expect(family.get_by_text("Three numbers I rang were dead.")).to_be_visible()
    take_screenshot(family, "annual-report-of-last-year")
