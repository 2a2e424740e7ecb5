"""The layout of the listing page on a phone."""

import pytest

from tests.browser.support import checks

WIDTH, HEIGHT = 360, 740


@pytest.mark.parametrize(
    "slug",
    [
        "quiet-swim-with-hoist-and-pool-lift",
        "copperbeech-park-playground-and-changing-places-toilet",
        "adhd-assessment-and-medicine-clinic",
    ],
)
def test_key_facts_are_on_the_first_screen(live_demonstration, phone, slug):
    phone.set_viewport_size({"width": WIDTH, "height": HEIGHT})
    phone.goto(f"{live_demonstration}/local-offer/services/{slug}/")
    banner = phone.locator(".site-phase").bounding_box()

    for name in ("When", "Where", "Who", "Cost", "How to"):
        box = phone.locator(f".listing__facts .govuk-summary-list__row:has(dt:has-text('{name}'))").bounding_box()
        assert box["y"] + box["height"] - banner["height"] <= HEIGHT
    checks.assert_no_horizontal_scroll(phone)
