"""Places to go, on a directory that was imported and never edited."""

from datetime import date, datetime, time
from importlib import import_module
from types import SimpleNamespace

import pytest
from django.apps import apps
from django.db import connection
from django.urls import reverse

from localoffer.cards.hours import describe_opening
from localoffer.imports.actions.run import import_services
from localoffer.models import GuideIndexPage, Location, Schedule, Service, ServiceAtLocation, Status
from localoffer.places_to_go.selectors import check_days
from localoffer.schedules.school_calendar import school_calendar
from search.models import Postcode
from signpost.settable_clock import LONDON
from tests.localoffer.support.council import at, page, text, topics
from tests.localoffer.support.editors import form_of
from tests.localoffer.support.feeds import a_service, run
from tests.wording import BANK_HOLIDAY_HOURS

pytestmark = pytest.mark.usefixtures("directory")

PLACES = "/local-offer/places-to-go/"
SHEET = """\
Name,Description,Opening times,Postcode,Cost,Accessibility,Ages
Abbey Park,Swings and a lake.,Dawn to dusk,CV3 2NQ,Free,Step-free access; Changing Places,
Tumbles,An indoor soft play with a cafe.,Every day 9am-6pm,CV6 1AA,£6,Step-free access,0-11
Clock Museum,Three floors of clocks.,Tuesday to Sunday 10am-4pm,CV1 3ES,£4,No wheelchair access,
Colliery Pool,Warm water.,,CV6 2AB,,,
Park Road Clinic,Walk-in care.,Every day 9am-6pm,CV6 3AB,Free,Step-free access,
Museum Lego Club,Build together.,Saturdays 10am-11am,CV6 4AB,Free,Step-free access,
"""
EVERY_DAY = [{"freq": "WEEKLY", "byday": "MO,TU,WE,TH,FR,SA,SU", "opens_at": "09:00", "closes_at": "17:00"}]


@pytest.fixture
def sheet(tmp_path, settings):
    settings.TODAY = date(2026, 11, 24)
    for code, latitude in (("CV61AA", 52.43), ("CV13ES", 52.40), ("CV32NQ", 52.37)):
        Postcode.objects.create(code=code, latitude=latitude, longitude=-1.5)
    path = tmp_path / "directory.csv"
    path.write_text(SHEET)
    run("import_services", str(path), "--accept-suggestions")
    return path


def get_cards(client, **filters):
    return {text(card.a): text(card) for card in page(client, PLACES, **filters).select(".card")}


def get_mapped(client, **filters):
    markers = client.get(f"{PLACES}map.json", filters).json()["markers"]
    return {listing["title"] for marker in markers for listing in marker["listings"]}


def get_menu_link(client):
    return page(client, "/").select_one(".govuk-service-navigation").select_one(f"a[href^='{PLACES}']")


def test_a_spreadsheet_fills_the_page_and_the_menu(client, sheet):
    cards = get_cards(client)
    assert sorted(cards) == ["Abbey Park", "Clock Museum", "Colliery Pool", "Tumbles"]
    assert (
        "CV3 Open today, dawn to dusk Swings and a lake. Free Step-free access Changing Places toilet"
        in cards["Abbey Park"]
    )
    assert "9am to 6pm" in cards["Tumbles"]
    assert get_menu_link(client)["href"] == PLACES


@pytest.mark.parametrize(
    ("query", "is_offered"), [("days out", True), ("wheelchair day out", True), ("how do I appeal", False)]
)
def test_a_search_for_any_outing_offers_the_page(client, sheet, query, is_offered):
    links = page(client, "/local-offer/search/", q=query).select(f".outing-links a[href^='{PLACES}']")

    assert bool(links) == is_offered


def test_a_place_is_labelled_as_one_and_keeps_its_kind(client, editor, sheet):
    museum = Service.objects.get(name="Clock Museum")
    assert text(page(client, museum.get_absolute_url()).select_one(".listing__tags .govuk-tag")) == "Place to go"
    assert "Place to go" in text(page(editor, reverse("service:index"), q="Clock").select_one("table.listing"))
    assert museum.kind in ("service", "activity")


def test_a_search_card_gives_a_places_hours_and_not_its_next_start(client):
    all_day = [EVERY_DAY[0] | {"opens_at": "00:00", "closes_at": "23:59"}]
    park = a_service("Heron Park", service_at_locations=[at("CV6 1AA", 52.4, -1.5)], schedules=all_day)
    import_services([park | {"send": {"kind": "activity"}}], source="feed", accept_suggestions=True)

    card = page(client, "/local-offer/search/", q="heron park").select_one(".card__lead")
    assert text(card) == "Open today, all day"


