"""Search, What's on and Places to go share a form, and pass its filters to each other."""

from urllib.parse import parse_qs, urlencode, urlsplit

import pytest
from bs4 import BeautifulSoup
from django.http import QueryDict

from cms.templating import environment
from localoffer.models import Service
from localoffer.search.carried import carry_to_new_query
from tests.localoffer.search.support import add_listings
from tests.localoffer.support.council import at, page, text
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("council")

LANDING = "/local-offer/"
SEARCH = "/local-offer/search/"
WHATS_ON = "/local-offer/whats-on/"
PLACES = "/local-offer/places-to-go/"
PAGES = (SEARCH, WHATS_ON, PLACES)
FAMILY = {"near": ["CV6 1AA"], "miles": ["5"], "age": ["7, 13"], "cost": ["free"], "access": ["step_free"]}


def a_maze(name, fields=None, **answers):
    facts = [{"description": "", "send": {"point": point, "answer": answer}} for point, answer in answers.items()]
    venue = at("CV6 1AA", 52.428, -1.508, f"{name} site", accessibility=facts)
    return a_service(name, service_at_locations=[venue], send={"kind": "activity"}, **(fields or {}))


@pytest.fixture
def mazes(council):
    add_listings(
        a_maze("Level maze", {"fees": "Free", "maximum_age": 10}, step_free="yes", indoors="no"),
        a_maze("Mirror maze", {"fees": "£12"}, step_free="no", indoors="yes"),
        a_maze("Hedge maze"),
    )
    Service.objects.filter(name__endswith="maze").update(is_place_to_go=True)


def read_query(link):
    return parse_qs(urlsplit(link["href"]).query)


def get_hidden_fields(form):
    return {field["name"]: [field["value"]] for field in form.select("input[type=hidden]")}


def get_titles(element):
    return [text(title) for title in element.select(".card__title")]


def get_titles_to_check(soup):
    return get_titles(soup.find("h2", string="Check before you go").find_next("ul"))


def test_the_pages_have_the_same_fields_and_places_start_with_day_and_indoors(client, mazes):
    shared = [
        *("near", "miles", "age"),
        *(f"filter-cost-{code}" for code in ("free", "under_5", "under_10", "carer_free")),
        *(f"filter-access-{code}" for code in ("step_free", "changing_places", "low_sensory_times", "secure_site")),
    ]
    indoors = "filter-access-indoors"
    expected = {SEARCH: [*shared, indoors], WHATS_ON: [*shared, indoors], PLACES: ["day", indoors, *shared]}
    for path, fields in expected.items():
        form = page(client, path).select_one("#filters form")
        in_view = [field["id"] for field in form.select("input[id], select") if not field.find_parent("details")]

        assert in_view[: len(fields)] == fields, path
        assert in_view.count(indoors) == 1


def read_filter_form(soup):
    """Return what a browser would send."""
    sent = {}
    for field in soup.select("#filters input:not([type=checkbox]), #filters [checked], #filters [selected]"):
        if field.get("value"):
            sent.setdefault(field.get("name") or field.parent["name"], []).append(field["value"])
    return sent


def get_chips(soup):
    return [text(chip)[len("Remove: ") : -2] for chip in soup.select(".results-chosen a")]


@pytest.mark.parametrize(
    ("query", "shown"),
    [
        ("maze for a 9 year old", {"age": ["9"]}),
        ("maze for teenagers", {"age": ["13-18"]}),
        ("maze for autism at weekends", {"need": ["autism"], "day": ["saturday", "sunday"]}),
        ("free maze with wheelchair access for 7 and 13 year olds within 5 miles of cv61aa", FAMILY),
    ],
)
def test_the_form_shows_what_the_query_said_and_sending_it_back_changes_nothing(client, mazes, query, shown):
    form = read_filter_form(page(client, q=query))

    assert form == shown | {"q": [query], "prefilled": ["1"]}
    assert client.get(SEARCH, form).url == f"{SEARCH}?{urlencode({'q': query})}"


@pytest.mark.parametrize(
    ("changed", "chips"),
    [
        ({"age": [""]}, ["Free", "Saturday"]),
        ({"age": ["12"]}, ["Free", "Saturday", "Age 12"]),
        ({"cost": []}, ["Age 9", "Saturday"]),
        ({"day": ["saturday", "sunday"]}, ["Free", "Age 9", "Saturday", "Sunday"]),
    ],
)
def test_a_changed_field_replaces_what_the_query_said(client, mazes, changed, chips):
    form = read_filter_form(page(client, q="free maze for a 9 year old on saturday, not football"))

    soup = page(client, **form | changed)

    assert sorted(get_chips(soup)) == sorted([*chips, "Not football"])
    assert {name: read_filter_form(soup).get(name, []) for name in changed} == {
        name: list(filter(None, values)) for name, values in changed.items()
    }


def test_the_other_facilities_are_folded_until_one_is_chosen(client, mazes):
    assert not page(client, PLACES, access="step_free").select_one("#facet-access").has_attr("open")
    assert page(client, PLACES, access="hoist").select_one("#facet-access[open] #filter-access-hoist[checked]")


