"""Counts of respondents and their agreement, and the suppression of small counts."""

from collections import defaultdict
from itertools import product

import pytest

from governance.coproduction import sections
from governance.coproduction.consultations import selectors
from governance.coproduction.consultations.actions import consultations
from tests.governance.coproduction.consultations.support import SAME_ORIGIN, post_comment, select_element, spam_token


def answer(client, consultation, **fields):
    data = {"respondent": "parent", "answer-1": "agree", "seal": spam_token()} | fields
    return client.post(f"{consultation.get_absolute_url()}agree-or-disagree/", data, headers=SAME_ORIGIN)


def test_comment_records_who_is_answering(client, consultation):
    post_comment(client, consultation, respondent="young_person")

    assert consultation.comments.get().respondent == "young_person"


@pytest.mark.parametrize(("text", "asked"), [("<h2>Aims</h2>", "Aims"), ("<p>Aims</p>", "The whole draft")])
def test_nobody_is_asked_to_agree_with_the_footnotes(text, asked):
    draft = sections.split_sections(f"{text}<h2>Footnotes</h2><p>[1] Census</p>")

    assert [each.heading for each in sections.select_for_agreement(draft)] == [asked]


def test_answers_count_once_and_only_while_open(client, consultation, days_later):
    seal = spam_token()
    answer(client, consultation, seal=seal)
    answer(client, consultation, seal=seal)
    days_later(8)
    answer(client, consultation, respondent="other")

    assert consultation.responses.values_list("respondent", "answers").get() == ("parent", {"1": "agree"})


@pytest.mark.parametrize("fields", [{"respondent": ""}, {"answer-1": ""}, {"seal": ""}])
def test_incomplete_answers_are_returned(client, consultation, fields):
    response = answer(client, consultation, **fields)

    assert select_element(response, ".govuk-error-summary")
    assert select_element(response, "[checked]")
    assert not consultation.responses.exists()


def test_results_are_counted_by_group(client, cast, consultation, days_later):
    for number, group in enumerate(["parent"] * 11 + ["professional"] * 6 + ["young_person"] * 2):
        consultation.responses.create(token=number, respondent=group, answers={1: "agree"})
        consultation.comments.create(token=number, respondent=group, section=1, text="No.", status="rejected")
    days_later(8)
    consultations.publish_results(consultation=consultation, results="Summary", by=cast.lead)

    tables = select_element(client.get(f"{consultation.get_absolute_url()}results/"), "main").select("tbody")

    agreed, commented = ([row.td.text for row in table.select("tr")] for table in tables)
    assert agreed == ["10", "Under 5", "5", "Under 5", "20"]
    assert commented == ["11", *["Not shown"] * 4]


@pytest.mark.parametrize(
    ("groups", "publish"),
    [
        (5, lambda counts: (*selectors.suppress_small_counts(counts), sum(counts))),
        (4, lambda counts: tuple(map(selectors.round_count, (*counts, sum(counts))))),
    ],
)
def test_no_small_count_can_be_worked_out_from_the_total(groups, publish):
    candidates = defaultdict(list)
    for counts in product(range(8), repeat=groups):
        candidates[publish(counts)].append(counts)

    for published, possible in candidates.items():
        for values in zip(*possible, strict=True):
            assert set(values) not in ({1}, {2}, {3}, {4}), published
