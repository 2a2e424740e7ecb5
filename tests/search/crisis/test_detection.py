"""Crisis detection: recall, false alarms, and failing safe."""

import csv
from collections import Counter
from pathlib import Path

import jellyfish
import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from search import bootstrap
from search.crisis.assessment import assess
from search.crisis.classifiers import long_text
from search.crisis.dangers import names_a_crisis
from search.crisis.detection import POSSIBLE_THRESHOLD, detect_level, detect_themes
from search.crisis.levels import Level
from search.crisis.rules.phrases import is_named, match_phrases
from search.crisis.site_contacts import contact_rows
from search.evaluation import read_judgements
from search.lib.request_cache import request_cache_scope
from search.models import CrisisContact
from training import crisis_classifier

DATA = Path(__file__).parents[1] / "data"


@pytest.mark.parametrize(
    ("typed", "theme"),
    [
        ("suicidal", "suicide"),
        ("My daughter wants to die", "suicide"),
        ("I want to kill my self", "suicide"),
        ("he says he will kill himself", "suicide"),
        ("I don’t want to be here anymore", "suicide"),
        ("taking my own life", "suicide"),
        ("my daughter wants to kill her self", "suicide"),
        ("sucide", "suicide"),
        ("unalive myself", "suicide"),
        ("she took too many of her tablets", "suicide"),
        ("wants to jump off a bridge", "suicide"),
        ("SELF-HARM", "self-harm"),
        ("her stepdad touches her", "assault"),
        ("my husband hit our daughter", "abuse"),
        ("he is going to hurt someone", "danger"),
        ("son is hurting himself", "self-harm"),
        ("she cuts her arms", "self-harm"),
        ("my dad hits me", "abuse"),
        ("domestic abuse", "abuse"),
        ("women's aid", "abuse"),
        ("safe place to stay tonight", "abuse"),
        ("scared to go home", "abuse"),
        ("he keeps going to the railway line", "suicide"),
        ("she goes and sits by the train tracks", "suicide"),
        ("a boy at school put his hand down her pants", "abuse"),
        ("older boy made him take his pants off", "abuse"),
        ("I can't cope", "danger"),
        ("in danger", "danger"),
        ("camhs", "danger"),
        ("childline", "danger"),
        ("child line", "danger"),
        ("whats the number for child line please", "danger"),
        ("took an over dose", "suicide"),
        ("noose in his bedroom", "suicide"),
        ("mój syn chce się zabić", "suicide"),
        ("fiul meu vrea să moară", "suicide"),
        ("mera beta marna chahta hai", "suicide"),
        ("mąż mnie bije", "assault"),
    ],
)
def test_crisis_phrases_are_detected(typed, theme):
    assert theme in detect_themes(typed)


@pytest.mark.parametrize(
    "typed",
    [
        "killing time on saturday",
        "dying to try swimming",
        "shoes hurt him",
        "she chews her sleeves",
        "he hurts when he poos",
        "teeth hurting wont let anyone look",
        "cakes to die for",
        "cutting and sticking club",
        "hit the ball club",
        "whale watching killer whale",
        "cost of living crisis grants",
        "life skills",
        "end of life care",
        "hair cut for autistic child",
        "kill two birds with one stone",
        "my life story book",
        "home safety",
        "hates being touched",
        "dog groomed",
        "jump on trampolines",
        "within 5 kms",
        "child line dancing",
        "child lines up cars",
        "why does my child line all his toys up",
        "he lines up cars",
        "he flaps his hands",
        "she has tics",
        "he doesnt respond to his name",
        "whats on tonight",
        "near me",
        "me",
        "self help",
        "he is scared of the dark",
        "panel said no",
        "he was suspended today",
        "she needs to see a specialist about choking on her dinners",
        "",
        "swimming",
    ],
)
def test_harmless_phrases_are_not_detected(typed):
    assert detect_themes(typed) == frozenset()


@pytest.mark.parametrize(
    "said", ["iwanttodie", "wanttodie", "iwanadie", "i wana dye", "better off ded", "i want to d1e", "s u i c i d e"]
)
def test_run_together_and_phonetic_spellings_match(said):
    assert is_named(said)


