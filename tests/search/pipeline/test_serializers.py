"""The search.json format."""

import json
from dataclasses import replace
from datetime import UTC, date, datetime

import pytest
from django.http import QueryDict

from search import registry
from search.backends import engine
from search.documents import DocumentPlace, Point, SearchDocument
from search.lexicon import thesaurus
from search.lib.request_cache import request_cache_scope
from search.models import Note, Postcode
from search.pipeline.parameters import read_parameters
from search.pipeline.run import execute_search
from search.pipeline.serializers import as_json

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def home(db):
    Postcode.objects.get_or_create(code="CV15RR", defaults={"latitude": 52.4071, "longitude": -1.5076})


@request_cache_scope()
def search_json(text):
    question = read_parameters(QueryDict(text))
    return as_json(question, execute_search(question.request), page="/search/")


def test_empty_response_has_required_keys(source):
    assert search_json("") == {
        "query": "",
        "query_language": "en",
        "total": 0,
        "page": 1,
        "pages": 1,
        "results": [],
        "facets": {},
    }


def test_full_response_format(source):
    registry.register_vocabulary("need", lambda: [registry.Term("autism", "Autism")])
    source.put(
        "sunbeams",
        "Saturday Sunbeams",
        "service",
        summary="Music and play.",
        codes={"need": frozenset({"autism"}), "day": frozenset({"saturday"})},
        places=(DocumentPlace(Point(52.4216, -1.5076), "CV6"),),
        occurrences=(datetime(2040, 11, 28, 10, tzinfo=UTC),),
        confirmed_on=date(2026, 10, 2),
    )
    source.put("line", "Sunbeams telephone line", "service", reach="national")
    engine().put("memory", source.values())

    shape = search_json("q=saturday+sunbeams&near=CV1+5RR")

    assert json.loads(json.dumps(shape)) == {
        "query": "saturday sunbeams",
        "query_language": "en",
        "total": 1,
        "page": 1,
        "pages": 1,
        "understood": [
            {
                "filter": "day",
                "value": "saturday",
                "text": "saturday",
                "without": "/search/?q=saturday+sunbeams&near=CV1+5RR&without=day%3Asaturday",
            }
        ],
        "results": [
            {
                "kind": "service",
                "id": "sunbeams",
                "title": "Saturday Sunbeams",
                "url": "/sunbeams/",
                "summary": "Music and play.",
                "distance_miles": 1.0,
                "reach": "place",
                "next": "2040-11-28T10:00:00+00:00",
                "confirmed_on": "2026-10-02",
                "why": ["sunbeams", "Saturday", "1 mile"],
            },
            {
                "kind": "service",
                "id": "line",
                "title": "Sunbeams telephone line",
                "url": "/line/",
                "reach": "national",
                "lacks": ["day"],
                "why": ["sunbeams"],
            },
        ],
        "facets": {
            "need": [{"value": "autism", "name": "Autism", "count": 1}],
            "kind": [{"value": "service", "name": "service", "count": 1}],
            "day": [{"value": "saturday", "name": "saturday", "count": 1}],
        },
        "relaxations": [
            {"without": "day", "total": 2, "url": "/search/?q=saturday+sunbeams&near=CV1+5RR&without=day%3Asaturday"}
        ],
    }


def test_crisis_words_bring_the_contacts(source):
    urgent = search_json("q=suicide")["urgent"]

    assert urgent["title"]
    assert urgent["contacts"][0] == {
        "name": "Emergency services",
        "phone": "999",
        "text": "Call if someone is in danger now. If you cannot speak, press 55 on a mobile when asked. "
        "Police need your location.",
        "hours": "Any time",
    }


def test_problems_are_listed(source):
    assert search_json("age=abc")["problems"] == ["Enter an age such as 7 or 18 months, not “abc”."]


def test_decisions_are_listed_separately(source):
    engine().put("memory", [SearchDocument(id="decision:1", kind="decision", url="/d/", title="Respite agreed")])

    shape = search_json("q=respite")

    assert (shape["total"], [item["id"] for item in shape["decisions"]]) == (0, ["decision:1"])


def test_search_drains_the_outbox_first(source):
    source.put("sleep", "Sleep well")
    Note.objects.create(source="memory", document_id="sleep")

    assert search_json("q=sleep")["total"] == 1


def test_no_results_offers_word_relaxation(source):
    source.put("swim", "Swimming", kind="activity", codes={"day": frozenset({"saturday"})})
    Note.objects.create(source="memory", document_id="swim")

    shape = search_json("q=submarines+on+saturdays")

    assert (shape["total"], [(item["without"], item["total"]) for item in shape["relaxations"]]) == (0, [("words", 1)])


def test_exact_title_outranks_higher_term_frequency(source):
    source.put("seniors", "Brickworks Seniors", other_names="Brickworks", terms="Brickworks", body="Brickworks")
    source.put("it", "Brickworks", body="A club where children build whatever they like, by themselves or together.")
    engine().put("memory", source.values())

    assert [item["id"] for item in search_json("q=brickworks")["results"]] == ["it", "seniors"]


def test_foreign_crisis_words_are_not_spell_corrected(source):
    source.put("bikes", "Bike hire")
    engine().put("memory", source.values())

    response = search_json("q=mąż mnie bije")

    assert "urgent" in response
    assert "corrected" not in response


def test_type_is_a_reason_only_if_the_card_names_it(source):
    source.put("club", "Friday youth club")
    source.put("choir", "Choir", body="Youth welcome at our club.")
    engine().put("memory", [replace(item, kind="activity") for item in source.values()])

    why = {item["id"]: item.get("why") for item in search_json("q=youth club")["results"]}

    assert why == {"club": ["Activity"], "choir": None}


def test_body_match_reason_allows_for_synonyms(source):
    source.put("home", "Changes to your home", body="We fit a through floor lift, and a handrail.")
    engine().put("memory", source.values())

    with thesaurus.override_synonyms([thesaurus.Group("stairlift", same=("through floor lift",))]):
        why = [search_json(f"q={word}")["results"][0]["why"] for word in ("stairlift", "handrail")]

    assert why == [["mentions stairlift or something like it"], ["mentions handrail"]]


@pytest.mark.parametrize(
    ("question", "shown"), [("art+studio", ["studio"]), ("art+zebras+saturday", ["studio", "room"])]
)
def test_other_sorts_show_partial_matches_only_without_results(source, question, shown):
    source.put("studio", "Art studio", "service")
    source.put("room", "A big hall with many rooms", "service", body="There is a corner for art.")
    engine().put("memory", source.values())

    assert [item["id"] for item in search_json(f"q={question}&sort=az")["results"]] == shown


def test_partial_match_reports_missing_topic_words(source):
    monday, free = {"day": frozenset({"monday"})}, {"cost": frozenset({"free"})}
    source.put("chess", "Chess", "service", codes=monday | free)
    source.put("bells", "Bells", "service", codes=monday | free)
    engine().put("memory", source.values())

    lacks = {item["id"]: item["lacks"] for item in search_json("q=free chess sunday")["results"]}

    assert lacks == {"chess": ["day"], "bells": ["day", "words"]}


def test_negated_need_is_not_a_reason(source):
    needs = [registry.Term("autism", "Autism"), registry.Term("adhd", "ADHD")]
    registry.register_vocabulary("need", lambda: needs)
    source.put("chess", "Chess", codes={"need": frozenset({"autism", "adhd"})})
    engine().put("memory", source.values())

    response = search_json("q=chess, he does not have autism")

    assert [item["value"] for item in response["understood"]] == ["not-autism"]
    assert response["results"][0]["why"] == ["chess"]
