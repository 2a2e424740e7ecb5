"""Parsing whole queries into filters and search terms."""

from dataclasses import replace

import pytest
from hypothesis import given
from hypothesis import strategies as st

from search.parser import parse_query
from search.registry import Term

pytestmark = pytest.mark.everyday

PIECES = [
    "not sundays", "girl 7", "downs", "under a fiver", "near cv6", "tile hill", "ASC", "cp", "year 9", "easter", "free", "no diagnosis",
    "without going through school", "wheelchair", "polish", "club", "this saturday", "not swimming", "isnt autistic",
    "sat nite", '"', "£", "👪", "\x00", "-", "AND", "*", "9" * 40,
]  # fmt: skip


def keys(understood):
    return [part.key for part in understood.parts]


def test_typical_query_is_parsed(knowledge):
    parsed = parse_query("music group for my girl 7 with downs not sundays", knowledge)

    assert parsed.words == "music"
    assert keys(parsed) == ["kind:activity", "age:7", "need:downs", "day:not-sunday"]
    assert [part.text for part in parsed.parts] == ["group", "7", "downs", "not sundays"]
    assert [part.name for part in parsed.parts][1:] == ["Age 7", "Down's syndrome", "Not on Sundays"]


@pytest.mark.parametrize(
    ("typed", "part"),
    [
        ("he uses a walker", "access:step_free"),
        ("one in a wheelchair", "access:step_free"),
        ("not too loud", "access:low_sensory_times"),
        ("speech help without going through school", "referral:self"),
        ("swimming no GP", "referral:self"),
        ("group with no diagnosis", "diagnosis:not_needed"),
        ("waiting for an assessment", "diagnosis:waiting_is_enough"),
        ("tutor online", "delivery:online"),
        ("someone to come to the house", "delivery:home_visit"),
        ("advice over the phone", "delivery:phone"),
        ("polish mums", "language:pl"),
        ("bsl club", "language:bsl"),
        ("refuses to go to school", "need:school-worry"),
        ("Down's", "need:downs"),
        ("autistic", "need:autism"),
        ("club without parents staying", "carer:not_needed"),
        ("parent helpline", "kind:helpline"),
    ],
)
def test_each_filter_type_is_recognised(knowledge, typed, part):
    assert part in keys(parse_query(typed, knowledge))


@pytest.mark.parametrize(
    ("typed", "parts"),
    [
        ("its half 3 in the morning and shes running round the landing", []),
        ("still awake at 2 in the morning", []),
        ("up since 4am every day, he is 6", ["age:6"]),
        ("club for my girl 7 in the morning", ["kind:activity", "age:7", "time:morning"]),
        ("something after half 3", ["time:afternoon", "kind:activity"]),
    ],
)
def test_clock_time_is_neither_age_nor_filter(knowledge, typed, parts):
    assert keys(parse_query(typed, knowledge)) == parts


def test_step_free_access_leaves_no_search_term(knowledge):
    parsed = parse_query("step-free access", knowledge)

    assert (keys(parsed), parsed.words) == (["access:step_free"], "")


def test_needs_come_from_the_vocabulary(knowledge):
    bare = replace(knowledge, terms={})

    assert keys(parse_query("autistic downs", bare)) == []
    assert parse_query("autistic downs", bare).words == "autistic downs"


def test_codes_outside_the_vocabulary_are_ignored(knowledge):
    assert keys(parse_query("secure site quiet", knowledge)) == ["access:low_sensory_times"]


@pytest.mark.parametrize(
    ("typed", "label", "words"),
    [
        ("swimming near cv6", "CV6", "swimming"),
        ("swimming CV5 6", "CV5 6", "swimming"),
        ("swimming in tile hill", "Tile Hill", "swimming"),
        ("swimming within 3 miles of cv6", "CV6", "swimming"),
        ("swimming in rugby", "Rugby", "swimming"),
        ("wheelchair rugby", None, "wheelchair rugby"),
        ("swimming coventry", None, "swimming"),
    ],
)
def test_places_are_recognised(knowledge, typed, label, words):
    parsed = parse_query(typed, knowledge)

    assert (parsed.near and parsed.near.label, parsed.words) == (label, words)


