"""Signpost's engines. Django must be set up."""

import os
from urllib.parse import urlencode

from django.conf import settings
from django.core.signals import request_finished, request_started
from django.http import QueryDict

from benchmarks.engines.comparison import Engine, Query
from benchmarks.engines.listings import Listing
from benchmarks.support.demo_site import ROOT
from search import bootstrap
from search.areas.actions import replace_area, replace_place_names
from search.areas.place_names import read_place_names
from search.backends.elasticsearch.backend import ClusterEngine
from search.backends.elasticsearch.client import connect
from search.backends.embedded.backend import EmbeddedEngine
from search.lib.request_cache import request_cache_scope
from search.models import CouncilArea
from search.pipeline.parameters import read_parameters
from search.pipeline.relaxations import relaxations
from search.pipeline.run import execute_search
from search.query import SearchRequest


def build_embedded(listings: list[Listing]) -> Engine:
    engine = EmbeddedEngine(settings.DATA_DIR / "search.sqlite3")
    engine.replace_all(("listing", listing.as_document()) for listing in listings)
    return Engine(
        "ours, embedded",
        lambda query: engine.search(_request(query)).total,
        lambda listing: engine.put("listing", [listing.as_document()]),
    )


def build_full_pipeline() -> Engine:
    """Query the index from `build_embedded()` as the results page does."""
    bootstrap.set_up()
    replace_area(CouncilArea(codes=["E08000026"], postcode_letters=["CV"], districts=[f"CV{n}" for n in range(1, 8)]))
    replace_place_names(read_place_names(ROOT / "cms" / "launch" / "demo" / "data" / "places.csv"))

    def ask(query: Query) -> int:
        request_started.send(None)
        with request_cache_scope():
            parsed = read_parameters(QueryDict(urlencode({"q": query.words, **query.filters})))
            result = execute_search(parsed.request).result
            relaxations(parsed, result)
        request_finished.send(None)
        return result.total

    return Engine("ours, full pipeline", ask)


def build_cluster(listings: list[Listing]) -> Engine:
    """Build a separate index on the cluster at TEST_SEARCH_URL."""
    engine = ClusterEngine(connect(os.environ["TEST_SEARCH_URL"].split(",")), "signpost-benchmark")
    engine.replace_all(("listing", listing.as_document()) for listing in listings)
    return Engine(
        "ours, cluster",
        lambda query: engine.search(_request(query)).total,
        lambda listing: engine.put("listing", [listing.as_document()]),
        is_in_process=False,
    )


def _request(query: Query) -> SearchRequest:
    return SearchRequest(query.words, filters={facet: (code,) for facet, code in query.filters.items()})
