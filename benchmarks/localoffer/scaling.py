"""Compare the CPU time of pages on a small site and on one with ten times the data.

    python -m benchmarks.scaling [--sites FOLDER] [--demo-dir DATA_DIR] [--listings 1000]

Each site is the demo with its directory copied until it has enough listings. The copies wait in the change feed's
queue, as they do after an import. A listing is saved before each request, so that nothing cached about the directory
is reused. The figure is the median CPU time of a warm process.
"""

import shutil
import tempfile
import time
from pathlib import Path
from statistics import median

from benchmarks.support.arguments import add_demo_dir, create_parser, positive_integer
from benchmarks.support.demo_site import demo_site
from benchmarks.support.empty_site import use_site
from benchmarks.support.growth import Costs, check_growth
from benchmarks.support.jobs import run_on_site

RUNS = 5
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


def measure_pages() -> Costs:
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
        results[f"{name}, ms"] = median(times[1:])
        results[f"{name}, queries"] = len(queries)
    return results


def create_sites(sites: dict[int, Path], demo_dir: Path | None) -> None:
    with demo_site(demo_dir=demo_dir) as demo:
        for listings, site in sites.items():
            shutil.copytree(demo["DATA_DIR"], site)
            with use_site(site):
                run_on_site(grow_site, listings)


def compare(folder: Path, listings: int, demo_dir: Path | None) -> None:
    sites = {size: folder / str(size) for size in (listings, listings * 10)}
    if missing := {size: site for size, site in sites.items() if not site.exists()}:
        create_sites(missing, demo_dir)
    costs = {}
    for size, site in sites.items():
        with use_site(site):
            costs[size] = run_on_site(measure_pages)
    check_growth("Listings", costs)


def main() -> None:
    parser = create_parser(__doc__)
    parser.add_argument("--sites", type=Path, help="Keep the generated sites in this folder, and reuse any there.")
    add_demo_dir(parser)
    parser.add_argument("--listings", type=positive_integer, default=1000, help="The size of the smaller site.")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as temporary:
        compare((options.sites or Path(temporary)).resolve(), options.listings, options.demo_dir)


if __name__ == "__main__":
    main()
