"""Under the urgent panel, support services come first and dangerous words match no leisure activity."""

from urllib.parse import urlencode

import pytest
from django.http import QueryDict

from search.backends import engine
from search.documents import SearchDocument
from search.pipeline.parameters import read_parameters
from search.pipeline.run import execute_search
from search.pipeline.urgent_results import put_first
from search.query import PAGE_SIZE, Hit, SearchResult

LISTINGS = {
    "trampoline": ("activity", "Trampoline jumping sessions"),
    "bridge": ("activity", "Bridge for beginners"),
    "football": ("activity", "Football for all"),
    "bounce": ("service", "Jump and bounce"),
    "line": ("helpline", "Mental health crisis line"),
}


@pytest.fixture(autouse=True)
def directory(places, own_index, empty_registry):
    documents = [
        SearchDocument(key, kind, f"/{key}/", title, codes={"kind": frozenset({kind})})
        for key, (kind, title) in LISTINGS.items()
    ]
    engine().put("test", documents)


def search(query, **parameters):
    result = execute_search(read_parameters(QueryDict(urlencode({"q": query, **parameters}))).request)
    return bool(result.urgent), [hit.id for hit in result.result.hits]


@pytest.mark.parametrize("parameters", [{}, {"literal": "1"}, {"sort": "az"}, {"kind": "activity"}])
@pytest.mark.parametrize("query", ["i keep thinking about jumping", "she wants to jump off a bridge"])
def test_support_comes_first_and_dangerous_words_match_no_activity(query, parameters):
    is_urgent, ids = search(query, **parameters)

    assert is_urgent
    assert ids[0] == "line"
    assert not {"trampoline", "bridge", "bounce"} & {*ids}


def test_an_activity_asked_for_in_other_words_follows_the_support():
    _, ids = search("football for my son who wants to jump off a bridge")

    assert ids[:2] == ["line", "football"]
    assert "bridge" not in ids


def test_an_ordinary_search_still_finds_the_activity():
    is_urgent, ids = search("trampoline jumping")

    assert (is_urgent, ids[0]) == (False, "trampoline")


@pytest.mark.parametrize("title", ["Mental health crisis line", "Mental health crisis line for football players"])
def test_support_comes_first_when_matches_fill_the_page(title):
    clubs = [
        SearchDocument(f"club{n}", "activity", f"/club{n}/", f"Football {n}", codes={"kind": frozenset({"activity"})})
        for n in range(PAGE_SIZE + 5)
    ]
    line = SearchDocument("line", "helpline", "/line/", title, codes={"kind": frozenset({"helpline"})})
    engine().put("test", [*clubs, line])

    pages = [search("football, suicidal", sort="az", page=page)[1] for page in (1, 2)]

    assert pages[0][0] == "line"
    assert sorted(pages[0] + pages[1]) == sorted(["line", "football", *(club.id for club in clubs)])


@pytest.mark.parametrize("is_full_match", [True, False])
def test_support_displaces_no_result_and_changes_no_total(is_full_match):
    hits = tuple(Hit(str(n), "service", "", "", "", "", matched_all_words=is_full_match) for n in range(PAGE_SIZE))

    result = put_first([Hit("support", "helpline", "", "", "", "")], SearchResult(40, 1, 2, hits))

    assert (result.hits[0].id, result.hits[1:]) == ("support", hits)
    assert (result.total, result.pages) == (40, 2)