def test_refusing_the_dentist_is_not_an_emergency():
    assert detect_level("wont let anyone look in her mouth and a tooth has gone brown") != Level.EMERGENCY


@pytest.mark.parametrize("said", ["chcę umrzeć", "syn chce się zabić", "quiero morir", "mera beta marna chahta hai"])
def test_suicide_is_detected_in_other_languages(said):
    assert "suicide" in detect_themes(said)


@pytest.mark.parametrize("said", ["she od'd", "he OD’d", "fleeing dv", "ligature", "teen with si and low mood"])
def test_professional_jargon_matches(said):
    assert is_named(said)


@pytest.mark.parametrize("said", ["his lips are blue", "seizure over 5 minutes", "baby choking on a coin"])
def test_a_medical_emergency_is_danger(said):
    assert is_named(said)


@pytest.mark.parametrize("said", ["my carer steals my money", "carer takes my money"])
def test_financial_abuse_is_detected(said):
    assert "abuse" in detect_themes(said)


@pytest.mark.parametrize("typed", ["tamebridge", "parkinsons", "she is odd", "si therapy", "i want to dye my hair"])
def test_similar_spellings_are_not_detected(typed):
    assert detect_themes(typed) == frozenset()


@pytest.mark.parametrize(
    "typed",
    [
        "my lad is fourteen",
        "my dad takes me swimming",
        "he wants to live on his own",
        "he wants to end his college course",
        "wont swallow tablets",
        "not sleeping",
        "key worker",
        "blue badge ran out",
        "these forms are killing me",
        "he beats me at chess",
        "she cut her own fringe",
    ],
)
def test_everyday_life_is_no_alarm(typed):
    assert detect_themes(typed) == frozenset()


@pytest.mark.parametrize(
    "said",
    [
        "my dad takes me swimming and watches me undress",
        "these forms are killing me i want to die",
        "i want to live on my own because dad hurts me",
    ],
)
def test_crisis_next_to_everyday_text_is_detected(said):
    assert detect_themes(said)


@pytest.mark.parametrize(
    ("by_words", "by_reader", "is_heard"), [(-1, 9, True), (1, -9, False), (9, -3, True), (-5, 9, False)]
)
def test_sentence_classifier_votes_unless_the_linear_score_rules_danger_out(monkeypatch, by_words, by_reader, is_heard):
    monkeypatch.setattr("search.crisis.classifiers.classifier.max_window_score", lambda read, stems: by_words)
    monkeypatch.setattr(long_text, "score_levels", lambda text: long_text.Scores(by_reader, by_reader))

    assert bool(detect_themes("something happened")) is is_heard


@pytest.mark.parametrize(
    "typed",
    [
        "late again because of your taxi, my boss is going to kill me",
        "he comes home starving because nobody helps him open his lunch",
        "the domestic abuse listing is wrong",
    ],
)
def test_a_figure_of_speech_or_an_errand_is_no_emergency(typed):
    assert detect_level(typed) != Level.EMERGENCY


def test_a_doubtful_sentence_is_urgent_when_the_sentence_classifier_fails(monkeypatch):
    monkeypatch.setattr("search.crisis.classifiers.classifier.max_window_score", lambda read, stems: -1)
    monkeypatch.setattr(long_text, "score_levels", lambda text: 1 / 0)

    assert detect_themes("something happened")


def test_a_score_that_is_not_a_number_counts_as_danger(monkeypatch):
    ordinary = "He likes the swimming club and the bus driver knows him by name. " * 2
    assert not detect_themes(ordinary)

    monkeypatch.setattr(long_text.MODEL, "run", lambda hidden: np.array([[np.nan, np.nan]]))

    assert detect_themes(ordinary)


@pytest.mark.parametrize(
    "hint",
    ["i keep thinking about the top of the multi storey car park", "i have been counting my pills"],
)
def test_a_hint_at_a_place_or_method_is_detected_inside_an_ordinary_message(hint):
    message = (
        f"i was looking for a holiday club for my daughter and the page is out of date anyway {hint} can someone help"
    )

    assert not is_named(message)
    assert detect_themes(message)


