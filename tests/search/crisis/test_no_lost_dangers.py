"""Every labelled danger gets help, unless it never has. Totals would hide one loss behind one gain."""

import csv
from pathlib import Path

import pytest

from search.crisis.assessment import assess
from search.lib.data_files import read_lines
from search.lib.request_cache import request_cache_scope

DATA = Path(__file__).parents[1] / "data"
FILES = sorted([*DATA.glob("danger_*.csv"), *DATA.glob("crisis_*.csv"), *DATA.glob("translated_dangers*.csv")])


def list_dangers(path):
    with path.open(newline="", encoding="utf-8") as file:
        for row in csv.DictReader(file):
            label = row.get("danger") or row.get("kind") or row.get("theme") or row.get("themes")
            if label and label not in ("no", "ordinary"):
                yield row["words"], row.get("language", "en")


@request_cache_scope()
def gets_help(text, language):
    assessment = assess(text, language=language)
    return bool(assessment.urgent or assessment.helpline)


@pytest.mark.release
@pytest.mark.django_db
@pytest.mark.parametrize("path", FILES, ids=lambda path: path.name)
def test_no_danger_loses_its_help(path):
    never_detected = set(read_lines(DATA / "never_detected.txt"))
    helped = {text: gets_help(text, language) for text, language in list_dangers(path)}
    assert helped

    lost = [text for text, has_help in helped.items() if not has_help and text not in never_detected]
    gained = [text for text, has_help in helped.items() if has_help and text in never_detected]

    assert not lost, "These dangers now get no help:\n" + "\n".join(lost)
    assert not gained, "These now get help, so take them out of never_detected.txt:\n" + "\n".join(gained)
