"""Measure the time and memory used to import a large county's schools from a national GIAS file.

    python -m benchmarks.schools

The file is generated from the tests' sample rows, with all 135 columns. Each import runs in its own process. Extra
memory is its peak minus that of a process which loads the command and only prints its help.
"""

import csv
import os
import tempfile
import time
from pathlib import Path
from zipfile import ZIP_DEFLATED, ZipFile

from benchmarks.indicators import run

SAMPLE = Path("tests/localoffer/imports/schools/establishments.csv")
ROWS = 52_000
# Gives each authority about 650 open schools.
AUTHORITIES = 65
LINKS = 35_000


def write_files(folder: Path) -> tuple[Path, Path]:
    """Return the CSV file, and a zip file that has the links too."""
    samples = list(csv.DictReader(SAMPLE.read_text().splitlines()))
    table, zipped = folder / "edubasealldata.csv", folder / "extract.zip"
    with table.open("w", encoding="cp1252", newline="") as file:
        writer = csv.DictWriter(file, samples[0], quoting=csv.QUOTE_ALL)
        writer.writeheader()
        for number in range(ROWS):
            own = {
                "URN": 100_000 + number,
                "LA (code)": 300 + number % AUTHORITIES,
                "EstablishmentNumber": 1_000 + number // AUTHORITIES,
                "EstablishmentName": f"St Mary’s School {number}",
            }
            writer.writerow(samples[number % len(samples)] | own)
    with ZipFile(zipped, "w", ZIP_DEFLATED) as archive:
        archive.write(table, table.name)
        links = "".join(f"{100_000 + number},{200_000 + number},Successor\n" for number in range(LINKS))
        archive.writestr("links.csv", f"URN,LinkURN,LinkType\n{links}")
    return table, zipped


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        os.environ |= {"DATA_DIR": folder, "DATABASE_URL": f"sqlite:///{folder}/db"}
        run("set_up", "--area", "E08000026")
        table, zipped = write_files(Path(folder))
        print(f"{ROWS:,} rows, {table.stat().st_size / 1024**2:.0f} MB")
        idle, _ = run("import_schools", "--help")
        for label, path in (("First import, zipped with links", zipped), ("Again, as CSV", table)):
            start = time.perf_counter()
            peak, seconds = run("import_schools", str(path), "--authority", "331")
            elapsed = time.perf_counter() - start
            print(
                f"{label}: {elapsed:.1f} s ({seconds:.1f} s of processor time), peak {peak:.0f} MB, {peak - idle:.0f} MB extra"
            )


if __name__ == "__main__":
    main()
