"""Compare the processor time of everyday staff pages with that of Wagtail's page explorer on the same demo site.

    python -m benchmarks.staff_pages [--demo-dir DIR] [--runs N] [--cold] [ROW ...]

The editor opens the explorer at the home page before each measured request, so a busy machine slows both alike. Each
figure is a median.
"""

import os
from dataclasses import dataclass
from statistics import median

from benchmarks.support.arguments import add_demo_dir, create_parser, positive_integer
from benchmarks.support.demo_site import demo_site
from benchmarks.support.wsgi_requests import record_statements, time_request


@dataclass(frozen=True, slots=True)
class Cost:
    milliseconds: float
    queries: float


def measure_request(url: str, cookie: str, *, is_cold: bool) -> Cost:
    from benchmarks.support.page_scenarios import change_every_table
    from cms.wsgi import application

    if is_cold:
        change_every_table()
    with record_statements() as statements:
        milliseconds = time_request(application, url, cookie)
    return Cost(milliseconds, len(statements))


def get_median(costs: list[Cost]) -> Cost:
    """Return the median of every request but the first, which also compiles the templates."""
    measured = costs[1:]
    return Cost(median(cost.milliseconds for cost in measured), median(cost.queries for cost in measured))


def compare_pages(rows: list[str], runs: int, *, is_cold: bool) -> None:
    from benchmarks.cms import staff_scenarios

    explorer = staff_scenarios.get_explorer()
    print(f"{'Page':<36}{'Queries':>8}{'Explorer':>9}{'Ratio':>7}{'ms':>9}{'Explorer':>9}{'Ratio':>7}")
    for page in staff_scenarios.list_pages():
        if rows and not any(text in page.name for text in rows):
            continue
        explorer_costs = []
        page_costs = []
        for _ in range(runs + 1):
            explorer_costs.append(measure_request(explorer.url, explorer.cookie, is_cold=is_cold))
            page_costs.append(measure_request(page.url, page.cookie, is_cold=is_cold))
        unit = get_median(explorer_costs)
        cost = get_median(page_costs)
        ratio = cost.milliseconds / unit.milliseconds
        queries = f"{cost.queries:>8.0f}{unit.queries:>9.0f}{cost.queries / unit.queries:>7.2f}"
        print(f"{page.name:<36}{queries}{cost.milliseconds:>9.0f}{unit.milliseconds:>9.0f}{ratio:>7.2f}", flush=True)


def main() -> None:
    parser = create_parser(__doc__)
    parser.add_argument("rows", nargs="*", metavar="ROW", help="measure only the rows whose names contain this text")
    add_demo_dir(parser)
    parser.add_argument(
        "--runs", type=positive_integer, default=5, help="the number of requests measured for each page"
    )
    parser.add_argument("--cold", action="store_true", help="change every table before each request")
    options = parser.parse_args()
    with demo_site(demo_dir=options.demo_dir) as environment:
        os.environ |= environment | {"DJANGO_SETTINGS_MODULE": "cms.settings", "SEARCH_AUTO_REFRESH": "false"}
        from django.db import connection

        import cms.wsgi  # noqa: F401 (sets up Django)

        # Reuse the connection, as `serve` does.
        connection.close()
        connection.settings_dict["CONN_MAX_AGE"] = None
        compare_pages(options.rows, options.runs, is_cold=options.cold)


if __name__ == "__main__":
    main()
