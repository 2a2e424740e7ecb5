"""The default synonyms and abbreviations leave a word's other senses alone."""

import pytest

from search.lexicon.thesaurus import Thesaurus
from search.lib.analysis import tokens
from search.parser import MEANING, parse_query
from search.synonyms.defaults import read_default_groups

pytestmark = pytest.mark.everyday


@pytest.fixture(scope="module")
def synonyms():
    return Thesaurus(read_default_groups())


@pytest.mark.parametrize(
    ("term", "meant", "not_meant"),
    [
        ("bereavement", "his nan passed away", "weight loss"),
        ("developmental delay", "she is delayed", "ehcp delayed"),
        ("self harm", "cutting herself", "cutting his hours"),
        ("epilepsy", "he had a fit", "his splints dont fit"),
        ("cinema", "relaxed screening", "dyslexia screening"),
        ("appeal", "the council refused", "refuses to wash"),
        ("army", "forces family", "forced to leave"),
        ("law", "what are my rights", "the right school"),
        ("police", "in custody", "custody of my son"),
        ("drama", "stage school", "key stage 2"),
    ],
)
def test_a_word_expands_only_in_the_right_sense(synonyms, term, meant, not_meant):
    def expand(query):
        return [list(variant.tokens) for concept in synonyms.concepts(query) for variant in concept.ways]

    assert tokens(term) in expand(meant)
    assert tokens(term) not in expand(not_meant)


@pytest.mark.parametrize(
    ("query", "meanings"),
    [
        ("swimming for ds", []),
        ("help with DS sleeping", []),
        ("baby with DS", ["Down's syndrome"]),
        ("dd has ds", ["Down's syndrome"]),
        ("dp and i need a break", ["partner"]),
        ("what can we spend our dp on", ["direct payment"]),
        ("hi his teacher wont listen", []),
        ("school with a HI unit", ["hearing impairment"]),
        ("worried about my son with cp", ["cerebral palsy"]),
        ("asc social group", ["autism"]),
        ("add speech therapy to the plan", []),
        ("she has ADD", ["ADHD"]),
        ("he has fits", ["seizures"]),
        ("a club where she fits in", []),
    ],
)
def test_the_neighbouring_words_choose_a_meaning(knowledge, query, meanings):
    parts = parse_query(query, knowledge).parts

    assert [part.value for part in parts if part.filter == MEANING] == meanings


@pytest.mark.parametrize("relative", ["ds", "DD", "ds2", "dc"])
def test_shorthand_for_a_child_is_not_a_keyword(knowledge, relative):
    assert parse_query(f"swimming for {relative}", knowledge).words == "swimming"


@pytest.mark.parametrize(
    "query", ["the ehcp says 2 to 1", "cant get him through the school day", "school refused to give his medicine"]
)
def test_a_story_gives_no_false_filter(knowledge, query):
    assert not {"age", "referral", "need"} & {part.filter for part in parse_query(query, knowledge).parts}


@pytest.mark.parametrize(("query", "words"), [("shoes are a nightmare", "shoes"), ("get fit", "fitness")])
def test_a_misleading_word_is_not_a_keyword(knowledge, query, words):
    assert parse_query(query, knowledge).words == words


def test_fitness_is_not_a_form_of_fits():
    assert tokens("fitness") != tokens("fits")


@pytest.mark.parametrize("query", ["swimming thats not rammed", "a park that isnt busy", "cinema with no crowds"])
def test_avoiding_crowds_searches_for_quiet(knowledge, query):
    assert parse_query(query, knowledge).asides == ("quiet",)


@pytest.mark.parametrize(
    "query", ["still no sign of the draft", "cant get him in and out of the bath", "twins one disabled one not"]
)
def test_an_everyday_phrase_is_not_a_language_access_need_or_age(knowledge, query):
    assert not {"language", "access", "age"} & {part.filter for part in parse_query(query, knowledge).parts}


@pytest.mark.parametrize("query", ["club with hoist", "day out with autistic son"])
def test_a_type_keeps_its_filter_before_with(knowledge, query):
    assert "kind" in {part.filter for part in parse_query(query, knowledge).parts}
