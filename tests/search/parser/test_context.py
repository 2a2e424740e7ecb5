"""Words whose meaning depends on context. Today is Tuesday 24 November 2026."""

import pytest

from search.parser import parse_query

pytestmark = pytest.mark.everyday


def chips(typed, knowledge):
    return [part.name for part in parse_query(typed, knowledge).parts]


@pytest.mark.parametrize(
    "typed",
    [
        "melt downs", "nail polish", "seizure free for a year", "bullied online", "shes gone quiet", "5 a side football", "size 7 nappies",
        "only eats 4 things", "she is 2 years behind in reading", "been on the list 18 months", "his ehcp is 3 years old",
        "good morning i need help", "parents evening went badly", "annual review tomorrow", "interested in rugby",
        "moved from tile hill", "surely thats not allowed", "not in a wheelchair", "doesnt need a hoist",
        "doesnt have to be free", "not just term time", "doesnt have to be saturday", "we'd like swimming",
        "i work saturdays and he scares me", "need a break from ds", "im scared of him", "we'd waited years", "too big to lift", "bouncing calms him",
        "husband signed something", "no hoist needed", "hoist not needed", "he doesnt use a wheelchair", "he only drops off in the car",
    ],
)  # fmt: skip
def test_false_friends_are_not_filters(knowledge, typed):
    assert chips(typed, knowledge) == []


@pytest.mark.parametrize(
    ("typed", "keys"),
    [
        ("the hoist packed up on friday with him in it. who do i ring", []),
        ("she was fine until christmas, then stopped eating", []),
        ("he falls apart at home, school see nothing", []),
        ("he is 7, saturdays are best", ["age:7", "day:saturday", "kind:activity"]),
        ("he is so bored, is there anything he might enjoy on saturday", ["day:saturday"]),
        ("drums please, we can only do saturdays", ["day:saturday"]),
        ("he has drums on his mind saturday", []),
    ],
)  # fmt: skip
def test_narrative_clause_adds_no_time_cost_or_delivery_filter(knowledge, typed, keys):
    assert [part.key for part in parse_query(typed, knowledge).parts] == keys


def test_false_friend_stays_a_search_term_after_abbreviation_expansion(knowledge):
    assert parse_query("ot for melt downs", knowledge).words == "occupational therapy melt downs"


@pytest.mark.parametrize(
    ("typed", "keys"),
    [
        ("any day but monday", ["day:not-monday"]),
        ("neither saturday nor sunday", ["day:not-saturday", "day:not-sunday"]),
        ("saturdays are no good", ["day:not-saturday"]),
        ("mornings dont work", ["time:not-morning"]),
        ("autism ruled out", ["need:not-autism"]),
        ("tried football didnt like it", ["words:not-football"]),
        ("i work saturdays need swimming for him", []),
        ("i work saturdays who can look after him", ["day:saturday"]),
    ],
)
def test_negation_forms(knowledge, typed, keys):
    assert [part.key for part in parse_query(typed, knowledge).parts] == keys


@pytest.mark.parametrize(
    ("typed", "shown"),
    [
        ("9 y/o", ["Age 9"]),
        ("for 8-12s", ["Age 8 to 12"]),
        ("DS7", ["Age 7"]),
        ("age 5 things to do", ["Age 5", "Things to do"]),
        ("4 years 6 months", ["Age 4"]),
        ("two and a half", ["Age 2"]),
        ("6 week old", ["6 weeks"]),
        ("18mo", ["18 months"]),
        ("kids 5, 9 and 13", ["Age 5", "Age 9", "Age 13"]),
        ("trisomy 21", ["Down's syndrome"]),
        ("saturday 10-12", ["Saturday"]),
        ("50p", ["Under £5"]),
        ("within 5km of cv6", ["Within 3.1 miles", "Near CV6"]),
        ("mon-fri", ["Monday to Friday"]),
        ("day after tomorrow", ["Thursday 26 November"]),
        ("a week on saturday", ["Saturday 5 December"]),
        ("weekend after next", ["Saturday 5 December", "Sunday 6 December"]),
        ("saturday the 9th", ["Saturday 9 January"]),
        ("jan 16", ["Saturday 16 January"]),
        ("may bank holiday", ["Monday 3 May"]),
        ("next bank holiday", ["Friday 25 December"]),
        ("bank holiday monday", ["Monday 28 December"]),
        ("bank holiday weekend", ["Bank holiday weekend (26 to 28 December)"]),
        ("christmas this saturday", ["Saturday 28 November"]),
        ("august", ["August (1 to 31 August 2027)"]),
        ("dob 03/04/2019", ["Age 7"]),
        ("born december 2019", ["Age 6"]),
        ("born in 2019", ["Age 6 to 7"]),
        ("on 03/04/2019", []),
        ("last friday of the month", ["Friday 27 November or 25 December or 29 January"]),
        ("at easter", ["School holidays (26 March to 11 April)"]),
    ],
)
def test_numbers_and_dates_are_consumed_and_labelled(knowledge, typed, shown):
    assert chips(f"swimming {typed}", knowledge) == shown
    assert parse_query(f"swimming {typed}", knowledge).words == "swimming"


@pytest.mark.parametrize(("typed", "named"), [("on 31 february", "31 february"), ("near narnia", "narnia")])
def test_invalid_date_or_unknown_place_is_reported(knowledge, typed, named):
    [note] = parse_query(f"swimming {typed}", knowledge).notes

    assert named in note.text


def test_whats_on_means_things_to_do(knowledge):
    assert set(chips("whats on saturday", knowledge)) == {"Things to do", "Saturday"}
