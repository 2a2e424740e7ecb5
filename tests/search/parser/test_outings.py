"""Requests for an outing."""

from dataclasses import replace

import pytest

from search.parser import parse_query
from search.query import Intent


@pytest.mark.parametrize(
    ("typed", "subject"),
    [
        ("days out", ""),
        ("grandad wants to take her out for the afternoon", ""),
        ("where can i take my son who screams", ""),
        ("somewhere indoors with a hoist", ""),
        ("something we can all do together", ""),
        ("a trip out to see animals with her cousins", "animals"),
    ],
)
def test_only_the_subject_of_an_outing_is_required(knowledge, typed, subject):
    parsed = parse_query(typed, knowledge)

    assert parsed.wants_outing
    assert parsed.words == subject


@pytest.mark.parametrize(
    "typed",
    [
        "where can i take him for a haircut",
        "somewhere for dads",
        "we need somewhere safe",
        "he wont go out",
        "a day out of school",
        "a club that has days out",
        "things to do for a 14 year old",
        "help with the cost of days out",
        "cant afford a day out",
    ],
)
def test_other_requests_are_not_outings(knowledge, typed):
    assert not parse_query(typed, knowledge).wants_outing


def test_an_emergency_is_not_an_outing(knowledge):
    typed = "we need to get out of the house"

    assert parse_query(typed, knowledge).wants_outing
    assert not parse_query(typed, replace(knowledge, is_emergency=True)).wants_outing


def test_an_outing_has_one_chip_that_removes_it(knowledge):
    [part] = parse_query("family day out", knowledge).parts

    assert not parse_query("family day out", replace(knowledge, without={part.key})).wants_outing


def test_a_need_orders_an_outing_but_does_not_narrow_it(knowledge):
    preferences = parse_query("day out with my autistic son", knowledge).preferences

    assert [each.weak for each in preferences if each.filter == "need"] == [True]


def test_a_question_about_the_councils_plans_asks_for_no_type_of_listing(knowledge):
    any_kind = replace(knowledge, terms={})
    parsed = parse_query("what is the council doing about special schools", any_kind)

    assert (parsed.intent, parsed.parts) == (Intent.UNKNOWN, ())
