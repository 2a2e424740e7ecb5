"""Availability goes out of date everywhere, with no edit."""

from datetime import UTC, date, datetime

import pytest
from django.core.management import call_command
from django.urls import reverse

from localoffer.listings.presenters.waits import present_wait
from localoffer.listings.presenters.wording import get_booking
from localoffer.models import Service
from localoffer.models.services.availability import match_out_of_date
from localoffer.reviews.actions.availability import record_expired_availability
from localoffer.search.documents import _get_availability_codes
from search.indexing.actions import sync
from tests.localoffer.support.council import page, text
from tests.localoffer.support.editors import dashboard_links, form_of
from tests.localoffer.support.oruk_feed import get

LAST_DAY = date(2027, 5, 5)
EXPIRED = date(2027, 5, 6)
WAS_FULL = "Was full in Nov 2026: ask about spaces"


@pytest.fixture
def swimming(council):
    """A club that was full, and was confirmed, on 3 November 2026."""
    return Service.objects.get(name="Saturday swimming")


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({}, WAS_FULL),
        ({"waiting_as_of": None}, WAS_FULL),
        ({"waiting_open": True}, "Had a waiting list in Nov 2026: ask about the wait"),
        ({"waiting_open": True, "waiting_weeks": None}, ""),
    ],
)
def test_spaces_are_dropped_and_a_wait_becomes_a_warning(swimming, settings, values, expected):
    Service.objects.filter(pk=swimming.pk).update(booking="turn_up", **values)
    swimming.refresh_from_db()
    settings.TODAY = LAST_DAY
    assert not swimming.availability.is_out_of_date
    assert not Service.objects.filter(match_out_of_date(LAST_DAY)).exists()

    settings.TODAY = EXPIRED

    assert present_wait(swimming).summary == expected
    assert get_booking(swimming) == ("" if expected else "turn_up")
    assert not _get_availability_codes(swimming, EXPIRED)
    assert Service.objects.get(match_out_of_date(EXPIRED)) == swimming


def test_public_pages_change_overnight(swimming, client, settings, time_machine):
    settings.TODAY = None
    listing = swimming.get_absolute_url()
    urls = (listing, f"{listing}calendar.ics", "/local-offer/whats-on/", f"{reverse('localoffer:search')}?q=swimming")
    time_machine.move_to(datetime(2027, 5, 5, 22, 50, tzinfo=UTC))
    sync()
    for url in urls:
        assert "with a wait of" in client.get(url).text.replace("\r\n ", ""), url

    assert "Full or waiting list" in client.get("/local-offer/whats-on/").text
    time_machine.move_to(datetime(2027, 5, 5, 23, 10, tzinfo=UTC))
    sync()

    for url in urls:
        shown = client.get(url).text.replace("\r\n ", "")
        assert WAS_FULL in shown, url
        assert "with a wait of" not in shown, url
        assert "Full or waiting list" not in shown, url


def test_api_clients_are_told_once(swimming, client, settings, time_machine):
    swimming.history.update(history_date=datetime(2026, 11, 3, tzinfo=UTC))
    settings.TODAY = EXPIRED
    time_machine.move_to(datetime(2027, 5, 6, 5, tzinfo=UTC))

    call_command("maintain_listings")

    data = get(client, f"/services/{swimming.pk}")
    assert data["send"]["waiting"] == {"as_of": "2026-11-03"}
    assert data["wait_time"] == WAS_FULL
    assert swimming.history.latest().history_date.date() == EXPIRED
    assert data["last_modified"] >= EXPIRED.isoformat()
    assert record_expired_availability(today=EXPIRED) == 0


def test_an_editor_is_prompted_and_only_a_new_answer_is_dated_today(swimming, editor, settings):
    settings.TODAY = EXPIRED
    task = dashboard_links(editor)["1 listing with availability that is out of date"]
    assert "Saturday swimming" in text(page(editor, task))
    url = reverse("service:edit", args=[swimming.pk])

    assert editor.post(url, form_of(editor, url) | {"alert": "Bring a towel."}).status_code == 302
    assert "Out of date. Check with the provider" in editor.get(url).text
    editor.post(url, form_of(editor, url) | {"waiting_weeks": "4"})

    swimming.refresh_from_db()
    assert present_wait(swimming).summary == "Full, with a wait of about 4 weeks (May 2027)"