def test_the_page_starts_with_what_is_open_today(client, sheet):
    Schedule.objects.filter(opens_at="10:00").update(byday="SA")
    Schedule.objects.filter(description="Dawn to dusk").update(description="Hours vary")

    soup = page(client, PLACES)

    assert [text(heading) for heading in soup.select("#results h2, #results h3")] == [
        *("1 place open today", "Tumbles"),
        *("3 other places to go", "Abbey Park", "Clock Museum", "Colliery Pool"),
    ]
    assert not soup.select(".card__type")


def test_each_place_has_its_own_drawing(client, sheet):
    files = {text(card.a): card.img["src"].rpartition("/")[2] for card in page(client, PLACES).select(".card")}
    assert [files[name] for name in sorted(files)] == ["park.svg", "museum.svg", "pool.svg", "soft-play.svg"]


def test_the_upgrade_stores_release_5s_guess():
    cases = {
        "Jump Zone": {"schedules": EVERY_DAY, "attributes": topics("Things to do")},
        "Orchard Retail Park": {},
        "Abbey Park": {},
        "Walk-in Centre": {"schedules": EVERY_DAY},
        "Oak Gardens": {"attributes": topics("Social care")},
        "Hilltop Farm": {"send": {"tier": "specialist"}},
        "Radford Park": {"send": {"kind": "setting"}},
        "Cycling at Coombe Park": {},
        "Memorial Park Tennis": {},
        "Wanderers": {"description": "Trips to the zoo and more."},
    }
    venues = [at("CV6 1AA", 52.4, -1.5)]
    import_services([a_service(name, service_at_locations=venues, **cases[name]) for name in cases], source="feed")
    Service.objects.filter(name="Abbey Park").update(is_place_to_go=False)

    migration = import_module("localoffer.migrations.0062_stored_places_and_drawings")
    migration.store_places(apps, SimpleNamespace(connection=connection))

    for rows in (Service.objects, Service.history):
        assert {row.name for row in rows.filter(is_place_to_go=True)} == {"Jump Zone", "Orchard Retail Park"}


@pytest.mark.everyday
def test_step_free_places_come_nearest_first_then_those_to_check(client, sheet):
    cards = get_cards(client, near="CV6 1AA", access="step_free")
    assert list(cards) == ["Tumbles", "Abbey Park", "Colliery Pool"]
    assert "Step-free access: not known" in cards["Colliery Pool"]
    assert get_mapped(client, access="step_free") == {"Tumbles", "Abbey Park"}


def test_the_other_filters(client, sheet):
    assert list(get_cards(client, cost="free")) == ["Abbey Park", "Colliery Pool"]
    assert list(get_cards(client, near="CV3 2NQ", miles=1)) == ["Abbey Park"]
    assert "Tumbles" not in get_cards(client, age=15)
    assert page(client, PLACES, near="nowhere at all").select(".search-problems")


def test_the_distance_is_to_the_venue_that_has_the_access(client, sheet):
    with_steps = Location.objects.get(postal_code="CV1 3ES")
    ServiceAtLocation.objects.create(service=Service.objects.get(name="Abbey Park"), location=with_steps)
    assert "CV1" in get_cards(client, near="CV1 3ES")["Abbey Park"]
    assert "CV3" in get_cards(client, near="CV1 3ES", access="step_free")["Abbey Park"]


@pytest.mark.release
def test_an_editors_answer_wins_and_survives_an_import(client, editor, sheet):
    for name, before, answer in (("Abbey Park", "place", "service"), ("Museum Lego Club", "activity", "place")):
        url = reverse("service:edit", args=[Service.objects.get(name=name).pk])
        assert form_of(editor, url).get("kind") in (before, [before])
        assert editor.post(url, form_of(editor, url) | {"kind": answer}).status_code == 302
    sheet.write_text(SHEET.replace("Swings", "Slides").replace("Build", "Play"))
    run("import_services", str(sheet), "--accept-suggestions")
    cards = get_cards(client)
    assert "Abbey Park" not in cards
    assert "Play together" in cards["Museum Lego Club"]


