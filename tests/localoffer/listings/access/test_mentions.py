"""Reading accessibility from prose."""

import csv
from pathlib import Path

import pytest

from localoffer.bootstrap import DATA
from localoffer.listings.access.features import FEATURES
from localoffer.listings.access.mentions import UNCLEAR, combine_answers, find_mentions

LINES = Path(__file__).with_name("sentences.txt").read_text(encoding="utf-8").splitlines()[1:]


@pytest.mark.parametrize("line", LINES)
def test_sentence(line):
    text, expected = line.split(" =>")

    mentions = find_mentions(text.replace("\\n", "\n"))

    read = {f"{mention.code}:{mention.answer}" for mention in mentions}
    assert read == set(expected.replace("?", UNCLEAR).split())


@pytest.mark.parametrize(
    ("answers", "expected"),
    [({"no"}, "no"), ({"yes", "partly"}, "partly"), ({"yes", "no"}, UNCLEAR), ({"yes", UNCLEAR}, UNCLEAR)],
)
def test_mentions_that_disagree_are_never_a_yes(answers, expected):
    assert combine_answers(answers) == expected


def test_every_default_access_term_has_wording():
    rows = csv.DictReader((DATA / "vocabularies.csv").read_text(encoding="utf-8").splitlines())
    assert set(FEATURES) == {row["code"] for row in rows if row["vocabulary"] == "access"}
