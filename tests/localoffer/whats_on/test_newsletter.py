"""Staff copy a What's on list into an email."""

import pytest
from django.core.cache import caches
from django.test import Client

from localoffer.models import Schedule
from tests.localoffer.support.council import TODAY, page, text
from tests.localoffer.support.feeds import run

WHATS_ON = "/local-offer/whats-on/"
EMAIL = "/admin/whats-on/email/"
SHEET = """\
Name,Organisation,Description,Venue,Postcode,Times,Ages,Cost,Type
Rhyme & Sign,Rascals CIC,Songs and signing,Quillon Library,CV6 1AA,Tuesdays 10-11am,0-5,£3,Activity
Youth Night,Rascals CIC,Games,Elm Hall,CV3 4NQ,Every day 6-8pm,13-18,,Activity
"""


@pytest.fixture(autouse=True)
def sheet(directory, signed_in_editor, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    settings.TODAY = TODAY
    settings.SITE_URL = "https://signpost.example"
    path = tmp_path / "directory.csv"
    path.write_text(SHEET)
    run("import_services", str(path), "--accept-suggestions")


def test_the_copy_has_the_filtered_days_names_times_prices_and_links(client):
    whats_on = page(client, WHATS_ON, when="february-half-term", age="4", near="CV6 1AA")

    copy = page(client, whats_on.find("a", string="Copy for email")["href"])

    html = copy.select_one("#email-html")
    plain = copy.select_one("#email-text").text
    link = html.find("a", string="Rhyme & Sign")["href"]
    assert [text(day) for day in html.select("h3")] == ["Tuesday 16 February"]
    assert f"Rhyme & Sign\n10am to 11am. Quillon Library. £3. Up to age 5.\n{link}\n" in plain
    assert link.startswith("https://signpost.example/")
    assert "Your chosen day: Tuesday 16 February" in text(page(Client(), link).main)
    for private in ("1AA", "mile"):
        assert private in str(whats_on.main)
        assert private not in f"{html}{plain}"


def test_the_copy_has_every_page_and_marks_cancellations_and_holidays(client):
    Schedule.objects.filter(opens_at="10:00").update(except_dates=["2026-12-08"])

    copy = page(client, EMAIL, **{"from": "2026-12-01", "to": "2027-01-31"})

    html = copy.select_one("#email-html")
    assert len(html.select("h3")) == 62
    assert text(html).count("Cancelled: Rhyme & Sign") == 1
    assert "Friday 25 December (public holiday: call before you go)" in text(html)
    assert "6pm to 8pm. Elm Hall. Check the price." in text(html)


def test_staff_are_warned_about_dates_and_filters_that_were_not_used(client):
    copy = page(client, EMAIL, **{"from": "2020-01-01", "age": "old"})

    assert len(copy.select(".help-warning")) == 2


def test_only_staff_get_the_link_whoever_fills_the_page_cache(client, settings):
    settings.PAGE_CACHE = True
    caches["pages"].clear()
    visitor = Client()

    for reader in (client, visitor, visitor, client):
        assert ("Copy for email" in reader.get(WHATS_ON).text) == (reader is client)

    assert "hit" in visitor.get(WHATS_ON)["Cache-Status"]
    assert "private" in client.get(WHATS_ON)["Cache-Control"]
    assert visitor.get(EMAIL).status_code == 302
