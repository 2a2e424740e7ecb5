"""What a day of What's on shows besides its sessions, and the printout of a whole period."""

from datetime import datetime, time

import pytest

from localoffer.imports.actions.run import import_services
from localoffer.models import AccessFact, Answer, Booking, CostOption, Location, Phone, Schedule, Service
from localoffer.whats_on.presenters import PAGE_SIZE
from signpost import settable_clock
from tests.localoffer.support.council import TODAY, access_term, club, page, text

pytestmark = pytest.mark.usefixtures("council")

WHATS_ON = "/local-offer/whats-on/"
EVERY_DAY = "MO,TU,WE,TH,FR,SA,SU"
HALF_TERM = {"from": "2027-02-15", "to": "2027-02-19"}


def get_day(soup, day):
    return soup.find(id=f"day-{day}").parent


def names(element):
    return [text(title) for title in element.select(".card__title")]


def add_places(*places):
    import_services([club(name, days, "09:00", "17:00") for name, days in places], source="places")
    Service.objects.filter(source="places").update(is_place_to_go=True)


def answer(venue, code, value):
    AccessFact.objects.create(location=Location.objects.get(name=venue), point=access_term(code), answer=value)


def test_each_day_names_the_places_that_are_open(client):
    add_places(("Farm", EVERY_DAY), ("Lido", "WE,TH,FR,SA,SU"), ("Museum", EVERY_DAY), ("Park", EVERY_DAY))

    soup = page(client, WHATS_ON, near="CV6 1AA", **{"from": "2027-02-16", "to": "2027-02-20"})

    tuesday = get_day(soup, "2027-02-16").select_one(".also-open")
    assert text(tuesday) == "Open: Farm , Museum and 1 more on Tuesday 16 February"
    assert text(get_day(soup, "2027-02-20").select_one(".also-open")).startswith("Also open: Farm , Lido and 2 more")
    places = page(client, tuesday.select("a")[-1]["href"])
    assert names(places) == ["Farm", "Museum", "Park"]
    assert places.select_one("#near")["value"] == "CV6 1AA"


@pytest.mark.parametrize("near", ["", "CV6 1AA"])
def test_the_open_places_take_turns_to_be_named(client, near):
    places = ("Farm", "Lido", "Museum", "Park", "Zoo")
    add_places(*((name, EVERY_DAY) for name in places))

    lines = page(client, WHATS_ON, near=near, **HALF_TERM).select(".also-open")

    named = [text(link) for line in lines for link in line.select("a")[:2]]
    assert sorted(named) == sorted(places * 2)


def test_an_open_place_must_pass_the_filters_and_is_not_named_twice(client):
    add_places(("Farm", EVERY_DAY), ("Museum", EVERY_DAY), ("Weekend railway", "SA,SU"))
    Schedule.objects.filter(byday="SA,SU").update(purpose="session")
    answer("Farm hall", "hoist", Answer.YES)
    answer("Weekend railway hall", "hoist", Answer.YES)

    saturday = get_day(page(client, WHATS_ON, access="hoist"), "2026-11-28")

    assert "Weekend railway" in names(saturday)
    assert text(saturday.select_one(".also-open")) == "Also open: Farm"


def test_a_place_is_named_today_only_until_it_closes(client, monkeypatch):
    add_places(("Farm", EVERY_DAY))

    for hour, is_named in ((12, True), (16, True), (17, False)):
        monkeypatch.setattr(
            settable_clock, "now", lambda hour=hour: datetime.combine(TODAY, time(hour), settable_clock.LONDON)
        )

        assert bool(page(client, WHATS_ON, when="today").select(".also-open")) == is_named


@pytest.mark.everyday
def test_an_open_places_name_is_masked(client):
    add_places(("Farm", EVERY_DAY))
    Location.objects.filter(name="Farm hall").update(mask_exact_address=True, address_1="1 Quiet Road")
    Service.objects.filter(name="Farm").update(name="Farm at 1 Quiet Road")

    assert "Farm at (address kept secret)" in text(page(client, WHATS_ON).select_one(".also-open"))


