"""Navigation helpers."""

from playwright.sync_api import Locator


def follow(control: Locator) -> None:
    """Click and wait for the navigation. After a plain click, the next step could run on the old page."""
    with control.page.expect_navigation():
        control.click()
