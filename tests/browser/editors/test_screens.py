"""The Local Offer's admin views are accessible on desktop and mobile."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page

from localoffer.models import Service
from tests.browser.conftest import SIZES, force_login
from tests.browser.support import checks
from tests.browser.support.navigation import visit


@pytest.fixture(scope="module")
def live_demonstration(read_only_demo: str) -> str:
    return read_only_demo


@pytest.fixture(scope="module")
def editor(live_demonstration: str, open_shared_page: Callable[..., Page]) -> Page:
    """One signed-in page shared by the module."""
    page = open_shared_page(base_url=live_demonstration)
    force_login(page, live_demonstration, "editor@example.org")
    return page


SCREENS = (
    "",
    "service/",
    "service/?to_do=suspended",
    "service/new/",
    "changes/",
    "changes/1/",
    "comment/",
    "comment/7/",
    "comment/7/answer/",
    "imports/",
    "imports/3/",
    "term/",
    "term/tree/",
    "coverage/",
    "coverage/checklist/",
    "claims/1/",
    "reviews/",
    "annual_reports/",
    "short_breaks/",
    "starter-contacts/",
    "crisis-contacts/",
    "crisis-contacts/instructions/",
    "synonyms/versions/",
)


@pytest.mark.parametrize("screen", SCREENS)
def test_admin_view_is_accessible(editor: Page, screen: str) -> None:
    visit(editor, f"/admin/{screen}")

    assert_usable_at_every_size(editor)


def test_every_listing_form_section_is_accessible(editor: Page) -> None:
    swim = Service.objects.get(name__startswith="Quiet swim")
    visit(editor, f"/admin/service/edit/{swim.pk}/")

    editor.locator("#id_kind").select_option("setting")
    folded = editor.locator(".collapsed > .w-panel__header [data-panel-toggle]").all()
    assert len(folded) > 1
    for toggle in folded:
        toggle.click()

    assert_usable_at_every_size(editor)


def test_a_submenu_is_accessible(editor: Page) -> None:
    editor.set_viewport_size(SIZES["desktop"])
    visit(editor, "/admin/")
    editor.get_by_role("button", name="Local Offer", exact=True).click()
    editor.wait_for_function("() => document.getAnimations().length === 0")

    checks.assert_accessible(editor, but=checks.WAGTAIL_MINIMAP)
    editor.get_by_role("link", name="Imports", exact=True).click()
    editor.wait_for_url("**/admin/imports/")


def assert_usable_at_every_size(page: Page) -> None:
    for size in SIZES.values():
        page.set_viewport_size(size)
        checks.assert_controls_in_viewport(page, "main", but=checks.WAGTAIL_SCROLL_AREAS)
    checks.assert_accessible_after_animation(page, but=checks.WAGTAIL_MINIMAP)
