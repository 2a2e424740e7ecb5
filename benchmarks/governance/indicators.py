"""Measure the import of a large DfE table and of one a tenth of its size, then the indicator pages.

    python -m benchmarks.indicators [megabytes]

The table is generated: 160 councils and 25 years, with as many breakdowns as the size needs. Each import runs in its
own process. The pages are measured with one indicator and with five, without the page cache.
"""

import os
from io import StringIO
from pathlib import Path

from benchmarks.support.arguments import create_parser
from benchmarks.support.empty_site import empty_site
from benchmarks.support.growth import Costs, check_growth
from benchmarks.support.jobs import measure_command, run_on_site
from benchmarks.support.wsgi_requests import record_statements, time_request

MEGABYTES = 100
COUNCILS = 160
YEARS = range(2000, 2025)
INDICATORS = 5
FIGURES = 48
RUNS = 3
HEADER = "time_period,time_identifier,geographic_level,region_code,new_la_code,la_name,breakdown"
PAGES = ("", "figure-0/", "figure-0.svg", "figure-0.csv", "figure-0.json")


def write_table(path: Path, megabytes: float) -> None:
    """Write the totals, then breakdowns until the file has the given size."""
    with path.open("w") as file:
        file.write(",".join([HEADER, *(f"figure_{n}" for n in range(FIGURES))]) + "\n")
        group = 0
        while not group or file.tell() < megabytes * 1024**2:
            for council in range(COUNCILS):
                for year in YEARS:
                    figures = ",".join(str((council + year + group) * n % 5000) for n in range(1, FIGURES + 1))
                    place = f"Local authority,E12000005,E08{council:06},Council {council}"
                    file.write(f"{year},Calendar year,{place},{f'Group {group}' if group else 'Total'},{figures}\n")
            group += 1


def import_arguments(path: Path, number: int) -> list[str]:
    options = ["--indicator", f"figure-{number}", "--column", f"figure_{number}", "--where", "breakdown=Total"]
    return ["import_indicator", str(path), *options, "--unit", "count"]


def measure_pages() -> Costs:
    from cms.wsgi import application

    costs = {}
    for page in PAGES:
        url = f"/plan/indicators/{page}"
        costs[f"{url}, ms"] = min(time_request(application, url) for _ in range(RUNS))
        with record_statements() as statements:
            time_request(application, url)
        costs[f"{url}, queries"] = len(statements)
    return costs


def compare_pages(path: Path) -> dict[int, Costs]:
    """Return the pages' costs by the number of readings."""
    from django.core.management import call_command
    from wagtail.models import Site

    from cms.models import SiteSettings
    from governance.models import Reading

    site = SiteSettings.for_site(Site.objects.get(is_default_site=True))
    site.council_area_code = "E08000026"
    site.save()
    write_table(path, 0)
    costs = {}
    for number in range(INDICATORS):
        call_command(*import_arguments(path, number), stdout=StringIO())
        if number in (0, INDICATORS - 1):
            costs[Reading.objects.count()] = measure_pages()
    return costs


def main() -> None:
    parser = create_parser(__doc__)
    parser.add_argument("megabytes", nargs="?", type=float, default=MEGABYTES)
    largest = parser.parse_args().megabytes
    costs = {}
    for megabytes in (largest / 10, largest):
        with empty_site() as folder:
            path = folder / "table.csv"
            write_table(path, megabytes)
            size = path.stat().st_size / 1024**2
            costs[size] = run_on_site(measure_command, f"{size:.0f} MB file", *import_arguments(path, 0))
    check_growth("File, MB", costs)
    with empty_site() as folder:
        os.environ["PAGE_CACHE"] = "false"
        check_growth("Readings", run_on_site(compare_pages, folder / "table.csv"))


if __name__ == "__main__":
    main()
