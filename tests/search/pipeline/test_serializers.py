"""A search's answer has interchange 3's shape."""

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


def asked(text):
    question = read_parameters(QueryDict(text))
    return as_json(question, answer(question.request), page="/search/")


def test_an_empty_answer_has_the_keys_that_always_stand(shelf):
    assert asked("") == {"query": "", "total": 0, "page": 1, "pages": 1, "results": [], "facets": {}}


def test_a_result_says_all_we_know_and_nothing_more(shelf):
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

    shape = asked("q=saturday+sunbeams&near=CV1+5RR")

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
    urgent = asked("q=suicide")["urgent"]

    assert urgent["title"]
    assert urgent["contacts"][0] == {
        "name": "Emergency services",
        "phone": "999",
        "text": "Someone is in danger now. If you cannot speak, press 55 on a mobile.",
        "hours": "Any time",
    }


def test_what_could_not_be_used_is_said(shelf):
    assert asked("age=abc")["problems"] == ["The age has to be a number of years, such as 7, not “abc”."]


def test_decisions_stand_in_a_group_of_their_own(shelf):
    engine().put("shelf", [SearchDocument(id="decision:1", kind="decision", url="/d/", title="Respite agreed")])

    shape = asked("q=respite")

    assert (shape["total"], [each["id"] for each in shape["decisions"]]) == (0, ["decision:1"])


def test_a_question_first_brings_the_index_up_to_date(shelf):
    shelf.put("sleep", "Sleep well")
    Note.objects.create(source="shelf", document_id="sleep")

    assert asked("q=sleep")["total"] == 1


def test_where_nothing_has_the_word_it_says_what_would_be_found_without_it(shelf):
    shelf.put("swim", "Swimming", codes={"day": frozenset({"saturday"})})
    Note.objects.create(source="shelf", document_id="swim")

    shape = asked("q=submarines+on+saturdays")

    assert (shape["total"], [(each["without"], each["total"]) for each in shape["relaxations"]]) == (0, [("words", 1)])


def test_the_listing_that_is_called_as_the_question_comes_before_one_that_says_it_more_often(shelf):
    shelf.put("seniors", "Brickworks Seniors", other_names="Brickworks", terms="Brickworks", body="Brickworks")
    shelf.put("it", "Brickworks", body="A club where children build whatever they like, by themselves or together.")
    engine().put("shelf", shelf.values())

    assert [each["id"] for each in asked("q=brickworks")["results"]] == ["it", "seniors"]


def test_words_of_danger_in_another_language_are_not_mended_into_english(shelf):
    shelf.put("bikes", "Bike hire")
    engine().put("shelf", shelf.values())

    answered = asked("q=mąż mnie bije")

    assert "urgent" in answered
    assert "corrected" not in answered


def test_not_every_activity_is_said_to_be_a_youth_club(shelf):
    shelf.put("club", "Friday youth club")
    shelf.put("choir", "Choir", body="Youth welcome at our club.")
    engine().put("shelf", [replace(each, kind="activity") for each in shelf.values()])

    why = {each["id"]: each.get("why") for each in asked("q=youth club")["results"]}

    assert why == {"club": ["Youth club"], "choir": None}


def test_a_result_is_not_said_to_mention_a_word_of_which_it_may_have_a_synonym(shelf):
    shelf.put("home", "Changes to your home", body="We fit a through floor lift, and a handrail.")
    engine().put("shelf", shelf.values())

    with thesaurus.override_synonyms([thesaurus.Group("stairlift", same=("through floor lift",))]):
        why = [asked(f"q={word}")["results"][0]["why"] for word in ("stairlift", "handrail")]

    assert why == [["mentions stairlift or something like it"], ["mentions handrail"]]


@pytest.mark.parametrize(
    ("question", "shown"), [("art+studio", ["studio"]), ("art+zebras+saturday", ["studio", "room"])]
)
def test_another_order_than_the_best_shows_what_comes_close_only_where_nothing_is_found(shelf, question, shown):
    shelf.put("studio", "Art studio")
    shelf.put("room", "A big hall with many rooms", body="There is a corner for art.")
    engine().put("shelf", shelf.values())

    assert [each["id"] for each in asked(f"q={question}&sort=az")["results"]] == shown


def test_what_comes_close_says_that_it_lacks_the_thing_that_was_named_beside_a_wish(shelf):
    monday, free = {"day": frozenset({"monday"})}, {"cost": frozenset({"free"})}
    shelf.put("chess", "Chess", codes=monday | free)
    shelf.put("bells", "Bells", codes=monday | free)
    engine().put("shelf", shelf.values())

    lacks = {each["id"]: each["lacks"] for each in asked("q=free chess sunday")["results"]}

    assert lacks == {"chess": ["day"], "bells": ["day", "words"]}


def test_what_is_for_autism_too_is_not_said_to_be_there_for_not_being_so(shelf):
    needs = [registry.Term("autism", "Autism"), registry.Term("adhd", "ADHD")]
    registry.register_vocabulary("need", lambda: needs)
    shelf.put("chess", "Chess", codes={"need": frozenset({"autism", "adhd"})})
    engine().put("shelf", shelf.values())

    answered = asked("q=chess, he does not have autism")

    assert [each["value"] for each in answered["understood"]] == ["not-autism"]
    assert answered["results"][0]["why"] == ["chess"]
