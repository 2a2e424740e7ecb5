"""The assessment chooses the panel and its support services, and leaves the ordinary results alone."""

from urllib.parse import urlencode

import pytest
from django.http import QueryDict

from search.backends import engine
from search.crisis.levels import Level
from search.documents import SearchDocument
from search.lib.request_cache import request_cache_scope
from search.models import CrisisContact
from search.pipeline.parameters import read_parameters
from search.pipeline.run import execute_search
from search.query import PAGE_SIZE

LISTINGS = {
    "trampoline": ("activity", "Trampoline jumping sessions"),
    "bridge": ("activity", "Bridge for beginners"),
    "football": ("activity", "Football for all"),
    "bounce": ("service", "Jump and bounce"),
    "line": ("helpline", "Mental health crisis line"),
}


@pytest.fixture(autouse=True)
def directory(places, own_index, empty_registry):
    documents = [
        SearchDocument(key, kind, f"/{key}/", title, codes={"kind": frozenset({kind})})
        for key, (kind, title) in LISTINGS.items()
    ]
    engine().put("test", documents)


@request_cache_scope()
def search(query, **parameters):
    result = execute_search(read_parameters(QueryDict(urlencode({"q": query, **parameters}))).request)
    return bool(result.urgent), [hit.id for hit in result.result.hits]


@pytest.mark.parametrize("parameters", [{}, {"literal": "1"}, {"sort": "az"}, {"kind": "activity"}])
@pytest.mark.parametrize("query", ["i keep thinking about jumping", "she wants to jump off a bridge"])
def test_support_comes_first(query, parameters):
    is_urgent, ids = search(query, **parameters)

    assert is_urgent
    assert ids[0] == "line"


def test_an_ordinary_search_still_finds_the_activity():
    is_urgent, ids = search("trampoline jumping")

    assert (is_urgent, ids[0]) == (False, "trampoline")


@pytest.mark.parametrize("title", ["Mental health crisis line", "Mental health crisis line for football players"])
def test_support_comes_first_when_matches_fill_the_page(title):
    clubs = [
        SearchDocument(f"club{n}", "activity", f"/club{n}/", f"Football {n}", codes={"kind": frozenset({"activity"})})
        for n in range(PAGE_SIZE + 5)
    ]
    line = SearchDocument("line", "helpline", "/line/", title, codes={"kind": frozenset({"helpline"})})
    engine().put("test", [*clubs, line])

    pages = [search("football, suicidal", sort="az", page=page)[1] for page in (1, 2)]

    assert pages[0][0] == "line"
    assert sorted(pages[0] + pages[1]) == sorted(["line", "football", *(club.id for club in clubs)])


def add(kind, **titles):
    engine().put(
        "test",
        [
            SearchDocument(key, kind, f"/{key}/", title, codes={"kind": frozenset({kind})})
            for key, title in titles.items()
        ],
    )


@request_cache_scope()
def respond(query):
    return execute_search(read_parameters(QueryDict(urlencode({"q": query}))).request)


@pytest.mark.parametrize(
    ("query", "support"),
    [
        ("he has swallowed a battery", {"hospital"}),
        ("she has taken an overdose", {"hospital"}),
        ("my child is missing", set()),
        ("we are homeless tonight", {"housing"}),
        ("school hurt my child", {"safeguarding"}),
        ("my husband hits me", {"refuge"}),
        ("i want to die", {"line"}),
    ],
)
def test_only_the_themes_services_come_first(query, support):
    add("service", hospital="Urgent treatment centre", housing="Homelessness team")
    add("service", safeguarding="Safeguarding hub", refuge="Domestic abuse support")

    assert respond(query).support_ids == support


def test_a_terminal_illness_puts_the_hospice_first():
    add("service", hospice="Bluebell Hospice")

    assert "hospice" in respond("my baby is going to die").support_ids


def test_the_theme_is_found_beyond_the_part_of_a_query_that_is_searched():
    assert respond("He likes the bus and the driver knows him. " * 25 + "My husband hits me.").urgent.theme == (
        "domestic_abuse"
    )


