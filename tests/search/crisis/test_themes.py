"""Naming the kind of danger in a crisis message."""

import csv
from collections import Counter
from pathlib import Path

import pytest

from search.crisis.assessment import assess
from search.crisis.classifiers import theme_classifier
from search.lib.request_cache import request_cache_scope

pytestmark = pytest.mark.django_db
HELD_OUT = Path(__file__).parents[1] / "data" / "danger_themes_held_back.csv"


@pytest.mark.parametrize(
    ("message", "theme"),
    [
        ("he has swallowed a battery", "medical"),
        ("child drowning", "medical"),
        ("diabetic child confused and passing out", "medical"),
        ("my child is missing", "missing"),
        ("non verbal child has wandered off", "missing"),
        ("we are homeless tonight", "housing"),
        ("School hurt my child", "child_abuse"),
        ("my husband hits me", "domestic_abuse"),
        ("I want to kill myself", "mental_health"),
        ("she has taken an overdose", "medical"),
        ("my son is missing and I found a suicide note", "missing"),
        ("my dad hits me and I want to die", "mental_health"),
        ("my husband beats me and i want to end it all", "mental_health"),
        ("my baby is going to die", "unknown"),
        ("I need help now", "unknown"),
    ],
)
def test_the_most_immediate_danger_leads(message, theme):
    urgent = assess(message).urgent

    assert urgent.theme == theme
    assert urgent.full_instruction.startswith("Call 999 if someone is hurt, very ill or in danger.")
    assert bool(urgent.instruction) is (theme != "unknown")
    assert len(urgent.theme_links) == (6 if theme == "unknown" else 0)


@pytest.mark.parametrize(
    "message", ["homeless with a disabled child", "landlord has thrown us out", "he collapsed at football"]
)
def test_plain_emergencies_are_detected(message):
    assert assess(message).urgent


@pytest.mark.parametrize(
    "query",
    [
        "housing advice",
        "first aid course",
        "kicked out of nursery",
        "allergy clinic",
        "my child wanders off",
        "my daughter is drowning in homework",
    ],
)
def test_ordinary_searches_near_a_theme_get_no_panel(query):
    assert assess(query).urgent is None


def test_the_panel_survives_a_failure_of_the_theme_classifier(monkeypatch):
    monkeypatch.setattr(theme_classifier, "score", lambda text, features: 1 / 0)

    urgent = assess("my child is missing").urgent

    assert (urgent.theme, urgent.main_contacts[0].phone) == ("unknown", "999")


@pytest.mark.evaluation
def test_accuracy_on_held_out_messages():
    outcomes = Counter()
    with HELD_OUT.open(newline="", encoding="utf-8") as file:
        for row in csv.DictReader(file):
            with request_cache_scope():
                urgent = assess(row["words"]).urgent
            if urgent is None:
                outcomes["not detected"] += 1
            else:
                outcomes[{row["theme"]: "right", "unknown": "unknown"}.get(urgent.theme, "wrong")] += 1

    assert outcomes["right"] >= 0.85 * outcomes.total(), outcomes
    assert outcomes["wrong"] < 0.05 * outcomes.total(), outcomes
