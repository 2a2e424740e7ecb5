"""Search radius recognition."""

from dataclasses import replace

import pytest

from search.parser import parse_query

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    ("typed", "miles"),
    [
        ("swimming within 3 miles of cv6", "3"),
        ("swimming less than a mile from cv6", "1"),
        ("swimming no further than 2.5 miles away from cv6", "2.5"),
        ("swimming cv6 5 miles", "5"),
        ("swimming 2 miles from the rugby", "2"),
        ("swimming in walking distance of cv6", "1"),
        ("swimming not too far from cv6", "3"),
    ],
)
def test_radius_is_recognised_and_consumed(knowledge, typed, miles):
    parsed = parse_query(typed, knowledge)

    assert [part.value for part in parsed.parts if part.filter == "miles"] == [miles]
    assert [preference.within for preference in parsed.preferences if not preference.weak] == [float(miles)]
    assert (parsed.words, parsed.near is None, parsed.asks_where) == ("swimming", False, False)


def test_a_walk_that_is_not_far_from_a_place_is_near_it(knowledge):
    assert [
        preference.within for preference in parse_query("a family walk not far from cv6", knowledge).preferences
    ] == [3]


@pytest.mark.parametrize("typed", ["swimming within 3 miles", "swimming walking distance", "swimming close by"])
def test_where_no_place_is_named_we_ask_for_one(knowledge, typed):
    parsed = parse_query(typed, knowledge)

    assert (parsed.words, parsed.asks_where) == ("swimming", True)


def test_removed_place_does_not_prompt_for_location(knowledge):
    parsed = parse_query("swimming within 3 miles of cv6", replace(knowledge, without={"near:CV6"}))

    assert (parsed.words, parsed.near, parsed.asks_where) == ("swimming", None, False)


@pytest.mark.parametrize(
    "typed",
    [
        "school is 4 miles away transport",
        "we live within 2 miles of school bus pass",
        "running 5 miles a day",
        "walking frame",
        "he can walk, but not far",
        "she walks but not too far",
    ],
)
def test_other_distances_are_not_a_radius(knowledge, typed):
    parsed = parse_query(typed, knowledge)

    assert [part.key for part in parsed.parts if part.filter == "miles"] == []
    assert not parsed.asks_where
