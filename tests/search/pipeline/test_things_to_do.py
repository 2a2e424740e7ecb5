"""A search for things to do lists leisure, and leads with it."""

import csv
from collections import Counter
from datetime import datetime, timedelta
from pathlib import Path
from unittest.mock import Mock

import pytest

from search import registry
from search.backends import engine
from search.bootstrap import set_up_synonyms
from search.documents import ENDING, HAS_WAIT, NO_SPACES
from search.query import Intent
from search.semantic import purpose
from signpost import settable_clock
from tests.search.support.queries import find_ids, run_search

HELD_OUT = Path(__file__).parents[1] / "data" / "outings_held_back.csv"


@pytest.fixture
def listings(db, source):
    source.put("disco", "Disco", kind="event", codes={"topic": {"things-to-do"}})
    source.put("untagged", "Picnic", kind="event")
    source.put("workshop", "Budgeting for parents", kind="event", codes={"topic": {"money-and-benefits"}})
    source.put("loans", "Loans", kind="service", codes={"topic": {"equipment"}}, told={"kind": {"activity"}})
    engine().put("memory", source.values())


def test_things_to_do_lead_with_leisure(listings):
    assert find_ids("things to do")[0] == "disco"


@pytest.mark.parametrize("query", ["things to do for parents", "budgeting activities", "events"])
def test_a_workshop_is_found_when_it_may_be_wanted(listings, query):
    assert "workshop" in find_ids(query)


def test_a_day_out_finds_no_guide_on_another_topic(listings, source):
    source.put("exclusion", "A day out of nursery", codes={"topic": {"early-years-and-childcare"}})
    engine().put("memory", source.values())

    assert "exclusion" not in find_ids("day out")


@pytest.fixture
def places(db, source):
    source.put("club", "Autism outings club", kind="activity", codes={"cost": {"free"}})
    source.put("disco", "Silent disco in the library", kind="event")
    source.put("barn", "Play barn", kind="activity", codes={"access": {"indoors"}}, is_place_to_go=True)
    source.put("park", "Abbey Park", kind="activity", codes={"cost": {"free"}}, is_place_to_go=True)
    source.put("libraries", "Libraries and their calm corners", kind="service", is_place_to_go=True)
    engine().put("memory", source.values())


def test_a_day_out_leads_with_places(places):
    assert set(find_ids("days out")[:3]) == {"barn", "park", "libraries"}
    assert find_ids("free days out")[:2] == ["park", "club"]
    assert find_ids("somewhere to go when it rains")[0] == "barn"


@pytest.mark.parametrize("code", [NO_SPACES, HAS_WAIT])
def test_an_activity_with_room_comes_before_one_without(db, source, code):
    source.put("full", "Football Rovers", kind="activity", codes={"focus": {code}})
    source.put("open", "Football United", kind="activity")
    engine().put("memory", source.values())

    assert find_ids("football") == ["open", "full"]
    assert find_ids("football rovers")[0] == "full"


def test_the_only_lessons_lead_despite_their_wait(db, source):
    set_up_synonyms()
    source.put("lessons", "Ripple swimming lessons", kind="activity", codes={"focus": {HAS_WAIT}})
    source.put("swim", "Quiet swimming", kind="activity")
    engine().put("memory", source.values())

    assert find_ids("swimming lessons") == ["lessons", "swim"]
    assert find_ids("swimming") == ["swim", "lessons"]


def test_tickets_are_for_the_thing_named(db, source):
    source.put("guide", "Carer tickets", summary="Free tickets for a panto or a museum.")
    source.put("show", "Relaxed panto", kind="event")
    engine().put("memory", source.values())

    assert find_ids("panto tickets")[0] == "show"


def test_a_passing_mention_does_not_overtake_a_full_activity(db, source):
    source.put("full", "Climbing club", kind="activity", codes={"focus": {NO_SPACES}})
    source.put("youth", "Youth club", kind="activity", terms="Climbing")
    engine().put("memory", source.values())

    assert find_ids("climbing on a wall")[0] == "full"


def test_a_session_that_has_ended_is_not_offered(db, source, monkeypatch):
    now = datetime(2026, 11, 24, 15, tzinfo=settable_clock.LONDON)
    monkeypatch.setattr(settable_clock, "now", lambda: now)
    for name, hour in (("morning", 9), ("running", 14)):
        start = now.replace(hour=hour)
        ends = {start: start + timedelta(hours=2)}
        source.put(name, f"{name} disco", kind="event", codes={"focus": {ENDING}}, occurrences=(start,), ends=ends)
    source.put("course", "Disco course", kind="activity", codes={"focus": {ENDING}})
    engine().put("memory", source.values())

    assert find_ids("things to do") == ["running"]
    assert set(find_ids("disco")) == {"running", "course"}


def test_the_thing_named_outranks_a_match_for_only_a_filter(db, source):
    set_up_synonyms()
    club = "An after school club."
    evening = {"kind": {"activity"}, "time": {"afternoon", "evening"}}
    source.put("nights", "The Late Club: nights out", kind="activity", codes=evening)
    source.put("care", "Copperbeam", kind="childcare", summary=club, body=club)
    source.put("play", "Jumblewood", kind="activity", body="Soft play.")
    engine().put("memory", source.values())

    assert find_ids("after school club")[0] == "care"
    assert find_ids("softplay")[0] == "play"


@pytest.mark.parametrize("query", ["somewhere to take grandad and the kids", "a nice trip for us and my teenager"])
def test_a_wish_leads_with_places_whoever_is_going(places, source, query):
    source.put("kinship", "Grandad and teenager trips", kind="activity")
    engine().put("memory", source.values())

    assert set(find_ids(query)[:3]) == {"barn", "park", "libraries"}


def test_a_wish_can_be_searched_for_as_typed(places):
    query = "a nice trip for us and my teenager"

    assert run_search(query).request.wants_places
    assert not run_search(query, without="kind:activity").request.wants_places


@pytest.mark.parametrize(
    "query", ["what happens when she turns 16", "where to go for a second opinion on his epilepsy"]
)
def test_a_question_is_not_an_outing(places, query):
    request = run_search(query).request

    assert request.intent == Intent.ADVICE
    assert not request.wanted_codes("kind")


def test_a_day_out_is_found_by_its_phrase_if_the_classifier_fails(places, monkeypatch):
    monkeypatch.setattr(purpose, "probabilities", Mock(side_effect=OSError))

    assert set(find_ids("days out")[:3]) == {"barn", "park", "libraries"}


@pytest.mark.evaluation
def test_held_out_wishes_find_places_and_questions_do_not(demonstration, own_index):
    engine().replace_all(registry.all_documents())
    right = Counter()
    for row in csv.DictReader(HELD_OUT.read_text(encoding="utf-8").splitlines()):
        response = run_search(row["query"])
        if row["purpose"] == "outing":
            right["outing"] += any("is_place" in hit.card for hit in response.result.hits[:3])
        else:
            right["help"] += "event" not in response.request.wanted_codes("kind")

    assert right["outing"] >= 30  # of 40
    assert right["help"] >= 23  # of 30
