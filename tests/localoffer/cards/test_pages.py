"""A listing's card says the same on search, Places to go, What's on, the home page and My list."""

from datetime import datetime
from uuid import uuid4

import pytest
from django.urls import reverse

import search.indexing.actions
from localoffer.cards.card import Tag
from localoffer.cards.sessions import present_session
from localoffer.imports.actions.run import import_services
from localoffer.listings.cards import describe_venue
from localoffer.listings.facets import VenueAccess
from localoffer.listings.sessions import ListingSession
from localoffer.models import AccessFact, Booking, Location, Schedule, Service
from localoffer.schedules.session_keys import SessionKey
from signpost.settable_clock import LONDON
from tests.localoffer.shortlist.support import MY_LIST, get_listing_id, press_button
from tests.localoffer.support.council import SEARCH, access_term, at, club, key, page, text
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("council")

PLACES = "/local-offer/places-to-go/"
WHATS_ON = "/local-offer/whats-on/"


def get_card(client, title, address, **parameters):
    cards = page(client, address, **parameters).select(".card")
    return next(card for card in cards if text(card.select_one(".card__title")) == title)


def hours(days, opens_at, closes_at):
    return {"id": key(f"{days} {opens_at}"), "freq": "WEEKLY", "byday": days, "opens_at": opens_at, "closes_at": closes_at}  # fmt: skip


def add_museum(*venues, schedules=()):
    museum = a_service("Clock Museum", service_at_locations=list(venues), schedules=list(schedules))
    import_services([museum], source="museum")
    Service.objects.filter(name="Clock Museum").update(is_place_to_go=True, booking=Booking.TURN_UP)
    search.indexing.actions.rebuild()


def test_a_place_has_the_same_card_in_search_and_places_to_go(client):
    add_museum(at("CV6 1AA", 52.4, -1.5, "Clock Museum"), schedules=[hours("TH,FR", "10:00", "16:00")])
    venue = Location.objects.get(name="Clock Museum")
    AccessFact.objects.create(location=venue, point=access_term("step_free"), answer="yes")
    search.indexing.actions.rebuild()

    found = text(get_card(client, "Clock Museum", SEARCH, q="clock museum"))

    assert found.replace("Place to go ", "") == text(get_card(client, "Clock Museum", PLACES))
    assert "Place to go Hall Street Next open Thursday 26 November, 10am to 4pm" in found
    assert "Just turn up Step-free access" in found
    press_button(client, "add", get_listing_id("Clock Museum"))
    assert "Next open Thursday 26 November, 10am to 4pm" in text(get_card(client, "Clock Museum", MY_LIST))
    assert "Next open" not in text(get_card(client, "Clock Museum", f"{MY_LIST}offline/"))


def test_a_search_gives_the_hours_of_its_venue_and_day(client):
    near = at("CV6 1AA", 52.428, -1.508, "North Wing") | {"schedules": [hours("TH,SA", "10:00", "16:00")]}
    far = at("CV1 5LP", 52.35, -1.505, "South Wing") | {"schedules": [hours("SA", "08:00", "09:00")]}
    add_museum(near, far)

    card = get_card(client, "Clock Museum", SEARCH, q="clock museum on saturday", near="CV6 1AA")

    assert "North Wing and 1 other venue Open Saturday 28 November, 10am to 4pm" in text(card)


def test_an_all_day_activity_does_not_start_at_midnight(client):
    trail = a_service("Owl trail", send={"kind": "activity"}, schedules=[hours("SA", "00:00", "23:59")])
    import_services([trail], source="trail")
    search.indexing.actions.rebuild()

    assert text(get_card(client, "Owl trail", SEARCH, q="owl").select_one(".card__lead")) == "Every Saturday, all day"


@pytest.mark.parametrize("address", [f"{SEARCH}?q=saturday", WHATS_ON, "/", MY_LIST])
def test_an_activity_has_its_picture_venue_booking_and_wait(client, address):
    Service.objects.filter(name="Saturday swimming").update(booking=Booking.BOOK_FIRST)
    search.indexing.actions.rebuild()
    press_button(client, "add", get_listing_id("Saturday swimming"))

    card = get_card(client, "Saturday swimming", address)

    assert card.img["src"].endswith("/pool.svg")
    assert text(card.select_one(".card__summary")).startswith("Swimming for disabled children.")
    assert "Quill Pool" in text(card)
    assert text(card.select_one(".card__tags")) == "Full, with a wait of about 3 months (Nov 2026) Book first"


def test_a_facility_that_was_asked_for_shows_as_not_known(client):
    card = get_card(client, "Saturday swimming", SEARCH, q="swimming with a hoist")

    assert text(card.select_one(".badge--unknown")) == "Hoist: not known"
    assert text(card).count("Hoist") == 1
    assert text(card.find_previous("h2", class_="govuk-heading-m")) == "Check before you go"
    assert "Hoist" not in text(get_card(client, "Saturday swimming", SEARCH, q="swimming"))


def give_access(venue, *codes):
    for code in codes:
        AccessFact.objects.create(location=Location.objects.get(name=venue), point=access_term(code), answer="yes")


def get_badges(card):
    return [text(badge) for badge in card.select(".card__foot .govuk-tag, .badge")]


def test_a_card_has_three_tags_in_all_and_keeps_warnings_and_what_was_asked_for(client):
    add_museum(at("CV6 1AA", 52.4, -1.5, "Clock Museum"))
    give_access("Clock Museum", "step_free", "changing_places", "low_sensory_times", "secure_site", "hoist")
    Service.objects.filter(name="Clock Museum").update(maximum_age=10)

    def badges(**filters):
        return get_badges(get_card(client, "Clock Museum", PLACES, **filters))

    assert badges(access="hoist") == ["Just turn up", "Hoist", "Step-free access"]
    assert badges(access="hoist", age="7 and 13") == ["Just turn up", "Suits only some of the ages", "Hoist"]
    many = badges(access=["step_free", "changing_places", "hoist", "lift"])
    assert many == ["Step-free access", "Changing Places toilet", "Lift: not known"]