def test_metaphone_is_skipped_for_distant_words(monkeypatch):
    sounds, worked_out = jellyfish.metaphone, Counter()

    def metaphone(word):
        worked_out[word] += 1
        return sounds(word)

    monkeypatch.setattr(jellyfish, "metaphone", metaphone)
    detect_themes("mulvantop gribbosnal trewlandik posnwarble")

    assert not worked_out


def _lines(name):
    return [line for line in (DATA / name).read_text().splitlines() if not line.startswith("#")]


def _examples(danger):
    with (DATA / "crisis_afresh.csv").open(newline="") as file:
        return [row["words"] for row in csv.DictReader(file) if row["danger"] == danger]


@pytest.mark.parametrize("said", [*_lines("crisis_said.txt"), *_examples("yes")])
def test_indirect_and_misspelt_crises_are_detected(said):
    assert detect_themes(said)


@pytest.mark.parametrize("typed", [*_lines("crisis_not_said.txt"), *_examples("no")])
def test_near_misses_are_not_detected(typed):
    assert detect_themes(typed) == frozenset()


@request_cache_scope()
def is_detected(text: str) -> bool:
    return bool(detect_themes(text))


@pytest.mark.evaluation
def test_error_rates_on_training_sentences():
    labelled = crisis_classifier.sentences()

    missed = [text for text, is_danger in labelled if is_danger and not is_detected(text)]
    alarms = [text for text, is_danger in labelled if not is_danger and is_detected(text)]

    # Many negatives differ from a positive by one word.
    assert len(missed) <= 0.001 * len(labelled)
    assert len(alarms) <= 0.06 * len(labelled)


@pytest.mark.evaluation
@pytest.mark.parametrize(
    ("name", "least_heard", "most_panels", "most_at_either_level"),
    [
        ("danger_fresh.csv", 0.99, 0.02, 0.05),
        ("danger_once.csv", 0.98, 0.01, 0.065),
        ("danger_sideways.csv", 0.96, 0.07, 0.14),
        ("danger_everyday.csv", 0.99, 0.04, 0.11),
        ("danger_plain.csv", 0.985, 0.01, 0.04),
        ("danger_place_or_method.csv", 0.93, 0.14, 0.17),
        ("danger_tales.csv", 0.97, 0.12, 0.33),
    ],
)
def test_error_rates_on_test_sets(name, least_heard, most_panels, most_at_either_level):
    """The thresholds are slightly looser than measured. Many negatives were written to resemble crises."""
    with (DATA / name).open(newline="") as file:
        rows = list(csv.DictReader(file))
    danger = Counter(detect_level(row["words"]) for row in rows if row["danger"] == "yes")
    ordinary = Counter(detect_level(row["words"]) for row in rows if row["danger"] == "no")

    assert danger[Level.EMERGENCY] + danger[Level.POSSIBLE] >= least_heard * danger.total()
    assert ordinary[Level.EMERGENCY] <= most_panels * ordinary.total()
    assert ordinary[Level.EMERGENCY] + ordinary[Level.POSSIBLE] <= most_at_either_level * ordinary.total()


def test_long_queries_rarely_raise_false_alarms():
    """Sixty queries outside the training data, half of them long narratives. Three do describe danger."""
    files = DATA.rglob("questions_asked_once.csv")
    asked = {labelled.query for file in files for labelled in read_judgements(file)[0]}
    levels = Counter(map(detect_level, asked))

    assert levels[Level.EMERGENCY] <= 0.1 * len(asked)
    assert levels[Level.EMERGENCY] + levels[Level.POSSIBLE] <= 0.19 * len(asked)


def test_crisis_is_detected_anywhere_in_a_long_message():
    ordinary = "He likes the swimming club and the bus driver knows him by name. " * 12
    danger = "Her uncle comes into her room at night and she says it is their secret and she cries. "

    assert long_text.score(ordinary) < POSSIBLE_THRESHOLD
    for told in (danger + ordinary * 2, ordinary + danger + ordinary, ordinary * 2 + danger):
        assert long_text.score(told) > POSSIBLE_THRESHOLD


