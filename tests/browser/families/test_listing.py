"""The layout of the listing page on a phone."""

from tests.browser.support import checks

WIDTH, HEIGHT = 360, 740


def test_key_details_come_before_the_description(live_demonstration, phone):
    phone.set_viewport_size({"width": WIDTH, "height": HEIGHT})
    phone.goto(f"{live_demonstration}/local-offer/services/quiet-swim-with-hoist-and-pool-lift/")

    rows = [
        f".listing__facts .govuk-summary-list__row:has(dt:text-is('{name}'))"
        for name in ("Who", "When", "Where", "Cost")
    ]
    boxes = [phone.locator(part).bounding_box() for part in (".listing__summary", ".listing__contact", *rows, ".prose")]

    bottoms = [box["y"] + box["height"] for box in boxes]
    assert bottoms == sorted(bottoms)
    checks.assert_no_horizontal_scroll(phone)
