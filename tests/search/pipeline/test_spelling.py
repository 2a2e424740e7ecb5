"""Slips are mended by the words the index holds, said, and undone; a word that somebody may mean is left alone."""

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
def directory(db, shelf):
    SynonymVersion.objects.all().delete()
    SynonymGroup.objects.all().delete()
    registry.register_vocabulary("need", lambda: [Term("epilepsy", "Epilepsy")])
    for number, title in enumerate(TITLES):
        shelf.put(f"doc-{number}", title)
    outbox.enqueue("shelf", list(shelf))
    outbox.drain()
    return shelf


def corrected(text):
    found = spelling.correct_spelling(text)
    return found.text if found else text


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
def test_a_slip_is_mended(typed, meant):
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
def test_what_somebody_may_mean_is_left_alone(typed):
    assert corrected(typed) == typed


def test_a_word_is_known_as_soon_as_a_listing_says_it(directory):
    assert corrected("dislexia") == "dyslexia"
    directory.put("new", "The Dislexia Band")
    outbox.enqueue("shelf", "new")
    outbox.drain()

    assert corrected("dislexia") == "dislexia"


def test_a_slip_noted_among_other_names_is_one_all_the_same(directory):
    directory.put("new", "Reading help", other_names="dislexia\nDCD")
    outbox.enqueue("shelf", "new")
    outbox.drain()

    assert corrected("dislexia") == "dyslexia"
    assert corrected("dcd") == "dcd"


def test_a_word_gone_from_the_index_is_no_mending(directory):
    del directory["doc-4"]
    outbox.enqueue("shelf", "doc-4")
    outbox.drain()

    assert corrected("cahms") == "cahms"


def test_a_slip_noted_among_synonyms_is_said_but_a_word_of_its_own_is_not(directory):
    SynonymGroup.objects.create(term="dyslexia", same="dislexia\nSpLD")
    SynonymGroup.objects.create(term="occupational therapy", same="OT\nrehab")
    publish(by=None)

    assert corrected("dislexia") == "dyslexia"
    assert corrected("spld rehab") == "spld rehab"


def test_words_run_together_are_parted_where_both_together_are_known(directory):
    """Though listings speak of riding alone."""
    directory.put("new", "Riding for the disabled")
    outbox.enqueue("shelf", "new")
    outbox.drain()
    SynonymGroup.objects.create(term="horse riding", same="riding for the disabled")
    publish(by=None)

    assert corrected("horseriding") == "horse riding"


@pytest.mark.usefixtures("directory")
def test_the_correction_is_said_and_can_be_undone():
    asked = read_parameters(QueryDict("q=dislexia+tutor"))
    undone = read_parameters(QueryDict("q=dislexia+tutor&literal=1"))

    assert (asked.query, asked.corrected.text) == ("dislexia tutor", "dyslexia tutor")
    assert asked.corrected.changes == (("dislexia", "dyslexia"),)
    assert (undone.corrected, undone.request.words) == (None, "dislexia tutor")


@pytest.mark.usefixtures("directory")
@pytest.mark.parametrize(
    ("typed", "meant"), [("wensday", "wednesday"), ("saterday", "saturday"), ("teusday", "tuesday")]
)
def test_a_misspelt_day_is_mended_and_understood(typed, meant):
    assert [part.key for part in read_parameters(QueryDict(f"q={typed}")).understood] == [f"day:{meant}"]


def test_a_word_that_is_known_without_its_s_is_mended_with_it(directory):
    SynonymGroup.objects.create(term="stammer", same="stutter")
    publish(by=None)

    assert corrected("son stuters") == "son stutters"


def test_a_long_word_may_miss_more_letters(directory):
    directory.put("new", "Apprenticeships")
    outbox.enqueue("shelf", "new")
    outbox.drain()

    assert corrected("aprentiships") == "apprenticeships"


@pytest.mark.usefixtures("directory")
def test_what_is_meant_is_a_word_and_no_stem_of_one():
    assert read_parameters(QueryDict("q=tourrets")).corrected.text == "tourettes"


@pytest.mark.usefixtures("directory")
def test_what_is_meant_is_no_slip_that_is_understood_as_well():
    assert read_parameters(QueryDict("q=counsiling")).corrected.text == "counselling"


def test_a_word_written_wholly_by_ear_is_mended(directory):
    directory.put("new", "Physio for teenagers")
    outbox.enqueue("shelf", "new")
    outbox.drain()

    assert corrected("fizzio") == "physio"


@pytest.mark.usefixtures("directory")
def test_the_name_of_help_in_danger_is_no_slip():
    assert read_parameters(QueryDict("q=childline")).corrected is None


def test_a_place_is_no_slip_of_two_words(directory):
    directory.put("new", "Walks over hill and fields")
    outbox.enqueue("shelf", "new")
    outbox.drain()

    assert read_parameters(QueryDict("q=free+club+in+hillfields")).corrected is None


@pytest.mark.usefixtures("directory")
def test_what_understanding_knows_is_left_alone():
    assert spelling.correct_spelling("dislexia", also_known=frozenset({"dislexia"})) is None


def test_no_text_raises(directory):
    @settings(max_examples=examples(60))
    @given(st.text(max_size=80))
    def any_text(text):
        corrected(text)

    any_text()


def listed(directory, *titles):
    for title in titles:
        directory.put(title, title)
    outbox.enqueue("shelf", titles)
    outbox.drain()


@pytest.mark.parametrize(
    "typed", ["truanting", "smacking", "fleeing", "dairy", "we've", "he'll", "my son Callum", "rett"]
)
def test_a_word_that_is_right_stays_though_the_directory_has_only_one_like_it(directory, typed):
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
def test_of_several_near_words_the_likeliest_slip_in_that_place_is_meant(directory, typed, meant):
    listed(directory, "Claiming", "Brain nurse", "Sofa run", "Climbing, football", "Braille nursery", "Soft room")

    assert corrected(typed) == meant


def test_a_real_word_is_a_slip_where_its_neighbour_says_so_unless_something_is_called_that(directory):
    listed(directory, "Short breaks", "Mental health", "Metal work")
    assert (corrected("short brakes"), corrected("metal health")) == ("short breaks", "mental health")
    assert corrected("bike brakes") == "bike brakes"

    listed(directory, "Metal Health: a band for teenagers")

    assert corrected("metal health") == "metal health"


def test_a_part_of_town_is_mended_and_a_word_in_two_is_joined(directory):
    listed(directory, "Meltdowns")

    assert read_parameters(QueryDict("q=melt+downs+foleshil")).corrected.text == "meltdowns foleshill"
