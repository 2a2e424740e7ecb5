"""Kill the search cluster's elected manager with SIGKILL. No search fails or falls back to the local index."""

import json
import logging
import os
import shutil
import time
import urllib.request

import pytest

from ops.cluster import cluster
from search.backends.elasticsearch.backend import ClusterEngine
from search.backends.elasticsearch.client import connect
from search.documents import SearchDocument
from search.query import SearchRequest

pytestmark = [
    pytest.mark.cluster,
    pytest.mark.skipif(not shutil.which("mvn") and not os.environ.get("CI"), reason="Maven brings the cluster"),
]
logger = logging.getLogger(__name__)
SECONDS_BEFORE, SECONDS_AFTER = 1, 8


@pytest.fixture(scope="module")
def nodes():
    with cluster(3) as started:
        yield started


def get_json(url: str, path: str):
    with urllib.request.urlopen(f"{url}{path}", timeout=60) as response:
        return json.load(response)


def test_the_elected_manager_is_killed_and_no_search_fails(nodes):
    engine = ClusterEngine(connect([node.url for node in nodes]), "prove")
    documents = [SearchDocument(id=f"id-{at}", kind="guide", url="/", title=f"Swimming {at}") for at in range(200)]
    engine.replace_all(("test", document) for document in documents)
    get_json(nodes[0].url, "/_cluster/health?wait_for_status=green&wait_for_no_initializing_shards=true&timeout=60s")
    [elected] = get_json(nodes[0].url, "/_cat/cluster_manager?format=json")
    manager = next(
        node for node in nodes if node.name == elected["node"].split("#")[-1] or node.name in elected["node"]
    )
    began, killed, slowest, searches = time.monotonic(), False, 0.0, 0

    while (passed := time.monotonic() - began) < SECONDS_BEFORE + SECONDS_AFTER:
        if passed > SECONDS_BEFORE and not killed:
            manager.kill()
            killed = True
        at = time.monotonic()
        assert engine.search(SearchRequest("swimming")).total == len(documents)
        slowest = max(slowest, time.monotonic() - at)
        searches += 1

    logger.warning(f"{searches} searches, none failed, the slowest took {slowest:.2f} s")
    survivor = next(node for node in nodes if node is not manager)
    [new_manager] = get_json(survivor.url, "/_cat/cluster_manager?format=json")
    assert killed
    assert new_manager["id"] != elected["id"]
    engine.put("test", [SearchDocument(id="after", kind="guide", url="/", title="Written with two nodes")])
    assert [hit.id for hit in engine.search(SearchRequest("written")).hits] == ["after"]
