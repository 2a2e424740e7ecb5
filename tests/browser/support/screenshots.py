"""Pictures of the pages a test passes, for people to look at."""

import os
from pathlib import Path

from playwright.sync_api import Page

SHOTS = os.environ.get("SCREENSHOTS", "")


def looked_at(page: Page, name: str) -> None:
    """Keeps a picture of the page where SCREENSHOTS names a folder."""
    if SHOTS:
        page.screenshot(path=Path(SHOTS) / f"{name}.png", full_page=True)


def looked_at_small_and_wide(page: Page, name: str) -> None:
    """The same as a phone and as a desktop show it."""
    if not SHOTS:
        return
    before = page.viewport_size
    for width in (360, 1280):
        page.set_viewport_size({"width": width, "height": 800})
        looked_at(page, f"{name}-{width}")
    page.set_viewport_size(before or {"width": 1280, "height": 900})
