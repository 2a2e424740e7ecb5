"""Measure how the processor time of `/decisions/` and the admin search grows with ten times the data.

    python -m benchmarks.decision_register [--demo-dir DIR] [--decisions 2000] [--runs N]

The decisions are added to a demo site on SQLite, with at least five listings for each. The page cache is not used.
Each figure is a median: "changed" is the first request after a decision is recorded, and "unchanged" is the next.
A listing is also saved before a "changed" search.
"""

from collections.abc import Callable
from pathlib import Path
from statistics import median
from urllib.parse import urlencode

from benchmarks.support.arguments import add_demo_dir, create_parser, positive_integer
from benchmarks.support.demo_site import demo_site
from benchmarks.support.empty_site import use_site
from benchmarks.support.growth import Costs, check_growth, get_sizes
from benchmarks.support.jobs import run_on_site
from benchmarks.support.wsgi_requests import time_request

DECISIONS = 2000
LISTINGS_PER_DECISION = 5
RUNS = 5
# A query string bypasses the page cache.
URL = "/decisions/?page=1"
QUERIES = ("the", "autism", "short breaks", "waiting times for speech therapy", "proposal 1234", "024 7696 0123", "zzz")


def measure_page(name: str, url: str, changes: list[Callable[[], None]], runs: int, cookie: str = "") -> Costs:
    from cms.wsgi import application

    changed = []
    unchanged = []
    for _ in range(runs):
        for change in changes:
            change()
        changed.append(time_request(application, url, cookie))
        unchanged.append(time_request(application, url, cookie))
    return {f"{name}, changed, ms": median(changed), f"{name}, unchanged, ms": median(unchanged)}


def measure_pages(runs: int) -> Costs:
    from benchmarks.support.page_scenarios import edit_listing, record_decision, sign_in
    from cms.wsgi import application

    time_request(application, URL)
    costs = measure_page("Register", URL, [record_decision], RUNS)
    for role in ("editor", "clerk"):
        cookie = sign_in(f"{role}@example.org")
        time_request(application, "/admin/find/?q=school", cookie)  # compiles the templates
        for query in QUERIES:
            url = f"/admin/find/?{urlencode({'q': query})}"
            costs |= measure_page(f"Search, {role}, “{query}”", url, [edit_listing, record_decision], runs, cookie)
    return costs


def measure(largest: int, runs: int) -> dict[int, Costs]:
    from django.db import connection

    from benchmarks.governance.sample_decisions import generate_decisions
    from benchmarks.support.large_directory import grow_directory
    from governance.models import Confirmation, Decision
    from localoffer.models import Service

    # Reuse the connection, as `serve` does.
    connection.close()
    connection.settings_dict["CONN_MAX_AGE"] = None
    example = Confirmation.objects.filter(decision__agenda_item__isnull=False).earliest("pk")
    costs = {}
    for size in get_sizes(largest):
        generate_decisions(example.decision.body, example.confirmed_by, range(Decision.objects.count(), size))
        grow_directory(size * LISTINGS_PER_DECISION)
        decisions = Decision.objects.count()
        print(f"{decisions:,} decisions and {Service.objects.count():,} listings", flush=True)
        costs[decisions] = measure_pages(runs)
    return costs


def main() -> None:
    parser = create_parser(__doc__)
    add_demo_dir(parser)
    parser.add_argument("--decisions", type=positive_integer, default=DECISIONS, help="the size of the larger site")
    parser.add_argument("--runs", type=positive_integer, default=RUNS, help="the number of repeats of each search")
    options = parser.parse_args()
    with demo_site(demo_dir=options.demo_dir) as demo, use_site(Path(demo["DATA_DIR"])):
        check_growth("Decisions", run_on_site(measure, options.decisions, options.runs))


if __name__ == "__main__":
    main()
