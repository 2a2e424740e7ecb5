"""Detecting a query's language."""

import csv
from collections import Counter
from pathlib import Path
from unittest.mock import Mock

import pytest

from search.languages import detection
from search.pipeline.parameters import find_language

pytestmark = pytest.mark.usefixtures("directory")
DATA = Path(__file__).parents[1] / "data"
MIN_CORRECT = {"sentence": 30, "no_diacritics": 11, "romanised": 13, "other_script": 19, "one_word": 20, "english": 35}


def read_rows(path):
    return csv.DictReader(path.read_text(encoding="utf-8").splitlines())


@pytest.mark.everyday
def test_other_languages_are_detected():
    expected = {
        "autyzm": "pl",
        "EHCP dla dziecka": "pl",
        "gdzie znajde dentyste": "pl",
        "lekarz rodzinny": "pl",
        "moje dieťa potrebuje pomoc v škole": "sk",
        "copilul meu are autism": "ro",
        "mera beta bolta nahi": "ur",
        "mera munda bolda nahi": "pa",
        "EHCP کیا ہے": "ur",
        "التوحد": "ar",
        "我的孩子有自闭症": "zh",
    }

    assert {query: find_language(query) for query in expected} == expected


def test_english_needs_no_model(monkeypatch):
    monkeypatch.setattr(detection, "load_model", lambda: pytest.fail("The model was loaded"))
    queries = (
        "",
        "dla",
        "dislexia",
        "speach therpy",
        "Agnieszka Kowalska",
        "cri du chat",
        "café",
        "melatonin μg",
        "what is مدد",
        "😀",
    )

    assert [query for query in queries if find_language(query) != "en"] == []


def test_a_query_is_english_if_the_model_cannot_be_unpacked(monkeypatch):
    monkeypatch.setattr(detection, "load_model", Mock(side_effect=OSError("No space left on device")))

    assert find_language("lekarz rodzinny") == "en"


def test_the_english_evaluation_queries_stay_english():
    queries = {row["query"] for path in DATA.rglob("questions_*.csv") for row in read_rows(path)}

    # Two of them are in Polish.
    assert Counter(map(find_language, queries)) == {"en": len(queries) - 2, "pl": 2}


def test_held_out_queries(record_property):
    rows = read_rows(DATA / "languages_held_back.csv")
    correct = Counter(row["style"] for row in rows if find_language(row["query"]) == row["language"])

    record_property("correct", dict(correct))
    assert correct >= Counter(MIN_CORRECT)
