"""Compare Signpost's search with Wagtail's search backend and with raw full-text indexes.

    python -m benchmarks.search_engines [documents ...] [--seconds 20] [--no-cluster]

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
Times are printed as median/95th percentile. Only our engines are checked for growth.
"""

import os
import sqlite3
from pathlib import Path

from benchmarks.search.database import search_database
from benchmarks.support.arguments import create_parser, positive_integer
from benchmarks.support.growth import Costs, check_growth
from benchmarks.support.jobs import (
    run_in_new_process,
)

DOCUMENTS = (1_000, 10_000, 100_000)
MODELSEARCH_UP_TO = int(os.environ.get("MODELSEARCH_UP_TO", "100000"))


def compare_engines(documents: int, seconds: float, *, with_raw: bool) -> Costs:
    """Print each of our engines against each peer, and return our engines' times."""
    from benchmarks.search.engines import comparison, ours, peers
    from benchmarks.search.engines.listings import generate_listings

    listings, words = generate_listings(documents)
    our_engines = [ours.build_embedded(listings), ours.build_full_pipeline()]
    if os.environ.get("TEST_SEARCH_URL"):
        our_engines.append(ours.build_cluster(listings))
    peer_engines = [peers.build_raw_fts5(listings), peers.build_raw_tantivy(listings)] if with_raw else []
    if documents <= MODELSEARCH_UP_TO:
        peer_engines.append(peers.build_modelsearch(listings))
    costs = {}
    for own in our_engines:
        costs |= comparison.measure_queries(own, words, seconds)
        for peer in peer_engines:
            comparison.compare_queries(own, peer, words, seconds, filtered=False)
            if peer.filters:
                comparison.compare_queries(own, peer, words, seconds, filtered=True)
            if own.put and peer.put:
                comparison.compare_updates(own, peer, listings, seconds)
    return costs


def measure_index_memory(path: Path) -> None:
    with search_database():
        from benchmarks.search.engines.index_memory import measure_memory

        measure_memory(path)


def measure(documents: int, seconds: float, server_url: str) -> Costs:
    database = "PostgreSQL" if server_url else f"SQLite {sqlite3.sqlite_version}"
    print(f"{documents:,} listings, generated; {database}", flush=True)
    with search_database(server_url) as folder:
        costs = compare_engines(documents, seconds, with_raw=not server_url)
        if not server_url:
            run_in_new_process(measure_index_memory, folder / "search.sqlite3")
    return costs


def compare_sizes(sizes: list[int], seconds: float, server_url: str = "") -> None:
    check_growth("Listings", {size: run_in_new_process(measure, size, seconds, server_url) for size in sizes})


def main() -> None:
    parser = create_parser(__doc__)
    parser.add_argument("documents", nargs="*", type=positive_integer, default=DOCUMENTS)
    parser.add_argument("--seconds", type=float, default=20, help="the time to spend on each comparison")
    parser.add_argument("--no-cluster", action="store_true", help="ignore TEST_SEARCH_URL")
    options = parser.parse_args()
    if options.no_cluster:
        os.environ.pop("TEST_SEARCH_URL", None)
    compare_sizes(options.documents, options.seconds)
    if server_url := os.environ.get("TEST_DATABASE_URL"):
        sizes = [size for size in options.documents if size <= MODELSEARCH_UP_TO]
        compare_sizes(sizes, options.seconds, server_url)


if __name__ == "__main__":
    main()
