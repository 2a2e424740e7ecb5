"""Any URL parameters give a request, and invalid ones are reported."""

from urllib.parse import urlencode

import pytest
from django.http import QueryDict
from hypothesis import given
from hypothesis import strategies as st

from search import registry
from search.pipeline import parameters as pipeline_parameters
from search.pipeline.parameters import read_parameters
from search.query import literal_concepts
from search.registry import Term

PARAMETERS = ["q", "near", "miles", "age", "need", "topic", "kind", "access", "day", "cost", "sort", "page", "literal"]


@pytest.fixture(autouse=True)
def vocabulary(places, empty_registry):
    registry.register_vocabulary("need", lambda: [Term("autism", "Autism"), Term("adhd", "ADHD")])


def read(text):
    return read_parameters(QueryDict(text))


def test_a_day_is_not_the_subject_of_things_to_do_near_a_place():
    assert read("q=something+to+do+on+saturday+near+cv6").request.meant == ""


@pytest.mark.parametrize("place", ["near+cv6", "in+cv6"])
def test_a_place_is_not_part_of_the_exact_phrase(place):
    assert read(f"q=special+school+{place}").request.verbatim.tokens == ("special", "school")


def test_all_parameters_become_one_request():
    asked = read("q=swimming&near=cv6&miles=3&age=7&need=autism&need=adhd&cost=free&sort=near&page=2")

    request = asked.request
    assert (request.words, request.miles, request.age, request.sort, request.page) == ("swimming", 3, 7, "near", 2)
    assert request.near.label == "CV6"
    assert request.filters == {"need": ("autism", "adhd"), "cost": ("free",)}
    assert asked.problems == ()


@pytest.mark.parametrize(
    ("also", "within"),
    [("&near=cv6", [3.0]), ("+of+cv1", [3.0]), ("", []), ("&near=nowhere", []), ("&near=cv6&miles=5", [])],
)
def test_radius_applies_only_with_a_location(also, within):
    asked = read(f"q=swimming+within+3+miles{also}")

    assert [item.within for item in asked.request.preferences if not item.weak] == within
    assert [part.name for part in asked.understood if part.filter == "miles"] == ["Within 3 miles"] * len(within)
    assert bool(asked.near_problem) == (asked.request.near is None)


@pytest.mark.parametrize(
    ("query", "about", "near"),
    [
        ("swimming near CV6", "swimming", "CV6"),
        ("sensory swimming near cv6 free", "sensory swimming", "CV6"),
        ("cv6", "", "CV6"),
        ("swimming near the school", "swimming school", None),
        ("near", "near", None),
    ],
)
def test_place_in_query_sets_the_location(query, about, near):
    request = read(urlencode({"q": query})).request

    assert (request.words, request.near and request.near.label) == (about, near)


def test_near_parameter_overrides_place_in_query():
    asked = read("q=swimming+near+cv6&near=cv1")

    assert (asked.request.words, asked.request.near.label) == ("swimming", "CV1")


def test_literal_query_has_no_location():
    asked = read("q=swimming+near+cv6&literal=1")

    assert (asked.request.words, asked.request.near) == ("swimming near cv6", None)


def test_empty_parameters_give_default_request():
    assert read("").request == pipeline_parameters.SearchRequest()
    assert read("q=&near=&age=&need=&sort=&page=").request == pipeline_parameters.SearchRequest()


@pytest.mark.parametrize(
    ("typed", "parameter", "says"),
    [
        ("near=CV6+9ZZ", "near", "We do not know the place “CV6 9ZZ”"),
        ("age=abc", "age", "not “abc”"),
        ("age=-1", "age", "not “-1”"),
        ("age=999", "age", "not “999”"),
        ("age=nan", "age", "not “nan”"),
        ("age=٧", "age", "not “٧”"),
        ("near=cv6&miles=inf", "miles", "not “inf”"),
        ("near=cv6&miles=1e9", "miles", "not “1e9”"),
        ("near=cv6&miles=0", "miles", "not “0”"),
        ("near=cv6&miles=-3", "miles", "not “-3”"),
        ("miles=3", "miles", "a postcode or place as well"),
        ("need=unicorns", "need", "“unicorns”"),
        ("sort=price", "sort", "“price”"),
        ("sort=near", "sort", "a postcode or place"),
    ],
)
def test_invalid_parameter_is_reported(typed, parameter, says):
    [problem] = read(typed).problems

    assert problem.parameter == parameter
    assert says in problem.text


