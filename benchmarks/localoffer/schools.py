"""Measure the time and memory used to import a large county's schools from a national GIAS file.

    python -m benchmarks.schools [rows]

The file is generated from the tests' invented rows, padded to 135 columns. It is imported zipped with its links, then
again as CSV. A file with a tenth of the rows is measured first.
"""

import csv
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

from benchmarks.support.arguments import read_size
from benchmarks.support.demo_site import ROOT
from benchmarks.support.empty_site import empty_site
from benchmarks.support.growth import Costs, check_growth, get_sizes
from benchmarks.support.jobs import PROCESSOR_SECONDS, measure_command, run_on_site

SAMPLE = Path(ROOT, "tests/localoffer/imports/schools/invented-schools.csv")
ROWS = 52_000
COLUMNS = 135
# Gives each authority about 650 open schools at that size.
AUTHORITIES = 65
LINKS_PER_ROW = 2 / 3
COVENTRY = "E08000026"


def write_files(folder: Path, rows: int) -> tuple[Path, Path]:
    """Return the CSV file, and a zip file that has the links too."""
    samples = list(csv.DictReader(SAMPLE.read_text().splitlines()))
    padding = {f"Unread{number}": "Not known" for number in range(COLUMNS - len(samples[0]))}
    samples = [sample | padding for sample in samples]
    table = folder / "edubasealldata.csv"
    zipped = folder / "extract.zip"
    with table.open("w", encoding="cp1252", newline="") as file:
        writer = csv.DictWriter(file, samples[0], quoting=csv.QUOTE_ALL)
        writer.writeheader()
        for number in range(rows):
            own = {
                "URN": 100_000 + number,
                "LA (code)": 300 + number % AUTHORITIES,
                "EstablishmentNumber": 1_000 + number // AUTHORITIES,
                "EstablishmentName": f"St Mary’s School {number}",
            }
            writer.writerow(samples[number % len(samples)] | own)
    with ZipFile(zipped, "w", ZIP_DEFLATED) as archive:
        archive.write(table, table.name)
        links = "".join(
            f"{100_000 + number},{200_000 + number},Successor\n" for number in range(int(rows * LINKS_PER_ROW))
        )
        archive.writestr("links.csv", f"URN,LinkURN,LinkType\n{links}")
    return table, zipped


def measure(table: Path, zipped: Path) -> Costs:
    first = measure_command("  first import", "import_schools", zipped, "--authority", "331")
    again = measure_command("  again", "import_schools", table, "--authority", "331")
    return first | {"Processor time to repeat, s": again[PROCESSOR_SECONDS]}


def main() -> None:
    costs = {}
    for rows in get_sizes(read_size(__doc__, "rows", ROWS)):
        with empty_site(COVENTRY) as folder:
            table, zipped = write_files(folder, rows)
            print(f"{rows:,} rows, {table.stat().st_size / 1024**2:.0f} MB", flush=True)
            costs[rows] = run_on_site(measure, table, zipped)
    check_growth("Rows", costs)


if __name__ == "__main__":
    main()
