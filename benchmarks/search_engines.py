"""Compare Signpost's search with Wagtail's search backend and with raw full-text indexes.

    python -m benchmarks.search_engines [documents ...]

Every engine indexes the same generated listings and runs the same queries in turn:

- Ours, embedded: the total, all facet counts and 20 cards. Also on the cluster if TEST_SEARCH_URL is set (`make
  bench` starts one).
- Ours, full pipeline: adds spelling correction, query parsing, crisis detection and query relaxation.
- Wagtail's modelsearch, on SQLite after ANALYZE, and on PostgreSQL if TEST_DATABASE_URL is set (`make bench` starts
  one): the total, three facet counts and 10 records.
- Raw FTS5 and raw tantivy: only the top 10 IDs, which is the upper bound for that type of index.

Figures are medians of per-query time ratios. They use elapsed time and, for in-process engines, also CPU time, which
machine load does not affect. A slow peer gets fewer queries. Each index size is measured in its own process.
Modelsearch is included up to MODELSEARCH_UP_TO listings. QUERIES sets the most queries in each comparison.
"""

import os
import random
import sqlite3
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from itertools import accumulate
from pathlib import Path
from urllib.parse import urlencode

import django
import environ
import psycopg
import tantivy
from django.apps import apps
from django.conf import settings

DOCUMENTS = (1_000, 10_000, 100_000)
MODELSEARCH_UP_TO = int(os.environ.get("MODELSEARCH_UP_TO", "100000"))
QUERIES = int(os.environ.get("QUERIES", "200"))
SECONDS_PER_PEER = 20
SECONDS_PER_QUERY = 20
UPDATES = 30
SEED = 7
FACETS = {"need": 12, "topic": 15, "cost": 4}
MIN_HITS = 10

CLUSTER = os.environ.get("TEST_SEARCH_URL", "")

folder = tempfile.TemporaryDirectory(prefix="signpost-benchmark-")
PATH = Path(folder.name)
database = {"ENGINE": "signpost.database.sqlite3", "NAME": f"{PATH}/peer.sqlite3"}
if sys.argv[3:4] == ["postgresql"]:
    database = environ.Env.db_url_config(os.environ["TEST_DATABASE_URL"], engine="signpost.database.postgresql")
    database["NAME"] = f"benchmark_{os.getpid()}"
settings.configure(
    INSTALLED_APPS=["django.contrib.contenttypes", "django.contrib.auth", "django.contrib.postgres", "modelsearch", "search"],
    DATABASES={"default": database | {"CONN_MAX_AGE": None}},
    DEFAULT_AUTO_FIELD="django.db.models.BigAutoField",
    MODELSEARCH_BACKENDS={"default": {"BACKEND": "modelsearch.backends.database", "AUTO_UPDATE": False}},
    SEARCH_URL=[],
    SEARCH_AUTO_REFRESH=False,
    DATA_DIR=PATH,
    TODAY=None,
    USE_TZ=True,
)  # fmt: skip
django.setup()

from django.core.signals import request_finished, request_started  # noqa: E402
from django.db import OperationalError, connection, models  # noqa: E402
from django.http import QueryDict  # noqa: E402
from modelsearch import index  # noqa: E402
from modelsearch.abstract_models import TextIDGenericRelation  # noqa: E402
from modelsearch.backends import get_search_backend  # noqa: E402

from benchmarks.support.search_database import create_tables  # noqa: E402
from search import bootstrap  # noqa: E402
from search.areas.actions import replace_area, replace_place_names  # noqa: E402
from search.areas.place_names import read_place_names  # noqa: E402
from search.backends.embedded.backend import EmbeddedEngine  # noqa: E402
from search.documents import SearchDocument  # noqa: E402
from search.lib import analysis as our_words  # noqa: E402
from search.lib.request_cache import request_cache_scope  # noqa: E402
from search.models import CouncilArea  # noqa: E402
from search.pipeline.parameters import read_parameters  # noqa: E402
from search.pipeline.relaxations import relaxations  # noqa: E402
from search.pipeline.run import execute_search  # noqa: E402
from search.query import SearchRequest  # noqa: E402


class Listing(index.Indexed, models.Model):
    """A listing as a model that modelsearch can index."""

    title = models.CharField(max_length=200)
    body = models.TextField()
    need = models.CharField(max_length=20)
    topic = models.CharField(max_length=20)
    cost = models.CharField(max_length=20)

    search_fields = (
        index.SearchField("title", boost=8),
        index.SearchField("body"),
        *(index.FilterField(facet) for facet in FACETS),
    )

    class Meta:
        app_label = "benchmarks"

    def __str__(self) -> str:
        return self.title

    def as_document(self) -> SearchDocument:
        return SearchDocument(
            id=str(self.pk), kind="activity", url=f"/{self.pk}/", title=self.title, body=self.body,
            codes={facet: frozenset({getattr(self, facet)}) for facet in FACETS},
        )  # fmt: skip


