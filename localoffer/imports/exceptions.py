"""What goes wrong with a file or a feed."""

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class Broken:
    """A row that is not JSON."""

    reason: str