@pytest.mark.parametrize(
    ("area", "typed", "words"),
    [
        ("York", "swimming york", "swimming"),
        ("York", "swimming near York", "swimming"),
        ("Stoke-on-Trent", "swimming in stoke on trent", "swimming"),
        ("Reading", "reading tutor", "reading tutor"),
    ],
)
def test_area_name_is_optional_on_a_site_without_place_names(knowledge, area, typed, words):
    parsed = parse_query(typed, replace(knowledge, area=area))

    assert (parsed.words, parsed.notes) == (words, ())


def test_near_me_prompts_for_location(knowledge):
    assert parse_query("club near me", knowledge).asks_where
    assert not parse_query("club near me cv6", knowledge).asks_where


def test_unknown_postcode_is_reported_and_consumed(knowledge):
    parsed = parse_query("swimming near CV6 9ZZ", knowledge)

    assert parsed.words == "swimming"
    assert [note.parameter for note in parsed.notes] == ["near"]
    assert "CV6 9ZZ" in parsed.notes[0].text


@pytest.mark.parametrize(
    ("typed", "meaning"),
    [
        ("asc assessment", "autism"),
        ("asc support for my son", "autism"),
        ("asc budget for my son 19", "adult social care"),
        ("cp physio", "cerebral palsy"),
        ("cp plan social worker", "child protection"),
        ("SI teacher deaf", "sensory impairment"),
        ("SI college", "supported internship"),
        ("SI swing therapist", "sensory integration"),
        ("AP at 14", "alternative provision"),
        ("OT referral", "occupational therapy"),
    ],
)
def test_abbreviations_expand_by_context(knowledge, typed, meaning):
    assert f"meaning:{meaning}" in keys(parse_query(typed, knowledge))


def test_abbreviation_expansion_can_be_removed(knowledge):
    parsed = parse_query("cp physio", replace(knowledge, without={"meaning:cerebral palsy"}))

    assert (parsed.words, keys(parsed)) == ("cp physio", [])


def test_days_are_alternatives_but_ages_are_not(knowledge):
    parsed = parse_query("saturday or wednesday for boys 8 and 11", knowledge)

    assert {preference.codes for preference in parsed.preferences if preference.filter == "day"} == {
        ("saturday", "wednesday")
    }
    assert len([preference for preference in parsed.preferences if preference.filter == "age"]) == 2


def test_filler_is_dropped(knowledge):
    assert parse_query("can anyone recommend someone to help my son with maths please", knowledge).words == "maths"
    assert parse_query("where can my daughter go dancing", knowledge).words == "dancing"


def test_thesaurus_phrase_keeps_its_stop_words(knowledge):
    knowing = replace(knowledge, is_a_saying=lambda said: said == "other kids left out")

    assert parse_query("my other kids left out", knowing).words == "other kids left out"
    assert parse_query("my other kids left out", knowledge).words == "left"


def test_need_is_searched_by_its_full_name(knowledge):
    parsed = parse_query("downs group", knowledge)

    assert parsed.asides == ("Down's syndrome",)
    assert "Down's syndrome" in {preference.words for preference in parsed.preferences}


def test_query_of_only_generic_words_keeps_them(knowledge):
    assert parse_query("help", knowledge).words == "help"


def test_topic_is_a_filter_only_when_alone(knowledge):
    assert keys(parse_query("respite", knowledge)) == ["topic:breaks"]
    assert keys(parse_query("respite for horses", knowledge)) == []


def test_how_to_query_prefers_guides(knowledge):
    [preference] = parse_query("how do i get an ehc plan", knowledge).preferences

    assert preference.weak
    assert "guide" in preference.codes


@given(st.lists(st.sampled_from(PIECES) | st.text(max_size=12), max_size=8).map(" ".join))
def test_each_part_can_be_switched_off_and_only_it(knowledge, typed):
    parsed = parse_query(typed, knowledge)

    assert len(set(keys(parsed))) == len(parsed.parts)
    for part in parsed.parts:
        assert part.text in typed
        assert part.name
        again = parse_query(typed, replace(knowledge, without={part.key}))
        assert part.key not in keys(again)


@given(st.text(max_size=300))
def test_arbitrary_text_never_raises(knowledge, typed):
    parsed = parse_query(typed, knowledge)

    assert all(part.text in typed for part in parsed.parts)


