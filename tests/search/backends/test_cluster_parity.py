"""Both backends give the same totals and facet counts, and similar rankings, on the judged queries."""

import csv
import logging
from dataclasses import replace
from pathlib import Path

import pytest
from django.http import QueryDict

from search import evaluation, registry
from search.backends import engine
from search.pipeline.parameters import read_parameters
from search.query import SearchRequest

logger = logging.getLogger(__name__)
DATA = Path(__file__).parents[1] / "data"
pytestmark = [pytest.mark.cluster, pytest.mark.usefixtures("demonstration")]
LISTINGS = 1000
DEEP = 10
# The minimum overlap between the backends' top results.
MIN_OVERLAP = 0.85


def questions() -> list[str]:
    asked = []
    for path in (*DATA.glob("questions_*.csv"), *DATA.glob("another_directory/questions_*.csv")):
        with path.open(newline="", encoding="utf-8") as file:
            asked += [row["query"] for row in csv.DictReader(file)]
    return list(dict.fromkeys(asked))


def generated() -> list[tuple[str, registry.SearchDocument]]:
    """Return a large directory of varied copies of the demo documents."""
    held = list(registry.all_documents())
    many = []
    for number in range(LISTINGS):
        source, document = held[number % len(held)]
        copy = replace(document, id=f"{document.id}-{number}", title=f"{document.title} {number // len(held) or ''}")
        many.append((source, replace(copy, body=f"{document.body} {held[(number * 7) % len(held)][1].title}")))
    return many


@pytest.fixture(params=["the demonstration", "a large directory"])
def filled(request, own_index, settings, cluster_index):
    """Both backends, loaded with the same documents."""
    documents = list(registry.all_documents()) if request.param == "the demonstration" else generated()
    embedded = engine()
    embedded.replace_all(documents)
    cluster_index.replace_all(documents)
    return embedded, cluster_index


def test_titles_totals_and_facets_match_and_top_results_overlap(filled, record_property):
    embedded, cluster = filled
    assert embedded.titles(["school"], 4) == cluster.titles(["school"], 4)
    alike = {3: 0.0, DEEP: 0.0}
    cases = [(query, None) for query in questions()]
    cases += [(query, sort) for query in questions()[::5] for sort in ("az", "near", "soonest")]
    # A smaller sample is enough for the large directory.
    step = 19 if len(list(embedded.held())) == LISTINGS else 7
    asked: list[SearchRequest] = []
    for query, sort in cases[::step]:
        request = read_parameters(QueryDict(f"q={query}")).request
        asked.append(replace(request, sort=sort or request.sort))
    asked += [read_parameters(QueryDict(f"q=club+{words}")).request for words in ("no parents staying", "without ehcp")]
    asked += [
        read_parameters(QueryDict(f"q={words}")).request for words in ("primary schools", "nursery", "autism unit")
    ]
    for request in asked:
        here, there = embedded.search(request), cluster.search(request)
        assert (here.total, here.facets) == (there.total, there.facets), request.question
        assert embedded.totals([request]) == cluster.totals([request]) == [here.total], request.question
        # Inserted partial matches depend on the order, and may add a page.
        assert abs(here.pages - there.pages) <= 1, request.question
        for depth in alike:
            first, other = ({hit.id for hit in result.hits[:depth]} for result in (here, there))
            alike[depth] += len(first & other) / (len(first) or 1) if first else 1
    shares = {depth: total / len(asked) for depth, total in alike.items()}
    record_property("overlap", shares)
    logger.warning(
        f"{len(asked)} requests, overlap of the first three {shares[3]:.1%}, of the first ten {shares[DEEP]:.1%}"
    )
    assert shares[3] >= MIN_OVERLAP


@pytest.mark.parametrize("filled", ["the demonstration"], indirect=True)
def test_both_backends_show_the_same_page_after_the_cutoff(filled):
    embedded, cluster = filled
    for query in questions()[::15]:
        request = read_parameters(QueryDict(f"q={query}")).request
        request = replace(request, cutoff=embedded.find_cutoff(request))
        here, there = embedded.search(request), cluster.search(request)
        assert (here.total, here.pages, here.facets) == (there.total, there.pages, there.facets), query
        for result in (here, there):
            assert {hit.id for hit in result.hits if hit.only_fills} == request.cutoff.near_misses, query


def test_cluster_relevance_matches_embedded(own_index, switch_to_cluster):
    labelled = [item for path in sorted(DATA.glob("questions_*.csv")) for item in evaluation.read_judgements(path)[0]]
    labelled = labelled[::4]
    documents = list(registry.all_documents())
    engine().replace_all(documents)
    alone = evaluation.evaluate(labelled)
    switch_to_cluster()
    engine().replace_all(documents)

    on_the_cluster = evaluation.evaluate(labelled)

    logger.warning(f"first three: embedded {alone.share:.1%}, cluster {on_the_cluster.share:.1%}")
    assert not engine().is_failed_over
    assert on_the_cluster.found >= alone.found - len(labelled) // 50
