"""Saving something keeps the day that was shown."""

from datetime import date

import pytest

from localoffer.models import Location, Service
from search.indexing.actions import rebuild
from tests.localoffer.shortlist.support import MY_LIST
from tests.localoffer.support.council import SEARCH, TODAY, page, text
from tests.localoffer.support.feeds import run

PLACES = "/local-offer/places-to-go/"
WHATS_ON = "/local-offer/whats-on/"
SHEET = """\
Name,Organisation,Description,Venue,Postcode,Times,Type
Abbey Park,Parks,Swings for a day out,Abbey Park,CV3 2NQ,Dawn to dusk,Place to go
Hob Common,Parks,Grass for a day out,Hob Common,CV3 3NQ,Always open,Place to go
Elm Garden,Parks,Flowers for a day out,Elm Garden,CV3 4NQ,"Weekends, dawn to dusk",Place to go
Quillon Library,City Libraries,Books for a day out,Quillon Library,CV6 1AA,Tue-Fri 9am-5pm,Place to go
Rhyme Rascals,Rascals CIC,Songs and signing,Quillon Library,CV6 1AA,Tuesdays 10-11am,Activity
"""


@pytest.fixture(autouse=True)
def sheet(directory, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    settings.TODAY = TODAY
    path = tmp_path / "directory.csv"
    path.write_text(SHEET)
    run("import_services", str(path), "--accept-suggestions")


def find_card(soup, name):
    return next(card for card in soup.select(".card") if text(card.a) == name)


def read_saved_calendar(client, element):
    key = element.select_one(".my-list-button__button")["value"]
    return client.get(f"{MY_LIST}calendar.ics", {"ids": key}).text


def get_tab(soup, name):
    return next(link["href"] for link in soup.select(".outing-links a") if text(link) == name)


@pytest.mark.parametrize(
    ("query", "name", "shown", "saved"),
    [
        ("songs", "Rhyme Rascals", "Next: Tuesday 16 February, 10am", "20270216T100000"),
        ("books", "Quillon Library", "Open Tuesday 16 February, 9am to 5pm", "20270216"),
        ("swings", "Abbey Park", "February, dawn to dusk", "2027021"),
    ],
)
def test_a_half_term_search_saves_the_day_on_the_card(client, query, name, shown, saved):
    rebuild()
    card = find_card(page(client, SEARCH, q=f"{query} february half term"), name)

    assert shown in text(card)
    assert any(line.startswith("DTSTART") and saved in line for line in read_saved_calendar(client, card).splitlines())


def test_a_search_with_no_day_saves_the_listing(client):
    rebuild()

    assert "VEVENT" not in read_saved_calendar(client, find_card(page(client, SEARCH, q="songs"), "Rhyme Rascals"))


def test_a_places_own_page_saves_the_chosen_day(client):
    href = find_card(page(client, PLACES, day="2027-02-17"), "Abbey Park").a["href"]
    own_page = page(client, href).main

    assert "Your chosen day: Wednesday 17 February" in text(own_page)
    calendar = read_saved_calendar(client, own_page)
    assert "DTSTART;VALUE=DATE:20270217" in calendar
    assert "Open dawn to dusk" in calendar
    for day in ("2020-01-01", "soon"):
        assert "Your chosen day" not in text(page(client, href.partition("?")[0], day=day))


def test_the_tabs_keep_the_chosen_dates(client):
    days = {"from": "2027-02-15", "to": "2027-02-19"}
    places = page(client, get_tab(page(client, WHATS_ON, **days), "Places to go"))

    assert "15 to 19 February" in text(places.select_one(".results-chosen"))
    assert "Open Tuesday 16 February" in text(find_card(places, "Quillon Library"))
    assert get_tab(places, "What’s on") == f"{WHATS_ON}?from=2027-02-15&to=2027-02-19"
    assert get_tab(page(client, WHATS_ON), "Places to go") == PLACES


def test_hours_in_words_count_as_open(client):
    monday = page(client, PLACES, day="2026-11-30")
    christmas = page(client, PLACES, day=date(2026, 12, 25).isoformat())

    assert "2 places to go" in text(monday.main)
    assert "Open Monday 30 November, dawn to dusk" in text(find_card(monday, "Abbey Park"))
    assert "Open Monday 30 November, all day" in text(find_card(monday, "Hob Common"))
    assert "Open Monday" not in text(find_card(monday, "Elm Garden"))
    assert "1 place to go" in text(christmas.main)
    assert "may differ" not in text(find_card(christmas, "Hob Common"))


def test_a_place_links_to_the_activities_at_its_venue_unless_that_is_confidential(client):
    href = find_card(page(client, PLACES), "Quillon Library").a["href"]
    assert [text(link) for link in page(client, href).select("#hosted a")] == ["Rhyme Rascals"]

    Service.objects.update(is_place_to_go=None)  # as after an import whose suggestions were not accepted
    Service.objects.get(name="Rhyme Rascals").places.update(
        location=Location.objects.create(name="Quillon library", postal_code="CV6 1AA")
    )
    assert [text(link) for link in page(client, href).select("#hosted a")] == ["Rhyme Rascals"]

    Location.objects.filter(name="Quillon library").update(mask_exact_address=True)

    assert not page(client, href).select("#hosted")
