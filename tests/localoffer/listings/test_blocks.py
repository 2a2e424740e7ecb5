"""The "Listings by topic" block."""

import pytest

from localoffer.listings.blocks import ListingsByTopicBlock

pytestmark = pytest.mark.usefixtures("council")


def test_the_block_lists_open_listings_in_its_topic():
    block = ListingsByTopicBlock()

    html = block.render({"topic": "things-to-do"})

    assert "Saturday swimming" in html
    assert "Sleep clinic" not in html
    assert "Apply for a swimming badge" not in html
    assert 'href="/local-offer/search/?topic=things-to-do"' in html
