"""Spelling correction."""

import pytest
from django.http import QueryDict
from hypothesis import given, settings
from hypothesis import strategies as st

from search import registry
from search.indexing import outbox
from search.models import SynonymGroup, SynonymVersion
from search.pipeline import spelling
from search.pipeline.parameters import read_parameters
from search.registry import Term
from search.synonyms.actions import publish
from tests.properties import examples

TITLES = (
    "Dyslexia tutor in the evening", "Speech therapy", "SENDIASS advice", "EHCP: how to ask", "CAMHS", "Swimming club",
    "Support group for parents", "Blue Badge", "Physiotherapy for children", "College transport", "Sensory play",
    "Occupational therapy", "Hearing loss", "Forest school", "Autism friendly cinema", "Hydrotherapy", "Mediation",
    "Down's syndrome playgroup", "Artistic afternoons", "After school club", "Wheelchair basketball", "Calendar",
)  # fmt: skip


@pytest.fixture
def directory(db, source):
    SynonymVersion.objects.all().delete()
    SynonymGroup.objects.all().delete()
    registry.register_vocabulary("need", lambda: [Term("epilepsy", "Epilepsy")])
    for number, title in enumerate(TITLES):
        source.put(f"doc-{number}", title)
    outbox.enqueue("memory", list(source))
    outbox.drain()
    return source


def corrected(text):
    result = spelling.correct_spelling(text)
    return result.text if result else text


@pytest.mark.usefixtures("directory")
@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("dislexia tutor coventry", "dyslexia tutor coventry"),
        ("speach", "speech"),
        ("sendias", "sendiass"),
        ("echp", "ehcp"),
        ("cahms", "camhs"),
        ("autisum club", "autism club"),
        ("swiming", "swimming"),
        ("supportgroup", "support group"),
        ("speachtherapy", "speech therapy"),
        ("afterschoolclub", "after school club"),
        ("fysiotherapy", "physiotherapy"),
        ("ocupational", "occupational"),
        ("mediashun", "mediation"),
        ("colledge", "college"),
        ("hydro therapy", "hydrotherapy"),
        ("hering loss", "hearing loss"),
        ("epilipsy", "epilepsy"),
        ("weelchair", "wheelchair"),
        ("calender", "calendar"),
        ("Where is a DISLEXIA tutor?", "Where is a dyslexia tutor?"),
    ],
)
def test_typo_is_corrected(typed, meant):
    assert corrected(typed) == meant


@pytest.mark.usefixtures("directory")
@pytest.mark.parametrize(
    "typed",
    [
        "dyslexia tutor", "downs", "Down's", "autistic", "artistic", "swimmers", "netball", "chess", "jayden", "lego",
        "he keeps saying everyone would be better off without him", "szkoła", "zzzzzz", "pecs", "cv6 1aa", "7", "",
        "speech-therapy", "schools", "play", "theirs",
    ],
)  # fmt: skip
def test_plausible_words_are_unchanged(typed):
    assert corrected(typed) == typed


def test_indexed_word_is_not_corrected(directory):
    assert corrected("dislexia") == "dyslexia"
    directory.put("new", "The Dislexia Band")
    outbox.enqueue("memory", "new")
    outbox.drain()

    assert corrected("dislexia") == "dislexia"


def test_misspelling_in_other_names_is_still_corrected(directory):
    directory.put("new", "Reading help", other_names="dislexia\nDCD")
    outbox.enqueue("memory", "new")
    outbox.drain()

    assert corrected("dislexia") == "dyslexia"
    assert corrected("dcd") == "dcd"


def test_deleted_word_is_not_a_correction(directory):
    del directory["doc-4"]
    outbox.enqueue("memory", "doc-4")
    outbox.drain()

    assert corrected("cahms") == "cahms"


def test_misspelt_synonym_is_corrected_but_real_synonym_is_not(directory):
    SynonymGroup.objects.create(term="dyslexia", same="dislexia\nSpLD")
    SynonymGroup.objects.create(term="occupational therapy", same="OT\nrehab")
    publish(by=None)

    assert corrected("dislexia") == "dyslexia"
    assert corrected("spld rehab") == "spld rehab"


def test_run_together_thesaurus_phrase_is_split(directory):
    """No listing contains "horse"."""
    directory.put("new", "Riding for the disabled")
    outbox.enqueue("memory", "new")
    outbox.drain()
    SynonymGroup.objects.create(term="horse riding", same="riding for the disabled")
    publish(by=None)

    assert corrected("horseriding") == "horse riding"


