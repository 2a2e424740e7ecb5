"""The layout of the listing page on a phone."""

import pytest

WIDTH, HEIGHT = 360, 740


@pytest.mark.parametrize(
    "slug",
    [
        "quiet-swim-with-hoist-and-pool-lift",
        "copperbeech-park-playground-and-changing-places-toilet",
        "adhd-assessment-and-medicine-clinic",
    ],
)
def test_summary_is_on_the_first_screen_and_the_key_facts_follow(live_demonstration, phone, slug):
    phone.set_viewport_size({"width": WIDTH, "height": HEIGHT})
    phone.goto(f"{live_demonstration}/local-offer/services/{slug}/")
    banner = phone.locator(".site-phase").bounding_box()
    summary = phone.locator(".listing__summary").bounding_box()
    facts = phone.locator(".listing__facts").bounding_box()

    assert summary["y"] + summary["height"] - banner["height"] <= HEIGHT
    assert summary["y"] < facts["y"] <= HEIGHT + banner["height"]


def test_folded_detail_is_printed(live_demonstration, phone):
    phone.goto(f"{live_demonstration}/local-offer/services/quiet-swim-with-hoist-and-pool-lift/")
    note = phone.locator(".listing__access li").first
    assert not note.evaluate("note => note.checkVisibility()")

    phone.emulate_media(media="print")

    assert note.evaluate("note => note.checkVisibility()")
