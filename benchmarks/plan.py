"""Count the queries and time each plan page, for 6 actions and 2 closed rounds, then for 500 actions and 12.

    python -m benchmarks.plan

Each plan has six priorities, each with a measure. Each action has an owner, a milestone and an update in every closed
round, and one in three is rescheduled. Caches are emptied before each request. Exits with status 1 if the larger plan
needs more queries. Times are the best of several runs on a temporary SQLite site.
"""

import os
import sys
import tempfile
import time
from typing import Any

# Actions and closed rounds.
SIZES = ((6, 2), (500, 12))
RUNS = 3


def _open_site(folder: str) -> None:
    os.environ |= {
        "DATA_DIR": folder,
        "PAGE_CACHE": "false",
        "DJANGO_SETTINGS_MODULE": "cms.settings",
        "DATABASE_URL": f"sqlite:///{folder}/db",
    }
    import django
    from django.core.management import call_command
    from django.test.utils import setup_test_environment

    django.setup()
    call_command("set_up", verbosity=0)
    setup_test_environment(debug=False)


def _measure(client: Any, url: str) -> tuple[int, float]:
    """Return the number of queries for a page, and its best processor time in milliseconds."""
    from tests.governance.support.large_plans import count_queries

    times = []
    for _ in range(RUNS):
        started = time.process_time()
        queries = count_queries(client, url)
        times.append(time.process_time() - started)
    return queries, min(times) * 1000


def _compare() -> bool:
    from django.db import transaction

    from tests.governance.support import approval_rounds, large_plans

    cast, columns = approval_rounds.boards(), []
    for actions, rounds in SIZES:
        with transaction.atomic():
            year = large_plans.build(cast, priorities=6, actions=actions, closed_rounds=rounds)
        columns.append({name: _measure(*page) for name, page in large_plans.list_pages(cast, year).items()})
    print(f"{'Page':16}" + "".join(f"{f'{actions} actions, {rounds} rounds':>26}" for actions, rounds in SIZES))
    small, large = columns
    for name in small:
        print(
            f"{name:16}" + "".join(f"{f'{count} queries, {ms:.0f} ms':>26}" for count, ms in (small[name], large[name]))
        )
    return all(large[name][0] <= small[name][0] for name in small)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as site:
        _open_site(site)
        sys.exit(0 if _compare() else 1)
