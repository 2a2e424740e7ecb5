import os
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass
from pathlib import Path

import pytest
from hypothesis import settings

from cms.launch.demo import area as demo_area
from search import backends, registry
from search.areas import directory
from search.areas.place_names import read_place_names
from search.backends.base import Engine
from search.backends.elasticsearch.backend import ClusterEngine
from search.backends.elasticsearch.client import connect
from search.backends.embedded.backend import EmbeddedEngine
from search.documents import SearchDocument
from tests import databases
from tests.properties import examples

BACKENDS = ["embedded", pytest.param("cluster", marks=pytest.mark.cluster)]


@pytest.fixture(scope="session")
def cluster_index(cluster_url) -> Iterator[ClusterEngine]:
    """A temporary cluster index for this worker."""
    engine = ClusterEngine(connect(cluster_url.split(",")), f"test-{os.getpid()}")
    engine.client = engine.client.options(request_timeout=30)  # The machine is slow during a full test run.
    yield engine
    for name in engine._indices():
        engine.client.indices.delete(index=name)


@pytest.fixture
def switch_to_cluster(settings, monkeypatch, cluster_url, cluster_index) -> Callable[[], None]:
    """Return a function that makes the site search this worker's cluster index."""

    def switch() -> None:
        settings.SEARCH_URL = cluster_url.split(",")
        settings.SEARCH_INDEX = cluster_index.alias.rsplit("-", 1)[0]
        monkeypatch.setattr(backends.engine().cluster, "client", cluster_index.client)  # It has a longer timeout.

    return switch


@dataclass(frozen=True, slots=True)
class EngineFactory:
    """Returns an empty engine on each call.

    `share` scales the number of Hypothesis examples, because a cluster takes a hundred times longer to reset.
    """

    empty: Callable[[], Engine]
    share: float = 1

    def __call__(self) -> Engine:
        return self.empty()

    def examples(self, number: int) -> settings:
        return settings(max_examples=examples(round(number * self.share)))


@pytest.fixture(scope="session", params=BACKENDS)
def engine_factory(request, tmp_path_factory) -> EngineFactory:
    """A factory for each backend in turn."""
    if request.param == "embedded":
        return EngineFactory(lambda: EmbeddedEngine(tmp_path_factory.mktemp("index") / "search.sqlite3"))
    clusters_index = request.getfixturevalue("cluster_index")

    def empty() -> Engine:
        clusters_index.replace_all(())
        return clusters_index

    return EngineFactory(empty, share=0.1)


@pytest.fixture
def index(engine_factory) -> Engine:
    """An empty index on each backend in turn."""
    return engine_factory()


@pytest.fixture
def embedded(tmp_path: Path) -> EmbeddedEngine:
    """An empty embedded index."""
    return EmbeddedEngine(tmp_path / "search.sqlite3")


@pytest.fixture
def own_index(tmp_path: Path, settings) -> Path:
    """A temporary DATA_DIR, so that the site's engine starts empty."""
    settings.DATA_DIR = tmp_path
    return tmp_path


class MemorySource(dict[str, SearchDocument]):
    """An in-memory document source. IDs in `poisonous` raise an error when fetched."""

    def __init__(self) -> None:
        self.poisonous: set[str] = set()

    def put(self, document_id: str, title: str, kind: str = "guide", **more) -> None:
        self[document_id] = SearchDocument(id=document_id, kind=kind, url=f"/{document_id}/", title=title, **more)

    def document(self, document_id: str) -> SearchDocument | None:
        if document_id in self.poisonous:
            raise ValueError("this one is poisonous")
        return self.get(document_id)

    def documents(self) -> Iterator[SearchDocument]:
        return iter(list(self.values()))

    def documents_of(self, ids: Collection[str]) -> list[SearchDocument]:
        return [document for item in ids if (document := self.document(item))]


@pytest.fixture
def empty_registry(monkeypatch) -> None:
    """Clear the registered sources and vocabularies."""
    monkeypatch.setattr(registry, "_sources", {})
    monkeypatch.setattr(registry, "_vocabularies", {})


@pytest.fixture
def source(own_index, empty_registry) -> MemorySource:
    source = MemorySource()
    registry.register_source(registry.DocumentSource("memory", source.documents, source.document, source.documents_of))
    return source


@pytest.fixture(scope="session")
def some_rows() -> list[directory.Row]:
    """A tenth of the package's postcodes, plus those of the named places."""
    at = {place.postcode.replace(" ", "") for place in read_place_names(demo_area.PLACE_NAMES)} | {"CV15RR"}
    rows = [row for row in directory.read_package(["CV"]) if row[0].startswith("CV")]
    return [row for number, row in enumerate(rows) if number % 10 == 0 or row[0].replace(" ", "") in at]


@pytest.fixture(scope="module")
def module_places(django_db_setup, django_db_blocker, some_rows) -> Iterator[None]:
    """Load postcodes and places once for a module, and roll them back when it ends."""
    with django_db_blocker.unblock(), databases.rolled_back():
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(directory, "read_package", lambda starts: some_rows)
            demo_area.load()
        yield


@pytest.fixture
def places(module_places, db) -> None:
    """A sample of postcodes and places. Later tests of the same module see them too."""
