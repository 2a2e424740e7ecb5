"""Whatever stands in an address, a request comes out, and what we could not use is said."""

from urllib.parse import urlencode

import pytest
from django.http import QueryDict
from hypothesis import given
from hypothesis import strategies as st

from search import registry
from search.documents import SearchDocument
from search.pipeline import parameters as pipeline_parameters
from search.pipeline.parameters import read_parameters
from search.query import literal_concepts
from search.registry import Term

PARAMETERS = ["q", "near", "miles", "age", "need", "topic", "kind", "access", "day", "cost", "sort", "page", "literal"]


@pytest.fixture(autouse=True)
def vocabulary(places, only_our_sources):
    registry.register_vocabulary("need", lambda: [Term("autism", "Autism"), Term("adhd", "ADHD")])


def read(text):
    return read_parameters(QueryDict(text))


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
def test_how_near_a_question_says_it_has_to_be_is_a_wish_once_we_know_from_where(also, within):
    asked = read(f"q=swimming+within+3+miles{also}")

    assert [each.within for each in asked.request.preferences] == within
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
def test_a_place_within_the_question_is_where_to_look(query, about, near):
    request = read(urlencode({"q": query})).request

    assert (request.words, request.near and request.near.label) == (about, near)


def test_a_place_of_its_own_stands_before_the_one_in_the_question():
    asked = read("q=swimming+near+cv6&near=cv1")

    assert (asked.request.words, asked.request.near.label) == ("swimming", "CV1")


def test_words_taken_literally_name_no_place():
    asked = read("q=swimming+near+cv6&literal=1")

    assert (asked.request.words, asked.request.near) == ("swimming near cv6", None)


def test_nothing_asked_is_everything():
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
def test_what_we_cannot_use_is_said_in_words(typed, parameter, says):
    [problem] = read(typed).problems

    assert problem.parameter == parameter
    assert says in problem.text


def test_what_we_cannot_use_is_left_out():
    request = read("need=unicorns&need=autism&age=abc&near=nowhere&miles=inf&sort=price").request

    assert request == pipeline_parameters.SearchRequest(filters={"need": ("autism",)})


@pytest.mark.parametrize(
    ("typed", "age"), [("7", 7), ("7.5", 7.5), ("7 years old", 7), ("7yrs", 7), (" 07 ", 7), ("0", 0)]
)
def test_an_age_is_read_as_people_write_it(typed, age):
    assert read(urlencode({"age": typed})).request.age == age


def test_an_age_that_makes_no_sense_leaves_the_one_in_the_question():
    assert [wish.ages for wish in read("q=swimming+for+a+7+year+old&age=abc").request.preferences] == [(7, 7)]
    assert not read("q=swimming+for+a+7+year+old&age=9").request.preferences


@pytest.mark.parametrize("page", ["-1", "0", "abc", "", "1.5", "inf", "9" * 5000])
def test_a_page_that_is_none_is_the_first(page):
    assert read(f"page={page}").request.page in (1, pipeline_parameters.MAX_PAGE)


def test_of_a_repeated_single_parameter_the_last_counts():
    assert read("q=one&q=zither&age=3&age=4").request == pipeline_parameters.SearchRequest(
        words="zither", concepts=literal_concepts("zither"), question="zither", age=4
    )


def test_too_many_words_are_cut_and_said():
    asked = read("q=" + "+".join(["word"] * 10_000))

    assert len(asked.request.meant) <= pipeline_parameters.MAX_QUERY_LENGTH
    assert [problem.parameter for problem in asked.problems] == ["q"]


def test_what_was_typed_stands_in_the_form_again():
    asked = read("q=caf%C3%A9%00++club&near=nowhere&miles=x&age=abc&literal=1")

    assert (asked.query, asked.near, asked.miles, asked.age, asked.literal) == (
        "café club",
        "nowhere",
        "x",
        "abc",
        True,
    )
    assert asked.near_problem.startswith("We do not know the place")