@dataclass(frozen=True)
class Query:
    words: str
    filters: dict[str, str] = field(default_factory=dict)


@dataclass
class Engine:
    """An engine under test.

    `ask` returns the total, or None if the engine only finds the top 10. `put` persists one changed listing. CPU
    time can be measured only if `is_in_process` is true.
    """

    name: str
    ask: Callable[[Query], int | None]
    put: Callable[[Listing], object] | None = None
    is_in_process: bool = True
    filters: bool = True


def generate_listings(documents: int) -> tuple[list[Listing], list[str]]:
    """Return listings of made-up words with a Zipf distribution, and the words, most frequent first."""
    rng = random.Random(SEED)
    syllables = [consonant + vowel for consonant in "bdfgklmnprtvz" for vowel in "aou"]
    words = list(dict.fromkeys("".join(rng.choices(syllables, k=3)) for _ in range(8000)))
    weights = list(accumulate(1 / rank for rank in range(2, len(words) + 2)))

    def random_text(number: int) -> str:
        return " ".join(rng.choices(words, cum_weights=weights, k=number))

    def code(facet: str) -> str:
        return f"{facet}-{rng.randrange(FACETS[facet])}"

    listings = [
        Listing(pk=number, title=random_text(4), body=random_text(60), **{facet: code(facet) for facet in FACETS})
        for number in range(1, documents + 1)
    ]
    return listings, words


def build_embedded(listings: list[Listing]) -> Engine:
    engine = EmbeddedEngine(PATH / "search.sqlite3")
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
    replace_place_names(read_place_names(Path(__file__).parents[1] / "cms" / "demo" / "data" / "places.csv"))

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
    from search.backends.elasticsearch.backend import ClusterEngine  # noqa: PLC0415 only where a cluster is named
    from search.backends.elasticsearch.client import connect  # noqa: PLC0415 (as above)

    engine = ClusterEngine(connect(CLUSTER.split(",")), "signpost-benchmark")
    engine.replace_all(("listing", listing.as_document()) for listing in listings)
    return Engine(
        "ours, cluster",
        lambda query: engine.search(_request(query)).total,
        lambda listing: engine.put("listing", [listing.as_document()]),
        is_in_process=False,
    )


def _request(query: Query) -> SearchRequest:
    return SearchRequest(query.words, filters={facet: (code,) for facet, code in query.filters.items()})


def build_modelsearch(listings: list[Listing]) -> Engine:
    with connection.schema_editor() as editor:
        editor.create_model(Listing)
    Listing.objects.bulk_create(listings, batch_size=500)
    # modelsearch adds this relation only to the models of installed apps.
    TextIDGenericRelation(apps.get_model("modelsearch", "IndexEntry")).contribute_to_class(Listing, "index_entries")
    backend = get_search_backend()
    model_index = backend.get_index_for_model(Listing)
    for start in range(0, len(listings), 1000):
        model_index.add_items(Listing, listings[start : start + 1000])
    connection.cursor().execute("ANALYZE")

    def ask(query: Query) -> int:
        results = backend.search(query.words, Listing.objects.filter(**query.filters))
        list(results[:10])
        for facet in FACETS:
            results.facet(facet)
        return int(results.count())

    def put(listing: Listing) -> None:
        model_index.add_item(listing)

    if connection.vendor == "sqlite":
        return Engine("modelsearch on SQLite", with_timeout(ask), put)
    connection.cursor().execute(f"SET statement_timeout = '{SECONDS_PER_QUERY}s'")
    return Engine("modelsearch on PostgreSQL", ask, put, is_in_process=False)


def with_timeout(ask: Callable[[Query], int]) -> Callable[[Query], int]:
    """Wrap `ask` so that SQLite interrupts a slow query, which then returns -1."""

    def wrapper(query: Query) -> int:
        deadline = time.monotonic() + SECONDS_PER_QUERY
        db = connection.connection
        db.set_progress_handler(lambda: time.monotonic() > deadline, 100_000)
        try:
            return ask(query)
        except OperationalError:
            return -1
        finally:
            db.set_progress_handler(None, 0)

    return wrapper


