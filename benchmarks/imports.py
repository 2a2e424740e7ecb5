"""Compare an import with bare bulk inserts of the same rows, and measure the memory that a large file needs.

    python -m benchmarks.imports [services] [megabytes]

Each generated service has an organisation, a location with accessibility details, two schedules, a price, a contact
and two terms. The baseline is `bulk_create` of every row that the import wrote, including history and report rows,
from prebuilt objects and without foreign key checks. The two take turns on one SQLite file, which is emptied in
between. Both are timed in CPU time, which machine load barely affects, and in elapsed time. The benchmark's own
objects are excluded from garbage collection. The ratio is the median over the pairs.

For memory, a file of the given size is imported in a subprocess as JSON, NDJSON and CSV. A file 100 times smaller
shows the baseline of Python and Django.
"""

import csv
import gc
import json
import os
import random
import resource
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator
from pathlib import Path
from statistics import median
from typing import Any
from uuid import UUID

SERVICES = 10_000
MEGABYTES = 500
RUNS = 3
SEED = 7
BATCH = 500
WORDS = [
    "swimming",
    "for",
    "children",
    "with",
    "autism",
    "a",
    "quiet",
    "hour",
    "every",
    "week",
    "at",
    "the",
    "pool",
    "with",
    "trained",
    "staff",
    "and",
    "a",
    "hoist",
]


def generate_services(number: int, letters: int = 600) -> Iterator[dict[str, Any]]:
    """Yield deterministic Open Referral UK services with descriptions of about `letters` characters."""
    rng = random.Random(SEED)

    def key() -> str:
        return str(UUID(int=rng.getrandbits(128), version=4))

    for count in range(number):
        name = " ".join(rng.sample(WORDS, 4)).capitalize()
        description = " ".join(rng.choices(WORDS, k=letters // 6))
        yield {
            "id": key(),
            "name": f"{name} {count}",
            "status": "active",
            "description": description,
            "url": f"https://club-{count}.example.org",
            "minimum_age": rng.randrange(10),
            "maximum_age": rng.randrange(10, 25),
            "organization": {"id": key(), "name": f"Club {count}", "description": "A club"},
            "contacts": [{"id": key(), "name": "Ann", "phones": [{"id": key(), "number": f"01632 {count:06}"}]}],
            "schedules": [
                {"id": key(), "freq": "WEEKLY", "byday": day, "opens_at": "10:00", "closes_at": "11:00"}
                for day in ("SA", "TU")
            ],
            "cost_options": [{"id": key(), "option": "Child", "amount": 3}],
            "attributes": [{"id": key(), "taxonomy_term": {"name": name}} for name in ("Autism", "Things to do")],
            "service_at_locations": [
                {
                    "id": key(),
                    "location": {
                        "id": key(),
                        "name": f"Hall {count}",
                        "location_type": "physical",
                        "latitude": 52.4,
                        "longitude": -1.5,
                        "addresses": [{"id": key(), "address_1": f"{count} High St", "postal_code": "CV1 1AA"}],
                        "accessibility": [{"id": key(), "send": {"point": "step_free", "answer": "yes"}}],
                    },
                }
            ],
        }


def _open_site(folder: str) -> None:
    """Set up an empty site in `folder`."""
    os.environ |= {
        "DATA_DIR": folder,
        "DJANGO_SETTINGS_MODULE": "cms.settings",
        "DATABASE_URL": f"sqlite:///{folder}/db",
    }
    import django

    django.setup()
    from django.core.management import call_command

    from localoffer.bootstrap import set_up
    from search.indexing import outbox

    call_command("migrate", verbosity=0)
    set_up()
    # Reindexing after the commit is measured by the search benchmarks.
    outbox.drain = lambda **how: outbox.DrainResult()


def measure_ratio(number: int) -> None:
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
    for _ in range(RUNS):
        importing = timed(run_import)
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


def timed(work: Callable[[], None]) -> tuple[float, float]:
    """Return the CPU time and the elapsed time of `work`, in seconds."""
    gc.collect()
    gc.freeze()  # so that the collector does not rescan existing objects
    started = time.process_time(), time.perf_counter()
    work()
    taken = time.process_time() - started[0], time.perf_counter() - started[1]
    gc.unfreeze()
    return taken


def write_feed(file: Path, megabytes: float) -> None:
    """Write a feed of the given size, in the format of the file's extension."""
    letters = 50_000
    records = generate_services(max(1, int(megabytes * 1_000_000 / (letters * 0.97))), letters)
    with file.open("w", newline="") as out:
        if file.suffix == ".csv":
            table = csv.writer(out)
            table.writerow(["ID", "Name", "Description", "Website", "Organisation", "Postcode"])
            for record in records:
                table.writerow(
                    [
                        record["id"],
                        record["name"],
                        record["description"],
                        record["url"],
                        record["organization"]["name"],
                        "CV1 1AA",
                    ]
                )
        elif file.suffix == ".ndjson":
            out.writelines(json.dumps(record) + "\n" for record in records)
        else:
            out.write('{"contents": [')
            for count, record in enumerate(records):
                out.write(("," if count else "") + json.dumps(record))
            out.write("]}")


def measure_peak_memory(name: str, megabytes: float) -> None:
    """Print the peak memory of a process that imports a file of the given name and size."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder) / name
        write_feed(file, megabytes)
        command = [sys.executable, "-m", "benchmarks.imports", "--import", str(file)]
        output = subprocess.run(command, capture_output=True, text=True, check=True).stdout
        print(f"{name}, {file.stat().st_size / 1e6:.0f} MB: {output.strip()}", flush=True)


def main() -> None:
    if "--import" in sys.argv:
        with tempfile.TemporaryDirectory() as folder:
            _open_site(folder)
            from localoffer.imports.actions.run import import_services
            from localoffer.imports.sources import rows

            outcome = import_services(rows(sys.argv[-1]), source="feed")
        print(f"{outcome}; peak {resource.getrusage(resource.RUSAGE_SELF).ru_maxrss / 1024:.0f} MB")
        return
    number = int(sys.argv[1]) if len(sys.argv) > 1 else SERVICES
    megabytes = float(sys.argv[2]) if len(sys.argv) > 2 else MEGABYTES
    # Run first, while this process is small: Linux counts the parent's memory towards a child's peak.
    for name in ("feed.json", "feed.ndjson", "clubs.csv"):
        for size in (megabytes / 100, megabytes):
            measure_peak_memory(name, size)
    with tempfile.TemporaryDirectory() as folder:
        _open_site(folder)
        measure_ratio(number)


if __name__ == "__main__":
    main()
