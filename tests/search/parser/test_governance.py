"""Only governance queries include decisions in their results."""

import pytest

from search.parser.recognisers.governance import asks_about_decisions, find_plan_subject

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    "question",
    [
        "who decides the send strategy", "scrutiny board", "is the council building a new special school",
        "what is the council doing about waiting times", "who put up the price of transport", "plans for more school places",
        "why did the council close the pool", "when was the short breaks statement agreed", "send action plan",
    ],
)  # fmt: skip
def test_governance_queries_are_detected(question):
    assert asks_about_decisions(question)


@pytest.mark.parametrize(
    "question",
    [
        "ehc plan", "short breaks", "adoption support", "board games club", "boarding school", "appeal the ehcp decision",
        "strategies for meltdowns", "he cant make decisions", "will the council pay for a taxi", "is the council allowed to say no",
        "how long do they have to decide", "school decided to move him",
    ],
)  # fmt: skip
def test_other_queries_are_not_detected(question):
    assert not asks_about_decisions(question)


@pytest.mark.parametrize(
    "question",
    [
        "are they building more special schools", "will there be more special schools", "any plans for new special schools",
        "are new special schools being built", "are there going to be enough special schools", "are more special schools planned",
        "is anyone doing anything about special schools", "what is the council doing about special schools",
    ],
)  # fmt: skip
def test_a_question_about_a_coming_change_is_about_the_plans(question):
    assert find_plan_subject(question) == "special schools"


@pytest.mark.parametrize(
    "question",
    [
        "is there a new swimming club", "are they running swimming on saturday", "will there be a hoist", "planned respite",
        "being bullied at new school", "are they going to give my son more hours", "will they do a new assessment",
        "when will the new term start", "council housing extra bedroom", "what is the council doing about my complaint",
    ],
)  # fmt: skip
def test_a_search_for_help_is_not_about_the_plans(question):
    assert not find_plan_subject(question)
