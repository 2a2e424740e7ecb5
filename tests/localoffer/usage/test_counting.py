"""A visit adds to the daily totals, and stores nothing else."""

import csv
import logging
from datetime import timedelta

import pytest
from django.db import connection
from django.http import QueryDict
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.utils.http import urlencode
from django.utils.text import capfirst

from cms.bootstrap.site import create_home_page
from cms.models import HomePage, PrivacySettings, StandardPage
from localoffer.models import DailyTotal, GuidePage, Location, Measure, Service
from localoffer.usage import searches
from search.pipeline.parameters import read_parameters
from signpost.background.counts import flush_all
from signpost.resources import package_path
from tests.accounts import signed_in
from tests.localoffer.support.council import SEARCH, TODAY
from tests.localoffer.support.editors import form_of

pytestmark = pytest.mark.usefixtures("council")

PHONE = "Mozilla/5.0 (Linux; Android 13; CUBOT P80) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/140.0 Mobile"
VIEWS = (Measure.VIEWS, "")
SEARCHES = (Measure.SEARCHES, "")


@pytest.fixture
def family():
    return Client(headers={"user-agent": PHONE, "accept": "text/html"})


def get_totals():
    flush_all()
    return {(row.measure, row.key): row.count for row in DailyTotal.objects.filter(day=TODAY)}


def get_home_key():
    return str(HomePage.objects.get().translation_key)


def test_every_page_and_section_has_a_total_unless_it_is_about_danger(family):
    home = HomePage.objects.get()
    buses = home.add_child(instance=StandardPage(title="School buses"))
    flagged = home.add_child(instance=StandardPage(title="Worried", is_about_danger=True))
    named = home.add_child(instance=StandardPage(title="Domestic abuse"))

    for url in (buses.url, flagged.url, named.url, "/local-offer/whats-on/?day=monday"):
        family.get(url)

    assert get_totals() == {
        VIEWS: 4,
        (Measure.PAGE, str(buses.translation_key)): 1,
        (Measure.PAGE, "localoffer:whats-on"): 1,
    }


def test_views_of_guides_and_listings_add_up_across_saves(family):
    guide = GuidePage.objects.get(title="Sleep")
    listing = Service.objects.get(name="Sleep clinic")

    for url in ("/", guide.url, listing.get_absolute_url(), listing.get_absolute_url()):
        assert not family.get(url).cookies
        flush_all()

    assert get_totals() == {
        VIEWS: 4,
        (Measure.PAGE, get_home_key()): 1,
        (Measure.GUIDE, str(guide.translation_key)): 1,
        (Measure.LISTING, str(listing.pk)): 2,
    }


@pytest.mark.everyday
def test_a_cached_page_counts_without_a_write_and_stays_cached(family, settings):
    settings.PAGE_CACHE = True
    family.get("/")
    etag = family.get("/")["ETag"]

    with CaptureQueriesContext(connection) as queries:
        assert "Cache-Status" in family.get("/")
        assert family.get("/", headers={"if-none-match": etag}).status_code == 304

    assert all(query["sql"].startswith("SELECT") for query in queries)
    assert get_totals() == {VIEWS: 4, (Measure.PAGE, get_home_key()): 4}
    assert "Cache-Status" in family.get("/")


def test_staff_robots_probes_and_personal_pages_are_left_out(family):
    signed_in("Editor").get("/", headers={"user-agent": PHONE})
    for agent in ("", "curl/8.5.0", "Mozilla/5.0 (compatible; Googlebot/2.1)", f"{PHONE} Chrome-Lighthouse"):
        family.get("/", headers={"user-agent": agent})
    family.get("/", headers={"sec-purpose": "prefetch"})
    family.head("/")
    for url in ("/health/live", "/robots.txt", "/missing/", "/local-offer/my-list/", "/account/login/"):
        family.get(url)

    assert get_totals() == {}


