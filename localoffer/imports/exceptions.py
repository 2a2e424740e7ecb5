"""Errors in import files and feeds."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class BrokenRow:
    """Placeholder for a row that could not be parsed."""

    reason: str
