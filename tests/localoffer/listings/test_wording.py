"""Standard sentences suit the listing, on its page, on paper and in a calendar."""

import pytest
from icalendar import Calendar

from localoffer.imports.actions.run import import_services
from localoffer.listings.presenters.wording import choose_wording, describe_ages
from localoffer.models import Location, Organization, Sector, Service
from tests.localoffer.support.council import at, key, page, text
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("directory")

OPEN = {"diagnosis": "not_needed", "plan": "not_needed", "carer": "not_needed"}


def publish(*, days="SA", venues=("Quill Hall",), **send):
    listing = a_service(
        "Sunbeams",
        organization={"id": key("provider"), "name": "Provider"},
        schedules=[{"id": key("times"), "freq": "WEEKLY", "byday": days, "opens_at": "10:00"}],
        service_at_locations=[at("CV6 1AA", 52.428, -1.508, name) for name in venues],
        send=send,
    )
    import_services([listing], source="test")
    return Service.objects.get().get_absolute_url()


def first_event(client, url):
    return Calendar.from_ical(client.get(f"{url}calendar.ics").content).walk("VEVENT")[0]


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        (OPEN | {"name": "Dyslexia assessments", "tier": "specialist"}, ""),
        (OPEN | {"kind": "helpline", "tier": "universal"}, ""),
        (OPEN, "You do not need a diagnosis or an EHC plan."),
        ({"kind": "helpline", "diagnosis": "needed"}, "You need a diagnosis."),
        ({"tier": "universal"}, "You do not need an assessment."),
        ({"tier": "specialist"}, "This is a specialist service."),
        ({"tier": "specialist", "short_break": True}, "You need an assessment first."),
        ({"kind": "setting", "tier": "specialist", "plan": "needed"}, "You need an EHC plan."),
        ({"kind": "activity", "carer": "not_needed"}, "A parent or carer does not need to stay."),
        ({"kind": "activity", "carer": "not_needed", "delivery": ["online"]}, ""),
    ],
)
def test_conditions(values, expected):
    assert choose_wording(Service(**values)).conditions == expected


@pytest.mark.parametrize(
    ("kind", "referral", "expected"),
    [
        ("helpline", ["self", "school"], "You do not need a referral."),
        ("setting", ["self", "school"], ""),
        ("service", ["self", "school"], "You can refer yourself, or ask your school."),
        ("service", ["gp", "any_professional"], "You need a referral from a professional who knows you, such as a GP."),
        ("service", [], ""),
    ],
)
def test_referral(kind, referral, expected):
    assert choose_wording(Service(kind=kind, tier="targeted", referral=referral)).referral == expected


@pytest.mark.parametrize(
    ("values", "has_dates"),
    [
        ({}, True),
        ({"days": "MO,TU,WE,TH,FR"}, False),
        ({"referral": ["gp"]}, False),
        ({"waiting": {"open": True, "weeks": 104}}, False),
        ({"kind": "helpline"}, False),
    ],
)
def test_opening_hours_are_not_offered_as_dates(client, values, has_dates):
    assert bool(page(client, publish(**values)).select("a[href^='webcal:']")) == has_dates


def test_service_about_danger_sends_nobody_to_ask_for_a_referral(client):
    url = publish(tier="specialist", referral=["self", "school"])
    Service.objects.update(is_about_danger=True)

    assert "call 999. You do not need a referral." in text(page(client, url).select_one(".listing__contact"))


def test_council_helpline_has_no_text_meant_for_a_club(client):
    for_a_club = ("recommend", "Questions to ask", "Spaces available")
    club = text(page(client, publish(kind="activity", waiting={"open": True})).main)
    assert all(words in club for words in for_a_club)
    url = publish(kind="helpline", waiting={"open": True})
    Organization.objects.update(sector=Sector.COUNCIL)

    shown = text(page(client, url).main)

    assert [words for words in for_a_club if words in shown] == []


def test_my_list_and_print_packs_say_what_a_family_needs_first(client):
    publish(referral=["gp"], plan="needed")

    for url in (f"/local-offer/my-list/?ids={Service.objects.get().pk}", "/local-offer/print/?age=7"):
        shown = text(page(client, url))
        assert "You need a referral from a GP." in shown
        assert "You need an EHC plan." in shown


def test_calendar_entry_has_the_public_address_and_a_link(client, settings):
    url = publish()
    event = first_event(client, url)
    assert event["location"] == "Quill Hall, 1 Hall Street, Coventry, CV6 1AA"
    assert event["description"].endswith(settings.SITE_URL + url)

    Location.objects.update(mask_exact_address=True)

    assert first_event(client, url)["location"] == "Coventry, CV6 (ask the provider for the address)"


def test_calendar_entry_at_several_venues_lists_their_addresses(client):
    event = first_event(client, publish(venues=("North Hall", "South Hall")))

    assert "location" not in event
    assert event["description"].count("1 Hall Street") == 2


@pytest.mark.parametrize(
    ("is_place", "lowest", "highest", "expected"),
    [
        (True, 0, 25, "All ages"),
        (True, None, 99, "All ages"),
        (True, 0, 12, "Up to age 12"),
        (True, 8, 25, "Ages 8 to 25"),
        (True, None, None, ""),
        (False, 0, 25, "Up to age 25"),
    ],
)
def test_the_local_offers_own_age_range_is_no_limit_for_a_place(is_place, lowest, highest, expected):
    assert describe_ages(Service(is_place_to_go=is_place, minimum_age=lowest, maximum_age=highest)) == expected


def test_an_empty_calendar_has_a_component_but_no_event(client):
    url = publish()
    Service.objects.update(status="inactive")

    calendar = Calendar.from_ical(client.get(f"{url}calendar.ics").content)

    assert [component.name for component in calendar.subcomponents] == ["VTIMEZONE"]


def test_calendar_links_suit_each_phone(client, settings):
    settings.SITE_URL = "https://send.example.org"
    url = publish(kind="activity")

    links = page(client, url).select_one(".calendar-links")

    assert "iPhone" in text(links.select_one("a[href^='webcal:']"))
    assert "Android" in text(links)
    assert f"https://send.example.org{url}calendar.ics" in text(links)
