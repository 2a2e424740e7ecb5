"""Guides in My list."""

import pytest
from django.test import Client
from wagtail.models import PageViewRestriction

from localoffer.models import GuidePage
from tests.localoffer.shortlist.support import MY_LIST, card_titles, get_listing_id, press_button
from tests.localoffer.support.council import page, text

OFFLINE = f"{MY_LIST}offline/"


@pytest.fixture
def guide(council, client):
    """A guide that the visitor has added from its page."""
    guide = GuidePage.objects.get(slug="sleep")
    press_button(client, "add", page(client, guide.address).select_one(".my-list-button button")["value"])
    return guide


def test_a_guide_is_listed_shared_and_printed_after_its_url_changes(client, guide):
    press_button(client, "add", get_listing_id("Sleep clinic"))
    guide.slug = "bedtime"
    guide.save_revision().publish()

    soup = page(client, MY_LIST)
    shared = page(Client(), soup.select_one("#share-link")["value"])

    assert card_titles(soup) == card_titles(shared) == ["Sleep", "Sleep clinic"]
    assert text(soup.select_one(".card .print-only")).endswith("/local-offer/guides/bedtime/")


def test_a_result_card_adds_or_removes_the_guide(client, guide):
    def action(visitor):
        return page(visitor, q="sleep").find(id=f"list-{guide.list_id}")["action"]

    assert (action(Client()), action(client)) == (f"{MY_LIST}add/", f"{MY_LIST}remove/")


def test_the_offline_copy_has_the_text_unless_it_is_about_danger(client, guide):
    assert "Keep a diary" in text(page(client, OFFLINE).select_one(".card"))

    GuidePage.objects.update(is_about_danger=True)

    assert client.get(OFFLINE).status_code == 204
    assert page(client, MY_LIST).select(".govuk-exit-this-page")


def test_the_offline_copy_warns_of_an_overdue_review(client, guide):
    GuidePage.objects.update(review_by="2026-01-01")

    assert "This guide may be out of date" in text(page(client, OFFLINE).select_one(".card"))


def test_a_private_guide_is_not_named_and_cannot_be_added(client, guide):
    PageViewRestriction.objects.create(page=guide, restriction_type="login")

    shown = text(page(client, MY_LIST).main)

    assert "not available" in shown
    assert "Sleep" not in shown
    assert not press_button(Client(), "add", str(guide.list_id)).cookies
