"""The schools finder, its JSON and its map."""

from datetime import date

import pytest
from django.http import QueryDict

from localoffer.models import Location, School, Service
from search.models import Postcode
from tests.factories.schools import make_school
from tests.localoffer.schools.support import FINDER_URL, JSON_URL, MAP_URL
from tests.localoffer.support.council import page, text, titles

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def schools(module_db):
    Postcode.objects.create(code="CV61AA", latitude=52.428, longitude=-1.508)
    Postcode.objects.create(code="CV47AL", latitude=52.38, longitude=-1.56)
    make_school("Ash", postcode="CV4 7AL", type="mainstream_with_base", base="sen_unit", needs=["ASD"])
    make_school("Birch", postcode="CV6 1AA", type="mainstream_with_base", needs=["ASD", "HI"], urn=1, capacity=400, specialist_places=12)  # fmt: skip
    make_school("Cedar", postcode="", type="special", ages=(3, 19), phase="all_through", needs=["SLD"])
    make_school("Damson", postcode="CV6 1AA", ages=(11, 16), phase="secondary")
    Service.objects.filter(pk=make_school("Elm").pk).update(suspended_on=date(2026, 1, 1))


@pytest.mark.parametrize(
    ("query", "names"),
    [
        ("type=&phase=&need=&age=&near=&miles=", "Ash Birch Cedar Damson"),
        ("age=14", "Cedar Damson"),
        ("phase=primary", "Ash Birch Cedar"),
        ("type=special&type=mainstream", "Cedar Damson"),
        ("need=sensory-and-physical", "Birch"),
        ("near=CV6+1AA", "Birch Damson Ash Cedar"),
        ("near=CV6+1AA&miles=1", "Birch Damson"),
        ("near=CV6+1AA&phase=primary&need=autism&type=mainstream_with_base", "Birch Ash"),
    ],
)
def test_page_and_json_give_the_same_schools(client, schools, query, names):
    body = client.get(f"{JSON_URL}?{query}").json()

    assert titles(page(client, FINDER_URL, **QueryDict(query))) == names.split()
    assert [school["name"] for school in body["results"]] == names.split()
    assert set(body) == {"total", "results"}


@pytest.mark.everyday
def test_a_town_is_a_place_and_is_named_on_cards(client, schools):
    Location.objects.filter(name="Birch").update(city="ATHERSTONE")

    found = page(client, FINDER_URL, near="atherstone", miles=1)

    assert titles(found) == ["Birch", "Damson"]
    assert "miles, Atherstone" in text(found.select_one(".card"))


def test_json_counts_only_specialist_places(client, schools):
    ash, birch = client.get(JSON_URL, {"need": "autism"}).json()["results"]

    assert ash["places"] is None
    assert birch == {
        "urn": 1,
        "name": "Birch",
        "type": "mainstream_with_base",
        "needs": ["autism", "deaf-and-hearing"],
        "places": 12,
        "url": "/local-offer/services/birch/",
    }


def test_a_base_must_be_for_the_need(client, schools):
    School.objects.filter(service__name="Ash").update(needs=["HI"])

    assert titles(page(client, FINDER_URL, need="autism")) == ["Ash", "Birch"]
    assert titles(page(client, FINDER_URL, need="autism", type="mainstream_with_base")) == ["Birch"]


@pytest.mark.parametrize(
    ("need", "warns"), [("downs-syndrome", True), ("adhd", True), ("autism", False), ("sensory-and-physical", False)]
)
def test_a_need_that_the_register_does_not_record_has_a_warning(client, schools, need, warns):
    links = page(client, FINDER_URL, need=need, type="special").select("#needs-outside-register a")

    assert [link["href"] for link in links] == ([f"{FINDER_URL}?type=special#results"] if warns else [])


def test_schools_left_out_for_a_missing_fact_are_counted(client, schools):
    assert "1 school " in text(page(client, FINDER_URL, need="autism").select_one("#without-needs"))
    assert not page(client, FINDER_URL, need="autism", phase="primary").select("#without-needs")
    assert "1 school " in text(page(client, FINDER_URL, near="CV6 1AA", miles=5).select_one("#without-location"))


@pytest.mark.parametrize("query", ["type=grammar", "age=old", "age=5-9", "near=Zzyzx", "miles=2", "need=not-autism"])
def test_an_unusable_filter_is_reported_and_ignored(client, schools, query):
    body = client.get(f"{JSON_URL}?{query}").json()

    assert body["total"] == 4
    assert [text(page(client, FINDER_URL, **QueryDict(query)).select_one(".search-problems"))] == body["problems"]


def test_later_pages_keep_the_filters(client, schools, monkeypatch):
    monkeypatch.setattr("localoffer.schools.views.PAGE_SIZE", 2)
    link = page(client, FINDER_URL, phase="primary").select("a[rel=next]")[0]

    assert titles(page(client, str(link["href"]))) == ["Cedar"]


def test_postcode_stays_out_of_the_title_metadata_and_log(client, schools, caplog):
    caplog.set_level("INFO")

    assert "1AA" not in str(page(client, FINDER_URL, near="CV6 1AA").head) + caplog.text


@pytest.mark.everyday
def test_map_follows_the_filters_and_hides_a_confidential_venue(client, schools):
    Location.objects.filter(name="Ash").update(mask_exact_address=True)

    assert [marker["name"] for marker in client.get(MAP_URL, {"need": "autism"}).json()["markers"]] == ["Birch"]
