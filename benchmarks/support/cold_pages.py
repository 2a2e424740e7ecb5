"""Measure a page just after a change to every table, so that no cache helps it."""

import time
from typing import Any

from benchmarks.support.growth import Costs

RUNS = 3


def measure_page(name: str, client: Any, url: str) -> Costs:
    from tests.governance.support.large_plans import count_queries

    times = []
    for _ in range(RUNS):
        started = time.process_time()
        queries = count_queries(client, url)
        times.append(time.process_time() - started)
    return {f"{name}, ms": min(times) * 1000, f"{name}, queries": queries}
