"""Errors in import files and feeds."""

from dataclasses import dataclass

from localoffer.exceptions import ActionError
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import format_size


class InvalidRowError(ActionError):
    """A row cannot be imported because of `field`."""

    def __init__(self, field: str, reason: str, code: str = "invalid") -> None:
        super().__init__(f"{field}: {reason}", code)
        self.field = field
        self.reason = reason


@dataclass(frozen=True, slots=True)
class BrokenRow:
    """Placeholder for a row that could not be fetched or parsed. `source_id` is its ID at the source, if known.

    `line` is its line in a table's file.
    """

    reason: str
    source_id: str = ""
    line: int = 0


@dataclass(frozen=True, slots=True)
class HiddenRow:
    """Placeholder for a hidden or filtered-out row. Its listing is neither imported nor gone."""

    source_id: str


@dataclass(frozen=True, slots=True)
class SourceWarning:
    """A warning about a whole file or feed, yielded after its rows. An incomplete source marks no listings as gone."""

    message: str
    is_incomplete: bool = False


def check_total_size(size: int) -> None:
    if size > limits.MAX_SERVICES_BYTES:
        raise UnreadableInputError(f"it is larger than {format_size(limits.MAX_SERVICES_BYTES)}", code="too_large")


def describe_error(error: Exception) -> str:
    if isinstance(error, ArithmeticError):
        return "a number is out of range"
    return " ".join(str(error).split())[:120] or type(error).__name__