@pytest.mark.everyday
def test_a_page_that_may_be_read_in_secret_has_no_total_of_its_own(family):
    GuidePage.objects.filter(title="Sleep").update(is_about_danger=True)
    Service.objects.filter(name="Sleep clinic").update(is_about_danger=True)
    Location.objects.filter(name="Quill Pool").update(mask_exact_address=True)

    family.get(GuidePage.objects.get(title="Sleep").url)
    for listing in Service.objects.filter(name__in=["Sleep clinic", "Saturday swimming"]):
        family.get(listing.get_absolute_url())

    assert get_totals() == {VIEWS: 3}


def test_a_search_leaves_only_names_from_the_fixed_list(family, caplog):
    caplog.set_level(logging.INFO)

    family.get(SEARCH, {"q": "ice skating for Zebedee Quillfeather", "near": "CV6 1AA"})
    family.get(SEARCH, {"q": "swimming"})

    assert get_totals() == {VIEWS: 2, SEARCHES: 2, (Measure.NOT_FOUND, "Ice skating"): 1}
    assert SEARCH in caplog.text
    assert "Zebedee" not in caplog.text
    assert "CV6" not in caplog.text


@pytest.mark.parametrize(
    ("query", "name"),
    [
        ("not football, maybe surfing", "Surfing"),
        ("go karting", "Go-karting"),
        ("water polo", "Water polo"),
        ("respite", "Short breaks and respite"),
        ("housing", "Home, equipment and housing"),
    ],
)
def test_only_what_was_wanted_counts_as_not_found(family, query, name):
    family.get(SEARCH, {"q": query})

    assert [key for measure, key in get_totals() if measure == Measure.NOT_FOUND] == [name]


def test_an_unlisted_club_is_not_counted_by_the_name_that_was_typed(family):
    assert "No listing mentions ‘zebedee’" in family.get(SEARCH, {"q": "zebedee club"}).text

    assert not [key for _, key in get_totals() if "zebedee" in key.lower()]


def test_every_activity_is_recognised_by_its_name():
    lines = package_path("localoffer", "data/activities.csv").read_text("utf-8").splitlines()
    names = [capfirst(row["name"]) for row in csv.DictReader(line for line in lines if not line.startswith("#"))]

    found = {name: searches._find_names(read_parameters(QueryDict(urlencode({"q": name})))) for name in names}

    assert {name: others for name, others in found.items() if name not in others} == {}


def test_filtering_a_search_is_a_view_but_not_another_search(family):
    family.get(SEARCH, {"q": "archery"}, headers={"referer": "http://["})
    family.get(SEARCH, {"q": "archery", "day": "monday"}, headers={"referer": f"http://testserver{SEARCH}?q=archery"})

    assert get_totals() == {VIEWS: 2, SEARCHES: 1, (Measure.NOT_FOUND, "Archery"): 1}


def test_nothing_is_counted_about_a_search_that_suggests_danger(family):
    family.get(SEARCH, {"q": "my daughter took an overdose after ice skating"})

    assert get_totals() == {}


def test_totals_are_deleted_after_three_years(family):
    DailyTotal.objects.create(day=TODAY - timedelta(days=3 * 365 + 32), measure=Measure.VIEWS, count=1)

    family.get("/")
    flush_all()

    assert set(DailyTotal.objects.values_list("day", flat=True)) == {TODAY}


def test_an_upgraded_site_counts_nothing_until_an_administrator_turns_it_on(family):
    heading = "Counting how this website is used"
    PrivacySettings.objects.all().delete()
    create_home_page()

    assert heading not in family.get("/privacy/").text
    assert get_totals() == {}

    for role, is_allowed in (("Editor", False), ("Administrator", True)):
        client = signed_in(role)
        url = client.get("/admin/settings/cms/privacysettings/").url
        assert client.post(url, form_of(client, url) | {"counts_usage": "on"}).status_code == 302
        assert PrivacySettings.objects.get().counts_usage == is_allowed

    assert heading in family.get("/privacy/").text
    assert get_totals()[VIEWS] == 1