def build_raw_fts5(listings: list[Listing]) -> Engine:
    db = sqlite3.connect(PATH / "raw.sqlite3", isolation_level=None)
    db.execute("PRAGMA journal_mode = WAL")
    db.execute("PRAGMA mmap_size = 268435456")
    db.execute("CREATE VIRTUAL TABLE raw USING fts5 (title, body, tokenize = 'ascii')")
    db.execute("BEGIN")
    stemmed = (
        (listing.pk, *(" ".join(our_words.tokens(text)) for text in (listing.title, listing.body)))
        for listing in listings
    )
    db.executemany("INSERT INTO raw (rowid, title, body) VALUES (?, ?, ?)", stemmed)
    db.execute("INSERT INTO raw (raw, rank) VALUES ('rank', 'bm25(8.0, 1.0)')")
    db.execute("INSERT INTO raw (raw) VALUES ('optimize')")
    db.execute("COMMIT")

    def ask(query: Query) -> None:
        expression = " AND ".join(f'"{token}"' for token in our_words.query_terms(query.words))
        db.execute("SELECT rowid FROM raw WHERE raw MATCH ? ORDER BY rank LIMIT 10", (expression,)).fetchall()

    return Engine("raw FTS5, best ten", ask, filters=False)


def build_raw_tantivy(listings: list[Listing]) -> Engine:
    schema = tantivy.SchemaBuilder()
    schema.add_integer_field("id", stored=True)
    for name in ("title", "body"):
        schema.add_text_field(name, tokenizer_name="en_stem")
    (PATH / "tantivy").mkdir()
    raw_index = tantivy.Index(schema.build(), path=str(PATH / "tantivy"))
    writer = raw_index.writer(num_threads=1)
    for listing in listings:
        writer.add_document(tantivy.Document(id=listing.pk, title=listing.title, body=listing.body))
    writer.commit()
    writer.wait_merging_threads()
    raw_index.reload()
    searcher = raw_index.searcher()

    def ask(query: Query) -> None:
        expression = " AND ".join(query.words.split())
        searcher.search(raw_index.parse_query(expression, ["title", "body"], field_boosts={"title": 8.0}), 10)

    return Engine("raw tantivy, best ten", ask, filters=False)


def generate_queries(words: list[str], ours: Engine, *, filtered: bool) -> Iterator[Query]:
    """Yield queries of one or two words that match at least MIN_HITS listings, optionally with a filter."""
    rng = random.Random(SEED)
    while True:
        text = " ".join(rng.sample(words[5:400], k=rng.choice((1, 1, 2))))
        if (ours.ask(Query(text)) or 0) >= MIN_HITS:
            yield Query(text, {"need": f"need-{rng.randrange(FACETS['need'])}"} if filtered else {})


@dataclass
class Timed:
    wall: float
    cpu: float


def timed(work: Callable[[], object]) -> tuple[Timed, object]:
    wall, cpu = time.perf_counter(), time.process_time()
    result = work()
    return Timed((time.perf_counter() - wall) * 1000, (time.process_time() - cpu) * 1000), result


def compare(mode: str, ours: Engine, peer: Engine, queries: Iterator[Query]) -> None:
    """Run the same queries on both engines, alternating which goes first, and print the comparison."""
    pairs: list[tuple[Timed, Timed]] = []
    agreed, deadline = 0, time.monotonic() + SECONDS_PER_PEER
    while len(pairs) < QUERIES and (time.monotonic() < deadline or not pairs):
        query = next(queries)
        both = [ours, peer] if len(pairs) % 2 else [peer, ours]
        took = {each.name: timed(lambda each=each: each.ask(query)) for each in both}  # noqa: B023 called at once
        pairs.append((took[ours.name][0], took[peer.name][0]))
        agreed += took[ours.name][1] == took[peer.name][1]
    wall = statistics.median(theirs.wall / own.wall for own, theirs in pairs)
    cpu = statistics.median(theirs.cpu / own.cpu for own, theirs in pairs)
    our_times, peer_times = (sorted(each[side].wall for each in pairs) for side in (0, 1))
    print(
        f"  {mode}, {ours.name} against {peer.name}: {_format_speedup(wall)}"
        + (f", by processor time {_format_speedup(cpu)}" if peer.is_in_process and ours.is_in_process else "")
        + f" (ours {format_percentiles(our_times)} ms, peer {format_percentiles(peer_times)} ms, {len(pairs)} pairs"
        + (f", {agreed} totals the same)" if peer.filters else ")"),
        flush=True,
    )


def _format_speedup(ratio: float) -> str:
    return f"{ratio:.2f} times as fast" if ratio < 10 else f"{ratio:.0f} times as fast"


def format_percentiles(times: list[float]) -> str:
    return f"{statistics.median(times):.2f}/{times[int(0.95 * (len(times) - 1))]:.1f}"