def test_a_day_without_sessions_is_on_the_page_of_the_day_before(client):
    add_places(("Farm", EVERY_DAY))
    import_services([club(f"Club {number}", "WE") for number in range(PAGE_SIZE + 1)], source="clubs")

    first, second = (page(client, WHATS_ON, page=number, **HALF_TERM).select(".day h3") for number in (1, 2))

    assert [day["id"][-2:] for day in first] == ["15", "16", "17"]
    assert [day["id"][-2:] for day in second] == ["17", "18", "19"]


def test_a_cancelled_session_is_shown_as_cancelled(client):
    Schedule.objects.update(except_dates=["2026-11-28"])

    soup = page(client, WHATS_ON)

    [card] = get_day(soup, "2026-11-28").select(".card")
    assert "Cancelled" in text(card)
    assert card.find_parent("details") is None
    assert card.button is None
    assert "We could not find any sessions" in text(soup.main)


def test_a_replacement_hides_the_session_that_it_replaces(client):
    Schedule.objects.update(except_dates=["2026-11-28"])
    usual = Schedule.objects.get()
    times = {"opens_at": usual.opens_at, "closes_at": "11:00"}
    Schedule.objects.create(service=usual.service, valid_from="2026-11-28", valid_to="2026-11-28", **times)

    [card] = get_day(page(client, WHATS_ON), "2026-11-28").select(".card")

    assert "10am to 11am" in text(card)


@pytest.mark.parametrize(
    ("filters", "unknown"), [({"access": "hoist"}, "Hoist"), ({"cost": "free"}, "Price")], ids=["access", "cost"]
)
def test_a_session_with_an_unknown_fact_is_under_check_before_you_go(client, filters, unknown):
    import_services([club(name, "FR") for name in ("Has it", "Lacks it", "Unknown")], source="clubs")
    for name, value, amount in [("Has it", Answer.YES, 0), ("Lacks it", Answer.NO, 5)]:
        answer(f"{name} hall", "hoist", value)
        CostOption.objects.create(service=Service.objects.get(name=name), amount=amount)

    friday = get_day(page(client, WHATS_ON, **filters), "2026-11-27")

    assert names(friday) == ["Has it", "Unknown"]
    assert text(friday.summary).startswith("Check before you go (1)")
    assert names(friday.details) == ["Unknown"]
    assert unknown in text(friday.details.select_one(".badge--unknown"))


def test_a_facility_that_is_partly_there_says_so(client):
    answer("Quill Pool", "hoist", Answer.PARTLY)

    saturday = get_day(page(client, WHATS_ON, access="hoist"), "2026-11-28")

    assert "Hoist: partly" in text(saturday.details)


def test_the_printout_has_every_date_and_each_activity_once(client):
    camps = [club(f"Camp {number}", "MO,TU,WE,TH,FR", "09:00", "15:00") for number in range(15)]
    import_services([*camps, club("Friday disco", "FR", "18:00", "20:00")], source="clubs")
    Service.objects.update(booking=Booking.BOOK_FIRST)
    Service.objects.filter(name="Camp 1").update(waiting_open=False)
    answer("Camp 0 hall", "step_free", Answer.YES)
    camp = Service.objects.get(name="Camp 0")
    Phone.objects.create(service=camp, number="01632 960123")
    Schedule.objects.filter(service_at_location__service=camp).update(except_dates=["2027-02-18"])
    first_page = page(client, WHATS_ON, near="CV6 1AA", **HALF_TERM)
    assert "This is page 1 of 2" in text(first_page.select_one("#results > .print-only"))

    printout = page(client, first_page.find("a", string="Print all these dates")["href"])

    activities = {text(each.h3): text(each) for each in printout.select(".printed-activity")}
    assert len(printout.select(".printed-activity")) == len(activities) == 16
    assert "Mon 15 Feb to Wed 17 Feb and Fri 19 Feb, 9am to 3pm." in activities["Camp 0"]
    assert activities["Camp 0"].count("Camp 0 hall, 1 Hall Street") == 1
    assert "Book first. Step-free access." in activities["Camp 0"]
    assert text(printout.find("h2", string="Full or waiting list").find_next("h3")) == "Camp 1"
    assert "Cancelled: Thu 18 Feb" in activities["Camp 0"]
    assert "Call 01632 960123" in activities["Camp 0"]
    assert "/local-offer/services/friday-disco/" in activities["Friday disco"]
    assert "Filters: Near CV6." in text(printout.main)
