"""Time every page, download and job, and the commonest forms, on the demo and on a site with ten times the data.

    python -m benchmarks.timings [--keep FOLDER] [--runs N] [PATTERN ...]

Pages are found by following the demo's links as a visitor and as each role. Each view's largest page is timed straight
after an edit to every table, and then again. The page cache is off, and templates are already compiled. Each figure is
the least processor time of the runs. A form is opened and filled in, and its POST is timed in the same way. A job runs
once, and imports ten times as much, or reads ten times the calendars, on the large site.

Exits with status 1 if a page or job fails, or a form does not save.
"""

import pickle
import re
import shutil
import sys
import tempfile
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from statistics import median
from textwrap import fill

from tqdm import tqdm

from benchmarks.support.arguments import create_parser, positive_integer
from benchmarks.support.costs import Cost, Page
from benchmarks.support.demo_site import demo_site, get_environment
from benchmarks.support.site_process import Site, site_process
from benchmarks.support.stock_site import stock_site

SCALE = 10
MEASURING = "benchmarks.support.measuring"
SURVEY = "benchmarks.survey"
UNIT_RUNS = 5
# The units are measured again after this many pages, because a machine's speed drifts.
PAGES_PER_UNIT = 25
# A page's queries are said to grow if the large site multiplies them by more than this.
QUERY_GROWTH = 1.5
# The most stock pages that a public page should take when nothing has changed.
PUBLIC_LIMIT = 5


@dataclass(frozen=True, slots=True)
class Row:
    """The costs of a page, form or job. `again` is the time of the next request on the demo."""

    name: str
    demo: Cost
    large: Cost
    again: float = 0

    @property
    def error(self) -> str:
        return self.demo.error or self.large.error

    @property
    def has_growing_queries(self) -> bool:
        return self.large.queries > self.demo.queries * QUERY_GROWTH


class Units:
    """The times of a stock Wagtail home page, and of the demo's page explorer after an edit and again."""

    def __init__(self, time_stock_page: Callable[[], float], demo: Site) -> None:
        self.time_stock_page = time_stock_page
        self.demo = demo
        self.explorer = demo(f"{MEASURING}:get_explorer")
        self.samples: list[tuple[float, float, float]] = []

    def measure(self, runs: int) -> None:
        stock = min(self.time_stock_page() for _ in range(runs))
        edited = measure_after_edit(self.demo, self.explorer, runs)
        again = time_again(self.demo, self.explorer, runs)
        self.samples.append((stock, edited.milliseconds, again))

    def get_medians(self) -> list[float]:
        return [median(times) for times in zip(*self.samples, strict=True)]


def build_sites(folder: Path) -> None:
    """Build whichever of the demo, its list of pages and the large site are not in `folder` yet."""
    if not (folder / "demo").exists():
        print("Loading the demo.", file=sys.stderr)
        with demo_site() as environment:
            shutil.copytree(environment["DATA_DIR"], folder / "demo")
    if not (folder / "pages.pickle").exists():
        print("Following the links.", file=sys.stderr)
        with open_copy(folder / "demo") as demo:
            found = demo(f"{SURVEY}.links:find_pages")
        (folder / "pages.pickle").write_bytes(pickle.dumps(found))
    if not (folder / "large").exists():
        print("Building the large site.", file=sys.stderr)
        with open_copy(folder / "demo", save_as=folder / "large") as large:
            large(f"{SURVEY}.large_site:grow", SCALE)


@contextmanager
def open_copy(data_dir: Path, save_as: Path | None = None) -> Iterator[Site]:
    """Load a copy of a site in another process, because jobs and imports change it."""
    with tempfile.TemporaryDirectory(prefix="signpost-timings-") as folder:
        copy = shutil.copytree(data_dir, Path(folder, "site"))
        settings = {"PAGE_CACHE": "false", "TASKS": "database", "BACKUP_DIR": f"{folder}/backups"}
        with site_process(get_environment(copy) | settings) as site:
            site(f"{MEASURING}:go_offline")
            yield site
        if save_as:
            shutil.move(copy, save_as)


