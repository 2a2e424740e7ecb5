"""Saving something keeps the day that was shown."""

from datetime import date, timedelta

import pytest
from django.test import Client

from localoffer.models import Location, Schedule, Service
from search.indexing.actions import rebuild
from tests.localoffer.shortlist.support import MY_LIST, SAME_ORIGIN, get_listing_id, press_button
from tests.localoffer.support.council import SEARCH, TODAY, page, text
from tests.localoffer.support.feeds import run
from tests.wording import BANK_HOLIDAY_HOURS, HAS_CHANGED

PLACES = "/local-offer/places-to-go/"
WHATS_ON = "/local-offer/whats-on/"
SHEET = """\
Name,Organisation,Description,Venue,Postcode,Times,Type
Abbey Park,Parks,Swings for a day out,Abbey Park,CV3 2NQ,Dawn to dusk,Place to go
Hob Common,Parks,Grass for a day out,Hob Common,CV3 3NQ,Always open,Place to go
Elm Garden,Parks,Flowers for a day out,Elm Garden,CV3 4NQ,"Weekends, dawn to dusk",Place to go
Quillon Library,City Libraries,Books for a day out,Quillon Library,CV6 1AA,Tue-Fri 9am-5pm,Place to go
Rhyme Rascals,Rascals CIC,Songs and signing,Quillon Library,CV6 1AA,Tuesdays 10-11am,Activity
Lantern Fair,Rascals CIC,Lanterns and stalls,Abbey Park,CV3 2NQ,5 December 2026 2-4pm,Event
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


def press(client, element):
    form = element.select_one(".my-list-button")
    return client.post(form["action"], {"ids": form.button["value"]}, **SAME_ORIGIN)


def find_date(soup, day):
    return next(line for line in soup.select(".listing__date") if day in text(line))


def open_half_term_session(client):
    whats_on = page(client, WHATS_ON, when="february-half-term")
    return find_card(whats_on, "Rhyme Rascals").a["href"]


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


def test_a_session_opened_from_whats_on_is_saved_for_that_day(client):
    href = open_half_term_session(client)
    own_page = page(client, href)
    assert "Your chosen day: Tuesday 16 February, 10am to 11am" in text(own_page.main)
    assert own_page.select_one("[property='og:title']")["content"] == "Rhyme Rascals"
    ids = [element["id"] for element in own_page.select("[id]")]
    assert len(ids) == len(set(ids))

    press(client, own_page.main)

    my_list = page(client, MY_LIST)
    assert [text(day) for day in my_list.select(".saved-day")] == ["Tuesday 16 February"]
    assert find_card(my_list, "Rhyme Rascals").a["href"] == href
    assert page(client, href).select(".listing__actions .my-list-button__button--on")
    assert page(client, WHATS_ON, when="february-half-term").select(".my-list-button__button--on")


def test_a_session_opened_from_search_or_an_old_address_keeps_its_day(client):
    rebuild()
    href = find_card(page(client, SEARCH, q="songs february half term"), "Rhyme Rascals").a["href"]
    listing = Service.objects.get(name="Rhyme Rascals")
    listing.name = "Singing Rascals"
    listing.slug = ""
    listing.save()
    assert client.get(href).status_code == 301

    assert "Your chosen day: Tuesday 16 February" in text(page(client, href).main)


@pytest.mark.parametrize(
    ("change", "said", "saved"),
    [
        ({"opens_at": "09:00"}, "The time has changed. You chose 10am to 11am", "DTSTART:20270216T090000Z"),
        ({"except_dates": ["2027-02-16"]}, "This session is cancelled", "BEGIN:VTIMEZONE"),
        ({"byday": "WE"}, "This is no longer listed for this day", "BEGIN:VTIMEZONE"),
    ],
)
def test_an_old_link_says_what_became_of_its_session(client, change, said, saved):
    href = open_half_term_session(client)
    Schedule.objects.filter(opens_at="10:00").update(**change)

    own_page = page(client, href).main

    assert said in text(own_page.select_one(".listing__chosen"))
    assert saved in read_saved_calendar(client, own_page)


@pytest.mark.parametrize(
    "session",
    ["", "soon", "20200107T10001100_ab12", "20270230T1000_ab12", "99991231T23000100_ab12", "20270216T0000_visit"],
)
def test_a_past_or_impossible_session_is_ignored(client, session):
    href = open_half_term_session(client).partition("?")[0]

    assert not page(client, href, session=session).select(".listing__chosen")


@pytest.mark.parametrize("is_confidential", [False, True])
def test_each_date_on_a_listings_page_can_be_saved(client, is_confidential):
    Location.objects.filter(name="Quillon Library").update(mask_exact_address=is_confidential)
    href = open_half_term_session(client).partition("?")[0]

    for day in ("Next:", "15 December"):
        press(client, find_date(page(client, href), day))

    my_list = page(client, MY_LIST)
    assert len(my_list.select(".saved-day")) == 2
    assert HAS_CHANGED not in text(my_list.select_one(".cards"))
    line = find_date(page(client, href), "15 December")
    assert "On my list" in text(line)
    assert line.find_parent("details").has_attr("open")


def test_a_listing_with_a_saved_date_shows_as_saved_to_that_visitor_only(client):
    rebuild()
    press(client, page(client, open_half_term_session(client)).main)

    card = find_card(page(client, SEARCH, q="songs"), "Rhyme Rascals")

    assert "On my list for Tuesday 16 February" in text(card)
    assert "On my list for Tuesday 16 February" in text(page(client, card.a["href"]).select_one(".listing__actions"))
    assert "On my list" not in text(page(Client(), SEARCH, q="songs").main)
    press(client, card)
    assert "Nothing is on your list yet" in text(page(client, MY_LIST).main)


def test_a_one_off_event_saved_without_its_date_reaches_the_calendar_file(client):
    for name in ("Lantern Fair", "Rhyme Rascals", "Abbey Park"):
        press_button(client, "add", get_listing_id(name))

    my_list = page(client, MY_LIST)

    assert len(my_list.select(".card")) == 3
    calendar = client.get(my_list.find("a", string="download the dates")["href"]).text
    assert calendar.count("BEGIN:VEVENT") == 1
    assert "DTSTART:20261205T140000Z" in calendar


def test_a_club_with_one_date_and_other_times_is_saved_without_a_date(client):
    Schedule.objects.create(service=Service.objects.get(name="Lantern Fair"), description="Most weeks, by arrangement")

    press_button(client, "add", get_listing_id("Lantern Fair"))

    assert not page(client, MY_LIST).select(".saved-day")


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
    assert BANK_HOLIDAY_HOURS not in text(find_card(christmas, "Hob Common"))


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


def test_a_place_stops_linking_to_an_event_the_day_after_it_ends(client, settings):
    href = find_card(page(client, PLACES), "Quillon Library").a["href"]
    Service.objects.filter(name="Rhyme Rascals").update(kind="event")
    Schedule.objects.of_services(Service.objects.filter(name="Rhyme Rascals")).update(valid_to=settings.TODAY)
    assert [text(link) for link in page(client, href).select("#hosted a")] == ["Rhyme Rascals"]

    settings.TODAY += timedelta(days=1)

    assert not page(client, href).select("#hosted")
