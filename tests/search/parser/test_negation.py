"""Negation detection."""

from dataclasses import replace

import pytest

from search.parser import parse_query

pytestmark = pytest.mark.everyday


def keys(found):
    return {part.key for part in found.parts}


@pytest.mark.parametrize(
    ("typed", "refused"),
    [
        ("something to do on saturday not swimming", "words:not-swimming"),
        ("club for boy 10 thats not football", "words:not-football"),
        ("anything but football for 8 year old", "words:not-football"),
        ("indoor fun, no sports", "words:not-sports"),
        ("he hates swimming what else is there", "words:not-swimming"),
        ("activities except horse riding", "words:not-horse-riding"),
        ("she doesnt like ball games", "words:not-ball-games"),
        ("we dont want medication for him", "words:not-medication"),
        ("dont want a club just someone to talk to", "kind:not-activity"),
    ],
)
def test_negated_term_is_not_searched_for(knowledge, typed, refused):
    parsed = parse_query(typed, knowledge)

    assert refused in keys(parsed)
    assert not set(refused.partition("not-")[2].split("-")) & set(parsed.words.split())


def test_two_terms_can_be_negated(knowledge):
    assert {"words:not-football", "words:not-rugby"} <= keys(parse_query("a team, not football or rugby", knowledge))


@pytest.mark.parametrize(
    "typed",
    [
        "my 3 year old is not talking",
        "no sleep",
        "not eating",
        "he isnt toilet trained",
        "not coping at school",
        "hates haircuts",
        "she doesnt want to eat",
        "he doesnt want to go to school",
        "club for kids not in school",
        "swimming not too loud",
        "hasnt left the house except for hospital",
        "nothing except football interests him",
    ],
)
def test_difficulty_is_not_a_negation(knowledge, typed):
    assert not [key for key in keys(parse_query(typed, knowledge)) if ":not-" in key]


@pytest.mark.parametrize(
    "typed", ["he isnt autistic but he cant read", "not autistic but cant read", "hasnt got autism he cant read"]
)
def test_denied_need_is_negated(knowledge, typed):
    parsed = parse_query(typed, knowledge)

    assert "need:not-autism" in keys(parsed)
    assert "read" in parsed.words


@pytest.mark.parametrize("typed", ["not autistic enough for help", "not just autistic", "no autism diagnosis"])
def test_unconfirmed_need_is_not_negated(knowledge, typed):
    assert "need:not-autism" not in keys(parse_query(typed, knowledge))


def test_negation_can_be_removed(knowledge):
    [part] = [item for item in parse_query("drama not dance", knowledge).parts if item.filter == "words"]

    assert (part.name, part.preference.refused) == ("Not dance", True)
    assert "words:not-dance" not in keys(parse_query("drama not dance", replace(knowledge, without={part.key})))


@pytest.mark.parametrize(
    ("typed", "name"),
    [
        ("drama not mornings", "Not in the morning"),
        ("drama, not in the evening", "Not in the evening"),
        ("drama cant do mornings", "Not in the morning"),
        ("drama not sundays", "Not on Sundays"),
        ("drama not on school nights", "Not on school nights"),
        ("drama not a helpline", "No helpline"),
        ("drama he isnt autistic", "Not autism"),
    ],
)
def test_negation_labels(knowledge, typed, name):
    assert [part.name for part in parse_query(typed, knowledge).parts] == [name]


def test_negation_continues_from_time_to_day(knowledge):
    assert keys(parse_query("drama not mornings or sundays", knowledge)) == {"time:not-morning", "day:not-sunday"}
    shown = [part.name for part in parse_query("drama not mornings or weekdays", knowledge).parts]
    assert shown == ["Not in the morning", "Not weekdays"]


@pytest.mark.parametrize(
    ("typed", "understood"),
    [
        ("drama not for babies", {"age:2-25"}),
        ("drama not for under 5s", {"age:5-25"}),
        ("drama not for babies, he is 7", {"age:7"}),
        ("drama not for babies or toddlers", {"age:4-25"}),
        ("drama not for young adults", {"age:0-17"}),
        ("drama not for teenagers", set()),
        ("drama not free", set()),
        ("drama not for autism", {"need:not-autism"}),
        ("drama non autistic", set()),
        ("drama not half term", set()),
        ("drama not in the summer holidays", set()),
        ("drama not this saturday", set()),
        ("drama not in tile hill", set()),
        ("drama not near cv6", set()),
        ("drama not in term time", {"season:school_holidays"}),
        ("drama not in the holidays", {"season:term_time"}),
        ("drama not a helpline", {"kind:not-helpline"}),
    ],
)
def test_negated_filter_is_neither_preference_nor_search_term(knowledge, typed, understood):
    parsed = parse_query(typed, knowledge)

    assert keys(parsed) == understood
    assert parsed.words == "drama"


@pytest.mark.parametrize(
    ("typed", "wish"),
    [
        ("drama why not free", "cost:free"),
        ("drama not under £5", "cost:under_5"),
        ("not just autism", "need:autism"),
        ("drama not far from tile hill", "near:Tile Hill"),
        ("not talking at 2", "age:2"),
    ],
)
def test_other_uses_of_not_keep_the_filter(knowledge, typed, wish):
    assert wish in keys(parse_query(typed, knowledge))
