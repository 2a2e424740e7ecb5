"""No kind of page has a split word or number, has a squeezed column, or scrolls sideways."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page

from tests.browser.support import page_kinds
from tests.browser.support.checks import find_layout_faults
from tests.browser.support.page_kinds import Example
from tests.browser.support.urls import ERROR_PAGES

PUBLIC_WIDTHS = (360, 768, 1280)
ADMIN_WIDTHS = (1280,)
UNFOLD = "() => document.querySelectorAll('details').forEach((details) => { details.open = true; })"

# Any other public view must be reached, so give a new one an example in the demo and a link to it.
NOT_PAGES = {
    # Redirects.
    "account_set_password",
    "governance:coproduction",
    "localoffer:comments",
    "localoffer:local-offer/still-right/<str:token>/",
    "localoffer:print-service",
    "openid_connect_callback",
    "single_sign_on",
    # Files.
    "governance:review-file",
    "governance:scrutiny-attachment",
    "localoffer:my-list-checksum",
    "localoffer:service-thumbnail",
    "mfa_download_recovery_codes",
    # Forms are sent to these.
    "localoffer:could-not-find",
    "localoffer:my-list-add",
    "localoffer:my-list-forget",
    "localoffer:my-list-remove",
    "localoffer:provider-calendar-remove",
    "localoffer:provider-discard",
    "localoffer:provider-sign-in",
    "localoffer:provider-sign-out",
    "localoffer:provider-withdraw",
    "localoffer:send-answer",
    "localoffer:send-comment",
    "localoffer:withdraw-comment",
}
NOT_IN_THE_DEMO = {
    # Steps of signing in.
    "account_confirm_email",
    "account_confirm_login_code",
    "account_confirm_reauthentication_code",
    "account_request_reauthentication_code",
    "account_reset_password_from_key",
    "localoffer:provider-link",
    "mfa_activate_totp",
    "mfa_authenticate",
    "mfa_deactivate_totp",
    "mfa_generate_recovery_codes",
    "mfa_reauthenticate",
    "mfa_replace_totp",
    "mfa_view_recovery_codes",
    # Each needs something to have been done first.
    "governance:decision-confirm",
    "governance:edition-approved",
    "localoffer:my-list-offline",
    "localoffer:provider-check",
    "localoffer:provider-preview",
    "localoffer:short-breaks-group",
    "weekly-email",
}


def test_every_kind_of_public_page(read_only_demo: str, desktop: Page) -> None:
    examples = page_kinds.find_public_pages()
    error_pages = [Example("error", url, session="") for url in ERROR_PAGES]

    faults = collect_faults(desktop, read_only_demo, examples + error_pages, PUBLIC_WIDTHS)

    assert not faults, "\n".join(faults)
    views = set(page_kinds.list_public_routes().values())
    reached = {example.kind.split()[0] for example in examples}
    assert views - reached - NOT_PAGES - NOT_IN_THE_DEMO == set()


def test_every_roles_screens(read_only_demo: str, desktop: Page) -> None:
    examples = page_kinds.find_admin_screens()

    faults = collect_faults(desktop, read_only_demo, examples, ADMIN_WIDTHS)

    assert not faults, "\n".join(faults)
    assert {"wagtailusers_users:index", "governance_admin:board-scorecard"} <= {example.kind for example in examples}


def collect_faults(page: Page, site: str, examples: list[Example], widths: tuple[int, ...]) -> list[str]:
    faults = []
    for example in examples:
        page.context.add_cookies([{"name": "sessionid", "value": example.session, "url": site}])
        response = page.goto(site + example.url)
        if not response.ok and example.url not in ERROR_PAGES:
            faults.append(f"{example.url} returned {response.status}")
        page.evaluate(UNFOLD)
        for width in widths:
            page.set_viewport_size({"width": width, "height": 900})
            faults += [f"{example.url} at {width} px: {fault}" for fault in find_layout_faults(page)]
    return faults


@pytest.fixture(scope="module")
def blank_phone(open_shared_page: Callable[..., Page]) -> Page:
    return open_shared_page("phone")


@pytest.mark.parametrize(
    ("style", "text", "expected"),
    [
        ("width: 5ch", "Progress", ["split"]),
        ("width: 10ch", "£66,000,000", ["split"]),
        ("width: 10ch", "Call 116 123", ["split phone number"]),
        ("width: 8ch", "Read how the plan is going this year", ["squeezed"]),
        ("width: 400px", "Wide", ["scrolls sideways"]),
        ("width: 30ch", "Call 116 123 to read how the plan is going, and its £66,000,000", []),
        ("width: 12ch", "someone@example.org", []),
    ],
)
def test_each_fault_is_detected(blank_phone: Page, style: str, text: str, expected: list[str]) -> None:
    blank_phone.set_content(f"<p style='font: 16px monospace; overflow-wrap: anywhere; {style}'>{text}</p>")

    assert [fault.partition(":")[0] for fault in find_layout_faults(blank_phone)] == expected


def test_a_figure_that_runs_into_the_next_column_is_detected(blank_phone: Page) -> None:
    blank_phone.set_content("<table style='table-layout: fixed; width: 80px'><td>£66,000,000<td>1</table>")

    assert [fault.partition(":")[0] for fault in find_layout_faults(blank_phone)] == ["squeezed"]
