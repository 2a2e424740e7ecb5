"""The rule for counts of people that are too small to publish."""

from decimal import Decimal

SMALLEST_PUBLIC_COUNT = 5


def is_small(count: Decimal | float | None) -> bool:
    return count is not None and 0 < count < SMALLEST_PUBLIC_COUNT