def measure_after_edit(site: Site, page: Page, runs: int) -> Cost:
    site(f"{MEASURING}:measure_page", page)  # signs in, and loads the page's code and templates
    return min(site(f"{MEASURING}:measure_after_edit", page) for _ in range(runs))


def time_again(site: Site, page: Page, runs: int) -> float:
    return min(site(f"{MEASURING}:measure_page", page).milliseconds for _ in range(runs))


def measure_pages(demo: Site, large: Site, units: Units, pages: list[Page], runs: int) -> dict[Page, Row]:
    rows = {}
    for number, page in enumerate(tqdm(pages, unit=" pages", disable=None, leave=False)):
        if number % PAGES_PER_UNIT == 0:
            units.measure(runs)
        on_demo = measure_after_edit(demo, page, runs)
        again = time_again(demo, page, runs)
        on_large = measure_after_edit(large, page, runs)
        rows[page] = Row(str(page), on_demo, on_large, again)
    return rows


def measure_form(demo: Site, large: Site, name: str, runs: int) -> Row:
    def submit(site: Site, is_after_edit: bool) -> Cost:
        # The first submission loads the form's code. One that fails has the least cost.
        return min(site(f"{SURVEY}.forms:measure_form", name, is_after_edit) for _ in range(runs + 1))

    on_demo = submit(demo, is_after_edit=True)
    again = submit(demo, is_after_edit=False)
    return Row(name, again if again.error else on_demo, submit(large, is_after_edit=True), again.milliseconds)


def measure_jobs(demo: Site, large: Site, names: list[str]) -> list[Row]:
    measure = f"{SURVEY}.jobs:measure_job"
    return [
        Row(name, demo(measure, name, 1), large(measure, name, SCALE))
        for name in tqdm(names, unit=" jobs", disable=None, leave=False)
    ]


def print_table(title: str, rows: list[Row], unit: float, unit_again: float) -> None:
    """Print the rows that have no error, with the slowest on the large site first."""
    if not rows:
        return
    print(f"\n{title}")
    print(f"{'Demo':-^32}  {'Large site':-^32}")
    print(f"{'ms':>8}{'Ratio':>8}{'Again':>8}{'Queries':>8}  {'ms':>8}{'Ratio':>8}{'Growth':>8}{'Queries':>8}")
    for row in sorted(rows, key=lambda row: row.large.milliseconds, reverse=True):
        if row.error:
            continue
        small = row.demo.milliseconds
        large = row.large.milliseconds
        again = f"{row.again / unit_again:.1f}" if row.again else ""
        on_demo = f"{small:>8.0f}{small / unit:>8.1f}{again:>8}{row.demo.queries:>8}"
        on_large = f"{large:>8.0f}{large / unit:>8.1f}{large / small:>8.1f}{row.large.queries:>8}"
        print(f"{on_demo}  {on_large}  {row.name}")


def print_report(pages: dict[Page, Row], forms: dict[Row, bool], jobs: list[Row], units: Units) -> None:
    """`forms` says whether each form is for staff."""
    stock, explorer, explorer_again = units.get_medians()
    print(f"A stock Wagtail page takes {stock:.1f} ms.")
    print(f"The page explorer takes {explorer:.1f} ms after an edit, and {explorer_again:.1f} ms again.")
    for kind, is_download in (("pages", False), ("downloads", True)):
        rows = {page: row for page, row in pages.items() if page.is_download == is_download}
        public = [row for page, row in rows.items() if not page.is_for_staff]
        staff = [row for page, row in rows.items() if page.is_for_staff]
        print_table(f"Public {kind}, against the stock page", public, stock, stock)
        print_table(f"Staff {kind}, against the page explorer", staff, explorer, explorer_again)
    public_forms = [row for row, is_for_staff in forms.items() if not is_for_staff]
    staff_forms = [row for row, is_for_staff in forms.items() if is_for_staff]
    print_table("Public forms, against the stock page", public_forms, stock, stock)
    print_table("Staff forms, against the page explorer", staff_forms, explorer, explorer_again)
    print_table("Jobs and commands, against the page explorer", jobs, explorer, explorer_again)
    growing = [page.view for page, row in pages.items() if row.has_growing_queries]
    growing += [row.name for row in forms if row.has_growing_queries]
    print_names("Pages and forms whose queries grow", growing)
    shown = {page: row for page, row in pages.items() if not page.is_download and not row.error}
    print_public_summary([row for page, row in shown.items() if not page.is_for_staff], stock)
    print_staff_summary([row for page, row in shown.items() if page.is_for_staff], explorer, explorer_again)


