"""Compare the CPU time of pages on a small site and on one with ten times the data.

    python -m benchmarks.scaling [--sites FOLDER] [--demo-dir DATA_DIR] [--listings 1000]

Each site is the demo with its directory copied until it has enough listings. The copies wait in the change feed's
queue, as they do after an import. A listing is saved before each request, so that nothing cached about the directory
is reused. The figure is the median CPU time of a warm process. The target is a ratio of at most 1.5, or under 200 ms.
"""

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from statistics import median

from benchmarks.support.demo_site import ISOLATED_SETTINGS, ROOT, demo_site

RUNS = 5
MAX_RATIO, MAX_MILLISECONDS = 1.5, 200
PAGES = {
    "Editor's dashboard": "/admin/",
    "Short breaks statement": "/local-offer/short-breaks-statement/",
    "Coverage": "/local-offer/coverage/",
    "Sitemap": "/sitemap.xml",
    "Sitemap of listings": "/sitemap-listings.xml",
    "changes.atom": "/local-offer/changes.atom",
}


def grow_site(listings: int) -> None:
    from benchmarks.support.large_directory import grow_directory

    grow_directory(listings)


def measure_pages() -> dict[str, tuple[float, int]]:
    """Return each page's CPU time in milliseconds and its number of queries."""
    from django.db import connection
    from django.test import Client
    from django.test.utils import CaptureQueriesContext

    from cms.models import User
    from localoffer.models import Service

    editor = Client(SERVER_NAME="127.0.0.1")
    visitor = Client(SERVER_NAME="127.0.0.1", HTTP_COOKIE="sessionid=none")  # a session bypasses the page cache
    editor.force_login(User.objects.get(email="editor@example.org"))
    listing = Service.objects.published().earliest("name")
    results = {}
    for name, url in PAGES.items():
        client = editor if url.startswith("/admin/") else visitor
        times = []
        for _ in range(RUNS + 1):  # the first request warms the process
            listing.save()
            with CaptureQueriesContext(connection) as queries:
                started = time.process_time()
                response = client.get(url)
                times.append((time.process_time() - started) * 1000)
            assert response.status_code == 200, f"{url} returned {response.status_code}"
        results[name] = median(times[1:]), len(queries)
    return results


def run_on_site(site: Path, *arguments: str) -> str:
    """Run Python in a new process that uses the site, and return its output."""
    settings = {"DATA_DIR": str(site), "DATABASE_URL": f"sqlite:///{site / 'signpost.sqlite3'}"}
    environment = os.environ | ISOLATED_SETTINGS | settings | {"DJANGO_SETTINGS_MODULE": "cms.settings"}
    command = [sys.executable, *arguments]
    return subprocess.run(command, cwd=ROOT, env=environment, stdout=subprocess.PIPE, text=True, check=True).stdout


def create_sites(sites: dict[int, Path], demo_dir: Path | None) -> None:
    with demo_site(demo_dir=demo_dir) as demo:
        for listings, site in sites.items():
            shutil.copytree(demo["DATA_DIR"], site)
            run_on_site(site, "-m", "benchmarks.scaling", "--step", "grow", "--listings", str(listings))


def compare(folder: Path, listings: int, demo_dir: Path | None) -> None:
    sites = {size: folder / str(size) for size in (listings, listings * 10)}
    if missing := {size: site for size, site in sites.items() if not site.exists()}:
        create_sites(missing, demo_dir)
    small, large = (
        json.loads(run_on_site(site, "-m", "benchmarks.scaling", "--step", "measure")) for site in sites.values()
    )
    print(f"{'Listings':24}{listings:>10,}{listings * 10:>10,}{'Ratio':>7}{'Queries':>9}  Target")
    for name, (after, queries) in large.items():
        before = small[name][0]
        verdict = "met" if after <= before * MAX_RATIO or after < MAX_MILLISECONDS else "missed"
        print(f"{name:24}{before:>7.0f} ms{after:>7.0f} ms{after / before:>7.2f}{queries:>9}  {verdict}")


def main() -> None:
    parser = argparse.ArgumentParser(description="Compare the CPU time of pages at two sizes of site.")
    parser.add_argument("--sites", type=Path, help="Keep the generated sites in this folder, and reuse any there.")
    parser.add_argument("--demo-dir", type=Path, help="Copy this demo site's DATA_DIR instead of loading the demo.")
    parser.add_argument("--listings", type=int, default=1000, help="The size of the smaller site.")
    parser.add_argument("--step", choices=("grow", "measure"), help=argparse.SUPPRESS)
    options = parser.parse_args()
    if not options.step:
        with tempfile.TemporaryDirectory() as temporary:
            compare((options.sites or Path(temporary)).resolve(), options.listings, options.demo_dir)
        return
    import django

    django.setup()
    if options.step == "grow":
        grow_site(options.listings)
    else:
        print(json.dumps(measure_pages()))


if __name__ == "__main__":
    main()