def compare_updates(ours: Engine, peer: Engine, listings: list[Listing]) -> None:
    """Compare the time that each index adds to saving one listing.

    The peer's index is durable by itself. Ours relies on the outbox entry saved with the record.
    """
    assert ours.put
    assert peer.put
    pairs, deadline = [], time.monotonic() + SECONDS_PER_PEER
    for item in random.Random(SEED).sample(listings, min(UPDATES, len(listings))):
        if pairs and time.monotonic() > deadline:
            break
        item.title += " changed"
        item.save()
        pairs.append((timed(lambda item=item: ours.put(item))[0], timed(lambda item=item: peer.put(item))[0]))
    wall = statistics.median(theirs.wall / own.wall for own, theirs in pairs)
    cpu = statistics.median(theirs.cpu / own.cpu for own, theirs in pairs)
    by_processor = f", by processor time {_format_speedup(cpu)}" if peer.is_in_process and ours.is_in_process else ""
    our_times, peer_times = (sorted(item[side].wall for item in pairs) for side in (0, 1))
    print(f"  one update, {ours.name} against {peer.name}: {_format_speedup(wall)}{by_processor} (ours {format_percentiles(our_times)} ms, peer {format_percentiles(peer_times)} ms, {len(pairs)} pairs)", flush=True)  # fmt: skip


def measure_memory(path: str) -> None:
    """Print the memory that searching adds to a fully loaded process. Runs in a subprocess."""
    _, words = generate_listings(0)
    before = resident_memory()
    engine = EmbeddedEngine(Path(path))
    rng = random.Random(SEED)
    for _ in range(100):
        engine.search(SearchRequest(" ".join(rng.sample(words[5:400], k=2))))
        engine.search(SearchRequest(filters={"need": ("need-1",)}))
    private, shared = (after - baseline for after, baseline in zip(resident_memory(), before, strict=True))
    print(f"  memory above the same worker without an index: {private:.0f} MB private, and {shared:.0f} MB of the file, shared by all workers", flush=True)  # fmt: skip


def resident_memory() -> tuple[float, float]:
    """Return this process's private and file-mapped memory, in megabytes."""
    lines = Path("/proc/self/status").read_text().splitlines()
    sizes = {line.split(":")[0]: float(line.split()[1]) / 1024 for line in lines if line.startswith("Rss")}
    return sizes["RssAnon"], sizes["RssFile"]


def measure(documents: int, database: str) -> None:
    create_tables()
    listings, words = generate_listings(documents)
    ours = [build_embedded(listings), build_full_pipeline(), *([build_cluster(listings)] if CLUSTER else [])]
    raw = [build_raw_fts5(listings), build_raw_tantivy(listings)] if database == "sqlite" else []
    peers = [*raw, *([build_modelsearch(listings)] if documents <= MODELSEARCH_UP_TO else [])]
    for own in ours:
        for peer in peers:
            compare("words and counts", own, peer, generate_queries(words, own, filtered=False))
            if peer.filters:
                compare("words, filter and counts", own, peer, generate_queries(words, own, filtered=True))
            if own.put and peer.put:
                compare_updates(own, peer, listings)
    if database == "sqlite":
        run_in_subprocess("--memory", str(PATH / "search.sqlite3"))


def run_in_subprocess(*arguments: str) -> None:
    subprocess.run([sys.executable, "-m", "benchmarks.search_engines", *arguments], check=True)


def main(sizes: list[int]) -> None:
    for documents in sizes:
        print(f"{documents:,} listings, generated; SQLite {sqlite3.sqlite_version}", flush=True)
        run_in_subprocess("--measure", str(documents), "sqlite")
        if "TEST_DATABASE_URL" in os.environ and documents <= MODELSEARCH_UP_TO:
            run_in_subprocess("--measure", str(documents), "postgresql")


def create_database(database: dict[str, object]) -> None:
    """Create a PostgreSQL database for this process. It is discarded with the temporary server."""
    with psycopg.connect(os.environ["TEST_DATABASE_URL"], dbname="postgres", autocommit=True) as server:
        server.execute(f'CREATE DATABASE "{database["NAME"]}"')


if __name__ == "__main__":
    if sys.argv[1:2] == ["--memory"]:
        measure_memory(sys.argv[2])
    elif sys.argv[1:2] == ["--measure"]:
        if sys.argv[3] == "postgresql":
            create_database(database)
        measure(int(sys.argv[2]), sys.argv[3])
    else:
        main([int(size) for size in sys.argv[1:]] or list(DOCUMENTS))
