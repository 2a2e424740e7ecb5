"""Age recognition."""

import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.parser.recognisers.age import MAX_IMPLICIT_AGE, find_ages, find_invalid_ages
from search.parser.tokens import TokenStream

pytestmark = pytest.mark.everyday


def read(text):
    return [item.value for item in find_ages(TokenStream(text))]


@pytest.mark.parametrize(
    ("typed", "values"),
    [
        ("7yo boy", ["7"]),
        ("7 year old", ["7"]),
        ("my seven year old", ["7"]),
        ("girl 7 with downs", ["7"]),
        ("son aged 7", ["7"]),
        ("two boys 8 and 11", ["8", "11"]),
        ("twins aged 3 and 5", ["3", "5"]),
        ("an 8 and a 10 year old", ["8", "10"]),
        ("ages 5 to 11", ["5-11"]),
        ("5-11 year olds", ["5-11"]),
        ("between 5 and 7", ["5-7"]),
        ("year 9", ["13-14"]),
        ("hes 13 with the understanding of a 5 year old", ["13"]),
        ("shes 15 but acts like a 6 year old", ["15"]),
        ("he is in yr 7", ["11-12"]),
        ("y10", ["14-15"]),
        ("year one", ["5-6"]),
        ("my son is one", ["1"]),
        ("girl one year old", ["1"]),
        ("kids 7 and one in a buggy", ["7"]),
        ("starting reception", ["4-5"]),
        ("key stage 2", ["7-11"]),
        ("toddler group", ["1-3"]),
        ("baby sensory", ["0-1"]),
        ("teenager", ["13-18"]),
        ("young adult", ["18-25"]),
        ("turning 16", ["16"]),
        ("she will be 18", ["18"]),
        ("my son is 15 in june", ["15"]),
        ("im 12", ["12"]),
        ("18 month old", ["1.5"]),
        ("under 5s", ["0-4"]),
        ("under fives", ["0-4"]),
        ("16+", ["16-25"]),
        ("over 18s", ["18-25"]),
        ("travel to college help 17", ["17"]),
        ("a 4yr old", ["4"]),
        ("one is 7 with autism the other is 3", ["7", "3"]),
        ("three girls 4, 7 and 9", ["4", "7", "9"]),
        ("shes 5 and up from 2 every night", ["5"]),
        ("a coat is world war 3 and shes 9", ["9"]),
        ("still in nappies at 7", ["7"]),
        ("not talking at 2", ["2"]),
    ],
)
def test_ages_are_recognised(typed, values):
    assert read(typed) == values


@pytest.mark.parametrize(
    "typed",
    [
        "15 hours free childcare",
        "30 hours",
        "section 17",
        "option 2",
        "within 3 miles",
        "at 6 pm",
        "10am",
        "under £10",
        "post 16 transport",
        "waiting 2 years",
        "2 years ago",
        "two kids",
        "level 3",
        "part 3",
        "baby clinic",
        "s17",
        "ive had him since he was 2",
        "all of us in 2 bedrooms",
        "took 4 of us to hold him",
        "open till 5",
        "not sleeping at 3",
        "i cant pick him up at 3",
        "doesnt finish school at 3",
        "still at work at 5",
        "three kids one in a wheelchair",
        "twins one has autism",
        "",
    ],
)
def test_other_numbers_are_not_ages(typed):
    assert read(typed) == []


@pytest.mark.parametrize("typed", ["age 400", "aged 121", "999 year old"])
def test_impossible_age_is_reported(typed):
    reading = TokenStream(typed)

    assert [said for said, _ in find_invalid_ages(reading)]
    assert list(find_ages(reading)) == []


@given(st.integers(0, MAX_IMPLICIT_AGE))
def test_every_age_of_a_young_person_is_read(age):
    assert read(f"{age} year old") == [str(age)]
    assert read(f"aged {age}") == [str(age)]


@given(st.text())
def test_arbitrary_text_gives_valid_ranges(text):
    for parsed in find_ages(TokenStream(text)):
        assert 0 <= parsed.lowest <= parsed.highest
        assert parsed.name


@pytest.mark.parametrize(
    ("typed", "age"),
    [("14 with reading age of 7", 14), ("hes 15 but like a 5 year old", 15), ("he is 19 day activities", 19)],
)
def test_developmental_age_is_ignored(typed, age):
    assert [item.lowest for item in find_ages(TokenStream(typed))] == [age]
