"""Read the files in `data/`, skipping blank lines and comments that start with #."""

import csv
from collections.abc import Iterator

from search.lib.analysis import DATA


def lines(name: str) -> Iterator[str]:
    for line in (DATA / name).read_text(encoding="utf-8").splitlines():
        if line.strip() and not line.startswith("#"):
            yield line


def rows(name: str) -> Iterator[dict[str, str]]:
    """Return the rows of a CSV data file with a header."""
    return csv.DictReader(lines(name))
