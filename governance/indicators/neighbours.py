"""Choose the readings of a council's statistical neighbours: the ten that the DfE finds most similar to it."""

import csv
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass
from decimal import Decimal
from functools import cache

from governance.indicators.periods import Period
from signpost.resources import package_path

Values = dict[Period, Decimal]

MIN_NEIGHBOURS = 5


@dataclass(frozen=True, slots=True)
class Neighbours:
    """Figures by council name. Each has the same periods, so the comparison never moves because one drops out."""

    included: dict[str, Values]
    left_out: tuple[str, ...]

    @property
    def totals(self) -> Values:
        councils = list(self.included.values())
        return {period: sum((values[period] for values in councils), Decimal(0)) for period in councils[0]}

    def describe(self, *, is_total: bool) -> str:
        method = "Their figures are added together" if is_total else "Each counts equally in the average"
        note = (
            "Similar councils are the Department for Education’s statistical neighbours. "
            f"{method}: {'; '.join(self.included)}."
        )
        return (
            f"{note} Left out because figures are suppressed or missing: {'; '.join(self.left_out)}."
            if self.left_out
            else note
        )


def list_neighbours(dfe_code: str) -> dict[str, str]:
    """Return the names of a council's neighbours by DfE code, closest first. Empty if the code is unknown."""
    councils = _read_councils()
    codes = (code for column, code in councils.get(dfe_code, {}).items() if column.startswith("neighbour_"))
    return {code: councils[code]["name"] for code in codes if code in councils}


def select_comparable(figures: Mapping[str, Values]) -> Neighbours | None:
    """Take the periods that enough neighbours report, then the neighbours that report them all. None if too few do."""
    counts = Counter(period for values in figures.values() for period in values)
    periods = sorted(period for period, count in counts.items() if count >= MIN_NEIGHBOURS)
    included = {
        name: {period: values[period] for period in periods}
        for name, values in figures.items()
        if values.keys() >= set(periods)
    }
    if not periods or len(included) < MIN_NEIGHBOURS:
        return None
    return Neighbours(included, tuple(name for name in figures if name not in included))


@cache
def _read_councils() -> dict[str, dict[str, str]]:
    path = package_path("governance.indicators", "data") / "statistical_neighbours.csv"
    with path.open(encoding="utf-8", newline="") as file:
        return {row["la_code"]: row for row in csv.DictReader(file)}
