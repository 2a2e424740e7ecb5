"""Measure how cluster search slows down as the directory grows from 1,000 listings.

    python -m ops.cluster 1 python -m benchmarks.cluster_growth [documents ...]

The default sizes go up to 100,000 and take a few minutes; pass 1000000 to measure a million. Each query returns the
total, all facet counts and 20 cards. Prints the median and 95th percentile in milliseconds, and the ratio of the
median to that of the smallest size.
"""

import os
import statistics
import sys
import time
from functools import partial

from benchmarks.search_engines import (
    QUERIES,
    build_cluster,
    format_percentiles,
    generate_listings,
    generate_queries,
    timed,
)
from benchmarks.support.search_database import create_tables

DOCUMENTS = (1_000, 10_000, 100_000)
# Time limit for each query type at each size.
SECONDS = 60


def main(sizes: list[int]) -> None:
    create_tables()
    if "TEST_SEARCH_URL" not in os.environ:
        print("No search cluster found: install Java 17 and Maven, or set TEST_SEARCH_URL.")
        return
    baseline: dict[bool, float] = {}
    for documents in sizes:
        listings, words = generate_listings(documents)
        started = time.monotonic()
        ours = build_cluster(listings)
        print(f"{documents:,} listings, indexed in {time.monotonic() - started:.0f} s", flush=True)
        for filtered in (False, True):
            queries = generate_queries(words, ours, filtered=filtered)
            times, deadline = [], time.monotonic() + SECONDS
            while len(times) < QUERIES and (time.monotonic() < deadline or not times):
                query = next(queries)
                times.append(timed(partial(ours.ask, query))[0].wall)
            times.sort()
            median = statistics.median(times)
            print(
                f"  {'words and a filter' if filtered else 'words'}: {format_percentiles(times)} ms,"
                f" {median / baseline.setdefault(filtered, median):.1f} times the first",
                flush=True,
            )


if __name__ == "__main__":
    main([int(size) for size in sys.argv[1:]] or list(DOCUMENTS))
