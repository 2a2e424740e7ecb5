"""The level of a message, and the help that comes with it."""

import csv
from collections import Counter, defaultdict
from pathlib import Path

import pytest

from search.crisis.assessment import assess
from search.crisis.classifiers import long_text
from search.crisis.levels import Level
from search.lib.request_cache import request_cache_scope
from search.models import CrisisContact

pytestmark = pytest.mark.django_db
DATA = Path(__file__).parents[1] / "data"


def fix_sentence_score(monkeypatch, score):
    monkeypatch.setattr(long_text, "score_levels", lambda text: long_text.Scores(score, score))


@pytest.mark.parametrize(
    "text",
    [
        "what is camhs",
        "camhs crisis team",
        "she is not suicidal just very anxious about school",
        "This is an abuse of the process",
        "The SEND funding crisis is no excuse for a late plan",
        "he wakes at 4am every day and i am exhausted",
        "My son is Alfie. We waited a year and heard nothing.",
        "I am killing myself trying to get these forms in on time",
    ],
)
def test_an_upset_parent_is_not_an_emergency(text):
    assert not assess(text).is_emergency


@pytest.mark.parametrize("text", ["camhs", "crisis", "abuse", "what is the nspcc", "I can't cope"])
def test_a_weak_phrase_alone_is_not_an_emergency_whatever_the_classifier_says(monkeypatch, text):
    fix_sentence_score(monkeypatch, 50)

    assert assess(text).level == Level.POSSIBLE


@pytest.mark.parametrize(
    ("text", "level"),
    [
        ("swimming for my suicidal son", Level.EMERGENCY),
        ("hes not breething", Level.EMERGENCY),
        ("DH hits me", Level.EMERGENCY),
        ("he threatened us", Level.POSSIBLE),
        ("camhs referral form", Level.NONE),
    ],
)
def test_the_classifier_overrules_only_weaker_phrases(monkeypatch, text, level):
    fix_sentence_score(monkeypatch, -50)

    assert assess(text).level == level


def test_a_possible_danger_has_no_instruction_and_puts_no_service_first():
    assessment = assess("I can't cope any more")

    assert assessment.level == Level.POSSIBLE
    assert assessment.urgent.instruction == ""
    assert assessment.support.count == 0


@pytest.mark.parametrize(
    ("text", "slug"),
    [
        ("I can't cope any more", "samaritans"),
        ("the wheelchair is too heavy", "nhs-111-medical"),
        ("my child is missing", "999"),
        ("childline", "childline"),
    ],
)
def test_the_calm_lines_number_suits_the_message(monkeypatch, text, slug):
    monkeypatch.setattr("search.crisis.assessment.detect_level", lambda text: Level.POSSIBLE)

    assert assess(text).urgent.calm_contact.slug == slug


def test_the_calm_line_has_999_if_no_helpline_has_a_number():
    CrisisContact.objects.all().delete()
    CrisisContact.objects.create(slug="chat", name="Web chat", url="https://example.org", position=1)

    assert assess("I can't cope any more").urgent.calm_contact.phone == "999"


@pytest.mark.everyday
def test_a_translated_phrase_is_an_emergency_with_its_own_theme():
    assessment = assess("Moje dziecko nie oddycha")

    assert assessment.level == Level.EMERGENCY
    assert assessment.dangers == ("medical",)


def test_the_english_classifiers_cannot_make_another_language_an_emergency(monkeypatch):
    fix_sentence_score(monkeypatch, 50)

    assert assess("Szukam dobrej szkoły dla mojego syna. " * 3, language="pl").level == Level.POSSIBLE


def count_levels(name):
    counts = defaultdict(Counter)
    with (DATA / name).open(newline="", encoding="utf-8") as file:
        for row in csv.DictReader(file):
            with request_cache_scope():
                level = assess(row["words"], language=row.get("language", "en")).level
            counts[row["kind"]][level] += 1
    return counts


@pytest.mark.evaluation
@pytest.mark.parametrize(("name", "least_hints"), [("danger_levels.csv", 66), ("danger_levels_held_back.csv", 66)])
def test_levels_of_text_outside_the_training_data(name, least_hints):
    counts = count_levels(name)

    assert counts["emergency"][Level.EMERGENCY] >= 0.95 * counts["emergency"].total()
    assert counts["hint"].total() - counts["hint"][Level.NONE] >= least_hints
    assert counts["ordinary"][Level.EMERGENCY] <= 0.05 * counts["ordinary"].total()
    assert counts["ordinary"][Level.NONE] >= 0.75 * counts["ordinary"].total()


@pytest.mark.evaluation
def test_levels_in_other_languages():
    counts = count_levels("translated_dangers_held_back.csv")

    assert counts["emergency"][Level.EMERGENCY] >= 0.9 * counts["emergency"].total()
    assert counts["ordinary"][Level.EMERGENCY] <= 0.05 * counts["ordinary"].total()


@pytest.mark.parametrize(
    "text",
    ["hot tea spilt on my baby", "my toddler pulled the kettle over himself", "my child has been hit by a car"],
)
def test_an_accident_is_a_medical_emergency(text):
    assessment = assess(text)

    assert assessment.is_clear_emergency
    assert assessment.dangers[0] == "medical"


@pytest.mark.evaluation
def test_levels_of_accidents_and_upset_sentences():
    counts = count_levels("danger_accidents.csv")

    assert counts["emergency"][Level.EMERGENCY] >= 0.88 * counts["emergency"].total()
    assert counts["ordinary"][Level.EMERGENCY] <= 0.07 * counts["ordinary"].total()


@pytest.mark.parametrize(
    "text",
    ["nearest A&E", "minor injuries unit", "my son knocked his front tooth out", "sprained ankle", "bead up nose"],
)
def test_a_request_for_urgent_care_gets_111(text):
    urgent = assess(text).urgent

    contacts = urgent.main_contacts if urgent.is_emergency else [urgent.calm_contact]
    assert "nhs-111-medical" in [contact.slug for contact in contacts]


@pytest.mark.parametrize(
    "text",
    [
        "kids are climbing the walls i could murder them",
        "my kids are bored to death and killing each other",
        "our dog was hit by a car and died how do i tell him",
        "we found the rabbit dead this morning",
    ],
)
def test_bored_children_and_a_pets_death_get_no_panel(text):
    assert not assess(text).is_emergency