@pytest.mark.usefixtures("directory")
def test_correction_is_reported_and_can_be_undone():
    asked = read_parameters(QueryDict("q=dislexia+tutor"))
    undone = read_parameters(QueryDict("q=dislexia+tutor&literal=1"))

    assert (asked.query, asked.corrected.text) == ("dislexia tutor", "dyslexia tutor")
    assert asked.corrected.changes == (("dislexia", "dyslexia"),)
    assert (undone.corrected, undone.request.words) == (None, "dislexia tutor")


@pytest.mark.usefixtures("directory")
@pytest.mark.parametrize(
    ("typed", "meant"), [("wensday", "wednesday"), ("saterday", "saturday"), ("teusday", "tuesday")]
)
def test_misspelt_day_is_corrected_and_parsed(typed, meant):
    assert read_parameters(QueryDict(f"q={typed}")).understood[0].key == f"day:{meant}"


def test_plural_of_known_word_is_corrected(directory):
    SynonymGroup.objects.create(term="stammer", same="stutter")
    publish(by=None)

    assert corrected("son stuters") == "son stutters"


def test_a_long_word_may_miss_more_letters(directory):
    directory.put("new", "Apprenticeships")
    outbox.enqueue("memory", "new")
    outbox.drain()

    assert corrected("aprentiships") == "apprenticeships"


@pytest.mark.usefixtures("directory")
def test_correction_is_a_word_not_a_stem():
    assert read_parameters(QueryDict("q=tourrets")).corrected.text == "tourettes"


@pytest.mark.usefixtures("directory")
def test_correction_is_not_a_known_misspelling():
    assert read_parameters(QueryDict("q=counsiling")).corrected.text == "counselling"


def test_phonetic_spelling_is_corrected(directory):
    directory.put("new", "Physio for teenagers")
    outbox.enqueue("memory", "new")
    outbox.drain()

    assert corrected("fizzio") == "physio"


@pytest.mark.usefixtures("directory")
def test_crisis_service_name_is_not_corrected():
    assert read_parameters(QueryDict("q=childline")).corrected is None


def test_place_name_is_not_split(directory):
    directory.put("new", "Walks over hill and fields")
    outbox.enqueue("memory", "new")
    outbox.drain()

    assert read_parameters(QueryDict("q=free+club+in+hillfields")).corrected is None


@pytest.mark.usefixtures("directory")
def test_also_known_words_are_not_corrected():
    assert spelling.correct_spelling("dislexia", also_known=frozenset({"dislexia"})) is None


@pytest.mark.parametrize(
    ("typed", "searched"),
    [
        ("go karting", "go karting"),
        ("djing", "djing"),
        ("scootering", "scootering"),
        ("metal health", "mental health"),
    ],
)
def test_an_activity_that_no_listing_has_is_searched_as_typed(directory, typed, searched):
    directory.put("carers", "Join us to talk about caring, stuttering and mental health")
    outbox.enqueue("memory", ["carers"])
    outbox.drain()

    assert read_parameters(QueryDict(f"q={typed}")).request.corrected_question == searched


def test_no_text_is_corrected_to_nothing(directory):
    @settings(max_examples=examples(60))
    @given(st.text(max_size=80))
    def any_text(text):
        assert bool(corrected(text).strip()) == bool(text.strip())

    any_text()


def listed(directory, *titles):
    for title in titles:
        directory.put(title, title)
    outbox.enqueue("memory", titles)
    outbox.drain()


@pytest.mark.parametrize(
    "typed", ["truanting", "smacking", "fleeing", "dairy", "we've", "he'll", "my son Callum", "rett"]
)
def test_dictionary_word_is_unchanged_despite_similar_indexed_word(directory, typed):
    listed(directory, "Grunting, smoking and feeling calm", "The red wave diary")

    assert corrected(typed) == typed


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("climing", "climbing"), ("brail", "braille"), ("nursey", "nursery"), ("sofy play", "soft play"),
        ("sensory roon", "sensory room"), ("futbol", "football"), ("speech ferapy", "speech therapy"),
        ("schoolntransport", "school transport"),
    ],
)  # fmt: skip
def test_likeliest_candidate_in_context_wins(directory, typed, meant):
    listed(directory, "Claiming", "Brain nurse", "Sofa run", "Climbing, football", "Braille nursery", "Soft room")

    assert corrected(typed) == meant


def test_real_word_error_is_corrected_unless_it_is_a_title(directory):
    listed(directory, "Short breaks", "Mental health", "Metal work")
    assert (corrected("short brakes"), corrected("metal health")) == ("short breaks", "mental health")
    assert corrected("bike brakes") == "bike brakes"

    listed(directory, "Metal Health: a band for teenagers")

    assert corrected("metal health") == "metal health"


def test_place_name_is_corrected_and_split_word_is_joined(directory):
    listed(directory, "Meltdowns")

    assert read_parameters(QueryDict("q=melt+downs+foleshil")).corrected.text == "meltdowns foleshill"
