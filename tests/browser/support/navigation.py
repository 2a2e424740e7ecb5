"""Navigation helpers."""

from playwright.sync_api import Locator, Page


def visit(page: Page, url: str) -> None:
    """Open a URL, and assert that it is not a redirect or an error page, which a generic check would accept."""
    response = page.goto(url)
    assert response.status == 200
    assert response.request.redirected_from is None, f"Redirected to {page.url}"


def follow(control: Locator) -> None:
    """Click and wait for the navigation. After a plain click, the next step could run on the old page."""
    with control.page.expect_navigation():
        control.click()


def find_task(page: Page, text: str, click=Locator.click) -> Locator:
    """Return the home page's task with this text, first opening its line if it shares one with others of its kind."""
    for line in page.locator(".home-kind:not([open])", has_text=text).locator("summary").all():
        click(line)
    return page.locator(".home-task", has_text=text)