def test_invalid_parameter_is_ignored():
    request = read("need=unicorns&need=autism&age=abc&near=nowhere&miles=inf&sort=price").request

    assert request == pipeline_parameters.SearchRequest(filters={"need": ("autism",)})


@pytest.mark.parametrize(
    ("typed", "age"), [("7", 7), ("7.5", 7.5), ("7 years old", 7), ("7yrs", 7), (" 07 ", 7), ("0", 0)]
)
def test_an_age_is_read_as_people_write_it(typed, age):
    assert read(urlencode({"age": typed})).request.age == age


def test_invalid_age_keeps_the_parsed_age():
    assert read("q=swimming+for+a+7+year+old&age=abc").request.preferences[0].ages == (7, 7)
    assert not any(item.ages for item in read("q=swimming+for+a+7+year+old&age=9").request.preferences)


@pytest.mark.parametrize("page", ["-1", "0", "abc", "", "1.5", "inf", "9" * 5000])
def test_invalid_page_is_clamped(page):
    assert read(f"page={page}").request.page in (1, pipeline_parameters.MAX_PAGE)


def test_of_a_repeated_single_parameter_the_last_counts():
    assert read("q=one&q=zither&age=3&age=4").request == pipeline_parameters.SearchRequest(
        words="zither", concepts=literal_concepts("zither"), question="zither", corrected_question="zither", age=4
    )


def test_long_query_is_truncated_and_reported():
    asked = read("q=" + "+".join(["word"] * 10_000))

    assert len(asked.request.meant) <= pipeline_parameters.MAX_QUERY_LENGTH
    assert [problem.parameter for problem in asked.problems] == ["q"]


def test_input_is_kept_for_redisplay():
    asked = read("q=caf%C3%A9%00++club&near=nowhere&miles=x&age=abc&literal=1")

    assert (asked.query, asked.near, asked.miles, asked.age, asked.literal) == (
        "café club",
        "nowhere",
        "x",
        "abc",
        True,
    )
    assert asked.near_problem.startswith("We do not know the place")


def test_governance_query_includes_decisions():
    assert read("q=scrutiny+board").request.with_decisions
    assert not read("q=respite").request.with_decisions


@given(st.lists(st.tuples(st.sampled_from(PARAMETERS), st.text()), max_size=12))
def test_no_parameter_raises(pairs):
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(pipeline_parameters, "find_place", lambda text: None)
        parameters = QueryDict(mutable=True)
        for name, value in pairs:
            parameters.appendlist(name, value)

        request = read_parameters(parameters).request

    assert request.page >= 1
    assert request.sort in pipeline_parameters.SORTS


def test_query_of_common_words_still_has_topics():
    assert read("q=i want to tell the council what its really like").request.themes
    assert not read("q=football").request.themes


def test_query_without_words_is_reported():
    [problem] = read(urlencode({"q": "\N{PARTY POPPER}"})).problems

    assert "no words" in problem.text


def test_negated_term_is_not_embedded():
    assert "football" not in read_parameters(QueryDict("q=sport+not+football")).request.meant


@pytest.mark.django_db
def test_verbatim_phrase_keeps_negation():
    assert read_parameters(QueryDict("q=not+online+counselling")).request.verbatim.tokens[0] == "not"


@pytest.mark.django_db
def test_cost_filter_is_not_embedded():
    assert read_parameters(QueryDict("q=football+under+a+fiver")).request.meant.strip() == "football"


@pytest.mark.django_db
@pytest.mark.parametrize(("typed", "said"), [("a" * 10_000, "very long"), ("riding £20 max", "prices up to £10")])
def test_ignored_input_is_reported(typed, said):
    [problem] = read_parameters(QueryDict(f"q={typed}")).problems

    assert said in problem.text


@pytest.mark.django_db
def test_time_is_not_embedded_and_abbreviations_are_expanded():
    assert read_parameters(QueryDict("q=whats+on+tonight")).request.meant == ""
    assert read_parameters(QueryDict("q=SI+therapy")).request.meant == "sensory integration therapy"


@pytest.mark.parametrize("postcode", ["ZZ99 9ZZ", "cv99"])
def test_unknown_postcode_is_reported(postcode):
    assert postcode in read_parameters(QueryDict(f"q=swimming {postcode}")).near_problem
