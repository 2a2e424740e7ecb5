"""Our tables, as they stand in `data/`: lines that begin with # are for people."""

import csv
from collections.abc import Iterator

from search.lib.analysis import DATA


def lines(name: str) -> Iterator[str]:
    """The lines of a data file."""
    for line in (DATA / name).read_text(encoding="utf-8").splitlines():
        if line.strip() and not line.startswith("#"):
            yield line


def rows(name: str) -> Iterator[dict[str, str]]:
    """The rows of a data file whose first line names its columns."""
    return csv.DictReader(lines(name))
