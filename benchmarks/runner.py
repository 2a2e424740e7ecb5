"""Run the benchmarks, each in its own process, and summarise the results.

    python -m benchmarks [--full] [--demo-dir DIR] [NAME ...]

Exits with status 1 if any has an error, or a cost that grows faster than its input.
"""

import argparse
import os
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path

from benchmarks.catalogue import BENCHMARKS
from benchmarks.support.arguments import add_demo_dir, create_parser
from benchmarks.support.demo_site import CURRENT_DEMO_VARIABLE, ROOT, demo_site
from benchmarks.support.empty_site import CACHE_VARIABLE


@dataclass(frozen=True, slots=True)
class Result:
    name: str
    passed: bool
    seconds: float

    def __str__(self) -> str:
        return f"{self.name:<20}{self.seconds:>6.0f} s  {'ok' if self.passed else 'FAILED'}"


def main(arguments: list[str]) -> int:
    options = _parse(arguments)
    names = options.names or list(BENCHMARKS)
    demo_dir = None
    results = []
    with ExitStack() as stack:
        cache = stack.enter_context(tempfile.TemporaryDirectory(prefix="signpost-benchmarks-"))
        if any(BENCHMARKS[name].needs_demo for name in names):
            started = time.monotonic()
            demo_dir = _load_demo(stack, options.demo_dir)
            results.append(Result("loading the demo", demo_dir is not None, time.monotonic() - started))
        for name in names:
            print(f"\n== {name}", flush=True)
            results.append(_run(name, demo_dir, cache, is_full=options.full))
            print(results[-1], flush=True)
    total = Result("total", all(result.passed for result in results), sum(result.seconds for result in results))
    print("\n== Summary", *results, total, sep="\n")
    return 0 if total.passed else 1


def _parse(arguments: list[str]) -> argparse.Namespace:
    parser = create_parser(__doc__)
    parser.prog = "python -m benchmarks"
    known = ", ".join(sorted(BENCHMARKS))
    parser.add_argument("names", nargs="*", metavar="NAME", help=f"run only these, from: {known}")
    parser.add_argument("--full", action="store_true", help="use the largest sizes and more repeats")
    add_demo_dir(parser)
    options = parser.parse_intermixed_args(arguments)
    for name in options.names:
        if name not in BENCHMARKS:
            parser.error(f"there is no benchmark called {name}. Choose from: {known}")
    return options


def _load_demo(stack: ExitStack, existing: Path | None) -> Path | None:
    """Return the DATA_DIR of a demo site that lasts until `stack` closes, or None if it cannot be loaded."""
    print("Loading the demo.", flush=True)
    try:
        return Path(stack.enter_context(demo_site(demo_dir=existing))["DATA_DIR"])
    except subprocess.CalledProcessError as error:
        print(error, file=sys.stderr)
        return None


def _run(name: str, demo_dir: Path | None, cache: str, *, is_full: bool) -> Result:
    benchmark = BENCHMARKS[name]
    command = [sys.executable, "-u", "-m", f"benchmarks.{name}"]
    environment = {CACHE_VARIABLE: cache} | os.environ
    if not is_full:
        command += benchmark.quick_arguments.split()
    if benchmark.needs_demo:
        if demo_dir is None:
            print("Not run, because the demo could not be loaded.")
            return Result(name, passed=False, seconds=0)
        command += ["--demo-dir", str(demo_dir)]
        environment[CURRENT_DEMO_VARIABLE] = str(demo_dir)
    started = time.monotonic()
    status = subprocess.call(command, cwd=ROOT, env=environment)
    return Result(name, status == 0, time.monotonic() - started)
