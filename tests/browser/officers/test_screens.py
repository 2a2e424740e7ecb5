"""The governance admin views are accessible, using the demo data."""

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import force_login
from tests.browser.support import checks
from tests.browser.support.navigation import visit


@pytest.fixture(scope="module")
def live_demonstration(read_only_demo):
    return read_only_demo


@pytest.fixture(scope="module")
def clerk(live_demonstration, open_shared_page):
    """One phone-sized page shared by the module, signed in as the clerk."""
    page = open_shared_page("phone", base_url=live_demonstration)
    force_login(page, live_demonstration, "clerk@example.org")
    return page


@pytest.fixture(scope="module")
def auditor(live_demonstration, open_shared_page):
    page = open_shared_page(base_url=live_demonstration)
    force_login(page, live_demonstration, "auditor@example.org")
    return page


SCREENS = (
    "editions/",
    "editions/new/",
    "editions/8/",
    "meetings/",
    "meetings/new/",
    "meetings/9/",
    "meetings/9/?step=attendance",
    "meetings/9/?step=decisions",
    "meetings/10/",
    "meetings/10/?item=26",
    "meetings/9/print/minutes/",
    "actions/meeting/9/minutes/",
    "actions/meeting/10/cancel/",
    "imports/decisions/",
    "ledger/",
    "registers/",
    "disposal/",
    "bodies/1/terms/",
    "people/2/hand-over/",
)
REGISTERS = ("bodies/", "people/", "decisions/", "bodies/inspect/1/", "people/inspect/1/", "decisions/inspect/1/")


@pytest.mark.parametrize("screen", SCREENS)
def test_admin_view_is_accessible(clerk, screen):
    visit(clerk, f"/admin/governance/{screen}")

    assert clerk.locator("h1").count() == 1
    checks.assert_accessible_after_animation(clerk)
    checks.assert_no_horizontal_scroll(clerk, width=360)


@pytest.mark.parametrize("screen", ["", "help/guides/clerks.md", "governance/editions/8/people/"])
def test_home_help_and_the_coproduction_record_are_accessible_on_a_phone(clerk, screen):
    visit(clerk, f"/admin/{screen}")

    assert clerk.locator("h1").count() == 1
    checks.assert_accessible_after_animation(clerk)
    checks.assert_no_horizontal_scroll(clerk, width=360)


def test_search_results_are_accessible_on_a_phone(clerk):
    visit(clerk, "/admin/find/?q=strategy")

    expect(clerk.get_by_role("heading", name="Decisions")).to_be_visible()
    checks.assert_accessible_after_animation(clerk)
    checks.assert_no_horizontal_scroll(clerk, width=360)


def test_call_in_fields_appear_only_when_the_body_is_executive(clerk):
    visit(clerk, "/admin/governance/bodies/1/terms/")
    fields = clerk.locator("[name^=call_in_]:visible")

    clerk.get_by_label("Type of board or committee").select_option("partnership")
    expect(fields).to_have_count(0)
    clerk.get_by_label("Type of board or committee").select_option("executive")
    expect(fields).to_have_count(3)


@pytest.mark.parametrize("register", REGISTERS)
def test_register_is_accessible(auditor, register):
    visit(auditor, f"/admin/governance/{register}")

    checks.assert_accessible_after_animation(auditor)


def test_the_sidebar_shows_a_long_name_in_full(auditor):
    visit(auditor, "/admin/")
    label = auditor.locator(".menuitem-label", has_text="Information governance")

    assert label.evaluate("label => label.scrollWidth <= label.clientWidth")


def test_the_plans_table_is_accessible_on_a_phone(clerk):
    visit(clerk, "/admin/plan/1/?priority=1")

    expect(clerk.locator(".plan-table")).to_be_visible()
    checks.assert_accessible_after_animation(clerk)
    checks.assert_no_horizontal_scroll(clerk, width=360)