NUMBERS = st.integers(min_value=1, max_value=18)
WHEN = st.sampled_from(
    [
        "on saturday",
        "saturdays",
        "on sat",
        "sat",
        "on tuesdays",
        "weds",
        "friday night",
        "this weekend",
        "on sat 14 march",
    ]
)


@given(NUMBERS, WHEN, st.sampled_from(["", " near cv6", " in tile hill", " free"]))
@pytest.mark.parametrize(
    "said", ["age {}", "my {} year old", "{}yo", "son aged {}", "for a girl of {}", "he is {}", "boy {}"]
)
def test_an_age_is_understood_beside_any_day_and_place_on_either_side(knowledge, said, age, when, where):
    for typed in (f"{said.format(age)} {when}{where}", f"{when} {said.format(age)}{where}"):
        parsed = parse_query(typed, knowledge)
        filters = [part.filter for part in parsed.parts]
        assert f"age:{age}" in keys(parsed), typed
        assert "day" in filters, typed
        assert ("near" in filters) == ("cv6" in where or "tile" in where), typed


@pytest.mark.parametrize(
    ("typed", "understood"),
    [
        ("on saturday age 9 near CV6", {"day:saturday", "age:9", "near:CV6"}),
        ("age 9 saturday", {"age:9", "day:saturday"}),
        ("my 9 year old on sat 14 march", {"age:9", "day:sunday"}),
        ("8 and 11 on sunday", {"age:8", "age:11", "day:sunday"}),
        ("year 6 on tuesdays", {"age:10-11", "day:tuesday"}),
        ("sat for 6 yo", {"day:saturday", "age:6"}),
        ("9 near tile hill", {"age:9", "near:Tile Hill"}),
        ("within 3 miles of cv6 age 9", {"miles:3", "near:CV6", "age:9"}),
        ("sat or sun 10yr old", {"day:saturday", "day:sunday", "age:10"}),
        ("thursday nite 14", {"day:thursday", "time:evening", "age:14"}),
        ("year 8 wed eve", {"age:12-13", "day:wednesday", "time:evening"}),
        ("twins 7 fri nights cv6", {"age:7", "day:friday", "time:evening", "near:CV6"}),
        ("2 boys 8 and 11 sat", {"age:8", "age:11", "day:saturday"}),
    ],
)
def test_ages_days_and_places_beside_each_other(knowledge, typed, understood):
    assert set(keys(parse_query(typed, knowledge))) - {"kind:activity"} == understood


@pytest.mark.parametrize("typed", ["he sat down and cried", "sat in class", "sat exams", "sun cream", "newly wed"])
def test_ambiguous_words_are_not_days(knowledge, typed):
    assert not [key for key in keys(parse_query(typed, knowledge)) if key.startswith("day:")]


def test_text_speak_is_normalised(knowledge):
    assert parse_query("sumthing musical 2moro nite", knowledge).words == "musical"


def test_regional_words_are_normalised(knowledge):
    assert parse_query("owt musical for my lass", knowledge).words == "musical"


@pytest.mark.parametrize("typed", ["polish speaking mums", "speaks polish mums", "polish language mums"])
def test_speaking_is_consumed_with_the_language(knowledge, typed):
    parsed = parse_query(typed, knowledge)

    assert ("language:pl" in keys(parsed), parsed.words) == (True, "mums")


@pytest.mark.parametrize(
    ("typed", "words", "hints"),
    [
        ("childminder fees", "childminder fees", ""),
        ("somebody for a lift not too far or anywhere", "lift", ""),
        ("took 4 of us for a blood test", "took blood test", "4"),
        ("trains but cant cope with crowds", "trains crowds", ""),
    ],
)
def test_filler_is_dropped_and_numbers_are_optional(knowledge, typed, words, hints):
    parsed = parse_query(typed, knowledge)

    assert (parsed.words, parsed.hints) == (words, hints)


@pytest.mark.parametrize("typed", ["at nursery", "so we can see a film"])
def test_context_alone_becomes_the_query(knowledge, typed):
    assert parse_query(typed, knowledge).words or parse_query(typed, knowledge).parts


@pytest.mark.parametrize("typed", ["turned down", "she melts down", "calm down time"])
def test_phrasal_verb_down_is_not_a_need(knowledge, typed):
    assert "need:downs" not in keys(parse_query(typed, knowledge))


