"""Compare the processor time of Signpost's pages with that of a stock Wagtail site's home page.

    python -m benchmarks.pages [--demo-dir DIR] [--stock-dir DIR] [--runs N] [ROW ...]

One unit is the time of the stock home page, which is requested between the measurements. Both sites have production
settings, use SQLite, reuse their database connections as `serve` does, and are called through WSGI by a client that
accepts gzip. Each figure is a median. A page is measured in three states:

- cached: nothing has changed since it was last requested
- changed: the first request after an edit to the kind of record that it shows
- cold: the first request after every table has changed
"""

import os
import tempfile
from collections.abc import Callable, Iterable
from contextlib import ExitStack
from dataclasses import dataclass
from pathlib import Path
from statistics import median

from benchmarks.support.arguments import add_demo_dir, create_parser, positive_integer
from benchmarks.support.demo_site import demo_site
from benchmarks.support.stock_site import stock_site
from benchmarks.support.wsgi_requests import record_statements, time_request

WARM_UP_REQUESTS = 10
# Requests that need no edit are cheap, so more of them are measured.
REQUESTS_PER_RUN = 6


@dataclass(frozen=True, slots=True)
class Row:
    """The requests to measure, and what to do before each."""

    name: str
    urls: list[str]
    warm_up_urls: list[str]
    prepare: Callable[[], None] = lambda: None


def list_rows(runs: int) -> Iterable[Row]:
    from benchmarks.support import page_scenarios as scenarios

    many = runs * REQUESTS_PER_RUN
    pages = scenarios.list_pages()
    for url, name in {page.url: page.name.partition(",")[0] for page in pages}.items():
        yield Row(f"{name}: cached", [url] * many, [url])
    for page in pages:
        yield Row(f"{page.name}: changed", [page.url] * runs, [page.url], page.change)
    for url, name in {page.url: page.name.partition(",")[0] for page in pages}.items():
        yield Row(f"{name}: cold", [url] * runs, [url], scenarios.change_every_table)
    for name, is_long in (("short", False), ("long", True)):
        urls = scenarios.list_searches(is_long=is_long)
        count = min(many, len(urls) // 2)
        yield Row(f"search, {name}: new", urls[count:][:count], urls[:count])
    url = "/api/oruk/v3/services"
    yield Row("Open Referral UK list", [url] * runs, [url])


def measure(row: Row, time_stock_page: Callable[[], float]) -> str:
    from cms.wsgi import application

    for url in row.warm_up_urls:
        time_request(application, url)
    times = []
    stock_times = []
    counts = []
    for url in row.urls:
        row.prepare()
        # The first request wakes the stock site's process, which would make the unit look larger.
        time_stock_page()
        stock_times.append(time_stock_page())
        with record_statements() as statements:
            times.append(time_request(application, url))
        counts.append(len(statements))
    units = median(times) / median(stock_times)
    queries = median(counts)
    return f"{row.name:<32}{median(times):>8.1f}{median(stock_times):>10.1f}{units:>7.2f}{queries:>9.0f}"


def main() -> None:
    parser = create_parser(__doc__)
    parser.add_argument("rows", nargs="*", metavar="ROW", help="measure only the rows whose names contain this text")
    add_demo_dir(parser)
    parser.add_argument("--stock-dir", type=Path, help="a folder in which to keep the stock site between runs")
    parser.add_argument("--runs", type=positive_integer, default=15, help="the number of edits measured for each page")
    options = parser.parse_args()
    with ExitStack() as stack:
        os.environ |= stack.enter_context(demo_site(demo_dir=options.demo_dir))
        os.environ |= {"DJANGO_SETTINGS_MODULE": "cms.settings", "PAGE_CACHE": "true", "SEARCH_AUTO_REFRESH": "false"}
        from django.db import connection

        import cms.wsgi  # noqa: F401 (sets up Django)

        folder = options.stock_dir or Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="stock-wagtail-")))
        connection.close()
        connection.settings_dict["CONN_MAX_AGE"] = None
        time_stock_page = stack.enter_context(stock_site(folder))
        for _ in range(WARM_UP_REQUESTS):
            time_stock_page()
        print(f"{'Request':<32}{'ms':>8}{'Stock ms':>10}{'Units':>7}{'Queries':>9}")
        for row in list_rows(options.runs):
            if not options.rows or any(text in row.name for text in options.rows):
                print(measure(row, time_stock_page), flush=True)


if __name__ == "__main__":
    main()