def test_a_question_about_a_board_lets_decisions_in():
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


def test_who_names_danger_is_led_to_help_with_it_and_not_to_what_the_words_say(index):
    titles = {
        "grief": "When somebody wants to die: bereavement",
        "line": "Mental health crisis line",
        "play": "Playgroup",
    }
    index.put("test", [SearchDocument(id=key, kind="service", url=f"/{key}/", title=t) for key, t in titles.items()])

    result = index.search(read("q=my daughter says she wants to die").request)

    assert [hit.id for hit in result.hits][:1] == ["line"]
    assert result.total == 1


def test_a_question_of_words_that_say_little_is_still_about_something():
    assert read("q=i want to tell the council what its really like").request.themes
    assert not read("q=football").request.themes


def test_whose_baby_is_going_to_die_finds_the_hospice_beside_the_crisis_lines(index):
    titles = {"line": "Mental health crisis line", "hospice": "Bluebell Hospice", "play": "Playgroup"}
    index.put("test", [SearchDocument(id=key, kind="service", url=f"/{key}/", title=t) for key, t in titles.items()])

    assert {hit.id for hit in index.search(read("q=my baby is going to die").request).hits[:2]} == {"line", "hospice"}
    assert [hit.id for hit in index.search(read("q=he says hes going to die").request).hits][:1] == ["line"]
    assert index.search(read("q=he says hes going to die").request).total == 1


def test_who_names_danger_finds_what_the_rest_is_about(index):
    titles = {"tics": "Tourette's families", "line": "Mental health crisis line", "play": "Playgroup"}
    index.put("test", [SearchDocument(id=key, kind="service", url=f"/{key}/", title=t) for key, t in titles.items()])

    asked = read("q=she wants to die because she keeps jerking her neck and squeaking in assembly").request

    assert {hit.id for hit in index.search(asked).hits[:2]} == {"line", "tics"}


def test_who_names_danger_finds_what_else_they_ask_for(index):
    titles = {"line": "Mental health crisis line", "badge": "Parking badge"}
    index.put("test", [SearchDocument(id=key, kind="service", url=f"/{key}/", title=t) for key, t in titles.items()])

    result = index.search(read("q=parking badge he runs in the road").request)

    assert [hit.id for hit in result.hits][:1] == ["badge"]


def test_what_holds_no_word_finds_everything_and_says_so():
    [problem] = read(urlencode({"q": "\N{PARTY POPPER}"})).problems

    assert "no words" in problem.text


def test_a_question_is_not_about_what_it_refuses():
    assert "football" not in read_parameters(QueryDict("q=sport+not+football")).request.meant


@pytest.mark.django_db
def test_what_is_refused_is_not_what_the_question_says_word_for_word():
    assert read_parameters(QueryDict("q=not+online+counselling")).request.verbatim.tokens[0] == "not"


@pytest.mark.django_db
def test_what_a_thing_has_to_have_is_not_what_the_question_is_about():
    assert read_parameters(QueryDict("q=football+under+a+fiver")).request.meant.strip() == "football"


@pytest.mark.django_db
@pytest.mark.parametrize(("typed", "said"), [("a" * 10_000, "very long"), ("riding £20 max", "prices up to £10")])
def test_what_was_left_out_of_a_question_is_said(typed, said):
    [problem] = read_parameters(QueryDict(f"q={typed}")).problems

    assert said in problem.text


@pytest.mark.django_db
def test_when_something_is_wanted_is_not_what_it_is_about():
    assert read_parameters(QueryDict("q=whats+on+tonight")).request.meant == ""
    assert read_parameters(QueryDict("q=SI+therapy")).request.meant == "sensory integration therapy"


@pytest.mark.parametrize("postcode", ["ZZ99 9ZZ", "cv99"])
def test_a_postcode_or_district_that_there_is_not_is_named(postcode):
    assert postcode in read_parameters(QueryDict(f"q=swimming {postcode}")).near_problem
