"""Measure the memory of a server with two web workers, after varied searches on the demo. Linux only.

    python -m benchmarks.memory [--demo-dir DIR]

The proportional set size (PSS) counts a shared page once. The total includes gunicorn's master process.
"""

import os
import re
import subprocess
import sys
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from typing import Any

import psutil
import requests

from benchmarks.support.arguments import add_demo_dir, create_parser
from benchmarks.support.demo_site import ROOT, demo_site
from search.lib import data_files

VISITORS = 8
TIMEOUT_SECONDS = 180
# Each is sent several times, so that both workers use the crisis and language models.
RARE_QUERIES = ["my son is missing and it is getting dark", "gdzie znajdę zajęcia plastyczne dla niesłyszącej wnuczki"]


def read_queries() -> list[str]:
    short = list(data_files.lines("sample_queries.txt"))
    long = [row["text"] for row in data_files.rows("indirect_queries.csv")]
    return [*short[:100], *long[::30], *RARE_QUERIES * VISITORS]


@contextmanager
def serve(environment: dict[str, str], code: Path) -> Iterator[tuple[psutil.Process, str]]:
    """Yield the master process and the site's URL."""
    command = [sys.executable, "-m", "signpost", "serve", "--port=0", "--workers=2", "--no-worker"]
    with subprocess.Popen(
        command, cwd=code, env=os.environ | environment, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True
    ) as server:
        try:
            (url,) = re.findall(r"http://[\d.:]+", server.stdout.readline())
            yield psutil.Process(server.pid), url
        finally:
            server.terminate()


def search(url: str, query: str) -> None:
    with requests.Session() as session:
        session.trust_env = False
        session.get(f"{url}/local-offer/search/", params={"q": query}, timeout=TIMEOUT_SECONDS).raise_for_status()


def measure_server(environment: dict[str, str], code: Path) -> list[Any]:
    """Return psutil's memory figures for the master and then each worker, after the searches."""
    with serve(environment, code) as (master, url):
        with ThreadPoolExecutor(VISITORS) as visitors:
            list(visitors.map(partial(search, url), read_queries()))
        return [process.memory_full_info() for process in (master, *master.children())]


def main() -> None:
    parser = create_parser(__doc__)
    add_demo_dir(parser)
    options = parser.parse_args()
    if sys.platform != "linux":
        print("Memory was not measured, because only Linux reports PSS.")
        return
    with demo_site(demo_dir=options.demo_dir) as environment:
        usage = measure_server(environment, ROOT)
    sizes = [process.pss / 1e6 for process in usage]
    unshared = sum(process.rss for process in usage) / 1e6
    print(f"PSS after {len(read_queries())} searches: {sum(sizes):.0f} MB")
    print(f"  master: {sizes[0]:.0f} MB; workers: {sizes[1]:.0f} and {sizes[2]:.0f} MB")
    print(f"  {sum(sizes) / unshared:.2f} times the {unshared:.0f} MB that they would use if they shared nothing")


if __name__ == "__main__":
    main()
