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
from search.models import Note, Postcode
from search.pipeline.parameters import read_parameters
from search.pipeline.run import answer
from search.pipeline.serializers import as_json

pytestmark = pytest.mark.django_db


@pytest.fixture(autouse=True)
def home(db):
    Postcode.objects.get_or_create(code="CV15RR", defaults={"latitude": 52.4071, "longitude": -1.5076})


def search_json(text):
    question = read_parameters(QueryDict(text))
    return as_json(question, answer(question.request), page="/search/")


def test_empty_response_has_required_keys(shelf):
    assert search_json("") == {"query": "", "total": 0, "page": 1, "pages": 1, "results": [], "facets": {}}


def test_full_response_format(shelf):
    registry.register_vocabulary("need", lambda: [registry.Term("autism", "Autism")])
    shelf.put(
        "sunbeams",
        "Saturday Sunbeams",
        summary="Music and play.",
        codes={"need": frozenset({"autism"}), "day": frozenset({"saturday"})},
        places=(DocumentPlace(Point(52.4216, -1.5076), "CV6"),),
        occurrences=(datetime(2040, 11, 28, 10, tzinfo=UTC),),
        confirmed_on=date(2026, 10, 2),
    )
    shelf.put("line", "Sunbeams telephone line", reach="national")
    engine().put("shelf", shelf.values())

    shape = search_json("q=saturday+sunbeams&near=CV1+5RR")

    assert json.loads(json.dumps(shape)) == {
        "query": "saturday sunbeams",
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
                "kind": "guide",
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
                "kind": "guide",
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
            "kind": [{"value": "guide", "name": "guide", "count": 1}],
            "day": [{"value": "saturday", "name": "saturday", "count": 1}],
        },
        "relaxations": [
            {"without": "day", "total": 2, "url": "/search/?q=saturday+sunbeams&near=CV1+5RR&without=day%3Asaturday"}
        ],
    }


def test_crisis_words_bring_the_contacts(shelf):
    urgent = search_json("q=suicide")["urgent"]

    assert urgent["title"]
    assert urgent["contacts"][0] == {
        "name": "Emergency services",
        "phone": "999",
        "text": "Someone is in danger now. If you cannot speak, press 55 on a mobile.",
        "hours": "Any time",
    }


def test_problems_are_listed(shelf):
    assert search_json("age=abc")["problems"] == ["The age has to be a number of years, such as 7, not “abc”."]


def test_decisions_are_listed_separately(shelf):
    engine().put("shelf", [SearchDocument(id="decision:1", kind="decision", url="/d/", title="Respite agreed")])

    shape = search_json("q=respite")

    assert (shape["total"], [each["id"] for each in shape["decisions"]]) == (0, ["decision:1"])


def test_search_drains_the_outbox_first(shelf):
    shelf.put("sleep", "Sleep well")
    Note.objects.create(source="shelf", document_id="sleep")

    assert search_json("q=sleep")["total"] == 1


def test_no_results_offers_word_relaxation(shelf):
    shelf.put("swim", "Swimming", codes={"day": frozenset({"saturday"})})
    Note.objects.create(source="shelf", document_id="swim")

    shape = search_json("q=submarines+on+saturdays")

    assert (shape["total"], [(each["without"], each["total"]) for each in shape["relaxations"]]) == (0, [("words", 1)])


def test_exact_title_outranks_higher_term_frequency(shelf):
    shelf.put("seniors", "Brickworks Seniors", other_names="Brickworks", terms="Brickworks", body="Brickworks")
    shelf.put("it", "Brickworks", body="A club where children build whatever they like, by themselves or together.")
    engine().put("shelf", shelf.values())

    assert [each["id"] for each in search_json("q=brickworks")["results"]] == ["it", "seniors"]


def test_foreign_crisis_words_are_not_spell_corrected(shelf):
    shelf.put("bikes", "Bike hire")
    engine().put("shelf", shelf.values())

    answered = search_json("q=mąż mnie bije")

    assert "urgent" in answered
    assert "corrected" not in answered


def test_type_is_a_reason_only_if_the_card_names_it(shelf):
    shelf.put("club", "Friday youth club")
    shelf.put("choir", "Choir", body="Youth welcome at our club.")
    engine().put("shelf", [replace(each, kind="activity") for each in shelf.values()])

    why = {each["id"]: each.get("why") for each in search_json("q=youth club")["results"]}

    assert why == {"club": ["Youth club"], "choir": None}


def test_body_match_reason_allows_for_synonyms(shelf):
    shelf.put("home", "Changes to your home", body="We fit a through floor lift, and a handrail.")
    engine().put("shelf", shelf.values())

    with thesaurus.override_synonyms([thesaurus.Group("stairlift", same=("through floor lift",))]):
        why = [search_json(f"q={word}")["results"][0]["why"] for word in ("stairlift", "handrail")]

    assert why == [["mentions stairlift or something like it"], ["mentions handrail"]]


@pytest.mark.parametrize(
    ("question", "shown"), [("art+studio", ["studio"]), ("art+zebras+saturday", ["studio", "room"])]
)
def test_other_sorts_show_partial_matches_only_without_results(shelf, question, shown):
    shelf.put("studio", "Art studio")
    shelf.put("room", "A big hall with many rooms", body="There is a corner for art.")
    engine().put("shelf", shelf.values())

    assert [each["id"] for each in search_json(f"q={question}&sort=az")["results"]] == shown


def test_partial_match_reports_missing_topic_words(shelf):
    monday, free = {"day": frozenset({"monday"})}, {"cost": frozenset({"free"})}
    shelf.put("chess", "Chess", codes=monday | free)
    shelf.put("bells", "Bells", codes=monday | free)
    engine().put("shelf", shelf.values())

    lacks = {each["id"]: each["lacks"] for each in search_json("q=free chess sunday")["results"]}

    assert lacks == {"chess": ["day"], "bells": ["day", "words"]}


def test_negated_need_is_not_a_reason(shelf):
    needs = [registry.Term("autism", "Autism"), registry.Term("adhd", "ADHD")]
    registry.register_vocabulary("need", lambda: needs)
    shelf.put("chess", "Chess", codes={"need": frozenset({"autism", "adhd"})})
    engine().put("shelf", shelf.values())

    answered = search_json("q=chess, he does not have autism")

    assert [each["value"] for each in answered["understood"]] == ["not-autism"]
    assert answered["results"][0]["why"] == ["chess"]
