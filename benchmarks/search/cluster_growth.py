"""Measure how cluster search slows down as the directory grows from 1,000 listings.

    python -m ops.cluster 1 python -m benchmarks.cluster_growth [documents ...] [--seconds 60]

The default sizes go up to 100,000 and take a few minutes; pass 1000000 to measure a million. Each query returns the
total, all facet counts and 20 cards. Prints the median and 95th percentile in milliseconds, and the ratio of the
median to that of the size before. These are elapsed times, because the cluster is another process.
"""

import os
import time

from benchmarks.search.database import search_database
from benchmarks.support.arguments import create_parser, positive_integer
from benchmarks.support.growth import Costs, check_growth

DOCUMENTS = (1_000, 10_000, 100_000)


def measure(documents: int, seconds: float) -> Costs:
    from benchmarks.search.engines.comparison import measure_queries
    from benchmarks.search.engines.listings import generate_listings
    from benchmarks.search.engines.ours import build_cluster

    listings, words = generate_listings(documents)
    started = time.monotonic()
    engine = build_cluster(listings)
    print(f"{documents:,} listings, indexed in {time.monotonic() - started:.0f} s", flush=True)
    return measure_queries(engine, words, seconds)


def main() -> None:
    parser = create_parser(__doc__)
    parser.add_argument("documents", nargs="*", type=positive_integer, default=DOCUMENTS)
    parser.add_argument(
        "--seconds", type=float, default=60, help="the time to spend on each type of query at each size"
    )
    options = parser.parse_args()
    if not os.environ.get("TEST_SEARCH_URL"):
        print("No search cluster found: install Java 17 and Maven, or set TEST_SEARCH_URL.")
        return
    with search_database():
        check_growth("Listings", {size: measure(size, options.seconds) for size in options.documents})


if __name__ == "__main__":
    main()
