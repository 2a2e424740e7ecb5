"""A day, time or setting is a filter in a request, but not in a story."""

import pytest

from search.parser import parse_query

pytestmark = pytest.mark.everyday


def when_and_where(typed, knowledge):
    return {item.filter for item in parse_query(typed, knowledge).preferences if item.is_about_attending}


@pytest.mark.parametrize(
    "typed",
    [
        "school keep ringing me to collect him at 10am", "no school place for september", "cant afford food this week",
        "daughter fine at school explodes at home", "meltdowns after school", "wont get dressed in the morning",
        "tummy ache on monday mornings", "he is only allowed in for mornings", "meeting with the senco on friday what should i ask",
        "medication wears off in the afternoon", "she spends all weekend in her room", "he wont eat anything at lunchtime",
        "he has been banned from football on saturday", "my son talks to strangers on the internet", "dla renewal due in march",
        "something happened at school today", "school want him to go home at lunchtime", "anxious on sunday nights",
        "i need help he wont sleep at weekends", "need money for christmas", "speech therapy cancelled on tuesday",
        "bus didnt come today", "we dread christmas", "no heating at home", "nursery can only have her in the mornings is that legal",
    ],
)  # fmt: skip
def test_a_story_has_no_day_time_or_setting(knowledge, typed):
    assert when_and_where(typed, knowledge) == set()


@pytest.mark.parametrize(
    ("typed", "facet"),
    [
        ("falconry saturday", "day"), ("pottery on sunday no diagnosis", "day"), ("behaviour workshop in the evening", "time"),
        ("he has meltdowns so we need a small club on sundays", "day"), ("she wants to try archery at half term", "season"),
        ("i need someone to have him after school", "time"), ("is the library open tomorrow", "day"),
        ("he wont go out so we need a tutor at home", "delivery"),
        ("i want counselling online", "delivery"), ("physio at home", "delivery"), ("who can i ring this weekend", "day"),
        ("is there pottery on saturday", "day"), ("i am looking for chess on mondays", "day"),
    ],
)  # fmt: skip
def test_a_request_keeps_its_day_time_or_setting(knowledge, typed, facet):
    assert when_and_where(typed, knowledge) == {facet}


@pytest.mark.parametrize(
    "typed",
    [
        "is there anything on tomorrow", "anything happening this weekend", "what can we do today", "owt on tonight",
        "whats going on at half term", "any ideas for sunday", "what shall we do tomorrow",
        "something for my autistic 7 year old on saturday", "what to do this weekend near cv6", "is there much on next week",
        "need to get out of the house today", "what have you got on friday", "what can i do with the kids tomorrow",
    ],
)  # fmt: skip
def test_an_open_question_asks_for_things_to_do(knowledge, typed):
    parsed = parse_query(typed, knowledge)

    assert "Things to do" in [part.name for part in parsed.parts]
    assert not parsed.words


@pytest.mark.parametrize("typed", ["anything on sleep", "anything on autism", "what help is there at weekends"])
def test_a_question_with_another_subject_is_not_about_things_to_do(knowledge, typed):
    assert "kind" not in [part.filter for part in parse_query(typed, knowledge).parts]


@pytest.mark.parametrize(
    ("story", "request_", "facet"),
    [
        ("she cant walk far and her legs ache", "day out, she cant walk far", "access"),
        ("they have stopped his one to one", "club with one to one", "access"),
        ("her wheelchair is too small", "club for a wheelchair user", "access"),
        ("the club said he is too rough", "a club for him", "kind"),
        ("the head said there is no money", "things to do with no money", "cost"),
    ],
)
def test_a_difficulty_is_a_filter_only_in_a_request(knowledge, story, request_, facet):
    assert not parse_query(story, knowledge).parts
    assert facet in [part.filter for part in parse_query(request_, knowledge).parts]
