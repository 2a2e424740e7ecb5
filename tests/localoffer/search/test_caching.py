"""Result cards and search lookups are reused between requests, but never stale and never another family's."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from localoffer.imports.actions.run import import_services
from localoffer.models import Service
from localoffer.search import fragments
from localoffer.shortlist.cookie import COOKIE
from search.models import KnownPlace
from tests.localoffer.support.council import page, text
from tests.localoffer.support.feeds import a_service
from tests.wording import DOES_NOT_MATCH

pytestmark = pytest.mark.usefixtures("council")


def card_text(client, title, **parameters):
    return next(text(card) for card in page(client, **parameters).select(".card") if title in text(card))


def test_a_reused_card_shows_each_searchs_own_distance_and_unmatched_filters(client):
    first = card_text(client, "Saturday swimming", q="saturday swimming age 15", near="CV6 1AA")
    rendered = fragments._render_cached_card.cache_info().misses
    second = card_text(client, "Saturday swimming", q="saturday swimming age 16", near="CV6")

    assert f"{DOES_NOT_MATCH}: Age 15" in first
    assert "less than 0.1 miles" in first
    assert f"{DOES_NOT_MATCH}: Age 16" in second
    assert "less than 0.1 miles" not in second
    assert fragments._render_cached_card.cache_info().misses == rendered


def test_a_card_shows_an_edit_on_the_next_search(client):
    for description in ("Zither lessons for beginners.", "Zither lessons for experts."):
        import_services([a_service("Zither club", description=description)], source="music")

        assert description.partition(".")[0] in card_text(client, "Zither club", q="zither")


def test_only_the_visitor_who_added_a_listing_sees_it_on_their_list(client):
    assert "On my list" not in card_text(client, "Sleep clinic", q="sleep")

    client.cookies[COOKIE] = Service.objects.get(name="Sleep clinic").pk.hex
    assert "On my list" in card_text(client, "Sleep clinic", q="sleep")

    client.cookies.clear()
    assert "On my list" not in card_text(client, "Sleep clinic", q="sleep")


def test_a_new_search_reads_no_search_table(client):
    page(client, q="swimming in CV6 and I want to die")

    with CaptureQueriesContext(connection) as queries:
        page(client, q="sleep help on saturdays near CV6")
        page(client, q="I want to die")

    assert not [query["sql"] for query in queries if 'FROM "search_' in query["sql"]]


def test_a_new_place_is_found_on_the_next_search(client):
    assert "We do not know the place" in text(page(client, near="Quillside"))

    KnownPlace.objects.create(key="quillside", name="Quillside", kind="district", latitude=52.4, longitude=-1.5)

    assert "We do not know the place" not in text(page(client, near="Quillside"))