def print_public_summary(rows: list[Row], stock: float) -> None:
    if not rows:
        return
    ratios = [row.again / stock for row in rows]
    worst = max(rows, key=lambda row: row.again)
    over_limit = sum(ratio > PUBLIC_LIMIT for ratio in ratios)
    print(f"\n{len(rows)} public pages when nothing has changed, in stock pages")
    print(f"Median {median(ratios):.1f}. Over {PUBLIC_LIMIT}: {over_limit}. Worst {max(ratios):.1f}: {worst.name}")


def print_staff_summary(rows: list[Row], explorer: float, explorer_again: float) -> None:
    if not rows:
        return
    on_demo = median(row.demo.milliseconds for row in rows) / explorer
    on_large = median(row.large.milliseconds for row in rows) / explorer
    again = median(row.again for row in rows) / explorer_again
    print(f"\n{len(rows)} staff pages, in page explorers")
    print(f"Median {on_demo:.1f} after an edit, {again:.1f} again, and {on_large:.1f} on the large site after an edit.")


def print_names(title: str, names: list[str]) -> None:
    print(f"\n{title} ({len(names)})\n{fill(', '.join(names), 120, break_on_hyphens=False)}")


def run(folder: Path, pattern: str, runs: int) -> list[str]:
    """Print the report on whatever matches `pattern`, and return the errors."""
    build_sites(folder)
    pages, unreached, errors = pickle.loads((folder / "pages.pickle").read_bytes())
    with (
        open_copy(folder / "demo") as demo,
        open_copy(folder / "large") as large,
        stock_site(folder / "stock") as time_stock_page,
    ):
        for name, site in (("The demo", demo), ("The large site", large)):
            counts = site(f"{SURVEY}.large_site:count_records")
            print(f"{name} has {', '.join(f'{count:,} {kind}' for kind, count in counts.items())}.")
        pages = [page for page in pages if re.search(pattern, str(page))]
        job_names = [name for name in demo(f"{SURVEY}.jobs:list_jobs") if re.search(pattern, name)]
        forms = {
            name: is_staff for name, is_staff in demo(f"{SURVEY}.forms:list_forms").items() if re.search(pattern, name)
        }
        if not pages and not forms and not job_names:
            return [f"No page, form or job matches {pattern}"]
        units = Units(time_stock_page, demo)
        for _ in range(UNIT_RUNS):
            units.measure(runs)
        page_rows = measure_pages(demo, large, units, pages, runs)
        form_rows = {measure_form(demo, large, name, runs): is_staff for name, is_staff in forms.items()}
        job_rows = measure_jobs(demo, large, job_names)
        print_report(page_rows, form_rows, job_rows, units)
        if not pattern:
            print_names("Views not reached, because they need a POST, a private link or other data", unreached)
            print_names("Commands not run", demo(f"{SURVEY}.jobs:list_other_commands"))
    return errors + [f"{row.name}: {row.error}" for row in (*page_rows.values(), *form_rows, *job_rows) if row.error]


def main() -> None:
    parser = create_parser(__doc__)
    parser.add_argument(
        "patterns", nargs="*", metavar="PATTERN", help="time only the rows that match one of these regular expressions"
    )
    parser.add_argument(
        "--keep", type=Path, metavar="FOLDER", help="build the sites here, or reuse them. Delete it after a migration"
    )
    parser.add_argument("--runs", type=positive_integer, default=1, help="how often to time each page and form")
    options = parser.parse_args()
    with ExitStack() as stack:
        folder = options.keep or Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="signpost-timings-")))
        errors = run(folder.resolve(), "|".join(options.patterns), options.runs)
    if errors:
        sys.exit("\n".join(["\nFailed:", *errors]))


if __name__ == "__main__":
    main()
