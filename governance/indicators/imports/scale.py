"""Notice a figure that may be in the wrong unit, such as thousands of pounds or pence."""

from collections.abc import Iterable

from governance.indicators.values import format_value
from governance.models import Reading

# About 100 times, allowing for a real rise or fall as well.
DOUBTFUL_RATIO = 50


def describe_doubt(reading: Reading, others: Iterable[Reading]) -> str:
    """Compare a reading with the nearest in time of `others`. Return "" if their sizes are alike."""
    comparable = [other for other in others if other.value and other is not reading]
    if not reading.value or not comparable:
        return ""
    nearest = min(comparable, key=lambda other: abs(other.period_start - reading.period_start))
    assert nearest.value is not None
    smaller, larger = sorted([abs(reading.value), abs(nearest.value)])
    ratio = larger / smaller
    if ratio < DOUBTFUL_RATIO:
        return ""
    unit = reading.indicator.unit
    direction = "larger" if abs(reading.value) == larger else "smaller"
    return (
        f"Check the scale. {format_value(reading.value, unit)} is {ratio:,.0f} times {direction} than "
        f"{format_value(nearest.value, unit)} ({nearest.indicator}, {nearest.period}). "
        "If the file is in thousands or millions, write its figures in full and upload it again."
    )