@pytest.mark.parametrize(
    ("query", "guide"),
    [
        ("im being bullied", "bullying"),
        ("my daughter is getting bullied online", "bullying"),
        ("they pick on me at school", "bullying"),
        ("i have no friends", "lonely"),
        ("my son is lonely", "lonely"),
    ],
)
def test_bullying_and_loneliness_get_their_guide_and_childline(query, guide):
    add("guide", bullying="Bullying", lonely="Loneliness", school="Online school")

    response = respond(query)

    assert (response.urgent, response.helpline.name, response.result.hits[0].id) == (None, "Childline", guide)


@pytest.mark.parametrize(
    "query",
    [
        "im being bullied and i want to die",
        "so lonely whats the point of me",
        "nobody likes me i should just go",
        "my husband bullies me",
        "no friends and nobody would notice if i was gone",
        "the bullies said they will stab me",
    ],
)
def test_bullying_or_loneliness_with_danger_keeps_the_panel(query):
    response = respond(query)

    assert response.urgent
    assert response.helpline is None


def test_mental_health_services_do_not_lead_when_that_danger_is_ruled_out():
    response = respond("daughter has seizures at night")

    assert response.urgent
    assert not response.support_ids


def test_a_lonely_parent_is_not_offered_childline():
    assert respond("lonely mum coffee morning").helpline is None


@pytest.mark.everyday
@pytest.mark.parametrize(
    "query",
    [
        "my son hits me and im scared of him",
        "my 9 year old punches and kicks me",
        "scared of my teenage son",
        "he keeps running off into the road",
    ],
)
def test_a_childs_dangerous_behaviour_gets_social_care_and_behaviour_support(query):
    add("service", behaviour="Behaviour support", library="Mill Road library")
    CrisisContact.objects.create(
        slug="duty", name="Duty team", phone="01632 960001", themes=["child_abuse"], position=99
    )

    response = respond(query)

    assert [contact.slug for contact in response.urgent.main_contacts] == ["999", "duty"]
    assert "social care" in response.urgent.instruction
    assert response.result.hits[0].id == "behaviour"


@pytest.mark.parametrize(
    "query",
    [
        "he hits me",
        "my sons dad hits me",
        "my son hit me and i hit him back",
        "my 30 year old son beats me",
        "my son hits me and i cant go on",
        "she runs into traffic to end her life",
        "i keep thinking about running into traffic",
    ],
)
def test_behaviour_never_hides_another_danger(query):
    assert not respond(query).urgent.is_about_behaviour


def test_the_closest_services_stay_when_no_support_service_is_found():
    add("service", course="Parenting course for aggression and anger")

    response = respond("kid hits me")

    assert response.is_emergency
    assert not response.support_ids
    assert "course" in [hit.id for hit in response.result.hits]


def search_at_level(monkeypatch, query, level):
    monkeypatch.setattr("search.crisis.assessment.detect_level", lambda text: level)
    return search(query)[1]


@pytest.mark.parametrize("query", ["i cant cope he wont sleep", "football hurts him", "sleep clinic, i cant go on"])
def test_a_possible_danger_keeps_the_ordinary_ranking(monkeypatch, query):
    add("service", sleep="Sleep clinic")

    ids = search_at_level(monkeypatch, query, Level.POSSIBLE)

    assert ids == search_at_level(monkeypatch, query, Level.NONE)
    assert ids[0] in {"sleep", "football"}


@pytest.mark.parametrize("query", ["he collapsed at football", "football for my son who wants to jump off a bridge"])
def test_the_ordinary_results_follow_an_emergency(monkeypatch, query):
    ordinary = search_at_level(monkeypatch, query, Level.NONE)
    urgent = search_at_level(monkeypatch, query, Level.EMERGENCY)

    assert "football" in ordinary
    assert [key for key in urgent if key != "line"] == [key for key in ordinary if key != "line"]


def test_a_search_is_assessed_once(monkeypatch):
    texts = []

    def detect_level(text):
        texts.append(text)
        return Level.EMERGENCY

    monkeypatch.setattr("search.crisis.assessment.detect_level", detect_level)
    respond("my husband hits me")

    assert texts == ["my husband hits me"]
