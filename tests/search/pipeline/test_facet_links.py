"""A facet count equals the total after selecting it, even if the query has a soft filter on that facet."""

from dataclasses import replace
from urllib.parse import urlencode

import pytest
from django.http import QueryDict

from search import registry
from search.backends import engine
from search.lib.request_cache import request_cache_scope
from search.pipeline.parameters import read_parameters
from search.pipeline.run import execute_search
from search.registry import Term

pytestmark = pytest.mark.django_db

QUESTIONS = [
    "club", "youth club", "autism", "autism club", "swimming saturday", "free swimming", "free club not sundays",
    "step free swimming", "swimming step free saturday", "sport", "adhd", "how do I find a club",
]  # fmt: skip
CODES = {
    "kind": ["activity", "service", "guide"],
    "need": ["autism", "adhd"],
    "day": ["saturday", "sunday", "monday"],
    "cost": ["free", "under_5"],
    "access": ["step_free", "hoist"],
    "topic": ["sport", "music"],
}
TITLES = ["Swimming club", "Autism advice", "Sport for all", "Free swimming", "Step-free fun", "Letters"]


@pytest.fixture(autouse=True)
def directory(source):
    for facet, codes in CODES.items():
        terms = [Term(code, code.replace("_", " ").capitalize()) for code in codes]
        registry.register_vocabulary(facet, lambda terms=terms: terms)
    for number in range(60):
        codes = {
            facet: frozenset(code for at, code in enumerate(CODES[facet], start=2) if (number // at) % 2)
            for facet in CODES
            if facet != "kind"
        }
        source.put(f"id-{number:02}", TITLES[number % len(TITLES)], codes=codes, body="a club" if number % 7 else "")
    kinds = CODES["kind"]
    documents = [replace(item, kind=kinds[at // 6 % 3]) for at, item in enumerate(source.values())]
    engine().put("memory", documents)


@request_cache_scope()
def search(query, *chosen):
    return execute_search(read_parameters(QueryDict(urlencode([("q", query), *chosen]))).request).result


@pytest.mark.parametrize("query", QUESTIONS)
def test_a_count_is_what_following_its_link_finds(query):
    counted = [(facet, item) for facet, counts in search(query).facets.items() for item in counts]

    assert counted
    for facet, item in counted:
        assert search(query, (facet, item.value)).total == item.count, (facet, item)


def test_soft_filter_words_still_apply_when_facet_is_selected():
    services = search("", ("kind", "service")).total

    clubs = search("club", ("kind", "service"))

    assert 0 < clubs.total < services
    assert all("club" in hit.title for hit in clubs.hits[: clubs.total])


def test_explicit_day_overrides_parsed_day():
    request = read_parameters(QueryDict("q=swimming+saturday&day=sunday")).request

    assert "day" not in [preference.filter for preference in request.preferences]
