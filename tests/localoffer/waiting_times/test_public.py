"""The Waiting times page, and the same waits in guides and search."""

from datetime import date, timedelta
from unittest import mock

import pytest

import search.indexing.actions
from governance.indicators.actions import create_default_indicators
from governance.indicators.defaults import EHC_PLANS_WITHIN_20_WEEKS
from governance.models import Indicator, Reading
from localoffer.imports.actions.run import import_services
from localoffer.models import GuideIndexPage, GuidePage, GuideService, Service
from localoffer.waiting_times.guides import get_guide_waits
from tests.factories.governance import BY
from tests.localoffer.support.council import TODAY, needs, page, text, topics
from tests.localoffer.support.feeds import a_service

URL = "/local-offer/waiting-times/"
TEAM = "Neurodevelopmental team"
QUESTION = "how long is the wait for an autism assessment"
GUIDANCE = "National guidance says an autism assessment should start within **3 months**."
DEADLINE = "You must appeal about an autism assessment within **2 months**."


def waiting(weeks, days_ago=10):
    as_of = TODAY - timedelta(days=days_ago)
    return {"kind": "service", "waiting": {"open": True, "weeks": weeks, "as_of": as_of.isoformat()}}


@pytest.fixture
def services(directory, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    settings.TODAY = TODAY
    listings = [
        a_service(
            TEAM,
            description="We do autism assessments.",
            attributes=needs("Autism"),
            send=waiting(104) | {"referral": ["gp"]},
        ),
        a_service("Adult autism assessment", minimum_age=18, send=waiting(90)),
        a_service("Speech therapy", send=waiting(18, days_ago=200)),
        a_service("Physiotherapy", send={"kind": "service"}),
        a_service("Help with DLA forms", send=waiting(3)),
        a_service("Swimming lessons", send=waiting(14) | {"kind": "activity"}),
        a_service("Lego club", attributes=topics("Things to do"), send=waiting(4)),
    ]
    assert import_services(listings, source="test").refused == 0
    Service.objects.filter(name=TEAM).update(waiting_meanwhile="Call our <b> line.")
    search.indexing.actions.rebuild()


def add_guide(section, chosen=()):
    guide = GuidePage(title="Autism assessment", summary="How to ask.", body=f"## How long it takes\n\n{section}")
    guide.key_services = [GuideService(service=Service.objects.get(name=name)) for name in chosen]
    GuideIndexPage.objects.get().add_child(instance=guide).save_revision().publish()
    return guide


def read_rows(client):
    rows = page(client, URL).select("tbody tr[id]")
    return {text(row.a): [text(cell) for cell in row.select("td")] for row in rows}


def test_the_table_has_each_wait_and_no_clubs(client, services):
    rows = read_rows(client)

    assert list(rows) == ["Adult autism assessment", TEAM, "Physiotherapy", "Speech therapy", "Help with DLA forms"]
    shown = page(client, URL)
    headings = [text(shown.select_one(link["href"])) for link in shown.select(".contents-list a")]
    assert headings == ["Assessments and therapies", "Other support"]
    assert rows[TEAM] == ["About 2 years", "14 November 2026", "You need a referral from a GP.", "Call our <b> line."]
    assert rows["Physiotherapy"][0].startswith("We do not know")
    assert rows["Speech therapy"][0] == "Had a waiting list in May 2026: ask about the wait"


def test_a_wait_in_words_is_shown_until_it_is_too_old(client, services):
    physiotherapy = Service.objects.filter(name="Physiotherapy")
    physiotherapy.update(wait_time="Two terms", checked_on=TODAY)
    assert read_rows(client)["Physiotherapy"][0] == "Two terms"

    physiotherapy.update(checked_on=TODAY - timedelta(days=200))
    assert read_rows(client)["Physiotherapy"][0].startswith("Had a waiting list in May 2026")


def test_the_footer_sitemap_and_search_lead_to_the_page(client, services):
    assert page(client, "/").select_one(f'footer a[href="{URL}"]')
    assert f"{URL}</loc>" in client.get("/sitemap.xml").text
    assert page(client, q="waiting times").select_one(f'#results a[href="{URL}"]')


def test_an_empty_site_says_what_is_missing(client, db):
    shown = text(page(client, URL).main)

    assert "We have not listed any assessments" in shown
    assert "We have not published how many" in shown


def test_the_page_gives_the_latest_share_of_plans_issued_in_time(client, db):
    create_default_indicators(by=BY)
    indicator = Indicator.objects.get(slug=EHC_PLANS_WITHIN_20_WEEKS)
    for year, value in ((2023, 50), (2024, 35.7), (2025, None)):
        area = {"area_code": "E08000026", "area_name": "Coventry"}
        Reading.objects.create(indicator=indicator, period=year, period_start=date(year, 1, 1), value=value, **area)

    assert text(page(client, URL).find(id="ehc-plans")).startswith("In 2024, the council issued 35.7%")


@pytest.mark.parametrize(
    ("section", "first", "second"), [(GUIDANCE, "2 years", "3 months"), (DEADLINE, "2 months", "2 years")]
)
def test_a_guide_gives_the_local_wait_before_guidance_but_after_a_deadline(client, services, section, first, second):
    shown = text(page(client, add_guide(section, chosen=[TEAM]).address).select_one(".prose"))

    assert shown.index(first) < shown.index(second)


def test_a_guide_loads_only_its_own_waits(services):
    guide = add_guide(GUIDANCE, chosen=[TEAM])

    with mock.patch.object(Service, "from_db", wraps=Service.from_db) as load:
        waits = get_guide_waits(guide)

    assert [wait.service.name for wait in waits] == [TEAM]
    assert load.call_count == 1


def test_a_guide_with_no_chosen_service_gives_no_wait(client, services):
    assert not page(client, add_guide(GUIDANCE).address).find(id="local-waits")


@pytest.mark.parametrize("chosen", [[], [TEAM]])
def test_a_search_gives_the_local_wait_and_help_before_the_guide(client, services, chosen):
    guide = add_guide(GUIDANCE, chosen)

    answer = page(client, q=QUESTION).find(id="local-waits")

    assert text(answer).startswith(f"Local waiting times {TEAM} Waiting list: about 2 years")
    assert "While you wait: Call our <b> line." in text(answer)
    assert answer.find_next("a", href=lambda href: href.startswith(guide.address))


@pytest.mark.parametrize(
    ("query", "name"),
    [
        ("waiting for autism assessment what can I do", TEAM),
        ("autism waiting list", TEAM),
        ("we have waited a year for an autism assessment and he bites", TEAM),
        ("my autistic son is on the list for speech therapy", "Speech therapy"),
        ("referred to physiotherapy and still waiting, who do I chase", "Physiotherapy"),
        ("OT waiting list", "Occupational therapy"),
        ("dentist backlog", "Special dentist"),
    ],
)
def test_a_search_gives_only_the_wait_that_it_asks_about(client, services, query, name):
    dentist = a_service(
        "Special dentist",
        attributes=needs("Autism") + topics("Health and therapies"),
        send=waiting(10) | {"also_called": ["dentist for autistic children"]},
    )
    therapy = a_service("Occupational therapy", send=waiting(30))
    assert import_services([dentist, therapy], source="health").refused == 0
    Service.objects.filter(name=TEAM).update(also_called=["autism diagnosis"])
    search.indexing.actions.rebuild()

    *links, _all_waits = page(client, q=query).select("#local-waits a")

    assert [text(link) for link in links] == [name]


@pytest.mark.parametrize(
    "query",
    [
        "autism assessment",
        "he has autism and we are waiting for an ehcp",
        "autism and waiting his turn",
        "physiotherapy waiting room",
        "how long does dla take",
        "how long have i got to appeal about an autism assessment",
        "how long is the wait for swimming lessons",
        f"{QUESTION} my son wants to kill himself",
    ],
)
def test_other_searches_do_not_open_with_a_wait(client, services, query):
    add_guide(DEADLINE, chosen=[TEAM])

    assert not page(client, q=query).find(id="local-waits")
