"""What is not wanted, and what only sounds refused."""

from dataclasses import replace

import pytest

from search.parser import parse_query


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
def test_what_is_not_wanted_is_refused_and_not_looked_for(knowledge, typed, refused):
    found = parse_query(typed, knowledge)

    assert refused in keys(found)
    assert not set(refused.partition("not-")[2].split("-")) & set(found.words.split())


def test_two_things_may_be_refused_at_once(knowledge):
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
def test_what_is_hard_for_a_child_is_not_refused(knowledge, typed):
    assert not [key for key in keys(parse_query(typed, knowledge)) if ":not-" in key]


@pytest.mark.parametrize(
    "typed", ["he isnt autistic but he cant read", "not autistic but cant read", "hasnt got autism he cant read"]
)
def test_a_need_that_somebody_has_not_got_is_not_looked_for(knowledge, typed):
    found = parse_query(typed, knowledge)

    assert "need:not-autism" in keys(found)
    assert "read" in found.words


@pytest.mark.parametrize("typed", ["not autistic enough for help", "not just autistic", "no autism diagnosis"])
def test_a_need_that_is_only_not_yet_settled_stays(knowledge, typed):
    assert "need:not-autism" not in keys(parse_query(typed, knowledge))


def test_what_is_refused_can_be_taken_back(knowledge):
    [part] = [each for each in parse_query("drama not dance", knowledge).parts if each.filter == "words"]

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
def test_what_is_refused_is_shown_as_refused(knowledge, typed, name):
    assert [part.name for part in parse_query(typed, knowledge).parts] == [name]


def test_a_day_is_refused_with_the_part_of_a_day_before_it(knowledge):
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
def test_what_not_leads_to_is_no_wish_and_is_not_looked_for(knowledge, typed, understood):
    found = parse_query(typed, knowledge)

    assert keys(found) == understood
    assert found.words == "drama"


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
def test_other_uses_of_not_leave_the_wish(knowledge, typed, wish):
    assert wish in keys(parse_query(typed, knowledge))
