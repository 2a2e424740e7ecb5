"""Check that costs grow no faster than their input."""

from collections.abc import Mapping
from itertools import pairwise

# On a busy machine the same work can take twice the processor time, so ten times the input may cost 20 times as much.
NOISE_ALLOWANCE = 2

# Each figure by its label, which includes the unit.
Costs = dict[str, float]


def get_sizes(largest: int) -> tuple[int, int]:
    """Return a tenth of `largest`, then `largest`."""
    return max(1, largest // 10), largest


def check_growth(input_name: str, costs_by_size: Mapping[float, Costs]) -> None:
    """Print each cost's ratio from one size to the next. Raises SystemExit afterwards if any grew too fast."""
    too_fast = []
    for small, large in pairwise(sorted(costs_by_size)):
        width = max(map(len, [input_name, *costs_by_size[large]]))
        print(_format_row(input_name.ljust(width), small, large))
        for label, after in costs_by_size[large].items():
            before = costs_by_size[small][label]
            print(_format_row(label.ljust(width), before, after))
            if after > before * large / small * NOISE_ALLOWANCE:
                too_fast.append(label)
    if too_fast:
        raise SystemExit(f"These grew faster than their input: {'; '.join(too_fast)}")


def _format_row(label: str, before: float, after: float) -> str:
    ratio = f"{after / before:>8.2f} times" if before else ""
    return f"{label}{_format_number(before):>11}{_format_number(after):>11}{ratio}"


def _format_number(number: float) -> str:
    return f"{number:,.0f}" if number >= 100 else f"{number:.3g}"
