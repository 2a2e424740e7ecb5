"""Time autocomplete, spelling correction, 10,000 synonyms and crisis detection against a plain search.

    python -m benchmarks.search_words [documents]

The listings are generated from English words. Figures are the median and 95th percentile of processor time,
in milliseconds. A tenth of the listings is measured first.
Autocomplete is also compared with a raw FTS5 prefix search over the titles.
"""

from benchmarks.search.database import search_database
from benchmarks.support.arguments import read_size
from benchmarks.support.growth import Costs, check_growth, get_sizes
from benchmarks.support.jobs import (
    run_in_new_process,
)

DOCUMENTS = 10_000


def measure(documents: int) -> Costs:
    with search_database():
        from benchmarks.search.word_timings import time_features

        return time_features(documents)


def main() -> None:
    sizes = get_sizes(read_size(__doc__, "documents", DOCUMENTS))
    check_growth("Listings", {documents: run_in_new_process(measure, documents) for documents in sizes})


if __name__ == "__main__":
    main()
