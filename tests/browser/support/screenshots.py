"""Optional screenshots for reviewing pages by eye."""

import os
from pathlib import Path

from playwright.sync_api import Page

SHOTS = os.environ.get("SCREENSHOTS", "")


def take_screenshot(page: Page, name: str) -> None:
    """Save a screenshot if the SCREENSHOTS environment variable names a folder."""
    if SHOTS:
        page.screenshot(path=Path(SHOTS) / f"{name}.png", full_page=True)


def take_responsive_screenshots(page: Page, name: str) -> None:
    """Save screenshots at phone and desktop widths."""
    if not SHOTS:
        return
    before = page.viewport_size
    for width in (360, 1280):
        page.set_viewport_size({"width": width, "height": 800})
        take_screenshot(page, f"{name}-{width}")
    page.set_viewport_size(before or {"width": 1280, "height": 900})