def test_a_booking_status_with_no_room_becomes_a_fact():
    access = VenueAccess(yes=frozenset({"hoist", "lift", "step_free"}))
    session = a_session(booking=Booking.BOOK_FIRST, is_full=True, availability="Currently full", venue_access=access)

    card = present_session(session, asked_access=["hoist", "lift"])

    assert card.tags == (Tag("Currently full", "red"),)
    assert {badge.name for badge in card.badges} == {"Hoist", "Lift"}
    assert "Book first" in card.facts


def test_whats_on_shows_the_access_of_a_sessions_venue(client):
    import_services([club("Judo", "SA")], source="judo")
    give_access("Judo hall", "step_free", "hoist")

    assert get_badges(get_card(client, "Judo", WHATS_ON)) == ["Step-free access"]
    assert get_badges(get_card(client, "Judo", WHATS_ON, access="hoist")) == ["Hoist", "Step-free access"]
    assert get_badges(get_card(client, "Judo", WHATS_ON, access="lift")) == ["Lift: not known", "Step-free access"]


@pytest.mark.parametrize("address", [f"{PLACES}?day=saturday", f"{SEARCH}?q=clock+museum+on+saturday"])
def test_a_place_added_for_a_day_keeps_that_day(client, address):
    add_museum(at("CV6 1AA", 52.4, -1.5, "North Wing"), schedules=[hours("TH,SA", "10:00", "16:00")])
    press_button(client, "add", get_card(client, "Clock Museum", address).button["value"])

    assert "On my list" in text(get_card(client, "Clock Museum", address))
    shared = page(client, MY_LIST).select_one("#share-link")["value"]
    for copy in (MY_LIST, shared, f"{MY_LIST}offline/"):
        card = get_card(client, "Clock Museum", copy)
        assert text(card.find_previous(class_="saved-day")) == "Saturday 28 November"
        assert text(card.select_one(".card__lead")) == "Open 10am to 4pm"
    calendar = client.get(shared.replace(MY_LIST, reverse("localoffer:my-list-calendar"))).text
    for line in ("DTSTART;VALUE=DATE:20261128", "DESCRIPTION:Open 10am to 4pm", "LOCATION:North Wing"):
        assert line in calendar

    Schedule.objects.filter(service__name="Clock Museum").update(byday="TH")
    assert "no longer listed for this day" in text(get_card(client, "Clock Museum", MY_LIST))


@pytest.mark.everyday
def test_a_place_with_unknown_hours_keeps_its_day_too(client):
    add_museum(at("CV6 1AA", 52.4, -1.5))
    press_button(client, "add", get_card(client, "Clock Museum", PLACES, day="saturday").button["value"])

    card = get_card(client, "Clock Museum", MY_LIST)

    assert text(card.find_previous(class_="saved-day")) == "Saturday 28 November"
    assert text(card.select_one(".card__lead")) == "Check opening times before you go"


@pytest.mark.parametrize("day", ["", "2028-06-01"])
def test_a_place_is_saved_alone_without_a_day_that_the_cookie_can_keep(client, day):
    add_museum(at("CV6 1AA", 52.4, -1.5), schedules=[hours("MO,TU,WE,TH,FR,SA,SU", "00:00", "23:59")])

    assert get_card(client, "Clock Museum", PLACES, day=day).button["value"] == get_listing_id("Clock Museum")


def a_session(**values):
    return ListingSession(datetime(2026, 11, 28, 10, tzinfo=LONDON), None, "Judo", "/judo/", **values)


def test_nobody_is_told_to_turn_up_to_a_full_session():
    session = a_session(booking=Booking.TURN_UP, is_full=True, availability="Currently full")

    assert present_session(session).tags == (Tag("Currently full", "red"),)


def test_a_cancelled_session_says_only_that():
    key = SessionKey.for_session(uuid4(), a_session().starts, None, "ab12")

    card = present_session(a_session(booking=Booking.BOOK_FIRST, is_cancelled=True, key=key))

    assert (card.is_cancelled, card.tags, card.list_id) == (True, (Tag("Cancelled", "red"),), "")


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("values", "expected"),
    [
        ({"name": "Moat House", "address_1": "2 Mill Road, Wood End"}, "Moat House, Wood End"),
        ({"name": "Moat House", "city": "Atherstone"}, "Moat House, Atherstone"),
        ({"name": "Scout Hut, Mill Lane, Coventry"}, "Scout Hut"),
        ({"name": "Clock Museum", "address_1": "Unit 4, 12 Mill Road"}, "Mill Road"),
        ({"name": "Clock Museum"}, "CV2"),
        ({"name": "Refuge", "address_1": "2 Mill Road, Wood End", "mask_exact_address": True}, "CV2"),
    ],
)
def test_a_venue_is_named_unless_it_is_confidential(values, expected):
    location = Location(**{"city": "Coventry", "postal_code": "CV2 1AA", **values})

    assert describe_venue(location, "The Clock Museum") == expected


def test_a_place_says_if_it_suits_only_one_child(client):
    add_museum(at("CV6 1AA", 52.4, -1.5))
    Service.objects.filter(name="Clock Museum").update(maximum_age=10)

    assert "Suits only some" in text(get_card(client, "Clock Museum", PLACES, age="7 and 13"))
    assert "Suits only some" not in text(get_card(client, "Clock Museum", PLACES, age="7 and 9"))
