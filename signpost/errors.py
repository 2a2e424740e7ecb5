"""Error messages that carry a machine-readable code, and the base of each app's action error."""

from collections.abc import Iterable
from typing import Self


class ErrorDetail(str):
    """A message for the user, with a code that stays the same when the wording changes."""

    code: str

    def __new__(cls, message: str, code: str = "invalid") -> Self:
        detail = super().__new__(cls, message)
        detail.code = code
        return detail


def error_codes(errors: Iterable[str]) -> list[str]:
    """Return the code of each message. A plain string has the code "invalid", as in Django's forms."""
    return [getattr(error, "code", "invalid") for error in errors]


class BaseActionError(Exception):
    """An action was refused and changed nothing. A form screen shows its `reasons` to the user."""

    reasons: list[str]
