"""Compare an import with bare bulk inserts of the same rows, and measure the memory that a large file needs.

    python -m benchmarks.imports [services] [megabytes] [--runs N] [--format json|ndjson|csv]

Each generated service has an organisation, a location with accessibility details, two schedules, a price, a contact
and two terms. The baseline is `bulk_create` of every row that the import wrote, including history and report rows,
from prebuilt objects and without foreign key checks. The two take turns on one SQLite file, which is emptied in
between. Both are timed in CPU time, which machine load barely affects, and in elapsed time. The benchmark's own
objects are excluded from garbage collection. The ratio is the median over the pairs.

For memory, a file of the given size is imported in a subprocess as JSON, NDJSON and CSV. Both parts are also run
at a tenth of the size.
"""

import gc
import time
from collections.abc import Callable
from pathlib import Path
from statistics import median

from benchmarks.localoffer.sample_feeds import generate_services, write_feed
from benchmarks.support.arguments import create_parser, positive_integer
from benchmarks.support.empty_site import empty_site
from benchmarks.support.growth import Costs, check_growth, get_sizes
from benchmarks.support.jobs import PROCESSOR_SECONDS, measure_job, run_on_site

SERVICES = 10_000
MEGABYTES = 500
RUNS = 3
FORMATS = ["json", "ndjson", "csv"]
BATCH = 500


def _disable_indexing() -> None:
    from search.indexing import outbox

    # Reindexing after the commit is measured by the search benchmarks.
    outbox.drain = lambda **how: outbox.DrainResult()


def measure_ratio(number: int, runs: int) -> Costs:
    from django.apps import apps
    from django.db import connection, transaction

    from localoffer.imports.actions.run import import_services

    # An import creates no pages.
    own = [model for model in apps.get_app_config("localoffer").get_models() if not model._meta.parents]
    models = [*own, apps.get_model("search", "Note")]
    before = {model: set(model._base_manager.values_list("pk", flat=True)) for model in models}
    feed = list(generate_services(number))

    def empty() -> None:
        with connection.cursor() as cursor:
            cursor.execute("PRAGMA foreign_keys = OFF")
            for model in models:
                pk = connection.ops.quote_name(model._meta.pk.column)
                table = connection.ops.quote_name(model._meta.db_table)
                existing = before[model]
                if existing:
                    placeholders = ", ".join("%s" for _ in existing)
                    values = [model._meta.pk.get_db_prep_value(value, connection) for value in existing]
                    cursor.execute(f"DELETE FROM {table} WHERE {pk} NOT IN ({placeholders})", values)
                else:
                    cursor.execute(f"DELETE FROM {table}")
            cursor.execute("PRAGMA foreign_keys = ON")

    def run_import() -> None:
        outcome = import_services(feed, source="feed")
        assert outcome.added == number, str(outcome)

    def run_bulk_inserts() -> None:
        with connection.constraint_checks_disabled(), transaction.atomic():
            for model, instances in rows.items():
                model._base_manager.bulk_create(instances, batch_size=BATCH)

    pairs = []
    import_seconds = []
    for _ in range(runs):
        importing = timed(run_import)
        import_seconds.append(importing[0])
        rows = {
            model: [row for row in model._base_manager.iterator() if row.pk not in before[model]] for model in models
        }
        empty()
        inserting = timed(run_bulk_inserts)
        empty()
        pairs.append([a / b for a, b in zip(importing, inserting, strict=True)])
        count = sum(map(len, rows.values()))
        print(
            f"{number} services, {count} rows: import {importing[0]:.1f} s CPU, {importing[1]:.1f} s "
            f"elapsed; bare bulk inserts {inserting[0]:.1f} s and {inserting[1]:.1f} s",
            flush=True,
        )
    for name, ratios in zip(("CPU time", "elapsed time"), zip(*pairs, strict=True), strict=True):
        print(f"ratio of {name}: {median(ratios):.2f} (each pair: {', '.join(f'{value:.2f}' for value in ratios)})")
    return {PROCESSOR_SECONDS: median(import_seconds)}


def timed(work: Callable[[], None]) -> tuple[float, float]:
    """Return the CPU time and the elapsed time of `work`, in seconds."""
    gc.collect()
    gc.freeze()  # so that the collector does not rescan existing objects
    started = time.process_time(), time.perf_counter()
    work()
    taken = time.process_time() - started[0], time.perf_counter() - started[1]
    gc.unfreeze()
    return taken


def compare_sizes(largest: int, runs: int) -> dict[int, Costs]:
    _disable_indexing()
    return {number: measure_ratio(number, runs) for number in get_sizes(largest)}


def measure_file(file: Path) -> Costs:
    from localoffer.imports.actions.run import import_services
    from localoffer.imports.sources import rows

    def run_import() -> None:
        outcome = import_services(rows(str(file)), source="feed")
        assert outcome.added, str(outcome)

    _disable_indexing()
    costs = measure_job(f"{file.name}, {file.stat().st_size / 1e6:.0f} MB", run_import)
    return {f"{file.name}: {label}": cost for label, cost in costs.items()}


def measure_formats(formats: list[str], megabytes: float) -> Costs:
    costs = {}
    for extension in formats:
        with empty_site() as folder:
            file = folder / f"feed.{extension}"
            write_feed(file, megabytes)
            costs |= run_on_site(measure_file, file)
    return costs


def main() -> None:
    parser = create_parser(__doc__)
    parser.add_argument("services", nargs="?", type=positive_integer, default=SERVICES)
    parser.add_argument("megabytes", nargs="?", type=float, default=MEGABYTES)
    parser.add_argument("--runs", type=positive_integer, default=RUNS, help="the number of pairs at each size")
    parser.add_argument("--format", choices=FORMATS, help="measure only this type of file")
    options = parser.parse_args()
    formats = [options.format] if options.format else FORMATS
    with empty_site():
        check_growth("Services", run_on_site(compare_sizes, options.services, options.runs))
    sizes = (options.megabytes / 10, options.megabytes)
    check_growth("File, MB", {megabytes: measure_formats(formats, megabytes) for megabytes in sizes})


if __name__ == "__main__":
    main()
