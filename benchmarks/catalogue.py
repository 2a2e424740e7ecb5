"""The benchmarks, in the order in which they run."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Benchmark:
    # The arguments that shorten a default run. Without them, a benchmark uses its largest sizes.
    quick_arguments: str = ""
    needs_demo: bool = False


BENCHMARKS = {
    "pages": Benchmark("--runs 5", needs_demo=True),
    "staff_pages": Benchmark("--runs 2", needs_demo=True),
    "counting": Benchmark("--pairs 100", needs_demo=True),
    "site_import": Benchmark("50"),
    "word_import": Benchmark("100"),
    "agenda_pack": Benchmark("--pages 100"),
    "decision_register": Benchmark("--decisions 1000 --runs 1", needs_demo=True),
    "indicators": Benchmark("20"),
    "inspection_pack": Benchmark("500"),
    "ledger": Benchmark("20000"),
    "plan": Benchmark("--actions 60"),
    "tracker": Benchmark(),
    "import_preview": Benchmark("1000"),
    "imports": Benchmark("1000 10 --runs 1 --format csv"),
    "scaling": Benchmark("--listings 500 --rows 50", needs_demo=True),
    "schools": Benchmark("13000"),
    "search_engines": Benchmark("500 5000 --seconds 1 --no-cluster"),
    "search_words": Benchmark(),
    "cluster_growth": Benchmark("1000 10000 --seconds 3"),
    "set_up": Benchmark(),
    "memory": Benchmark(needs_demo=True),
    "paired": Benchmark("--runs 5"),
    "load": Benchmark("--seconds 30", needs_demo=True),
}
