"""A family comments on a draft without JavaScript, and the lead officer moderates the comment."""

from playwright.sync_api import expect

from localoffer.lib import antispam
from tests.browser.support import checks
from tests.browser.support.navigation import follow
from tests.browser.support.screenshots import take_screenshot

COMMENT = "Please offer travel training at weekends too."


def test_family_comments_and_lead_moderates(live_demonstration, open_page, officer, monkeypatch):
    monkeypatch.setattr(antispam, "MIN_AGE_SECONDS", 0)
    family = open_page("phone", java_script_enabled=False, base_url=live_demonstration)
    family.goto("/have-your-say/")
    follow(family.get_by_role("link", name="Travel to school and college"))
    follow(family.get_by_role("link", name="Comment on ‘Shorter journeys’"))
    family.get_by_role("textbox", name="Your comment").fill(COMMENT)
    follow(family.get_by_role("button", name="Send your comment"))
    expect(family.get_by_text("We have received your comment")).to_be_visible()

    lead = officer("lead")
    lead.goto("/admin/consultations/")
    follow(lead.get_by_role("link", name="Travel to school and college", exact=True))
    checks.assert_accessible(lead, but=checks.WAGTAIL_MINIMAP)
    take_screenshot(lead, "consultation")
    follow(lead.get_by_role("link", name="Shorter journeys"))
    checks.assert_accessible(lead)
    take_screenshot(lead, "moderation")
    lead.get_by_label("Publish with the results").check()
    follow(lead.get_by_role("button", name="Save comment"))

    family.reload()
    expect(family.get_by_text("approved it for publication")).to_be_visible()
