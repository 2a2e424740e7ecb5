"""Compare today's public pages, searches and memory with those of an earlier release, on the same data.

    python -m benchmarks.paired [--release N] [--runs N] [PART ...]

One process runs the release on its own demo. Another runs today's code on an upgraded copy. They take turns to answer
each request, so a busy machine slows both alike. Each time is a median of processor time, and each ratio is the
median of the pairs' ratios. The parts are:

- pages: each page when nothing has changed, and the first request after an edit to the kind of record that it shows
- searches: queries that neither process has seen
- weight: each page with its styles, scripts and drawings, gzipped, without photographs
- memory: the server of the `memory` benchmark, once for each

Needs the git history, and installs the release's versions of any packages that have changed in a temporary folder.
"""

import sys
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from statistics import median
from typing import Any

from benchmarks.operations import memory
from benchmarks.support.arguments import create_parser, positive_integer
from benchmarks.support.demo_site import ROOT, demo_site
from benchmarks.support.releases import list_releases, release_code, release_demo
from benchmarks.support.site_process import site_process

SCENARIOS = "benchmarks.support.paired_scenarios"
# Requests that need no edit are cheap, so more of them are measured.
REQUESTS_PER_RUN = 6
WARM_UP_SEARCHES = 20


@dataclass(frozen=True, slots=True)
class Side:
    code: Path
    environment: dict[str, str]
    call: Callable[..., Any]


def compare_pages(release: Side, today: Side, runs: int) -> None:
    for name, url, change in release.call(f"{SCENARIOS}:list_pages"):
        time_pairs(release, today, [url], change)
        print_times(f"{name}: unchanged, ms", time_pairs(release, today, [url] * runs * REQUESTS_PER_RUN))
        print_times(f"{name}: after an edit, ms", time_pairs(release, today, [url] * runs, change))


def compare_searches(release: Side, today: Side, runs: int) -> None:
    for name, is_long in (("short", False), ("long", True)):
        urls = today.call(f"{SCENARIOS}:list_searches", is_long)
        time_pairs(release, today, urls[:WARM_UP_SEARCHES])
        new = urls[WARM_UP_SEARCHES:][: runs * REQUESTS_PER_RUN]
        print_times(f"search, {name}: new, ms", time_pairs(release, today, new))


def compare_weight(release: Side, today: Side, runs: int) -> None:
    for name, url, _ in release.call(f"{SCENARIOS}:list_pages"):
        before, after = (side.call("benchmarks.support.page_weight:weigh_page", url) for side in (release, today))
        print_row(f"{name}: weight, KB", before / 1000, after / 1000, after / before)


def compare_memory(release: Side, today: Side, runs: int) -> None:
    if sys.platform != "linux":
        print("Memory was not measured, because only Linux reports PSS.")
        return
    before = memory.measure_server(release.environment, release.code)
    after = memory.measure_server(today.environment, today.code)
    for stage in before:
        print_row(f"server: memory {stage}, MB", before[stage], after[stage], after[stage] / before[stage])


PARTS = {"searches": compare_searches, "pages": compare_pages, "weight": compare_weight, "memory": compare_memory}


def time_pairs(release: Side, today: Side, urls: list[str], change: str = "") -> list[tuple[float, float]]:
    """Return the release's time and today's for each URL. `change` names the edit to make before each request."""
    return [(_time(release, url, change), _time(today, url, change)) for url in urls]


def _time(side: Side, url: str, change: str) -> float:
    if change:
        side.call(change)
    return side.call(f"{SCENARIOS}:time_page", url)


def print_times(name: str, pairs: list[tuple[float, float]]) -> None:
    release_times, today_times = zip(*pairs, strict=True)
    print_row(name, median(release_times), median(today_times), median(after / before for before, after in pairs))


def print_row(name: str, before: float, after: float, ratio: float) -> None:
    print(f"{name:<44}{before:>10.1f}{after:>8.1f}{ratio:>7.2f}", flush=True)


def open_side(stack: ExitStack, code: Path, demo_dir: Path) -> Side:
    environment = stack.enter_context(demo_site(demo_dir=demo_dir, code=code)) | {"PAGE_CACHE": "true"}
    return Side(code, environment, stack.enter_context(site_process(environment, code)))


def main() -> None:
    releases = [release for release in list_releases() if release >= 4]  # earlier ones lack the scenarios' actions
    parser = create_parser(__doc__)
    parser.add_argument("parts", nargs="*", metavar="PART", help=f"measure only these, from: {', '.join(PARTS)}")
    parser.add_argument("--release", type=int, choices=releases, default=releases[-1], help="the default is the latest")
    parser.add_argument("--runs", type=positive_integer, default=15, help="the number of edits measured for each page")
    options = parser.parse_args()
    for part in options.parts:
        if part not in PARTS:
            parser.error(f"there is no part called {part}. Choose from: {', '.join(PARTS)}")
    with ExitStack() as stack:
        demo_dir = stack.enter_context(release_demo(options.release))
        release = open_side(stack, stack.enter_context(release_code(options.release)), demo_dir)
        today = open_side(stack, ROOT, demo_dir)
        print(f"{'':<44}{f'Release {options.release}':>10}{'Today':>8}{'Ratio':>7}")
        for part in options.parts or PARTS:
            PARTS[part](release, today, options.runs)


if __name__ == "__main__":
    main()