@pytest.mark.everyday
def test_the_filters_are_chips_on_each_page_and_go_with_every_link_to_another(client, mazes):
    for path in PAGES:
        soup = page(client, path, **FAMILY | {"age": "7 and 13"})
        chips = {text(chip)[len("Remove: ") : -2]: chip for chip in soup.select(".results-chosen a")}
        menu = [link for link in soup.select("header a") if urlsplit(link["href"]).path in (LANDING, *PAGES)]
        links = soup.select(".outing-links a") + menu

        assert list(chips) == ["Near CV6 1AA", "Within 5 miles", "Age 7", "Age 13", "Free", "Step-free access"]
        assert read_query(chips["Age 7"]) == FAMILY | {"age": ["13"]}
        assert [read_query(link) for link in links] == [FAMILY] * 5
        assert get_hidden_fields(soup.select_one("form[role=search]")) == FAMILY | {"about": [""]}
    assert "CV6" not in repr(environment._rendered)


def test_the_landing_page_passes_the_filters_on(client):
    form = page(client, LANDING, **FAMILY).select_one("form[role=search]")

    assert get_hidden_fields(form) == FAMILY | {"about": [""]}


def test_my_list_passes_on_the_filters_of_the_page_before(client):
    previous = f"http://testserver{PLACES}?{urlencode(FAMILY, doseq=True)}"

    response = client.get("/local-offer/my-list/", headers={"Referer": previous})

    form = BeautifulSoup(response.content, "html.parser").select_one("form[role=search]")
    assert get_hidden_fields(form) == FAMILY | {"about": [""]}


def test_a_rainy_day_is_carried_as_indoors(client, mazes):
    soup = page(client, q="rainy day ideas")

    assert read_query(soup.select_one(f".outing-links a[href^='{PLACES}']")) == {"access": ["indoors"]}


def test_what_was_typed_in_a_query_is_carried(client, mazes):
    soup = page(client, q="free days out with wheelchair access for 7 and 13 year olds within 5 miles of cv61aa")

    assert read_query(soup.select_one(f".outing-links a[href^='{PLACES}']")) == FAMILY


@pytest.mark.parametrize(
    ("sent", "expected"),
    [
        ("about=maze near cv61aa&q=swimming", {"near": "CV6 1AA"}),
        ("about=maze near cv61aa&q=swimming&without=near:CV6 1AA", {}),
        ("about=&q=swimming&near=CV3&age=7&cost=free", {"near": "CV3", "age": "7", "cost": "free"}),
        ("about=step free days out for a 7 year old&q=maze", {"age": "7", "access": "step_free"}),
        ("about=step free days out for a 7 year old&q=how do I appeal an EHCP refusal", {"age": "7"}),
        ("about=&q=swimming in cv6 for a 13 year old&near=CV3&age=7", {}),
        ("about=swimming in cv6&q=swimming in cv6&near=CV3", {"near": "CV3"}),
        ("about=&q=how do I appeal an EHCP refusal&near=CV3&cost=free", {"near": "CV3"}),
        ("about=&q=autism assessment&near=CV3&age=7&access=changing_places", {"near": "CV3", "age": "7"}),
        ("about=swimming&q=speech therapy&cost=free&access=changing_places", {}),
        ("about=swimming&q=how do I appeal an EHCP refusal&cost=free", {}),
        ("about=swimming&q=things to do&access=changing_places", {"access": "changing_places"}),
        ("about=free swimming&q=maze", {"cost": "free"}),
        ("about=autism assessment&q=autism assessment&cost=free", {"cost": "free"}),
        ("q=autism assessment&access=changing_places", {"access": "changing_places"}),
    ],
)
def test_a_new_query_keeps_what_it_does_not_replace(mazes, sent, expected):
    fitted = carry_to_new_query(QueryDict(sent))

    assert {name: fitted[name] for name in FAMILY if name in fitted} == expected


@pytest.mark.parametrize("path", [SEARCH, PLACES])
@pytest.mark.parametrize("chosen", [{"access": "step_free"}, {"cost": "free"}])
def test_an_unknown_fact_is_listed_to_check_and_a_no_is_left_out(client, mazes, path, chosen):
    soup = page(client, path, q="maze", **chosen)

    assert get_titles(soup) == ["Level maze", "Hedge maze"]
    assert get_titles_to_check(soup) == ["Hedge maze"]


def test_an_unknown_fact_from_the_query_is_listed_to_check(client, mazes):
    assert get_titles_to_check(page(client, q="step free maze")) == ["Hedge maze"]


def test_places_can_be_indoors(client, mazes):
    assert get_titles(page(client, PLACES, access="indoors")) == ["Mirror maze", "Hedge maze"]


def test_places_that_suit_every_child_come_first(client, mazes):
    assert get_titles(page(client, PLACES, age="7 and 13")) == ["Hedge maze", "Mirror maze", "Level maze"]
    assert "Level maze" not in get_titles(page(client, PLACES, age="12 and 13"))


def test_a_wish_for_a_day_out_leads_to_places_with_its_filters(client, mazes):
    results = page(client, SEARCH, q="a free trip somewhere nice with my 7 year old", access="step_free")

    link = results.find("a", string="See places to go, with opening hours and access")

    assert urlsplit(link["href"]).path == PLACES
    assert read_query(link) == {"age": ["7"], "cost": ["free"], "access": ["step_free"]}