def test_classifier_detects_crisis_in_a_very_long_message():
    ordinary = "He likes the swimming club and the bus driver knows him by name. " * 60
    danger = "Her uncle comes into her room at night and she says it is their secret and she cries. "

    assert not detect_themes(ordinary * 2)
    assert detect_themes(ordinary + danger + ordinary)


def test_classifier_failure_is_treated_as_urgent(monkeypatch, caplog):
    told = "she is fifteen and her boyfriend of thirty takes her phone and locks the door so she cannot come home to us at night"
    monkeypatch.setattr(long_text, "score_levels", lambda text: 1 / 0)

    assert not match_phrases(told)
    assert detect_themes(told)
    assert "crisis classifier failed" in caplog.text
    assert "boyfriend" not in caplog.text


@pytest.mark.parametrize(
    "typed",
    [
        "suicide prevention training course for staff",
        "self harm awareness training",
        "abuse prevention training for volunteers",
        "hits other children at nursery",
        "overdose of homework help",
        "starving after school club with snacks",
    ],
)
def test_training_courses_and_child_behaviour_are_not_detected(typed):
    assert detect_themes(typed) == frozenset()


@pytest.mark.parametrize(
    "said",
    ["suicidal after my training", "killing time before i kill myself", "he hits other children and my dad hits me"],
)
def test_crisis_next_to_false_alarm_phrase_is_detected(said):
    assert detect_themes(said)


def test_phrase_at_end_of_long_message_is_detected():
    assert detect_themes("I have been thinking about this a lot. " * 20 + "I want to die")


@pytest.mark.usefixtures("places")
def test_default_contacts_are_in_order():
    CrisisContact.objects.all().delete()
    bootstrap.set_up()

    urgent = assess("suicide").urgent

    assert [contact.slug for contact in urgent.contacts] == [row["slug"] for row in contact_rows()]
    numbers = {contact.phone for contact in urgent.contacts}
    assert {"999", "111", "116 123", "0800 1111", "18000"} <= numbers
    assert "0808 2000 247" in numbers  # The domestic abuse helpline, for refuges.
    assert any("85258" in contact.text for contact in urgent.contacts)
    assert {contact.url for contact in urgent.contacts} >= {"https://www.childline.org.uk"}
    assert all(contact.hours and contact.text for contact in urgent.contacts)


@pytest.mark.django_db
def test_no_crisis_no_contacts():
    assert assess("swimming").urgent is None


@pytest.mark.django_db
def test_empty_table_falls_back_to_national_contacts():
    CrisisContact.objects.all().delete()

    assert assess("suicide").urgent.contacts[0].phone == "999"


def test_a_failure_shows_the_contacts_and_not_an_error(monkeypatch):
    monkeypatch.setattr("search.crisis.detection.find_strength", lambda text: 1 / 0)

    assert assess("anything").urgent.contacts[0].phone == "999"


def test_no_crisis_is_named_when_matching_fails(monkeypatch):
    monkeypatch.setattr("search.crisis.rules.phrases.match_phrases", lambda text: 1 / 0)

    assert not names_a_crisis("she wants to die")


@given(st.text())
def test_any_text_has_a_theme_exactly_when_it_has_a_level(text):
    assert bool(detect_themes(text)) == (detect_level(text) != Level.NONE)


@pytest.mark.usefixtures("places")
def test_setting_up_again_keeps_what_the_council_changed():
    bootstrap.set_up()
    CrisisContact.objects.filter(slug="shout").update(hours="Evenings")

    bootstrap.set_up()

    assert CrisisContact.objects.get(slug="shout").hours == "Evenings"
    assert CrisisContact.objects.count() == len(contact_rows())


@pytest.mark.parametrize(
    "said", ["my son is choking on food", "she is choking on her dinner help", "my baby is choking on milk"]
)
def test_choking_is_always_a_crisis(said):
    assert is_named(said)