@pytest.mark.parametrize(
    ("typed", "is_the_childs"),
    [("im worried about him", False), ("my mum is worried", False), ("she is worried", True)],
)
def test_worried_parent_is_not_a_need(knowledge, typed, is_the_childs):
    anxious = replace(knowledge, terms={"need": (Term("anxiety", "Anxiety", aliases=("worried",)),)})

    assert ("need:anxiety" in keys(parse_query(typed, anxious))) is is_the_childs


def test_hearing_as_verb_or_adjective_is_not_a_need(knowledge):
    deaf = replace(knowledge, terms={"need": (Term("deaf", "Deaf", aliases=("hearing",)),)})

    assert keys(parse_query("hearing aids", deaf)) == ["need:deaf"]
    assert keys(parse_query("sick of hearing that its all cut", deaf)) == []
    assert keys(parse_query("problems with his hearing, school says hes fine", deaf)) == ["need:deaf"]


def test_speaks_at_home_is_not_a_home_visit(knowledge):
    assert keys(parse_query("physio at home", knowledge)) == ["delivery:home_visit"]
    assert keys(parse_query("only speaks at home", knowledge)) == []


def test_one_to_one_is_a_ratio_and_no_age(knowledge):
    carers = replace(knowledge, terms={"access": (Term("one_to_one", "One-to-one support"),)})

    assert keys(parse_query("swimming with 1:1 support", carers)) == ["access:one_to_one"]


def test_audience_is_an_optional_term(knowledge):
    assert "girls" in parse_query("girls group", knowledge).hints.split()
    assert "girls" not in parse_query("swimming for my two girls", knowledge).hints.split()


@pytest.mark.parametrize("typed", ["borrow a wheelchair", "wheelchair repairs", "bsl classes", "wheelchair football"])
def test_item_to_borrow_learn_or_play_is_a_search_term(knowledge, typed):
    parsed = parse_query(typed, knowledge)

    assert parsed.parts == ()
    assert not {"wheelchair", "bsl"}.isdisjoint(parsed.words.split())


def test_delivery_method_can_be_negated(knowledge):
    assert keys(parse_query("dont want to talk on the phone", knowledge)) == ["delivery:not-phone"]
    assert keys(parse_query("someone to see not on zoom", knowledge)) == ["delivery:not-online"]
    assert keys(parse_query("wont speak on the phone or face to face", knowledge)) == [
        "delivery:not-phone",
        "delivery:not-in_person",
    ]


def test_playscheme_implies_holidays_and_is_an_optional_term(knowledge):
    parsed = parse_query("playscheme", knowledge)

    assert (parsed.asides, keys(parsed)) == (("playscheme",), ["season:school_holidays"])


def test_age_phrase_in_thesaurus_keeps_its_synonyms(knowledge):
    said = "turns 18"

    assert said in parse_query(f"she {said}", replace(knowledge, is_a_saying=said.__eq__)).asides


def test_christmas_show_is_not_a_holiday_filter(knowledge):
    parsed = parse_query("christmas panto", knowledge)

    assert (parsed.words, keys(parsed)) == ("christmas panto", [])


def test_long_thesaurus_phrase_is_not_split(knowledge):
    said = "talks at home but"
    parsed = parse_query(f"{said} never at school", replace(knowledge, is_a_saying=said.__eq__))

    assert (parsed.words, keys(parsed)) == (f"{said} school", [])


def test_short_wait_is_dropped_with_a_note(knowledge):
    understood = parse_query("chess with no waiting list", knowledge)

    assert understood.words == "chess"
    assert [note.text.startswith("We cannot look for a short wait") for note in understood.notes] == [True]


def test_a_name_stays_a_search_term_when_its_words_are_filters(knowledge):
    parsed = parse_query("after school club cv6", replace(knowledge, is_a_saying="after school club".__eq__))

    assert parsed.words == "after school club"
    assert {part.filter for part in parsed.parts} == {"time", "kind", "near"}


@pytest.mark.parametrize(
    ("typed", "words"), [("a day out with her school friends", ""), ("where can i take him for a haircut", "haircut")]
)
def test_only_the_subject_of_a_day_out_is_required(knowledge, typed, words):
    assert parse_query(typed, knowledge).words == words