@pytest.mark.everyday
def test_a_confidential_venue_is_masked(client, sheet):
    Location.objects.filter(postal_code="CV3 2NQ").update(mask_exact_address=True, name="Rose Cottage")
    Service.objects.filter(name="Abbey Park").update(alert="Come to CV3 2NQ.")
    card = get_cards(client)["Abbey Park"]
    assert "Rose Cottage" not in card
    assert "2NQ" not in card
    assert "Abbey Park" not in get_mapped(client)


def test_a_closed_place_comes_last_and_a_draft_is_left_out(client, sheet):
    Service.objects.filter(name="Abbey Park").update(status=Status.TEMPORARILY_CLOSED)
    Service.objects.filter(name="Tumbles").update(status=Status.INACTIVE, is_place_to_go=True)
    cards = get_cards(client)
    assert list(cards) == ["Clock Museum", "Colliery Pool", "Abbey Park"]
    assert "Temporarily closed" in cards["Abbey Park"]


def test_todays_hours(sheet):
    # The Saturday club's hour is within the museum's day.
    schedules = list(Schedule.objects.filter(opens_at="10:00").order_by("closes_at"))
    for day, hour, expected in (
        (19, 12, "Open today, 10am to 4pm"),
        (19, 17, "Next open tomorrow, 10am to 4pm"),
        (20, 17, "Next open Tuesday 22 December, 10am to 4pm"),
        (25, 12, f"Open today, 10am to 4pm. {BANK_HOLIDAY_HOURS}"),
    ):
        now = datetime(2026, 12, day, hour, tzinfo=LONDON)
        assert describe_opening(schedules, now, school_calendar()) == expected


def test_a_day_leaves_out_what_is_shut_and_puts_unknown_hours_last(client, sheet):
    for day in ("monday", "2027-02-15"):
        assert list(get_cards(client, day=day)) == ["Abbey Park", "Tumbles", "Colliery Pool"]
        assert get_mapped(client, day=day) == {"Abbey Park", "Tumbles"}
    assert "Open Tuesday 16 February, 10am to 4pm" in get_cards(client, day="2027-02-16")["Clock Museum"]


@pytest.mark.parametrize("day", ["someday", "2020-01-01", "9999-12-31"])
def test_a_day_that_cannot_be_used_is_explained(client, sheet, day):
    assert "Showing places for any day" in text(page(client, PLACES, day=day).main)
    assert len(get_cards(client, day=day)) == 4


def test_a_day_that_has_passed_or_is_distant_has_its_year(client, sheet):
    assert "Wednesday 1 January 2020 has passed." in text(page(client, PLACES, day="2020-01-01").main)
    assert "Open Tuesday 15 February 2028" in text(page(client, PLACES, day="2028-02-15").select_one(".results-chosen"))


def test_the_days_on_which_a_place_is_open():
    hours = Schedule(freq="WEEKLY", byday="FR,SA,SU", opens_at=time(10), closes_at=time(16))
    daylight = Schedule(freq="WEEKLY", byday="FR,SA,SU", description="Dawn to dusk")
    saturday, sunday, monday, christmas = (date(2026, 12, day) for day in (19, 20, 21, 25))
    days = [saturday, sunday, monday, christmas]
    evening = datetime.combine(saturday, time(17), LONDON)

    def check(*schedules):
        return list(check_days(schedules, days, evening, school_calendar()).values())

    assert check(hours) == [False, True, False, None]
    assert check(daylight) == [True, True, False, None]
    assert check(hours, Schedule(description="Ring for weekday times")) == [None, True, None, None]
    assert check() == [None] * 4


def test_a_postcode_is_not_cached_or_passed_on(client, sheet, settings):
    settings.PAGE_CACHE = True
    client.get(PLACES, {"near": "CV5 6FB"})
    response = client.get(PLACES, {"near": "CV5 6FB"})
    assert "Cache-Status" not in response
    assert response["Referrer-Policy"] == "same-origin"
    assert "geolocation=(self)" in response["Permissions-Policy"]


def test_an_empty_directory_offers_other_ideas(client):
    soup = page(client, PLACES)
    assert "Tell us about a place" in text(soup.main)
    assert not soup.select("#filters")
    assert get_menu_link(client) is None


def test_an_editors_page_keeps_the_url(client, sheet):
    own = GuideIndexPage.objects.get()
    own.slug = "places-to-go"
    own.save()
    assert text(page(client, PLACES).h1) == own.title
    assert page(client, get_menu_link(client)["href"]).select(".card")
