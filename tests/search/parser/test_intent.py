"""One decision: advice, something to attend or a school."""

from dataclasses import replace
from datetime import date, time

import pytest

from search.parser import parse_query
from search.query import Intent
from search.registry import Term

pytestmark = pytest.mark.everyday


def names(typed, knowledge):
    return [part.name for part in parse_query(typed, knowledge).parts]


@pytest.mark.parametrize(
    "typed",
    [
        "school say he can only do mornings till easter",
        "can the club charge us more on saturdays",
        "speech therapy stopped after christmas",
        "nursery cant cope with him",
        "the hoist broke on friday",
    ],
)
def test_a_problem_wants_advice_and_has_no_filters(knowledge, typed):
    parsed = parse_query(typed, knowledge)

    assert parsed.intent == Intent.ADVICE
    assert not parsed.parts


@pytest.mark.parametrize(
    ("typed", "intent"),
    [
        ("we can only do mornings", Intent.ATTEND),
        ("school says he needs exercise any clubs on saturday", Intent.ATTEND),
        ("kicked out of football need a new club", Intent.ATTEND),
        ("special schools near cv6", Intent.SCHOOL),
        ("are there colleges that teach catering", Intent.UNKNOWN),
        ("portage", Intent.UNKNOWN),
    ],
)
def test_a_request_does_not_want_advice(knowledge, typed, intent):
    with_schools = replace(knowledge, terms={**knowledge.terms, "school": (Term("special", "Special"),)})

    assert parse_query(typed, with_schools).intent == intent


@pytest.mark.parametrize("typed", ["half term", "whats on half term", "this weekend autistic 7 year old"])
def test_time_off_alone_asks_for_things_to_do(knowledge, typed):
    assert "Things to do" in names(typed, knowledge)
    assert any(each.dates for each in parse_query(typed, knowledge).preferences)


@pytest.mark.parametrize("typed", ["dentist half term", "help this weekend", "open now"])
def test_a_date_with_another_subject_does_not(knowledge, typed):
    assert "Things to do" not in names(typed, knowledge)


def test_rain_rules_out_outdoor_places(knowledge):
    assert "Indoors" in names("rainy day ideas", knowledge)


@pytest.mark.parametrize(("hour", "first", "last"), [(16, 8, 8), (17, 14, 15)])
def test_this_weekend_moves_on_at_five_on_sunday(knowledge, hour, first, last):
    sunday = replace(knowledge, today=date(2026, 11, 8), time_of_day=time(hour))

    day = parse_query("swimming this weekend", sunday).preferences[0]

    assert day.dates == ((date(2026, 11, first), date(2026, 11, last)),)


@pytest.mark.parametrize(
    "typed", ["how do i get him into a special school", "hes 3 and not saying anything", "baby failed the hearing test"]
)
def test_a_process_or_a_worry_asks_for_advice(knowledge, typed):
    assert parse_query(typed, knowledge).intent == Intent.ADVICE


def test_a_wet_day_is_about_the_weather(knowledge):
    assert "Indoors" in names("somewhere to go on a wet day", knowledge)


def test_a_question_about_a_wait_asks_for_advice_about_the_service(knowledge):
    parsed = parse_query("how long is the wait for portage", knowledge)

    assert parsed.words == "portage"
    assert parsed.intent == Intent.ADVICE


def test_a_question_about_the_councils_plans_asks_for_no_type_of_listing(knowledge):
    parsed = parse_query("what is the council doing about special schools", replace(knowledge, terms={}))

    assert (parsed.intent, parsed.parts) == (Intent.UNKNOWN, ())
